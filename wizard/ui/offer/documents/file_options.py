"""The formats, chapters and further options of a document's files, matching those of the ``quote`` command."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QVBoxLayout, QWidget

from wizard.documents.data_files.line_layouts import bundled_layouts
from wizard.documents.offer.editions import (
    OPTIONAL_CHAPTERS,
    WORK_SCOPE_CHAPTERS,
    default_chapters,
    document_of,
    has_chapter_choice,
)
from wizard.documents.signing import can_sign
from wizard.flow.document_defaults import resolve_column_layout, resolve_edition
from wizard.flow.export_options import (
    BID_KINDS,
    DEFAULT_ORDER,
    FILE_KINDS,
    SLIDE_KINDS,
    FileKind,
    describe_unfit_for_renewal,
    has_priced_files,
    kinds_of_document,
)
from wizard.model.inputs.offer_terms import OfferMode
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import ComboBox, clear_layout, create_button, create_label, set_checked_silently
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.form import FieldGrid
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.fields.project_fields import create_field

_ATTACH_OPTIONS: Final[tuple[tuple[bool, Text], ...]] = (
    (True, Text("With embedded project (PDF/A-3)")),
    (False, Text("Without project, for portals (PDF/A-2)")),
)
_CONTENT_FIELDS: Final = (
    "paper_size",
    "package_price",
    "show_discounts",
    "show_budget",
    "list_vms_by_name",
    "attach_vm_list",
    "self_assessment",
)
_KINDS_PER_ROW: Final = 3
MAIN_KINDS: Final[tuple[FileKind, ...]] = ("pdf", "xlsx")
FILE_KIND_LABELS: Final[dict[FileKind, Text]] = {
    "pdf": Text("PDF"),
    "xlsx": Text("Excel"),
    "docx": Text("Word"),
    "csv": Text("CSV"),
    "json": Text("JSON"),
    "svg": Text("Pictures (SVG)"),
    "png": Text("Pictures (PNG)"),
    "pptx": Text("PowerPoint"),
}


class FileOptions(QWidget):
    """Edits the files of the selected document. Its owner places the check boxes of the main formats."""

    file_requested = Signal(str)
    """Carries the field of the order for which the user wants to choose a file."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._shown: object = None
        self._order = DEFAULT_ORDER
        self._mode: OfferMode = "indication"
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(12)
        column.addLayout(self._build_kind_checkboxes())
        self.note = create_label("", "caption", wrap=True)
        column.addWidget(self.note)
        self._contents = {name: create_field(session, f"offer.{name}") for name in _CONTENT_FIELDS}
        for field in self._contents.values():
            column.addWidget(field)
        column.addWidget(self._build_chapters_section())
        column.addWidget(self._build_advanced_section())

    # --- building ---------------------------------------------------------------------------------------------------

    def _build_kind_checkboxes(self) -> QGridLayout:
        grid = QGridLayout()
        grid.setSpacing(6)
        self.kind_checkboxes: dict[FileKind, QCheckBox] = {}
        for kind, text in FILE_KIND_LABELS.items():
            if kind in SLIDE_KINDS:  # The slides have no other format to choose from.
                continue
            checkbox = self.kind_checkboxes[kind] = QCheckBox(localise(text))
            checkbox.setObjectName(f"kind-{kind}")
            checkbox.setAccessibleName(tr("Create {kind}", kind=text))
            checkbox.toggled.connect(self._on_kind_toggled)
            if kind not in MAIN_KINDS:
                grid.addWidget(checkbox, *divmod(grid.count(), _KINDS_PER_ROW), Qt.AlignmentFlag.AlignLeft)
        return grid

    def _build_chapters_section(self) -> CollapsibleSection:
        section = self.chapters_section = CollapsibleSection(tr("Chapters"), name="files-chapters")
        self._chapters_hint = create_label("", "quiet", wrap=True)
        section.body.addWidget(self._chapters_hint)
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
        self.explore_checkbox = QCheckBox(tr("Alternatives and open assumptions, with prices"))
        self.explore_checkbox.setAccessibleName(self.explore_checkbox.text())
        self.explore_checkbox.setObjectName("order-explore")
        self.explore_checkbox.toggled.connect(lambda checked: self._change(explore=checked))
        section.body.addWidget(self.explore_checkbox)
        self._file_pickers = QGridLayout()
        self._file_pickers.setColumnStretch(1, 1)
        section.body.addLayout(self._file_pickers)
        return section

    def _build_format_options(self) -> QWidget:
        grid = FieldGrid()
        self.attach_combo = ComboBox()
        self.csv_layout_combo = ComboBox()
        for attach, text in _ATTACH_OPTIONS:
            self.attach_combo.addItem(localise(text), attach)
        self._csv_layout_field = LabelledControl(tr("CSV for your ERP system"), self.csv_layout_combo)
        grid.add(LabelledControl(tr("PDF"), self.attach_combo))
        grid.add(self._csv_layout_field)
        self.attach_combo.activated.connect(lambda: self._change(attach=self.attach_combo.currentData()))
        self.csv_layout_combo.activated.connect(self._on_csv_layout_selected)
        return grid

    # --- changes ------------------------------------------------------------------------------------------------------

    def _change(self, **changes: Any) -> None:
        self._session.documents.change_selected_order(**changes)

    def _on_kind_toggled(self) -> None:
        self._change(kinds=tuple(kind for kind in FILE_KINDS if self.kind_checkboxes[kind].isChecked()))

    def _on_chapter_toggled(self) -> None:
        ticked = (name for name, checkbox in self.chapter_checkboxes.items() if checkbox.isChecked())
        self._change(chapters=frozenset(ticked))

    def _on_reset_chapters(self) -> None:
        self._change(chapters=default_chapters(self._order.edition or "offer", self._mode))

    def _on_csv_layout_selected(self) -> None:
        if self.csv_layout_combo.currentData() is None:
            self.file_requested.emit("columns")
        else:
            self._change(columns=self.csv_layout_combo.currentData())
        # The file dialog may have been cancelled.
        self._show_csv_layouts()

    # --- display ------------------------------------------------------------------------------------------------------

    def show_order(self, why_only_formats: str = "") -> None:
        """Show the order; with ``why_only_formats``, that sentence replaces chapters and further options."""
        order = self._session.documents.selected_order
        mode = self._session.project.offer.mode
        for name, field in self._contents.items():
            field.refresh()
            if name == "list_vms_by_name":
                field.setVisible(document_of(order.edition or "offer") == "offer")
            else:
                field.setVisible(name == "paper_size" or order.edition != "request")
        is_renewal_only = self._session.project.existing.renewal_only
        if (order, mode, why_only_formats, is_renewal_only) == self._shown:
            return
        self._shown = (order, mode, why_only_formats, is_renewal_only)
        self._order = order
        self._mode = mode
        edition, chapters = resolve_edition(order, mode)
        is_request = edition == "request"
        for kind, checkbox in self.kind_checkboxes.items():
            set_checked_silently(checkbox, kind in order.kinds)
            checkbox.setEnabled(kind in kinds_of_document(edition) and not (why_only_formats and kind in BID_KINDS))
            if is_renewal_only and describe_unfit_for_renewal(None, (kind,)):
                checkbox.setEnabled(False)
        self.note.setText(why_only_formats)
        self.note.setVisible(bool(why_only_formats))
        self.chapters_section.setVisible(has_chapter_choice(edition) and not why_only_formats and not is_renewal_only)
        self._show_chapters(chapters, is_annex=edition == "annex")
        self.advanced_section.setVisible(not is_request and not why_only_formats)
        is_bid = mode == "tender"
        self.attach_combo.setCurrentIndex(self.attach_combo.findData(order.attach and not is_bid))
        self.attach_combo.setEnabled(not is_bid)
        self._show_csv_layouts()
        self._csv_layout_field.setVisible(has_priced_files(edition))
        set_checked_silently(self.explore_checkbox, order.explore)
        # No other document prints the variants.
        self.explore_checkbox.setVisible(edition == "offer" and not is_renewal_only)
        clear_layout(self._file_pickers)
        signing_note = "" if can_sign() else tr("requires the [sign] extra")
        self._add_file_picker(0, "certificate", tr("Signature"), order.certificate, signing_note)
        if has_priced_files(edition):
            self._add_file_picker(1, "template", tr("Excel template"), order.template)

    def _show_chapters(self, chapters: frozenset[str], *, is_annex: bool) -> None:
        if self._mode == "tender":
            hint = tr("For this bid only.")
        elif is_annex:
            hint = tr("Remembered for later annexes. A chapter about prices adds amounts to the annex.")
        else:
            hint = tr(
                "Remembered for later offers. The first two pages, sizing basis, bill of materials, warnings and terms "
                "are always included."
            )
        self._chapters_hint.setText(hint)
        for name, checkbox in self.chapter_checkboxes.items():
            set_checked_silently(checkbox, name in chapters)
            checkbox.setVisible(not is_annex or name not in WORK_SCOPE_CHAPTERS)

    def _show_csv_layouts(self) -> None:
        current = resolve_column_layout(self._order)
        names = {"": tr("none"), **{name: name.title() for name in bundled_layouts()}}
        names.setdefault(current, Path(current).name)
        if [self.csv_layout_combo.itemData(row) for row in range(self.csv_layout_combo.count())] != [*names, None]:
            self.csv_layout_combo.clear()
            for name, text in (*names.items(), (None, tr("Custom columns …"))):
                self.csv_layout_combo.addItem(text, name)
        self.csv_layout_combo.setCurrentIndex(list(names).index(current))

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
            remove_button.clicked.connect(lambda: self._change(**{option: None}))
            self._file_pickers.addWidget(remove_button, row, 3)
