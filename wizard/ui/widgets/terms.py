"""A small button beside a label or text that explains the glossary terms in it."""

from __future__ import annotations

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QFrame, QToolButton, QVBoxLayout, QWidget

from wizard.flow.guided.glossary import Term, terms_of
from wizard.model.text import Text
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.screen_reader import say
from wizard.ui.widgets.base import label

_WIDTH = 340
SIDE = 18
_MOST = 5
"""Maximum number of terms per popup; users would not read more."""


class TermCard(QFrame):
    """A popup with the definitions of glossary terms. Escape or a click elsewhere closes it."""

    def __init__(self, terms: tuple[Term, ...], parent: QWidget) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setProperty("role", "term")
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setFixedWidth(_WIDTH)
        column = QVBoxLayout(self)
        column.setContentsMargins(14, 12, 14, 12)
        column.setSpacing(3)
        words = []
        for number, term in enumerate(terms):
            name, text = term.name(i18n.current()), term.text(i18n.current())
            if number:
                column.addSpacing(8)
            column.addWidget(label(name, "label", wrap=True))
            column.addWidget(label(text, wrap=True))
            words.append(f"{name}: {text}")
        self.setAccessibleName(" ".join(words))

    def open_below(self, widget: QWidget) -> None:
        """Show the popup below ``widget``, keeping it on the screen."""
        self.ensurePolished()
        layout = self.layout()
        assert layout is not None
        layout.activate()
        # The height of wrapped text depends on the width; without this the last line would be clipped.
        self.resize(_WIDTH, layout.totalHeightForWidth(_WIDTH))
        place = widget.mapToGlobal(QPoint(0, widget.height() + 4))
        area = widget.screen().availableGeometry()
        x = min(place.x(), area.right() - self.width())
        y = place.y() if place.y() + self.height() <= area.bottom() else place.y() - self.height() - widget.height() - 8
        self.move(max(x, area.left()), max(y, area.top()))
        self.show()
        # The focus stays on the button, so announce the text explicitly.
        say(self.accessibleName())


class TermButton(QToolButton):
    """Opens the definitions of the glossary terms in some texts; hidden if they contain none."""

    def __init__(self, *texts: Text | None) -> None:
        super().__init__()
        self.terms: tuple[Term, ...] = ()
        self.setText("?")
        self.setFixedSize(SIDE, SIDE)
        self.setProperty("role", "term")
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.WhatsThisCursor)
        self.clicked.connect(self._on_clicked)
        self.tell(*texts)

    def tell(self, *texts: Text | None) -> None:
        """Set the texts whose glossary terms the button explains."""
        self.terms = terms_of(*texts)[:_MOST]
        names = ", ".join(term.name(i18n.current()) for term in self.terms)
        self.setAccessibleName(tr("Definitions: {names}", names=names))
        self.setToolTip(tr("Definitions: {names}", names=names))
        if self.parentWidget() is not None or not self.terms:  # without a parent it would open as a window
            self.setVisible(bool(self.terms))

    def _on_clicked(self) -> None:
        TermCard(self.terms, self).open_below(self)


def term_button(*texts: Text | None) -> TermButton | None:
    """Create a button for the glossary terms in ``texts``, or return None if they contain none."""
    return TermButton(*texts) if terms_of(*texts) else None
