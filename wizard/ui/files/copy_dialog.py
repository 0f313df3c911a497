"""The question of what a new offer takes over from an earlier one."""

from __future__ import annotations

from PySide6.QtWidgets import QAbstractButton, QCheckBox, QDialog, QHBoxLayout, QRadioButton, QVBoxLayout, QWidget

from wizard.sending.copies import CopyChoice
from wizard.ui.text.i18n import tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label

_INDENT = 31
"""Lines up a hint with the text of its button [px]."""


class CopyDialog(QDialog):
    """Asks who the copy is for, and for another customer whether to copy the design and the prices."""

    def __init__(self, parent: QWidget | None, sold_label: str | None = None) -> None:
        """``sold_label`` is the letter of the revision that a follow-up starts from, if there is one."""
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(tr("Copy as new offer"))
        self.setMinimumWidth(520)
        column = QVBoxLayout(self)
        column.setContentsMargins(24, 20, 24, 20)
        column.addWidget(create_label(tr("Who is it for?"), "heading", wrap=True))
        self.same_customer = QRadioButton(tr("The same customer"))
        hint = tr("A variant with its own number. Everything but the revisions stays, including the hardware.")
        _add_choice(column, self.same_customer, hint)
        self.after_sale = QRadioButton(tr("The same customer, after the sale"))
        self.after_sale.setEnabled(sold_label is not None)
        hint = tr("A renewal or an extension. It needs an offer that was finalised and not declined.")
        if sold_label is not None:
            hint = tr(
                "A renewal or an extension. What you sold in revision {label} becomes the current setup, with its due "
                "dates.",
                label=sold_label,
            )
        _add_choice(column, self.after_sale, hint)
        other_customer = QRadioButton(tr("Another customer"))
        other_customer.setChecked(True)
        hint = tr("Customer, title, goal, existing hardware, measured load, budget and discounts are never copied.")
        _add_choice(column, other_customer, hint)
        parts = self._build_parts()
        other_customer.toggled.connect(parts.setEnabled)
        column.addWidget(parts)
        column.addSpacing(12)
        column.addLayout(self._build_buttons())
        self.resize(self.minimumWidth(), column.totalHeightForWidth(self.minimumWidth()))

    @property
    def choice(self) -> CopyChoice:
        """The customer and the ticked parts."""
        return CopyChoice(
            design=self.design.isChecked(),
            prices=self.prices.isChecked(),
            same_customer=self.same_customer.isChecked(),
            after_sale=self.after_sale.isChecked(),
        )

    def _build_parts(self) -> QWidget:
        box = QWidget()
        column = QVBoxLayout(box)
        column.setContentsMargins(_INDENT, 0, 0, 0)
        self.design = QCheckBox(tr("Requirements and design"))
        self.design.setChecked(True)
        hint = tr(
            "Availability, backup, and VMs and sites without their names. Newly bought hardware is copied too, "
            "but sized again when you change the VMs, even if a supplier quoted it."
        )
        _add_choice(column, self.design, hint)
        self.prices = QCheckBox(tr("Prices and terms"))
        self.prices.setChecked(True)
        _add_choice(column, self.prices, tr("Your prices, margins, custom items and terms. Check their wording."))
        return box

    def _build_buttons(self) -> QHBoxLayout:
        cancel = create_button(tr("Cancel"), name="copy-cancel")
        cancel.clicked.connect(self.reject)
        create = create_button(tr("Create the draft"), "primary", name="copy-now")
        create.clicked.connect(self.accept)
        create.setDefault(True)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(cancel)
        row.addWidget(create)
        return row


def _add_choice(column: QVBoxLayout, button: QAbstractButton, hint: str) -> None:
    button.setAccessibleDescription(hint)
    caption = create_label(hint, "caption", wrap=True)
    caption.setIndent(_INDENT)
    column.addSpacing(8)
    column.addWidget(button)
    column.addWidget(caption)
