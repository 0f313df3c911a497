"""The cover page of a report or bid, and the “At a glance” chapter."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import (
    Block,
    Cell,
    Column,
    CoverBlock,
    Fact,
    Heading,
    KeyFigure,
    KeyFigures,
    NoteBlock,
    Paragraph,
    Row,
    Table,
    group_anchor,
    truncate_line,
)
from wizard.documents.formatting import MAX_NAME_LENGTH
from wizard.documents.offer.bill import discount_label
from wizard.documents.offer.cost import price_range_figures
from wizard.documents.offer.design import machine_blocks
from wizard.documents.offer.existing_servers import describe_existing_verdict
from wizard.documents.offer.parties import address_lines, reference_facts, sender_lines
from wizard.documents.offer.price import SUMS_ANCHOR, indicative_price_notes, totals_table, validity_notes
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.titles import eyebrow_text, format_contact, format_offer_number
from wizard.model.assessment import Level
from wizard.model.existing import Extension
from wizard.model.loads import used_share
from wizard.model.names import LEVEL_LABELS, POOL_LABELS, SHORT_POSITION_KIND_LABELS, TOPOLOGY_LABELS
from wizard.model.offer import BillGroup
from wizard.model.pools import describe_pools, stated_pools
from wizard.model.project import Topology
from wizard.model.text import Text


def build_cover(source: DocumentSource, title: str) -> CoverBlock:
    offer, render = source.offer, source.formatter.render
    unpriced = source.edition == "annex" or offer.check_only
    facts = [Fact(render(Text("Date")), source.format_date(offer.date))]
    if source.edition != "self-assessment":
        number = Text("Number") if source.is_self_assessment or offer.check_only else Text("Offer number")
        facts.insert(0, Fact(render(number), format_offer_number(source)))
    if not unpriced and not source.is_self_assessment:
        facts.append(
            Fact(
                render(Text("Binding until") if offer.mode == "tender" else Text("Valid until")),
                source.format_date(offer.valid_until),
            )
        )
    if offer.project.customer.contact:
        facts.insert(
            0,
            Fact(render(Text("For the attention of")), truncate_line(offer.project.customer.contact, MAX_NAME_LENGTH)),
        )
    if address := address_lines(offer.project.customer.address):
        facts.insert(0, Fact(render(Text("Address")), ", ".join(address)))
    facts += reference_facts(source)
    if sender := sender_lines(source):
        facts.append(Fact(render(Text("Prepared by") if offer.check_only else Text("Offered by")), " · ".join(sender)))
    if offer.contact.said:
        facts.append(Fact(render(Text("Your contact")), format_contact(source)))
    caveats = [] if offer.caveat is None else [render(offer.caveat)]
    label = "" if unpriced else " ".join((*caveats, *indicative_price_notes(source)))
    return CoverBlock(
        eyebrow=eyebrow_text(source),
        title=title,
        customer=truncate_line(offer.project.customer.name, MAX_NAME_LENGTH),
        vendor=truncate_line(offer.vendor, MAX_NAME_LENGTH),
        label=label,
        facts=tuple(facts),
        figures=_cover_figures(source),
        sums=Table((), ()) if unpriced or source.is_self_assessment else totals_table(source, short=True),
        small_print=()
        if source.edition == "annex" or source.is_self_assessment
        else (" ".join(validity_notes(source)),),
    )


def _cover_figures(source: DocumentSource) -> tuple[KeyFigure, ...]:
    if source.edition == "annex":
        return ()
    if source.offer.check_only:
        texts = (
            Text("Are your servers sufficient?"),
            source.existing_assessment.answer,
            source.existing_assessment.because,
        )
        return (KeyFigure(*map(source.format_sentence, texts)),)
    return price_range_figures(source) if source.is_self_assessment else _total_figures(source)


def _total_figures(source: DocumentSource) -> tuple[KeyFigure, ...]:
    offer, formatter, render = source.offer, source.formatter, source.formatter.render
    return (
        KeyFigure(render(Text("One-off, net")), formatter.money(offer.once_net), link=SUMS_ANCHOR),
        KeyFigure(render(Text("Per year, net")), formatter.money(offer.per_year_net), link=SUMS_ANCHOR),
        KeyFigure(
            render(Text("Total over {years:year|years}, net", years=offer.years)),
            formatter.money(offer.total_net),
            link=SUMS_ANCHOR,
        ),
    )


def glance_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the “At a glance” chapter: the offered topology and its key figures."""
    offer, render = source.offer, source.formatter.render
    yield Heading(1, render(Text("At a glance")), "glance")
    yield Paragraph(source.topology_title(), "lead")
    if offer.extension is None:
        if not source.is_bid:
            yield Paragraph(_explain_topology_choice(source))
        yield from map(Paragraph, describe_existing_verdict(source))
        if source.has_chapter("topologies"):
            yield from sizing_price_note(source)
        yield from _key_figures(source)
        if source.has_decision_pages:
            conversion = Text("{size:size} of storage is about {size:sold}.")
            sentences = (describe_pools([pool], conversion) for pool in stated_pools(offer.design.storage))
            yield Paragraph(" ".join(map(render, sentences)), "small")
        if not source.has_chapter("design"):
            yield from machine_blocks(source)
    else:
        yield from _extension_summary(source, offer.extension)
    if source.has_decision_pages and not source.has_chapter("request"):
        basis = Text(
            "Sized for {n:VM|VMs} as you described them. The technical annex, with the requirements, assumptions and "
            "calculations behind these figures, is available on request.",
            n=offer.assessment.demand.guests,
        )
        yield Paragraph(render(basis))
    if not source.has_decision_pages:
        yield from blocker_notes(source)
    if not source.is_self_assessment and not offer.check_only and not offer.packaged and source.has_chapter("design"):
        yield _group_summary_table(source)


def blocker_notes(source: DocumentSource) -> Iterable[NoteBlock]:
    """Yield a prominent note for each blocking finding."""
    for finding in source.offer.findings:
        if finding.level is Level.BLOCKER:
            yield NoteBlock(
                "blocker", source.formatter.label_for(LEVEL_LABELS, finding.level), source.format_sentence(finding.text)
            )


def _extension_summary(source: DocumentSource, extension: Extension) -> Iterable[Block]:
    offer, formatter, render = source.offer, source.formatter, source.formatter.render
    yield from map(Paragraph, describe_existing_verdict(source))
    work = Text("Nothing needs to be ordered.") if offer.check_only else extension.work
    yield Paragraph(f"{source.format_sentence(work).rstrip('.')}.")
    anchor = "design" if extension.bill else "servers"
    counts = (
        (Text("Servers retained"), sum(server.count for server in extension.kept)),
        (Text("New machines"), sum(nodes.count for nodes in extension.nodes)),
    )
    figures = [KeyFigure(render(title), formatter.number(count), link=anchor) for title, count in counts if count]
    if extension.lasts_until is not None:
        figures.append(KeyFigure(render(Text("Sufficient until")), formatter.month(extension.lasts_until), link=anchor))
    if not offer.check_only:
        total = render(Text("Total over {years:year|years}, net", years=offer.years))
        figures.append(KeyFigure(total, formatter.money(offer.total_net), _budget_note(source), SUMS_ANCHOR))
    if figures:
        yield KeyFigures(tuple(figures))
    if offer.caveat is not None:
        yield Paragraph(render(offer.caveat), "strong")


def _explain_topology_choice(source: DocumentSource) -> str:
    """Explain the choice of topology; the recommendation's reasons apply only to the recommended one."""
    assessment, formatter = source.offer.assessment, source.formatter
    if assessment.recommended in (None, source.offer.topology):
        return formatter.render(assessment.recommendation)
    other = formatter.label_for(TOPOLOGY_LABELS, str(assessment.recommended))
    sentences = [formatter.render(Text("Chosen on request; our recommendation is: {topology}.", topology=other))]
    ranking = assessment.judged(Topology(source.offer.topology)).ranking
    if ranking is not None and not formatter.approximate:  # The ranking quotes prices to the cent.
        sentences.append(source.format_sentence(ranking))
    return " ".join(sentences)


def sizing_price_note(source: DocumentSource) -> Iterable[Paragraph]:
    """Yield a note on why the sizing price differs from the offer total, if the vendor changed the bill."""
    offer, price = source.offer, source.offer.design.price
    if not offer.as_sized:
        note = Text(
            "Topologies are compared on the net price of machines and subscriptions only: {sized} over {years}. With "
            "the other items, quantities and discounts in this offer, the total is {offered}.",
            sized=source.formatter.money(price.total_net),
            years=source.formatter.quantity(price.years, "years"),
            offered=source.formatter.money(offer.total_net),
        )
        yield Paragraph(source.formatter.render(note), "small")


def _key_figures(source: DocumentSource) -> Iterable[Block]:
    offer, formatter, render = source.offer, source.formatter, source.formatter.render
    design = offer.design
    count = sum(nodes.count for nodes in design.nodes if nodes.role == "compute")
    sites = len({nodes.site for nodes in design.nodes if nodes.role == "compute"})
    yield KeyFigures(
        (
            KeyFigure(
                render(Text("Nodes")),
                formatter.number(count),
                render(Text("at {n:site|sites}", n=sites)) if sites > 1 else render(Text("at one site")),
                source.link_to(design.compute.cores_after_failure),
            ),
            *_compute_figures(source),
            *_storage_figures(source),
        )
    )
    yield _service_figures(source)


def _storage_figures(source: DocumentSource) -> Iterable[KeyFigure]:
    """Yield the usable capacity of each pool."""
    formatter, render = source.formatter, source.formatter.render
    for pool in stated_pools(source.offer.design.storage):
        label = Text("Usable storage")
        note = Text("{n:size} required at the end of the planning period", n=pool.needed_bytes)
        if pool.medium:
            label = Text("{pool}, usable", pool=POOL_LABELS[pool.medium])
            share = used_share(pool.needed_bytes, pool.usable_bytes)
            note = Text("{n:size} required, fill level {share:percent}", n=pool.needed_bytes, share=share)
        yield KeyFigure(
            render(label), formatter.size(pool.usable_bytes), render(note), source.link_to(pool.usable_bytes)
        )


def _compute_figures(source: DocumentSource) -> Iterable[KeyFigure]:
    """Yield the cores and memory left after the planned failure, or the totals if none is planned."""
    compute, formatter, render = source.offer.design.compute, source.formatter, source.formatter.render
    if not source.plans_failure:
        needed = render(Text("{n:is|are} required", n=compute.cores_needed))
        yield KeyFigure(
            render(Text("Cores for VMs")),
            formatter.number(compute.cores_available),
            needed,
            source.link_to(compute.cores_available),
        )
        needed = render(Text("{n:size} required", n=compute.memory_needed_bytes))
        yield KeyFigure(
            render(Text("Memory for VMs")),
            formatter.size(compute.memory_available_bytes),
            needed,
            source.link_to(compute.memory_available_bytes),
        )
        return
    yield KeyFigure(
        render(Text("Cores after a failure")),
        formatter.number(compute.cores_after_failure),
        render(Text("{n:is|are} then required", n=compute.cores_needed_after_failure)),
        source.link_to(compute.cores_after_failure),
    )
    yield KeyFigure(
        render(Text("Memory after a failure")),
        formatter.size(compute.memory_after_failure_bytes),
        render(Text("{n:size} then required", n=compute.memory_needed_after_failure_bytes)),
        source.link_to(compute.memory_after_failure_bytes),
    )


def _service_figures(source: DocumentSource) -> KeyFigures:
    offer, formatter, render = source.offer, source.formatter, source.formatter.render
    design = offer.design
    return KeyFigures(
        (
            KeyFigure(
                render(Text("Data loss on node failure")),
                formatter.minutes(design.recovery.rpo_minutes),
                link=source.link_to(design.recovery.rpo_minutes),
            ),
            KeyFigure(
                render(Text("Back in service after")),
                formatter.minutes(design.recovery.rto_minutes),
                link=source.link_to(design.recovery.rto_minutes),
            ),
            KeyFigure(
                render(Text("Typical power draw")),
                f"{formatter.number(design.power.typical_watts)}\u00a0W",
                formatter.quantity(design.power.rack_units, "U"),
                source.link_to(design.power.typical_watts),
            ),
            KeyFigure(
                render(Text("Total over {years:year|years}, net", years=offer.years)),
                formatter.money(offer.total_net),
                _budget_note(source),
                SUMS_ANCHOR,
            ),
        )
    )


def _group_summary_table(source: DocumentSource) -> Table:
    """Return the table of item counts and amounts per bill group."""
    render = source.formatter.render
    rows = [
        Row(
            (
                group.number,
                truncate_line(group.title, MAX_NAME_LENGTH) or source.group_title(group.key),
                sum(line.priced for line in group.lines),
                *_group_amounts(source, group),
            ),
            links=(None, None, *[group_anchor(group.key)] * 3),
        )
        for group in source.offer.groups
    ]
    rows += [
        Row(
            ("", discount_label(source, discount, ""), "", -discount.once_net, -discount.per_year_net),
            links=(None, None, None, SUMS_ANCHOR, SUMS_ANCHOR),
        )
        for discount in source.offer.discounts
    ]
    sums = ("", render(Text("Total")), "", source.offer.once_net, source.offer.per_year_net)
    rows.append(Row(sums, "total", links=(None, None, None, SUMS_ANCHOR, SUMS_ANCHOR)))
    currency = source.formatter.currency
    columns = (
        Column(render(Text("No."))),
        Column(render(Text("Offer section")), weight=3),
        Column(render(Text("Items")), "number"),
        Column(render(Text("One-off, net ({currency})", currency=currency)), "money"),
        Column(render(Text("Per year, net ({currency})", currency=currency)), "money"),
    )
    return Table(columns, tuple(rows))


def _group_amounts(source: DocumentSource, group: BillGroup) -> tuple[Cell, Cell]:
    """Return a group's subtotals; a group of only options is labelled so that it does not look free."""
    if group.beside is not None:
        return source.formatter.label_for(SHORT_POSITION_KIND_LABELS, group.beside), ""
    if not group.once_net and any(line.on_request for line in group.lines):
        return source.formatter.render(Text("on request")), group.per_year_net
    return group.once_net, group.per_year_net


def _budget_note(source: DocumentSource) -> str:
    budget = source.offer.assessment.budget_net
    if budget is None:
        return source.formatter.render(Text("no budget specified")) if source.is_internal else ""
    budget_text, excess = source.formatter.exact_money(budget), source.offer.total_net - budget
    if excess > 0 and not source.formatter.approximate:
        text = Text("{over} over the budget of {budget}", over=source.formatter.money(excess), budget=budget_text)
        return source.formatter.render(text)
    return source.formatter.render(Text("budget: {budget}", budget=budget_text))
