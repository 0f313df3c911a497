"""The cover page of a report or bid, and the “At a glance” chapter."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import (
    Block,
    Cell,
    Column,
    Cover,
    Fact,
    Heading,
    KeyFigure,
    KeyFigures,
    Note,
    Paragraph,
    Row,
    Table,
    cut,
    group_anchor,
)
from wizard.documents.offer.bill import discount_words
from wizard.documents.offer.cost import band_figures
from wizard.documents.offer.design import machines
from wizard.documents.offer.naming import contact_words, eyebrow, number_words
from wizard.documents.offer.parties import address_lines, references, sender_lines
from wizard.documents.offer.price import SUMS, indicative_words, sums_table, validity_words
from wizard.documents.offer.source import Source
from wizard.documents.offer.standing import verdict_words
from wizard.documents.words import NAME
from wizard.model.assessment import Level
from wizard.model.existing import Extension
from wizard.model.names import LEVELS, SHORT_KINDS, TOPOLOGIES
from wizard.model.offer import BillGroup
from wizard.model.project import Topology
from wizard.model.text import Text


def cover(source: Source, title: str) -> Cover:
    offer, say = source.offer, source.voice.say
    unpriced = source.edition == "annex" or offer.check_only
    facts = [Fact(say(Text("Date")), source.day(offer.date))]
    if source.edition != "self-assessment":
        number = Text("Number") if source.self_assessed or offer.check_only else Text("Offer number")
        facts.insert(0, Fact(say(number), number_words(source)))
    if not unpriced and not source.self_assessed:
        facts.append(
            Fact(
                say(Text("Binding until") if offer.mode == "tender" else Text("Valid until")),
                source.day(offer.valid_until),
            )
        )
    if offer.project.customer.contact:
        facts.insert(0, Fact(say(Text("For the attention of")), cut(offer.project.customer.contact, NAME)))
    if address := address_lines(offer.project.customer.address):
        facts.insert(0, Fact(say(Text("Address")), ", ".join(address)))
    facts += references(source)
    if sender := sender_lines(source):
        facts.append(Fact(say(Text("Prepared by") if offer.check_only else Text("Offered by")), " · ".join(sender)))
    if offer.contact.said:
        facts.append(Fact(say(Text("Your contact")), contact_words(source)))
    lacking = [] if offer.caveat is None else [say(offer.caveat)]
    label = "" if unpriced else " ".join((*lacking, *indicative_words(source)))
    return Cover(
        eyebrow=eyebrow(source),
        title=title,
        customer=cut(offer.project.customer.name, NAME),
        vendor=cut(offer.vendor, NAME),
        label=label,
        facts=tuple(facts),
        figures=_cover_figures(source),
        sums=Table((), ()) if unpriced or source.self_assessed else sums_table(source, short=True),
        small_print=() if source.edition == "annex" or source.self_assessed else (" ".join(validity_words(source)),),
    )


def _cover_figures(source: Source) -> tuple[KeyFigure, ...]:
    if source.edition == "annex":
        return ()
    if source.offer.check_only:
        words = (Text("Are your servers sufficient?"), source.standing.answer, source.standing.because)
        return (KeyFigure(*map(source.sentence, words)),)
    return band_figures(source) if source.self_assessed else _sums(source)


def _sums(source: Source) -> tuple[KeyFigure, ...]:
    offer, voice, say = source.offer, source.voice, source.voice.say
    return (
        KeyFigure(say(Text("One-off, net")), voice.money(offer.once_net), link=SUMS),
        KeyFigure(say(Text("Per year, net")), voice.money(offer.per_year_net), link=SUMS),
        KeyFigure(
            say(Text("Total over {years:year|years}, net", years=offer.years)), voice.money(offer.total_net), link=SUMS
        ),
    )


def glance(source: Source) -> Iterable[Block]:
    """Yield the “At a glance” chapter: the offered topology and its key figures."""
    offer, say = source.offer, source.voice.say
    yield Heading(1, say(Text("At a glance")), "glance")
    yield Paragraph(source.topology_title(), "lead")
    if offer.extension is None:
        if not source.bid:
            yield Paragraph(_why_words(source))
        yield from map(Paragraph, verdict_words(source))
        if source.has("topologies"):
            yield from sized_words(source)
        yield from _key_figures(source)
        if source.decides:
            size = offer.design.storage.usable_bytes
            yield Paragraph(say(Text("{size:size} of storage is about {size:sold}.", size=size)), "small")
        if not source.has("design"):
            yield from machines(source)
    else:
        yield from _extension(source, offer.extension)
    if source.decides and not source.has("request"):
        basis = Text(
            "Sized for {n:VM|VMs} as you described them. The technical annex, with the requirements, assumptions and "
            "calculations behind these figures, is available on request.",
            n=offer.assessment.demand.guests,
        )
        yield Paragraph(say(basis))
    if not source.decides:
        yield from blockers(source)
    if not source.self_assessed and not offer.check_only and not offer.packaged and source.has("design"):
        yield _parts_table(source)


def blockers(source: Source) -> Iterable[Note]:
    """Yield a prominent note for each blocking finding."""
    for finding in source.offer.findings:
        if finding.level is Level.BLOCKER:
            yield Note("blocker", source.voice.name(LEVELS, finding.level), source.sentence(finding.text))


def _extension(source: Source, way: Extension) -> Iterable[Block]:
    offer, voice, say = source.offer, source.voice, source.voice.say
    yield from map(Paragraph, verdict_words(source))
    work = Text("Nothing needs to be ordered.") if offer.check_only else way.work
    yield Paragraph(f"{source.sentence(work).rstrip('.')}.")
    shown = "design" if way.bill else "servers"
    counts = (
        (Text("Servers retained"), sum(one.count for one in way.kept)),
        (Text("New machines"), sum(one.count for one in way.nodes)),
    )
    figures = [KeyFigure(say(title), voice.number(count), link=shown) for title, count in counts if count]
    if way.lasts_until is not None:
        figures.append(KeyFigure(say(Text("Sufficient until")), voice.month(way.lasts_until), link=shown))
    if not offer.check_only:
        total = say(Text("Total over {years:year|years}, net", years=offer.years))
        figures.append(KeyFigure(total, voice.money(offer.total_net), _budget_words(source), SUMS))
    if figures:
        yield KeyFigures(tuple(figures))
    if offer.caveat is not None:
        yield Paragraph(say(offer.caveat), "strong")


def _why_words(source: Source) -> str:
    """Explain the choice of topology; the recommendation's reasons apply only to the recommended one."""
    assessment, voice = source.offer.assessment, source.voice
    if assessment.recommended in (None, source.offer.topology):
        return voice.say(assessment.recommendation)
    other = voice.name(TOPOLOGIES, str(assessment.recommended))
    words = [voice.say(Text("Chosen on request; our recommendation is: {topology}.", topology=other))]
    ranking = assessment.judged(Topology(source.offer.topology)).ranking
    if ranking is not None and not voice.coarse:  # The ranking quotes prices to the cent.
        words.append(source.sentence(ranking))
    return " ".join(words)


def sized_words(source: Source) -> Iterable[Paragraph]:
    """Yield a note on why the sizing price differs from the offer total, if the vendor changed the bill."""
    offer, price = source.offer, source.offer.design.price
    if not offer.as_sized:
        words = Text(
            "Topologies are compared on the net price of machines and subscriptions only: {sized} over {years}. With "
            "the other items, quantities and discounts in this offer, the total is {offered}.",
            sized=source.voice.money(price.total_net),
            years=source.voice.counted(price.years, "years"),
            offered=source.voice.money(offer.total_net),
        )
        yield Paragraph(source.voice.say(words), "small")


def _key_figures(source: Source) -> Iterable[Block]:
    offer, voice, say = source.offer, source.voice, source.voice.say
    design = offer.design
    count = sum(nodes.count for nodes in design.nodes if nodes.role == "compute")
    sites = len({nodes.site for nodes in design.nodes if nodes.role == "compute"})
    yield KeyFigures(
        (
            KeyFigure(
                say(Text("Nodes")),
                voice.number(count),
                say(Text("at {n:site|sites}", n=sites)) if sites > 1 else say(Text("at one site")),
                source.link(design.compute.cores_after_failure),
            ),
            *_compute_figures(source),
            KeyFigure(
                say(Text("Usable storage")),
                voice.size(design.storage.usable_bytes),
                say(Text("{n:size} required at the end of the planning period", n=design.storage.needed_bytes)),
                source.link(design.storage.usable_bytes),
            ),
        )
    )
    yield _service_figures(source)


def _compute_figures(source: Source) -> Iterable[KeyFigure]:
    """Yield the cores and memory left after the planned failure, or the totals if none is planned."""
    compute, voice, say = source.offer.design.compute, source.voice, source.voice.say
    if not source.plans_failure:
        needed = say(Text("{n:is|are} required", n=compute.cores_needed))
        yield KeyFigure(
            say(Text("Cores for VMs")),
            voice.number(compute.cores_available),
            needed,
            source.link(compute.cores_available),
        )
        needed = say(Text("{n:size} required", n=compute.memory_needed_bytes))
        yield KeyFigure(
            say(Text("Memory for VMs")),
            voice.size(compute.memory_available_bytes),
            needed,
            source.link(compute.memory_available_bytes),
        )
        return
    yield KeyFigure(
        say(Text("Cores after a failure")),
        voice.number(compute.cores_after_failure),
        say(Text("{n:is|are} then required", n=compute.cores_needed_after_failure)),
        source.link(compute.cores_after_failure),
    )
    yield KeyFigure(
        say(Text("Memory after a failure")),
        voice.size(compute.memory_after_failure_bytes),
        say(Text("{n:size} then required", n=compute.memory_needed_after_failure_bytes)),
        source.link(compute.memory_after_failure_bytes),
    )


def _service_figures(source: Source) -> KeyFigures:
    offer, voice, say = source.offer, source.voice, source.voice.say
    design = offer.design
    return KeyFigures(
        (
            KeyFigure(
                say(Text("Data loss on node failure")),
                voice.minutes(design.recovery.rpo_minutes),
                link=source.link(design.recovery.rpo_minutes),
            ),
            KeyFigure(
                say(Text("Back in service after")),
                voice.minutes(design.recovery.rto_minutes),
                link=source.link(design.recovery.rto_minutes),
            ),
            KeyFigure(
                say(Text("Typical power draw")),
                f"{voice.number(design.power.typical_watts)}\u00a0W",
                voice.counted(design.power.rack_units, "U"),
                source.link(design.power.typical_watts),
            ),
            KeyFigure(
                say(Text("Total over {years:year|years}, net", years=offer.years)),
                voice.money(offer.total_net),
                _budget_words(source),
                SUMS,
            ),
        )
    )


def _parts_table(source: Source) -> Table:
    """Return the table of item counts and amounts per bill group."""
    say = source.voice.say
    rows = [
        Row(
            (
                group.number,
                cut(group.title, NAME) or source.group_title(group.key),
                sum(line.priced for line in group.lines),
                *_amounts(source, group),
            ),
            links=(None, None, *[group_anchor(group.key)] * 3),
        )
        for group in source.offer.groups
    ]
    rows += [
        Row(
            ("", discount_words(source, one, ""), "", -one.once_net, -one.per_year_net),
            links=(None, None, None, SUMS, SUMS),
        )
        for one in source.offer.discounts
    ]
    sums = ("", say(Text("Total")), "", source.offer.once_net, source.offer.per_year_net)
    rows.append(Row(sums, "total", links=(None, None, None, SUMS, SUMS)))
    currency = source.voice.currency
    columns = (
        Column(say(Text("No."))),
        Column(say(Text("Offer section")), weight=3),
        Column(say(Text("Items")), "number"),
        Column(say(Text("One-off, net ({currency})", currency=currency)), "money"),
        Column(say(Text("Per year, net ({currency})", currency=currency)), "money"),
    )
    return Table(columns, tuple(rows))


def _amounts(source: Source, group: BillGroup) -> tuple[Cell, Cell]:
    """Return a group's subtotals; a group of only options is labelled so that it does not look free."""
    if group.beside is not None:
        return source.voice.name(SHORT_KINDS, group.beside), ""
    if not group.once_net and any(line.on_request for line in group.lines):
        return source.voice.say(Text("on request")), group.per_year_net
    return group.once_net, group.per_year_net


def _budget_words(source: Source) -> str:
    budget = source.offer.assessment.budget_net
    if budget is None:
        return source.voice.say(Text("no budget specified")) if source.internal else ""
    named, over = source.voice.exactly(budget), source.offer.total_net - budget
    if over > 0 and not source.voice.coarse:
        text = Text("{over} over the budget of {budget}", over=source.voice.money(over), budget=named)
        return source.voice.say(text)
    return source.voice.say(Text("budget: {budget}", budget=named))
