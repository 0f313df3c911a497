"""Resource utilisation of a design, the basis of growth projections."""

from __future__ import annotations

from dataclasses import dataclass
from fractions import Fraction
from typing import Literal

from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design, SiteDesign
from wizard.model.results.pools import pool_sizes, stated_pools
from wizard.model.results.runway import DATA_RESOURCES
from wizard.model.values.calculation import calculation_of, with_site_prefix
from wizard.model.values.text import Text

Resource = Literal["cores", "memory", "storage"]


@dataclass(frozen=True, slots=True)
class Load:
    """The required and available amount of a resource at the end of the planning period."""

    needed: int
    there: int
    after_failure: bool = False
    medium: str = ""
    """The medium, if this is one of several storage pools."""
    cluster: str = ""
    """In a fleet, the name of the cluster that has this load."""

    def with_cluster(self, label: Text) -> Text:
        """Add the cluster to a label. In a fleet, each resource may be fullest in another one."""
        return Text("{name} ({cluster})", name=label, cluster=self.cluster) if self.cluster else label


def resource_loads(design: Design) -> dict[Resource, Load]:
    """Return the load on cores, memory and storage, after the planned failure if that load is higher.

    Sites of a fleet do not share resources, so the most heavily used site counts for each resource. The standby
    site, which comes last, does not count.
    """
    if not design.per_site:
        return _cluster_loads(design)
    sites = [_with_site_provenance(number, site) for number, site in enumerate(design.active_sites, start=1)]
    loads = {key: max((site[key] for site in sites), key=_utilisation) for key in sites[0]}
    return loads | {"storage": max(pool_loads(design), key=_utilisation)}


def pool_loads(design: Design) -> tuple[Load, ...]:
    """Return the load on each storage pool; for a fleet, at the site where that pool is fullest."""
    if not design.per_site:
        pools = stated_pools(design.storage)
        return tuple(Load(pool.needed_bytes, pool.usable_bytes, medium=pool.medium) for pool in pools)
    by_medium: dict[str, list[Load]] = {pool.medium: [] for pool in stated_pools(design.storage)}
    for number, site in enumerate(design.active_sites, start=1):
        for pool in pool_sizes(site.design.storage):
            medium = pool.medium if design.storage.pools else ""
            needed = with_site_prefix(pool.needed_bytes, number)
            usable = with_site_prefix(pool.usable_bytes, number)
            by_medium[medium].append(Load(needed, usable, medium=medium, cluster=site.as_cluster().name))
    return tuple(max(loads, key=_utilisation) for loads in by_medium.values())


def _with_site_provenance(number: int, site: SiteDesign) -> dict[Resource, Load]:
    """Return a site's loads with its name, and with its number prefixed to the calculation key of each figure."""
    loads = {}
    for key, load in _cluster_loads(site.design).items():
        needed = with_site_prefix(load.needed, number)
        there = with_site_prefix(load.there, number)
        loads[key] = Load(needed, there, load.after_failure, cluster=site.as_cluster().name)
    return loads


def _utilisation(load: Load) -> Fraction:
    return Fraction(load.needed, load.there) if load.there else Fraction(0)


def _cluster_loads(design: Design) -> dict[Resource, Load]:
    compute = design.compute
    cores = Load(compute.cores_needed, compute.cores_available)
    memory = Load(compute.memory_needed_bytes, compute.memory_available_bytes)
    if compute.plans_failure:
        # VMs without HA need nothing after a failure, but use the nodes before it.
        cores = max(
            Load(compute.cores_needed_after_failure, compute.cores_after_failure, True), cores, key=_utilisation
        )
        degraded_memory = Load(compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes, True)
        memory = max(degraded_memory, memory, key=_utilisation)
    # Pools do not share capacity, so the most heavily used one counts.
    return {"cores": cores, "memory": memory, "storage": max(pool_loads(design), key=_utilisation)}


def growth_parameters(assessment: Assessment, resource: str = "memory") -> tuple[Fraction, int]:
    """Return the yearly growth and the planning years that the demand for a resource was calculated with."""
    demand = assessment.demand
    of_data = calculation_of(demand.disk_bytes, assessment.calculations) if resource in DATA_RESOURCES else None
    calculation = of_data or calculation_of(demand.memory_bytes, assessment.calculations)
    return (Fraction(0), 0) if calculation is None else (calculation.inputs["growth"], calculation.inputs["years"])


def fastest_growth(assessment: Assessment) -> Fraction:
    """Return the higher of the yearly rates of the data and of everything else."""
    return max(growth_parameters(assessment)[0], growth_parameters(assessment, "storage")[0])


def describe_growth_rates(assessment: Assessment) -> Text:
    """Return the yearly growth, with that of the data if it differs."""
    rate, _ = growth_parameters(assessment)
    data_rate, _ = growth_parameters(assessment, "storage")
    if rate == data_rate:
        return Text("{rate:percent} a year", rate=rate)
    return Text("{rate:percent} a year, data {data:percent}", rate=rate, data=data_rate)


def used_share(needed: int | Fraction, available: int | Fraction) -> Fraction | None:
    """Return the utilisation as a share of one, or None if nothing is available."""
    return Fraction(needed) / Fraction(available) if available else None
