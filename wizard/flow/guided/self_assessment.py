"""What the answers of a self-assessment lead to, and which of them cost too much."""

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
    """Say in one line what is suggested and roughly what it costs; nothing as long as nothing can be suggested.

    ``before`` is what stood there until the last answer: whether it costs more or less now is said too.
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
    """Another answer to one question, and between which amounts the price lies with it."""

    question: Question
    option: Option
    band: Band
    currency: str


@dataclass(frozen=True, slots=True)
class Concessions:
    """What helps where the limit is not enough: one of these answers, else all of them together.

    ``least`` is said where not even that is enough: between which amounts the price lies with all of them.
    """

    concessions: tuple[Concession, ...]
    together: bool = False
    least: Band | None = None


def is_short(assessment: Assessment | None) -> bool:
    """Whether what is suggested costs more than was named as the limit."""
    if assessment is not None and assessment.extension is not None:
        return beyond_budget(assessment) is not None
    best = None if assessment is None else assessment.best
    return best is not None and best.verdict is Verdict.OVER_BUDGET


def concessions_within(project: Project, size: Callable[[Project], Assessment]) -> Concessions:
    """Return what one could do without to stay within the budget.

    For each wish the answer that gives up least; where none is enough by itself, two, three or more of the answers that
    save most.
    """
    tried = [_tried(one, project, size) for one in survey().questions if one.wish and is_asked(one, project)]
    enough = ([one for one in trials if one.enough] for trials in tried)
    # What costs most among what suffices is closest to what was wished.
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
    """Try every answer to a question; one that leads to no design is left out."""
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
    """Give up one wish after the other, what saves most first, until the limit is enough."""
    least, taken = None, []
    for one in with_checkpoints(saving):
        eased = reply(project, one.concession.question, one.concession.option)
        assessment = size(eased)
        design = offered(assessment)
        if design is None or (least is not None and design.price.total_net >= least):
            # Beside the others it saves nothing.
            continue
        project, least = eased, design.price.total_net
        taken.append(one.concession)
        if not is_short(assessment):
            return Concessions(tuple(taken), together=True)
    return Concessions(tuple(taken), together=True, least=None if least is None else price_band(least))
