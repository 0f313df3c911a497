"""Bring corrections of the bundled servers into a user's catalogue, which holds a copy of each.

``resources/earlier_server_data.json`` lists, by server and field, the other values that earlier releases bundled.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from wizard.assets import AssetKind, asset_folder
from wizard.model.parts.catalogue import Catalogue, Platform

_WORDING_FIELDS: Final = ("name", "short_name", "note", "example")


def with_corrected_servers(catalogue: Catalogue, bundled: Catalogue) -> Catalogue:
    """Return a catalogue in which each server value that is still as an earlier release bundled it is today's.

    This happens once, so a seller who then enters an earlier value again keeps it.
    """
    if catalogue.server_data_version >= bundled.server_data_version:
        return catalogue
    servers = []
    for server in catalogue.platforms:
        model = bundled.parts.get(server.class_id or server.id)
        servers.append(_corrected(server, model) if isinstance(model, Platform) else server)
    return catalogue.replaced({"platforms": tuple(servers)}, server_data_version=bundled.server_data_version)


def _corrected(server: Platform, model: Platform) -> Platform:
    earlier = _earlier_data().get(model.id, {})
    changes = {field: getattr(model, field) for field in earlier if _is_unedited(server, field, earlier[field])}
    # The bundled words describe neither a supplier's product nor bays that the seller entered.
    if server.class_id or changes.get("bays", server.bays) != model.bays:
        changes = {field: value for field, value in changes.items() if field not in _WORDING_FIELDS}
    corrected = Platform.model_validate(dict(server) | changes)
    return corrected.model_copy(update={"estimated": model.estimates_kept_by(corrected)})


def _is_unedited(server: Platform, field: str, earlier_values: list[Any]) -> bool:
    if field in server.entered:
        return False
    for value in earlier_values:
        earlier = Platform.model_validate(dict(server) | {field: value})
        if getattr(earlier, field) == getattr(server, field):
            return True
    return False


@cache
def _earlier_data() -> Mapping[str, Mapping[str, list[Any]]]:
    path = asset_folder(AssetKind.RESOURCES) / "earlier_server_data.json"
    data: dict[str, dict[str, list[Any]]] = json.loads(path.read_bytes())
    return data
