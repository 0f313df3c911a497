"""Complete a design's runway with the limits that its totals do not show; only offered designs are worth the time."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.backup.planning import resolve_backup
from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.evaluation.runway import context_after_months, last_fitting_month, runway_end_date
from wizard.engine.fleet.shared_backup import backup_for
from wizard.engine.requirements.cluster_requests import requests_of
from wizard.engine.requirements.context import Context
from wizard.engine.violations.capacity import capacity_violations, resource_of
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.results.runway import ResourceRunway, months_until_full
from wizard.model.values.equality_cache import EqualityCache


def with_first_limit(design: Design, context: Context) -> Design:
    """Return a design whose runway ends when a VM no longer fits or the drives are too slow, if that comes first."""
    months = months_until_full(design.runway)
    is_short_today = months == -1
    if not context.answers.grows or is_short_today:
        return design
    answers = replace(context.answers, budget_net=None, currency="", assumptions=())
    key = (design.configuration, design.runway, answers, context.rules, context.on)
    runway = _RUNWAY_CACHE.get_or_compute(key, lambda: _limited_runway(design, months, context))
    return design if runway == design.runway else replace(design, runway=runway)


_RUNWAY_CACHE = EqualityCache[tuple[object, ...], tuple[ResourceRunway, ...]](maxsize=16)
"""Editing a name or a price must not place the guests again."""


def _limited_runway(design: Design, months: int | None, context: Context) -> tuple[ResourceRunway, ...]:
    cause = None
    configuration = design.configuration
    backup = resolve_backup(configuration.backup, context)
    requests = requests_of(configuration, context.answers, context.rules)
    checked: list[tuple[object, ClusterConfiguration]] = []
    for hardware, request in zip(configuration.clusters, requests, strict=True):
        key = (request.workload_key, hardware.changed(site=None))
        if key in checked:
            continue
        checked.append(key)
        local = request.context_in(context)
        cluster = resolve_cluster(hardware, local, backup_for(request, backup, context))
        last = last_fitting_month(cluster, local, months)
        if last is not None and last >= 0:
            months = last
            cause = next(capacity_violations(cluster, context_after_months(local, last + 1)))
    if cause is None or months is None:
        return design.runway
    return _ended_early(design.runway, months, cause, context)


def _ended_early(
    runways: tuple[ResourceRunway, ...], months: int, cause: Reason, context: Context
) -> tuple[ResourceRunway, ...]:
    resource = resource_of(cause)
    of_resource = (runway for runway in runways if runway.resource == resource)
    worst = max(of_resource, key=lambda runway: runway.failures, default=None)

    def ended(runway: ResourceRunway) -> ResourceRunway:
        until = runway_end_date(context.growth_start, months)
        return replace(runway, months=months, until=until, cause=cause.text, pools=tuple(map(ended, runway.pools)))

    return tuple(ended(runway) if runway is worst else runway for runway in runways)
