"""Name the parts with an entered price that a later change has replaced."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from wizard.model.inputs.offer_terms import OfferTerms, SizedEdit
from wizard.model.labels.names import join_texts, short_part_name
from wizard.model.parts.catalogue import Part
from wizard.model.results.design import Design
from wizard.model.results.line_keys import split_key
from wizard.model.sales.lost_prices import main_kind, priced_lines, whole_server_models
from wizard.model.values.text import Text

_MAX_NAMED: Final = 2


def describe_replaced_parts(
    terms: OfferTerms,
    design: Design,
    catalogue_parts: Mapping[str, Part],
    *,
    shows_costs: bool,
    lost: Sequence[Part] = (),
) -> Text | None:
    """Name each priced part that has given way to one without an entered price, with the amount that is lost.

    ``lost`` adds the replaced parts that have no amount of their own, because their server was priced as a whole.
    """
    names = []
    named = set()
    for part, edit in _replaced_parts(terms, design, catalogue_parts):
        names.append(_with_amount(_name_of(part), edit, shows_costs=shows_costs))
        named.add(part.id)
    names += [_name_of(part) for part in lost if part.id not in named]
    if not names:
        return None
    if len(names) == 1:
        return Text("A part that you have priced was replaced: {part}.", part=names[0])
    listed = join_texts(names[:_MAX_NAMED], "; ")
    if len(names) > _MAX_NAMED:
        listed = Text("{text} and {n} more", text=listed, n=len(names) - _MAX_NAMED)
    return Text("Parts that you have priced were replaced: {parts}.", parts=listed)


def _replaced_parts(
    terms: OfferTerms, design: Design, catalogue_parts: Mapping[str, Part]
) -> Iterator[tuple[Part, SizedEdit]]:
    sold = {(line.group, line.part) for line in design.bill}
    unused = {split_key(edit.key): edit for edit in terms.edits if edit.has_price and split_key(edit.key) not in sold}
    if not unused:
        return
    priced = {(line.group, line.part) for line in priced_lines(terms, design.bill)}
    priced_as_whole = {heading for heading, _ in whole_server_models(terms) & sold}
    parts = design.configuration.parts()
    unpriced_kinds = {(heading, main_kind(parts.get(part))) for heading, part in sold - priced}
    for (heading, part_id), edit in unused.items():
        part = catalogue_parts.get(part_id)
        kind = main_kind(part)
        if part is None or kind is None or heading in priced_as_whole:
            continue
        if (heading, kind) in unpriced_kinds:
            yield part, edit


def _name_of(part: Part) -> Text:
    return Text("{name:part}", name=short_part_name(part, with_vendor=True))


def _with_amount(name: Text, edit: SizedEdit, *, shows_costs: bool) -> Text:
    if edit.purchase_net is not None and shows_costs:
        return Text("{name} (your cost: {amount:number} each)", name=name, amount=edit.purchase_net)
    price = edit.list_net if edit.unit_net is None else edit.unit_net
    if price is not None:
        return Text("{name} (your price: {amount:number} each)", name=name, amount=price)
    return name
