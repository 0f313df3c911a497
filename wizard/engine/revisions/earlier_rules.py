"""The rules and assumptions of releases 0.1.0 and 0.2.0, with which their revisions keep their figures."""

from __future__ import annotations

import sys
from dataclasses import replace
from fractions import Fraction

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.assumptions import SUPPORTED_UPGRADES_RULE
from wizard.engine.requirements.context import Context, build_context
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import existing_as_sized, revision_with_same_hardware
from wizard.model.parts.earlier_servers import EARLIER_SERVER_DATA
from wizard.model.results.promised_figures import RACK_UNITS_PATH
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import MINUTES_PER_DAY

_EARLIER_PORT_RULES = {"network.existing_port_gbps_maximum": 1}
_WITHOUT_LATER_LIMITS = {
    "storage_fill_today": 1,
    "free_bays": 0,
    "large_drive": 0,
    "mirror_only_below": 0,
    "hardware_raid": 1,
    "edge_nodes": sys.maxsize,
    "ceph_nvme_above": sys.maxsize,
}
_RULES_BEFORE_LOCATIONS = {
    "backup.rate_restore_hdd": "400 MB",
    "ceph.heal.osd_three_hosts": Fraction("0.92"),
    "existing.array_full_size": 0,
    "existing.switch_speed_at_branches": 1,
    "host.smallest_module": 0,
    "offsite.interval_minimum": MINUTES_PER_DAY,
    "standard.entry_array_up_to.standard": sys.maxsize,
    **{f"standard.single_node_up_to.{standard}": sys.maxsize for standard in ("economy", "standard", "performance")},
    **{
        f"standard.{name}.{standard}": value
        for name, value in _WITHOUT_LATER_LIMITS.items()
        for standard in ("standard", "performance")
    },
}
_EARLIER_RULES = {
    **_RULES_BEFORE_LOCATIONS,
    **_EARLIER_PORT_RULES,
    "built.memory_share": 0,
    "built.memory_fixed": 0,
    "host.vm_memory": 0,
    "host.vcpu_memory": 0,
    "host.cores_per_widest_vcpu": 0,
    "host.module_step": 1,
    "default.iops": 0,
}


def with_earlier_catalogue(context: Context) -> Context:
    """Return the context for a revision that stores no parts, and so depends on the catalogue's technical data."""
    platforms = tuple(
        platform.model_copy(update=EARLIER_SERVER_DATA.get(platform.id)) for platform in context.catalogue.platforms
    )
    return replace(context, catalogue=context.catalogue.replaced({"platforms": platforms}))


def predates_memory_overhead(revision: Revision) -> bool:
    """Return whether a revision was sized without overhead; later ones store the required memory."""
    return "compute.memory_needed_bytes" not in revision.promised


def predates_locations(revision: Revision) -> bool:
    """Return whether a revision has one position for all locations; later ones store the rack space."""
    return RACK_UNITS_PATH not in revision.promised


def context_before_locations(context: Context, *, has_owned_nodes: bool) -> Context:
    """Return the context with the rules of release 0.2.0.

    Backups are daily and restore more slowly, the design standards have fewer rules, three Ceph nodes hold more, and
    the ports of existing servers are no faster than their network needs.
    """
    ports = _EARLIER_PORT_RULES if has_owned_nodes else {}
    return replace(context, rules=context.rules.with_values({**_RULES_BEFORE_LOCATIONS, **ports}))


def earlier_context(context: Context, revision: Revision) -> Context:
    """Return the context without memory overhead and the other checks that came after a revision of release 0.1.0."""
    if revision.particulars is None:  # the first build, whose restart time omitted a failed HA master
        ledger = Ledger(context.rules.with_values({**_EARLIER_RULES, "recovery.master_s": 0}))
        answers = context.answers
    else:  # unknown switches limited backups and restores as if they were the slowest
        ledger = Ledger(context.rules.with_values(_EARLIER_RULES))
        answers = replace(context.answers, switch_gbps_stated=context.answers.switch_gbps)
    earlier = build_context(answers, context.catalogue, ledger, context.on)
    # A plain zero, which does not refer to the assessment's calculation of the overhead.
    return replace(earlier, demand=replace(earlier.demand, memory_overhead_bytes=0))


def inputs_of_last_revision(project: Project, rulebook: Rulebook) -> tuple[Project, Rulebook]:
    """Return the project and the rules whose search comes closest to the one that sized the last revision."""
    revision = project.revisions[-1]
    asked = with_answers(revision.asked, {"offer.edits": None, "offer.mode": "indication"})
    if revision.standard is not None:
        return asked, rulebook
    earlier = {
        "preferences.standard": "economy",
        "existing.hypervisor": existing_as_sized(project).hypervisor,
        "existing.switch_gbps": asked.existing.switch_gbps or rulebook.whole("default.switch_gbps"),
    }
    return with_answers(asked, earlier), rulebook.with_changes(_EARLIER_RULES)


def rules_for_sent_hardware(project: Project, rulebook: Rulebook) -> Rulebook:
    """Return the rules without the check of upgrades, if the project keeps hardware that was sent before that check."""
    sent = revision_with_same_hardware(project)
    if sent is not None and predates_locations(sent):
        return rulebook.with_values({SUPPORTED_UPGRADES_RULE: 0})
    return rulebook
