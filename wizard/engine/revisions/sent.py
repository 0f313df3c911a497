"""Evaluate a sent revision's hardware: at today's prices, or as it was sent if the revision stores no result."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from itertools import chain

from wizard.engine.bill.companion_products import is_mirror_hardware
from wizard.engine.bill.lines import BILL_GROUP_ORDER, build_bill, renumber_lines
from wizard.engine.bill.pricing import OfferPrices, with_bill, without_estimates
from wizard.engine.bill_edits.reductions import apply_reductions, with_sold_hardware
from wizard.engine.bill_item import BillItem
from wizard.engine.compute.fitting_products import with_products
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.licences.items import is_purchase_calculation
from wizard.engine.requirements.context import Context
from wizard.engine.revisions.earlier_rules import (
    context_before_locations,
    earlier_context,
    predates_locations,
    predates_memory_overhead,
    with_earlier_catalogue,
)
from wizard.engine.revisions.fleet_positions import fleet_from_positions
from wizard.engine.revisions.positions import (
    configuration_from_positions,
    sized_positions,
    sold_parts,
    with_backup_from_positions,
)
from wizard.engine.revisions.sent_licences import with_count_warning, with_sent_licensing, with_sent_packs
from wizard.model.inputs.offer_terms import KEPT_HEADING, LICENCE_HEADING, SentPosition
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.parts.catalogue import Cable, Catalogue
from wizard.model.parts.configuration import NO_HARDWARE, Configuration
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.bill import ESTIMATE_PREFIX, BillLine
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.results.line_keys import (
    base_key,
    can_be_share,
    distribute_total,
    line_keys,
    merge_shares,
    shares_by_base,
    split_key,
)
from wizard.model.results.location import at_locations
from wizard.model.results.promised_figures import LICENCE_COST_PATH, differing_figures, with_promised_figures
from wizard.model.sales.offer import EXTENSION_SOLUTION
from wizard.model.sales.selling_price import NO_EDIT, line_edits, quantity_edits
from wizard.model.values.faults import InputFault
from wizard.model.values.judgement import Level
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text

_RULE = "choice.parts_checked"


def with_sent_hardware(
    assessment: Assessment,
    project: Project,
    context: Context,
    prices: OfferPrices,
    resize: Callable[[Catalogue], Assessment],
) -> Assessment:
    """Return an assessment whose chosen design has the hardware of the project's last revision.

    If the project is unchanged, the design also has the revision's prices and figures. Otherwise it sells the same
    items at today's prices, unless the user has changed quantities since. A budgetary quote gets the products
    and accessories that the catalogue now has for its classes.
    """
    revision = project.revisions[-1]
    is_unchanged = is_unchanged_since_sent(project)
    if revision.configuration is None:
        context = with_earlier_catalogue(context)
    configuration = sent_configuration(revision, all_designs(assessment), context, resize)
    proposals = list(all_designs(assessment))
    assessment = with_sold_hardware(assessment, context, prices)
    is_sold_alike = quantity_edits(project.offer) == quantity_edits(revision.asked.offer)
    has_products = False
    if configuration is None:
        design = prices.reprice_design(positions_only_design(revision, context))
    else:
        if is_unchanged and predates_memory_overhead(revision):
            context = earlier_context(context, revision)
            proposals = []
        elif is_unchanged and predates_locations(revision):
            context = context_before_locations(context, has_owned_nodes=configuration.has_owned_nodes)
            proposals = []
        if is_unchanged and predates_locations(revision) and configuration.syncs_backups:
            # Those releases assumed no off-site copy, so the link was sized for the standby VMs alone.
            context = replace(context, answers=replace(context.answers, assumes_backup_copy=False))
        takes_products = revision.mode == "indication" and not is_unchanged and revision.unedited_configuration is None
        with_packs = context if takes_products else with_sent_packs(context, revision, is_unchanged=is_unchanged)
        if (licensed := with_sent_licensing(with_packs, project, is_unchanged=is_unchanged)) is not context:
            context = licensed
            proposals = []
        chosen_ups = project.preferences.ups_model
        has_other_ups = chosen_ups is not None and all(units.part.id != chosen_ups for units in revision.ups)
        if revision.ups and (is_unchanged or not has_other_ups):
            context = replace(context, sold_ups=revision.ups)
            proposals = []
        unedited = revision.unedited_configuration or configuration
        if takes_products:
            unedited = with_products(configuration, context)
            has_own_licences = bool(context.demand.licensed and context.catalogue.licences)
            has_products = unedited != configuration or bool(context.catalogue.accessories) or has_own_licences
        proposed = (design for design in proposals if design.configuration == unedited)
        design = next(proposed, None) or prices.reprice_design(evaluate(unedited, context))
        result = revision.configuration if revision.unedited_configuration and is_sold_alike else None
        design = with_count_warning(apply_reductions(design, context, prices, result), context)
    if revision.mode == "indication" and not _has_estimates(revision):
        design = without_estimates(design)
    if is_unchanged:
        design = as_sent(design, revision, context)
    else:
        design = _with_sent_items(design, revision, context, prices) if is_sold_alike and not has_products else design
        design = _with_way_forward(with_last_prices(design, revision, context), revision, context, is_sold_alike)
    if design is assessment.chosen:
        return assessment
    return replace(assessment, configured=design, configured_by_revision=not project.fixed_parts)


def _has_estimates(revision: Revision) -> bool:
    """Return whether a revision had estimates for its servers, even if an edit had removed them."""
    keys = (*(position.key for position in revision.positions), *(edit.key for edit in revision.asked.offer.edits))
    return any(split_key(key)[1].startswith(ESTIMATE_PREFIX) for key in keys)


def _with_sent_items(design: Design, revision: Revision, context: Context, prices: OfferPrices) -> Design:
    """Return a design that sells the items of a revision, even where this version would count them differently."""
    merged = _bill_with_sent_keys(design, revision)
    today = {key: line for key, line in zip(line_keys(merged), merged, strict=True) if not line.is_estimate}
    sent = [line for line in _sent_bill(merged, revision) if not line.is_estimate]  # pricing adds today's
    if [(line.key, line.quantity) for line in sent] == [(key, line.quantity) for key, line in today.items()]:
        return design
    shares = {} if merged is design.bill else shares_by_base(design.bill)

    def at_todays_price(line: BillLine) -> Iterator[BillLine]:
        if (current := today.get(line.key)) is None and line.part in context.catalogue.parts:
            item = BillItem(line.group, context.catalogue.parts[line.part], 1, line.because, line.per)
            listed = with_bill(design, build_bill([item], context), context.catalogue.currency)
            current = prices.reprice_design(listed).bill[0]
        own = shares.get(line.key) or {
            line.key: current or replace(line, unit_net=ZERO, on_request=True, as_sent=False)
        }
        quantities = distribute_total(line.quantity, [share.quantity for share in own.values()])
        for (key, share), quantity in zip(own.items(), quantities, strict=True):
            if quantity or not line.quantity:
                yield replace(share, key=key, quantity=quantity, net=to_cents(quantity * share.unit_net))

    order = {key: number for number, key in enumerate(line_keys(design.bill))}
    bill = sorted(chain.from_iterable(map(at_todays_price, sent)), key=lambda line: order.get(line.key, len(order)))
    return prices.reprice_design(with_bill(design, tuple(bill), design.price.currency))


def with_last_prices(design: Design, revision: Revision, context: Context) -> Design:
    """Return a design in which a part that has left the catalogue has its sent price, marked as expired."""
    positions = {position.key: position for position in sized_positions(revision) if position.kind != "lump-sum"}

    def with_last_price(key: str, line: BillLine) -> BillLine:
        sent = positions.get(key) or positions.get(base_key(key))
        if not line.on_request or sent is None or not sent.unit_net or design.price.currency != revision.currency:
            return line
        unit_net = (sent.terms and sent.terms.list_net) or sent.unit_net
        expiry = min(revision.valid_until, context.on - timedelta(days=1))
        line = replace(line, price_date=revision.date, price_valid_until=expiry, price_stale=True, on_request=False)
        return replace(line, unit_net=unit_net, net=to_cents(line.quantity * unit_net))

    bill = tuple(map(with_last_price, line_keys(design.bill), design.bill, strict=True))
    return design if bill == design.bill else with_bill(design, bill, revision.currency)


def _with_way_forward(design: Design, revision: Revision, context: Context, is_sold_alike: bool) -> Design:
    """Return kept hardware with a blocker that names the remedy, if this version cannot offer it unchanged."""
    if design.configuration == NO_HARDWARE:
        cause = Text("Its hardware cannot be rebuilt from its items.")
    elif not (design.blockers and is_sold_alike):
        return design
    elif predates_memory_overhead(revision):
        cause = Text("This version checks more than the one that sent it, such as the memory overhead of each VM.")
    else:
        cause = Text("It does not meet today’s rules.")
    text = Text(
        "The hardware of revision {label} cannot be offered again. {cause} Choose “Size again” (--size-again).",
        label=revision.label,
        cause=cause,
    )
    return replace(design, findings=(context.finding(Level.BLOCKER, _RULE, text), *design.findings))


def sent_configuration(
    revision: Revision, proposals: Iterable[Design], context: Context, resize: Callable[[Catalogue], Assessment]
) -> Configuration | None:
    """Return the hardware of a revision; None if it has none stored and its positions do not determine it.

    Without a stored configuration, hardware counts only if it has exactly the sold parts: a design of today, the
    cluster that the positions describe, or else what ``resize`` proposes from a catalogue of the sold parts.
    """
    if revision.configuration is not None:
        return revision.configuration
    found = _find_sold_configuration(revision, proposals, context, resize)
    # Releases that stored no configuration sold no hardware for Offline Mirror.
    return found and found.changed(mirror_host=None, mirror_medium=None)


def _find_sold_configuration(
    revision: Revision, proposals: Iterable[Design], context: Context, resize: Callable[[Catalogue], Assessment]
) -> Configuration | None:
    sold = sold_parts(revision)

    def has_sold_parts(design: Design) -> bool:
        is_same_kind = design.topology == revision.topology or revision.topology == EXTENSION_SOLUTION
        return is_same_kind and _hardware_of(
            ((line.group, line.part, line.quantity) for line in design.bill if not is_mirror_hardware(line)), context
        ) == _hardware_of(sold, context)

    if (design := next(filter(has_sold_parts, proposals), None)) is not None:
        return design.configuration
    rebuild = fleet_from_positions if revision.topology == Topology.FLEET else configuration_from_positions
    if (rebuilt := rebuild(revision, context)) is not None:
        return rebuilt
    ids = {part for _, part, _ in sold}
    lists = {
        name: tuple(part for part in parts if part.id in ids) or parts
        for name, parts in context.catalogue.groups.items()
    }
    with suppress(InputFault):
        resized = resize(context.catalogue.model_copy(update=lists))
        design = next(filter(has_sold_parts, all_designs(resized)), None)
        if design is None and resized.chosen is not None:
            # Earlier releases never connected the backup server to the switches that were sold.
            candidate = evaluate(with_backup_from_positions(resized.chosen.configuration, revision, context), context)
            design = candidate if has_sold_parts(candidate) else None
    return None if design is None else design.configuration


def all_designs(assessment: Assessment) -> Iterator[Design]:
    """Yield the chosen design, then the other proposals."""
    ways = assessment.existing.ways if assessment.existing else ()
    return filter(
        None, (assessment.chosen, *(way.design for way in ways), *(judged.design for judged in assessment.topologies))
    )


def _hardware_of(parts: Iterable[tuple[str, str, int]], context: Context) -> Counter[tuple[str, str]]:
    """Count parts by heading and id, without cables, which earlier releases counted differently."""
    counts: Counter[tuple[str, str]] = Counter()
    for heading, part, quantity in parts:
        is_compared = not (part.startswith(ESTIMATE_PREFIX) or isinstance(context.catalogue.parts.get(part), Cable))
        if is_compared and heading not in (KEPT_HEADING, LICENCE_HEADING, "subscriptions"):
            counts[heading, part] += quantity
    return +counts


def positions_only_design(revision: Revision, context: Context) -> Design:
    """Return a design without hardware for a revision whose configuration cannot be rebuilt."""
    text = Text(
        "Revision {label} stores no configuration, and it cannot be rebuilt from its items with this catalogue. The "
        "items and the total are as sent; capacity figures are not available.",
        label=revision.label,
    )
    return replace(evaluate(NO_HARDWARE, context), findings=(context.seller_warning(f"{_RULE}/items-only", text),))


def as_sent(design: Design, revision: Revision, context: Context) -> Design:
    """Return a revision's design with its sent positions, prices and figures."""
    design = replace(design, is_rebuilt=True, bill=_bill_with_sent_keys(design, revision))
    if design.separate_licences and LICENCE_COST_PATH not in revision.promised:
        design = _without_licence_cost(design)
    bill = tuple(_sent_bill(design.bill, revision))
    if [(line.part, line.quantity, line.unit_net) for line in bill] != [
        (line.part, line.quantity, line.unit_net) for line in design.bill
    ]:
        design = with_bill(design, bill, revision.currency)
    if not (design.blockers or any(differing_figures(design, revision.promised))):
        return design
    text = Text(
        "This version of the program rates the hardware differently. The figures are those that revision {label} "
        "promised; the calculations are today’s.",
        label=revision.label,
    )
    if not revision.promised:
        text = Text(
            "This version of the program would not offer the hardware of revision {label}. The items are as sent; the "
            "figures are today’s.",
            label=revision.label,
        )
    findings = (_as_warning(finding) if finding.level is Level.BLOCKER else finding for finding in design.findings)
    design = replace(design, findings=(context.finding(Level.WARNING, f"{_RULE}/rated-differently", text), *findings))
    return with_promised_figures(design, revision.promised)


def _as_warning(blocker: Finding) -> Finding:
    """Return a blocker as a warning that no accepted warning of the same rule covers."""
    return replace(
        blocker, level=Level.WARNING, key=blocker.key if blocker.omits_request else f"{blocker.rule}/blocker"
    )


def _bill_with_sent_keys(design: Design, revision: Revision) -> tuple[BillLine, ...]:
    """Return a design's bill; for a revision that was sent without locations, with the shares merged again."""
    if not predates_locations(revision) or not any(can_be_share(line.key, line.location) for line in design.bill):
        return design.bill
    sent_order = {position.key: number for number, position in enumerate(revision.positions)}
    lines = [_merged_line(list(shares.values()), design) for shares in shares_by_base(design.bill).values()]
    keyed = [replace(line, key=key) for key, line in zip(line_keys(lines), lines, strict=True)]
    keyed.sort(key=lambda line: (BILL_GROUP_ORDER.index(line.group), sent_order.get(line.key, len(sent_order))))
    # If a line serves machines of different builds, no block of its heading would list a whole server.
    before = _machines_by_heading(design.bill)
    after = _machines_by_heading(keyed)
    in_servers = {base_key(line.key) for line in design.bill if line.server is not None}
    mixed = {heading for heading in before if before[heading] != after[heading]}
    mixed |= {line.group for line in keyed if line.server is None and line.key in in_servers}
    return renumber_lines([replace(line, server=None) if line.group in mixed else line for line in keyed])


def _machines_by_heading(bill: Iterable[BillLine]) -> Counter[str]:
    counts = Counter[str]()
    for heading, _, server in {(line.group, line.location, line.server) for line in bill}:
        counts[heading] += server.count if server else 0
    return counts


def _merged_line(shares: Sequence[BillLine], design: Design) -> BillLine:
    """Return a line for all locations; in a fleet, its purpose names them."""
    line = replace(merge_shares(shares), location=None)
    if not design.per_site or not any(source.path[0] == "clusters" for source in line.sources):
        return line
    return replace(line, because=at_locations([share.location or "" for share in shares], line.because))


def _without_licence_cost(design: Design) -> Design:
    """Return the design of a revision that stated no licence cost."""
    calculations = tuple(entry for entry in design.calculations if not is_purchase_calculation(entry))
    return replace(
        design,
        licence_cost_net=ZERO,
        separate_licences=(),
        windows_licensing=None,
        licence_transfer=None,
        calculations=calculations,
    )


def _sent_bill(bill: Sequence[BillLine], revision: Revision) -> Iterator[BillLine]:
    """Yield a line for each sized position at its sent price, and the lines that an edit had removed."""
    positions = {position.key: position for position in sized_positions(revision)}
    edits = line_edits(bill, revision.asked.offer)
    lines = dict(zip(line_keys(bill), bill, strict=True))
    for key in (*lines, *(key for key in positions if key not in lines)):
        edit = edits.get(key, NO_EDIT)
        sent = positions.get(key)
        if sent is None:
            if edit.removed:
                yield replace(lines[key], key=key)
            continue
        line = lines.get(key) or _line_of_position(sent, revision)
        is_counted_as_sized = not edit.changes_quantity and sent.kind != "lump-sum"
        quantity = int(sent.quantity) if is_counted_as_sized else line.quantity
        unit_net = (
            sent.unit_net if sent.kind != "lump-sum" else to_cents(sent.net / (edit.quantity or line.quantity or 1))
        )
        if sent.kind in ("text", "subtotal"):
            unit_net = line.unit_net
        had_price = bool(unit_net) or (sent.terms is not None and not sent.terms.on_request)
        is_on_request = line.on_request and not had_price
        yield replace(
            line,
            key=key,
            quantity=quantity,
            unit_net=unit_net,
            net=to_cents(quantity * unit_net),
            on_request=is_on_request,
            as_sent=True,
        )


def _line_of_position(sent: SentPosition, revision: Revision) -> BillLine:
    heading, part = split_key(sent.key)
    return BillLine(
        position=sent.number,
        part=part,
        text=Text("{text}", text=sent.text),
        quantity=int(sent.quantity),
        unit_net=sent.unit_net,
        net=sent.net,
        per=sent.per,
        because=Text("As in revision {label}", label=revision.label),
        group=heading,
        price_date=revision.date,
        price_valid_until=revision.valid_until,
        price_source="",
        price_confidence="A",
        price_stale=False,
        price_estimated=False,
        location=sent.location,
    )
