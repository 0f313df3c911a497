"""The export tab: file formats and document options, matching those of the ``quote`` command."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QHBoxLayout, QWidget

from wizard.documents.line_layouts import bundled_layouts
from wizard.documents.offer.editions import CHAPTERS, EDITIONS, READERS, USUAL_CHAPTERS, Edition
from wizard.documents.signing import can_sign
from wizard.flow.ordering import FILE_KINDS, FileKind
from wizard.flow.readers import chosen, chosen_columns, remember, remember_columns
from wizard.model.faults import Fault
from wizard.model.text import Text
from wizard.ui.offering.sending import SendingCard
from wizard.ui.offering.tab import Shown, Tab
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown as said
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, Combo, button, check, clear, label
from wizard.ui.widgets.busy import Progress
from wizard.ui.widgets.fields.form import Grid
from wizard.ui.widgets.fields.labelled import Labelled
from wizard.ui.widgets.fold import Fold
from wizard.ui.widgets.saved_files import Written

_ATTACH: Final[tuple[tuple[bool, Text], ...]] = (
    (True, Text("With embedded project (PDF/A-3)")),
    (False, Text("Without project, for portals (PDF/A-2)")),
)
_KINDS: Final[dict[FileKind, Text]] = {
    "pdf": Text("PDF"),
    "xlsx": Text("Workbook"),
    "docx": Text("Word"),
    "csv": Text("CSV"),
    "json": Text("JSON"),
}


class FilesTab(Tab):
    """Export options, freezing of the offer, and the revisions already sent."""

    title = Text("Files")
    export_requested = Signal()
    cancel_requested = Signal()
    folder_requested = Signal(object)
    file_requested = Signal(str)

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._shown: Shown | None = None

    def cards(self) -> Iterator[QWidget]:
        """Yield the export card and the revisions card."""
        card = Card(tr("Files"), tr("Uses the figures on this page, in the language of the offer."))
        card.add(self._choices())
        card.add(self._kinds())
        card.add(self._chapters())
        card.add(self._more())
        self.export_button = button(tr("Create files …"), "primary", name="export", hint=tr("Export (Ctrl+E)"))
        self.export_button.clicked.connect(self.export_requested)
        card.body.addWidget(self.export_button, 0, Qt.AlignmentFlag.AlignRight)
        card.add(self._progress_row())
        self.written = Written()
        self.written.folder_requested.connect(self.folder_requested)
        card.add(self.written)
        yield card
        self.sending = SendingCard(self.session)
        yield self.sending
        self.session.order_changed.connect(self._show_order)

    # --- building ---------------------------------------------------------------------------------------------------

    def _choices(self) -> QWidget:
        grid = Grid()
        self.edition, self.attach, self.columns = Combo(), Combo(), Combo()
        for edition, words in EDITIONS.items():
            self.edition.addItem(said(words), edition)
        for attach, words in _ATTACH:
            self.attach.addItem(said(words), attach)
        rows = (
            (tr("Document"), self.edition),
            (tr("PDF"), self.attach),
            (tr("CSV for your ERP system"), self.columns),
        )
        for name, combo in rows:
            grid.add(Labelled(name, combo))
        self.edition.activated.connect(lambda: self._choose(self.edition.currentData(), None))
        self.attach.activated.connect(lambda: self._order(attach=self.attach.currentData()))
        self.columns.activated.connect(self._on_columns)
        return grid

    def _kinds(self) -> QWidget:
        box = QWidget()
        row = QHBoxLayout(box)
        row.setContentsMargins(0, 0, 0, 0)
        self.kinds: dict[FileKind, QCheckBox] = {}
        for kind, words in _KINDS.items():
            made = self.kinds[kind] = QCheckBox(said(words))
            made.setObjectName(f"kind-{kind}")
            made.setAccessibleName(tr("Create {kind}", kind=words))
            made.toggled.connect(self._on_kind)
            row.addWidget(made)
        row.addStretch(1)
        return box

    def _chapters(self) -> Fold:
        fold = self.chapter_fold = Fold(tr("Chapters"), name="files-chapters")
        words = tr(
            "Remembered for this audience. The first two pages, bill of materials, warnings and terms are always "
            "included."
        )
        fold.body.addWidget(label(words, "quiet", wrap=True))
        grid = QGridLayout()
        self.chapters: dict[str, QCheckBox] = {}
        for number, (name, title) in enumerate(CHAPTERS.items()):
            box = self.chapters[name] = QCheckBox(said(title))
            box.setObjectName(f"chapter-{name}")
            box.setAccessibleName(box.text())
            box.toggled.connect(self._on_chapter)
            grid.addWidget(box, *divmod(number, 2))
        fold.body.addLayout(grid)
        self.usual_button = button(tr("Restore default chapters"), "link", name="chapters-usual")
        self.usual_button.clicked.connect(self._on_usual)
        fold.body.addWidget(self.usual_button, 0, Qt.AlignmentFlag.AlignLeft)
        return fold

    def _more(self) -> Fold:
        fold = Fold(tr("Variants, signature, Excel template"), name="files-more")
        self.explore = QCheckBox(tr("Variants, relaxed requirements and price sensitivity"))
        self.explore.setAccessibleName(self.explore.text())
        self.explore.setObjectName("order-explore")
        self.explore.toggled.connect(lambda on: self._order(explore=on))
        fold.body.addWidget(self.explore)
        self._picks = QGridLayout()
        self._picks.setColumnStretch(1, 1)
        fold.body.addLayout(self._picks)
        return fold

    def _progress_row(self) -> QWidget:
        self.progress_box = QWidget()
        row = QHBoxLayout(self.progress_box)
        row.setContentsMargins(0, 0, 0, 0)
        self.progress = Progress(tr("Export progress"))
        self.progress.setObjectName("export-progress")
        self.cancel_button = button(tr("Cancel"), "link", name="export-cancel")
        self.cancel_button.clicked.connect(self.cancel_requested)
        row.addWidget(self.progress, 1)
        row.addWidget(self.cancel_button)
        self.progress_box.hide()
        return self.progress_box

    # --- export options -----------------------------------------------------------------------------------------------

    def _order(self, **changes: object) -> None:
        self.session.set_order(**changes)

    def _on_chapter(self) -> None:
        self._choose(
            self.edition.currentData(), frozenset(name for name, box in self.chapters.items() if box.isChecked())
        )

    def _on_usual(self) -> None:
        edition = self.edition.currentData()
        self._choose(edition, USUAL_CHAPTERS[edition])

    def _choose(self, edition: Edition, chapters: frozenset[str] | None) -> None:
        self._order(edition=edition, chapters=chapters)
        with suppress(Fault):  # if saving the settings fails, the choice lasts until the window closes
            remember(*chosen(self.session.order, self.session.project.offer.mode))

    def _on_columns(self) -> None:
        if self.columns.currentData() is None:
            self.file_requested.emit("columns")
        else:
            self._order(columns=self.columns.currentData())
        self._show_columns()
        with suppress(Fault):
            remember_columns(chosen_columns(self.session.order))

    def _show_columns(self) -> None:
        now = chosen_columns(self.session.order)
        names = {"": tr("none"), **{name: name.title() for name in bundled_layouts()}}
        names.setdefault(now, Path(now).name)
        if [self.columns.itemData(row) for row in range(self.columns.count())] != [*names, None]:
            self.columns.clear()
            for name, words in (*names.items(), (None, tr("Custom columns …"))):
                self.columns.addItem(words, name)
        self.columns.setCurrentIndex(list(names).index(now))

    def _on_kind(self) -> None:
        self._order(kinds=tuple(kind for kind in FILE_KINDS if self.kinds[kind].isChecked()))

    def _show_order(self) -> None:
        order, mode = self.session.order, self.session.project.offer.mode
        edition, chapters = chosen(order, mode)
        self.edition.setCurrentIndex(self.edition.findData(edition))
        self.chapter_fold.setVisible(edition in READERS)
        for name, box in self.chapters.items():
            check(box, name in chapters)
        self.attach.setCurrentIndex(self.attach.findData(order.attaches(mode)))
        for kind, box in self.kinds.items():
            check(box, kind in order.kinds)
        self._show_columns()
        check(self.explore, order.explore)
        self.export_button.setEnabled(bool(order.kinds))
        clear(self._picks)
        signing = "" if can_sign() else tr("requires the [sign] extra")
        self._pick(0, "certificate", tr("Signature"), order.certificate, signing)
        self._pick(1, "template", tr("Excel template"), order.template)

    def _pick(self, row: int, what: str, words: str, path: Path | None, missing: str = "") -> None:
        self._picks.addWidget(label(words, "label"), row, 0)
        self._picks.addWidget(label(missing or (path.name if path else tr("none")), "quiet", wrap=True), row, 1)
        choose = button(tr("Choose …"), name=f"pick-{what}")
        choose.setAccessibleName(f"{words}: {choose.text()}")
        choose.setEnabled(not missing)
        choose.clicked.connect(lambda: self.file_requested.emit(what))
        self._picks.addWidget(choose, row, 2)
        if path is not None:
            remove = button(tr("Remove"), "link", name=f"unpick-{what}")
            remove.setAccessibleName(f"{words}: {remove.text()}")
            remove.clicked.connect(lambda: self._order(**{what: None}))
            self._picks.addWidget(remove, row, 3)

    # --- display ------------------------------------------------------------------------------------------------------

    def show_offer(self, shown: Shown) -> None:
        """Show the export options and whether the offer can be sent."""
        self._shown = shown
        self._show_order()
        self.sending.show_offer(shown)

    def show_progress(self, percent: int) -> None:
        """Show the progress of the export."""
        self.progress.setValue(percent)

    def show_busy(self, words: str) -> None:
        """Show the status of a running file operation; an empty status means that it has finished."""
        # Ask the window, not the application: just after a dialog closes, the window is not yet active again.
        if self.window().focusWidget() in (
            self.export_button,
            self.sending.send_button,
            self.sending.again_button,
            self.cancel_button,
        ):
            # A disabled or hidden button would pass the focus to the next widget, such as the top bar.
            self.progress_box.show()
            self.export_button.setEnabled(True)
            (self.cancel_button if words else self.export_button).setFocus(Qt.FocusReason.OtherFocusReason)
        self.progress.setValue(0)
        self.progress_box.setVisible(bool(words))
        self.export_button.setEnabled(not words and bool(self.session.order.kinds))
        self.export_button.setText(words or tr("Create files …"))
        self.sending.show_busy(busy=bool(words))

    def show_written(self, paths: tuple[Path, ...] | None) -> None:
        """Show where the exported files were saved."""
        self.written.tell(tr("The files have been created."), *(paths or ()))
