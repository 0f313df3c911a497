"""Text for the verdict on the existing servers and their upgrade options, shared by the GUI and terminal."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from math import inf
from typing import Final

from wizard.flow.project.answers import answered
from wizard.model.assessment import Assessment, BillLine, Design, DesignPrice, Finding, Level
from wizard.model.existing import Extension, Lasting, Resource
from wizard.model.loads import growth_of
from wizard.model.project import Project, Way
from wizard.model.text import Text

RESOURCES: Final[Mapping[Resource, Text]] = {
    "cores": Text("Cores"),
    "memory": Text("Memory"),
    "storage": Text("Storage"),
}


@dataclass(frozen=True, slots=True)
class Choice:
    """An upgrade option with its comparison rows. ``way`` is None if everything is bought new."""

    way: Way | None
    title: Text
    price: DesignPrice
    bill: tuple[BillLine, ...]
    lines: tuple[tuple[Text, Text], ...]
    chosen: bool


def question(project: Project) -> Text:
    """Return the question that the verdict answers."""
    count = sum(one.count for one in project.existing.servers)
    if not count:
        return Text("What happens to your servers?")
    return (
        Text("Is your server sufficient?") if count == 1 else Text("Are your {n:server|servers} sufficient?", n=count)
    )


def in_short(assessment: Assessment) -> Text | None:
    """Return a one-line verdict for display next to other results; None if no servers were assessed."""
    standing = assessment.existing
    if standing is None or not standing.tried:
        return None
    return Text("Are the servers sufficient as they are? {answer}", answer=standing.answer)


def case(failures: int) -> Text:
    """Return the label for the case in which ``failures`` servers are down."""
    return Text("{n:server|servers} down", n=failures) if failures else Text("No failure")


def until(one: Lasting) -> Text:
    """Describe when a resource runs out."""
    return Text("already insufficient") if one.short_today else _month(one.until)


def _month(day: date | None) -> Text:
    return Text("no limit reached") if day is None else Text("{day:month}", day=day)


def first(lasting: Iterable[Lasting]) -> Lasting | None:
    """Return the runway that ends first; among those already short, the one with the largest shortfall."""

    def order(one: Lasting) -> tuple[float, float]:
        months = -1 if one.short_today else inf if one.months is None else one.months
        return months, one.available / max(one.today, 1)

    return min(lasting, key=order, default=None)


def findings(assessment: Assessment) -> list[Finding]:
    """Return the findings on the existing servers and the chosen extension, most severe first."""
    found = [one for part in (assessment.existing, assessment.extension) if part is not None for one in part.findings]
    return sorted({str(one.text): one for one in found}.values(), key=lambda one: list(Level).index(one.level))


def unpriced(bill: Sequence[BillLine]) -> Text | None:
    """Return a note on the bill lines priced on request, which the total omits; None if there are none."""
    count = sum(line.on_request for line in bill)
    return Text("Plus {n:item|items} priced on request", n=count) if count else None


def line_price(line: BillLine, currency: str) -> Text:
    """Describe a bill line's price and whether it is an estimate."""
    if line.on_request:
        return Text("price on request")
    said = Text("{net:money} {currency}", net=line.net, currency=currency)
    if line.per == "year":
        said = Text("{price} per year", price=said)
    return Text("estimated: {price}", price=said) if line.price_estimated else said


def choices(assessment: Assessment) -> list[Choice]:
    """Return the extensions, cheapest first, followed by the option to buy everything new."""
    ways = () if assessment.existing is None else assessment.existing.ways
    found = [Choice(one.way, one.title, one.price, one.bill, _extended(one), one.chosen) for one in ways]
    design = None if assessment.best is None else assessment.best.design
    if design is not None and found:
        today = assessment.priced_on
        end = Text("at least {day:month}", day=date(today.year + growth_of(assessment)[1], today.month, 1))
        lines = _lines(end, Text("starts afresh"), design, Text("All VMs migrate to new servers"))
        chosen = assessment.extension is None
        found.append(Choice(None, Text("Buy all new hardware"), design.price, design.bill, lines, chosen))
    return found


def _extended(way: Extension) -> tuple[tuple[Text, Text], ...]:
    if not way.kept:
        return ((Text("Effort"), way.work),)
    ends = [one.support_until for one in way.kept if one.support_until is not None]
    warranty = Text("until {day:month}", day=min(ends)) if ends else Text("unknown")
    return _lines(_month(way.lasts_until), warranty, way, way.work)


def _lines(end: Text, warranty: Text, bought: Extension | Design, work: Text) -> tuple[tuple[Text, Text], ...]:
    return (
        (Text("Sufficient until"), end),
        (Text("Warranty"), warranty),
        (Text("Backup"), Text("not included") if bought.backup is None else Text("included")),
        (Text("Effort"), work),
    )


def with_way(project: Project, way: Way | None) -> Project:
    """Return the project set to an extension, or to buying everything new if ``way`` is None."""
    return answered(answered(project, "existing.keep_nodes", way is not None), "existing.way", way)
