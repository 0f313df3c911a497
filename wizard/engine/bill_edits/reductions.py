"""Evaluate the hardware that an offer sells after its edits reduced, removed or excluded lines of the bill."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count

from wizard.engine.bill.lines import BILL_GROUP_ORDER, renumber_lines
from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.bill_edits.quantity import is_server_line, set_quantity
from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.requirements.context import Context
from wizard.engine.violations.assembly import ASSEMBLY_RULE
from wizard.model.inputs.offer_terms import KEPT_HEADING, OfferTerms
from wizard.model.labels.names import join_texts
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.ups import UPS_HEADING
from wizard.model.results.assessment import Assessment
from wizard.model.results.bill import BillLine, PartSource
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.results.line_keys import base_key, is_server_share, line_keys, numbered_key, share_key, shares_by_base
from wizard.model.sales.selling_price import NO_EDIT, line_edits, sold_quantities
from wizard.model.values.judgement import Level
from wizard.model.values.money import to_cents
from wizard.model.values.text import Text

_LEADING_FIELDS = ("chassis", "device", "cpus", "drives", "switches", "quorum_host")
"""Fields that other lines follow, so that they are reduced before those."""


def with_sold_hardware(assessment: Assessment, context: Context, prices: OfferPrices) -> Assessment:
    """Return an assessment in which every design that can be offered has only the hardware that is sold."""
    if not prices.terms.edits:
        return assessment
    reduced = {
        judged.id: design
        for judged in assessment.topologies
        if judged.design and (design := apply_reductions(judged.design, context, prices)) is not judged.design
    }
    chosen = assessment.chosen
    configured = assessment.configured
    if chosen is not None and assessment.best is not None and chosen is assessment.best.design:
        configured = reduced.get(assessment.best.id)
    elif chosen is not None and (design := apply_reductions(chosen, context, prices)) is not chosen:
        configured = design
    return replace(assessment, configured=configured, reduced_topologies=reduced)


def apply_reductions(
    design: Design, context: Context, prices: OfferPrices, result: Configuration | None = None
) -> Design:
    """Return a design with the reductions of the offer's edits; the same object if there are none.

    Its bill keeps the keys and the order of the original, and an edited line that is no longer installed stays with
    quantity 0. ``result`` is the reduced hardware, if it is already known.
    """
    terms = prices.terms
    reduced = design
    applied = set[str]()
    if not any(_short_lines(design, terms)):
        return design
    if result is not None:
        reduced = evaluate_with_keys(result, design, context)
    while result is None and (batch := _next_reductions(reduced, terms, applied)):
        configuration = reduced.configuration
        for key, line, sold in batch:
            configuration = set_quantity(configuration, line, sold, context)
            applied.add(key)
        if configuration != reduced.configuration:
            reduced = evaluate_with_keys(configuration, reduced, context)
    findings = (*reduced.findings, *_check_unapplied(reduced, terms, context))
    bill = tuple(_offered_lines(reduced.bill, terms))
    reduced = replace(reduced, bill=bill, findings=sort_by_severity(findings), unedited=design.configuration)
    return prices.reprice_design(reduced)


def _offered_lines(bill: Sequence[BillLine], terms: OfferTerms) -> Iterator[BillLine]:
    """Yield the lines that are installed or edited. A location that gets nothing of an edited total has no line."""
    edits = line_edits(bill, terms)
    stored = {edit.key for edit in terms.edits}
    for line in bill:
        edit = edits.get(line.key, NO_EDIT)
        is_sold = edit.spares or not edit.is_counted or edit.quantity
        if line.quantity or is_sold or (edit.changes_quantity and line.key in stored):
            yield line


def _short_lines(design: Design, terms: OfferTerms) -> Iterator[tuple[str, BillLine, int]]:
    """Yield key, line and sold quantity of each hardware line of which less is sold than the design uses."""
    for key, line, sold in sold_quantities(design.bill, terms):
        if (line.sources or line.group == UPS_HEADING) and line.group != "subscriptions" and int(sold) < line.quantity:
            yield key, line, int(sold)


def _next_reductions(design: Design, terms: OfferTerms, applied: set[str]) -> list[tuple[str, BillLine, int]]:
    """Return the reductions to apply before the next evaluation."""
    pending = [
        (key, line, sold) for key, line, sold in _short_lines(design, terms) if key not in applied and line.sources
    ]
    servers = [reduction for reduction in pending if is_server_line(reduction[1])]
    leading = [reduction for reduction in pending if reduction[1].sources[0].path[-1] in _LEADING_FIELDS]
    return servers[:1] or leading or pending


def _check_unapplied(design: Design, terms: OfferTerms, context: Context) -> Iterator[Finding]:
    """Yield a blocker for each reduction that no configuration can describe."""
    for _, line, sold in _short_lines(design, terms):
        text = Text("{part}: the offer includes {sold}, too few to build this hardware. The figures assume {n}.")
        if line.group == UPS_HEADING:
            text = Text("{part}: the offer includes {sold} of {n}. To omit it, turn off “New UPS at each location”.")
        yield context.finding(
            Level.BLOCKER, ASSEMBLY_RULE, text.filled(part=line.article.shorten(line.text), sold=sold, n=line.quantity)
        )


def evaluate_with_keys(configuration: Configuration, original: Design, context: Context) -> Design:
    """Evaluate changed hardware, with the keys and the order of the original bill.

    Every original line remains, if need be with quantity 0, and records its original quantity.
    """
    design = evaluate(configuration, context)
    originals = dict(zip(line_keys(original.bill), original.bill, strict=True))
    shares = _shares_by_key(design.bill, shares_by_base(original.bill))
    lines = [_merge_shares(key, shares.get(key, []), originals.get(key)) for key in {**originals, **shares}]
    # A line that is no longer installed stays with its machines, whose number may have changed.
    servers = {_server_place(line): line.server for line in lines if line.quantity}
    lines = [line if line.quantity else replace(line, server=servers.get(_server_place(line))) for line in lines]
    names = dict.fromkeys(location.name for location in (*original.locations, *design.locations) if location.name)
    order = {name: number for number, name in enumerate(names)}
    blocks = {place: number for number, place in enumerate(dict.fromkeys(map(_server_place, lines)))}
    lines.sort(
        key=lambda line: (
            line.group == KEPT_HEADING,
            BILL_GROUP_ORDER.index(line.group),
            order.get(line.location or "", len(order)),
            blocks[_server_place(line)],
        )
    )
    return replace(design, bill=renumber_lines(lines))


def _server_place(line: BillLine) -> tuple[object, ...]:
    return line.group, line.location, line.server and (line.server.role, line.server.index)


def _shares_by_key(bill: Sequence[BillLine], originals: dict[str, dict[str, BillLine]]) -> dict[str, list[BillLine]]:
    """Split each line by the original lines that its components belonged to; new components get a new key."""
    known = {
        (line.part, source.path): base
        for base, lines in originals.items()
        for line in lines.values()
        for source in line.sources
    }
    taken = {known.get((line.part, source.path)) for line in bill for source in line.sources}
    shares: dict[str, list[BillLine]] = {}
    for lines in shares_by_base(bill).values():
        first = next(iter(lines.values()))
        names = (numbered_key(f"{first.group}/{first.part}", number) for number in count(1))
        unused = next(key for key in names if key not in taken)
        for line in lines.values():
            by_base: dict[str, list[PartSource]] = {} if line.sources else {unused: []}
            for source in line.sources:
                by_base.setdefault(known.get((line.part, source.path), unused), []).append(source)
            taken.update(by_base)
            for base, sources in by_base.items():
                key = _key_at(line, base, originals.get(base, {}), is_shared=len(lines) > 1)
                quantity = sum(source.machines * source.count for source in sources) if sources else line.quantity
                shares.setdefault(key, []).append(replace(line, quantity=quantity, sources=tuple(sources)))
    return shares


def _key_at(line: BillLine, base: str, originals: dict[str, BillLine], *, is_shared: bool) -> str:
    """Return the key of a share. A design with only one location or server type left continues the first share."""
    paths = {source.path for source in line.sources}
    local = {
        key: any(source.path in paths for source in other.sources)
        for key, other in originals.items()
        if None in (line.location, other.location) or line.location == other.location
    }
    if local:
        return max(local, key=local.__getitem__)
    if is_server_share(line.key):
        return base + line.key.removeprefix(base_key(line.key))
    return share_key(base, line.location) if originals or is_shared else base


def _merge_shares(key: str, shares: Sequence[BillLine], original: BillLine | None) -> BillLine:
    line = shares[0] if shares else original
    assert line is not None
    quantity = sum(share.quantity for share in shares)
    purposes = dict.fromkeys(share.because for share in shares)
    return replace(
        line,
        key=key,
        location=line.location or (original.location if original else None),
        quantity=quantity,
        net=to_cents(quantity * line.unit_net),
        because=join_texts(purposes, "; ")
        if len(purposes) > 1
        else next(iter(purposes), Text("Not part of the design")),
        sources=tuple(source for share in shares for source in share.sources),
        server=line.server if all(share.server == line.server for share in shares) else None,
        sized_quantity=None if original is None else original.sized_quantity or original.quantity,
    )
