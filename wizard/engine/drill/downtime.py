"""Expected yearly downtime of a guest, based on the failures that stop it in the simulation."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from fractions import Fraction
from itertools import combinations
from typing import Any

from wizard.engine.demand.ledger import Ledger
from wizard.engine.drill.copies import refill
from wizard.engine.drill.odds import COMMON, DOWN, YEAR, any_of, more_than
from wizard.engine.drill.outcome import Cluster
from wizard.engine.drill.words import sentences
from wizard.model.calculation import Given
from wizard.model.failures import Cause, Downtime, Minutes
from wizard.model.names import PLACES, POOLS
from wizard.model.rulebook import RuleKind
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_MINUTE

_YEAR = {"year": (YEAR, "minutes")}
_STOPS = "downtime.node_failures"
_LEFT_OUT = (
    Text("Updates and planned maintenance"),
    Text("Operator errors and attacks"),
    Text("Application and guest operating system faults"),
    Text("Network cards and cables"),
    Text("Internet connection and inter-site links"),
    Text("Power cuts without a UPS, cooling, fire and water"),
)


class _Model:
    """The causes of downtime of one cluster, each in minutes per year."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.plant = cluster, cluster.plant
        self.ledger = Ledger(self.plant.rules)
        self.causes: dict[str, Cause] = {}

    def down(self, name: str, part: Text, rate: str, minutes: int | None = None) -> Any:
        """Return the share of time a part is down; an outage lasts ``minutes``, by default the repair time."""
        key, title = f"downtime.{name}_down", Text("{part}: share of time out of service", part=part)
        if minutes is None:
            return self.ledger.exact(key, title, DOWN, "share", _YEAR, failures=rate, repair="recovery.repair_minutes")
        return self.ledger.exact(
            key, title, DOWN, "share", _YEAR | {"repair": (int(minutes), "minutes")}, failures=rate
        )

    def cause(self, name: str, title: Text, share: str, given: Given, /, **rules: str) -> None:
        minutes = self.ledger.exact(
            f"downtime.{name}", title, f"year * {share}", "minutes", {**_YEAR, **given}, **rules
        )
        self.causes[name] = Cause(title, minutes)

    def hit(self, *keys: str) -> Fraction:
        """Return the share of guests that a failure stops; if the cluster has HA, only HA guests count."""
        down, homes = self.cluster.after(frozenset(keys)).fates.down, self.cluster.seating.homes
        stopped = sum(len(lot.names) for _, lot in down if lot.ha == self.plant.restarts)
        if not stopped:
            return Fraction(0)
        every = sum(len(lot.names) for lots in homes.values() for lot in lots if lot.ha == self.plant.restarts)
        return Fraction(stopped, every)

    def nodes(self) -> None:
        plant = self.plant
        down = self.down("node", Text("Node"), _STOPS, None if plant.restarts else plant.design.recovery.rto_minutes)
        if plant.restarts:
            self.cause(
                "restart",
                Text("Restart after its node fails"),
                "min(1, max(0, failures * (release + master + boot) / minute / year))",
                {"minute": (SECONDS_PER_MINUTE, "s")},
                failures=_STOPS,
                release="recovery.release_s",
                master="recovery.master_s",
                boot="downtime.boot_s",
            )
            title = Text("Common-cause failure of all nodes")
            self.cause("common", title, COMMON, {"down": down}, common="downtime.common_share")
            self._several(down)
        else:
            self.cause("node", Text("Waiting for its node to be repaired"), "down", {"down": down})
        if plant.store and plant.frail_store:
            self.cause("storage", PLACES[plant.store], "down", {"down": down})
        elif plant.store:  # its controllers are modelled like nodes
            self.cause("storage", PLACES[plant.store], COMMON, {"down": down}, common="downtime.common_share")

    def _several(self, down: Any) -> None:
        plant, traffic = self.plant, self.plant.design.traffic
        nodes = [node for across in zip(*plant.domains, strict=True) for node in across]
        if plant.witness and self.hit(nodes[0], plant.witness):
            share = f"down * {more_than(0, len(nodes))}"
            self.cause("witness", Text("One node while the witness is down"), share, {"down": down})
        rebuild = traffic.rebuild_minutes if plant.ceph and traffic else None
        if rebuild is not None and rebuild < plant.rules("recovery.repair_minutes"):
            # Once a failed node's copies are rebuilt, only its monitor is still missing.
            monitors = plant.design.quorum.monitors or 0
            self.cause(
                "monitors",
                Text("Majority of Ceph monitors at once"),
                more_than(monitors // 2, monitors),
                {"down": down},
            )
            down = self.down("copies", Text("Replicas on a node"), _STOPS, rebuild)
        fatal = next((n for n in range(1, len(nodes)) if self.hit(*nodes[:n])), len(nodes))
        given = {"down": down, "hit": (self.hit(*nodes[:fatal]), "share")}
        self.cause("nodes", Text("Several nodes at once"), f"hit * {more_than(fatal - 1, len(nodes))}", given)
        if len(plant.sites) > 1:
            self._several_at_one_site(down)

    def _several_at_one_site(self, down: Any) -> None:
        """Add the stretch-mode outage in which the nodes with a site's copies fail, but not the whole site."""
        plant = self.plant
        site, copies = plant.domains[0], plant.design.storage.copies // len(plant.sites)
        if hit := self.hit(*site[:copies]):
            given = {"down": down, "hit": (hit, "share"), "sites": (len(plant.sites), "")}
            share = f"min(1, sites * hit * {more_than(copies - 1, len(site))})"
            self.cause("site_nodes", Text("Several nodes at one site at once"), share, given)

    def switches(self) -> None:
        alone = {key: self.hit(key) for key in self.plant.switches}
        pairs = sum(self.hit(*both) for both in combinations((key for key in alone if not alone[key]), 2))
        down = self.down("switch", Text("Switch"), "downtime.switch_failures")
        given = {"down": down, "single": (sum(alone.values()), ""), "pairs": (pairs, "")}
        self.cause("switches", Text("Switches"), "min(1, single * down + pairs * down ** 2)", given)

    def drives(self) -> None:
        plant, storage = self.plant, self.plant.design.storage
        for pool, drives in enumerate(plant.design.drive_groups):
            name, title = storage.pools[pool].medium, Text("More drives than the pool tolerates")
            if len(storage.pools) > 1:
                title = Text("{pool}: {limit}", pool=POOLS[name], limit=title)
            groups, share = drives.groups, more_than(drives.tolerated, drives.width)
            minutes = plant.design.recovery.rto_minutes if len(plant.nodes) == 1 else None
            if plant.ceph:
                first = next(key for key, at in plant.drives.items() if at[1] == pool)
                time = refill(plant, self.cluster.after(frozenset([first])).pools[pool])
                minutes = None if time is None else time.value(plant.rules)
                groups = len(plant.sites)  # in stretch mode each site has to keep a copy
                spare = min(storage.copies - (storage.min_size or 1), storage.copies // groups - 1)
                share = more_than(spare, len(plant.nodes) // groups * drives.groups * drives.width)
            rate = "downtime.disk_failures" if drives.kind == "hdd" else "downtime.flash_failures"
            given = {"down": self.down(name, Text("Drive"), rate, minutes), "groups": (groups, "")}
            self.cause(name, title, f"min(1, groups * {share})", given)

    def minutes(self) -> Minutes:
        """Return the combined downtime; its range comes from the least certain input of the largest cause."""
        given = {name: (one.minutes, "minutes") for name, one in self.causes.items()}
        formula = f"round(year * {any_of(f'{name} / year' for name in given)})"
        title = Text("Downtime in minutes per year, typical")
        typical = self.ledger.figure("downtime.typical", title, formula, "minutes", {**_YEAR, **given})
        vague = "common" if self.plant.restarts else "node"
        unsure = [one.minutes for name, one in self.causes.items() if name in (vague, "storage")]
        inputs: Given = {**_YEAR, "typical": typical, "unsure": (unsure, "minutes")}

        def end(name: str, title: Text, formula: str) -> int:
            rule = f"downtime.{vague}_{name}"
            return self.ledger.figure(f"downtime.{name}", title, formula, "minutes", inputs, factor=rule)

        low = "max(0, floor(typical - sum(unsure) * max(0, 1 - factor)))"
        high = "min(year, ceil(typical + sum(unsure) * max(0, factor - 1)))"
        return Minutes(
            end("low", Text("Downtime in minutes per year, low"), low),
            typical,
            end("high", Text("Downtime in minutes per year, high"), high),
        )


def downtime(cluster: Cluster) -> Downtime:
    """Return the expected downtime of a guest in one cluster; if the cluster has HA, of an HA guest.

    Notes
    -----
    Independent failures alone would give every cluster a minute or two. Common-cause failures of all nodes (the beta
    factor of IEC 61508) dominate, and adding nodes does not reduce them.
    """
    model, plant = _Model(cluster), cluster.plant
    model.nodes()
    model.switches()
    model.drives()
    minutes = model.minutes()
    text = Text(
        "A VM can expect about {low} to {high} min of downtime per year, typically {typical} min. This is a modelled "
        "long-term average, not a guarantee: a single outage can last much longer."
    )
    said = [text.filled(low=minutes.low, high=minutes.high, typical=minutes.typical)]
    if plant.restarts:
        said.append(Text("More nodes barely reduce it; they provide headroom for maintenance."))
    if plant.restarts and plant.demand.waiting_guests:
        said.append(Text("It does not apply to VMs without HA, which stay down until their node is repaired."))
    calculations = tuple(model.ledger.calculations)
    used = dict.fromkeys(rule for one in calculations for rule in one.rules)
    return Downtime(
        minutes_per_year=minutes,
        text=sentences(said),
        causes=tuple(sorted(model.causes.values(), key=lambda one: one.minutes, reverse=True)),
        left_out=_LEFT_OUT,
        parameters=tuple(
            rule for rule in {**used, "recovery.repair_minutes": None} if plant.rules[rule].kind is RuleKind.PRACTICE
        ),
        calculations=calculations,
    )


def of_fleet(sites: Mapping[str | None, Downtime]) -> Downtime:
    """Return the downtime of the worst site, with a sentence that names the best site."""
    typical = {name: one.minutes_per_year.typical for name, one in sites.items()}
    worst, best = max(typical, key=typical.__getitem__), min(typical, key=typical.__getitem__)
    if worst == best:
        return sites[worst]
    text = Text("This is for the weakest site, {worst}; at the best site, {best}, it is typically {typical} min.")
    said = sites[worst].text, text.filled(worst=worst, best=best, typical=typical[best])
    return replace(sites[worst], text=sentences(said))
