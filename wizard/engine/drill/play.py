"""Failure simulation of a whole design: one cluster or the sites of a fleet, plus the backup servers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cached_property

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.drill.downtime import downtime, of_fleet
from wizard.engine.drill.figures import compute_left, figures
from wizard.engine.drill.outcome import Cluster, Outcome
from wizard.engine.drill.plant import Keys, Plant, cable_device, pair
from wizard.engine.drill.rows import Case, worst_cases
from wizard.engine.drill.words import Told, sentences
from wizard.engine.fleet.sites import guests_by_site
from wizard.model.assessment import Design
from wizard.model.failures import STATES, Device, Downtime, Failure, GuestCounts, NodeGuests
from wizard.model.names import ROLES, joined
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

_LINE = Device("site-link", "site-link", Text("Link to the other sites"))


def _plants(design: Design, answers: Answers, rules: Rulebook) -> Iterator[tuple[str, Plant]]:
    """Yield the device key prefix and the model of each cluster."""
    if not design.per_site:
        yield "", Plant(design, answers, demand(answers, Ledger(rules)), answers.groups, rules)
        return
    sized = {site.name: answers.of_site(site, groups) for site, groups in guests_by_site(answers)}
    own = {site.name: groups for site, groups in guests_by_site(replace(answers, survive_site_loss=False))}
    for number, one in enumerate(design.per_site, start=1):
        asked = sized[one.site]
        yield f"{number}:", Plant(one.design, asked, demand(asked, Ledger(rules)), own[one.site], rules)


class Drill:
    """Failure simulation of a design sized for the given answers. All results are computed on demand."""

    def __init__(self, design: Design, answers: Answers, rules: Rulebook) -> None:
        self._design, self._answers, self._rules = design, answers, rules

    @cached_property
    def _clusters(self) -> dict[str, Cluster]:
        return {prefix: Cluster(plant) for prefix, plant in _plants(self._design, self._answers, self._rules)}

    @cached_property
    def _places(self) -> dict[str | None, tuple[str, int]]:
        """The cluster prefix and the site index within that cluster, by site name."""
        return {name: (at, site) for at, one in self._clusters.items() for site, name in enumerate(one.plant.sites)}

    @cached_property
    def _backups(self) -> dict[str, tuple[str, int] | None]:
        """The location of each backup server; None for a site without nodes."""
        servers = [one for one in self._design.nodes if one.role == "backup"]
        here = self._design.backup.side_by_side if self._design.backup else 0
        return {
            "backup" if len(servers) == 1 else f"backup-{n}": self._places.get(
                one.site if n <= here else one.site or ""
            )
            for n, one in enumerate(servers, start=1)
        }

    @cached_property
    def devices(self) -> dict[str, Device]:
        """All devices that can fail, by key."""
        found = list(map(cable_device, self._design.cabling))
        for at, cluster in self._clusters.items():
            for one in (*cluster.plant.devices.values(), *([_LINE] if at else [])):
                own = at and one.what != "witness"
                found.append(Device(at + one.key, one.what, self._named(at, one.title)) if own else one)
        for number, key in enumerate(self._backups, start=1):
            title = ROLES[key] if key in ROLES else Text("Backup server {n}", n=number)
            found.append(Device(key, "backup-server", title))
        return {one.key: one for one in found}

    def _named(self, at: str, text: Text) -> Text:
        return Text("{site}: {reason}", site=self._clusters[at].plant.sites[0], reason=text) if at else text

    def _within(self, at: str, failed: Keys) -> Keys:
        return frozenset(key.removeprefix(at) for key in failed if key.startswith(at))

    def _reached(self, key: str, place: tuple[str, int] | None, origin: str, failed: Keys) -> bool:
        """Return whether cluster ``origin`` reaches a machine on the customer's switches at ``location``."""
        at, site = place or (None, 0)
        if key in failed or ((at != origin or site) and {f"{at}site-link", f"{origin}site-link"} & failed):
            return False
        off = frozenset() if at is None else self._clusters[at].plant.off(self._within(at, failed))
        lan = pair("lan/", site)
        cabling = {"": self._design.cabling} | ({at: self._clusters[at].plant.design.cabling} if at else {})
        plugs = [
            (
                f"{where}cable-{run.number}",
                lan[((run.end.path or 1) - 1) % len(lan)] if run.end.path else run.end.device,
            )
            for where, runs in cabling.items()
            for run in runs
            if run.start.device == key
        ]
        return any(cable not in failed and end not in off for cable, end in plugs or [("", end) for end in lan])

    def _after(self, at: str, failed: Keys) -> Outcome:
        """Simulate a failure in one cluster. A fleet has a single QDevice, at headquarters."""
        cluster, own = self._clusters[at], self._within(at, failed)
        if cluster.plant.witness == "qdevice":
            host = "qdevice", self._places.get(self._answers.headquarters.name) if at else (at, 0)
            if self._answers.backup.qdevice and self._backups:
                host = next(iter(self._backups.items()))
            if "qdevice" in failed or not self._reached(*host, at, failed):
                own |= {"qdevice"}
        return cluster.after(own)

    def _lost_backups(self, failed: Keys) -> list[str]:
        sites = {key: place and f"{place[0]}site-{place[1] + 1}" for key, place in self._backups.items()}
        return [key for key, site in sites.items() if key in failed or site in failed]

    def _backups_kept(self, failed: Keys) -> bool:
        """Return whether a complete backup copy survives; tapes and removable disks are stored off site."""
        backup, servers, lost = self._design.backup, list(self._backups), set(self._lost_backups(failed))
        if backup is None:
            return False
        if backup.tape or backup.removable or backup.object_store or backup.offsite == "hosted":
            return True
        each = backup.side_by_side
        return any(lost.isdisjoint(servers[first : first + each]) for first in range(0, len(servers), each))

    def judge(self, keys: Iterable[str]) -> Failure:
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
        failed, ledger = frozenset(one.key for one in devices), Ledger(self._rules)
        every = {at: self._after(at, failed) for at in self._clusters}
        hit = [at for at, one in every.items() if one.failed] or list(every)
        hindered = not all(self._reached(*server, at, failed) for server in self._backups.items() for at in every)
        kinds, kept = [one.what for one in devices], self._backups_kept(failed)

        def tell(at: str, ledger: Ledger) -> Told:
            plant = self._clusters[at].plant
            return Told(plant, every[at], figures(plant, every[at], ledger), kinds, kept, hindered)

        if len(hit) > 1:
            hit.sort(key=lambda at: (tell(at, Ledger(self._rules)).data_lost, every[at].gravity), reverse=True)
        return self._record(devices, hit, tell(hit[0], ledger), every, ledger)

    def _record(
        self, devices: list[Device], hit: list[str], told: Told, every: dict[str, Outcome], ledger: Ledger
    ) -> Failure:
        now, found, keys = told.now, told.figures, tuple(one.key for one in devices)
        nodes = tuple(node for at, one in every.items() for node in _nodes(at, self._clusters[at], one))
        guests = GuestCounts(*(sum(getattr(one.own, name) for one in nodes) for name in ("run", "restart", "down")))
        cores, memory = compute_left([(self._clusters[at].plant, one) for at, one in every.items()], ledger)
        must_hold = [] if now.harmful else [what for at in hit for what in self._clusters[at].must_hold(every[at])]
        works, further = told.works(guests, list(every.values())), told.further(list(dict.fromkeys(must_hold)))
        dark = {*keys, *self._lost_backups(frozenset(keys)), *(at + key for at in every for key in every[at].off)}
        return Failure(
            what="+".join(told.kinds),
            count=len(devices),
            devices=keys,
            title=joined((one.title for one in devices), " + ") if devices else Text("Nothing has failed"),
            state=now.state,
            quorum=bool(now.reach.members),
            storage="writes" if now.writes else "stopped",
            guests=guests,
            down_names=tuple(name for one in every.values() for _, lot in one.fates.down for name in lot.names),
            seconds=found.seconds,
            seconds_at_most=found.seconds_at_most,
            cores_left=cores,
            memory_left_bytes=memory,
            copies_left=found.copies,
            fill_percent=found.fill,
            next_may_fail=not now.harmful and "node" not in must_hold,
            works=works,
            pause=told.pause(),
            data=told.data(),
            further=further if hit[1:] else replace(further, evidence=self._named(hit[0], further.evidence)),
            remedy=told.remedy(),
            text=sentences([works.evidence, *told.technical(cores, memory)]),
            data_lost=told.data_lost,
            dark=tuple(sorted(dark & self.devices.keys())),
            nodes=nodes,
            calculations=tuple(ledger.calculations),
        )

    @cached_property
    def rows(self) -> tuple[Failure, ...]:
        """Results of every single failure and the relevant double failures, least severe first."""
        found = [replace(self.judge(keys), title=title) for title, keys in self._cases()]
        return tuple(sorted(found, key=lambda one: (list(STATES).index(one.state), one.data_lost, one.guests.down)))

    def _cases(self) -> Iterator[Case]:
        """Yield the scenarios; a further site of a fleet adds one only if its result is new."""
        seen = set()
        for at, cluster in self._unlike.items():
            for title, own in (*worst_cases(cluster), *([(_LINE.title, (_LINE.key,))] if at else [])):
                keys = tuple(key if key == "qdevice" else at + key for key in own)
                end = title, cluster.after(frozenset(own)).state, self._backups_kept(frozenset(keys))
                if end not in seen:
                    seen.add(end)
                    yield title if own == ("qdevice",) else self._named(at, title), keys
        if self._backups:
            yield ROLES["backup"], tuple(self._backups)[:1]

    @cached_property
    def _unlike(self) -> dict[str, Cluster]:
        """One simulator for each group of identically built clusters."""
        found: dict[object, str] = {}
        for at, cluster in self._clusters.items():
            design, backs_up = cluster.plant.design, (at, 0) in self._backups.values()
            if cluster.plant.groups:
                found.setdefault((design.links, design.drive_groups, design.recovery, backs_up), at)
        return {at: self._clusters[at] for at in found.values()}

    @cached_property
    def downtime(self) -> Downtime:
        """The expected yearly downtime of a guest; in a fleet, at the worst site."""
        if not self._design.per_site:
            return downtime(self._clusters[""])
        return of_fleet({one.plant.sites[0]: downtime(one) for one in self._unlike.values()})


def _nodes(at: str, cluster: Cluster, now: Outcome) -> Iterator[NodeGuests]:
    moved, down = Counter[str](), Counter[str]()
    taken: dict[str, list[str]] = {node: [] for node in cluster.plant.nodes}
    for node, lot in now.fates.moved:
        moved[lot.home] += len(lot.names)
        taken[node] += lot.names
    for _, lot in now.fates.down:
        down[lot.home] += len(lot.names)
    for node, number in cluster.seating.numbers.items():
        own = GuestCounts(number - moved[node] - down[node], moved[node], down[node])
        yield NodeGuests(at + node, own, len(taken[node]), tuple(taken[node]))
