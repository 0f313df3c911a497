"""Say why data that hard disks would suit is stored on flash."""

from __future__ import annotations

from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.storage_media import classify_by_medium
from wizard.model.labels.names import abbreviate_vm_groups
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.design_reasons import DesignReason, ReasonCause
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text


def flash_reason(design: Design, answers: Answers, rules: Rulebook, *, is_searched: bool) -> DesignReason | None:
    """Return why a cluster has no hard disks although some of its VMs may use them; None if that is not the case."""
    storage = design.storage
    if storage.has_hard_disks or design.uses_owned_storage or not storage.specified:
        return None
    groups = classify_by_medium(answers.guests, rules).disk.groups
    if not groups:
        return None
    cause, text = _cause_of(design, answers, is_searched)
    return DesignReason("storage", cause, text.filled(names=abbreviate_vm_groups(groups)))


def _cause_of(design: Design, answers: Answers, is_searched: bool) -> tuple[ReasonCause, Text]:
    if design.topology is Topology.STRETCH_CEPH:
        text = Text("The data of {names} is on flash, because Ceph advises against hard disks in a stretch cluster.")
        return "requirement", text
    if design.storage.is_single_drive:
        return "requirement", Text("The data of {names} is on flash, because it shares one drive with the system.")
    if not is_searched or answers.has_pins(("platform", "drive", "drive_kind")):
        return "specified", Text("The data of {names} is on flash, because the chosen hardware has no hard disks.")
    text = Text(
        "The data of {names} is on flash, because none of the servers that we compared is cheaper with hard disks "
        "without further nodes."
    )
    return "price", text
