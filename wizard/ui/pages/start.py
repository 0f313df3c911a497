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

from wizard.documents.drawings.pictogram import pictogram_scene
from wizard.flow.project.examples import PROJECT_TEMPLATES
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, format_date, format_shortcuts, localise, tr
from wizard.ui.theme import SCROLL_BAR_WIDTH
from wizard.ui.widgets.base import CARD_GAP, Card, clear_layout, create_button, create_label
from wizard.ui.widgets.graphics.tile import TileButton
from wizard.ui.widgets.scroll import ScrollPage

if TYPE_CHECKING:
    from wizard.model.faults import FileFault
    from wizard.ui.files.autosave import OrphanedAutosave
    from wizard.ui.pages.start_preview import RecentProjectPreview
    from wizard.ui.state.services import RecentFiles, Services

_TEMPLATE_COLUMNS: Final = 3
_MIN_SIDEBAR_WIDTH, _MAX_SIDEBAR_WIDTH = 240, 320
_RECENT_ROW_HEIGHT: Final = 40
"""Room for a file name on two lines."""
_MAX_CONTENT_WIDTH: Final = 1400
"""Any wider and a tile's text would be one long line, far from the next tile."""


class StartPage(ScrollPage):
    """Starts or opens a project. The current project stays open until another one is chosen."""

    template_chosen = Signal(object)
    assessment_chosen = Signal()
    import_chosen = Signal()
    calculator_chosen = Signal()
    browse_chosen = Signal()
    back_chosen = Signal()
    recent_chosen = Signal(object)
    recover_chosen = Signal(object)
    discard_chosen = Signal(object)
    folder_chosen = Signal(object)

    def __init__(self, recent: RecentFiles) -> None:
        super().__init__()
        self._recent_files = recent
        self.preview: RecentProjectPreview | None = None
        self.setAccessibleName(tr("Start"))
        inner = QWidget()
        inner.setObjectName("page")
        self._column = QVBoxLayout(inner)
        self._column.setContentsMargins(32, 22, 32 - SCROLL_BAR_WIDTH, 24)
        self._column.setSpacing(CARD_GAP)
        self._build_header()
        self._recovery_layout = QVBoxLayout()
        self._recovery_layout.setSpacing(8)
        self._column.addLayout(self._recovery_layout)
        body = QHBoxLayout()
        body.setSpacing(CARD_GAP)
        body.addWidget(self._build_new_project_card(), 3, Qt.AlignmentFlag.AlignTop)
        body.addWidget(self._build_recent_card(), 1, Qt.AlignmentFlag.AlignTop)
        self._column.addLayout(body)
        self._column.addStretch(1)
        self.setWidget(inner)
        self.limit_content_width(_MAX_CONTENT_WIDTH)

    # --- building ----------------------------------------------------------------------------------------------------

    def _build_header(self) -> None:
        header = QHBoxLayout()
        text_column = QVBoxLayout()
        text_column.setSpacing(4)
        text_column.addWidget(create_label(tr("What would you like to plan?"), "title"))
        lead = tr("Start from a similar example and adapt it. Everything stays on this computer.")
        text_column.addWidget(create_label(lead, "lead", wrap=True))
        header.addLayout(text_column, 1)
        self.back_button = create_button(tr("Back to the project"), name="back-to-project")
        self.back_button.clicked.connect(self.back_chosen)
        header.addWidget(self.back_button, 0, Qt.AlignmentFlag.AlignTop)
        self._column.addLayout(header)

    def _build_new_project_card(self) -> Card:
        card = Card(tr("New project"))
        top_row = QGridLayout()
        top_row.setSpacing(10)
        self.assessment_tile = TileButton(
            tr("Self-assessment"),
            tr(
                "For everyone: ten minutes of questions in plain language. You can always answer “I don’t know”. At "
                "the end, send your answers to a partner or create the offer yourself."
            ),
            name="self-assessment",
            role="tile-strong",
        )
        self.import_tile = TileButton(
            tr("From an inventory"),
            tr(
                "For experts: drop a VM list from RVTools, another tool or Excel here, or click to browse. You can "
                "also drop a project file."
            ),
            name="start-import",
            role="tile-drop",
        )
        self.empty_tile = TileButton(
            tr("Empty project"),
            tr("For experts: nine steps in technical terms, ending with the offer."),
            name="template-empty",
        )
        self.calculator_tile = TileButton(
            tr("Capacity calculator"),
            tr(
                "The usable Ceph or ZFS capacity of given drives. No VMs needed ({keys}).",
                keys=format_shortcuts("Ctrl+K"),
            ),
            name="start-capacity",
        )
        self.calculator_tile.clicked.connect(self.calculator_chosen)
        self.assessment_tile.clicked.connect(self.assessment_chosen)
        self.import_tile.clicked.connect(self.import_chosen)
        self.empty_tile.clicked.connect(self._on_empty_project)
        for column, tile in enumerate((self.assessment_tile, self.import_tile, self.empty_tile, self.calculator_tile)):
            top_row.addWidget(tile, 0, column)
            top_row.setColumnStretch(column, 3 if column < 2 else 2)
        card.body.addLayout(top_row)
        card.add(
            create_label(tr("Or, also for experts, start from an example and replace its sample figures:"), "caption")
        )
        grid = QGridLayout()
        grid.setSpacing(10)
        self.tiles: list[TileButton] = []
        for number, template in enumerate(PROJECT_TEMPLATES):
            picture = pictogram_scene(template.nodes_per_site, template.extra_device)
            tile = TileButton(
                localise(template.title),
                localise(template.description),
                name=f"template-{template.id}",
                picture=picture,
            )
            tile.clicked.connect(self._on_template_clicked)
            self.tiles.append(tile)
            grid.addWidget(tile, number // _TEMPLATE_COLUMNS, number % _TEMPLATE_COLUMNS)
            grid.setColumnStretch(number % _TEMPLATE_COLUMNS, 1)
        card.body.addLayout(grid)
        return card

    def _build_recent_card(self) -> Card:
        self._recent_card = card = Card(tr("Recent"))
        card.setMinimumWidth(_MIN_SIDEBAR_WIDTH)
        card.setMaximumWidth(_MAX_SIDEBAR_WIDTH)
        self.recent_list = QListWidget()
        self.recent_list.setAccessibleName(tr("Recent projects"))
        self.recent_list.setObjectName("recent")
        self.recent_list.ensurePolished()
        self.recent_list.setUniformItemSizes(True)
        self.recent_list.setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self.recent_list.setWordWrap(True)
        self.recent_list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.recent_list.currentRowChanged.connect(self._on_recent_row_changed)
        self.recent_list.itemActivated.connect(self._on_recent_activated)
        self.no_recent_label = create_label(tr("Projects that you save or open appear here."), "quiet", wrap=True)
        browse_button = create_button(tr("Open a file …"), name="browse")
        browse_button.clicked.connect(self.browse_chosen)
        for widget in (self.no_recent_label, self.recent_list):
            card.add(widget)
        card.body.addWidget(browse_button, 0, Qt.AlignmentFlag.AlignLeft)
        return card

    def enable_preview(self, services: Services) -> None:
        """Add the preview of the selected recent project."""
        from wizard.ui.pages.start_preview import RecentProjectPreview

        self.preview = RecentProjectPreview(services)
        self.preview.open_chosen.connect(self.recent_chosen)
        self.preview.forget_chosen.connect(self._on_forget)
        self._recent_card.body.insertWidget(self._recent_card.body.indexOf(self.recent_list) + 1, self.preview)
        self._on_recent_row_changed(self.recent_list.currentRow())

    # --- display ------------------------------------------------------------------------------------------------------

    def refresh(
        self, recoveries: Sequence[OrphanedAutosave], unreadable: Sequence[FileFault] = (), *, can_go_back: bool
    ) -> None:
        """Show the recent projects and any autosaves left by a crash."""
        self.back_button.setVisible(can_go_back)
        clear_layout(self._recovery_layout)
        for recovery in recoveries:
            self._recovery_layout.addWidget(self._build_recovery_card(recovery))
        for fault in unreadable:
            self._recovery_layout.addWidget(self._build_unreadable_card(fault))
        self.refresh_recent()

    def refresh_recent(self) -> None:
        """List the recent projects and preview the newest."""
        paths = self._recent_files.paths()
        self.recent_list.blockSignals(True)
        self.recent_list.clear()
        for path in paths:
            item = QListWidgetItem(path.name.removesuffix(".json").removesuffix(".rackwright"))
            item.setData(Qt.ItemDataRole.UserRole, str(path))
            item.setToolTip(escape_tooltip(str(path)))
            item.setSizeHint(QSize(0, _RECENT_ROW_HEIGHT))
            self.recent_list.addItem(item)
        self.recent_list.blockSignals(False)
        self.recent_list.setVisible(bool(paths))
        self.no_recent_label.setVisible(not paths)
        self.recent_list.setFixedHeight(min(len(paths), 5) * _RECENT_ROW_HEIGHT + 8)
        if paths:
            self.recent_list.setCurrentRow(0)
        else:
            self._on_recent_row_changed(-1)

    def _build_recovery_card(self, autosave: OrphanedAutosave) -> QFrame:
        frame = QFrame()
        frame.setProperty("role", "notice")
        row = QHBoxLayout(frame)
        row.setContentsMargins(14, 10, 14, 10)
        project = autosave.recovery.project
        name = " · ".join(part for part in (project.title, project.customer.name) if part) or tr("New project")
        saved_at = autosave.recovery.saved_at.astimezone()
        text_column = QVBoxLayout()
        text_column.setSpacing(2)
        text_column.addWidget(create_label(tr("Not closed properly: {name}", name=name[:80]), "label", wrap=True))
        message = tr(
            "The program closed before this project was saved. Last autosave: {day}, {time}.",
            day=format_date(saved_at.date()),
            time=f"{saved_at:%H:%M:%S}",
        )
        text_column.addWidget(create_label(message, wrap=True))
        row.addLayout(text_column, 1)
        for text, role, signal, key in (
            (tr("Continue working"), "primary", self.recover_chosen, "recover"),
            (tr("Discard"), "", self.discard_chosen, "discard"),
        ):
            action_button = create_button(text, role, name=key)
            action_button.setAccessibleDescription(name)
            # The click deletes this card, so emit only after it has been handled.
            action_button.clicked.connect(
                lambda _=False, send=signal: QTimer.singleShot(0, self, lambda: send.emit(autosave))
            )
            row.addWidget(action_button)
        return frame

    def _build_unreadable_card(self, fault: FileFault) -> QFrame:
        from wizard.ui.state.services import error_lines
        from wizard.ui.widgets.notice import Notice

        heading = tr("Unsaved work cannot be opened: {name}", name=fault.path.name)
        reasons = "\n".join(error_lines(fault, i18n.current_language(), heading)[:3])
        message = tr("This copy was written by another version of Rackwright or is damaged. It has been left in place.")
        card = Notice("warning", heading, f"{message}\n{reasons}", str(fault.path))
        folder_button = create_button(tr("Open folder"), name="unreadable-folder")
        folder_button.clicked.connect(lambda: self.folder_chosen.emit(fault.path.parent))
        card.body.addWidget(folder_button, 0, Qt.AlignmentFlag.AlignLeft)
        return card

    # --- user actions -------------------------------------------------------------------------------------------------

    def shut_down(self) -> None:
        """Stop the preview's worker before the window closes."""
        if self.preview is not None:
            self.preview.shut_down()

    def _on_empty_project(self) -> None:
        self.template_chosen.emit(None)

    def _on_template_clicked(self) -> None:
        sender = self.sender()
        if isinstance(sender, TileButton):
            self.template_chosen.emit(PROJECT_TEMPLATES[self.tiles.index(sender)])

    def _on_recent_row_changed(self, row: int) -> None:
        item = self.recent_list.item(row) if row >= 0 else None
        if self.preview is not None:
            self.preview.show_path(Path(item.data(Qt.ItemDataRole.UserRole)) if item is not None else None)

    def _on_recent_activated(self, item: QListWidgetItem) -> None:
        self.recent_chosen.emit(Path(item.data(Qt.ItemDataRole.UserRole)))

    def _on_forget(self, path: Path) -> None:
        self._recent_files.forget(path)
        # Deferred, because the refresh deletes the button that was clicked.
        QTimer.singleShot(0, self, self.refresh_recent)
