"""A large button with a title and a description, as tall as its text needs."""

from __future__ import annotations

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QLayout, QPushButton, QSizePolicy, QVBoxLayout

from wizard.documents.drawings.scene import Scene
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.widgets.base import create_label, not_none, set_style_property
from wizard.ui.widgets.graphics.drawing import Pictogram


class TileButton(QPushButton):
    """A button that displays a description and an optional pictogram with its title."""

    def __init__(
        self, title: str, text: str, *, name: str = "", role: str = "tile", picture: Scene | None = None
    ) -> None:
        super().__init__()
        self.setAutoDefault(False)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setProperty("role", role)
        self.setObjectName(name)
        self.setAccessibleName(title)
        self.setAccessibleDescription(text)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Minimum)
        column = QVBoxLayout(self)
        column.setContentsMargins(14, 12, 14, 12)
        column.setSpacing(3)
        self._picture = None if picture is None else Pictogram(picture)
        if self._picture is not None:
            column.addWidget(self._picture)
            column.addSpacing(5)
        self._column = column
        self._description = create_label(text, "caption", wrap=True)
        self._title = create_label(title, "tile-title", wrap=True)
        for text_label in (self._title, self._description):
            text_label.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.title_row = QHBoxLayout()
        self.title_row.addWidget(self._title, 1)
        column.addLayout(self.title_row)
        self._text_row = QHBoxLayout()
        self._text_row.setSpacing(10)
        self._text_row.addWidget(self._description, 1)
        column.addLayout(self._text_row)
        column.addStretch(1)

    def set_title(self, title: str) -> None:
        self._title.setText(title)
        self.setAccessibleName(title)

    def set_picture(self, picture: Scene) -> None:
        """Replace the pictogram of a tile that has one."""
        not_none(self._picture).show_scene(picture)

    def add_below(self, layout: QLayout) -> None:
        """Add further content at the bottom of the tile."""
        self._column.addLayout(layout)

    @property
    def description(self) -> str:
        """The text below the title."""
        return self._description.text()

    def set_description(self, text: str) -> None:
        """Replace the text below the title, and make room for it."""
        self._description.setText(text)
        self.setMinimumHeight(self._layout_height(self.width()))

    def reserve_lines(self, lines: int) -> None:
        """Keep room for a description that arrives later."""
        self._description.ensurePolished()
        self._description.setMinimumHeight(lines * self._description.fontMetrics().lineSpacing())
        self._description.setAlignment(Qt.AlignmentFlag.AlignTop)

    def mark_description(self, *, is_warning: bool) -> None:
        """Show the text below the title in the colour of a warning, or not."""
        set_style_property(self._description, "level", "warning" if is_warning else "")

    def centre_texts(self) -> None:
        for label in (self._title, self._description):
            label.setAlignment(Qt.AlignmentFlag.AlignHCenter)

    def sizeHint(self) -> QSize:
        """Return the preferred width and the height that the text needs."""
        return QSize(160, self._layout_height(max(self.width(), 160)))

    def minimumSizeHint(self) -> QSize:
        """Return the minimum size at which all text is readable."""
        width = 110
        if self._picture is None:
            width = max(width, self._column.minimumSize().width())  # A long word cannot wrap.
        return QSize(width, self._layout_height(max(self.width(), width)))

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adjust the minimum height to the text at the new width."""
        super().resizeEvent(event)
        if event.oldSize().width() != event.size().width():
            self.setMinimumHeight(self._layout_height(event.size().width()))
            # A tile that grows while it is first shown gets no second event, which would lay out its text again.
            self._column.setGeometry(self.rect())

    def _layout_height(self, width: int) -> int:
        layout = self.layout()
        return layout.heightForWidth(width) if layout is not None else 0
