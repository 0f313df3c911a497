"""Two alternatives to the recommended design: a cheaper one with a trade-off, and one that lasts longer."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Literal

from wizard.engine.explore.relaxation import is_short, smallest_that_fits
from wizard.engine.explore.trials import Trials, changed, figures
from wizard.engine.stages import FIRST_NODES, FIRST_YEARS, RULES, in_stages
from wizard.model.exploration import Asks, Exploration, Figures, Relaxation, Variant
from wizard.model.project import Project, Topology
from wizard.model.text import Text
from wizard.model.units import count, share

_CHEAPEST = Text("Economy: the cheapest design with one requirement relaxed")
_ADDED = Text("it only adds parts to the recommended design, so they can also be bought later")
_ANEW = Text("it is sized from scratch, not by adding parts to the recommended design")


def economy(found: Sequence[Relaxation], trials: Trials) -> Variant | None:
    """Return the economy variant: a cheaper design and the requirement it gives up.

    Parameters
    ----------
    found
        Every requirement relaxed on its own.
    trials
        The project and its recommended design.

    Returns
    -------
    Variant or None
        If the budget is too small, the smallest relaxation that fits it, or else the cheapest one with its shortfall.
        Otherwise the cheapest design that gives up exactly one requirement. None if nothing is cheaper.
    """
    sized = [one for one in found if one.figures is not None]
    cheapest = min(sized, key=lambda one: one.figures.total_net if one.figures else 0, default=None)
    chosen = smallest_that_fits(found, trials) or cheapest
    if chosen is None or chosen.figures is None:
        return None
    own = figures(trials.best, trials.total)
    if own is not None and chosen.figures.total_net >= own.total_net:
        return None
    title = Text("Economy: within budget if one requirement is relaxed")
    if trials.price is None:
        title = Text("Economy: a design is possible if one requirement is relaxed")
    elif not is_short(trials):
        title = _CHEAPEST
    elif chosen.missing_net is not None:
        title = Text("Economy: the cheapest design with one requirement relaxed; still over budget")
    return _variant(
        "economy",
        title,
        chosen.figures,
        trials,
        chosen.lasts_years,
        chosen.asks,
        given_up=(chosen.text, *chosen.consequences),
    )


def unpaid(found: Exploration) -> Exploration:
    """Return the exploration without any reference to the budget."""
    return replace(
        found,
        relaxation=None,
        variants=tuple(
            replace(one, missing_net=None, title=_CHEAPEST if one.kind == "economy" else one.title)
            for one in found.variants
        ),
        relaxations=tuple(replace(one, missing_net=None) for one in found.relaxations),
    )


def growth(trials: Trials) -> Variant | None:
    """Return the growth variant: a design that postpones the next purchase.

    It adds parts to the recommended design: for more years if demand grows; otherwise one more node; or, if no node can
    be added, for the rulebook's assumed growth. If adding parts is not enough, the same topology is sized from scratch
    and the variant states this.
    """
    own = figures(trials.best, trials.total)
    for title, gained, project, yearly, years in _larger(trials):
        found = figures(trials.of(project), trials.total)
        if found is None or own is None or found.topology is not own.topology:
            continue
        lasts = trials.lasts(found, yearly, years)
        before = trials.lasts(own, yearly, trials.answers.years)
        if gained is None:
            gained = Text("the next purchase is due {more:year|years} later", more=(lasts or 0) - (before or 0))
        if found.total_net == own.total_net:
            gained = Text("the recommended design already has this headroom")
        room = (_room(found, own),) if found.spare > own.spare else ()
        adds = any(one in project.rules for one in RULES)
        how = (_ADDED if adds else _ANEW,) if found.total_net != own.total_net else ()
        return _variant("growth", title, found, trials, lasts, trials.asks(project), gained=(gained, *room, *how))
    return None


def _room(found: Figures, own: Figures) -> Text:
    return Text(
        "{spare:percent} headroom above planned demand instead of {own:percent}",
        spare=found.spare,
        own=own.spare,
    )


def _larger(trials: Trials) -> Iterator[tuple[Text, Text | None, Project, Fraction, int]]:
    """Yield title, gain, project, yearly growth and years; the gain is None if it depends on the design."""
    answers, rules = trials.answers, trials.rules
    if trials.best is None:
        return
    topology = trials.best.id
    same = changed(trials.project, "preferences", topology=topology)
    years = min(answers.years + rules.whole("choice.growth_years"), rules.whole("choice.years_maximum"))
    # Do not expand an accepted variant again: the second expansion is reserved for the offer.
    adding = not in_stages(rules)
    yearly, gained, since = answers.growth, None, answers.years
    title = Text("Growth: the same topology, sized for {years:year|years}", years=years)
    later = changed(same, "workload", years=years)
    if not yearly:
        if topology is not Topology.FLEET:
            yield (
                Text("Growth: one more node of the same server model"),
                Text("the cores and memory of one node are available before they are needed"),
                _staged(same, {FIRST_NODES: count(rules(FIRST_NODES)) + 1}),
                yearly,
                answers.years,
            )
        percent = rules("choice.growth_percent")
        yearly, gained, since = share(percent), Text("demand can grow by {percent} % per year", percent=percent), 0
        title = Text(
            "Growth: the same topology, with {percent} % growth per year over {years:year|years}",
            percent=percent,
            years=years,
        )
        later = changed(later, "workload", growth_percent_per_year=percent)
    if adding:
        yield title, gained, _staged(later, {FIRST_YEARS: years - since}), yearly, years
    yield title, gained, _staged(later, {}), yearly, years


def _staged(project: Project, stages: dict[str, int]) -> Project:
    """Return the project with its expansion rules replaced by ``stages``."""
    others = {name: value for name, value in project.rules.items() if name not in RULES}
    return project.model_copy(update={"rules": others | stages})


def _variant(
    kind: Literal["economy", "growth"],
    title: Text,
    found: Figures,
    trials: Trials,
    lasts: int | None,
    asks: Asks,
    given_up: tuple[Text, ...] = (),
    gained: tuple[Text, ...] = (),
) -> Variant:
    return Variant(
        kind=kind,
        title=title,
        given_up=given_up,
        gained=gained,
        figures=found,
        difference=trials.difference(found, f"exploration.variant.{kind}"),
        missing_net=trials.missing(found.total_net),
        lasts_years=lasts,
        lasts_until=trials.until(lasts),
        asks=asks,
    )
