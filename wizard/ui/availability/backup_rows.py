"""The backup, its retention and its two copies as rows of priced choices, with their result."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.choices.availability import fields, options, sentences
from wizard.choices.availability.backup_choices import (
    NO_BACKUP,
    OWN_PRODUCT,
    RETENTIONS,
    BackupPurchase,
    price_choice,
)
from wizard.choices.availability.state import BackupState
from wizard.choices.backup_figures import backup_figures
from wizard.flow.outcome import offered_solution
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.text import Text
from wizard.ui.availability.fields import create_capacity_field, create_details, create_product_field
from wizard.ui.availability.row import Figures, Prices, Row, show_entries, show_segments
from wizard.ui.inventory.vm_choice_line import VmChoiceLine
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.fields.form import LineField, unknown_placeholder
from wizard.ui.widgets.fields.project_fields import ConditionalFields
from wizard.ui.widgets.fields.segments import WrappingSegments
from wizard.ui.widgets.results.dimmer import Dimmer

_CUSTOM: Final = "retention-custom"
_PURCHASES: Final = {
    purchase.key: purchase
    for purchase in (*options.TARGET_LABELS, *RETENTIONS, *options.OFFSITE_LABELS, *options.OFFLINE_LABELS)
}


class BackupRows(QWidget):
    """A click applies exactly the change whose price the row shows."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.setObjectName("backup-rows")
        self._session = session
        self._segment_prices: Mapping[str, PricedChange] = {}
        self._awaiting_name: Project | None = None
        """The project for which the customer's product was selected. An undo or another edit ends that selection."""
        self._selects_custom = False
        self.rows: dict[str, Row] = {}
        self.segments: dict[str, WrappingSegments] = {}
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(8)
        self._add_target_rows()
        self._add_retention_row()
        offsite = (*fields.LINK_PATHS, "backup.sync", fields.PROVIDER_STORAGE, "backup.s3", fields.TWO_WAY)
        self._add_segments("offsite", Text("Off-site copy"), _by_key(options.OFFSITE_LABELS), *offsite)
        self._add_segments(
            "offline", Text("Offline copy"), _by_key(options.OFFLINE_LABELS), *fields.MEDIA_PATHS, "backup.removable"
        )
        self.figures = Figures()
        self._column.addWidget(self.figures)
        self._dimmer = Dimmer(session, self.figures)
        session.replaced.connect(self._forget_selections)

    def _add_row(self, name: str, title: Text, control: QWidget, *details: str) -> None:
        self.rows[name] = Row(name, title, control, create_details(self._session, *details) if details else None)
        self._column.addWidget(self.rows[name])

    def _add_segments(self, name: str, title: Text, labels: Mapping[str, Text], *details: str) -> None:
        self.segments[name] = WrappingSegments("choose", title, labels)
        self.segments[name].chosen.connect(self._on_segment_chosen)
        self._add_row(name, title, self.segments[name], *details)

    def _add_target_rows(self) -> None:
        self.targets = ComboBox()
        self.targets.setObjectName("backup-target")
        self.targets.setAccessibleName(tr("Backup"))
        self.targets.activated.connect(self._on_target_chosen)
        # A pricer runs while its view is visible, so this one waits until the list opens.
        self.list_pricer: BackgroundPricer[dict[str, PricedChange]] = BackgroundPricer(
            self._session, _price_list, {}, self.targets.view()
        )
        self.list_pricer.priced.connect(self._show_choices)
        self._add_row("backup", Text("Backup"), self.targets, *fields.TARGET_PATHS, *fields.LINK_PATHS)
        self.vms = VmChoiceLine(self._session, "backup")
        self.rows["backup"].add_below(self.vms)
        self.product = create_product_field(self._session)
        self.product.edit.textEdited.connect(self._remove_stored_backup)
        self._add_row("product", Text("Product"), self.product)
        self.capacity = create_capacity_field(self._session)
        self._add_row("capacity", self.capacity.name, self.capacity)

    def _add_retention_row(self) -> None:
        self._add_segments(
            "retention", Text("Retention"), {**_by_key(options.RETENTION_LABELS), _CUSTOM: Text("Custom")}
        )
        self._periods = ConditionalFields(self._session, *fields.RETENTION_PATHS, columns=len(fields.RETENTION_PATHS))
        self._periods.setContentsMargins(0, 6, 0, 4)
        self.rows["retention"].add_below(self._periods)

    # --- showing ------------------------------------------------------------------------------------------------------

    def stored_state(self) -> BackupState:
        """Return the choices that the project has, without a selection that has changed no answer yet."""
        session = self._session
        is_sized = session.assessed_project is session.project
        return BackupState(session.project, offered_solution(session.assessment), is_sized)

    def _shown_state(self) -> BackupState:
        # Typing passes through an empty name or the figures of a preset, which must not hide the field.
        self._follow_product()
        if any(
            field.hasFocus() or field.path in self._session.rejected_inputs for field in self._periods.fields.values()
        ):
            self._selects_custom = True
        selects_product = self._awaiting_name is self._session.project
        return replace(self.stored_state(), selects_product=selects_product, selects_custom=self._selects_custom)

    def _follow_product(self) -> None:
        """Keep the product selected while its field has the focus, unless an undo has brought the backup back."""
        project = self._session.project
        is_undone = self._session.redo_name is not None and self._awaiting_name is not project
        if is_undone:
            self._awaiting_name = None
        elif self.product.hasFocus():
            self._awaiting_name = project

    def show_prices(self, prices: Mapping[str, PricedChange]) -> None:
        """Show the project's choices, and the prices that are known for it by the keys of their changes."""
        self._segment_prices = prices
        self._show_choices()

    def _prices(self) -> Prices:
        stored = self.stored_state()
        if stored.design is None:
            return {}
        awaited = [key for key, purchase in _PURCHASES.items() if purchase not in (stored.target, stored.retention)]
        return {**dict.fromkeys(awaited), **self.list_pricer.prices, **self._segment_prices}

    def _show_choices(self) -> None:
        if self._session.clicks.are_pending:
            return  # A segment that was just clicked would be cleared again.
        state = self._shown_state()
        prices = self._prices()
        self._show_fields(state)
        targets = options.target_options(state)
        show_entries(self.targets, targets, prices)
        # An entry's side changes explain its price, so they wait until the list has shown that.
        self.rows["backup"].describe(
            sentences.describe_target(state, compares_entries=bool(self.list_pricer.prices)),
            targets,
            self.list_pricer.prices,
        )
        self.rows["product"].describe(sentences.describe_product(state), (), prices)
        self.rows["capacity"].describe(sentences.describe_capacity(state), (), prices)
        for name, offered, description in (
            ("retention", options.retention_options(state), sentences.describe_preset(state)),
            ("offsite", options.offsite_options(state), sentences.describe_offsite(state)),
            ("offline", options.offline_options(state), sentences.describe_offline(state)),
        ):
            self.rows[name].setVisible(bool(offered))
            show_segments(self.segments[name], offered, prices)
            self.rows[name].describe(description, offered, prices)
        if state.retention is None:
            self.segments["retention"].show_choice(_CUSTOM)
        self.figures.show_figures(backup_figures(state, prices.get(NO_BACKUP.key)))
        self._dimmer.refresh()

    def _show_fields(self, state: BackupState) -> None:
        self.rows["product"].setVisible(state.target is OWN_PRODUCT)
        self.product.refresh()
        self.vms.refresh()
        asks_for_capacity = state.wants_backup or self.capacity.hasFocus()
        self.rows["capacity"].setVisible(state.lacks_vms and asks_for_capacity)
        self.capacity.refresh()
        self._periods.setVisible(state.retention is None)
        if state.retention is None:
            self._periods.refresh()
        self.rows["backup"].show_details(fields.target_details(state))
        self.rows["offsite"].show_details(fields.offsite_details(state))
        self.rows["offline"].show_details(fields.offline_details(state))
        mbps = fields.assumed_mbps(state)
        for field in self.findChildren(LineField, "backup.offsite_mbps"):
            field.set_placeholder(unknown_placeholder() if mbps is None else tr("{n:number}", n=mbps))

    def _forget_selections(self) -> None:
        self._selects_custom = False
        self._awaiting_name = None
        for field in (self.product, *self._periods.fields.values()):
            if field.hasFocus():
                self.targets.setFocus()

    # --- choosing -----------------------------------------------------------------------------------------------------

    def _on_target_chosen(self) -> None:
        purchase = _PURCHASES[self.targets.currentData()]
        state = self.stored_state()
        self.targets.setFocus()
        self._awaiting_name = state.project if purchase is OWN_PRODUCT else None
        if purchase is OWN_PRODUCT and not state.reuses_servers:
            self._show_choices()
        else:
            self._choose(purchase)
        if purchase is OWN_PRODUCT:
            self.rows["product"].show()
            self.product.setFocus()
        elif purchase is not NO_BACKUP and state.lacks_capacity:
            self.rows["capacity"].show()
            self.capacity.setFocus()

    def _remove_stored_backup(self) -> None:
        """Take a fixed backup server out of the offer once a product is named; the answers alone would leave it."""
        session = self._session
        is_replaced = session.project.backup_product and BACKUP_PART in session.project.fixed_parts
        if is_replaced and not session.clicks.are_pending:
            session.choose(partial(price_choice, OWN_PRODUCT))

    def _on_segment_chosen(self, key: str) -> None:
        segments = next(segments for segments in self.segments.values() if key in segments.buttons)
        segments.show_choice(key)
        segments.buttons[key].setFocus()  # A screen reader toggles it while the focus is still in a field.
        if key == _CUSTOM:
            self._selects_custom = True
            self._show_choices()
            return
        purchase = _PURCHASES[key]
        if purchase in RETENTIONS:
            for path in fields.RETENTION_PATHS:
                self._session.rejected_inputs.drop(path)
            self._selects_custom = False
        self._choose(purchase)

    def _choose(self, purchase: BackupPurchase) -> None:
        session = self._session
        if session.clicks.are_pending or not self.stored_state().is_settled(purchase):
            if session.assessment is None:
                answers = purchase.answers(session.project, None) or {}
                session.end_edit()
                session.apply_change(with_answers(session.project, answers), purchase.title)
            else:
                session.choose(partial(price_choice, purchase), self._prices().get(purchase.key))
        self._show_choices()


def _by_key(labels: Mapping[BackupPurchase, Text]) -> dict[str, Text]:
    return {purchase.key: label for purchase, label in labels.items()}


def _price_list(pricer: ChangePricer) -> Iterator[dict[str, PricedChange]]:
    prices: dict[str, PricedChange] = {}
    for change in options.price_targets(pricer):
        prices = {**prices, change.key: change}
        yield prices
