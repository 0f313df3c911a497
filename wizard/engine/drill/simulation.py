"""Failure simulation of a whole design: one cluster or the sites of a fleet, plus the backup servers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from fractions import Fraction
from functools import cached_property
from typing import NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys, build_site_models, cable_device, pair_keys
from wizard.engine.drill.downtime import estimate_downtime, fleet_downtime
from wizard.engine.drill.explanation import FailureExplainer, explain_backup_failure, failure_title, join_sentences
from wizard.engine.drill.figures import compute_failure_figures, remaining_compute
from wizard.engine.drill.outcome import ClusterSimulator, FailureOutcome
from wizard.engine.drill.scenarios import (
    FailureScenario,
    fleet_devices,
    fleet_scenarios,
    is_single_point_of_failure,
    worst_case_scenarios,
)
from wizard.engine.drill.standby import StandbyFailover
from wizard.engine.fleet.shared_switches import switch_devices
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import answers_for, requests_of
from wizard.engine.requirements.grown_demand import project_demand
from wizard.model.labels.names import ROLE_LABELS
from wizard.model.parts.standby import MANUAL_FAILOVER_NOTICE
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.failures import (
    SERVICE_STATE_LABELS,
    Device,
    Downtime,
    Failure,
    GuestCounts,
    NodeGuests,
    simulated_site_label,
)
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_QDEVICE = "qdevice"
"""A fleet has one QDevice for all clusters, so its key has no prefix."""


_SITE_WIDE = ("site", "site-link", "power-feed")


def build_cluster_models(design: Design, answers: Answers, rules: Rulebook) -> Iterator[tuple[str, ClusterModel]]:
    """Yield the device key prefix and the model of each cluster."""
    if not any(node_set.role == "compute" for node_set in design.nodes):
        return
    if not design.per_site:
        yield "", ClusterModel(design, answers, project_demand(answers, Ledger(rules)), answers.groups, rules)
        return
    requests = requests_of(design.configuration, answers, rules)
    for number, model in enumerate(build_site_models(design.per_site, requests, answers, rules), start=1):
        yield f"{number}:", model


class _SiteLocation(NamedTuple):
    """The key prefix of a cluster and the index of a site within it."""

    prefix: str
    site: int


class FailureDrill:
    """Failure simulation of a design sized for the given answers. All results are computed on demand."""

    def __init__(self, design: Design, answers: Answers, rules: Rulebook) -> None:
        self._design = design
        self._answers = answers_for(design.configuration, answers)
        self._rules = rules

    @cached_property
    def _simulators(self) -> dict[str, ClusterSimulator]:
        return {
            prefix: ClusterSimulator(model)
            for prefix, model in build_cluster_models(self._design, self._answers, self._rules)
        }

    @cached_property
    def _site_locations(self) -> dict[str | None, _SiteLocation]:
        """The location of each site, by name, in the site's main cluster."""
        return {
            name: _SiteLocation(prefix, site)
            for prefix, simulator in reversed(self._simulators.items())
            for site, name in enumerate(simulator.model.sites)
        }

    @cached_property
    def _twins(self) -> dict[str, list[str]]:
        """The keys that a device has in all clusters of its site, if they share it: room, power, line or switch."""
        hardware = dict(zip(self._simulators, self._design.configuration.clusters, strict=False))
        shared_sites = {cluster.site for cluster in hardware.values() if cluster.name}
        keys_by_place: dict[tuple[str | None, str], list[str]] = {}
        for prefix, cluster in hardware.items():
            if cluster.site not in shared_sites:
                continue
            switches = switch_devices(cluster)
            for device in fleet_devices(self._simulators[prefix].model):
                place = (cluster.site, device.key)
                is_first = place not in keys_by_place
                is_shared_switch = device.key in switches and (switches[device.key].shared or is_first)
                if is_shared_switch or device.what in _SITE_WIDE or device.key.startswith("lan/"):
                    keys_by_place.setdefault(place, []).append(prefix + device.key)
        twins: dict[str, list[str]] = {}
        for keys in keys_by_place.values():
            twins |= dict.fromkeys(keys, keys)
        return twins

    def _is_same_site(self, prefix: str | None, other: str) -> bool:
        return prefix is not None and self._clusters[prefix].site == self._clusters[other].site

    @cached_property
    def _backup_locations(self) -> dict[str, _SiteLocation | None]:
        """The location of each backup server; None for a site without nodes."""
        servers = [node_set for node_set in self._design.nodes if node_set.role == "backup"]
        primary_count = self._design.backup.side_by_side if self._design.backup else 0
        return {
            "backup" if len(servers) == 1 else f"backup-{n}": self._site_locations.get(
                server.site if n <= primary_count else server.site or ""
            )
            for n, server in enumerate(servers, start=1)
        }

    @cached_property
    def devices(self) -> dict[str, Device]:
        """All devices that can fail, by key."""
        devices: list[Device] = []
        if self._simulators:
            devices += [cable_device(run) for run in self._design.cabling]
        for prefix, simulator in self._simulators.items():
            model = simulator.model
            local_devices = fleet_devices(model) if prefix else model.devices.values()
            for device in local_devices:
                is_named = device.key == _QDEVICE or (device.what == "site" and len(model.sites) > 1)
                title = device.title if is_named else self._with_site_name(prefix, device.title)
                devices.append(Device(_fleet_key(prefix, device.key), device.what, title))
        for number, key in enumerate(self._backup_locations, start=1):
            title = ROLE_LABELS[key] if key in ROLE_LABELS else Text("Backup server {n}", n=number)
            devices.append(Device(key, "backup-server", title))
        return {device.key: device for device in devices}

    @cached_property
    def _clusters(self) -> dict[str, ClusterDesign]:
        return dict(zip(self._simulators, self._design.clusters, strict=False))

    def _with_site_name(self, prefix: str, text: Text) -> Text:
        if not prefix:
            return text
        cluster = self._clusters[prefix]
        return Text("{site}: {reason}", site=simulated_site_label(cluster.name, cluster.count), reason=text)

    def _local_keys(self, prefix: str, failed: DeviceKeys) -> DeviceKeys:
        return frozenset(key.removeprefix(prefix) for key in failed if key.startswith(prefix))

    def _is_reachable(self, key: str, location: _SiteLocation | None, origin: str, failed: DeviceKeys) -> bool:
        """Return whether cluster ``origin`` reaches a machine on the customer's switches at ``location``."""
        prefix, site = location or (None, 0)
        links = [f"{origin}site-link"] if site else []
        if not self._is_same_site(prefix, origin):
            links = [end + self._simulators[end].model.wan_link for end in (prefix, origin) if end is not None]
        if not failed.isdisjoint((key, *links)):
            return False
        off = (
            frozenset()
            if prefix is None
            else self._simulators[prefix].model.propagate_failure(self._local_keys(prefix, failed))
        )
        lan = pair_keys("lan/", site)
        cabling = {"": self._design.cabling} | (
            {prefix: self._simulators[prefix].model.design.cabling} if prefix else {}
        )
        connections = [
            (
                f"{cable_prefix}cable-{run.number}",
                lan[((run.end.path or 1) - 1) % len(lan)] if run.end.path else run.end.device,
            )
            for cable_prefix, runs in cabling.items()
            for run in runs
            if run.start.device == key
        ]
        return any(cable not in failed and end not in off for cable, end in connections or [("", end) for end in lan])

    @cached_property
    def _qdevice_host(self) -> tuple[str, _SiteLocation | None]:
        """The key and location of the machine that runs the QDevice."""
        if self._answers.backup.qdevice and self._backup_locations:
            return next(iter(self._backup_locations.items()))
        if any(cluster.rooms for cluster in self._design.clusters):
            return _QDEVICE, None
        standby = self._design.standby
        if standby is not None and standby.has_witness:
            return _QDEVICE, self._site_locations.get(standby.site)
        is_fleet = bool(self._design.per_site)
        headquarters = self._answers.headquarters.name or self._design.nodes[0].site
        return _QDEVICE, self._site_locations.get(headquarters) if is_fleet else _SiteLocation("", 0)

    def _simulate_cluster(self, prefix: str, failed: DeviceKeys) -> FailureOutcome:
        simulator = self._simulators[prefix]
        local_keys = self._local_keys(prefix, failed)
        if simulator.model.witness == _QDEVICE and (prefix or len(simulator.model.sites) == 1):
            # Each room has its own path to the witness site, which is not the link to the other sites.
            relevant = failed - {f"{prefix}wan-link"}
            if _QDEVICE in failed or not self._is_reachable(*self._qdevice_host, prefix, relevant):
                local_keys |= {_QDEVICE}
        return simulator.simulate(local_keys)

    def _with_other_branches(
        self, outcomes: dict[str, FailureOutcome], failed: DeviceKeys
    ) -> Iterator[tuple[ClusterSimulator, FailureOutcome]]:
        """Yield the outcome of every cluster. Further identical branches are affected only by devices elsewhere."""
        for prefix, simulator in self._simulators.items():
            yield simulator, outcomes[prefix]
            other_branches = simulator.model.count - 1
            if other_branches:
                failed_elsewhere = frozenset(key for key in failed if not key.startswith(prefix))
                outcome = self._simulate_cluster(prefix, failed_elsewhere)
                for _ in range(other_branches):
                    yield simulator, outcome

    def _lost_backup_servers(self, failed: DeviceKeys) -> list[str]:
        sites = {
            key: location and f"{location.prefix}site-{location.site + 1}"
            for key, location in self._backup_locations.items()
        }
        return [key for key, site in sites.items() if key in failed or site in failed]

    def _backups_survive(self, failed: DeviceKeys, *, loses_site: bool) -> bool:
        """Return whether a complete backup copy survives; tapes and removable disks are stored off site."""
        backup = self._design.backup
        servers = list(self._backup_locations)
        lost = set(self._lost_backup_servers(failed))
        if (outside := self._design.outside_backup) is not None:
            return not loses_site or bool(outside.copy_rule.offsite) or outside.copy_rule.has_portable_media
        if backup is None:
            return False
        if backup.tape or backup.removable or backup.object_store or backup.offsite == "hosted":
            return True
        copies = servers[: backup.side_by_side], servers[backup.side_by_side :]
        return any(copy and lost.isdisjoint(copy) for copy in copies)

    def _offsite_age(self, failed: DeviceKeys) -> Fraction | int | None:
        """Return how old the off-site copy can be, if the lost site held the backups and no other site takes over."""
        design = self._design
        if design.standby is not None or design.failover_rooms:
            return None
        loses_backups = bool(self._lost_backup_servers(failed)) or not design.per_site
        return design.promised_site_rpo_minutes if loses_backups else None

    def simulate(self, keys: Iterable[str]) -> Failure:
        """Simulate the simultaneous failure of the given devices, before any recovery.

        Parameters
        ----------
        keys
            Keys of :attr:`devices`; if empty, the result describes normal operation.

        Raises
        ------
        KeyError
            If the design has no such device.
        """
        devices = [self.devices[key] for key in dict.fromkeys(keys)]
        if not self._simulators:
            return explain_backup_failure(devices, sum(group.count for group in self._answers.groups))
        failed = frozenset(key for device in devices for key in self._twins.get(device.key, [device.key]))
        ledger = Ledger(self._rules)
        outcomes = {prefix: self._simulate_cluster(prefix, failed) for prefix in self._simulators}
        affected = [prefix for prefix, outcome in outcomes.items() if outcome.failed] or list(outcomes)
        backups_unreachable = not all(
            self._is_reachable(*server, prefix, failed)
            for server in self._backup_locations.items()
            for prefix in outcomes
        )
        kinds = [device.what for device in devices]
        backups_survive = self._backups_survive(failed, loses_site="site" in kinds)

        def explain(prefix: str, ledger: Ledger) -> FailureExplainer:
            model = self._simulators[prefix].model
            return FailureExplainer(
                model,
                outcomes[prefix],
                compute_failure_figures(model, outcomes[prefix], ledger),
                kinds,
                backups_survive,
                backups_unreachable,
                self._design.includes_backup,
                self._design.backup_product,
                self._design.backup_interval_minutes,
                self._offsite_age(failed) if "site" in kinds else None,
            )

        if len(affected) > 1:
            affected.sort(
                key=lambda prefix: (explain(prefix, Ledger(self._rules)).data_lost, outcomes[prefix].severity),
                reverse=True,
            )
        failure = self._build_failure(devices, affected, explain(affected[0], ledger), outcomes, ledger)
        return failure if self._standby is None else self._standby.apply(failure, outcomes, backups_survive)

    @cached_property
    def _standby(self) -> StandbyFailover | None:
        if self._design.standby is None or self._design.recovery.site_text != MANUAL_FAILOVER_NOTICE:
            return None
        models = {prefix: simulator.model for prefix, simulator in self._simulators.items()}
        return StandbyFailover(self._design, self._design.standby, self._answers, models)

    def _build_failure(
        self,
        devices: list[Device],
        affected: list[str],
        explainer: FailureExplainer,
        outcomes: dict[str, FailureOutcome],
        ledger: Ledger,
    ) -> Failure:
        worst = explainer.outcome
        figures = explainer.figures
        keys = tuple(device.key for device in devices)
        failed = [twin for key in keys for twin in self._twins.get(key, [key])]
        nodes = tuple(
            node
            for prefix, outcome in outcomes.items()
            for node in _guests_per_node(prefix, self._simulators[prefix], outcome)
        )
        everywhere = list(self._with_other_branches(outcomes, frozenset(failed)))
        guests, down = _count_guests(everywhere)
        cores, memory = remaining_compute([(simulator.model, outcome) for simulator, outcome in everywhere], ledger)
        critical_kinds = (
            []
            if worst.causes_outage
            else [
                kind for prefix in affected for kind in self._simulators[prefix].critical_device_kinds(outcomes[prefix])
            ]
        )
        works = explainer.service_answer(guests, [outcome for _, outcome in everywhere])
        further = explainer.further_failure_answer(list(dict.fromkeys(critical_kinds)))
        offline = {
            *failed,
            *self._lost_backup_servers(frozenset(failed)),
            *(prefix + key for prefix in outcomes for key in outcomes[prefix].off),
        }
        return Failure(
            what="+".join(explainer.kinds),
            count=len(devices),
            devices=keys,
            title=failure_title(devices),
            state=worst.state,
            quorum=bool(worst.connectivity.quorate_nodes),
            storage="writes" if worst.writable else "stopped",
            guests=guests,
            down_names=down,
            seconds=figures.seconds,
            seconds_at_most=figures.seconds_at_most,
            cores_left=cores,
            memory_left_bytes=memory,
            copies_left=figures.copies,
            fill_percent=figures.fill_percent,
            next_may_fail=not worst.causes_outage and "node" not in critical_kinds,
            works=works,
            pause=explainer.duration_answer(),
            data=explainer.data_safety_answer(),
            further=further
            if affected[1:]
            else replace(further, evidence=self._with_site_name(affected[0], further.evidence)),
            remedy=explainer.remedy(),
            text=join_sentences([works.evidence, *explainer.technical_details(cores, memory)]),
            data_lost=explainer.data_lost,
            dark=tuple(sorted(offline & self.devices.keys())),
            nodes=nodes,
            calculations=tuple(ledger.calculations),
            is_single_point=is_single_point_of_failure(explainer.model, worst),
            may_reset_all=worst.may_reset_all,
        )

    @cached_property
    def scenarios(self) -> tuple[Failure, ...]:
        """Results of every single failure and the relevant double failures, least severe first."""
        failures = [replace(self.simulate(keys), title=title) for title, keys in self._select_scenarios()]
        return tuple(
            sorted(
                failures,
                key=lambda failure: (
                    list(SERVICE_STATE_LABELS).index(failure.state),
                    failure.data_lost,
                    failure.guests.down,
                ),
            )
        )

    def _select_scenarios(self) -> Iterator[FailureScenario]:
        """Yield the scenarios; a further site of a fleet adds one only if its result is new."""
        seen = set()
        for prefix, simulator in self._distinct_simulators.items():
            scenarios = worst_case_scenarios(simulator)
            if prefix:
                scenarios = fleet_scenarios(simulator, has_standby=self._standby is not None)
            for title, local_keys in scenarios:
                keys = tuple(_fleet_key(prefix, key) for key in local_keys)
                signature = (
                    title,
                    simulator.simulate(frozenset(local_keys)).state,
                    self._backups_survive(frozenset(keys), loses_site=False),
                    self._standby is not None and all(group.standby for group in simulator.model.groups),
                )
                if signature not in seen:
                    seen.add(signature)
                    yield title if local_keys == (_QDEVICE,) else self._with_site_name(prefix, title), keys
        for prefix, simulator in self._simulators.items():
            if self._design.standby is not None and simulator.model.sites[0] == self._design.standby.site:
                yield self._with_site_name(prefix, Text("Entire server room")), (f"{prefix}site-1",)
        if self._backup_locations:
            yield ROLE_LABELS["backup"], tuple(self._backup_locations)[:1]

    @cached_property
    def _distinct_simulators(self) -> dict[str, ClusterSimulator]:
        """One simulator for each group of identically built clusters."""
        prefixes: dict[object, str] = {}
        for prefix, simulator in self._simulators.items():
            model = simulator.model
            has_backup_server = (prefix, 0) in self._backup_locations.values()
            design = model.design
            drives = tuple(tuple(hosts.items()) for hosts in model.pool_drives)
            is_unique = not model.has_equal_nodes or model.assumed_cables or simulator.placement.unplaced
            if model.groups:
                key = prefix if is_unique else (design.links, drives, design.recovery, has_backup_server)
                prefixes.setdefault(key, prefix)
        return {prefix: self._simulators[prefix] for prefix in prefixes.values()}

    @cached_property
    def downtime(self) -> Downtime | None:
        """The expected yearly downtime of a guest; in a fleet, at the worst site. None without nodes."""
        if not self._simulators:
            return None
        if not self._design.per_site:
            return estimate_downtime(self._simulators[""])
        downtimes = {
            self._clusters[prefix].name: estimate_downtime(simulator)
            for prefix, simulator in self._distinct_simulators.items()
        }
        return fleet_downtime(downtimes)


def _fleet_key(prefix: str, key: str) -> str:
    return key if key == _QDEVICE else prefix + key


def _count_guests(outcomes: Iterable[tuple[ClusterSimulator, FailureOutcome]]) -> tuple[GuestCounts, tuple[str, ...]]:
    """Return the numbers of guests in these clusters, and the names of those that are down."""
    run = 0
    restart = 0
    down = list[str]()
    for simulator, outcome in outcomes:
        moved = sum(len(batch.names) for _, batch in outcome.failover.moved)
        stopped = sum(len(batch.names) for _, batch in outcome.failover.down if batch.home)
        run = run + sum(simulator.placement.guest_counts.values()) - moved - stopped
        restart = restart + moved
        down += (name for _, batch in outcome.failover.down for name in batch.names)
    return GuestCounts(run, restart, len(down)), tuple(down)


def _guests_per_node(prefix: str, simulator: ClusterSimulator, outcome: FailureOutcome) -> Iterator[NodeGuests]:
    moved = Counter[str]()
    down = Counter[str]()
    received: dict[str, list[str]] = {node: [] for node in simulator.model.nodes}
    for node, batch in outcome.failover.moved:
        moved[batch.home] += len(batch.names)
        received[node] += batch.names
    for _, batch in outcome.failover.down:
        down[batch.home] += len(batch.names)
    for node, total in simulator.placement.guest_counts.items():
        counts = GuestCounts(total - moved[node] - down[node], moved[node], down[node])
        yield NodeGuests(prefix + node, counts, len(received[node]), tuple(received[node]))
