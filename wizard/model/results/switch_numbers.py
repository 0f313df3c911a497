"""The numbers by which the picture, the failure drill, the cabling and the handover name a cluster's switches."""

from __future__ import annotations

from wizard.model.labels.names import ENDPOINT_LABELS
from wizard.model.results.design import Design

_MACHINE_PREFIXES = ("node", "compute", "tie-breaker", "backup", "qdevice")


def switch_numbers(design: Design) -> dict[str, int]:
    """Return the number of each switch by its key, which counts only the switches of one model."""
    ends = [end for link in design.links for end in link.ends]
    ends += (run.end.device for run in (*design.cabling, *design.assumed_cabling))
    devices = (end for end in dict.fromkeys(ends) if end not in ENDPOINT_LABELS)
    keys = (device for device in devices if without_number(device) not in _MACHINE_PREFIXES)
    return {key: number for number, key in enumerate(keys, start=1)}


def without_number(key: str) -> str:
    """Return the model or role in a device's key."""
    part, _, number = key.rpartition("-")
    return part if part and number.isdigit() else key
