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
    TakenPrice,
)
from wizard.model.labels.names import abbreviate_names
from wizard.model.parts.catalogue import Catalogue, Part, Platform, Price, ServerAccessory
from wizard.model.parts.price_mapping import PriceMapping, RowSource, StoredRows, unused_supplier_name
from wizard.model.parts.server_options import is_option_for
from wizard.model.parts.stated_terms import Term
from wizard.model.values.exchange import MAGNITUDES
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
from wizard.prices.reading.used_stock import with_used_mark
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
        Saved columns, which yield to those of the catalogue, and what the user has specified for this import.
    accept
        Whether to import the proposals.

    Returns
    -------
    PriceImport
        The new catalogue, the report, and the mapping to save.

    Raises
    ------
    FileFault
        If the file cannot be read as a price list, or ``mapping`` does not settle a doubt about its supplier or terms.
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
        prices = read_relevant_prices(
            table, _supplier_mapping(table, mapping or PriceMapping(), catalogue), catalogue, on
        )
    if doubts := prices.open_doubts:
        faults = [_SETTLING_FLAGS[doubt.term].filled(reason=doubt.reason) for doubt in doubts]
        if len(table.titles) > 1:
            faults.append(Text("If the sheets have different terms, import each one separately with --sheet NAME."))
        raise FileFault(table.file, faults)
    del table  # the cells of a long list take most of the memory
    updated, report = apply_price_list(catalogue, prices, on)
    confirmed = set(map(normalise_name, prices.mapping.confirmed))
    best = [match for match in report.proposals if match.is_best or normalise_name(row_key(match.row)) in confirmed]
    if accept and best:
        prices = replace(prices, mapping=with_accepted(prices.mapping, best))
        updated, report = apply_price_list(catalogue, prices, on)
    return PriceImport(updated, report, report.mapping or prices.mapping)


def _supplier_mapping(table: PriceTable, specified: PriceMapping, catalogue: Catalogue) -> PriceMapping:
    from wizard.prices.price_lists.suppliers import identify_supplier, supplier_columns  # slow to import

    name = specified.supplier.strip()
    if not name:
        name, candidates = identify_supplier(table, table.proposed, catalogue)
        if not name:
            text = Text(
                "Its part numbers are already stored for “{names}”, but other suppliers may use them too. Say whose "
                "list it is with --supplier NAME."
            )
            raise FileFault(table.file, [text.filled(names=abbreviate_names(candidates))])
    supplier = catalogue.list_of(name)
    chosen = {field: heading for field, heading in table.proposed.columns.items() if field in specified.columns}
    columns = {**supplier_columns(table, supplier), **chosen}
    return with_supplier_terms(table.proposed.model_copy(update={"supplier": name, "columns": columns}), supplier)


def with_supplier_terms(entered: PriceMapping, supplier: PriceMapping | None) -> PriceMapping:
    """Return what the user has entered for a list, completed with what is saved for its supplier."""
    if supplier is None:
        return entered
    aliases = {key: part_id for key, part_id in supplier.aliases.items() if key not in entered.accepted}
    overruled = (key for key in supplier.overruled if key not in entered.accepted)
    terms = {
        "supplier": supplier.supplier,
        "valid_days": entered.valid_days or supplier.valid_days,
        "markup_percent": supplier.markup_percent if entered.markup_percent is None else entered.markup_percent,
        "aliases": aliases | entered.aliases,
        "accepted": supplier.accepted | entered.accepted,
        "overruled": (*overruled, *entered.overruled),
    }
    return entered.model_copy(update=terms)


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
    from wizard.prices.price_lists.row_updates import with_stored_details
    from wizard.prices.reading.price_list import read_prices

    completed = mapping
    if (supplier := catalogue.list_of(mapping.supplier)) is not None:
        table, completed = with_stored_details(replace(table, remembered_currency=supplier.currency), mapping, supplier)
    selection = RowSelection(catalogue, {*known_names(catalogue, mapping), *map(normalise_name, mapping.accepted)})
    prices = replace(read_prices(table, completed, selection.is_wanted, on, keeps_rows=True), mapping=mapping)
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
    supplier = prices.mapping.supplier or unused_supplier_name(prices.file, catalogue.price_lists)
    mapping = prices.mapping.model_copy(
        update={"supplier": supplier, "aliases": prices.mapping.aliases | state.aliases, "accepted": accepted}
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
        tuple(_with_previous_suppliers(sorted(state.rows, key=lambda price: price.row), supplier, catalogue)),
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
        supplier=supplier,
        is_new_supplier=catalogue.list_of(supplier) is None,
        left_out_sheets=prices.left_out_sheets,
    )
    changes_parts = bool(state.new_prices or not_new or is_corrected)
    if not (changes_parts or proposals or state.questions):
        report = replace(report, currency_notes=())  # Only prices of parts set the catalogue's currency.
    updated = with_price_levels(_updated_catalogue(state)) if changes_parts else catalogue
    mapping = mapping.model_copy(update={"currency": _supplier_currency(prices, updated.currency)})
    source = RowSource(
        file=prices.file,
        imported_on=on,
        currency=prices.currency or updated.currency,
        valid_until=prices.last_day,
        columns=dict(prices.packed.columns),
    )
    report, stored_rows = _store_rows(replace(report, mapping=mapping), prices, source, catalogue)
    mapping = mapping.with_stored_rows(stored_rows)
    articles = updated_articles(catalogue.articles, mapping) if report.kept_rows else catalogue.articles
    changed_articles = sum(before != after for before, after in zip(catalogue.articles, articles, strict=True))
    if changed_articles:
        note = Text("The list updates {n:saved article|saved articles}.", n=changed_articles)
        report = replace(report, notes=(*report.notes, note))
    if not (changes_parts or report.has_articles):
        return catalogue, report
    gone = missing if mapping.is_complete else not_new
    updated = with_listed_parts(updated, mapping, _article_numbers(state), mentioned, gone)
    updated = updated.model_copy(update={"articles": articles})
    return updated, replace(report, estimates=describe_remaining_estimates(updated, state.new_prices))


def _with_previous_suppliers(prices: Iterable[TakenPrice], supplier: str, catalogue: Catalogue) -> Iterator[TakenPrice]:
    for price in prices:
        before = catalogue.supplier_of(price.id)
        if before is None or before.supplier == supplier or price.is_new:
            yield price
        else:
            yield replace(price, previous_supplier=before.supplier)


def _article_numbers(state: ImportState) -> dict[str, str]:
    """Return the number by which each priced part is ordered, without the mark that a used product's number gets."""
    rows = {row.number: row for row in state.prices.rows}
    numbers = {}
    for price in state.rows:
        row = rows[price.row]
        numbers[price.id] = (row.supplier_number or row.part).removesuffix(with_used_mark("", row.used_mark))
    return numbers


def _supplier_currency(prices: PriceList, assumed: str) -> str | None:
    """Return the currency to expect of the supplier's next list, even if the catalogue's changes in between."""
    if prices.currency is not None:
        return prices.currency
    of_rows = {row.currency for row in prices.rows if row.has_price}
    if None in of_rows:
        return assumed
    known = of_rows & MAGNITUDES.keys()
    return known.pop() if len(known) == 1 else None


def _store_rows(
    report: PriceReport, prices: PriceList, source: RowSource, catalogue: Catalogue
) -> tuple[PriceReport, Sequence[StoredRows]]:
    """Return the supplier's rows after an import, and a report that counts them or says why they are not kept."""
    from wizard.prices.price_lists.row_updates import absent_rows  # slow to import

    supplier = catalogue.list_of(report.supplier) or PriceMapping()
    if not prices.packed.count:
        return report, supplier.stored_rows
    absent = absent_rows(prices.packed, supplier.stored_rows)
    report = replace(report, absent_rows=absent.row_count)
    staying = () if prices.mapping.is_complete else absent.lists
    of_others = [stored for other in catalogue.price_lists if other is not supplier for stored in other.stored_rows]
    if len(prices.packed.text) + sum(len(stored.rows) for stored in (*staying, *of_others)) <= _MAX_PACKED_LENGTH:
        new = StoredRows(rows=prices.packed.text, source=source)
        return replace(report, kept_rows=prices.packed.count), (new, *staying)
    note = Text("The rows of this list are not kept for the search, because the catalogue would become too large.")
    return replace(report, notes=(note, *report.notes)), staying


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
        if state.catalogue.rates.factor(code, currency) is None:
            text = Text("{n:price stays|prices stay} in {theirs}. Without an exchange rate, designs avoid these parts.")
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
