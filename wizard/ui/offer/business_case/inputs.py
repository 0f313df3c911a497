"""The input fields of the business case. An empty field shows the value that is used instead."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.offer_terms import CostItem
from wizard.model.sales.offer import Offer
from wizard.model.sales.running_costs import YearlyCosts
from wizard.model.values.text import Text
from wizard.offer.business_case.inputs import month_date
from wizard.offer.currency import entered_currency
from wizard.ui.models.columns import EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DateCodec, DecimalCodec, FieldCodec, MoneyCodec, NumberCodec, TextCodec
from wizard.ui.widgets.fields.form import CheckField, ChoiceField, LineField, ValueAccessor
from wizard.ui.widgets.tables.table import RowsTable


class _Spec(NamedTuple):
    title: Text
    codec: FieldCodec
    unit: Text | None = None
    inputs: tuple[str, ...] = ()
    """The names that the value can have in ``YearlyCosts.inputs``."""


_PER_YEAR = Text("{currency}/year")
_WHOLE = NumberCodec(whole=True)
_YEARS = NumberCodec("years", whole=True)
_SPECS: Final[Mapping[str, _Spec]] = {
    "renewal_net": _Spec(Text("Hypervisor renewal quote"), MoneyCodec(), _PER_YEAR, ("renewal",)),
    "contract_net": _Spec(Text("Current contract"), MoneyCodec(), _PER_YEAR, ("contract",)),
    "contract_until": _Spec(Text("Contract ends on"), DateCodec(), None, ("contract_months",)),
    "refresh_on": _Spec(Text("New hosts due on"), DateCodec(), None, ("refresh_month",)),
    "refresh_net": _Spec(
        Text("Price of the hardware if you stay"), MoneyCodec(), Text("{currency}"), ("stay_hardware",)
    ),
    "backup_net": _Spec(Text("Current backup software"), MoneyCodec(), _PER_YEAR, ("backup",)),
    "host_support_net": _Spec(Text("Support for old hosts"), MoneyCodec(), _PER_YEAR, ("host_support",)),
    "kept_support_net": _Spec(Text("Support for retained servers"), MoneyCodec(), _PER_YEAR),
    "licensed_cores": _Spec(Text("Cores covered by the renewal"), _WHOLE, None, ("cores",)),
    "today_watts": _Spec(Text("Power draw today"), _WHOLE, Text("{unit}", unit="W"), ("today",)),
    "migration_net": _Spec(Text("Migration outside the offer"), MoneyCodec(), Text("{currency}"), ("migration",)),
    "parallel_months": _Spec(Text("Months of parallel operation"), _WHOLE, None, ("parallel_months",)),
    "years": _Spec(Text("Comparison period"), _YEARS, Text("years")),
    "kwh_price": _Spec(Text("Price per kWh"), DecimalCodec(), Text("{currency}"), ("price",)),
    "pue": _Spec(Text("Server room PUE"), DecimalCodec(), None, ("pue",)),
    "rise_percent": _Spec(Text("Annual price increase"), DecimalCodec(), Text("{unit}", unit="%"), ("rise",)),
    "life_years": _Spec(Text("Replace hardware after"), _YEARS, Text("years"), ("life",)),
}


class CostField(LineField):
    """A field of ``offer.costs``."""

    def __init__(self, session: Session, name: str) -> None:
        spec = _SPECS[name]
        currency = entered_currency(session.project) or session.services.currency()
        unit = localise(spec.unit and spec.unit.filled(currency=currency))
        super().__init__(session, f"offer.costs.{name}", spec.title, spec.codec, unit=unit)
        self._spec = spec

    def show_estimate(self, offer: Offer, costs: YearlyCosts) -> None:
        """Show the offer's currency, and the estimate as the placeholder."""
        if self._spec.unit is not None:
            self.set_unit(localise(self._spec.unit.filled(currency=offer.currency)))
        used = next(filter(None, map(costs.inputs.get, self._spec.inputs)), None)
        if used is None or used.basis != "estimated":
            self.set_placeholder(tr("missing") if used and used.basis == "missing" else "")
        elif isinstance(self.entry, DateCodec):
            self.set_placeholder(f"≈ {self.entry.to_text(month_date(offer.date, used.value), i18n.current_language())}")
        else:
            self.set_placeholder(f"≈ {i18n.current_language().number(used.value, 4)}")


def create_edition_field(session: Session) -> ChoiceField:
    """Create the choice of the VMware edition whose price is estimated."""
    names = {"standard": "vSphere Standard", "vvf": "vSphere Foundation", "vcf": "Cloud Foundation"}
    options = [(None, Text("unknown")), *((key, Text("{name}", name=name)) for key, name in names.items())]
    return ChoiceField(session, "offer.costs.vmware_edition", Text("VMware edition"), options)


def create_entered_rows_table(session: Session) -> RowsTable:
    """Create the table for the customer's own list of costs."""
    columns = (
        EditableColumn("name", Text("Description"), TextCodec(), 200, heading_aliases=("what", "was")),
        EditableColumn("per_year_net", Text("Per year, net"), MoneyCodec(), 120, numeric=True),
        EditableColumn("once_net", Text("One-off, net"), MoneyCodec(), 120, numeric=True, heading_aliases=("oncenet",)),
        EditableColumn("in_year", Text("In year"), _WHOLE, 80, numeric=True),
    )
    return RowsTable(
        session,
        "offer.costs.today",
        Text("Status quo costs"),
        columns,
        lambda: CostItem(name=tr("Licences and support")),
        allow_paste=True,
    )


def create_confirmation_field(session: Session) -> CheckField:
    """Create the checkbox that puts the business case into the offer."""
    path = "offer.costs.confirmed"
    accessor = ValueAccessor(
        lambda project: project.offer.costs.is_confirmed, lambda project, value: with_answer(project, path, value)
    )
    return CheckField(session, path, Text("Confirm today’s costs and show in the offer"), accessor=accessor)
