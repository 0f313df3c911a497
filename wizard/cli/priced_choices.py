"""The priced choices that ``size`` and ``quote`` print beside the offered design."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import TYPE_CHECKING

from wizard.flow.outcome import budget_gap, budget_shortfall, describe_misses
from wizard.flow.sizing import Sizer
from wizard.model.results.change_pricing import ChangePricer, PricedChange, feasible_design
from wizard.model.values.text import Text

if TYPE_CHECKING:
    from wizard.choices.current_setup.verdict import UpgradeOption


@dataclass(frozen=True, slots=True)
class PricedChoices:
    """Every amount is the total that the offer has once the choice is made."""

    ways_out: Sequence[Text] = ()
    new_design: Sequence[Text] = ()
    cheaper_ways: Sequence[Text] = ()
    cheapest_net: Decimal | None = None
    """The total of the cheapest design for the answers, if even that exceeds the budget."""
    way_to_cheapest: Text | None = None
    flags: Mapping[Text, str] = field(default_factory=dict)
    """The flags that take each saving."""
    topologies: Mapping[str, PricedChange] = field(default_factory=dict)
    example_prices: Sequence[Text] = ()
    """What the seller's price list lacks for the design, with the options."""
    upgrades: Sequence[tuple[UpgradeOption, Decimal | None]] = ()


NO_CHOICES = PricedChoices()


def price_ways_out(pricer: ChangePricer) -> PricedChoices:
    """Price the ways to meet what the offer misses, and a new design. Each part is imported on demand."""
    project = pricer.project
    assessment = pricer.assessment
    choices = NO_CHOICES
    if budget_shortfall(assessment) is not None:
        choices = _price_cheapest(pricer)
    if any(describe_misses(assessment)):
        from wizard.choices.budget.budget_ways import describe_ways_out

        choices = replace(choices, ways_out=describe_ways_out(pricer))
    if assessment.configured is not None or project.offer.server_prices:
        from wizard.choices.budget.budget_ways import describe_new_design

        choices = replace(choices, new_design=describe_new_design(pricer))
    return choices


def _price_cheapest(pricer: ChangePricer) -> PricedChoices:
    from wizard.choices.alternatives.budget_range import find_range
    from wizard.cli.flag_hints import describe_cheapest

    totals = find_range(pricer)
    if totals is None or budget_gap(pricer.assessment, totals.cheapest_net) is None:
        return NO_CHOICES
    way = describe_cheapest(pricer, totals.cheapest_net)
    return PricedChoices(cheapest_net=totals.cheapest_net, way_to_cheapest=way)


def price_choices(pricer: ChangePricer, sizer: Sizer, *, brief: bool = False) -> PricedChoices:
    """Price what the summary names and, unless ``brief``, what the details list. Each part is imported on demand."""
    project = pricer.project
    assessment = pricer.assessment
    choices = price_ways_out(pricer)
    if any(assumption.saves for assumption in assessment.assumptions):
        from wizard.cli.flag_hints import saving_flags

        choices = replace(choices, flags=saving_flags(pricer))
    if project.existing.servers or project.existing.datastores or project.existing.storage:
        from wizard.choices.current_setup.way_prices import find_cheaper_ways
        from wizard.cli.field_values import set_flags

        ways = find_cheaper_ways(project, assessment, pricer.size, pricer.on)
        flags = {way.title: set_flags(project, way.apply(project)) for way in ways}
        choices = replace(choices, cheaper_ways=list(flags), flags={**choices.flags, **flags})
    if not sizer.catalogue.indicative:
        from wizard.cli.example_line import describe_example_line

        choices = replace(choices, example_prices=list(describe_example_line(pricer, sizer)))
    if brief:
        return choices

    from wizard.choices.alternatives.topology_prices import topology_prices
    from wizard.choices.current_setup.upgrade_prices import price_upgrade_options

    topologies = {change.key: change for change in topology_prices(pricer, sizer)}
    upgrades = [(option, change.total_net) for option, change in price_upgrade_options(pricer)]
    return replace(choices, topologies=topologies, upgrades=upgrades)


def describe_restart(pricer: ChangePricer) -> Text | None:
    """Return what the automatic restart would add to the total of a cluster without HA."""
    from wizard.choices.availability.failure_levels import is_cluster_without_restart
    from wizard.choices.fixes.remedies import find_remedies
    from wizard.choices.fixes.remedy_table import REMEDY_RULES
    from wizard.model.sales.offer import default_solution

    design = feasible_design(pricer.assessment)
    solution = default_solution(pricer.assessment)
    if design is None or solution is None or not is_cluster_without_restart(design):
        return None
    rules = [rule for rule in REMEDY_RULES if rule.key == "failover"]
    trials = find_remedies(pricer.project, solution, pricer.size, pricer.on, rules)
    if not trials:
        return None
    (trial,) = trials
    extra = trial.after.total_net - trial.before.total_net
    price = Text("at no extra cost")
    if extra:
        price = Text("{amount:+number} {currency} net", amount=round(extra), currency=trial.before.currency)
    return Text("{title}: {price}. {effect}", title=trial.remedy.title, price=price, effect=trial.remedy.effect)
