"""Entry point of the what-if analysis; every trial is a full assessment of a modified project."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date

from wizard.engine.choice.ranking import Total, parts_alone
from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.ledger import calculated
from wizard.engine.explore.relaxation import relaxations, smallest_that_fits
from wizard.engine.explore.sensitivity import sensitivities
from wizard.engine.explore.trials import Trials, figures
from wizard.engine.explore.variants import economy, growth
from wizard.model.assessment import Assessment
from wizard.model.calculation import Calculation, DecimalFigure
from wizard.model.catalogue import Catalogue
from wizard.model.exploration import Exploration, Figures, Relaxation, Variant
from wizard.model.project import Project
from wizard.model.rulebook import Rulebook


def explore(
    project: Project,
    catalogue: Catalogue,
    rulebook: Rulebook,
    on: date,
    assessment: Assessment,
    tell: Callable[[], None] = lambda: None,
    total: Total = parts_alone,
) -> Exploration:
    """Explore alternatives to a project: variants, relaxed requirements and price sensitivities.

    Parameters
    ----------
    project, catalogue, rulebook, on
        The inputs of ``assessment``.
    assessment
        Its recommended design is the baseline of all comparisons.
    tell
        Progress callback, called before every trial.
    total
        Returns the offer price of a design, including discounts and custom items.

    Returns
    -------
    Exploration
        Amounts are exact differences of two assessed prices.

    Notes
    -----
    This takes about thirty assessments, so it runs only on request.
    """
    rules = rulebook.with_changes(project.rules)
    trials = Trials(project, resolve(project, rules), catalogue, rules, rulebook, on, assessment.best, tell, total)
    relaxed = relaxations(trials)
    own = figures(trials.best, total)
    lasts = None if own is None else trials.lasts(own, trials.answers.growth, trials.answers.years)
    variants = (economy(relaxed, trials), growth(trials))
    return Exploration(
        recommended=own,
        lasts_years=lasts,
        lasts_until=trials.until(lasts),
        variants=tuple(one for one in variants if one is not None),
        relaxation=smallest_that_fits(relaxed, trials),
        relaxations=relaxed,
        share=rules("choice.sensitivity_share"),
        sensitivities=sensitivities(trials),
        at_cost=bool(trials.at_cost),
        calculations=tuple(_calculations(own, variants, relaxed, assessment.currency)),
    )


def _calculations(
    own: Figures | None, variants: Sequence[Variant | None], relaxed: Sequence[Relaxation], currency: str
) -> Iterator[Calculation]:
    """Yield the calculation of each alternative's price difference from the recommended design."""
    others = [
        *((one.title, one.figures, one.difference and one.difference.total_net) for one in variants if one is not None),
        *((one.text, one.figures, one.difference_net) for one in relaxed),
    ]
    for title, found, more in others:
        if own is not None and found is not None and isinstance(more, DecimalFigure):
            inputs = {"then": (found.total_net, currency), "now": (own.total_net, currency)}
            yield calculated(more.key, title, "then - now", currency, inputs)
