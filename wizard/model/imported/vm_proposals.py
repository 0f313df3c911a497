"""What an import proposes about its VMs and their rules, and what the user has answered."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal

from wizard.model.imported.vm_rules import ApartRule, assign_labels, list_apart_rules
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import with_site_settings_in_groups
from wizard.model.inputs.stored_inventory import (
    ImportChoices,
    OpenProposal,
    PoweredOffChoice,
    SourceVm,
    SqlEdition,
    StoredInventory,
)
from wizard.model.labels.names import abbreviate_names, join_texts, join_with_and
from wizard.model.values.text import Text

Subject = Literal["powered_off", "replicas", "appliances", "backup_servers", "sql_server", "anti_affinity"]
"""The import choice that answers a proposal."""

PLAN_LABELS: Final[Mapping[PoweredOffChoice, Text]] = {
    "size": Text("Run"),
    "disks-only": Text("Disks only"),
    "exclude": Text("Leave out"),
}
EDITION_NAMES: Final = {"standard": "Standard", "enterprise": "Enterprise"}
PROPOSED_ANSWERS: Final[Mapping[Subject, str]] = {
    "powered_off": "disks-only",
    "replicas": "exclude",
    "appliances": "exclude",
    "backup_servers": "exclude",
    "sql_server": "stated",
    "anti_affinity": "keep",
}
_TITLES: Final[Mapping[Subject, Text]] = {
    "powered_off": Text("{n:powered-off VM|powered-off VMs}"),
    "replicas": Text("{n:replica VM|replica VMs}"),
    "appliances": Text("{n:platform appliance|platform appliances}"),
    "backup_servers": Text("{n:likely backup server|likely backup servers}"),
    "sql_server": Text("{n:likely SQL Server VM|likely SQL Server VMs}"),
    "anti_affinity": Text("{n:VM|VMs} with anti-affinity rules"),
}
_OBSTACLES: Final[Mapping[Subject, OpenProposal]] = {
    "powered_off": "open-powered-off",
    "replicas": "open-replicas",
    "appliances": "open-appliances",
    "backup_servers": "open-backup-servers",
    "sql_server": "open-sql-server",
    "anti_affinity": "open-anti-affinity",
}
_SUBJECTS_OF_KINDS: Final[Mapping[str | None, Subject]] = {
    "replica": "replicas",
    "appliance": "appliances",
    "backup-server": "backup_servers",
}


@dataclass(frozen=True, slots=True)
class VmProposal:
    """The VMs that one proposal is about, including the user's exceptions."""

    subject: Subject
    vms: tuple[SourceVm, ...]
    answer: str | None
    rules: tuple[ApartRule, ...] = ()

    @property
    def title(self) -> Text:
        return _TITLES[self.subject].filled(n=len(self.vms))

    @property
    def followers(self) -> tuple[SourceVm, ...]:
        """The VMs that the answer applies to."""
        if self.subject == "anti_affinity":
            return self.vms
        if self.subject == "sql_server":
            return tuple(vm for vm in self.vms if vm.sql_server is None)
        return tuple(vm for vm in self.vms if vm.plan is None and not vm.excluded)

    @property
    def is_open(self) -> bool:
        return self.answer is None and bool(self.followers)

    @property
    def reason(self) -> Text:
        """Why these VMs are singled out, and what is proposed."""
        vcpus = sum(vm.vcpus or 0 for vm in self.vms)
        memory = sum(vm.memory or 0 for vm in self.vms)
        if self.subject == "powered_off":
            text = Text("Keep only their disks: they would reserve {n:vCPU|vCPUs} and {memory:size} of memory.")
            return text.filled(n=vcpus, memory=memory)
        if self.subject == "anti_affinity":
            return _describe_rules(self.rules)
        if self.subject == "replicas":
            return Text("Leave them out: they are copies of other VMs. Does a standby site replace them?")
        if self.subject == "appliances":
            text = Text("Leave out what serves only the old platform.")
            has_nsx = any("nsx" in vm.name.casefold() for vm in self.vms)
            return join_texts((text, Text("What replaces the routing and firewall of NSX?")), " ") if has_nsx else text
        if self.subject == "backup_servers":
            text = Text(
                "Does the new backup replace them? If they are migrated, their {size:size} are stored and backed "
                "up again."
            )
            return text.filled(size=sum(vm.used or vm.disk or vm.provisioned or 0 for vm in self.vms))
        editions = Counter(EDITION_NAMES.get(vm.likely_sql or "", "") for vm in self.vms)
        counts = (
            Text("{n} × {what}", n=count, what=name or Text("edition not stated")) for name, count in editions.items()
        )
        return Text("{editions}; {n:vCPU|vCPUs} to license.", editions=join_texts(counts), n=vcpus)


def _describe_rules(rules: Sequence[ApartRule]) -> Text:
    text = Text(
        "Keep {n:rule|rules}: up to {most:VM|VMs} must run on separate nodes, even after a node fails.",
        n=len(rules),
        most=max((len(rule.members) for rule in rules), default=0),
    )
    labels = assign_labels(rules)
    overlapping = [rule.name for rule in rules if not rule.is_met_by(labels)]
    if not overlapping:
        return text
    overlap = Text("A VM follows only its largest rule, so these are not kept in full: {names}.")
    return join_texts((text, overlap.filled(names=abbreviate_names(overlapping))), " ")


def plan_of(vm: SourceVm, choices: ImportChoices) -> PoweredOffChoice:
    """Return whether a VM runs, keeps only its disks or is left out, apart from the choice of source clusters."""
    if vm.excluded:
        return "exclude"
    return vm.plan or answer_for_kind(vm, choices) or (choices.powered_off if vm.is_stopped else "size")


def answer_for_kind(vm: SourceVm, choices: ImportChoices) -> PoweredOffChoice | None:
    """Return the user's answer about replicas, appliances or backup servers, if the VM is one."""
    if vm.looks_like not in _SUBJECTS_OF_KINDS:
        return None
    answer: PoweredOffChoice | None = getattr(choices, _SUBJECTS_OF_KINDS[vm.looks_like])
    return answer


def sql_edition_of(vm: SourceVm, choices: ImportChoices) -> SqlEdition:
    """Return the SQL Server licence that is counted for a VM."""
    if vm.sql_server is not None or vm.likely_sql is None or choices.sql_server is None:
        return vm.sql_server or "none"
    if choices.sql_server == "stated":
        return "enterprise" if vm.likely_sql == "enterprise" else "standard"
    return choices.sql_server


def included_vms(inventory: StoredInventory) -> tuple[SourceVm, ...]:
    """Return the VMs of the source clusters that are not left out."""
    excluded = {place.location for place in inventory.choices.excluded}
    return tuple(vm for vm in inventory.vms if vm.location not in excluded) if excluded else inventory.vms


def planned_rules(inventory: StoredInventory) -> tuple[ApartRule, ...]:
    """Return the anti-affinity rules with the members that will run. A rule with only one separates nothing."""
    running = {vm.name for vm in included_vms(inventory) if vm.rules and plan_of(vm, inventory.choices) == "size"}
    rules = []
    for rule in list_apart_rules(inventory.vms):
        members = tuple(name for name in rule.members if name in running)
        if len(members) > 1:
            rules.append(rule._replace(members=members))
    return tuple(rules)


def unmet_rules(project: Project) -> list[ApartRule]:
    """Return the kept rules whose VMs have different labels, because rules overlap or the user has changed one."""
    if project.inventory is None or project.inventory.choices.anti_affinity != "keep":
        return []
    labels = {name: group.apart for group in project.workload.groups for name in group.members[: group.count]}
    unmet = []
    for rule in planned_rules(project.inventory):
        # The inventory learns of a deleted row only when its VMs are grouped again.
        remaining = rule._replace(members=tuple(name for name in rule.members if name in labels))
        if len(remaining.members) > 1 and not remaining.is_met_by(labels):
            unmet.append(remaining)
    return unmet


def describe_unmet_rules(project: Project) -> Text | None:
    """Name the kept rules that the design does not meet, if there are any."""
    names = [rule.name for rule in unmet_rules(project)]
    if not names:
        return None
    text = Text(
        "Anti-affinity rules that are not met: {names}. To meet one, give its VMs the same label under Workload."
    )
    return text.filled(names=abbreviate_names(names))


def vms_with_unplanned_rules(project: Project) -> set[str]:
    """Return the VMs with a rule that the installer must create by hand."""
    vms = project.inventory.vms if project.inventory else ()
    names = {vm.name for vm in vms for rule in vm.rules if rule.kind != "apart"}
    return names.union(*(rule.members for rule in unmet_rules(project)))


def list_proposals(inventory: StoredInventory) -> list[VmProposal]:
    """Return the proposals that concern at least one VM."""
    choices = inventory.choices
    vms: dict[Subject, list[SourceVm]] = {subject: [] for subject in PROPOSED_ANSWERS}
    for vm in included_vms(inventory):
        if vm.looks_like in _SUBJECTS_OF_KINDS:
            vms[_SUBJECTS_OF_KINDS[vm.looks_like]].append(vm)
        elif vm.is_stopped:
            vms["powered_off"].append(vm)
        if vm.likely_sql and plan_of(vm, choices) == "size":
            vms["sql_server"].append(vm)
    answers = {subject: getattr(choices, subject) for subject in vms}
    if choices.powered_off == "size" and not choices.powered_off_confirmed:
        answers["powered_off"] = None
    proposals = [
        VmProposal(subject, tuple(affected), answers[subject]) for subject, affected in vms.items() if affected
    ]
    if rules := planned_rules(inventory):
        names = {name for rule in rules for name in rule.members}
        members = tuple(vm for vm in inventory.vms if vm.name in names)
        proposals.append(VmProposal("anti_affinity", members, choices.anti_affinity, rules))
    return proposals


def open_proposal_obstacles(inventory: StoredInventory) -> dict[str, tuple[OpenProposal, ...]]:
    """Return the unanswered proposals about each VM, by its name."""
    obstacles: dict[str, tuple[OpenProposal, ...]] = {}
    for proposal in list_proposals(inventory):
        if proposal.answer is not None:
            continue
        for vm in proposal.followers:
            obstacles[vm.name] = (*obstacles.get(vm.name, ()), _OBSTACLES[proposal.subject])
    return obstacles


def describe_answers(inventory: StoredInventory) -> Iterator[Text]:
    """Yield how the replicas, appliances, backup servers, SQL Server VMs and anti-affinity rules are counted."""
    plans = {
        None: Text("{vms}: not decided yet, counted like other VMs"),
        "size": Text("{vms}: sized like running VMs, by choice"),
        "disks-only": Text("{vms}: planned with their disks only, by choice"),
        "exclude": Text("{vms}: left out by choice"),
    }
    licences = {
        None: Text("{vms}: not confirmed yet, so their licences are not counted"),
        "none": Text("{vms}: no licence needed, as specified"),
        "stated": Text("{vms}: licensed with the edition that the inventory states, or else with Standard"),
    }
    rules = {
        None: Text("{vms}: not decided yet, so they may share a node"),
        "keep": Text("{vms}: those with the same label are planned on separate nodes"),
        "drop": Text("{vms}: they may share a node, by choice"),
    }
    for proposal in list_proposals(inventory):
        if proposal.subject == "anti_affinity":
            yield rules[proposal.answer].filled(vms=proposal.title)
        elif proposal.subject != "powered_off" and (count := len(proposal.followers)):
            chosen = Text("{vms}: licensed with {edition}", edition=EDITION_NAMES.get(proposal.answer or "", ""))
            text = (licences if proposal.subject == "sql_server" else plans).get(proposal.answer, chosen)
            yield text.filled(vms=_TITLES[proposal.subject].filled(n=count))
    if exceptions := sum(bool(vm.plan or vm.sql_server) for vm in inventory.vms if not vm.excluded):
        yield Text("VMs with a choice of their own: {count}", count=exceptions)


def is_plan_open(project: Project) -> bool:
    """Return whether there are several source clusters, and nothing says where they go."""
    notes = project.inventory.choice_notes if project.inventory else ()
    return any(note.is_site_question and note.is_doubt for note in notes)


def open_proposal_count(project: Project) -> int:
    """Return the number of proposals about VMs without an answer. The targets count as one."""
    if project.inventory is None or not project.uses_inventory:
        return 0
    return sum(proposal.is_open for proposal in list_proposals(project.inventory)) + is_plan_open(project)


def describe_planned_vms(project: Project) -> Text | None:
    """Return how many VMs run, keep only their disks or are left out; None if all run."""
    groups = with_site_settings_in_groups(project).workload.groups
    stopped = sum(group.count for group in groups if group.disks_only)
    running = sum(group.count for group in groups) - stopped
    left_out = 0
    if project.inventory is not None:
        left_out = project.inventory.count_left_out(project.workload.groups)
    if not (stopped or left_out):
        return None
    parts = [Text("{n:will run|will run}", n=running)]
    if stopped:
        parts.append(Text("{n:keeps only its disks|keep only their disks}", n=stopped))
    if left_out:
        parts.append(Text("{n:is left out|are left out}", n=left_out))
    return Text("Of your {n:VM|VMs}, {parts}.", n=running + stopped + left_out, parts=join_with_and(parts))
