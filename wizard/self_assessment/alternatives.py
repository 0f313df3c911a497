"""The two or three designs that a self-assessment lets the customer choose from."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial
from typing import Final

from wizard.choices.availability.failure_levels import (
    LEVEL_TITLES,
    achieved_failure_level,
    price_failure_levels,
)
from wizard.choices.configurator.tabs import with_automatic_standard
from wizard.choices.current_setup.upgrade_prices import price_upgrade_options
from wizard.choices.current_setup.verdict import UpgradeOption, unpriced_items_note, upgrade_options
from wizard.choices.results.options import keep_unnamed
from wizard.documents.offer.phrases.plain_language import minutes_lost_with_site
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DESIGN_STANDARDS, DesignStandard
from wizard.model.labels.names import join_texts
from wizard.model.results.assessment import Assessment, is_closest_match
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.revision_labels import release_hardware
from wizard.project.hand_changes import without_hand_changes
from wizard.self_assessment.trade_offs import rules_traded_off

_MAX_CHOICES: Final = 3
_STANDARD_KEYS: Final = ("smaller", "larger")


@dataclass(frozen=True, slots=True)
class Alternative:
    """A version of the project with its design."""

    key: str
    title: Text
    project: Project
    assessment: Assessment
    design: Design
    note: Text | None = None

    @property
    def total_net(self) -> Decimal:
        return self.assessment.offer_total_net or ZERO

    @property
    def fits_budget(self) -> bool:
        budget = self.assessment.budget_net
        return budget is None or self.total_net <= budget


def selected_alternative(project: Project, assessment: Assessment, design: Design) -> Alternative:
    """Return the project as it is, under the name that it has among its alternatives."""
    if assessment.is_specified:
        note = Text("As set in expert mode")
        return Alternative("specified", Text("Your own design"), project, assessment, design, note)
    if (upgrade := next((option for option in upgrade_options(assessment) if option.chosen), None)) is not None:
        return Alternative(
            upgrade.way or "new",
            _upgrade_title(upgrade, design),
            project,
            assessment,
            design,
            _describe_upgrade(upgrade),
        )
    if not design.has_nodes:
        return Alternative("offered", Text("Our recommendation"), project, assessment, design)
    level = achieved_failure_level(design)
    return Alternative(level, LEVEL_TITLES[level], project, assessment, design)


def find_alternatives(pricer: ChangePricer, selected: Alternative) -> list[Alternative]:
    """Return up to three choices by rising price. One that is dearer and less safe stays only if it is selected."""
    found = _candidates(pricer, selected)
    sensible = (choice for choice in found if choice is selected or find_better_choice(choice, found) is None)
    return sorted(sensible, key=lambda choice: choice.total_net)


def _candidates(pricer: ChangePricer, selected: Alternative) -> list[Alternative]:
    if pricer.project.configuration is not None and selected.key == "specified":
        change = Change("automatic", Text("Our recommendation"), partial(_released, selected.design))
        return [selected, *filter(None, (as_alternative(pricer.price(change)),))]
    if upgrade_options(selected.assessment):
        return list(_upgrade_choices(pricer, selected))
    if selected.key not in LEVEL_TITLES:
        return [selected]
    choices = list(_protection_choices(pricer, selected))
    # Varying the safest choice, not the selected one, gives the same columns whichever is selected.
    safest = choices[-1]
    if _has_trade_offs(selected) or _has_trade_offs(safest):  # the budget sets the reserves
        return choices
    for change in _standard_changes(safest):
        if len(choices) == _MAX_CHOICES:
            break
        other = as_alternative(pricer.price(change))
        if other is None or achieved_failure_level(other.design) != safest.key:
            continue
        if all(other.total_net != choice.total_net for choice in choices):
            choices.append(other)
    return choices


def _released(design: Design, project: Project) -> Project:
    with suppress(InputFault):  # with too many earlier designs, undo still leads back
        project = keep_unnamed(project, design)
    return without_hand_changes(release_hardware(project))


def as_alternative(change: PricedChange) -> Alternative | None:
    """Return a change's design, unless it misses a requirement or its price would reveal a purchase price."""
    design = change.design
    assessment = change.assessment
    if design is None or assessment is None or design.missed_requirements or is_closest_match(assessment):
        return None
    return None if change.reveals_cost else Alternative(change.key, change.title, change.project, assessment, design)


def find_better_choice(choice: Alternative, choices: Iterable[Alternative]) -> Alternative | None:
    """Return the cheapest choice that costs less than this one and protects better, if there is one."""
    # The ways to keep existing servers also differ in how long they last.
    if choice.key not in (*LEVEL_TITLES, *_STANDARD_KEYS):
        return None
    better = (other for other in choices if other.total_net < choice.total_net and _is_safer(other, choice))
    return min(better, key=lambda other: other.total_net, default=None)


def _is_safer(choice: Alternative, other: Alternative) -> bool:
    """Return whether a choice protects better if a server fails, and no worse if a site is lost."""
    levels = list(LEVEL_TITLES)
    if levels.index(achieved_failure_level(choice.design)) <= levels.index(achieved_failure_level(other.design)):
        return False
    if choice.design.backup_copy == "dropped" and other.design.backup_copy != "dropped":
        return False
    lost = minutes_lost_with_site(choice.design)
    other_lost = minutes_lost_with_site(other.design)
    return other_lost is None or (lost is not None and lost <= other_lost)


def _has_trade_offs(alternative: Alternative) -> bool:
    budget_trade_offs = alternative.assessment.budget_relaxation
    if budget_trade_offs is not None and budget_trade_offs.rules:
        return True
    # Hardware that a click has kept has no relaxation, but still its deviations.
    return bool(rules_traded_off(alternative.assessment))


def _protection_choices(pricer: ChangePricer, selected: Alternative) -> Iterator[Alternative]:
    """Yield the cards of the Availability step, from the lowest level."""
    cards = price_failure_levels(pricer).cards
    for level in LEVEL_TITLES:
        if level == selected.key:
            yield selected
        elif level in cards and (found := as_alternative(cards[level])) is not None:
            yield found


def _standard_changes(choice: Alternative) -> Iterator[Change]:
    """Yield a choice with other reserves, which is offered where fewer than three levels of protection make sense."""
    position = DESIGN_STANDARDS.index(choice.assessment.standard or "standard")
    for standard in DESIGN_STANDARDS[max(position - 1, 0) : position]:
        yield Change("smaller", Text("Smaller reserves"), partial(_with_standard, standard, choice))
    for standard in DESIGN_STANDARDS[position + 1 : position + 2]:
        yield Change("larger", Text("Larger reserves"), partial(_with_standard, standard, choice))


def _with_standard(standard: DesignStandard, choice: Alternative, _selected: Project) -> Project:
    return with_automatic_standard(standard, choice.project)


def _upgrade_choices(pricer: ChangePricer, selected: Alternative) -> Iterator[Alternative]:
    """Yield the cheapest ways to keep the existing servers, and all-new hardware."""
    upgrades = list(price_upgrade_options(pricer))
    by_priority = sorted((option for option, _ in upgrades), key=lambda option: (not option.chosen, bool(option.way)))
    if not by_priority[0].chosen:
        yield selected
    for option, priced in upgrades:
        if option is by_priority[0] and option.chosen:
            yield selected
        elif option in by_priority[:_MAX_CHOICES] and (found := as_alternative(priced)) is not None:
            yield replace(found, title=_upgrade_title(option, found.design), note=_describe_upgrade(option))


def _upgrade_title(upgrade: UpgradeOption, design: Design) -> Text:
    kept = sum(nodes.count for nodes in design.nodes if nodes.owned and nodes.role == "compute")
    if not kept:
        return upgrade.title
    return Text("Keep your {n:machine|machines}. {way}", n=kept, way=upgrade.title)


def _describe_upgrade(upgrade: UpgradeOption) -> Text | None:
    until = None if upgrade.design is None else upgrade.design.lasts_until
    lasts = None if until is None else Text("Sufficient until {day:month}", day=until)
    notes = [note for note in (lasts, unpriced_items_note(upgrade.bill)) if note is not None]
    return join_texts(notes, " · ") if notes else None
