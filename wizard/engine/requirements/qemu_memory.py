"""Memory that QEMU needs on a node in addition to the VMs' own. Containers need none."""

from __future__ import annotations

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.guests import GuestSummary
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.calculation import traced_input
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_OVERHEAD_FORMULA = Formula("vms * ceil(per_vm) + vcpus * ceil(per_vcpu)")
_GROWN_OVERHEAD_FORMULA = Formula(f"ceil(({_OVERHEAD_FORMULA.text}) * (1 + growth) ** years)")


def memory_overhead(group: GuestGroup, rules: Rulebook) -> int:
    """Return the overhead of one guest of a group [bytes]."""
    if group.kind == "container":
        return 0
    per_vm = rules.number("host.vm_memory")
    per_vcpu = rules.number("host.vcpu_memory")
    return int(_OVERHEAD_FORMULA(vms=1, vcpus=group.vcpus, per_vm=per_vm, per_vcpu=per_vcpu))


def record_memory_overhead(guests: GuestSummary, answers: Answers, ledger: Ledger) -> int:
    """Return the overhead of all guests at the horizon [bytes]."""
    vms = [identical for identical in guests.identical if identical.first_group.kind != "container"]
    return ledger.record_figure(
        "demand.memory_overhead_bytes",
        Text("Memory overhead of the VMs at the end of the planning period"),
        _GROWN_OVERHEAD_FORMULA,
        "bytes",
        {
            "vms": (sum(identical.guest_count for identical in vms), "guests"),
            "vcpus": (sum(identical.guest_count * identical.first_group.vcpus for identical in vms), "vcpus"),
            "growth": traced_input(answers.growth, "share", "growth"),
            "years": traced_input(answers.years, "years", "years"),
        },
        per_vm="host.vm_memory",
        per_vcpu="host.vcpu_memory",
    )
