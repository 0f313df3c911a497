"""A project sized as allocated and as used, side by side."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.compute.cores import CORES_NEEDED_FORMULA
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import plan_clusters
from wizard.engine.requirements.cpu_load import ratio_limit_rule
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.grown_demand import Demand, project_demand
from wizard.engine.requirements.usage_sizing import has_usage
from wizard.model.imported.host_loads import groups_with_host_load
from wizard.model.imported.measured import total_measured_use
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change
from wizard.model.results.exploration import BASIS_LABELS, BasisOption, SizingBasis
from wizard.model.values.calculation import without_provenance
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_exact


def can_size_by_usage(project: Project, rules: Rulebook) -> bool:
    """Return whether a VM or a host of the project has a measurement."""
    return has_usage(groups_with_host_load(project, rules))


def basis_change(project: Project, basis: SizingBasis) -> Change:
    """Return the change to a basis. It takes no memory from VMs unless the user has accepted that."""
    changes: dict[str, object] = {"workload.size_by": basis}
    if basis != project.workload.size_by:
        changes["workload.shrink_memory"] = bool(project.workload.shrink_memory)
    return Change.of_answers(basis, BASIS_LABELS[basis], changes)


def describe_basis(project: Project, basis: SizingBasis, rules: Rulebook) -> BasisOption:
    """Return today's demand on a basis, with what decides each figure."""
    answers = replace(resolve_answers(basis_change(project, basis).apply(project), rules), years=0)
    demand = project_demand(answers, Ledger(rules))
    reserve = answers.reserve_percent
    is_thin = reserve is not None and any(group.disk_used is not None for group in answers.groups)
    is_shrunk = any(new.memory < old.memory for new, old in zip(answers.groups, project.workload.groups, strict=False))
    risks = [] if reserve is None else list(_risks(answers, rules, is_thin=is_thin, is_shrunk=is_shrunk))
    no_risk = Text("The measurement includes the peaks.")
    if reserve is None:
        no_risk = Text("You may pay for cores and storage that stay idle.")
    return BasisOption(
        basis,
        *_cores_with_reason(demand, answers, rules),
        int(demand.memory_bytes),
        Text("Used memory plus {reserve} %", reserve=reserve) if is_shrunk else Text("Every VM keeps its memory"),
        int(demand.disk_bytes),
        Text("Used space plus {reserve} %, on thin disks", reserve=reserve) if is_thin else Text("Every disk in full"),
        "medium" if risks else "low",
        join_texts(risks or [no_risk], " "),
    )


def _cores_with_reason(demand: Demand, answers: Answers, rules: Rulebook) -> tuple[int, Text]:
    def cores(demand: Demand) -> int:
        return int(CORES_NEEDED_FORMULA(vcpus=demand.weighted_vcpus, ratio=demand.vcpus_per_core))

    has_branch_clusters = answers.branches and answers.occupied != 1
    if not has_branch_clusters and not answers.needs_further_clusters:
        return cores(demand), _cores_reason(demand, answers, rules)
    total = 0
    for request in plan_clusters(answers, rules):
        normal_operation = request.answers.with_groups(request.own_groups, rules)
        total += request.count * cores(project_demand(normal_operation, Ledger(rules)))
    return total, Text("The sum of all clusters")


def _cores_reason(demand: Demand, answers: Answers, rules: Rulebook) -> Text:
    ratio = without_provenance(demand.vcpus_per_core)
    load = demand.load_cores
    if load is None or ratio == answers.vcpus_per_core:
        return Text("{n:vCPU|vCPUs}, {ratio} per core", n=int(demand.vcpus), ratio=ratio)
    if ratio == rules(ratio_limit_rule(total_measured_use(answers.groups), rules)):
        return Text("At most {ratio:vCPU|vCPUs} per core; the load alone needs {n}", ratio=ratio, n=ceil_exact(load))
    return Text("The measured load with its headroom needs {n}", n=ceil_exact(load))


def _risks(answers: Answers, rules: Rulebook, *, is_thin: bool, is_shrunk: bool) -> Iterator[Text]:
    if (use := total_measured_use(answers.groups)) is not None and not use.covers_peaks(rules):
        yield Text("The measurement may miss peaks: record them for {n:day|days}.", n=rules("measured.days"))
    if is_thin:
        yield Text("Thin disks can outgrow the storage.")
    if is_shrunk:
        yield Text("VMs must be made smaller when they move.")
