"""Keep what was typed in an offer in the catalogue, for later offers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Any

from wizard.flow.offer.grid import GridRow, all_rows, grid_rows
from wizard.flow.offer.positions import position_terms
from wizard.flow.prices.edits import edit_part
from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.sales.offer import Offer
from wizard.model.values.money import to_cents
from wizard.model.values.text import Language


def typed_fields(offer: Offer, catalogue: Catalogue) -> dict[str, dict[str, Any]]:
    """Return what an internal offer states differently from the catalogue, by part. A part's first item counts."""
    typed: dict[str, dict[str, Any]] = {}
    for row in all_rows(grid_rows(offer)):
        line = row.line
        if row.block is None and line.priced and line.kind != "lump-sum" and line.part in catalogue.parts:
            terms = position_terms(offer.project, line)
            assert isinstance(terms, SizedEdit)
            part = catalogue.parts[line.part]
            if fields := dict(_stated_fields(row, terms, part, offer)):
                typed.setdefault(part.id, fields)
    return {id: fields for id, fields in typed.items() if _differs(catalogue.parts[id], fields, catalogue)}


def _stated_fields(row: GridRow, terms: SizedEdit, part: Part, offer: Offer) -> Iterator[tuple[str, Any]]:
    rate = offer.exchange.rate if offer.exchange else Decimal(1)
    # A cost alone would turn the example's selling price into the vendor's.
    if row.price and row.price > 0 and terms.has_price and not row.is_example:
        yield "net", to_cents(row.price / rate)
        if terms.purchase_net is not None and terms.purchase_net >= 0:
            yield "purchase_net", to_cents(terms.purchase_net / rate)
    if terms.number.strip():
        yield "number", terms.number.strip()
        if terms.text and terms.text.strip():
            yield "sold_as", terms.text.strip()
    if terms.includes:
        yield "includes", tuple(dict.fromkeys((*part.includes, *terms.includes)))


def _differs(part: Part, fields: dict[str, Any], catalogue: Catalogue) -> bool:
    is_example = catalogue.indicative or not part.price.is_own
    return ("net" in fields and is_example) or any(
        getattr(part.price if name.endswith("net") else part, name) != value for name, value in fields.items()
    )


def with_typed_fields(catalogue: Catalogue, offer: Offer, on: date, language: Language) -> Catalogue:
    """Return the catalogue with the prices, costs, products and accessories that were typed in an internal offer.

    Raises
    ------
    InputFault
        If an amount cannot be a catalogue price.
    """
    for part_id, fields in typed_fields(offer, catalogue).items():
        for name, value in fields.items():
            catalogue = edit_part(catalogue, part_id, name, value, on, language)
    return catalogue
