"""The form that renews Proxmox's list prices."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from decimal import Decimal
from functools import partial
from typing import Any, Final, get_args

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QDialog, QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Catalogue, Subscription
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.subscription_list import UPDATE_PROXMOX_PRICES
from wizard.offer.items.subscription_prices import (
    LIST_VALID_DAYS,
    follows_base,
    list_amount,
    listed_subscriptions,
)
from wizard.prices.catalogue.effect import catalogue_effect
from wizard.prices.catalogue.part_edits import renew_subscription_prices, reseller_discount
from wizard.ui.offer.catalogue_change import save_catalogue_change
from wizard.ui.offer.price_effect import PriceEffectLabel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, DateCodec, FieldCodec, MoneyCodec, describe_input_error
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label, set_style_property, show_text
from wizard.ui.widgets.text_edits import LineEdit

_LEVELS: Final = get_args(Subscription.model_fields["level"].annotation)
_PRODUCTS: Final = {
    "pve": Text("Proxmox VE, per socket"),
    "pbs": Text("Backup Server, per server"),
    "pmg": Text("Mail Gateway, per host"),
}
_FIELD_WIDTH: Final = 108
_MAX_NAMED_PARTS: Final = 3

CatalogueChange = Callable[[Catalogue], Catalogue]


class SubscriptionForm(QDialog):
    """Proxmox's list prices and their last day. Unchanged amounts are saved only once they were checked."""

    def __init__(
        self, session: Session, catalogue: Catalogue, save: Callable[[CatalogueChange], str], parent: QWidget
    ) -> None:
        """``save`` applies the renewal, and returns the reason if that fails."""
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(localise(UPDATE_PROXMOX_PRICES))
        self.setAccessibleName(self.windowTitle())
        self._catalogue = catalogue
        self._today = session.services.today()
        self._save = save
        self.amounts: dict[str, LineEdit] = {}
        self.effect = PriceEffectLabel(session)
        self.error = create_label("", "error", wrap=True)
        self.error.hide()
        self.checked = QCheckBox(tr("Yes, I have checked these prices"))
        self.checked.hide()
        column = QVBoxLayout(self)
        column.setContentsMargins(20, 16, 20, 12)
        column.setSpacing(12)
        column.addWidget(create_label(self._describe_task(), wrap=True))
        column.addLayout(self._build_grid())
        column.addWidget(create_label(self._describe_derived_prices(), "caption", wrap=True))
        column.addWidget(self.error)
        column.addWidget(self.checked)
        column.addWidget(self.effect)
        column.addLayout(self._build_buttons())
        self.finished.connect(self.deleteLater)
        for field in (*self.amounts.values(), self.last_day):
            field.textChanged.connect(self._update_effect)
        self._update_effect()
        if self.amounts:
            self._go_to(next(iter(self.amounts.values())))

    def _describe_task(self) -> str:
        task = tr("Enter Proxmox’s current net list prices for one year. You find them on proxmox.com.")
        day = min((part.price.date for part in listed_subscriptions(self._catalogue)), default=None)
        return task if day is None else f"{task} {tr('The amounts below are from {day:month}.', day=day)}"

    def _has_changed_amount(self) -> bool:
        parts = (part for part in listed_subscriptions(self._catalogue) if part.id in self.amounts)
        return any(_parse_field(self.amounts[part.id], MoneyCodec()) != list_amount(part.price) for part in parts)

    def _build_grid(self) -> QGridLayout:
        language = i18n.current_language()
        grid = QGridLayout()
        grid.setHorizontalSpacing(10)
        for number, level in enumerate(_LEVELS, 1):
            grid.addWidget(create_label(level.capitalize(), "label"), 0, number, Qt.AlignmentFlag.AlignRight)
        row = 0
        for product, title in _PRODUCTS.items():
            parts = [part for part in listed_subscriptions(self._catalogue) if part.product == product]
            parts.sort(key=lambda part: _LEVELS.index(part.level))
            # A price list can bring a second subscription of a level, or prices in another currency.
            levels: set[str] = set()
            currency = ""
            for part in parts:
                if part.level in levels or self._catalogue.currency_of(part.price) != currency:
                    levels = set()
                    currency = self._catalogue.currency_of(part.price)
                    row += 1
                    grid.addWidget(create_label(f"{localise(title)} ({currency})"), row, 0)
                levels.add(part.level)
                text = MoneyCodec().to_text(list_amount(part.price), language)
                self.amounts[part.id] = _create_field(part.id, language.translate(part.name), text)
                grid.addWidget(self.amounts[part.id], row, _LEVELS.index(part.level) + 1)
        last_day = DateCodec().to_text(self._today + timedelta(days=LIST_VALID_DAYS), language)
        self.last_day = _create_field("subscriptions-valid-until", tr("Valid until"), last_day)
        grid.setRowMinimumHeight(row + 1, 6)
        grid.addWidget(create_label(tr("Valid until")), row + 2, 0)
        grid.addWidget(self.last_day, row + 2, 1)
        return grid

    def _describe_derived_prices(self) -> str:
        catalogue = self._catalogue
        sentences = [tr("The prices for several sockets are calculated from these.")]
        if (discount := reseller_discount(catalogue)) is not None:
            sentences.append(tr("Your costs are calculated with your reseller discount of {n:number} %.", n=discount))
        separate = [
            Text("{name:part}", name=part.name)
            for part in catalogue.subscriptions
            if part.id not in self.amounts and not follows_base(catalogue, part)
        ]
        if len(separate) > _MAX_NAMED_PARTS:
            separate[_MAX_NAMED_PARTS:] = [Text("and {n} more", n=len(separate) - _MAX_NAMED_PARTS)]
        if separate:
            names = join_texts(separate, "; ")
            sentences.append(tr("These keep the price and the last day that you entered: {names}.", names=names))
        return " ".join(sentences)

    def _build_buttons(self) -> QHBoxLayout:
        self.save_button = create_button(tr("Save and use"), "primary", name="save-subscriptions")
        self.save_button.setDefault(True)
        self.save_button.clicked.connect(self._on_save)
        cancel = create_button(tr("Cancel"), name="cancel-subscriptions")
        cancel.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addStretch(1)
        row.addWidget(self.save_button)
        row.addWidget(cancel)
        return row

    def _renewal(self, read: Callable[[LineEdit, FieldCodec], Any]) -> CatalogueChange:
        amounts: dict[str, Decimal] = {id: read(field, MoneyCodec()) for id, field in self.amounts.items()}
        last_day = read(self.last_day, DateCodec())
        language = i18n.current_language()
        return partial(
            renew_subscription_prices, amounts=amounts, valid_until=last_day, on=self._today, language=language
        )

    def _update_effect(self) -> None:
        catalogue = self._catalogue
        try:
            renew = self._renewal(_parse_field)
        except INPUT_ERRORS:
            self.effect.calculate(None)
        else:
            self.effect.calculate(lambda offer: catalogue_effect(renew(catalogue), offer))

    def _on_save(self) -> None:
        try:
            renew = self._renewal(self._read)
            renew(self._catalogue)
        except INPUT_ERRORS as error:
            show_text(self.error, describe_input_error(error))
            return
        if not self._has_changed_amount() and not self.checked.isChecked():
            show_text(self.error, tr("You changed no amount. Have you checked that these prices still hold?"))
            self.checked.show()
            self.checked.setAccessibleDescription(self.error.text())
            self.checked.setFocus()
            return
        self.effect.accept()
        show_text(self.error, self._save(renew))
        if not self.error.text():
            self.accept()

    def _read(self, field: LineEdit, codec: FieldCodec) -> Any:
        """Return a field's value; if it has none, mark the field and raise the reason with its name."""
        try:
            value = _parse_field(field, codec)
        except INPUT_ERRORS as error:
            set_style_property(field, "invalid", True)
            self._go_to(field)
            text = Text("{place}: {message}", place=field.accessibleName(), message=describe_input_error(error))
            raise InputFault(text) from error
        set_style_property(field, "invalid", False)
        return value

    @staticmethod
    def _go_to(field: LineEdit) -> None:
        field.setFocus()
        field.selectAll()


def open_subscription_form(session: Session, owner: QWidget) -> None:
    """Ask for Proxmox's prices, and save them in the catalogue that is in use."""
    save = partial(save_catalogue_change, session, name=UPDATE_PROXMOX_PRICES)
    SubscriptionForm(session, session.services.sizer().catalogue, save, owner.window()).open()


def _parse_field(field: LineEdit, codec: FieldCodec) -> Any:
    value = codec.parse(field.text(), i18n.current_language())
    if value is None:
        raise InputFault(Text("is missing"))
    return value


def _create_field(name: str, title: str, text: str) -> LineEdit:
    field = LineEdit()
    field.setObjectName(name)
    field.setAccessibleName(title)
    field.setText(text)
    field.setAlignment(Qt.AlignmentFlag.AlignRight)
    field.setFixedWidth(_FIELD_WIDTH)
    return field
