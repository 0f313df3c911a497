"""The workload and the sites for which a budget's trade-offs were chosen."""

from __future__ import annotations

from fractions import Fraction
from hashlib import sha256

from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.project import Project, WorkloadTotals


def workload_totals(project: Project) -> WorkloadTotals:
    """Return what is allocated to today's VMs, including those of every identical branch."""
    branches = {site.name: site.count for site in project.sites}
    vcpus = 0
    memory = 0
    disk = 0
    for group in project.workload.groups:
        count = group.count
        if group.site is not None:
            count *= branches[group.site]
        disk += count * group.disk
        if not group.disks_only:
            vcpus += count * group.vcpus
            memory += count * group.memory
    return WorkloadTotals(vcpus=vcpus, memory_bytes=memory, disk_bytes=disk)


def sites_digest(project: Project) -> str:
    """Return a digest of the sites and of how their loss is met. Their names do not count."""
    sites = sorted((site.role, site.count) for site in project.sites) or [("data", 1)]
    protection = None
    if get_answer(project, "availability.survive_site_loss"):
        protection = [get_answer(project, f"availability.{name}") for name in ("site_rpo_minutes", "site_rto_minutes")]
    return sha256(repr((sites, protection)).encode()).hexdigest()


def has_workload_within(project: Project, earlier: WorkloadTotals, tolerance: Fraction) -> bool:
    """Return whether every total differs from its earlier value by at most a share."""
    for name, total in workload_totals(project):
        earlier_total = getattr(earlier, name)
        if abs(total - earlier_total) > tolerance * earlier_total:
            return False
    return True
