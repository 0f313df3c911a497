"""Name the entered prices and costs that a change of hardware would give up."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.labels.names import join_with_and
from wizard.model.parts.catalogue import Adapter, Array, Cpu, Drive, Gpu, MemoryModule, Part, Platform, Switch
from wizard.model.results.bill import BillLine, ServerRole
from wizard.model.results.design import Design
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.selling_price import NO_EDIT, line_edits
from wizard.model.values.text import Text

_PART_NAMES: Final[dict[type[Part], Text]] = {
    Platform: Text("chassis"),
    Array: Text("chassis"),
    Cpu: Text("processors"),
    MemoryModule: Text("memory"),
    Drive: Text("drives"),
    Adapter: Text("network cards"),
    Gpu: Text("graphics cards"),
}
"""Cables, subscriptions and small parts follow these, and would only lengthen the sentence."""
_WHOLE_MACHINES: Final[dict[ServerRole, Text]] = {
    "compute": Text("the nodes as a whole"),
    "tie-breaker": Text("the witness server as a whole"),
    "backup": Text("the backup servers as a whole"),
}
_PARTS_OF_MACHINES: Final[dict[ServerRole, Text]] = {
    "compute": Text("the nodes’ {parts}"),
    "tie-breaker": Text("the witness server’s {parts}"),
    "backup": Text("the backup servers’ {parts}"),
    "storage": Text("the storage system’s {parts}"),
}


def describe_lost_prices(terms: OfferTerms, before: Design, after: Design) -> Text | None:
    """Say which of the prices that are entered for one design do not apply to another; None if all do."""
    if not has_entered_prices(terms):
        return None
    still_priced = {(line.group, line.part) for line in priced_lines(terms, after.bill)}
    lost = [line for line in priced_lines(terms, before.bill) if (line.group, line.part) not in still_priced]
    names = list(_names_of(lost, terms, before))
    if not names:
        return None
    # Each name can be a list of its own, so “for” is repeated.
    listed = names[0]
    for name in names[1:]:
        listed = Text("{first}, and for {last}", first=listed, last=name)
    return Text("This gives up your prices for {what}.", what=listed)


def has_entered_prices(terms: OfferTerms) -> bool:
    """Return whether an offer has a price or cost of its own for any server or part."""
    return bool(terms.server_prices) or any(edit.has_price for edit in terms.edits)


def whole_server_models(terms: OfferTerms) -> set[tuple[str, str]]:
    """Return the heading and model of each server that has one price for all its parts."""
    return {(price.group, price.model) for price in terms.server_prices if price.rows}


def main_kind(part: Part | None) -> type[Part] | None:
    """Return the kind of a part whose price is worth a remark; None for a cable, a subscription or a small part."""
    kinds: list[type[Part]] = [*_PART_NAMES, Switch]
    return next((kind for kind in kinds if isinstance(part, kind)), None)


def priced_lines(terms: OfferTerms, bill: Sequence[BillLine]) -> Iterator[BillLine]:
    """Yield the lines with an entered price or cost. A chassis stands for a server that is priced as a whole."""
    edits = line_edits(bill, terms)
    whole = whole_server_models(terms)
    for key, line in zip(line_keys(bill), bill, strict=True):
        if edits.get(key, NO_EDIT).has_price or (line.group, line.part) in whole:
            yield line


def _names_of(lost: Sequence[BillLine], terms: OfferTerms, design: Design) -> Iterator[Text]:
    parts = design.configuration.parts()
    whole = whole_server_models(terms)
    for role, parts_text in _PARTS_OF_MACHINES.items():
        lines = [line for line in lost if line.server is not None and line.server.role == role]
        if role in _WHOLE_MACHINES and any((line.group, line.part) in whole for line in lines):
            yield _WHOLE_MACHINES[role]
            continue
        lost_parts = [parts.get(line.part) for line in lines]
        kinds = [name for kind, name in _PART_NAMES.items() if any(isinstance(part, kind) for part in lost_parts)]
        if kinds:
            yield parts_text.filled(parts=join_with_and(kinds))
    if any(isinstance(parts.get(line.part), Switch) for line in lost):
        yield Text("the switches")
