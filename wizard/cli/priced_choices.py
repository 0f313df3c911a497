"""The priced choices that ``size`` prints beside the offered design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from wizard.flow.results.outcome import describe_misses
from wizard.flow.results.verdict import UpgradeOption
from wizard.flow.sizing import Sizer
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class PricedChoices:
    """Every amount is the total that the offer has once the choice is made."""

    ways_out: Sequence[Text] = ()
    new_design: Sequence[Text] = ()
    cheaper_ways: Sequence[Text] = ()
    topologies: Mapping[str, PricedChange] = field(default_factory=dict)
    upgrades: Sequence[tuple[UpgradeOption, Decimal | None]] = ()


NO_CHOICES = PricedChoices()


def price_choices(pricer: ChangePricer, sizer: Sizer, *, brief: bool = False) -> PricedChoices:
    """Price what the summary names and, unless ``brief``, what the details list. Each part is imported on demand."""
    project = pricer.project
    assessment = pricer.assessment
    choices = NO_CHOICES
    if any(describe_misses(assessment)):
        from wizard.flow.scenarios.budget_ways import describe_ways_out

        choices = replace(choices, ways_out=describe_ways_out(pricer))
    if assessment.configured is not None or project.offer.server_prices:
        from wizard.flow.scenarios.budget_ways import describe_new_design

        choices = replace(choices, new_design=describe_new_design(pricer))
    if project.existing.servers or project.existing.datastores or project.existing.storage:
        from wizard.flow.today.way_prices import describe_cheaper_ways

        cheaper_ways = list(describe_cheaper_ways(project, assessment, pricer.size, pricer.on))
        choices = replace(choices, cheaper_ways=cheaper_ways)
    if brief:
        return choices

    from wizard.flow.scenarios.topology_prices import topology_prices
    from wizard.flow.today.upgrade_prices import price_upgrade_options

    topologies = {change.key: change for change in topology_prices(pricer, sizer)}
    upgrades = [(option, change.total_net) for option, change in price_upgrade_options(pricer)]
    return replace(choices, topologies=topologies, upgrades=upgrades)
