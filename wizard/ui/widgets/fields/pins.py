"""Fields that pin design choices, shared by all pages that offer them."""

from __future__ import annotations

from typing import Final

from wizard.engine.explore.part_feasibility import PartKind
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.fields.form import FieldOption, FormField, LineField
from wizard.ui.widgets.fields.part_field import PartField

TOPOLOGY_OPTIONS: Final[tuple[FieldOption, ...]] = ((None, Text("the cheapest that fits")), *TOPOLOGY_LABELS.items())
_PART_LABELS: Final[dict[PartKind, Text]] = {
    "platform": Text("Server"),
    "cpu": Text("Processor"),
    "drive": Text("Drive"),
}


def create_pin_fields(session: Session) -> list[FormField]:
    """Create the fields that pin the server, processor, drive, node count and number of copies."""
    integer_entry = NumberCodec(whole=True)
    fields: list[FormField] = [PartField(session, kind, name) for kind, name in _PART_LABELS.items()]
    for path, name in (
        ("preferences.nodes_per_site", Text("Exact nodes per site")),
        ("preferences.copies", Text("Replicas")),
    ):
        fields.append(LineField(session, path, name, integer_entry, placeholder=tr("cheapest option")))
    return fields
