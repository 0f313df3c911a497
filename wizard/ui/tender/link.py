"""Dialog that links a requirement to a figure of the design: the figure, a comparison and a value."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from PySide6.QtWidgets import QDialog, QFormLayout, QHBoxLayout, QLineEdit, QVBoxLayout, QWidget

from wizard.model.inputs.tender import ComparisonOperator, FigureLink, Proof, Requirement
from wizard.tender.figure_links import (
    COMPARISON_LABELS,
    figure_name,
    find_figure,
    input_unit,
    is_link_met,
    link_to,
    propose_condition,
    propose_figure,
    provable_comparisons,
)
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec, NumberCodec, SizeCodec, describe_input_error
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import ComboBox, create_button, create_label, set_style_property

_WIDTH = 680


class FigureLinkDialog(QDialog):
    """Shows at once whether the design meets the condition. ``link`` is the result once it is accepted."""

    def __init__(self, requirement: Requirement, proofs: Sequence[Proof], parent: QWidget) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.link: FigureLink | None = None
        proofs = list({proof.key: proof for proof in proofs}.values())  # A line may prove several subjects.
        self._requirement = requirement
        self._proofs = proofs
        self.setWindowTitle(tr("Link to a figure"))
        self.setAccessibleName(self.windowTitle())
        self.setMinimumWidth(_WIDTH)
        column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.setSpacing(12)
        column.addWidget(create_label(" ".join(requirement.full_text.split())[:500], "heading", wrap=True))
        hint = tr("Link it only if this figure decides the whole requirement. It is checked on every design change.")
        column.addWidget(create_label(hint, "caption", wrap=True))
        column.addLayout(self._build_form())
        self.verdict = create_label("", "label", wrap=True)
        column.addWidget(self.verdict)
        column.addStretch(1)
        column.addLayout(self._build_buttons())
        self._select(propose_figure(requirement, proofs))

    def _build_form(self) -> QFormLayout:
        self.figure = ComboBox()
        self.comparison = ComboBox()
        self.value = QLineEdit()
        self.figure.setPlaceholderText(tr("Choose a figure"))
        self.figure.setMaxVisibleItems(20)
        self.figure.addItems([localise(figure_name(proof)) for proof in self._proofs])
        self.unit = create_label("")
        names = (tr("Figure of the design"), tr("Comparison"), tr("Required value"))
        for widget, name in zip((self.figure, self.comparison, self.value), names, strict=True):
            widget.setAccessibleName(name)
        condition = QHBoxLayout()
        for part, stretch in ((self.comparison, 1), (self.value, 1), (self.unit, 1)):
            condition.addWidget(part, stretch)
        form = QFormLayout()
        form.addRow(tr("Figure of the design"), self.figure)
        form.addRow(tr("Required value"), condition)
        self.figure.currentIndexChanged.connect(self._prefill)
        self.comparison.activated.connect(self._check)
        self.value.textChanged.connect(self._check)
        return form

    def _build_buttons(self) -> QHBoxLayout:
        cancel = create_button(tr("Cancel"), name="link-cancel")
        cancel.clicked.connect(self.reject)
        self.link_button = create_button(tr("Link the requirement"), "primary", name="link-accept")
        self.link_button.setDefault(True)
        self.link_button.clicked.connect(self.accept)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(cancel)
        row.addWidget(self.link_button)
        return row

    def start_from(self, link: FigureLink, *, with_value: bool) -> None:
        """Select a link's figure. The value of another requirement's link is not taken over."""
        if (proof := find_figure(link, self._proofs)) is not None:
            self._select(proof)
            if with_value:
                self._show_condition(proof, link.comparison, None if link.value is None else Fraction(link.value))

    @property
    def _proof(self) -> Proof | None:
        return self._proofs[self.figure.currentIndex()] if self.figure.currentIndex() >= 0 else None

    def _select(self, proof: Proof | None) -> None:
        self.figure.setCurrentIndex(-1 if proof is None else self._proofs.index(proof))
        self._prefill()

    def _prefill(self) -> None:
        proof = self._proof
        self.comparison.clear()
        for widget in (self.comparison, self.value):
            widget.setEnabled(proof is not None and proof.amount is not None)
        if proof is None:
            self._check()
            return
        for name in provable_comparisons(proof):
            self.comparison.addItem(localise(COMPARISON_LABELS[name]), name)
        label = input_unit(proof).label
        self.unit.setText("" if label is None else localise(label))
        self.value.setAccessibleDescription(self.unit.text())
        self._show_condition(proof, *propose_condition(self._requirement, proof))

    def _show_condition(self, proof: Proof, comparison: ComparisonOperator, value: Fraction | None) -> None:
        self.comparison.setCurrentIndex(max(self.comparison.findData(comparison), 0))
        shown = None if value is None else value / input_unit(proof).factor
        whole = int(shown) if shown is not None and shown.denominator == 1 else shown
        self.value.setText(_codec_for(proof).to_text(whole, i18n.current_language()))
        self._check()

    def _check(self) -> None:
        """Parse the input and show the answer that it gives."""
        self.link, proof, text, level = None, self._proof, "", "blocker"
        try:
            if proof is not None:
                self.link = self._parse_link(proof)
                text = tr("The design provides: {hint}", hint=proof.value)
                level = ""
        except INPUT_ERRORS as error:
            text = describe_input_error(error)
        if proof is not None and self.link is not None:
            is_met = is_link_met(self.link, proof)
            text = f"{tr('✓ Met.') if is_met else tr('✕ Not met.')} {text}"
            level = "good" if is_met else "blocker"
        self.verdict.setText(text)
        set_style_property(self.verdict, "level", level)
        self.link_button.setEnabled(self.link is not None)

    def _parse_link(self, proof: Proof) -> FigureLink | None:
        if proof.amount is None:
            return link_to(proof, "at least", None)
        value = _codec_for(proof).parse(self.value.text(), i18n.current_language())
        if value is None:
            return None
        return link_to(proof, self.comparison.currentData(), value * input_unit(proof).factor)


def _codec_for(proof: Proof) -> FieldCodec:
    if proof.amount is not None and proof.amount.unit == "bytes":
        return SizeCodec(binary=proof.subject == "memory")
    return NumberCodec()
