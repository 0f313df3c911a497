"""Fields that pin design choices, shared by all pages that offer them."""

from __future__ import annotations

from typing import Final

from wizard.engine.explore.fitting import PartKind
from wizard.model.names import TOPOLOGIES
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberEntry
from wizard.ui.widgets.fields.form import Field, LineField, Option
from wizard.ui.widgets.fields.part_field import PartField

TOPOLOGY_OPTIONS: Final[tuple[Option, ...]] = ((None, Text("the cheapest that fits")), *TOPOLOGIES.items())
_PARTS: Final[dict[PartKind, Text]] = {"platform": Text("Server"), "cpu": Text("Processor"), "drive": Text("Drive")}


def part_fields(session: Session) -> list[Field]:
    """Create the fields that pin the server, processor, drive, node count and number of copies."""
    whole = NumberEntry(whole=True)
    fields: list[Field] = [PartField(session, kind, name) for kind, name in _PARTS.items()]
    for path, name in (
        ("preferences.nodes_per_site", Text("Exact nodes per site")),
        ("preferences.copies", Text("Replicas")),
    ):
        fields.append(LineField(session, path, name, whole, empty=tr("cheapest option")))
    return fields
