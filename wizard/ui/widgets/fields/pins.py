"""Fields that pin design choices, shared by all pages that offer them."""

from __future__ import annotations

from typing import Final

from wizard.engine.explore.part_feasibility import PartKind
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.pin_names import DRIVE_KIND_LABELS
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberCodec, SizeCodec
from wizard.ui.widgets.fields.form import ChoiceField, FieldOption, FormField, LineField
from wizard.ui.widgets.fields.part_field import PartField

TOPOLOGY_OPTIONS: Final[tuple[FieldOption, ...]] = ((None, Text("the cheapest that fits")), *TOPOLOGY_LABELS.items())
_PART_LABELS: Final[dict[PartKind, Text]] = {
    "platform": Text("Server"),
    "cpu": Text("Processor"),
    "drive": Text("Drive"),
}
_NUMBER_LABELS: Final = {
    "nodes_per_site": Text("Exact nodes per site"),
    "copies": Text("Replicas"),
    "sockets": Text("Processors per node"),
    "drives_per_node": Text("Data drives per node"),
    "vm_gbps": Text("VM network in Gbit/s"),
    "storage_gbps": Text("Storage network in Gbit/s"),
}
_CATALOGUE_CHOICE_LABELS: Final = {
    "vendor": Text("Server manufacturer"),
    "switch": Text("Switch"),
    "backup_platform": Text("Backup server"),
    "backup_drive": Text("Backup drive"),
}
_AUTOMATIC: Final[FieldOption] = (None, Text("cheapest option"))


def create_pin_fields(session: Session) -> list[FormField]:
    """Create a field for each hardware pin except the topology."""
    automatic, names = tr("cheapest option"), session.services.part_names()
    fields: list[FormField] = [PartField(session, kind, name) for kind, name in _PART_LABELS.items()]
    for pin, name in _NUMBER_LABELS.items():
        fields.append(LineField(session, f"preferences.{pin}", name, NumberCodec(whole=True), placeholder=automatic))
    fields += [
        LineField(
            session,
            "preferences.memory_per_node",
            Text("Memory per node"),
            SizeCodec(binary=True, default_unit="GiB"),
            placeholder=automatic,
        ),
        ChoiceField(session, "preferences.drive_kind", Text("Drive type"), (_AUTOMATIC, *DRIVE_KIND_LABELS.items())),
    ]
    for pin, name in _CATALOGUE_CHOICE_LABELS.items():
        options = ((value, Text("{text}", text=label)) for value, label in names.get(pin, {}).items())
        fields.append(ChoiceField(session, f"preferences.{pin}", name, (_AUTOMATIC, *options)))
    return fields
