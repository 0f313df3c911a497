"""Edit the branding's text templates, one slot and language at a time, with the faulty line highlighted."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from PySide6.QtCore import Signal
from PySide6.QtGui import QTextCursor, QTextFormat
from PySide6.QtWidgets import QHBoxLayout, QTextEdit

from wizard.documents.offer.branding import PLACEHOLDERS, BrandProblem
from wizard.model.inputs.brand import BrandTextKind
from wizard.model.values.text import Text
from wizard.ui import theme
from wizard.ui.branding.editor import BrandEditor
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, ComboBox, create_button, create_label
from wizard.ui.widgets.text_edits import MultilineEdit

TEXT_SLOT_LABELS: Final[Mapping[BrandTextKind, Text]] = {
    "letter": Text("Cover letter before the contents"),
    "introduction": Text("Introduction before the summary"),
    "software": Text("Paragraph on free software"),
    "terms": Text("Terms"),
    "closing": Text("Last page"),
}
_PLACEHOLDER_LABELS: Final = {
    "vendor": Text("Your company"),
    "vendor_contact": Text("Your contact person"),
    "vendor_phone": Text("Your phone number"),
    "vendor_email": Text("Your email address"),
    "customer": Text("Customer"),
    "contact": Text("The customer’s contact person"),
    "title": Text("Title"),
    "number": Text("Offer number"),
    "revision": Text("Revision"),
    "date": Text("Date"),
    "valid_until": Text("Valid until"),
    "topology": Text("Topology"),
    "once_net": Text("One-off amount, net"),
    "per_year_net": Text("Yearly amount, net"),
    "total_net": Text("Total amount, net"),
    "total_gross": Text("Total amount, gross"),
    "years": Text("Term in years"),
    "currency": Text("Currency"),
}


class TextsCard(Card):
    """Template editor. ``language_changed`` carries the language for the preview."""

    language_changed = Signal(str)

    def __init__(self, editor: BrandEditor, languages: Mapping[str, str]) -> None:
        super().__init__(
            tr("Texts and terms"),
            tr(
                "An empty line starts a new paragraph, “## ” a heading, “- ” a bullet point. Placeholders are "
                "replaced with values from the offer. Tender bids omit the terms."
            ),
        )
        self._brand_editor = editor
        self._problems: tuple[BrandProblem, ...] = ()
        self.slot_combo = ComboBox()
        self.language = ComboBox()
        self.placeholder_combo = ComboBox()
        for slot, title in TEXT_SLOT_LABELS.items():
            self.slot_combo.addItem(localise(title), slot)
        for code, name in languages.items():
            self.language.addItem(name, code)
        self.language.setCurrentIndex(max(self.language.findData(i18n.current_language().code), 0))
        for name in PLACEHOLDERS:
            self.placeholder_combo.addItem(localise(_PLACEHOLDER_LABELS[name]), name)
        for combo, name, object_name in (
            (self.slot_combo, tr("Text"), "text-place"),
            (self.language, tr("Text language"), "text-language"),
            (self.placeholder_combo, tr("Placeholder"), "text-value"),
        ):
            combo.setAccessibleName(name)
            combo.setObjectName(object_name)
        self.editor = MultilineEdit()
        self.editor.setObjectName("template")
        self.editor.setAccessibleName(tr("Template"))
        self.editor.setMinimumHeight(220)
        self.error_label = create_label("", "error", wrap=True)
        self.error_label.setObjectName("template-fault")
        self.other_errors_label = create_label("", "error", wrap=True)
        self._build_layout()
        self.slot_combo.currentIndexChanged.connect(self.refresh)
        self.language.currentIndexChanged.connect(self._on_language)
        self.editor.textChanged.connect(self._on_text)

    def _build_layout(self) -> None:
        head = QHBoxLayout()
        foot = QHBoxLayout()
        head.addWidget(self.slot_combo, 2)
        head.addWidget(self.language, 1)
        self.insert_button = create_button(
            tr("Insert"), name="insert-value", hint=tr("Insert the placeholder at the cursor")
        )
        self.insert_button.clicked.connect(self._on_insert)
        foot.addWidget(self.placeholder_combo, 1)
        foot.addWidget(self.insert_button)
        foot.addStretch(1)
        self.body.addLayout(head)
        self.add(self.editor)
        self.add(self.error_label)
        self.add(self.other_errors_label)
        self.body.addLayout(foot)

    @property
    def language_code(self) -> str:
        """The language of the displayed template."""
        return str(self.language.currentData())

    @property
    def _template_key(self) -> tuple[str, BrandTextKind]:
        return self.language_code, self.slot_combo.currentData()

    def refresh(self) -> None:
        """Show the template of the selected slot and language."""
        file = self._brand_editor.brand.texts.get(self._template_key)
        text = "" if file is None else file.text().replace("\r\n", "\n")
        if self.editor.toPlainText() != text and (text.strip() or self.editor.toPlainText().strip()):
            self.editor.set_text_silently(text)
        self._update_error_labels()

    def show_problems(self, problems: tuple[BrandProblem, ...]) -> None:
        """Show the template errors."""
        self._problems = problems
        self._update_error_labels()

    def _update_error_labels(self) -> None:
        current_slot = f"{self.language_code}.{self.slot_combo.currentData()}"
        current_problem = next((problem for problem in self._problems if problem.place == current_slot), None)
        self.error_label.setText("" if current_problem is None else localise(current_problem.text))
        self._highlight_line(None if current_problem is None else current_problem.line)
        elsewhere = [
            localise(problem.text)
            for problem in self._problems
            if "." in problem.place and problem.place != current_slot
        ]
        self.other_errors_label.setText("\n".join(elsewhere[:3]))
        for error_label in (self.error_label, self.other_errors_label):
            error_label.setVisible(bool(error_label.text()))

    def _highlight_line(self, line: int | None) -> None:
        marks = []
        block = self.editor.document().findBlockByNumber((line or 0) - 1)
        if line is not None and block.isValid():
            mark: Any = QTextEdit.ExtraSelection()  # the type stubs lack its attributes
            mark.cursor = QTextCursor(block)
            mark.format.setBackground(theme.colour("red-soft"))
            mark.format.setProperty(QTextFormat.Property.FullWidthSelection, True)
            marks.append(mark)
        self.editor.setExtraSelections(marks)

    def _on_text(self) -> None:
        code, slot = self._template_key
        name = Text("{place}, {language}", place=TEXT_SLOT_LABELS[slot], language=self.language.currentText())
        self._brand_editor.set_template(code, slot, self.editor.toPlainText(), name)

    def _on_language(self) -> None:
        self.refresh()
        self.language_changed.emit(self.language_code)

    def _on_insert(self) -> None:
        self.editor.insertPlainText("{{ " + self.placeholder_combo.currentData() + " }}")
        self.editor.setFocus()
