"""Expected yearly downtime of a guest, based on the failures that stop it in the simulation."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from fractions import Fraction
from itertools import combinations, zip_longest
from typing import Any

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.drill.explanation import join_sentences
from wizard.engine.drill.outcome import ClusterSimulator
from wizard.engine.drill.pool_state import recovery_time
from wizard.engine.drill.unavailability import (
    COMMON_CAUSE,
    MINUTES_PER_YEAR,
    UNAVAILABILITY,
    any_down_formula,
    excess_failures_formula,
)
from wizard.model.labels.names import ENDPOINT_LABELS
from wizard.model.results.failures import Cause, Downtime, DriveGroups, Minutes
from wizard.model.results.pools import stated_medium, with_pool_name
from wizard.model.values.calculation import FormulaInputs
from wizard.model.values.rulebook import RuleKind
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE

_YEAR_INPUT = {"year": (MINUTES_PER_YEAR, "minutes")}
_NODE_FAILURE_RULE = "downtime.node_failures"
_EXCLUDED_CAUSES = (
    Text("Updates and planned maintenance"),
    Text("Operator errors and attacks"),
    Text("Application and guest operating system faults"),
    Text("Network cards and cables"),
    Text("Internet connection and inter-site links"),
    Text("Power cuts that no UPS bridges, cooling, fire and water"),
)


def _drive_resilience(drives: DriveGroups) -> tuple[int, ...]:
    """Return a sort key that is lowest for the drives most likely to fail together."""
    return drives.tolerated, drives.kind != "hdd", -drives.groups * drives.width, -drives.bytes


class _DowntimeModel:
    """The causes of downtime of one cluster, each in minutes per year."""

    def __init__(self, simulator: ClusterSimulator) -> None:
        self.simulator = simulator
        self.model = simulator.model
        self.ledger = Ledger(self.model.rules)
        self.causes: dict[str, Cause] = {}

    def unavailability(self, name: str, part: Text, rate_rule: str, minutes: int | None = None) -> Any:
        """Return the share of time a part is down; an outage lasts ``total_minutes``, by default the repair time."""
        key = f"downtime.{name}_down"
        title = Text("{part}: share of time out of service", part=part)
        if minutes is None:
            return self.ledger.record_fraction(
                key, title, UNAVAILABILITY, "share", _YEAR_INPUT, failures=rate_rule, repair="recovery.repair_minutes"
            )
        return self.ledger.record_fraction(
            key, title, UNAVAILABILITY, "share", _YEAR_INPUT | {"repair": (int(minutes), "minutes")}, failures=rate_rule
        )

    def add_cause(self, name: str, title: Text, share: str, inputs: FormulaInputs, /, **rules: str) -> None:
        minutes = self.ledger.record_fraction(
            f"downtime.{name}", title, f"year * {share}", "minutes", {**_YEAR_INPUT, **inputs}, **rules
        )
        self.causes[name] = Cause(title, minutes)

    def stopped_share(self, *keys: str) -> Fraction:
        """Return the share of placed guests that a failure stops; if the cluster has HA, only HA guests count."""
        down = self.simulator.simulate(frozenset(keys)).failover.down
        by_node = self.simulator.placement.batches_by_node
        restarts = self.model.has_ha or self.model.restarts_manually
        stopped = sum(len(batch.names) for _, batch in down if batch.home and batch.ha == restarts)
        if not stopped:
            return Fraction(0)
        total = sum(len(batch.names) for batches in by_node.values() for batch in batches if batch.ha == restarts)
        return Fraction(stopped, total)

    def add_node_failures(self) -> None:
        model = self.model
        restarts = model.has_ha or model.restarts_manually
        rto = model.design.recovery.rto_minutes
        down = self.unavailability("node", Text("Node"), _NODE_FAILURE_RULE, None if restarts else rto)
        if model.restarts_manually:
            title = Text("Manual restart on another node")
            self.add_cause(
                "restart", title, "down", {"down": self.unavailability("restart", title, _NODE_FAILURE_RULE, rto)}
            )
        if model.has_ha:
            self.add_cause(
                "restart",
                Text("Restart after its node fails"),
                "min(1, max(0, failures * (release + master + boot) / minute / year))",
                {"minute": (SECONDS_PER_MINUTE, "s")},
                failures=_NODE_FAILURE_RULE,
                release="recovery.release_s",
                master="recovery.master_s",
                boot="downtime.boot_s",
            )
        if restarts:
            title = Text("Common-cause failure of all nodes")
            self.add_cause("common", title, COMMON_CAUSE, {"down": down}, common="downtime.common_share")
            self._add_multi_node_failures(down)
        else:
            self.add_cause("node", Text("Waiting for its node to be repaired"), "down", {"down": down})
        if model.external_storage and model.storage_lacks_redundancy:
            self.add_cause("storage", ENDPOINT_LABELS[model.external_storage], "down", {"down": down})
        elif model.external_storage:  # its controllers are modelled like nodes
            self.add_cause(
                "storage",
                ENDPOINT_LABELS[model.external_storage],
                COMMON_CAUSE,
                {"down": down},
                common="downtime.common_share",
            )

    def _add_multi_node_failures(self, down: Any) -> None:
        model = self.model
        traffic = self.model.design.traffic
        domains = [sorted(nodes, key=model.node_sizes.__getitem__, reverse=True) for nodes in model.failure_domains]
        nodes = [node for one_per_domain in zip_longest(*domains) for node in one_per_domain if node]
        if model.witness and self.stopped_share(nodes[0], model.witness):
            share = f"down * {excess_failures_formula(0, len(nodes))}"
            self.add_cause("witness", Text("One node while the witness is down"), share, {"down": down})
        rebuild = traffic.rebuild_minutes if model.uses_ceph and traffic else None
        if rebuild is not None and rebuild < model.rules("recovery.repair_minutes"):
            # Once a failed node's copies are rebuilt, only its monitor is still missing.
            monitors = model.design.quorum.monitors or 0
            self.add_cause(
                "monitors",
                Text("Majority of Ceph monitors at once"),
                excess_failures_formula(monitors // 2, monitors),
                {"down": down},
            )
            down = self.unavailability("copies", Text("Replicas on a node"), _NODE_FAILURE_RULE, rebuild)
        fatal_count = next((n for n in range(1, len(nodes)) if self.stopped_share(*nodes[:n])), len(nodes))
        inputs = {"down": down, "hit": (self.stopped_share(*nodes[:fatal_count]), "share")}
        self.add_cause(
            "nodes",
            Text("Several nodes at once"),
            f"hit * {excess_failures_formula(fatal_count - 1, len(nodes))}",
            inputs,
        )
        if model.is_stretch:
            self._add_same_site_failures(down)

    def _add_same_site_failures(self, down: Any) -> None:
        """Add the stretch-mode outage in which the nodes with a site's copies fail, but not the whole site."""
        model = self.model
        site = max(model.failure_domains, key=len)
        copies = model.copies // len(model.sites)
        if stopped := self.stopped_share(*site[:copies]):
            inputs = {"down": down, "hit": (stopped, "share"), "sites": (len(model.sites), "")}
            share = f"min(1, sites * hit * {excess_failures_formula(copies - 1, len(site))})"
            self.add_cause("site_nodes", Text("Several nodes at one site at once"), share, inputs)

    def add_switch_failures(self) -> None:
        if not self.model.known_switches:
            return
        single_impact = {key: self.stopped_share(key) for key in self.model.known_switches}
        pair_impact = sum(
            self.stopped_share(*keys)
            for keys in combinations((key for key in single_impact if not single_impact[key]), 2)
        )
        down = self.unavailability("switch", Text("Switch"), "downtime.switch_failures")
        inputs = {"down": down, "single": (sum(single_impact.values()), ""), "pairs": (pair_impact, "")}
        self.add_cause("switches", Text("Switches"), "min(1, single * down + pairs * down ** 2)", inputs)

    def add_drive_failures(self) -> None:
        model = self.model
        storage = self.model.design.storage
        for pool, hosts in enumerate(model.pool_drives):
            if not hosts:
                continue
            host, drives = min(hosts.items(), key=lambda item: _drive_resilience(item[1]))
            name = storage.pools[pool].medium
            title = Text("More drives than the pool tolerates")
            if len(storage.pools) > 1:
                title = with_pool_name(stated_medium(storage.pools[pool]), title)
            groups = drives.groups
            share = excess_failures_formula(drives.tolerated, drives.width)
            minutes = model.design.recovery.rto_minutes if len(model.nodes) == 1 else None
            if model.uses_ceph:
                first_drive = next(key for key, location in model.drives.items() if location[:2] == (host, pool))
                time = recovery_time(model, self.simulator.simulate(frozenset([first_drive])).pools[pool])
                minutes = None if time is None else time.value(model.rules)
                groups = len(model.sites) if model.is_stretch else 1  # in stretch mode each site has to keep a copy
                spare = min(storage.copies - (storage.min_size or 1), storage.copies // groups - 1)
                if (chunks := model.erasure_on(pool)) is not None:
                    spare = min(spare, chunks.total - chunks.min_size)
                osds_per_site = Counter[int]()
                for node, osds in hosts.items():
                    osds_per_site[model.nodes[node] % groups] += osds.groups * osds.width
                share = excess_failures_formula(spare, max(osds_per_site.values()))
            rate_rule = "downtime.disk_failures" if drives.kind == "hdd" else "downtime.flash_failures"
            inputs = {"down": self.unavailability(name, Text("Drive"), rate_rule, minutes), "groups": (groups, "")}
            self.add_cause(name, title, f"min(1, groups * {share})", inputs)

    def total_minutes(self) -> Minutes:
        """Return the combined downtime; its range comes from the least certain input of the largest cause."""
        cause_inputs = {name: (cause.minutes, "minutes") for name, cause in self.causes.items()}
        formula = f"round(year * {any_down_formula(f'{name} / year' for name in cause_inputs)})"
        title = Text("Downtime in minutes per year, typical")
        typical = self.ledger.record_figure(
            "downtime.typical", title, formula, "minutes", {**_YEAR_INPUT, **cause_inputs}
        )
        dominant = "common" if self.model.has_ha or self.model.restarts_manually else "node"
        uncertain_minutes = [cause.minutes for name, cause in self.causes.items() if name in (dominant, "storage")]
        inputs: FormulaInputs = {**_YEAR_INPUT, "typical": typical, "unsure": (uncertain_minutes, "minutes")}

        def range_bound(name: str, title: Text, formula: str) -> int:
            rule = f"downtime.{dominant}_{name}"
            return self.ledger.record_figure(f"downtime.{name}", title, formula, "minutes", inputs, factor=rule)

        low = "max(0, floor(typical - sum(unsure) * max(0, 1 - factor)))"
        high = "min(year, ceil(typical + sum(unsure) * max(0, factor - 1)))"
        return Minutes(
            range_bound("low", Text("Downtime in minutes per year, low"), low),
            typical,
            range_bound("high", Text("Downtime in minutes per year, high"), high),
        )


def estimate_downtime(simulator: ClusterSimulator) -> Downtime:
    """Return the expected downtime of a guest in one cluster; if the cluster has HA, of an HA guest.

    Notes
    -----
    Independent failures alone would give every cluster a minute or two. Common-cause failures of all nodes (the beta
    factor of IEC 61508) dominate, and adding nodes does not reduce them.
    """
    estimate = _DowntimeModel(simulator)
    model = simulator.model
    estimate.add_node_failures()
    estimate.add_switch_failures()
    estimate.add_drive_failures()
    minutes = estimate.total_minutes()
    text = Text(
        "A VM can expect about {low} to {high} min of downtime per year, typically {typical} min. This is a modelled "
        "long-term average, not a guarantee: a single outage can last much longer."
    )
    texts = [text.filled(low=minutes.low, high=minutes.high, typical=minutes.typical)]
    if model.has_ha:
        texts.append(Text("More nodes barely reduce it; they provide headroom for maintenance."))
    if model.has_ha and model.demand.non_ha_guests:
        texts.append(Text("It does not apply to VMs without HA, which stay down until their node is repaired."))
    left_out = list(_EXCLUDED_CAUSES)
    if len(model.known_switches) < len(model.switches):
        left_out.append(Text("Switches with unknown cabling"))
    if model.storage_is_unspecified:
        left_out.append(Text("Unspecified storage"))
    calculations = tuple(estimate.ledger.calculations)
    used_rules = dict.fromkeys(rule for calculation in calculations for rule in calculation.rules)
    return Downtime(
        minutes_per_year=minutes,
        text=join_sentences(texts),
        causes=tuple(sorted(estimate.causes.values(), key=lambda cause: cause.minutes, reverse=True)),
        left_out=tuple(left_out),
        parameters=tuple(
            rule
            for rule in {**used_rules, "recovery.repair_minutes": None}
            if model.rules[rule].kind is RuleKind.PRACTICE
        ),
        calculations=calculations,
    )


def fleet_downtime(sites: Mapping[str, Downtime]) -> Downtime:
    """Return the downtime of the worst site, with a sentence that names the best site."""
    typical = {name: estimate.minutes_per_year.typical for name, estimate in sites.items()}
    worst = max(typical, key=typical.__getitem__)
    best = min(typical, key=typical.__getitem__)
    if worst == best:
        return sites[worst]
    text = Text("This is for the weakest site, {worst}; at the best site, {best}, it is typically {typical} min.")
    texts = sites[worst].text, text.filled(worst=worst, best=best, typical=typical[best])
    return replace(sites[worst], text=join_sentences(texts))
