"""Correct the servers that an earlier import has misread, without touching what the seller has set by hand.

A part lists those fields in ``entered``, but catalogues up to release 0.12.0 have no such record. An import therefore
replaces only a value that is still that of the bundled server from which it was copied.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from wizard.model.imported.price_list import PriceRow
from wizard.model.parts.article import ACCESSORY_LABELS
from wizard.model.parts.catalogue import Platform, ServerAccessory
from wizard.model.values.text import Text
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.parts.articles import normalise_name, product_name, repeats_name, row_key
from wizard.prices.parts.new_parts import NEW_PART
from wizard.prices.parts.servers import (
    bays_of_product,
    count_bays,
    describe_server,
    main_role,
    roles_from_bays,
    variants_of_model,
)
from wizard.prices.price_lists.import_state import ImportState
from wizard.prices.reading.part_descriptions import describe_part


def remove_misread_accessories(state: ImportState) -> bool:
    """Replace the accessories whose rows describe servers with those servers; return whether there was one."""
    mapping = state.prices.mapping
    stored: dict[str, ServerAccessory] = {}
    for part in state.catalogue.accessories:
        if part.class_id and not part.entered:
            stored |= {normalise_name(name): part for name in (part.number, part.sold_as) if name}
    if not stored:
        return False
    removed = set()
    accepted = dict(mapping.accepted)
    for row in state.prices.rows:
        accessory = stored.get(normalise_name(row.maker_number or product_name(row)))
        if accessory is None or row_key(row) in mapping.overruled:
            continue
        if describe_part(row.text, row.maker).kind != "server":
            continue
        removed.add(accessory.id)
        if accepted.get(row_key(row)) == accessory.class_id:
            server = state.matcher.class_of_row(row)
            accepted[row_key(row)] = server.id if server else NEW_PART
        text = Text("corrected: an earlier import took this server for an accessory ({kind}), which is now removed")
        state.add_problem(row, "corrected", text.filled(kind=ACCESSORY_LABELS[accessory.kind]), taken=True)
    if removed:
        remaining = tuple(part for part in state.catalogue.accessories if part.id not in removed)
        state.catalogue = state.catalogue.replaced({"accessories": remaining})
        state.prices = replace(state.prices, mapping=mapping.model_copy(update={"accepted": accepted}))
    return bool(removed)


def correct_server(state: ImportState, row: PriceRow, server: Platform) -> dict[str, Any]:
    """Return the bays and roles that a row changes in a server of the catalogue, and report the change."""
    described = describe_part(row.text, row.maker)
    is_exported = server.id in bundled_catalogue().parts and repeats_name(server, row)
    if described.kind != "server" or is_exported:
        return {}
    fields = _corrected_bays(state, row, server)
    bays = [dict(bay) for bay in fields.get("bays", server.bays)]
    copied_roles = [variant.roles for variant in variants_of_model(described.words, bundled_catalogue())]
    is_copied = server.roles in copied_roles and "roles" not in server.entered
    if is_copied and bays and main_role(bays) not in server.roles:
        fields["roles"] = roles_from_bays({**dict(server), "bays": bays})
    if "bays" not in fields and "roles" not in fields:
        return fields
    # The short name describes the bays of the bundled server, and a bill prints the product's name instead.
    fields["sold_as"] = server.sold_as or product_name(row)
    if server.price.is_own and not state.catalogue.indicative:
        text = Text(
            "corrected from “{before}” to “{after}”",
            before=describe_server(server.roles, [dict(bay) for bay in server.bays]),
            after=describe_server(fields.get("roles", server.roles), bays),
        )
        state.add_problem(row, "corrected", text, taken=True)
    return fields


def _corrected_bays(state: ImportState, row: PriceRow, server: Platform) -> dict[str, Any]:
    if "bays" in server.entered or "bays" in state.prices.mapping.part_data.get(row_key(row), {}):
        return {}
    bays, is_stated = bays_of_product(server, row.text)
    assumed = tuple(name for name in server.assumed if name != "bays")
    example = bundled_catalogue().parts.get(server.class_id or server.id)
    is_copied = isinstance(example, Platform) and count_bays(example.bays) == count_bays(server.bays)
    if not is_copied and "bays" not in server.assumed:
        if is_stated and bays != server.bays:
            text = Text(
                "the row states “{theirs}”, but the catalogue keeps “{ours}”, which you may have entered",
                theirs=describe_server(server.roles, [dict(bay) for bay in bays]),
                ours=describe_server(server.roles, [dict(bay) for bay in server.bays]),
            )
            state.add_problem(row, "contradiction", text, taken=True)
        return {}
    if bays == server.bays:
        return {"assumed": assumed} if is_stated and "bays" in server.assumed else {}
    return {"bays": bays, "assumed": assumed if is_stated else (*assumed, "bays")}
