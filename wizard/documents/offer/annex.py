"""Annex chapters: findings, topology comparison, assumptions, calculations, rules and prices."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from wizard.documents.blocks import (
    Block,
    Column,
    Derivation,
    Heading,
    Note,
    Paragraph,
    Row,
    Table,
    calculation_anchor,
    cut,
    price_anchor,
    rule_anchor,
)
from wizard.documents.offer.addresses import address_of
from wizard.documents.offer.choices import choices, lettered, remedy_words
from wizard.documents.offer.mishaps import mishaps
from wizard.documents.offer.price import mark_words
from wizard.documents.offer.same_sites import site_key
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.assessment import Finding, JudgedTopology, Level, Reason
from wizard.model.calculation import Calculation
from wizard.model.names import TOPOLOGIES, VERDICTS, listed
from wizard.model.text import Text

MOST_FINDINGS = 80


def findings(source: Source) -> Iterable[Block]:
    """Yield the findings chapter: warnings with their remedies, accepted findings and advice."""
    say, rows = source.voice.say, tuple(_finding_rows(source))
    if not rows and not source.has("advice"):
        return
    yield Heading(1, say(Text("Warnings and advice")), "findings")
    if not rows:
        yield Paragraph(say(Text("All checks passed: no warnings, no advice.")))
        return
    count = 2 if source.has("calculations") else 1
    columns = (Column("", weight=3), Column("", quiet=True))
    yield Table(columns[:count], tuple(replace(row, cells=row.cells[:count], links=row.links[:count]) for row in rows))


def _finding_rows(source: Source) -> Iterator[Row]:
    offer, say = source.offer, source.voice.say
    remedies = [(letter, one, one.remedy.mends) for letter, one in lettered(choices(source)) if one.remedy]

    told = {one.remedy for one in mishaps(offer)} if source.decides and not source.has("advice") else set()
    # Editions without the technical advice already report these findings on the first page, in plain language.
    known = [found for one in offer.remedies if one.key in told for found in one.mends]

    def of(level: Level) -> Iterator[tuple[Finding, str]]:
        for found in offer.findings:
            if found.level is level and found not in known:
                said = (
                    remedy_words(source, letter if source.decides else f"({one.title})", one)
                    for letter, one, mends in remedies
                    if found in mends
                )
                yield found, " · ".join(said)

    accepted = [(one.finding, say(Text("Reason: {reason}", reason=one.reason))) for one in offer.accepted]
    for title, members in (
        (Text("To be resolved before installation"), list(of(Level.BLOCKER))),
        (Text("Please note"), list(of(Level.WARNING))),
        (Text("Accepted risks"), accepted),
        (Text("Installation advice"), list(of(Level.ADVICE)) if source.has("advice") else []),
    ):
        if members:
            yield Row((say(title), ""), "group")
        for found, more in members[:MOST_FINDINGS]:
            words = f"{source.sentence(found.text)} {more}".rstrip()
            yield Row((words, found.rule), links=(None, rule_anchor(found.rule)))
        if len(members) > MOST_FINDINGS:
            yield Row((say(Text("and {n:more|more}", n=len(members) - MOST_FINDINGS)), ""))


def topologies(source: Source) -> Iterable[Block]:
    """Yield the chapter that compares all evaluated topologies."""
    assessment, say = source.offer.assessment, source.voice.say
    yield Heading(1, say(Text("Reasons for choosing this topology")), "topologies")
    if source.offer.topology != assessment.recommended:
        yield Note(
            "warning",
            say(Text("Chosen on request")),
            say(
                Text(
                    "A different topology was recommended. {recommendation}",
                    recommendation=source.sentence(assessment.recommendation),
                )
            ),
        )
    rows = tuple(_judged(judged, source) for judged in assessment.topologies)
    currency = source.voice.currency
    price = (
        Text("Total, net ({currency})", currency=currency)
        if source.offer.as_sized
        else Text("Machines and subscriptions, net ({currency})", currency=currency)
    )
    columns = (
        Column(say(Text("Topology")), weight=1.3),
        Column(say(Text("Verdict"))),
        Column(say(price), "money"),
        Column(say(Text("Reason")), weight=3),
    )
    yield Table(columns, rows)


def _judged(judged: JudgedTopology, source: Source) -> Row:
    voice, say = source.voice, source.voice.say
    verdict = voice.name(VERDICTS, judged.verdict)
    chosen = judged.id == source.offer.topology
    words = list(_against(judged.reasons[:4], source))
    if judged.ranking is not None and not voice.coarse:  # The ranking quotes prices to the cent.
        words.insert(0, source.sentence(judged.ranking))
    if judged.missing_net is not None:
        amount = voice.money(judged.missing_net)
        short = Text("The budget is exceeded by {amount}.", amount=amount)
        if not source.offer.as_sized:
            short = Text("Including the other items in the offer, the budget is exceeded by {amount}.", amount=amount)
        words.append(say(short))
    taken = say(Text("recommended") if source.self_assessed else Text("offered"))
    price = source.total_of(judged)
    title = voice.name(TOPOLOGIES, judged.id)
    return Row(
        (title, taken if chosen else verdict, source.amount(price), cut(" ".join(words), 690) or "–"),
        "total" if chosen else "body",
        links=(None, None, source.link(price)),
    )


def _against(reasons: Iterable[Reason], source: Source) -> Iterable[str]:
    """Yield the reasons as sentences, grouped under one citation per source if the edition cites sources."""
    if not source.has("calculations"):
        yield from (source.sentence(reason.text) for reason in reasons)
        return
    said: dict[str, list[str]] = {}
    for reason in reasons:
        said.setdefault(cut(source.voice.origin(reason.source), 160), []).append(source.sentence(reason.text))
    yield from (f"{' '.join(sentences)} ({origin})" for origin, sentences in said.items())


def assumptions(source: Source) -> Iterable[Block]:
    """Yield the chapter on assumptions and overridden rules."""
    assessment, say = source.offer.assessment, source.voice.say
    yield Heading(1, say(Text("Assumptions and changed rules")), "assumptions")
    if assessment.assumptions:
        yield Paragraph(say(Text("The request left these points open, so the following was assumed:")))
        rows = tuple(
            Row((source.sentence(each.text), cut(source.assumed(each.value), 120))) for each in assessment.assumptions
        )
        yield Table((Column(say(Text("Assumption")), weight=4), Column(say(Text("Value")))), rows)
    else:
        yield Paragraph(say(Text("No assumptions: every question was answered.")))
    yield Heading(2, say(Text("Changed rules")), "changed-rules")
    if not assessment.rules_changed:
        yield Paragraph(say(Text("No rules were changed for this project.")))
        return
    rows = tuple(
        Row((source.sentence(each.text), cut(source.assumed(each.value), 120), each.key))
        for each in assessment.rules_changed
    )
    yield Table(
        (
            Column(say(Text("Rule")), weight=3),
            Column(say(Text("Value"))),
            Column(say(Text("ID")), quiet=True, weight=1.5),
        ),
        rows,
    )


def calculation_chapter(source: Source) -> Iterable[Block]:
    """Yield the chapter that lists every calculation."""
    say = source.voice.say
    yield Heading(1, say(Text("Calculations")), "calculations")
    yield Paragraph(say(Text("Every figure in this offer, with its formula, inputs and underlying rules.")))
    if not source.offer.as_sized:
        words = Text(
            "Price totals here cover machines and subscriptions only, excluding the other items and discounts in the "
            "offer."
        )
        yield Paragraph(say(words), "small")
    words = Text(
        "Fingerprint {print}. The same project, parts, prices and rules always give the same fingerprint. Its first "
        "characters appear on every page.",
        print=source.offer.assessment.fingerprint,
    )
    yield Paragraph(say(words), "small")
    own: dict[int | None, list[Calculation]] = {}
    for each in source.calculations:
        own.setdefault(site_key(each.key)[0], []).append(each)
    yield from _derivations(own.pop(None, []), source)
    for number, calculations in own.items():
        if number is None or source.alike.get(number, number) != number:
            continue
        names = [cut(name, NAME) for name in source.alike_names(number)]
        yield Heading(2, say(listed(names)), f"calculations-{number}")
        if len(names) > 1:
            yield Paragraph(source.alike_words(names))
        yield from _derivations(calculations, source)


def _derivations(calculations: Iterable[Calculation], source: Source) -> Iterable[Derivation]:
    voice = source.voice
    seen: set[str] = set()
    for each in calculations:
        inputs = tuple(voice.inputs(each))
        result = voice.figure(each.result, each.unit)
        anchor = calculation_anchor(each.key) if each.key not in seen else None
        seen.add(each.key)
        yield Derivation(cut(voice.say(each.title), 200), each.formula, inputs, result, each.rules, anchor)


def used_rules(source: Source) -> list[tuple[str, str, str | None]]:
    """Return the id, source and URL of each distinct rule that the calculations use."""
    ids = dict.fromkeys(rule for each in source.calculations for rule in each.rules)
    sources = source.offer.assessment.rule_sources
    named = ((rule, sources.get(rule, "–")) for rule in sorted(ids))
    return [(rule, source.voice.origin(origin), address_of(origin)) for rule, origin in named]


def rules(source: Source) -> Iterable[Block]:
    """Yield the chapter on the rules and their sources."""
    say = source.voice.say
    found = {one.rule: one.source for one in source.offer.sized.findings}
    named = [(rule, source.voice.origin(origin), address_of(origin)) for rule, origin in found.items()]
    used = sorted({row[0]: row for row in (*named, *used_rules(source))}.values())
    if not used:
        return
    yield Heading(1, say(Text("Rules and their sources")), "rules")
    rows = tuple(Row((rule, origin), anchor=rule_anchor(rule), links=(None, address)) for rule, origin, address in used)
    yield Table((Column(say(Text("Rule")), weight=1.4), Column(say(Text("Source")), weight=2)), rows)


def prices(source: Source) -> Iterable[Block]:
    """Yield the chapter on each price's date and validity. Price sources appear only in the internal view."""
    say = source.voice.say
    yield Heading(1, say(Text("Price dates and validity")), "prices")
    label = source.offer.assessment.catalogue_label
    intro = [source.voice.language.translate(label)] if source.internal else []
    intro += mark_words(source)
    if intro:
        yield Paragraph(cut(" ".join(intro), 700), "small")
    rows = []
    for line in (line for line in source.offer.lines if line.quoted):
        cells: tuple[str | None, ...] = (
            line.position,
            cut(source.sentence(line.text), 160),
            source.day(line.price_date or source.offer.date),
            f"{source.day(line.price_valid_until or source.offer.valid_until)} {source.marks(line)}".rstrip(),
        )
        cells = (*cells, cut(line.price_source, 200), line.price_confidence) if source.internal else cells
        rows.append(Row(cells, anchor=price_anchor(line.position)))
    columns = (
        Column(say(Text("Item"))),
        Column(say(Text("Part")), weight=2.4),
        Column(say(Text("Price date"))),
        Column(say(Text("Valid until"))),
        *((Column(say(Text("Source")), weight=2), Column(say(Text("Confidence")))) if source.internal else ()),
    )
    yield Table(columns, tuple(rows))


def search(source: Source) -> Iterable[Block]:
    """Yield the search statistics, in the internal view only."""
    if not source.internal:
        return
    voice, say = source.voice, source.voice.say
    yield Heading(1, say(Text("Internal: design search")), "search")
    rows = tuple(
        Row((voice.name(TOPOLOGIES, judged.id), judged.rank, judged.candidates, judged.missing_net))
        for judged in source.offer.assessment.topologies
    )
    columns = (
        Column(say(Text("Topology")), weight=2),
        Column(say(Text("Rank")), "number"),
        Column(say(Text("Candidates evaluated")), "number"),
        Column(say(Text("Budget shortfall ({currency})", currency=voice.currency)), "money"),
    )
    yield Table(columns, rows)
