"""Keep the results for each site of a fleet, so that an edit repeats only the work for the sites that it affects."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any

from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.context import Context
from wizard.model.inputs.project import Backup, Keep


@dataclass(frozen=True, slots=True)
class _SiteTask:
    key: Hashable
    compute: Callable[[], Any] = field(compare=False)


@lru_cache(maxsize=1024)
def _run_once(task: _SiteTask) -> Any:
    return task.compute()


def cached_for_site[Result](key: Hashable, context: Context, compute: Callable[[], Result]) -> Result:
    """Return a result that depends only on ``key`` and on the catalogue, rules and date of the context."""
    catalogue_cache = catalogue_cache_for(context.catalogue, context.rules)
    task = _SiteTask((key, catalogue_cache, context.on), compute)
    result: Result = _run_once(task)
    return result


def site_key(answers: Answers, plan: BackupPlan | None) -> Hashable:
    """Return the part of a site's answers and of the shared backup that affects its cluster."""
    # The retention and the further copies of the backups do not affect a site's cluster.
    stated = answers.backup
    is_remote = plan is not None and (plan.remote or plan.is_on_other_switches)
    relevant = Backup(product=stated.product, qdevice=stated.qdevice, own_network=stated.own_network and not is_remote)
    if is_remote:  # The time that a backup may take over the link adds to the data loss.
        relevant = relevant.model_copy(update={"offsite_window_hours": stated.offsite_window_hours})
    for_cluster = replace(
        answers,
        backup=relevant,
        keep=Keep(),
        offsite="none",
        assumes_backup_copy=False,
        plans_backup_copy=False,
        trade_offs=answers.trade_offs._replace(drops_backup_copy=False),
    )
    return for_cluster, _backup_key(plan)


def _backup_key(plan: BackupPlan | None) -> Hashable:
    if plan is None or plan.server is None:
        return None
    servers: Hashable
    if plan.remote:
        servers = (plan.link_mbps,)
    else:
        servers = (
            plan.server.machine,
            plan.servers_per_location,
            plan.locations,
            plan.is_copy_remote,
            not plan.offsite,
        )
    return servers, plan.interval_minutes, plan.is_on_other_switches
