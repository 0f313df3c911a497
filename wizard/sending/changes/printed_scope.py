"""The rows of an offer that say how far its price reaches: the work, the seller's own words, and what is left out."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator
from dataclasses import replace
from typing import Final

from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.documents import fonts
from wizard.documents.offer.commercial.licences import LICENCES_TITLE
from wizard.documents.offer.commercial.scope import excluded_items
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.offer_terms import SCOPE_PARTS
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.deal_facts import Service
from wizard.model.results.licence_notes import separate_licence_items
from wizard.model.results.line_keys import base_key
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.work_scope import SCOPE_PART_LABELS, ScopeText, ServiceScope
from wizard.model.values.text import ENGLISH, Text
from wizard.sending.changes.printed_facts import NOT_STATED
from wizard.sending.changes.printed_items import item_label
from wizard.sending.changes.printed_rows import NOT_INCLUDED, Cell, PrintedRow, PrintedRows, RowPair, paired_rows, typed

_NONE: Final = Text("None")
_PROMISES: Final[dict[Service, Text]] = {
    "installation": Text("installation"),
    "migration": Text("migration"),
    "training": Text("training"),
}


def scope_pairs(old: Offer, new: Offer) -> list[RowPair]:
    """Return what both revisions say about their scope."""
    pairs = [
        *_service_text_pairs(old, new),
        *_description_pairs(old, new),
        *_note_pairs(old, new),
        *_text_item_pairs(old, new),
    ]
    if old.design.is_rebuilt:  # Today's rules would decide what it is said to have promised.
        return pairs
    pairs.append(RowPair(_promise_row(old), _promise_row(new)))
    if new.mode != "tender":  # A bid has no exclusions, and no amount beside its price.
        pairs.append(RowPair(_exclusion_row(old), _exclusion_row(new)))
        pairs += paired_rows(_licence_rows(old), _licence_rows(new))
    return pairs


def service_content_pairs(old: Offer, new: Offer) -> list[RowPair]:
    """Return the machines, VMs or tests that each service includes in both revisions."""
    before = dict(_content_rows(old, _sold_keys(new)))
    after = dict(_content_rows(new, _sold_keys(old)))
    # The seller's own words take the place of the counts, and have a row of their own if they change.
    described = {line.key for line, service in _listed_services(new, _sold_keys(old)) if service.we_do.own is not None}
    replaced = described - after.keys()
    # An earlier release did not state the contents of every service.
    return [RowPair(row, after.get(key)) for key, row in before.items() if key not in replaced]


def dropped_addition_pairs(old: Offer, new: Offer) -> Iterator[RowPair]:
    """Yield the optional additions that a draft no longer lists, although the design still lacks them."""
    if old.mode != new.mode:  # Each type of offer lists other additions, and the type has a row of its own.
        return
    needed = {rule.key for rule in REMEDY_RULES if any(map(rule.is_for, new.sized.findings))}
    missing = needed - {remedy.key for remedy in new.remedies}
    # An addition with an item number is compared as an item.
    if titles := [remedy.title for remedy in old.remedies if remedy.key in missing and not remedy.positions]:
        label = Text("Optional additions")
        yield RowPair(_scope_row(label, join_texts(titles, " · ")), _scope_row(label, Text("No longer listed")))


def _sold_keys(offer: Offer) -> set[str]:
    """Return the items in the total. One that only one revision sells already has a row with its amount."""
    return {line.key for line in offer.lines if line.counted}


def _listed_services(offer: Offer, keys: Collection[str]) -> Iterator[tuple[OfferLine, ServiceScope]]:
    if offer.work_scope is None:
        return
    lines = {line.position: line for line in offer.lines if line.counted}
    for service in offer.work_scope.services:
        line = lines[service.position]
        if line.key in keys:
            yield line, service


def _content_rows(offer: Offer, keys: Collection[str]) -> Iterator[tuple[Hashable, PrintedRow]]:
    for line, service in _listed_services(offer, keys):
        if service.contents is not None:
            yield line.key, _scope_row(item_label(line), service.contents)


def _service_text_pairs(old: Offer, new: Offer) -> list[RowPair]:
    sold = _sold_keys(old) & _sold_keys(new)
    # An early revision had no chapter on the work, so the standard texts change nothing that it said.
    with_standard = old.work_scope is not None
    before = dict(_service_text_rows(old, sold, with_standard=with_standard))
    after = dict(_service_text_rows(new, sold, with_standard=with_standard))
    return paired_rows(before, after)


def _service_text_rows(
    offer: Offer, keys: Collection[str], *, with_standard: bool
) -> Iterator[tuple[Hashable, PrintedRow]]:
    for line, service in _listed_services(offer, keys):
        for part in SCOPE_PARTS:
            text: ScopeText = getattr(service, part)
            wording = text.wording(offer.project.customer.language)
            if wording is not None and (with_standard or text.own is not None):
                label = Text("{label}: {text}", label=item_label(line), text=SCOPE_PART_LABELS[part])
                yield (line.key, part), _scope_row(label, wording)


def _description_pairs(old: Offer, new: Offer) -> Iterator[RowPair]:
    """Yield the sized items that the seller has described in other words. The rows of servers name only the parts."""
    edits = _typed_descriptions(old) ^ _typed_descriptions(new)
    reworded = {base_key(key) for key, _ in edits}
    sent = {line.key: line for line in old.lines if line.priced}
    for line in new.lines:
        if line.priced and line.key in sent and base_key(line.key) in reworded:
            label = Text("Item {position}", position=line.position)
            yield RowPair(_scope_row(label, item_label(sent[line.key])), _scope_row(label, item_label(line)))


def _typed_descriptions(offer: Offer) -> set[tuple[str, str]]:
    return {(edit.key, edit.text) for edit in offer.project.offer.edits if edit.text}


def _note_pairs(old: Offer, new: Offer) -> list[RowPair]:
    """Return the notes below the items that both revisions have."""
    priced = {line.key for line in old.lines if line.priced} & {line.key for line in new.lines if line.priced}
    return paired_rows(dict(_note_rows(old, priced)), dict(_note_rows(new, priced)))


def _note_rows(offer: Offer, keys: Collection[str]) -> Iterator[tuple[Hashable, PrintedRow]]:
    for line in offer.lines:
        if line.key in keys and (note := typed(line.note)):
            yield line.key, _scope_row(Text("Note on item {position}", position=line.position), note)


def _text_item_pairs(old: Offer, new: Offer) -> list[RowPair]:
    before = _text_items(old)
    after = _text_items(new)
    # A text that was deleted and typed again has a new key, but says the same.
    unchanged = set(before.values()) & set(after.values())
    return paired_rows(_text_item_rows(before, unchanged), _text_item_rows(after, unchanged))


def _text_items(offer: Offer) -> dict[str, str]:
    """Return the words of each text item, with its note, by key."""
    lines = (line for line in offer.lines if line.kind == "text" and not line.dropped)
    return {line.key: " ".join(f"{line.text} {line.note}".split()) for line in lines}


def _text_item_rows(items: dict[str, str], unchanged: Collection[str]) -> PrintedRows:
    rows: PrintedRows = {}
    for key, words in items.items():
        if words not in unchanged and (text := typed(words)):
            rows[key] = _scope_row(Text("Text item"), text)
    return rows


def _scope_row(label: Text, text: Text) -> PrintedRow:
    return PrintedRow("scope", label, {"value": Cell(text)}, if_missing=NOT_STATED)


def _promise_row(offer: Offer) -> PrintedRow:
    services = offer_facts(offer).services
    promised = [name for service, name in _PROMISES.items() if service in services]
    text = Text("{text:title}", text=join_with_and(promised)) if promised else NOT_STATED
    return _scope_row(Text("Work that we take on"), text)


def _exclusion_row(offer: Offer) -> PrintedRow:
    # The exclusions are the same in both views, and only the customer's can be refused for a missing selling price.
    source = DocumentSource(replace(offer, view="internal"), Formatter(ENGLISH, offer.currency), fonts.measure_label)
    _licences, *others = excluded_items(source)  # The licences have a row of their own.
    if offer.is_renewal_only:  # It prints no such list.
        others = []
    return PrintedRow("scope", NOT_INCLUDED, {str(text): Cell(text) for text in others})


def _licence_rows(offer: Offer) -> PrintedRows:
    """Return the estimate for the licences that the total omits."""
    design = offer.design
    rows: PrintedRows = {}
    if design.licences_to_buy:
        amount = Text("{amount:money} {currency}", amount=design.licences_to_buy_net, currency=offer.currency)
        cells = {"value": Cell(amount)}
        packs = [Text("{n} × {part}", n=line.quantity, part=line.text) for line in separate_licence_items(design)]
        if packs:
            quantities = tuple((line.part, line.quantity) for line in design.licences_to_buy)
            cells["packs"] = Cell(join_texts(packs, " · "), "detail", "value", figure=quantities)
        rows["estimate"] = PrintedRow("scope", LICENCES_TITLE, cells, if_missing=_NONE)
    return rows
