"""Running price estimate for the self-assessment, and concessions that bring it within budget."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal

from wizard.checkpoint import with_checkpoints
from wizard.documents.offer.everyday import Band, price_band
from wizard.flow.guided.questions import Option, Question, is_asked, reply, survey
from wizard.flow.results.changes import compute_nodes
from wizard.flow.results.outcome import beyond_budget, offered
from wizard.model.assessment import Assessment, Design, DesignPrice, Verdict
from wizard.model.project import Project
from wizard.model.text import Text


def so_far(assessment: Assessment | None, before: Assessment | None = None) -> Text | None:
    """Summarise the current recommendation and its price range in one line; None if there is none.

    ``before`` is the assessment before the last answer, used to report whether the price rose or fell.
    """
    design, old = offered(assessment), offered(before)
    if design is None:
        return None
    currency = design.price.currency
    band = price_band(design.price.total_net)
    servers = (
        Text("{n:new server|new servers}", n=compute_nodes(design)) if isinstance(design, Design) else design.title
    )
    if not design.price.total_net:
        return Text("So far: {servers}", servers=servers)
    said = Text(
        "So far: {servers}, roughly {low:number} to {high:number} {currency}",
        servers=servers,
        low=band.low,
        high=band.high,
        currency=currency,
    )
    if old is None or old.price.currency != currency or price_band(old.price.total_net) == band:
        return said
    if design.price.total_net > old.price.total_net:
        return Text("{sum}, more than before", sum=said)
    return Text("{sum}, less than before", sum=said)


@dataclass(frozen=True, slots=True)
class Concession:
    """An alternative answer to one question, and the resulting price range."""

    question: Question
    option: Option
    band: Band
    currency: str


@dataclass(frozen=True, slots=True)
class Concessions:
    """Ways to meet the budget: any one of the concessions, or all of them if ``together`` is set.

    ``lowest_band`` is set if even that is not enough. It is the price range with all concessions applied.
    """

    concessions: tuple[Concession, ...]
    together: bool = False
    least: Band | None = None


def is_short(assessment: Assessment | None) -> bool:
    """Return whether the recommendation costs more than the budget."""
    if assessment is not None and assessment.extension is not None:
        return beyond_budget(assessment) is not None
    best = None if assessment is None else assessment.best
    return best is not None and best.verdict is Verdict.OVER_BUDGET


def concessions_within(project: Project, size: Callable[[Project], Assessment]) -> Concessions:
    """Return the requirements that could be relaxed to stay within budget.

    For each negotiable question, propose the answer that concedes least. If no single answer is enough, combine those
    that save most.
    """
    tried = [_tried(one, project, size) for one in survey().questions if one.wish and is_asked(one, project)]
    enough = ([one for one in trials if one.enough] for trials in tried)
    # The most expensive affordable answer is closest to the original requirement.
    single = tuple(max(found, key=_total).concession for found in enough if found)
    if single:
        return Concessions(single)
    now = offered(size(project))
    cheapest = sorted((min(trials, key=_total) for trials in tried if trials), key=_total)
    saving = [one for one in cheapest if now is not None and _total(one) < now.price.total_net]
    return _together(project, saving, size)


@dataclass(frozen=True, slots=True)
class _Trial:
    concession: Concession
    price: DesignPrice
    enough: bool


def _total(one: _Trial) -> Decimal:
    return one.price.total_net


def _tried(question: Question, project: Project, size: Callable[[Project], Assessment]) -> list[_Trial]:
    """Price every option of a question, skipping those that yield no design."""
    found = []
    for option in with_checkpoints(question.answers):
        assessment = size(reply(project, question, option))
        design = offered(assessment)
        if design is not None:
            price = design.price
            concession = Concession(question, option, price_band(price.total_net), price.currency)
            found.append(_Trial(concession, price, not is_short(assessment)))
    return found


def _together(project: Project, saving: list[_Trial], size: Callable[[Project], Assessment]) -> Concessions:
    """Apply concessions one at a time, largest saving first, until the budget is met."""
    least, taken = None, []
    for one in with_checkpoints(saving):
        eased = reply(project, one.concession.question, one.concession.option)
        assessment = size(eased)
        design = offered(assessment)
        if design is None or (least is not None and design.price.total_net >= least):
            # No further saving in combination with the earlier concessions.
            continue
        project, least = eased, design.price.total_net
        taken.append(one.concession)
        if not is_short(assessment):
            return Concessions(tuple(taken), together=True)
    return Concessions(tuple(taken), together=True, least=None if least is None else price_band(least))
