"""What the user changed by hand, apart from the hardware that resulted."""

from __future__ import annotations

from operator import not_
from typing import Annotated, Final, Literal

from pydantic import Field, StrictInt, model_validator

from wizard.model.inputs.design_parts import DesignPart, part_of_pin
from wizard.model.inputs.pins import Pins
from wizard.model.parts.topology import UNNAMED_CLUSTER, cluster_key
from wizard.model.values.faults import InputFault
from wizard.model.values.input_model import InputModel, Name
from wizard.model.values.text import Text

Subject = Literal[
    "storage",
    "topology",
    "nodes",
    "platform",
    "cpu",
    "sockets",
    "cores",
    "memory_per_node",
    "gpu",
    "drive",
    "drive_kind",
    "capacity",
    "array_capacity",
    "copies",
    "erasure",
    "vm_gbps",
    "storage_gbps",
    "switch",
    "single_drive",
]
AMOUNTS: Final = frozenset(
    ("nodes", "sockets", "cores", "memory_per_node", "capacity", "array_capacity", "copies", "vm_gbps", "storage_gbps")
)


class HandChange(InputModel):
    """One property of a cluster that the user changed by hand. The program writes it."""

    subject: Subject
    """The property, mostly named like its pin.

    ``nodes`` counts those of all rooms. ``cores`` and ``capacity`` (raw bytes) are per node, and ``array_capacity`` is
    the raw bytes of a storage system. ``storage`` is a topology, of which only the kind of storage has to stay.
    """
    value: Annotated[StrictInt, Field(ge=1)] | Name
    """What the user chose. An amount below ``sized`` means "at most", and any other "at least"."""
    sized: StrictInt | Name | None = Field(default=None, exclude_if=not_)
    """The value before the first change. Unset if the change was taken from fixed hardware that had no record."""
    site: Name | None = Field(default=None, exclude_if=not_)
    """The site of the cluster. Unset for the main site, whatever it is called."""
    cluster: Name | None = Field(default=None, exclude_if=not_)
    """The name of a further cluster at its site."""

    @model_validator(mode="after")
    def _require_value_of_subject(self) -> HandChange:
        if isinstance(self.value, int) != (self.subject in AMOUNTS):
            raise InputFault(Text("the value does not suit the subject"))
        pin = "topology" if self.subject == "storage" else self.subject
        if pin in Pins.model_fields:
            Pins.model_validate({pin: self.value})
        return self

    @property
    def is_taken_back(self) -> bool:
        """Whether the property has its first value again. The record then only shows that nothing else was changed."""
        return self.value == self.sized

    @property
    def is_maximum(self) -> bool:
        """Whether an amount was lowered."""
        return isinstance(self.value, int) and isinstance(self.sized, int) and self.value < self.sized

    def part(self, main_cluster: str) -> DesignPart:
        """Return the part of the design that was changed, with its cluster named."""
        main_site = "" if main_cluster == UNNAMED_CLUSTER else main_cluster
        return part_of_pin(self.subject, cluster_key(self.site or main_site, self.cluster))


HandChanges = Annotated[tuple[HandChange, ...], Field(max_length=20_000)]
