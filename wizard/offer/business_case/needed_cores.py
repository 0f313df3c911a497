"""The cores that today's VMs would need on VMware. Nothing here reads the offered design or its standard."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from typing import Any, Final

from wizard.engine.calculation.formula import Formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.grown_demand import Demand, project_demand
from wizard.model.inputs.project import Project
from wizard.model.parts.servers import ASSUMED_SOCKETS, Server
from wizard.model.results.current_clusters import CurrentCluster
from wizard.model.values.rulebook import Rulebook
from wizard.offer.business_case.current_hosts import hosts_of
from wizard.project.planning_rules import project_rules

_VM_CORES_FORMULA: Final = Formula("ceil(share * vcpus / ratio / fill)")
_HOSTS_FORMULA: Final = Formula("max(ceil(cores / host_cores), ceil(share * memory / host_memory))")
_LICENSED_CORES_FORMULA: Final = Formula("(hosts + spare) * max(ceil(cores / hosts), least)")


def needed_cores(project: Project, clusters: Sequence[CurrentCluster], defaults: Mapping[str, Any]) -> int:
    """Return the cores that VMware would bill if today's clusters were renewed for their VMs; 0 without VMs.

    The clusters share the workload as they do today. Those that are not part of the offer are left out.
    """
    compared = [cluster for cluster in clusters if cluster.target != "exclude"]
    active = [cluster for cluster in compared if running_vcpus(cluster) and not cluster.is_recovery]
    if not active:
        return 0
    rules = project_rules(project)
    demand = _demand_of_vms(project, rules)
    if not demand.vcpus:
        return 0
    all_vcpus = sum(map(running_vcpus, active))
    total = 0
    largest = 0
    for cluster in active:
        share = Fraction(running_vcpus(cluster), cluster.count * all_vcpus)
        cores = _cores_of_cluster(cluster, share, demand, rules, defaults["min_cores_per_cpu"])
        total += cluster.count * cores
        largest = max(largest, cores)
    for cluster in compared:
        if cluster not in active:  # It stands by for another cluster, and need not become larger than it is.
            total += min(largest, billed_cores(hosts_of(cluster), defaults))
    return total


def billed_cores(hosts: Iterable[Server], defaults: Mapping[str, Any]) -> int:
    """Return the cores that VMware bills for some hosts."""
    least: int = defaults["min_cores_per_cpu"]
    return sum(host.count * max(host.cores, (host.sockets or ASSUMED_SOCKETS) * least) for host in hosts)


def running_vcpus(cluster: CurrentCluster) -> int:
    """Return the vCPUs of a cluster's running VMs, at all identical branches."""
    return cluster.count * sum(group.count * group.vcpus for group in cluster.groups if not group.disks_only)


def _demand_of_vms(project: Project, rules: Rulebook) -> Demand:
    """Return the demand of the customer's VMs, without the choices that make an offer smaller or larger."""
    # A measured load always counts, so that sizing the offer by usage is not mistaken for a merit of the platform.
    fixed = {"years": rules.whole("default.years"), "size_by": "measured", "shrink_memory": False}
    workload = project.workload.model_copy(update=fixed)
    neutral = project.model_copy(update={"workload": workload, "mail_gateways": 0, "revisions": ()})
    return project_demand(resolve_answers(neutral, rules), Ledger(rules))


def _cores_of_cluster(cluster: CurrentCluster, share: Fraction, demand: Demand, rules: Rulebook, least: int) -> int:
    """Return the billed cores of hosts with one processor each, which run a share of the demand."""
    cores = _VM_CORES_FORMULA(
        share=share, vcpus=demand.weighted_vcpus, ratio=demand.vcpus_per_core, fill=rules("staying.cpu_fill")
    )
    hosts = _HOSTS_FORMULA(
        cores=cores,
        host_cores=rules("staying.host_cores"),
        share=share,
        memory=demand.memory_bytes,
        host_memory=rules("staying.host_memory"),
    )
    spare = rules.whole("staying.spare_hosts")
    if sum(server.count for server in cluster.servers) == 1:  # A single host has no failover today either.
        spare = 0
    return int(_LICENSED_CORES_FORMULA(hosts=hosts, spare=spare, cores=cores, least=least))
