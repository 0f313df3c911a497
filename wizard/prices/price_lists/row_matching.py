"""Find the part that each row of a price list prices, or propose a class for it."""

from __future__ import annotations

import zlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from operator import itemgetter
from typing import Literal, NamedTuple, cast

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import PartQuestion, PriceRow, ProposedMatch, TakenPrice
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import BootDevice, Catalogue, Drive, Licence, Part, Platform, Price, Subscription
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text
from wizard.prices.currencies import comparison_factor, is_known_currency
from wizard.prices.parts.articles import (
    article_fields,
    is_different_product,
    normalise_name,
    product_name,
    row_key,
    supplier_fields,
    with_part_fields,
)
from wizard.prices.parts.field_labels import field_label
from wizard.prices.parts.new_parts import NEW_PART, NewParts
from wizard.prices.parts.part_sketches import PartSketch, parse_answers, sketch_of
from wizard.prices.parts.products import (
    can_stand_for_class,
    class_contradictions,
    part_id_from,
    product_fields,
    stated_fields,
    stated_server_maker,
)
from wizard.prices.price_lists.corrections import correct_server
from wizard.prices.price_lists.import_state import ImportState
from wizard.prices.price_lists.included import read_included
from wizard.prices.price_lists.report import describe_row_remark, with_assumed, with_row_remark
from wizard.prices.price_lists.row_prices import discounted_price, price_amounts, row_price, selling_price
from wizard.prices.price_lists.selection import compare_with_price_so_far, doubt_about_price, query_price
from wizard.prices.reading.part_descriptions import describe_part

MatchedBy = Literal["number", "alias", "class"]
"""A row names its part, the user has given it as the part's alias, or it is a product of the part's class."""
_NAME_RANK = 3


class RowMatch(NamedTuple):
    """A row and the part or class that it names, if any."""

    row: PriceRow
    part: Part | None
    by: MatchedBy = "number"


def known_names(catalogue: Catalogue, mapping: PriceMapping) -> dict[str, tuple[int, str]]:
    """Return the rank and part of each name, most reliable first: alias (newest first), number, then text."""
    names: dict[str, tuple[int, str]] = {}
    for part_id, part in catalogue.parts.items():
        texts = () if part.class_id else (part.name, f"{part.vendor} {part.name}")
        for rank, name in enumerate((part.number, part.ean, part_id, *texts)):
            if name:
                names.setdefault(normalise_name(name), (rank, part_id))
    aliases = enumerate(mapping.aliases.items(), start=1)
    return names | {
        normalise_name(alias): (-index, part_id) for index, (alias, part_id) in aliases if part_id in catalogue.parts
    }


def match_rows(state: ImportState, rows: Sequence[PriceRow]) -> list[RowMatch]:
    """Return each row with its part: the most reliable match first, and the products of a class by their price."""
    parts = state.catalogue.parts
    mapping = state.prices.mapping
    names = known_names(state.catalogue, mapping)
    accepted = {normalise_name(key): id for key, id in mapping.accepted.items()}

    def best_match(row: PriceRow) -> tuple[tuple[int, Decimal], RowMatch]:
        if row_key(row) in mapping.kinds and row_key(row) not in mapping.aliases:
            return (_NAME_RANK, ZERO), RowMatch(row, None)
        # A used product has the description of the new one.
        description = "" if row.used_mark else row.text
        keys = list(map(normalise_name, (row.part, row.supplier_number, row.ean, description)))
        rank, part_id = min(
            (names[name] for name in keys if name in names), key=itemgetter(0), default=(_NAME_RANK, "")
        )
        if rank < _NAME_RANK:
            return (rank, ZERO), RowMatch(row, parts[part_id], "alias" if rank < 0 else "number")
        part_id = next((accepted[name] for name in keys if name in accepted), part_id)
        part = state.matcher.classes.parts.get(part_id)
        price = (_usable_price(state, row, part) if part else None) or ZERO
        if row.currency not in (None, state.catalogue.currency):
            price = to_cents(Fraction(price) * comparison_factor(state.catalogue, row.currency, None))
        return (_NAME_RANK, price), RowMatch(row, part, "class")

    return [match for _, match in sorted(map(best_match, with_checkpoints(rows)), key=itemgetter(0))]


def propose_matches(
    state: ImportState, rows: Sequence[PriceRow]
) -> tuple[tuple[ProposedMatch, ...], tuple[PriceRow, ...]]:
    """Import the accepted new parts among the rows that name no part; return the proposals, and the other rows."""
    fitting: dict[str, list[PriceRow]] = {}
    classless = []
    for row in with_checkpoints(rows):
        if row.problem is not None:
            state.add_problem(row, "unreadable", row.problem)
        elif row_key(row) in state.prices.mapping.kinds:
            classless.append(row)
        elif (part := state.matcher.class_of_row(row)) is not None:
            fitting.setdefault(part.id, []).append(row)
        else:
            classless.append(row)
    proposals: list[ProposedMatch] = []
    for part_id, class_rows in fitting.items():
        proposals += _proposals_for(state, part_id, class_rows)
    unmatched = []
    new_parts = NewParts(state.catalogue, state.prices.mapping, with_checkpoints(classless))
    accepted = {normalise_name(key) for key, id in state.prices.mapping.accepted.items() if id == NEW_PART}
    for row in with_checkpoints(sorted(classless, key=lambda row: row.number)):
        sketch = new_parts.described(row)
        if sketch is None or (sketch.errors() and not new_parts.could_be_used(row)):
            unmatched.append(row)
            state.add_problem(row, "unknown-part", _describe_unmatched(row, is_part=sketch is not None))
        elif _is_complete(state, row, sketch, new_parts):
            proposals += _add_new_part(state, row, new_parts, is_accepted=normalise_name(row_key(row)) in accepted)
    return tuple(sorted(proposals, key=lambda proposal: proposal.row.number)), tuple(unmatched)


def _describe_unmatched(row: PriceRow, *, is_part: bool) -> Text:
    message = Text("the catalogue has no part “{part}”", part=row_key(row))
    if describe_part(row.text, row.maker).is_configured:
        message = Text("a server with a processor or memory; load it as a supplier’s quote")
    elif is_part:
        message = Text("no server of the catalogue or the list takes “{part}”", part=row_key(row))
    return Text("{words} ({text})", words=message, text=row.text) if row.part and row.text else message


def _is_complete(state: ImportState, row: PriceRow, described: PartSketch, new_parts: NewParts) -> bool:
    """Record the questions about a new part, and return whether the user's answers complete it."""
    if not (asked := described.missing) and row_key(row) not in state.prices.mapping.part_data:
        return True
    completed = new_parts.completed(row)
    errors = completed.errors()
    state.take_for_sketch(row, completed)
    state.questions.append(PartQuestion(row, tuple(dict.fromkeys((*asked, *errors)))))
    if errors:
        names = join_texts(field_label(name, described.model) for name in errors)
        state.add_problem(row, "incomplete", Text("a new part; to be entered: {fields}", fields=names))
    return not errors


def _add_new_part(
    state: ImportState, row: PriceRow, new_parts: NewParts, *, is_accepted: bool
) -> Iterator[ProposedMatch]:
    """Import an accepted row as a part without a class, or else yield its proposal."""
    part = new_parts.part(row, state.products)
    if not is_accepted:
        state.take_for(row, part)
        price = _usable_price(state, row, part)
        doubt = _doubt_about(state, row, part, price)
        if doubt is None and isinstance(part, Licence) and new_parts.has_rival(part):
            doubt = Text("one of several licences of this edition; import the one that you sell")
        remark = doubt or compare_with_price_so_far(part, row, state.catalogue)
        reason = remark or with_assumed(Text("a new part"), part.assumed)
        state.add_problem(row, "proposed", with_row_remark(reason, row))
        yield ProposedMatch(row, NEW_PART, doubt is None, remark is not None)
        return
    if (twin := state.aliases.get(row_key(row))) is not None:
        import_row(state, row, state.products.get(twin) or part, "number")
        return
    state.products[part.id] = part
    import_row(state, row, part, "number")
    if part.id in state.new_prices:
        state.new_lists[part.id] = new_parts.completed(row).group
        state.aliases[row_key(row)] = part.id
    else:
        del state.products[part.id]


def _doubt_about(state: ImportState, row: PriceRow, part: Part, price: Decimal | None) -> Text | None:
    """Return why a new part is not accepted without a look."""
    if price is None:
        asked = row.purchase_net or row.selling_net or row.list_net
        return (asked and query_price(part, row, asked, state.catalogue)) or Text("no usable price")
    # An SSD for data is asked for its power-loss protection instead, and mirror kits are only made for servers.
    is_hard_disk = isinstance(part, Drive) and part.kind == "hdd"
    is_boot_drive = isinstance(part, BootDevice) and not part.mirrored
    if (is_hard_disk or is_boot_drive) and describe_part(row.text, row.maker).duty is None:
        return Text("a new part; check that it is made for servers")
    return None


def _usable_price(state: ImportState, row: PriceRow, part: Part) -> Decimal | None:
    """Return a row's selling price if it can be imported without a question."""
    purchase = discounted_price(row) if row.purchase_net is None else row.purchase_net
    price = selling_price(state.prices.mapping, row, purchase, part)
    is_usable = price and is_known_currency(row, state.prices, state.catalogue)
    return price if price and is_usable and not query_price(part, row, price, state.catalogue) else None


def _proposals_for(state: ImportState, part_id: str, rows: Sequence[PriceRow]) -> Iterator[ProposedMatch]:
    """Yield the proposals for a class. A row without a usable price, or with a query, starts unticked."""
    part = state.matcher.classes.parts[part_id]
    for row in rows:
        if isinstance(part, Platform):
            product = with_part_fields(part, **stated_fields(part, row, narrows_slots=True))
            state.take_for(row, _with_answers(state, row, product))
        else:
            state.take_for(row, part)
        reason = Text("proposed for {id}: {text}", id=part_id, text=row.text)
        if (doubt := doubt_about_price(part, row, state.catalogue)) is not None:
            reason = join_texts((doubt, reason), "; ")
        state.add_problem(row, "proposed", with_row_remark(reason, row))
        yield ProposedMatch(row, part_id, _usable_price(state, row, part) is not None)


def _with_answers(state: ImportState, row: PriceRow, server: Part) -> Part:
    """Return a server with the data that the user has entered for its row, such as its roles and bays."""
    answers = state.prices.mapping.part_data.get(row_key(row))
    if not answers:
        return server
    sketch = sketch_of(server, "platforms").with_answers(parse_answers(Platform, answers, row_key(row)))
    for name, error in sketch.errors().items():
        if name in answers:
            raise InputFault(Text("{part}: {fault}", part=f"{row_key(row)}.{name}", fault=error))
    changes = {name: sketch.values[name] for name in (*answers, "assumed", "entered") if name in sketch.values}
    return with_part_fields(server, sold_as=server.sold_as or product_name(row), **changes)


def import_row(state: ImportState, row: PriceRow, part: Part, by: MatchedBy) -> None:
    """Import a row's price for its part, or record why not."""
    is_checked = by != "number" and row_key(row) not in state.prices.mapping.overruled
    if by == "alias" and isinstance(part, Platform):
        # The seller may have changed the bays of this very product, which then no longer fit its description.
        is_same_product = bool(part.number) and part.number == row.maker_number
        is_checked = is_checked and not is_same_product and "bays" not in part.entered
    if row.problem is not None:
        state.add_problem(row, "unreadable", row.problem)
    elif is_checked and (differences := class_contradictions(part, row)):
        message = Text("cannot stand for {id}: {differences}", id=part.id, differences=join_texts(differences, "; "))
        state.add_problem(row, "refused", message)
    elif not is_known_currency(row, state.prices, state.catalogue):
        state.add_problem(row, "currency", Text("“{code}” is not a known currency", code=(row.currency or "")[:20]))
    elif (price := row_price(state, row, part)) is not None:
        query = query_price(part, row, price.net, state.catalogue)
        confirmed = map(normalise_name, state.prices.mapping.confirmed)
        if query is not None and normalise_name(row_key(row)) not in confirmed:
            state.take_for(row, part)
            state.add_problem(row, "queried", Text("{query}; confirm the row to import it", query=query))
            return
        if row.used_mark and row.used_mark not in part.full_name:  # An alias must not give its price to a new part.
            part = state.matcher.classes.parts.get(part.class_id, part)
            by = "class"
        is_taken = _take_price(state, row, _part_of(state, row, part) if by == "class" else part, price)
        if is_taken and query is None and (remark := compare_with_price_so_far(part, row, state.catalogue)) is not None:
            state.add_problem(row, "contradiction", remark, taken=True)
        if is_taken and (limit := describe_row_remark(row)) is not None:
            state.add_problem(row, "contradiction", limit, taken=True)


def _part_of(state: ImportState, row: PriceRow, of_class: Part) -> Part:
    """Return the part that a product of a class prices. The first that has all of the class's data takes its place."""
    key = row_key(row)
    if state.aliases.get(key) == of_class.id and not row.used_mark:
        return of_class
    digest = f"{zlib.crc32(key.encode()):08x}"
    public = row.maker_number or row.ean
    part_id = f"{of_class.id}-{part_id_from(public) if public else digest}"  # customers see ids, but no supplier
    if (other := state.products.get(part_id) or state.catalogue.parts.get(part_id)) is not None:
        if not is_different_product(other, row):
            return other
        part_id += f"-{digest}"
    is_other_product = of_class.number or of_class.ean or of_class.sold_as not in ("", product_name(row))
    is_open = not (is_other_product or of_class.id in state.new_prices or row.used_mark)
    if isinstance(of_class, Subscription) or (is_open and can_stand_for_class(of_class, row)):
        state.aliases[key] = of_class.id
        return of_class
    return state.products.setdefault(part_id, with_part_fields(of_class, **product_fields(of_class, row, part_id)))


def _price_change(state: ImportState, row: PriceRow, part: Part, price: Price) -> TakenPrice:
    before, after = map(state.catalogue.currency_of, (part.price, price))
    currencies = (before, after) if part.price.currency or price.currency else None
    return TakenPrice(row.number, row_key(row), part.id, part.price.net, price.net, currencies=currencies)


def _take_price(state: ImportState, row: PriceRow, part: Part, price: Price) -> bool:
    """Give a part a row's price and article, unless an earlier row did; return whether it was taken."""
    if (before := state.new_prices.get(part.id)) is not None:
        message = Text("is listed twice with the same price")
        if price_amounts(before) != price_amounts(price):
            first_row = next(str(entry.row) for entry in state.rows if entry.id == part.id)
            message = Text("is listed twice with different prices; row {row} was used", row=first_row)
        state.add_problem(row, "duplicate", message)
        return False
    is_new = part.id in state.products
    is_different = is_different_product(part, row)
    fields = {} if is_new else _changed_fields(state, row, part)
    if is_new:
        state.products[part.id] = with_part_fields(part, **supplier_fields(part, row))
    else:
        fields |= supplier_fields(part, row)
    state.new_prices[part.id] = price
    state.articles[part.id] = fields
    assumed = part.assumed if is_new else cast("tuple[str, ...]", fields.get("assumed", ()))
    state.rows.append(replace(_price_change(state, row, part, price), is_new=is_new, assumed=assumed))
    if row.part != part.id and not part.class_id:
        _price_cables_of_same_name(state, row, part, price)
    if is_different:
        message = Text("replaces product {number}: re-enter what is included with it", number=part.number or part.ean)
        state.add_problem(row, "contradiction", message, taken=True)
    if isinstance(part, Platform):
        _take_server(state, row, part)
    else:
        state.take_for(row, part)
    return True


def _changed_fields(state: ImportState, row: PriceRow, part: Part) -> dict[str, object]:
    """Return what a row changes in a part of the catalogue. What the seller has entered for this product stays."""
    fields = article_fields(part, row)
    is_different = is_different_product(part, row)
    # An earlier list has described such a part, and the user may have corrected it since.
    is_described = part.class_id or part.server_maker or part.assumed
    if is_different or not is_described:
        fields |= stated_fields(part, row, narrows_slots=False)
    elif isinstance(part, Platform):
        # A later list may add or change the manufacturer; one that states none leaves it.
        fields["server_maker"] = stated_server_maker(part, row) or part.server_maker
    if is_different:
        return fields | {"entered": ()}
    if isinstance(part, Platform):
        fields.pop("bays", None)
        correction = correct_server(state, row, part)
        if "assumed" in fields:
            correction.pop("assumed", None)
        fields |= correction
    if "assumed" in fields:
        assumed = cast("tuple[str, ...]", fields["assumed"])
        fields["assumed"] = tuple(name for name in assumed if name not in part.entered)
    return {name: value for name, value in fields.items() if name not in part.entered}


def _take_server(state: ImportState, row: PriceRow, part: Platform) -> None:
    """Give a server the user's data, and what its row includes, so that it is not charged again."""
    fields = state.articles[part.id]
    listed = cast("Platform", with_part_fields(state.products.get(part.id, part), **fields))
    included = read_included(listed, row.text)
    stated = {"includes": included.accessories, "supply_watts": included.supply_watts, "warranty": included.warranty}
    stated = {name: value for name, value in stated.items() if name not in listed.entered}
    server = _with_answers(state, row, with_part_fields(listed, **stated))
    state.take_for(row, server)
    if part.id in state.products:
        state.products[part.id] = server
    else:
        fields.update((name, value) for name, value in server if value != getattr(listed, name))
    if included.remarks:
        state.add_problem(row, "contradiction", join_texts(included.remarks, "; "), taken=True)


def _price_cables_of_same_name(state: ImportState, row: PriceRow, part: Part, price: Price) -> None:
    """Give a product's price to the other cables of its name: the catalogue lists one cable for each speed."""
    for cable in (cable for cable in state.catalogue.cables if cable.name == part.name and not cable.class_id):
        if cable.id not in state.new_prices and cable.number in ("", part.number):
            state.new_prices[cable.id] = price
            state.articles[cable.id] = article_fields(cable, row)
            state.rows.append(_price_change(state, row, cable, price))
