"""The lines that exist only if the user has entered today's amount: own rows, backup, energy and support."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.business_case.inputs import CaseInputs, describe_yearly
from wizard.offer.business_case.schedule import RowPlan, describe_energy_price, energy, yearly

_AFTER_MIGRATION: Final = "parallel_months + 1"
_AFTER_REFRESH: Final = "refresh_month + 1"
_CONTINUING: Final = ("old_share", "dropped_share")
_CONTINUING_SHARE: Final = "min(old_share + dropped_share, 1)"
"""What stays on the old platform goes on costing, and what is given up is no saving."""


def entered_lines(inputs: CaseInputs) -> Iterator[RowPlan]:
    """Yield the customer's own rows and each subject that has an entry, and name the subjects that have none."""
    yield from _own_rows(inputs)
    if inputs.costs.backup_net is not None:
        yield _backup_line(inputs)
    left_out = []
    if inputs.costs.today_watts is not None or inputs.is_listed("energy"):
        yield _energy_line(inputs)
    else:
        left_out.append(Text("energy"))
    if inputs.has_support_cost:
        yield _support_line(inputs)
    elif not inputs.is_listed("support"):
        left_out.append(Text("the support of today’s hardware"))
    if left_out:
        inputs.exclusions.append(Text("Both sides leave out {names}.", names=join_with_and(left_out)))


def _describe_ending(inputs: CaseInputs, rate: Text, months: int, continuing: Sequence[str]) -> Text:
    """Return what staying pays, and how much of it moving pays; ``continuing`` names the shares that go on."""
    text = Text("{rate}; {n:month|months} if you move")
    share = min(sum(map(inputs.value, continuing)), 1)
    if share == 1:
        text = Text("{rate}, either way")
    elif share:
        text = Text("{rate}; if you move, {share:exact} % of it after {n:month|months}")
    return text.filled(rate=rate, n=months, share=100 * share)


def _own_rows(inputs: CaseInputs) -> Iterator[RowPlan]:
    cancelled = "max(contract_months, parallel_months)"
    months = inputs.whole("months")
    paid_months = min(max(inputs.whole("contract_months"), inputs.whole("parallel_months")), months)
    for number, item in enumerate(inputs.costs.today, start=1):
        if item.once_net and not item.per_year_net:
            continue
        name = f"item{number}_year"
        inputs.set(name, item.per_year_net)
        note = _describe_ending(inputs, describe_yearly(months, item.per_year_net), paid_months, _CONTINUING)
        moving = [yearly(name, "1", cancelled), yearly(f"{name} * {_CONTINUING_SHARE}", f"{cancelled} + 1")]
        yield RowPlan("entered", Text("{name}", name=item.name), [yearly(name)], moving, note)


def _backup_line(inputs: CaseInputs) -> RowPlan:
    """Return today's backup software, which ends after the migration if the offer has a backup."""
    inputs.set("backup", inputs.costs.backup_net)
    design = inputs.offer.design
    title = Text("Current backup software")
    rate = describe_yearly(inputs.whole("months"), inputs.value("backup"))
    if design.backup is None and design.outside_backup is None:
        return RowPlan("backup", title, [yearly("backup")], [yearly("backup")], Text("{rate}, either way", rate=rate))
    moving = [yearly("backup", "1", "parallel_months"), yearly(f"backup * {_CONTINUING_SHARE}", _AFTER_MIGRATION)]
    note = _describe_ending(inputs, rate, inputs.whole("parallel_months"), _CONTINUING)
    return RowPlan("backup", title, [yearly("backup")], moving, note)


def _support_line(inputs: CaseInputs) -> RowPlan:
    """Return the support of today's hosts, until they are due or switched off."""
    costs = inputs.costs
    inputs.set("host_support", costs.host_support_net or ZERO)
    inputs.set("kept", costs.kept_support_net or ZERO)
    shares = ["kept_share", *_CONTINUING] if costs.kept_support_net is None else _CONTINUING
    continuing = f"min({' + '.join(shares)}, 1)"
    staying = [yearly("host_support + kept", "1", "refresh_month")]
    moving = [
        yearly(f"host_support * {continuing} + kept", "1", "refresh_month"),
        yearly(f"host_support * (1 - {continuing})", "1", "parallel_months"),
    ]
    notes = []
    if costs.kept_support_net:
        notes.append(Text("{rate}, either way", rate=describe_yearly(inputs.early_months, costs.kept_support_net)))
    if costs.host_support_net:
        rate = describe_yearly(inputs.early_months, costs.host_support_net)
        notes.append(_describe_ending(inputs, rate, inputs.whole("parallel_months"), shares))
    return RowPlan("hosts", Text("Support for old hosts"), staying, moving, join_texts(notes, "; "))


def _energy_line(inputs: CaseInputs) -> RowPlan:
    """Return today's power draw against the design's. Comparable hardware draws the same, once it is bought."""
    today = inputs.costs.today_watts
    inputs.set("watts", None, inputs.offer.design.power.typical_watts)
    inputs.notes += describe_energy_price(inputs.values, inputs.offer.currency)
    if today is None:
        return RowPlan(
            "energy", Text("Energy"), moving=[energy("watts")], note=Text("{watts} W", watts=inputs.value("watts"))
        )
    inputs.set("today", today)
    continuing = f"min(kept_share + {_CONTINUING_SHARE}, 1)"
    staying = [energy("today", "1", "refresh_month"), energy("watts", _AFTER_REFRESH)]
    moving = [
        energy("watts"),
        energy(f"today * {continuing}", "1", "refresh_month"),
        energy(f"today * (1 - {continuing})", "1", "parallel_months"),
    ]
    text = Text(
        "Staying draws {today} W for {n:month|months}, and then the design’s {watts} W. Moving also runs the old hosts "
        "for {parallel:month|months}."
    )
    watts = inputs.value("watts")
    note = text.filled(today=today, n=inputs.early_months, watts=watts, parallel=inputs.value("parallel_months"))
    return RowPlan("energy", Text("Energy"), staying, moving, note)
