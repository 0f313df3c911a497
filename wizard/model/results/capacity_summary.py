"""The capacity on page 1 of every document. Each figure is read from the sizing table or the backup's runway."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from typing import NamedTuple

from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_names import cluster_label
from wizard.model.results.loads import used_share
from wizard.model.results.runway import ResourceRunway, first_limit, runway_label
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import UNITS, SizingColumn
from wizard.model.values.text import Text
from wizard.model.values.units import TIB


class CapacityRow(NamedTuple):
    """One resource in the unit that its label names; an amount that is not known is None."""

    label: Text
    today: Fraction | None
    required: Fraction | None
    """At the end of the planning period."""
    available: Fraction | None
    load: Fraction | None
    places: int
    """The decimal places of the amounts."""


def capacity_rows(cluster: Design, assessment: Assessment) -> Iterator[CapacityRow]:
    """Yield cores, memory and each storage pool of one cluster, after its planned failure."""
    for table in sizing_tables(cluster, assessment):
        for column in table.columns:
            amounts = {step.key: step.value / UNITS[column.resource] for step in column.steps}
            load = next((step.value for step in column.steps if step.key == "load"), None)
            required = amounts.get("required")
            yield CapacityRow(_label(column), amounts.get("today"), required, amounts["available"], load, column.places)


def _label(column: SizingColumn) -> Text:
    steps = {step.key: step for step in column.steps}
    if column.resource == "cores" and "today" in steps:
        return Text("Cores, at {n:vCPU|vCPUs} each", n=steps["today"].divisor)
    if column.resource == "storage" and "installed" in steps:
        raw = round(steps["installed"].value / TIB, column.places)
        return Text("{pool} ({raw:number} raw)", pool=column.title, raw=raw)
    return column.title


def backup_row(design: Design) -> CapacityRow | None:
    """Return the backup location that is full first, or what a backup outside the offer must hold."""
    if (outside := design.outside_backup) is not None:
        return CapacityRow(Text("Backup, TiB"), None, Fraction(outside.capacity_bytes, TIB), None, None, 2)
    runway = _backup_runway(design)
    if runway is None:
        return None
    label = Text("Off-site backup, TiB") if _is_limited_off_site(design, runway) else Text("Backup, TiB")
    today = Fraction(runway.today, TIB)
    required = Fraction(runway.needed, TIB)
    available = Fraction(runway.available, TIB)
    return CapacityRow(label, today, required, available, used_share(runway.needed, runway.available), 2)


def _backup_runway(design: Design) -> ResourceRunway | None:
    return next((runway for runway in design.runway if runway.resource == "backup"), None)


def _is_limited_off_site(design: Design, runway: ResourceRunway) -> bool:
    backup = design.backup
    if backup is None or backup.offsite_servers is None:
        return False
    cache = backup.object_store.cache_bytes if backup.object_store else 0
    return runway.available < backup.side_by_side * (backup.usable_bytes - cache)


def describe_planned_failure(cluster: Design) -> Text:
    """Return the state in which a cluster's available capacity is counted."""
    if not cluster.compute.plans_failure:
        return Text("Without a failure")
    if cluster.recovery.site_loss_survived:
        return Text("With one site down")
    return Text("With {n:server|servers} down", n=cluster.compute.failures_tolerated)


def has_vms_that_stay_off(cluster: Design) -> bool:
    """Return whether the required amounts leave out VMs without HA, which do not restart after the failure."""
    compute = cluster.compute
    return compute.plans_failure and compute.memory_needed_after_failure_bytes < compute.memory_needed_bytes


def describe_first_limit(design: Design) -> Iterator[Text]:
    """Yield what runs out first and when; if that is the backup, also how long the servers last."""
    pools = [pool for runway in design.runway for pool in runway.stated_pools]
    first = first_limit(pools)
    if first is None or first.until is None or design.blockers:
        return
    if design.has_nodes and not design.storage.specified:  # The storage may be full long before.
        return
    text = Text("The capacity lasts until {day:month}. First to run out: {what}.")
    yield text.filled(day=first.until, what=_name_limit(design, first))
    if first.resource != "backup":
        return
    following = first_limit(pool for pool in pools if pool.resource != "backup")
    if following is not None and following.until is not None:
        yield Text("Next, in {day:month}: {what}.", day=following.until, what=_name_limit(design, following))


def _name_limit(design: Design, runway: ResourceRunway) -> Text:
    if runway.resource == "backup":
        return Text("Off-site backup") if _is_limited_off_site(design, runway) else runway_label(runway)
    for site in design.per_site:
        pools = (pool for site_runway in site.design.runway for pool in site_runway.stated_pools)
        if any((pool.resource, pool.until) == (runway.resource, runway.until) for pool in pools):
            return Text("{what} ({site})", what=runway_label(runway), site=cluster_label(site))
    return runway_label(runway)
