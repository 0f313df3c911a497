"""Manual failover of a lost site's guests to the standby site."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from wizard.engine.availability.site_recovery import SITE_RTO_TITLE
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.compute.restart.vms import guest_names
from wizard.engine.drill.cluster_model import ClusterModel
from wizard.engine.drill.explanation import join_sentences
from wizard.engine.drill.guests import GuestPlacement
from wizard.engine.drill.outcome import FailureOutcome
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.sites import takeover_sites
from wizard.model.labels.names import abbreviate_vm_names, lost_time
from wizard.model.parts.standby import MANUAL_FAILOVER_NOTICE, Standby
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.design import Design
from wizard.model.results.failures import Answer, Failure, GuestCounts, NodeGuests
from wizard.model.results.missing_copy import describe_missing_copy
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE

_DISPLACED = "\0"
"""Takes the place of the site's name for the guests of a lost site."""


class _Guest(NamedTuple):
    name: str
    node: str


def _with_moved_guests(failure: Failure, moves: Sequence[tuple[_Guest, str]]) -> Failure:
    """Return a failure in which these guests run again, each on the given node."""
    left = Counter(guest.node for guest, _ in moves)
    started = len(moves)
    received: dict[str, list[str]] = {}
    for guest, node in moves:
        received.setdefault(node, []).append(guest.name)

    def restate(node: NodeGuests) -> NodeGuests:
        own = node.own
        moved = left[node.device]
        names = (*node.taken_names, *received.get(node.device, ()))
        return NodeGuests(node.device, GuestCounts(own.run, own.restart + moved, own.down - moved), len(names), names)

    down = Counter(failure.down_names) - Counter(guest.name for guest, _ in moves)
    return replace(
        failure,
        guests=GuestCounts(failure.guests.run, failure.guests.restart + started, failure.guests.down - started),
        down_names=tuple(down.elements()),
        nodes=tuple(map(restate, failure.nodes)),
    )


def _is_intact(model: ClusterModel, outcome: FailureOutcome) -> bool:
    """Return whether all nodes of a cluster can start guests; a standby cluster has no spare one."""
    usable = outcome.connectivity.quorate_nodes & outcome.connectivity.client_reachable
    return outcome.writable and usable == model.nodes.keys()


@dataclass(frozen=True)
class StandbyFailover:
    """Places the replicated guests of lost sites on the standby nodes, and restates the failure accordingly."""

    design: Design
    standby: Standby
    answers: Answers
    models: Mapping[str, ClusterModel]
    """The clusters by their key prefix."""

    def apply(self, failure: Failure, outcomes: Mapping[str, FailureOutcome], backups_survive: bool) -> Failure:
        """Return a failure as it ends after the failover, if a cluster has lost all its rooms and another is intact."""
        names = takeover_sites(self.answers)
        clusters = zip(self.models, self.design.clusters, strict=True)
        targets = [prefix for prefix, cluster in clusters if cluster.site in names and cluster.role != "further"]
        lost = [
            prefix for prefix, outcome in outcomes.items() if outcome.failed.issuperset(self.models[prefix].site_keys)
        ]
        working = [prefix for prefix in targets if _is_intact(self.models[prefix], outcomes[prefix])]
        replicas = [guest for prefix in lost for guest in self._replicated_guests(prefix, outcomes[prefix])]
        if not replicas:
            return self._with_paused_replication(failure, targets)
        if not working or (self.standby.method == "backup-sync" and not backups_survive):
            return failure
        hosts = self._target_nodes(working[0], lost)
        moves = list(zip(replicas, hosts, strict=False))
        others_stop = any(outcome.state == "stops" for prefix, outcome in outcomes.items() if prefix not in lost)
        loses_backup_site = any(self.answers.headquarters.name in self.models[prefix].sites for prefix in lost)
        lost_groups = (group for prefix in lost for group in self.models[prefix].groups)
        unsaved = sum(group.count for group in lost_groups if not (group.backup or group.standby))
        gaps = [describe_missing_copy(self.design) if loses_backup_site else None, describe_vms_without_backup(unsaved)]
        restated = self._after_failover(
            _with_moved_guests(failure, moves), self.models[working[0]], len(moves), list(filter(None, gaps))
        )
        if len(moves) < len(replicas) or others_stop:
            return replace(restated, state="stops", seconds=None, seconds_at_most=None, pause=failure.pause)
        return restated

    def _replicated_guests(self, prefix: str, outcome: FailureOutcome) -> Iterator[_Guest]:
        replicated = {
            name for group, names in guest_names(self.models[prefix].groups) if group.standby for name in names
        }
        for _, batch in outcome.failover.down:
            yield from (_Guest(name, prefix + batch.home) for name in batch.names if batch.home and name in replicated)

    def _target_nodes(self, prefix: str, lost: list[str]) -> list[str]:
        """Return a node of a cluster for each replicated guest of the lost sites that has room beside its own."""
        target = self.models[prefix]
        displaced = (
            group.model_copy(update={"site": _DISPLACED})
            for site in lost
            for group in self.models[site].replicated_groups
        )
        placement = GuestPlacement(replace(target, groups=(*target.groups, *displaced)))
        nodes = [
            prefix + node
            for node, batches in placement.batches_by_node.items()
            for batch in batches
            for _ in batch.names
            if batch.site == _DISPLACED
        ]
        pushed_out = sum(len(batch.names) for batch in placement.unplaced if batch.site != _DISPLACED)
        return nodes[pushed_out:]

    def _after_failover(self, failure: Failure, target: ClusterModel, started: int, gaps: list[Text]) -> Failure:
        recovery = self.design.recovery
        site = target.sites[0]
        ledger = Ledger(target.rules)
        minute = {"minute": (SECONDS_PER_MINUTE, "s")}
        inputs = {**minute, "minutes": (int(recovery.site_rto_minutes or 0), "minutes")}
        seconds = ledger.record_figure("failure.seconds", SITE_RTO_TITLE, "minutes * minute", "s", inputs)
        details = [Text("{n:VM is|VMs are} started manually at {site}.", n=started, site=site)]
        if down := failure.down_names:
            details.append(
                Text("{n:VM is|VMs are} out of service{names:appended}.", n=len(down), names=abbreviate_vm_names(down))
            )
        loss = Text("A VM that starts from its replica loses the changes since the last replication.")
        if self.standby.method == "backup-sync":
            loss = Text("The VMs are restored from the copy of the backup, and lose all later changes.")
        data = Answer(Text("All but the last {time}", time=lost_time(recovery.site_rpo_minutes or 0)), loss)
        if gaps:
            data = Answer(Text("Only partly"), join_sentences([loss, *gaps]))
        notice = MANUAL_FAILOVER_NOTICE
        if down:
            notice = join_sentences([Text("This applies only to the VMs that are taken over."), notice])
        return replace(
            failure,
            state="manual",
            data_lost=self.standby.method == "backup-sync",
            seconds=seconds,
            seconds_at_most=seconds,
            works=Answer(
                Text("Only partly") if down else Text("Yes, after manual intervention"), join_sentences(details)
            ),
            pause=Answer(Text("Up to {time:minutes}", time=recovery.site_rto_minutes), notice),
            data=data,
            further=Answer(Text("No"), Text("No further site stands by, and a failed node may stop VMs.")),
            remedy=Text("Keep the lost site switched off, then start its VMs at {site}", site=site),
            text=join_sentences([*details, MANUAL_FAILOVER_NOTICE]),
            calculations=(*failure.calculations, *ledger.calculations),
        )

    def _with_paused_replication(self, failure: Failure, targets: list[str]) -> Failure:
        """Return a failure that interrupts replication with its effect on the data."""
        sources = {link.site for link in self.standby.links}
        ends = [prefix for prefix, model in self.models.items() if prefix in targets or model.sites[0] in sources]
        causes = {prefix + self.models[prefix].wan_link for prefix in ends}
        target_sites = {prefix + key for prefix in targets for key in self.models[prefix].site_keys}
        causes |= target_sites
        if failure.guests.down or causes.isdisjoint(failure.devices):
            return failure
        evidence = Text("Replication has stopped: if a site is lost now, all changes since then are lost.")
        further = failure.further
        if not target_sites.isdisjoint(failure.devices):
            further = Answer(Text("Not if another site is lost"), Text("No site stands by until the repair."))
        return replace(
            failure,
            further=further,
            data=Answer(Text("Yes, but replicas fall behind"), evidence),
            data_lost=False,
            remedy=Text("Restore the standby site, then check the replication")
            if failure.data_lost
            else failure.remedy,
            text=join_sentences([failure.works.evidence, evidence]),
        )
