"""Apply a supplier's price list to a catalogue row by row, and report the rows that could not be used."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import (
    PriceList,
    PriceReport,
    PriceTable,
    ProposedMatch,
)
from wizard.model.parts.catalogue import Catalogue, Part, Platform, Price, ServerAccessory
from wizard.model.parts.price_mapping import PriceMapping, RowSource
from wizard.model.parts.server_options import is_option_for
from wizard.model.parts.stated_terms import Term
from wizard.model.values.faults import FileFault
from wizard.model.values.progress import progress_stage
from wizard.model.values.text import Text
from wizard.persistence.catalogues import with_price_levels
from wizard.persistence.files import LARGEST_FILE
from wizard.prices.currencies import in_currency_of_first_list
from wizard.prices.parts.articles import normalise_name, row_key, with_part_fields
from wizard.prices.price_lists.article_prices import updated_articles
from wizard.prices.price_lists.corrections import remove_misread_accessories
from wizard.prices.price_lists.import_state import ImportState
from wizard.prices.price_lists.included import describe_remaining_estimates
from wizard.prices.price_lists.row_matching import import_row, known_names, match_rows, propose_matches
from wizard.prices.price_lists.row_prices import (
    price_amounts,
    prices_for_more_sockets,
)
from wizard.prices.price_lists.selection import RowSelection
from wizard.prices.price_lists.volume_prices import find_other_prices, report_other_prices, rows_without
from wizard.prices.price_lists.withdrawn import (
    describe_marked_as_used,
    describe_missing,
    missing_parts,
    parts_marked_as_used,
    with_listed_parts,
)
from wizard.prices.terms_in_use import list_terms

_MAX_PACKED_LENGTH = LARGEST_FILE * 3 // 5
"""The rows of all lists together leave room for the parts, because a larger catalogue could not be read again."""
_SETTLING_FLAGS: Mapping[Term, Text] = {
    "currency": Text("{reason} State it with --currency CODE."),
    "tax_percent": Text("{reason} State the included tax with --included-tax PERCENT, or 0 if the prices are net."),
    "valid_until": Text("{reason} State it with --valid-until YYYY-MM-DD."),
}


class PriceImport(NamedTuple):
    """The result of applying a price list."""

    catalogue: Catalogue
    report: PriceReport
    mapping: PriceMapping


def import_price_list(
    path: Path,
    catalogue: Catalogue,
    on: date,
    saved_mappings: Sequence[PriceMapping] = (),
    mapping: PriceMapping | None = None,
    *,
    accept: bool = False,
) -> PriceImport:
    """Read a price list and apply it to a catalogue.

    Parameters
    ----------
    path
        A workbook or a CSV file.
    catalogue
        The catalogue to update.
    on
        Date of the import, used for prices that have no date in the list.
    saved_mappings, mapping
        Saved column mappings, which yield to those of the catalogue, and the one specified for this import.
    accept
        Whether to import the proposals.

    Returns
    -------
    PriceImport
        The new catalogue, the report, and the mapping to save.

    Raises
    ------
    FileFault
        If the file cannot be read as a price list, or ``mapping`` does not settle a doubt about its terms.
    """
    from wizard.prices.reading.price_list import open_price_list  # slow to import and often not needed
    from wizard.prices.reading.request_reading import request_language
    from wizard.prices.reading.server_quote import with_note_on_quote

    with progress_stage(0, 0.3):
        table = open_price_list(path, (*catalogue.price_lists, *saved_mappings), mapping)
    if request_language(table) is not None:
        raise FileFault(table.file, [Text("this is a returned request. In the window, open it with “Load prices”.")])
    table = with_note_on_quote(table)
    with progress_stage(0.3, 1):
        prices = read_relevant_prices(table, table.proposed, catalogue, on)
    if doubts := prices.open_doubts:
        raise FileFault(table.file, [_SETTLING_FLAGS[doubt.term].filled(reason=doubt.reason) for doubt in doubts])
    del table  # the cells of a long list take most of the memory
    updated, report = apply_price_list(catalogue, prices, on)
    confirmed = set(map(normalise_name, prices.mapping.confirmed))
    best = [match for match in report.proposals if match.is_best or normalise_name(row_key(match.row)) in confirmed]
    if accept and best:
        prices = replace(prices, mapping=with_accepted(prices.mapping, best))
        updated, report = apply_price_list(catalogue, prices, on)
    return PriceImport(updated, report, report.mapping or prices.mapping)


def with_accepted(mapping: PriceMapping, proposals: Iterable[ProposedMatch]) -> PriceMapping:
    """Return a mapping that makes parts of these rows, known by their manufacturer's number if they have one."""
    return with_assigned(mapping, {row_key(proposal.row): proposal.id for proposal in proposals})


def with_assigned(mapping: PriceMapping, accepted: Mapping[str, str]) -> PriceMapping:
    """Return a mapping in which each of these numbers is a product of the class with the given id."""
    aliases = {key: part_id for key, part_id in mapping.aliases.items() if key not in accepted}
    return mapping.model_copy(update={"aliases": aliases, "accepted": {**mapping.accepted, **accepted}})


def read_relevant_prices(
    table: PriceTable, mapping: PriceMapping, catalogue: Catalogue, on: date | None = None
) -> PriceList:
    """Parse the rows that name or describe a part of the catalogue, and a limited number of the others.

    Raises
    ------
    FileFault
        If no column names the parts, or none holds a price.
    """
    from wizard.prices.reading.price_list import read_prices

    selection = RowSelection(catalogue, {*known_names(catalogue, mapping), *map(normalise_name, mapping.accepted)})
    prices = read_prices(table, mapping, selection.is_wanted, on, keeps_rows=True)
    if not selection.skipped_proposals:
        return prices
    text = Text("{n:further row matches|further rows match} a part. Import the list again to have them proposed.")
    return replace(prices, notes=(text.filled(n=selection.skipped_proposals), *prices.notes))


def apply_price_list(catalogue: Catalogue, prices: PriceList, on: date) -> tuple[Catalogue, PriceReport]:
    """Return the catalogue with a list's prices applied, and a report on each row."""
    state = ImportState(in_currency_of_first_list(catalogue, prices), prices, on)
    is_corrected = remove_misread_accessories(state)
    prices = state.prices
    other_prices = find_other_prices(state)
    matches = match_rows(state, rows_without(prices.rows, other_prices))
    for match in with_checkpoints(matches):
        if match.part is not None:
            import_row(state, match.row, match.part, match.by)
    proposals, unmatched = propose_matches(state, [match.row for match in matches if match.part is None])
    unmatched += tuple(report_other_prices(state, other_prices, unmatched))
    changed_count = sum(
        part_id in state.products or price_amounts(state.catalogue.parts[part_id].price) != price_amounts(price)
        for part_id, price in state.new_prices.items()
    )
    accepted = {key: id for key, id in prices.mapping.accepted.items() if key not in state.aliases}
    mapping = prices.mapping.model_copy(
        update={"aliases": prices.mapping.aliases | state.aliases, "accepted": accepted, "currency": prices.currency}
    )
    mentioned = {match.part.id for match in matches if match.part is not None} | state.new_prices.keys()
    removed = catalogue.parts.keys() - state.catalogue.parts.keys()
    missing = missing_parts(catalogue, mapping, mentioned | removed)
    not_new = parts_marked_as_used(missing, prices.rows, mapping)
    report = PriceReport(
        prices.file,
        len(prices.rows) + prices.skipped,
        len(state.new_prices),
        changed_count,
        len(catalogue.parts.keys() - state.new_prices.keys()),
        tuple(sorted(state.problems, key=lambda problem: problem.row)),
        tuple(filter(None, (*prices.notes, describe_marked_as_used(not_new)))),
        tuple(sorted(state.rows, key=lambda price: price.row)),
        _missing_selling_price_note(state.new_prices.values()),
        proposals,
        unmatched,
        prices.skipped,
        mapping,
        tuple(_currency_notes(state, catalogue.currency)),
        tuple(state.questions),
        describe_missing([part for part in missing if part not in not_new]),
        terms=list_terms(prices, state.catalogue.currency, on),
        column_notes=prices.column_notes,
        taken_for=state.taken_for,
    )
    report = _with_kept_rows(report, prices, catalogue)
    changes_parts = bool(state.new_prices or not_new or is_corrected)
    if not (changes_parts or proposals or state.questions):
        report = replace(report, currency_notes=())  # Only prices of parts set the catalogue's currency.
    updated = with_price_levels(_updated_catalogue(state)) if changes_parts else catalogue
    if report.kept_rows:
        currency = prices.currency or updated.currency
        source = RowSource(file=prices.file, imported_on=on, currency=currency, valid_until=prices.last_day)
        mapping = mapping.model_copy(update={"rows": prices.packed.text, "row_source": source})
    articles = updated_articles(catalogue.articles, mapping)
    changed_articles = sum(before != after for before, after in zip(catalogue.articles, articles, strict=True))
    if changed_articles:
        note = Text("The list updates {n:saved article|saved articles}.", n=changed_articles)
        report = replace(report, notes=(*report.notes, note))
    if not (changes_parts or report.has_articles):
        return catalogue, report
    gone = missing if mapping.is_complete else not_new
    updated = with_listed_parts(updated, mapping, list(state.new_prices), gone)
    updated = updated.model_copy(update={"articles": articles})
    return updated, replace(report, estimates=describe_remaining_estimates(updated, state.new_prices))


def _with_kept_rows(report: PriceReport, prices: PriceList, catalogue: Catalogue) -> PriceReport:
    """Return a report that counts the rows for the search, or says why they are not kept."""
    others = (other for other in catalogue.price_lists if other.headings != prices.mapping.headings)
    if len(prices.packed.text) + sum(len(other.rows) for other in others) <= _MAX_PACKED_LENGTH:
        return replace(report, kept_rows=prices.packed.count)
    note = Text("The rows of this list are not kept for the search, because the catalogue would become too large.")
    return replace(report, notes=(note, *report.notes))


def _currency_notes(state: ImportState, before: str) -> Iterator[Text]:
    """Say that the list sets the catalogue's currency, and how many of its prices are in another."""
    currency = state.catalogue.currency
    if currency != before:
        text = Text(
            "Your first price list makes {new} the currency of the catalogue and of your offers. The remaining prices "
            "stay in {old}."
        )
        yield text.filled(new=currency, old=before)
    for code, count in sorted(Counter(filter(None, (price.currency for price in state.new_prices.values()))).items()):
        text = Text("{n:price stays|prices stay} in {theirs}; offers convert them to {ours}.")
        yield text.filled(n=count, theirs=code, ours=currency)


def _updated_catalogue(state: ImportState) -> Catalogue:
    catalogue = state.catalogue
    label = f"{state.prices.file}, {state.on.isoformat()}"
    updated_parts = {
        part_id: with_part_fields(catalogue.parts[part_id], **fields)
        for part_id, fields in state.articles.items()
        if fields and part_id not in state.products
    }
    groups = {name: [updated_parts.get(part.id, part) for part in parts] for name, parts in catalogue.groups.items()}
    lists = {part.id: name for name, parts in state.matcher.classes.groups.items() for part in parts}
    for product in state.products.values():
        groups[state.new_lists.get(product.id) or lists[product.class_id]].append(product)
    groups["platforms"] = [_with_listed_cage(server, state) for server in groups["platforms"]]
    updated = catalogue.model_copy(update={name: tuple(parts) for name, parts in groups.items()})
    return with_prices(updated, state.new_prices | prices_for_more_sockets(state), label)


def _with_listed_cage(server: Part, state: ImportState) -> Part:
    """Return a server that needs a drive cage if the list has a new one for it."""
    if not isinstance(server, Platform) or server.id not in state.new_prices or server.needs_drive_cage:
        return server
    accessories = (part for part in state.products.values() if isinstance(part, ServerAccessory))
    has_cage = any(part.kind == "drive-cage" and is_option_for(part, server) for part in accessories)
    return with_part_fields(server, needs_drive_cage=True) if has_cage else server


def _missing_selling_price_note(prices: Iterable[Price]) -> Text | None:
    """Report that parts have only a purchase price. A count would lack the proposals that are not accepted yet."""
    if not any(price.at_cost for price in prices):
        return None
    return Text(
        "The list has costs without a selling price. Enter a markup for the list, or a markup or margin in the "
        "offer; until then they cannot be used in a customer offer."
    )


def with_prices(catalogue: Catalogue, prices: Mapping[str, Price], label: str) -> Catalogue:
    """Return a catalogue with new prices for some parts.

    The catalogue is no longer indicative; each remaining indicative price is marked individually.
    """
    if not prices:
        return catalogue
    groups = {
        name: tuple(with_part_price(catalogue, part, prices.get(part.id)) for part in parts)
        for name, parts in catalogue.groups.items()
    }
    return catalogue.replaced(groups, label=label, indicative=False)


def with_part_price(catalogue: Catalogue, part: Part, price: Price | None) -> Part:
    """Return a part with a new price or, if None, its current price marked indicative if the catalogue is."""
    if price is None:
        if not catalogue.indicative or part.price.indicative:
            return part
        price = part.price.model_copy(update={"indicative": True})
    return with_part_fields(part, price=price)
