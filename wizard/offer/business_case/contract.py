"""The contract that moving avoids. It depends on today's estate, on what stays and on the cores that are needed."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.model.labels.names import abbreviate_names
from wizard.model.results.current_clusters import plan_changes
from wizard.model.sales.running_costs import Payment
from wizard.model.values.money import round_to_whole
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR, ceil_div
from wizard.offer.business_case.inputs import CaseInputs, describe_yearly, month_date
from wizard.offer.business_case.needed_cores import billed_cores, needed_cores, running_vcpus
from wizard.offer.business_case.schedule import RowPlan, yearly
from wizard.offer.currency import in_offer_currency

_AFTER_CONTRACT: Final = "contract_months + 1"
_FORCED_MONTHS: Final = "12 * ceil(max(parallel_months - contract_months, 0) / 12)"
"""A migration that outlasts the contract pays whole years of its renewal."""
_AFTER_REFRESH: Final = "max(contract_months, refresh_month) + 1"


class _Surplus(NamedTuple):
    """The cores of the compared clusters, if the renewal covers more of them than staying needs."""

    licensed: int
    needed: int
    first_formula: str
    first_month: int
    """The month from which staying needs only the fewer cores."""


def contract_lines(inputs: CaseInputs) -> Iterator[RowPlan]:
    """Yield the renewal, and take back the part of it that only giving up a site would save."""
    _set_shares(inputs)
    costs = inputs.costs
    is_entered = costs.contract_net is not None or costs.renewal_net is not None
    if not is_entered and (inputs.has_yearly_rows or inputs.platform != "vmware"):
        return
    inputs.set("renewal", costs.renewal_net, costs.contract_net)
    title = Text("Contract renewal")
    if inputs.platform == "vmware":
        title = Text("VMware renewal")
        _estimate_vmware_price(inputs)
    if inputs.values["renewal"].basis != "missing":
        inputs.set("contract", costs.contract_net, inputs.value("renewal"))
    _note_contract_end(inputs)
    renewal = "renewal * (1 - old_share)"
    forced = yearly(renewal, _AFTER_CONTRACT, f"contract_months + {_FORCED_MONTHS}")
    staying = [yearly(renewal, _AFTER_CONTRACT)]
    surplus = _find_surplus(inputs)
    if surplus is not None:
        staying.append(_deduct_surplus(inputs, surplus))
    yield RowPlan("renewal", title, staying, [forced], _describe_renewal(inputs, surplus))
    if inputs.value("dropped_share"):
        yield _unreplaced_line(inputs, surplus)


def _unreplaced_line(inputs: CaseInputs, surplus: _Surplus | None) -> RowPlan:
    """Return what staying pays for the clusters that the offer gives up. Moving bears it too, as it is no saving."""
    share = inputs.value("dropped_share")
    note = Text("{share:exact} % of the cores; staying could give these up too", share=100 * share)
    payments = [yearly("renewal * dropped_share", _AFTER_CONTRACT)]
    if surplus is not None:
        payments.append(yearly("-renewal * dropped_share * surplus_share / (1 - old_share)", surplus.first_formula))
        text = Text("{share:exact} % of the renewal after the deduction for fewer cores; staying could save this too")
        note = text.filled(share=round(100 * Decimal(share) / (1 - inputs.value("old_share")), 2))
    return RowPlan("unreplaced", Text("Contract for what is given up"), moving=payments, note=note)


def is_renewal_guessed(inputs: CaseInputs) -> bool:
    """Return whether the renewal is neither the entered quote nor the entered contract."""
    entered = (inputs.costs.renewal_net, inputs.costs.contract_net)
    return "renewal" in inputs.values and inputs.value("renewal") not in entered


def _find_surplus(inputs: CaseInputs) -> _Surplus | None:
    """Return the licensed cores that the VMs would not need on VMware either, within the period.

    The result must not depend on the offered design, or a larger design would make staying look more expensive.
    """
    licensed = inputs.whole("cores")
    if not licensed:
        return None
    compared_share = 1 - inputs.value("old_share")
    compared = round_to_whole(Decimal(licensed * compared_share))
    today = round_to_whole(Decimal(billed_cores(inputs.hosts, inputs.defaults) * compared_share))
    # With a price of 0, staying keeps today's hosts and so their cores.
    keeps_hosts = inputs.costs.refresh_net == 0 and not inputs.purchases
    needed = today if keeps_hosts else needed_cores(inputs.offer.project, inputs.clusters, inputs.defaults)
    # Cores that today's hosts have can be given up only with these hosts.
    waits_for_refresh = not today or compared <= today
    wait_months = inputs.whole("contract_months")
    if waits_for_refresh:
        wait_months = max(wait_months, inputs.whole("refresh_month"))
    if not 0 < needed < compared or wait_months >= inputs.whole("months"):
        return None
    first_formula = _AFTER_REFRESH if waits_for_refresh else _AFTER_CONTRACT
    return _Surplus(compared, needed, first_formula, wait_months + 1)


def _deduct_surplus(inputs: CaseInputs, surplus: _Surplus) -> Payment:
    """Take the surplus off staying, since fewer cores are no merit of the platform. The notes state the assumption."""
    inputs.set_share("surplus_share", surplus.licensed - surplus.needed, inputs.whole("cores"))
    text = Text(
        "On VMware too, {needed} of the {n:licensed core|licensed cores} would be sufficient for your VMs, "
        "including reserves, so we assume that the renewal falls in proportion."
    )
    inputs.notes.append(text.filled(n=surplus.licensed, needed=surplus.needed))
    return yearly("-renewal * surplus_share", surplus.first_formula)


def _note_contract_end(inputs: CaseInputs) -> None:
    if inputs.value("contract_months"):
        text = Text("You pay today’s contract either way, until {day:month}.")
        if inputs.costs.contract_until is None:
            text = Text("You pay today’s contract either way; we assume that it ends in {day:month}.")
        inputs.notes.append(text.filled(day=inputs.contract_end))


def _describe_renewal(inputs: CaseInputs, surplus: _Surplus | None) -> Text:
    """Return the calculation of the row, such as "4 years at 54,000, from November 2027"."""
    if inputs.values["renewal"].basis == "missing":
        return Text("The price is not known")
    start = inputs.whole("contract_months")
    months = inputs.whole("months") - start
    if months <= 0:
        return Text("Today’s contract covers the whole period")
    rate = describe_yearly(months, inputs.value("renewal"))
    if is_renewal_guessed(inputs):
        rate = Text("{things:title} (estimate)", things=rate)
    first_day = month_date(inputs.offer.date, start + 1)
    text = Text("{rate}, from {day:month}", rate=rate, day=first_day)
    if share := inputs.value("old_share"):
        text = Text("{periods}, less {share:exact} % for what stays", periods=text, share=100 * share)
    if surplus is not None:
        reduced = Text("{periods}, less {share:exact} % for fewer cores")
        if surplus.first_month > start + 1:
            reduced = Text("{periods}, less {share:exact} % for fewer cores from {day:month}")
        day = month_date(inputs.offer.date, surplus.first_month)
        text = reduced.filled(periods=text, share=100 * inputs.value("surplus_share"), day=day)
    overrun = inputs.whole("parallel_months") - start
    if overrun > 0:
        forced = min(MONTHS_PER_YEAR * ceil_div(overrun, MONTHS_PER_YEAR), months)
        sentence = Text("{periods}. The migration outlasts today’s contract, so moving pays {n:month|months} too.")
        text = sentence.filled(periods=text, n=forced)
    return text


def _set_shares(inputs: CaseInputs) -> None:
    """Set the shares of today's cores that stay on the old platform, and that are given up."""
    design = inputs.offer.design
    changes = plan_changes(inputs.clusters, design)
    total = 0
    staying = 0
    dropped = 0
    for cluster in inputs.clusters:
        size = cluster.cores if inputs.hosts else running_vcpus(cluster)
        total += size
        if cluster.target == "exclude" or not design.has_nodes:
            staying += size
        elif cluster.site in changes.given_up or (cluster.is_recovery and changes.loses_recovery):
            dropped += size
    inputs.set_share("old_share", staying, total)
    inputs.set_share("dropped_share", dropped, total)
    if names := changes.left_out:
        text = Text("The contract continues for what stays on today’s platform: {names}.")
        inputs.exclusions.append(text.filled(names=abbreviate_names(names)))
    if names := changes.given_up:
        inputs.exclusions.append(Text("Giving up {names} is not counted as a saving.", names=abbreviate_names(names)))
    elif dropped:
        inputs.exclusions.append(Text("Giving up today’s disaster recovery is not counted as a saving."))


def _estimate_vmware_price(inputs: CaseInputs) -> None:
    """Price today's licensed cores, unless the renewal is quoted or today's contract costs more."""
    costs = inputs.costs
    cores = costs.licensed_cores or billed_cores(inputs.hosts, inputs.defaults)
    if not cores:
        return
    inputs.set("cores", costs.licensed_cores, cores)
    list_price = inputs.defaults["vmware_core_net"][costs.vmware_edition or "unknown"]
    price = in_offer_currency(inputs.offer, list_price, inputs.defaults["currency"])
    if costs.renewal_net is not None or price is None:
        return
    per_core = round_to_whole(Decimal(price))
    if per_core * cores > inputs.value("renewal"):
        inputs.set("renewal", None, Decimal(per_core * cores))
        text = Text("We estimate VMware from reported prices: {n:core|cores} at {price} {currency} a year.")
        inputs.notes.append(text.filled(price=per_core, currency=inputs.offer.currency, n=cores))
