"""The start page: new projects, recent projects with a preview, and crash recovery."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QSize, Qt, QTimer, Signal
from PySide6.QtWidgets import (
    QFrame,
    QGridLayout,
    QHBoxLayout,
    QListWidget,
    QListWidgetItem,
    QVBoxLayout,
    QWidget,
)

from wizard.documents.drawings.pictogram import pictogram
from wizard.flow.project.examples import TEMPLATES
from wizard.ui.text import i18n
from wizard.ui.text.i18n import day, shown, tip, tr
from wizard.ui.theme import SCROLL_BAR
from wizard.ui.widgets.base import GAP, Card, button, clear, label
from wizard.ui.widgets.graphics.tile import Tile
from wizard.ui.widgets.scroll import ScrollPage

if TYPE_CHECKING:
    from wizard.model.faults import FileFault
    from wizard.ui.files.autosave import Left
    from wizard.ui.pages.start_preview import Preview
    from wizard.ui.state.services import RecentFiles, Services

_COLUMNS: Final = 3
_LEAST_SIDE, _SIDE = 240, 320
_ROW: Final = 40
"""Room for a file name on two lines."""
_WIDEST: Final = 1400
"""Any wider and a tile's text would be one long line, far from the next tile."""


class StartPage(ScrollPage):
    """Starts or opens a project. The current project stays open until another one is chosen."""

    template_chosen = Signal(object)
    assessment_chosen = Signal()
    import_chosen = Signal()
    browse_chosen = Signal()
    back_chosen = Signal()
    recent_chosen = Signal(object)
    recover_chosen = Signal(object)
    discard_chosen = Signal(object)
    folder_chosen = Signal(object)

    def __init__(self, recent: RecentFiles) -> None:
        super().__init__()
        self._files = recent
        self.preview: Preview | None = None
        self.setAccessibleName(tr("Start"))
        inner = QWidget()
        inner.setObjectName("page")
        self._column = QVBoxLayout(inner)
        self._column.setContentsMargins(32, 22, 32 - SCROLL_BAR, 24)
        self._column.setSpacing(GAP)
        self._build_head()
        self._left = QVBoxLayout()
        self._left.setSpacing(8)
        self._column.addLayout(self._left)
        body = QHBoxLayout()
        body.setSpacing(GAP)
        body.addWidget(self._new_card(), 3, Qt.AlignmentFlag.AlignTop)
        body.addWidget(self._recent_card(), 1, Qt.AlignmentFlag.AlignTop)
        self._column.addLayout(body)
        self._column.addStretch(1)
        self.setWidget(inner)
        self.keep_narrow(_WIDEST)

    # --- building ----------------------------------------------------------------------------------------------------

    def _build_head(self) -> None:
        head = QHBoxLayout()
        words = QVBoxLayout()
        words.setSpacing(4)
        words.addWidget(label(tr("What would you like to plan?"), "title"))
        lead = tr("Start from a similar example and adapt it. Everything stays on this computer.")
        words.addWidget(label(lead, "lead", wrap=True))
        head.addLayout(words, 1)
        self.back_button = button(tr("Back to the project"), name="back-to-project")
        self.back_button.clicked.connect(self.back_chosen)
        head.addWidget(self.back_button, 0, Qt.AlignmentFlag.AlignTop)
        self._column.addLayout(head)

    def _new_card(self) -> Card:
        card = Card(tr("New project"))
        first = QGridLayout()
        first.setSpacing(10)
        self.assessment_tile = Tile(
            tr("Self-assessment"),
            tr(
                "For everyone: ten minutes of questions in plain language. You can always answer “I don’t know”. At "
                "the end, send your answers to a partner or create the offer yourself."
            ),
            name="self-assessment",
            role="tile-strong",
        )
        self.import_tile = Tile(
            tr("From an inventory"),
            tr(
                "For experts: drop a VM list from RVTools, another tool or Excel here, or click to browse. You can "
                "also drop a project file."
            ),
            name="start-import",
            role="tile-drop",
        )
        self.empty_tile = Tile(
            tr("Empty project"),
            tr("For experts: nine steps in technical terms, ending with the offer."),
            name="template-empty",
        )
        self.assessment_tile.clicked.connect(self.assessment_chosen)
        self.import_tile.clicked.connect(self.import_chosen)
        self.empty_tile.clicked.connect(self._on_empty)
        for column, tile in enumerate((self.assessment_tile, self.import_tile, self.empty_tile)):
            first.addWidget(tile, 0, column)
            first.setColumnStretch(column, 2 if column < 2 else 1)
        card.body.addLayout(first)
        card.add(label(tr("Or, also for experts, start from an example and replace its sample figures:"), "caption"))
        grid = QGridLayout()
        grid.setSpacing(10)
        self.tiles: list[Tile] = []
        for number, template in enumerate(TEMPLATES):
            picture = pictogram(template.places, template.beside)
            tile = Tile(shown(template.title), shown(template.text), name=f"template-{template.id}", picture=picture)
            tile.clicked.connect(self._on_template)
            self.tiles.append(tile)
            grid.addWidget(tile, number // _COLUMNS, number % _COLUMNS)
            grid.setColumnStretch(number % _COLUMNS, 1)
        card.body.addLayout(grid)
        return card

    def _recent_card(self) -> Card:
        self._side = card = Card(tr("Recent"))
        card.setMinimumWidth(_LEAST_SIDE)
        card.setMaximumWidth(_SIDE)
        self.recent = QListWidget()
        self.recent.setAccessibleName(tr("Recent projects"))
        self.recent.setObjectName("recent")
        self.recent.ensurePolished()
        self.recent.setUniformItemSizes(True)
        self.recent.setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self.recent.setWordWrap(True)
        self.recent.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.recent.currentRowChanged.connect(self._on_row)
        self.recent.itemActivated.connect(self._on_activated)
        self.no_recent = label(tr("Projects that you save or open appear here."), "quiet", wrap=True)
        browse = button(tr("Open a file …"), name="browse")
        browse.clicked.connect(self.browse_chosen)
        for widget in (self.no_recent, self.recent):
            card.add(widget)
        card.body.addWidget(browse, 0, Qt.AlignmentFlag.AlignLeft)
        return card

    def attach(self, services: Services) -> None:
        """Add the preview of the selected recent project."""
        from wizard.ui.pages.start_preview import Preview

        self.preview = Preview(services)
        self.preview.open_chosen.connect(self.recent_chosen)
        self.preview.forget_chosen.connect(self._on_forget)
        self._side.body.insertWidget(self._side.body.indexOf(self.recent) + 1, self.preview)
        self._on_row(self.recent.currentRow())

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh(self, left: Sequence[Left], unreadable: Sequence[FileFault] = (), *, can_go_back: bool) -> None:
        """Show the recent projects and any autosaves left by a crash."""
        self.back_button.setVisible(can_go_back)
        clear(self._left)
        for one in left:
            self._left.addWidget(self._left_card(one))
        for fault in unreadable:
            self._left.addWidget(self._unreadable_card(fault))
        self.refresh_recent()

    def refresh_recent(self) -> None:
        """List the recent projects and preview the newest."""
        paths = self._files.paths()
        self.recent.blockSignals(True)
        self.recent.clear()
        for path in paths:
            item = QListWidgetItem(path.name.removesuffix(".json").removesuffix(".rackwright"))
            item.setData(Qt.ItemDataRole.UserRole, str(path))
            item.setToolTip(tip(str(path)))
            item.setSizeHint(QSize(0, _ROW))
            self.recent.addItem(item)
        self.recent.blockSignals(False)
        self.recent.setVisible(bool(paths))
        self.no_recent.setVisible(not paths)
        self.recent.setFixedHeight(min(len(paths), 5) * _ROW + 8)
        if paths:
            self.recent.setCurrentRow(0)
        else:
            self._on_row(-1)

    def _left_card(self, left: Left) -> QFrame:
        frame = QFrame()
        frame.setProperty("role", "notice")
        row = QHBoxLayout(frame)
        row.setContentsMargins(14, 10, 14, 10)
        project = left.recovery.project
        name = " · ".join(part for part in (project.title, project.customer.name) if part) or tr("New project")
        at = left.recovery.saved_at.astimezone()
        words = QVBoxLayout()
        words.setSpacing(2)
        words.addWidget(label(tr("Not closed properly: {name}", name=name[:80]), "label", wrap=True))
        kept = tr(
            "The program closed before this project was saved. Last autosave: {day}, {time}.",
            day=day(at.date()),
            time=f"{at:%H:%M:%S}",
        )
        words.addWidget(label(kept, wrap=True))
        row.addLayout(words, 1)
        for text, role, signal, key in (
            (tr("Continue working"), "primary", self.recover_chosen, "recover"),
            (tr("Discard"), "", self.discard_chosen, "discard"),
        ):
            made = button(text, role, name=key)
            made.setAccessibleDescription(name)
            # The click deletes this card, so emit only after it has been handled.
            made.clicked.connect(lambda _=False, send=signal: QTimer.singleShot(0, self, lambda: send.emit(left)))
            row.addWidget(made)
        return frame

    def _unreadable_card(self, fault: FileFault) -> QFrame:
        from wizard.ui.state.services import fault_lines
        from wizard.ui.widgets.notice import Notice

        heading = tr("Unsaved work cannot be opened: {name}", name=fault.path.name)
        reasons = "\n".join(fault_lines(fault, i18n.current(), heading)[:3])
        said = tr("This copy was written by another version of Rackwright or is damaged. It has been left in place.")
        card = Notice("warning", heading, f"{said}\n{reasons}", str(fault.path))
        folder = button(tr("Open folder"), name="unreadable-folder")
        folder.clicked.connect(lambda: self.folder_chosen.emit(fault.path.parent))
        card.body.addWidget(folder, 0, Qt.AlignmentFlag.AlignLeft)
        return card

    # --- user actions -------------------------------------------------------------------------------------------------

    def finish(self) -> None:
        """Stop the preview's worker before the window closes."""
        if self.preview is not None:
            self.preview.finish()

    def _on_empty(self) -> None:
        self.template_chosen.emit(None)

    def _on_template(self) -> None:
        sender = self.sender()
        if isinstance(sender, Tile):
            self.template_chosen.emit(TEMPLATES[self.tiles.index(sender)])

    def _on_row(self, row: int) -> None:
        item = self.recent.item(row) if row >= 0 else None
        if self.preview is not None:
            self.preview.show_path(Path(item.data(Qt.ItemDataRole.UserRole)) if item is not None else None)

    def _on_activated(self, item: QListWidgetItem) -> None:
        self.recent_chosen.emit(Path(item.data(Qt.ItemDataRole.UserRole)))

    def _on_forget(self, path: Path) -> None:
        self._files.forget(path)
        # Deferred, because the refresh deletes the button that was clicked.
        QTimer.singleShot(0, self, self.refresh_recent)
