"""Chapters on request: advice, topology comparison, calculations, rules and prices."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from wizard.documents.blocks import (
    Block,
    Column,
    Derivation,
    Heading,
    NoteBlock,
    Paragraph,
    Row,
    Table,
    calculation_anchor,
    price_anchor,
    rule_anchor,
)
from wizard.documents.offer.phrases.site_names import truncate_cluster_label
from wizard.documents.offer.same_sites import split_site_key
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.source_urls import source_url
from wizard.documents.offer.summary.conditions import MAX_FINDINGS
from wizard.documents.offer.summary.notices import is_for_installer
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.documents.wording.input_labels import CONVERSION_FACTORS
from wizard.model.labels.names import VERDICT_LABELS, abbreviate_names
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.findings import Reason
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.sales.offer import OfferLine, solution_title
from wizard.model.values.calculation import Calculation
from wizard.model.values.text import Text

_MAX_REASONS = 4


def advice_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the notes for the installer. Warnings, limits and prerequisites are in every document."""
    render = source.formatter.render
    findings = list(filter(is_for_installer, source.offer.findings))
    if not findings:
        return
    rows = []
    for finding in findings[:MAX_FINDINGS]:
        rows.append(Row((source.format_sentence(finding.text), finding.rule), links=(None, rule_anchor(finding.rule))))
    if len(findings) > MAX_FINDINGS:
        rows.append(Row((render(Text("and {n:more|more}", n=len(findings) - MAX_FINDINGS)), "")))
    yield Heading(1, render(Text("Installation advice")), "advice")
    # The second column links to the rule, and the chapter on the rules comes only with the calculations.
    column_count = 2 if source.has_chapter("calculations") else 1
    columns = (Column("", weight=3), Column("", muted=True))
    shown_rows = (replace(row, cells=row.cells[:column_count], links=row.links[:column_count]) for row in rows)
    yield Table(columns[:column_count], tuple(shown_rows))


def topologies_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter that compares all evaluated topologies."""
    assessment = source.offer.assessment
    render = source.formatter.render
    yield Heading(1, render(Text("Reasons for choosing this topology")), "topologies")
    yield from _sizing_price_note(source)
    if source.offer.topology != assessment.recommended:
        recommendation = source.format_sentence(assessment.recommendation)
        text = Text("A different topology was recommended. {recommendation}", recommendation=recommendation)
        yield NoteBlock("warning", render(Text("Chosen on request")), render(text))
    rows = tuple(_topology_row(judged, source) for judged in assessment.topologies)
    currency = source.formatter.currency
    if source.offer.as_sized:
        price_heading = Text("Total, net ({currency})", currency=currency)
    else:
        price_heading = Text("Machines and subscriptions, net ({currency})", currency=currency)
    columns = (
        Column(render(Text("Topology")), weight=1.3),
        Column(render(Text("Verdict"))),
        Column(render(price_heading), "money"),
        Column(render(Text("Reason")), weight=3),
    )
    yield Table(columns, rows)


def _topology_row(judged: JudgedTopology, source: DocumentSource) -> Row:
    render = source.formatter.render
    is_chosen = judged.id == source.offer.topology
    if not is_chosen:
        verdict = source.formatter.label_for(VERDICT_LABELS, judged.verdict)
    elif source.is_self_assessment:
        verdict = render(Text("recommended"))
    else:
        verdict = render(Text("offered"))
    title = render(solution_title(source.offer.assessment, judged.id))
    price = source.topology_total(judged)
    explanation = truncate_line(" ".join(_explain_verdict(judged, source)), 690)
    cells = (title, verdict, source.money_cell(price), explanation or "–")
    return Row(cells, "total" if is_chosen else "body", links=(None, None, source.link_to(price)))


def _explain_verdict(judged: JudgedTopology, source: DocumentSource) -> Iterator[str]:
    """Yield a topology's rank, the reasons for its verdict, its separate licences and its excess over the budget."""
    formatter = source.formatter
    if judged.ranking is not None:
        yield source.format_sentence(judged.ranking)
    yield from _format_reasons(judged.reasons[:_MAX_REASONS], source)
    licences = separate_licence_note(judged.design, formatter.estimate)
    if licences is not None:
        yield formatter.render(licences)
    if judged.missing_net is not None:
        if source.offer.as_sized:
            shortfall = Text("The budget is exceeded by {amount}.")
        else:
            shortfall = Text("Including the other items in the offer, the budget is exceeded by {amount}.")
        yield formatter.render(shortfall.filled(amount=formatter.estimate(judged.missing_net)))


def _format_reasons(reasons: Iterable[Reason], source: DocumentSource) -> Iterable[str]:
    """Yield the reasons as sentences, grouped under one citation per source if the edition cites sources."""
    if not source.has_chapter("calculations"):
        yield from (source.format_sentence(reason.text) for reason in reasons)
        return
    by_origin: dict[str, list[str]] = {}
    for reason in reasons:
        origin = truncate_line(source.formatter.rule_source(reason.source), 160)
        by_origin.setdefault(origin, []).append(source.format_sentence(reason.text))
    for origin, sentences in by_origin.items():
        yield f"{' '.join(sentences)} ({origin})"


def _sizing_price_note(source: DocumentSource) -> Iterable[Paragraph]:
    """Yield a note on why the sizing price differs from the offer total, if the vendor changed the bill."""
    offer = source.offer
    price = source.offer.design.price
    if not offer.as_sized:
        note = Text(
            "Topologies are compared on the net price of machines and subscriptions only: {sized} over {years}. With "
            "the other items, quantities and discounts in this offer, the total is {offered}.",
            sized=source.formatter.estimate(price.total_net),
            years=source.formatter.quantity(price.years, "years"),
            offered=source.formatter.estimate(offer.total_net),
        )
        yield Paragraph(source.formatter.render(note), "small")


def calculation_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter that lists every calculation."""
    render = source.formatter.render
    yield Heading(1, render(Text("Calculations")), "calculations")
    yield Paragraph(render(Text("Every figure in this offer, with its formula, inputs and underlying rules.")))
    if source.shows_amounts and not source.offer.as_sized:
        note = Text(
            "Price totals here cover machines and subscriptions only, excluding the other items and discounts in the "
            "offer."
        )
        yield Paragraph(render(note), "small")
    note = Text(
        "Fingerprint {print}. The same project, parts, prices and rules always give the same fingerprint. Its first "
        "characters appear on every page.",
        print=source.offer.assessment.fingerprint,
    )
    yield Paragraph(render(note), "small")
    by_site: dict[int | None, list[Calculation]] = {}
    for calculation in source.calculations:
        number, _ = split_site_key(calculation.key)
        by_site.setdefault(number, []).append(calculation)
    titles = {calculation.key: calculation.title for calculation in source.calculations}
    yield from _derivation_blocks(by_site.pop(None, []), titles, source)
    for number, calculations in by_site.items():
        if number is None or source.representative_sites.get(number, number) != number:
            continue
        sites = source.identical_sites(number)
        names = [truncate_cluster_label(site, MAX_NAME_LENGTH) for site in sites]
        yield Heading(2, render(abbreviate_names(names)), f"calculations-{number}")
        if sum(site.count for site in sites) > 1:
            yield Paragraph(source.identical_sites_note(names))
        yield from _derivation_blocks(calculations, titles, source)


def _derivation_blocks(
    calculations: Iterable[Calculation], titles: Mapping[str, Text], source: DocumentSource
) -> Iterable[Derivation]:
    formatter = source.formatter
    seen: set[str] = set()
    for calculation in calculations:
        operands = formatter.labelled_inputs(calculation, titles)
        inputs = tuple((f"{operand.label} [{operand.name}]", operand.value) for operand in operands)
        factors = (
            f"{name} = {value}"
            for name, value in formatter.calculation_inputs(calculation)
            if name in CONVERSION_FACTORS
        )
        result = formatter.value_with_unit(calculation.result, calculation.unit)
        anchor = calculation_anchor(calculation.key) if calculation.key not in seen else None
        seen.add(calculation.key)
        yield Derivation(
            title=truncate_line(formatter.render(calculation.title), 200),
            formula="; ".join((calculation.formula, *factors)),
            inputs=inputs,
            result=result,
            rules=calculation.rules,
            anchor=anchor,
        )


class RuleReference(NamedTuple):
    """A rule's id, its source as printed, and the source's URL."""

    rule: str
    origin: str
    url: str | None


def used_rules(source: DocumentSource) -> list[RuleReference]:
    """Return each distinct rule that the calculations use."""
    rules: set[str] = set()
    for calculation in source.calculations:
        rules.update(calculation.rules)
    origins = source.offer.assessment.rule_sources
    return [_rule_reference(source, rule, origins.get(rule, "–")) for rule in sorted(rules)]


def _rule_reference(source: DocumentSource, rule: str, origin: str) -> RuleReference:
    return RuleReference(rule, source.formatter.rule_source(origin), source_url(origin))


def rules_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter on the rules and their sources."""
    render = source.formatter.render
    references: dict[str, RuleReference] = {}
    for finding in source.offer.sized.findings:
        if source.offer.shows(finding):
            references[finding.rule] = _rule_reference(source, finding.rule, finding.source)
    for reference in used_rules(source):
        references[reference.rule] = reference
    used = sorted(references.values())
    if not used:
        return
    yield Heading(1, render(Text("Rules and their sources")), "rules")
    rows = tuple(Row((rule, origin), anchor=rule_anchor(rule), links=(None, url)) for rule, origin, url in used)
    yield Table((Column(render(Text("Rule")), weight=1.4), Column(render(Text("Source")), weight=2)), rows)


def _describe_price_validity(source: DocumentSource, line: OfferLine) -> str:
    """Return the last day of a price, and whether it is an estimate or has expired."""
    render = source.formatter.render
    if source.offer.has_example_price(line) and source.offer.hides_example_prices:
        return source.format_date(source.offer.stated_validity)
    if source.offer.has_example_price(line) and not line.is_estimate:
        return render(Text("example price"))
    parts = [source.format_date(line.price_valid_until or source.offer.stated_validity)]
    if line.price_estimated:
        parts.append(render(Text("estimated")))
    if line.price_stale:
        parts.append(render(Text("expired")))
    return ", ".join(parts)


def price_validity_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter on each price's date and validity. Price sources appear only in the internal view."""
    render = source.formatter.render
    yield Heading(1, render(Text("Price dates and validity")), "prices")
    columns = [
        Column(render(Text("Item"))),
        Column(render(Text("Part")), weight=2.4),
        Column(render(Text("Price date"))),
        Column(render(Text("Valid until"))),
    ]
    if source.is_internal:
        catalogue_label = source.formatter.language.translate(source.offer.assessment.catalogue_label)
        yield Paragraph(truncate_line(catalogue_label, 700), "small")
        columns += (Column(render(Text("Source")), weight=2), Column(render(Text("Confidence"))))
    lines = [line for line in source.offer.lines if line.quoted and not line.in_server_price]
    yield Table(tuple(columns), tuple(_price_validity_row(source, line) for line in lines))


def _price_validity_row(source: DocumentSource, line: OfferLine) -> Row:
    cells: list[str | None] = [
        line.position,
        truncate_line(source.format_sentence(line.text), 160),
        source.format_date(line.price_date or source.offer.date),
        _describe_price_validity(source, line),
    ]
    if source.is_internal:
        cells += (truncate_line(line.price_source, 200), line.price_confidence)
    return Row(tuple(cells), anchor=price_anchor(line.position))


def search_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the search statistics, in the internal view only."""
    if not source.is_internal:
        return
    formatter = source.formatter
    render = source.formatter.render
    yield Heading(1, render(Text("Internal: design search")), "search")
    rows = []
    for judged in source.offer.assessment.topologies:
        title = render(solution_title(source.offer.assessment, judged.id))
        rows.append(Row((title, judged.rank, judged.candidates, judged.missing_net)))
    columns = (
        Column(render(Text("Topology")), weight=2),
        Column(render(Text("Rank")), "number"),
        Column(render(Text("Candidates evaluated")), "number"),
        Column(render(Text("Budget shortfall ({currency})", currency=formatter.currency)), "money"),
    )
    yield Table(columns, tuple(rows))
