"""The export card: file formats and document options, matching those of the ``quote`` command."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.line_layouts import bundled_layouts
from wizard.documents.offer.editions import (
    DOCUMENTS,
    OPTIONAL_CHAPTERS,
    Edition,
    default_chapters,
    document_of,
    has_chapter_choice,
)
from wizard.documents.signing import can_sign
from wizard.flow.document_defaults import resolve_column_layout, resolve_edition, save_column_layout, save_edition
from wizard.flow.export_options import FILE_KINDS, REQUEST_KINDS, FileKind
from wizard.model.values.faults import Fault
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, ComboBox, clear_layout, create_button, create_label, set_checked_silently
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.form import FieldGrid
from wizard.ui.widgets.fields.labelled import LabelledControl

_ATTACH_OPTIONS: Final[tuple[tuple[bool, Text], ...]] = (
    (True, Text("With embedded project (PDF/A-3)")),
    (False, Text("Without project, for portals (PDF/A-2)")),
)
_KINDS_PER_ROW: Final = 3
_FILE_KIND_LABELS: Final[dict[FileKind, Text]] = {
    "pdf": Text("PDF"),
    "xlsx": Text("Workbook"),
    "docx": Text("Word"),
    "csv": Text("CSV"),
    "json": Text("JSON"),
    "svg": Text("Pictures (SVG)"),
    "png": Text("Pictures (PNG)"),
}


class FilesCard(Card):
    """The files that Export and Send write."""

    export_requested = Signal()
    costing_requested = Signal()
    file_requested = Signal(str)

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Files"))
        self.session = session
        self.add(self._build_document_choice())
        self.add(self._build_kind_checkboxes())
        self.add(self._build_chapters_section())
        self.add(self._build_advanced_section())
        self.body.addLayout(self._build_buttons())
        session.order_changed.connect(self.refresh)

    # --- building ---------------------------------------------------------------------------------------------------

    def _build_document_choice(self) -> QWidget:
        self.edition_combo = ComboBox()
        for document, text in DOCUMENTS.items():
            self.edition_combo.addItem(localise(text), document)
        self.edition_combo.activated.connect(self._on_document_selected)
        self.no_prices_checkbox = QCheckBox(tr("Without prices and customer, for a supplier"))
        self.no_prices_checkbox.setObjectName("no-prices")
        self.no_prices_checkbox.setAccessibleName(self.no_prices_checkbox.text())
        self.no_prices_checkbox.toggled.connect(self._on_document_selected)
        box = QWidget()
        column = QVBoxLayout(box)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(LabelledControl(tr("Document"), self.edition_combo))
        column.addWidget(self.no_prices_checkbox)
        return box

    def _build_format_options(self) -> QWidget:
        grid = FieldGrid()
        self.attach_combo = ComboBox()
        self.csv_layout_combo = ComboBox()
        for attach, text in _ATTACH_OPTIONS:
            self.attach_combo.addItem(localise(text), attach)
        rows = ((tr("PDF"), self.attach_combo), (tr("CSV for your ERP system"), self.csv_layout_combo))
        for name, combo in rows:
            grid.add(LabelledControl(name, combo))
        self.attach_combo.activated.connect(lambda: self._set_export_options(attach=self.attach_combo.currentData()))
        self.csv_layout_combo.activated.connect(self._on_csv_layout_selected)
        return grid

    def _build_kind_checkboxes(self) -> QWidget:
        box = QWidget()
        grid = QGridLayout(box)
        grid.setContentsMargins(0, 0, 0, 0)
        self.kind_checkboxes: dict[FileKind, QCheckBox] = {}
        for number, (kind, text) in enumerate(_FILE_KIND_LABELS.items()):
            checkbox = self.kind_checkboxes[kind] = QCheckBox(localise(text))
            checkbox.setObjectName(f"kind-{kind}")
            checkbox.setAccessibleName(tr("Create {kind}", kind=text))
            checkbox.toggled.connect(self._on_kind_toggled)
            grid.addWidget(checkbox, *divmod(number, _KINDS_PER_ROW), Qt.AlignmentFlag.AlignLeft)
        return box

    def _build_chapters_section(self) -> CollapsibleSection:
        section = self.chapters_section = CollapsibleSection(tr("Chapters"), name="files-chapters")
        hint = tr(
            "Remembered for later offers. The first two pages, sizing basis, bill of materials, warnings and terms are "
            "always included."
        )
        section.body.addWidget(create_label(hint, "quiet", wrap=True))
        grid = QGridLayout()
        self.chapter_checkboxes: dict[str, QCheckBox] = {}
        for number, (name, title) in enumerate(OPTIONAL_CHAPTERS.items()):
            checkbox = self.chapter_checkboxes[name] = QCheckBox(localise(title))
            checkbox.setObjectName(f"chapter-{name}")
            checkbox.setAccessibleName(checkbox.text())
            checkbox.toggled.connect(self._on_chapter_toggled)
            grid.addWidget(checkbox, number, 0)
        section.body.addLayout(grid)
        self.reset_chapters_button = create_button(tr("Restore default chapters"), "link", name="chapters-usual")
        self.reset_chapters_button.clicked.connect(self._on_reset_chapters)
        section.body.addWidget(self.reset_chapters_button, 0, Qt.AlignmentFlag.AlignLeft)
        return section

    def _build_advanced_section(self) -> CollapsibleSection:
        section = self.advanced_section = CollapsibleSection(tr("Further options"), name="files-more")
        section.body.addWidget(self._build_format_options())
        self.explore_checkbox = QCheckBox(tr("Variants, relaxed requirements and price sensitivity"))
        self.explore_checkbox.setAccessibleName(self.explore_checkbox.text())
        self.explore_checkbox.setObjectName("order-explore")
        self.explore_checkbox.toggled.connect(lambda checked: self._set_export_options(explore=checked))
        section.body.addWidget(self.explore_checkbox)
        self._file_pickers = QGridLayout()
        self._file_pickers.setColumnStretch(1, 1)
        section.body.addLayout(self._file_pickers)
        return section

    def _build_buttons(self) -> QHBoxLayout:
        hint = tr("Files with costs and margins, not for the customer")
        self.costing_button = create_button(tr("Export the costing …"), name="export-costing", hint=hint)
        self.costing_button.clicked.connect(self.costing_requested)
        self.export_button = create_button(tr("Export …"), name="export", hint=tr("Export (Ctrl+E)"))
        self.export_button.clicked.connect(self.export_requested)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(self.costing_button)
        row.addWidget(self.export_button)
        return row

    # --- export options -----------------------------------------------------------------------------------------------

    def _set_export_options(self, **changes: object) -> None:
        self.session.set_order(**changes)

    def _on_document_selected(self) -> None:
        document = self.edition_combo.currentData()
        if document == "bill" and self.no_prices_checkbox.isChecked():
            kinds = tuple(kind for kind in self.session.order.kinds if kind in REQUEST_KINDS)
            self._set_export_options(edition="request", chapters=None, kinds=kinds, template=None, columns=None)
        else:
            self._set_export_options(edition=document, chapters=None)

    def _on_chapter_toggled(self) -> None:
        self._set_edition(
            self.edition_combo.currentData(),
            frozenset(name for name, checkbox in self.chapter_checkboxes.items() if checkbox.isChecked()),
        )

    def _on_reset_chapters(self) -> None:
        edition = self.edition_combo.currentData()
        self._set_edition(edition, default_chapters(edition, self.session.project.offer.mode))

    def _set_edition(self, edition: Edition, chapters: frozenset[str] | None) -> None:
        self._set_export_options(edition=edition, chapters=chapters)
        with suppress(Fault):  # if saving the settings fails, the choice lasts until the window closes
            save_edition(*resolve_edition(self.session.order, self.session.project.offer.mode))

    def _on_csv_layout_selected(self) -> None:
        if self.csv_layout_combo.currentData() is None:
            self.file_requested.emit("columns")
        else:
            self._set_export_options(columns=self.csv_layout_combo.currentData())
        self._show_csv_layouts()
        with suppress(Fault):
            save_column_layout(resolve_column_layout(self.session.order))

    def _show_csv_layouts(self) -> None:
        current = resolve_column_layout(self.session.order)
        names = {"": tr("none"), **{name: name.title() for name in bundled_layouts()}}
        names.setdefault(current, Path(current).name)
        if [self.csv_layout_combo.itemData(row) for row in range(self.csv_layout_combo.count())] != [*names, None]:
            self.csv_layout_combo.clear()
            for name, text in (*names.items(), (None, tr("Custom columns …"))):
                self.csv_layout_combo.addItem(text, name)
        self.csv_layout_combo.setCurrentIndex(list(names).index(current))

    def _on_kind_toggled(self) -> None:
        self._set_export_options(kinds=tuple(kind for kind in FILE_KINDS if self.kind_checkboxes[kind].isChecked()))

    def refresh(self) -> None:
        """Show the export options."""
        order = self.session.order
        mode = self.session.project.offer.mode
        edition, chapters = resolve_edition(order, mode)
        is_request = edition == "request"
        self.edition_combo.setCurrentIndex(self.edition_combo.findData("bill" if is_request else document_of(edition)))
        self.no_prices_checkbox.setVisible(order.is_bill)
        set_checked_silently(self.no_prices_checkbox, is_request)
        self.chapters_section.setVisible(has_chapter_choice(edition))
        self.advanced_section.setVisible(not is_request)
        for name, checkbox in self.chapter_checkboxes.items():
            set_checked_silently(checkbox, name in chapters)
        self.attach_combo.setCurrentIndex(self.attach_combo.findData(order.attaches(mode)))
        for kind, checkbox in self.kind_checkboxes.items():
            set_checked_silently(checkbox, kind in order.kinds)
            checkbox.setEnabled(kind in REQUEST_KINDS or not is_request)
        self._show_csv_layouts()
        set_checked_silently(self.explore_checkbox, order.explore)
        self.show_busy(busy=False)
        self.costing_button.setVisible(self.session.shows_costs)
        clear_layout(self._file_pickers)
        signing_note = "" if can_sign() else tr("requires the [sign] extra")
        self._add_file_picker(0, "certificate", tr("Signature"), order.certificate, signing_note)
        self._add_file_picker(1, "template", tr("Excel template"), order.template)

    def _add_file_picker(
        self, row: int, option: str, title: str, path: Path | None, unavailable_reason: str = ""
    ) -> None:
        self._file_pickers.addWidget(create_label(title, "label"), row, 0)
        self._file_pickers.addWidget(
            create_label(unavailable_reason or (path.name if path else tr("none")), "quiet", wrap=True), row, 1
        )
        choose_button = create_button(tr("Choose …"), name=f"pick-{option}")
        choose_button.setAccessibleName(f"{title}: {choose_button.text()}")
        choose_button.setEnabled(not unavailable_reason)
        choose_button.clicked.connect(lambda: self.file_requested.emit(option))
        self._file_pickers.addWidget(choose_button, row, 2)
        if path is not None:
            remove_button = create_button(tr("Remove"), "link", name=f"unpick-{option}")
            remove_button.setAccessibleName(f"{title}: {remove_button.text()}")
            remove_button.clicked.connect(lambda: self._set_export_options(**{option: None}))
            self._file_pickers.addWidget(remove_button, row, 3)

    def show_busy(self, *, busy: bool) -> None:
        """Disable the export while a file operation is running."""
        for button in (self.export_button, self.costing_button):
            button.setEnabled(not busy and bool(self.session.order.kinds))
