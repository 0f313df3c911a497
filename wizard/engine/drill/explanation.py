"""Texts about a failure: answers to the customer's four questions, the remedy and technical details."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import cached_property

from wizard.engine.drill.cluster_model import ClusterModel, DeviceKeys, pair_keys
from wizard.engine.drill.figures import FailureFigures
from wizard.engine.drill.guests import DownReason
from wizard.engine.drill.outcome import FailureOutcome
from wizard.engine.drill.pool_state import placeable_copies, pool_states
from wizard.model.labels.names import abbreviate_vm_names, join_texts, lost_time, unchecked_backup_notice
from wizard.model.parts.erasure import chunks_of
from wizard.model.results.backup_coverage import describe_vms_without_backup
from wizard.model.results.failures import Answer, Device, DeviceKind, Failure, GuestCounts
from wizard.model.values.text import Text
from wizard.model.values.units import SECONDS_PER_MINUTE, ceil_exact, percent_to_share

_UNSETTLED_MEMBERSHIP = Text(
    "Both sites still reach the witness, so Corosync cannot settle which one continues. Either site may "
    "keep running, or all nodes may reset, and again when they return. Two independent routes between the "
    "sites prevent it."
)
_DOWN_TEXTS: dict[DownReason, Text] = {
    "planned": Text("{n:VM without HA stays|VMs without HA stay} down{names:appended}."),
    "gives-way": Text("To make room, {n:VM|VMs} without HA must be shut down manually{names:appended}."),
    "no-room": Text("{n:VM gets|VMs get} no node with enough capacity{names:appended}."),
    "no-replica": Text("No surviving node has a replica of {n:VM|VMs}{names:appended}."),
    "stuck": Text("{n:VM is|VMs are} out of service{names:appended}."),
}
_CRITICAL_KIND_TEXTS: dict[DeviceKind, Text] = {
    "node": Text("node"),
    "drive": Text("drive"),
    "switch": Text("switch"),
    "link": Text("cable"),
    "witness": Text("witness"),
    "power-feed": Text("power feed"),
    "site-link": Text("inter-site link"),
}
_REPAIR_TEXTS: dict[DeviceKind, Text] = {
    "site": Text("Bring the site back online"),
    "power-feed": Text("Restore power"),
    "site-link": Text("Have the link repaired"),
    "node": Text("Repair the node"),
    "switch": Text("Replace the switch"),
    "link": Text("Restore the connection"),
    "drive": Text("Replace the drive"),
    "witness": Text("Bring the witness back online before any maintenance"),
    "backup-server": Text("Repair it before the next backup"),
}
"""Repair instructions, most urgent first."""
_BACKUP_UNREACHABLE = Text("A backup server is unreachable: it cannot run backups or restores.")


def join_sentences(texts: Iterable[Text]) -> Text:
    return join_texts(texts, " ")


def failure_title(devices: Sequence[Device]) -> Text:
    return join_texts((device.title for device in devices), " + ") if devices else Text("Nothing has failed")


def explain_backup_failure(servers: Sequence[Device], guests: int) -> Failure:
    """Return the failure of backup servers in a design without nodes, whose ``guests`` run elsewhere."""
    keys = tuple(server.key for server in servers)
    unaffected = Text("No VM has to restart.")
    data = Answer(Text("Yes"), Text("No written data is lost."))
    further = Answer(Text("Unknown"), Text("The servers that run the VMs are not part of this design."))
    if servers:
        data = Answer(Text("Yes, but backups are affected"), _BACKUP_UNREACHABLE)
    return Failure(
        what="+".join(server.what for server in servers),
        count=len(servers),
        devices=keys,
        title=failure_title(servers),
        state="runs",
        quorum=True,
        storage="writes",
        guests=GuestCounts(guests, 0, 0),
        down_names=(),
        seconds=0,
        seconds_at_most=0,
        cores_left=0,
        memory_left_bytes=0,
        copies_left=0,
        fill_percent=None,
        next_may_fail=False,
        works=Answer(Text("Yes"), unaffected),
        pause=Answer(Text("No interruption"), unaffected),
        data=data,
        further=further,
        remedy=_REPAIR_TEXTS["backup-server"] if servers else Text("No action required"),
        text=join_sentences([unaffected, data.evidence]),
        data_lost=False,
        dark=tuple(sorted(keys)),
        nodes=(),
        calculations=(),
    )


@dataclass(frozen=True)
class FailureExplainer:
    """Builder of the texts about a failure, based on the worst-affected cluster."""

    model: ClusterModel
    outcome: FailureOutcome
    figures: FailureFigures
    kinds: Sequence[DeviceKind]
    backups_survive: bool
    backups_unreachable: bool
    has_backup: bool
    backup_product: str
    backup_interval: int | None
    """Time between backups, if they run more often than usual [minutes]."""
    offsite_age: Fraction | int | None
    """Greatest age of the off-site copy, if the failure leaves only that copy [minutes]."""

    def service_answer(self, guests: GuestCounts, outcomes: Sequence[FailureOutcome]) -> Answer:
        """Answer “Do we still work?” for the guests of all clusters."""
        if self.outcome.may_reset_all:
            return Answer(Text("Not reliably"), join_sentences([_UNSETTLED_MEMBERSHIP, *self._describe_assumptions()]))
        summary = Text("Only partly") if guests.run or guests.restart else Text("No")
        if self.outcome.awaits_recovery:
            summary = Text("Only after a long outage")
        elif self.outcome.state == "manual":
            summary = Text("Yes, after manual intervention")
        elif self.outcome.state != "stops":
            summary = Text("Yes, after a brief outage") if guests.restart else Text("Yes")
        details = [Text("{n:VM keeps|VMs keep} running.", n=guests.run)] if guests.run else []
        if guests.restart and self.model.restarts_manually:
            details.append(Text("{n:VM is|VMs are} started manually on another node.", n=guests.restart))
        elif guests.restart:
            details.append(Text("{n:VM restarts|VMs restart} automatically.", n=guests.restart))
        for reason, text in _DOWN_TEXTS.items():
            if names := [
                name
                for outcome in outcomes
                for cause, batch in outcome.failover.down
                if cause == reason
                for name in batch.names
            ]:
                details.append(text.filled(n=len(names), names=abbreviate_vm_names(names)))
        return Answer(summary, join_sentences([*details, *self._describe_causes(), *self._describe_assumptions()]))

    def _describe_causes(self) -> Iterator[Text]:
        model = self.model
        outcome = self.outcome
        running = model.nodes.keys() - outcome.lost
        if fenced := len(outcome.lost - outcome.off):
            yield Text("Without quorum, {n:node resets itself|nodes reset themselves}.", n=fenced)
        elif running - outcome.connectivity.quorate_nodes:
            yield Text("Without quorum, no VM can be started or changed.")
        if isolated := len(running - outcome.connectivity.client_reachable):
            yield Text("{n:node is|nodes are} cut off from users; HA does not respond to this.", n=isolated)
        if outcome.lacks_capacity and outcome.failover.moved:
            yield Text("The surviving nodes have too few cores or too little memory for the planned load.")
        if not running:
            return
        if not outcome.monitor_quorum:
            yield Text("The Ceph monitors have no quorum, so all disk I/O stops.")
        elif any(pool.site_missing for pool in outcome.pools):
            yield Text(
                "Some data has no replica at one of the sites: in stretch mode, Ceph neither reads nor writes it."
            )
        elif model.uses_ceph and not outcome.writable:
            yield Text("Some data has too few replicas: Ceph neither reads nor writes it.")
        elif running - outcome.connectivity.storage_connected or not outcome.writable:
            yield Text("VMs have lost their disks; HA does not respond to this.")

    def _describe_assumptions(self) -> Iterator[Text]:
        outcome = self.outcome
        if outcome.may_split and self.model.external_storage:
            yield Text(
                "The cluster and the storage system each choose the surviving site. If they disagree, all VMs stop "
                "until one site is powered off: test this before going live."
            )
        elif outcome.may_split:
            yield Text(
                "Corosync and Ceph each choose the surviving site. If they disagree, all VMs stop until one site is "
                "powered off: test this before going live."
            )
        if self.model.assumed_cables and not {"link", "switch", "power-feed"}.isdisjoint(self.kinds):
            yield Text("The cabling of the existing servers is assumed.")
        if any(key.startswith("feed") for key in outcome.failed) and not outcome.causes_outage:
            yield Text(
                "This requires two feeds: each server connected to both, and the switches of a pair to different ones."
            )

    def duration_answer(self) -> Answer:
        """Answer the question of how long the outage lasts."""
        first = self.figures.seconds
        last = self.figures.seconds_at_most
        rules = self.model.rules
        if first is None or last is None:
            return self._repair_duration_answer()
        if self.outcome.awaits_recovery:
            evidence = Text(
                "Ceph waits {wait} s and then rebuilds the missing replicas.", wait=rules("ceph.recovery_out_s")
            )
            return Answer(Text("Up to {time:minutes}", time=self.figures.recovery_minutes), evidence)
        if self.outcome.may_split:
            typical = self._restart_duration_answer(first, last)
            return Answer(Text("{usual}; at worst all VMs stop", usual=typical.short), typical.evidence)
        return self._restart_duration_answer(first, last)

    def _restart_duration_answer(self, first: int, last: int) -> Answer:
        stall = []
        rules = self.model.rules
        if self.model.uses_ceph and self.figures.copies < self.model.design.storage.copies:
            stall = [Text("Disk I/O on any VM can stall for about {n} s.", n=rules("ceph.recovery_grace_s"))]
        if not first:
            return Answer(Text("No interruption"), join_sentences([Text("No VM has to restart."), *stall]))
        if self.model.restarts_manually:
            text = Text("From the alert until an administrator has started the last VM on another node.")
            return Answer(Text("About {time:minutes}", time=last // SECONDS_PER_MINUTE), text)
        low = first // SECONDS_PER_MINUTE
        high = ceil_exact(Fraction(last, SECONDS_PER_MINUTE))
        evidence = Text("From the first VM restart to the last, plus application start-up time.")
        return Answer(Text("{low} to {high} min", low=low, high=high), join_sentences([evidence, *stall]))

    def _repair_duration_answer(self) -> Answer:
        model = self.model
        recovery = self.model.design.recovery
        if self.data_lost:
            if self.backup_product:
                return Answer(Text("Until restored"), unchecked_backup_notice(self.backup_product))
            if not self.backups_survive:
                return Answer(Text("Until everything is reinstalled"), Text("There is no backup to restore from."))
            if self._describe_vms_without_backup() is not None:
                text = Text(
                    "The hardware is replaced, then the VMs are restored. Those without a backup are reinstalled."
                )
                return Answer(Text("Until restored"), text)
            return Answer(Text("Until restored"), Text("The hardware is replaced, then the VMs are restored."))
        if self._only_unplaced_are_down:
            return Answer(Text("Until capacity is added"), Text("Some VMs have no room even without a failure."))
        if (
            list(self.kinds) == ["node"]
            and not (model.has_ha or model.restarts_manually)
            and recovery.rto_minutes is not None
        ):
            return Answer(Text("About {time:minutes}", time=recovery.rto_minutes), recovery.text)
        evidence = Text("The planned repair time is {time:minutes}.", time=model.rules("recovery.repair_minutes"))
        return Answer(Text("Until repaired"), evidence)

    @property
    def _only_unplaced_are_down(self) -> bool:
        return not any(batch.home for _, batch in self.outcome.failover.down)

    def _surviving_copies(self, failed: DeviceKeys) -> int:
        model = self.model
        available = frozenset(
            [model.external_storage] if model.external_storage else model.nodes
        ) - model.destroyed_devices(failed)
        return min(pool.copies for pool in pool_states(model, failed, available))

    @cached_property
    def data_lost(self) -> bool:
        """Whether data is lost even if every failed machine returns with its drives intact."""
        return not self._surviving_copies(
            self.outcome.failed.difference(self.model.nodes, [self.model.external_storage])
        )

    def data_safety_answer(self) -> Answer:
        """Answer “Is our data safe?”."""
        design = self.model.design
        outcome = self.outcome
        copies_left = self._surviving_copies(self.outcome.failed)
        if self.model.storage_is_unspecified and not self.data_lost:
            return Answer(Text("Unknown"), Text("The storage is not specified."))
        if not copies_left:
            return self._data_loss_answer()
        details = [Text("No written data is lost.")]
        summary = Text("Yes")
        if copies_left == 1 < design.storage.copies:
            summary = (
                Text("Yes, without redundancy") if design.storage.erasure_profile else Text("Yes, one replica left")
            )
        if design.storage.kind == "zfs" and not outcome.connectivity.replicating:
            summary = Text("Yes, but replicas fall behind")
            details = [Text("Replication has stopped: a VM that restarts elsewhere loses all changes since then.")]
        elif design.storage.kind == "zfs" and (outcome.failover.moved or copies_left < design.storage.copies):
            summary = Text("All but the last {time}", time=lost_time(design.recovery.rpo_minutes or 0))
            details = [Text("A VM that starts from its replica loses the changes since the last replication.")]
        elif self.backups_unreachable:
            summary = Text("Yes, but backups are affected")
        if copies_left < design.storage.copies:
            details += self._describe_redundancy_left(copies_left)
        if self.backups_unreachable:
            details.append(_BACKUP_UNREACHABLE)
        return Answer(summary, join_sentences(details))

    def _describe_redundancy_left(self, copies: int) -> Iterator[Text]:
        storage = self.model.design.storage
        if storage.erasure is None:
            yield Text("Remaining replicas: {left} of {n}.", left=copies, n=storage.copies)
        if not storage.erasure_profile:
            return
        for state in self.outcome.pools:
            chunks = self.model.erasure_on(state.pool)
            if chunks is not None and state.copies <= chunks.coding:
                # A block counts as one copy with its data chunks, and as one more for each further chunk.
                chunks_left = max(state.copies, copies) + chunks.data - 1
                text = Text("Erasure coding: at worst {left} of {n:chunk|chunks} left; {data} needed.")
                yield text.filled(left=chunks_left, n=chunks.total, data=chunks.data)
                return

    def _describe_vms_without_backup(self) -> Text | None:
        """Return how many of the cluster's VMs have no backup, if the others can be restored."""
        if not (self.backups_survive or self.backup_product):
            return None
        return describe_vms_without_backup(sum(group.count for group in self.model.groups if not group.backup))

    def _data_loss_answer(self) -> Answer:
        evidence = Text("There is no backup to restore from.")
        if self.backup_product:
            evidence = unchecked_backup_notice(self.backup_product)
        if self.backups_survive and self.offsite_age is not None:
            evidence = Text("A restore from the off-site copy loses up to {time} of changes.")
            evidence = evidence.filled(time=lost_time(self.offsite_age))
        elif self.backups_survive:
            age = self.backup_interval or self.model.rules("recovery.backup_interval_minutes")
            evidence = Text(
                "A restore loses the changes since the last backup; backups run every {age:minutes}.", age=age
            )
        without_backup = self._describe_vms_without_backup()
        if without_backup is not None:
            evidence = join_sentences([evidence, without_backup])
        if not self.data_lost:
            return Answer(Text("Only if the drives are intact"), evidence)
        if without_backup is not None:
            has_backed_up_vms = any(group.backup for group in self.model.groups)
            return Answer(Text("Only partly") if has_backed_up_vms else Text("No"), evidence)
        if self.backups_survive:
            return Answer(Text("Only up to the last backup"), evidence)
        if self.backup_product:
            return Answer(Text("Only if your backup survives"), evidence)
        return Answer(Text("No, backups are lost too") if self.has_backup else Text("No"), evidence)

    def further_failure_answer(self, critical_kinds: Sequence[DeviceKind]) -> Answer:
        """Answer “May something else fail?”."""
        if self.outcome.causes_outage:
            return Answer(Text("No"), Text("VMs are already out of service."))
        if not critical_kinds and (self.model.assumed_cables or self.model.storage_is_unspecified):
            return Answer(Text("Yes"), Text("One more failure is tolerated, as far as drives and cabling are known."))
        if not critical_kinds:
            return Answer(Text("Yes"), Text("One more node, drive, switch or cable failure is tolerated."))
        details = [
            Text("Such a failure could stop VMs, cause data loss or leave less capacity than planned."),
            *self._describe_recovery(),
        ]
        kind_texts = (
            {**_CRITICAL_KIND_TEXTS, "link": Text("cable or controller")}
            if self.model.external_storage
            else _CRITICAL_KIND_TEXTS
        )
        names = [kind_texts[kind] for kind in critical_kinds]
        *others, last = names
        kinds = Text("{first} or {last}", first=join_texts(others), last=last) if others else last
        return Answer(Text("Not if another {kinds} fails", kinds=kinds), join_sentences(details))

    def _reachable_chunks(self, profile: str) -> int:
        damaged = max(sum(host.surviving < host.installed for host in pool.hosts) for pool in self.outcome.pools)
        return max(0, chunks_of(profile).total - damaged)

    def _describe_recovery(self) -> Iterator[Text]:
        model = self.model
        minutes = self.figures.recovery_minutes
        copies = self.model.design.storage.copies
        if minutes is not None and model.design.storage.erasure_profile:
            yield Text("After about {time:minutes}, Ceph has rebuilt the data on the remaining drives.", time=minutes)
        elif minutes is not None:
            restored_copies = min(placeable_copies(model, pool) for pool in self.outcome.pools)
            yield Text(
                "After about {time:minutes}, Ceph is back to {n:replica|replicas}.", time=minutes, n=restored_copies
            )
        elif model.uses_ceph and 0 < self.figures.copies < copies and not model.storage_is_unspecified:
            yield Text("Ceph does not rebuild all replicas automatically before the repair.")

    def remedy(self) -> Text:
        """Return the manual steps needed for the guests, and the first repair to make."""
        steps = list(self._manual_steps())
        if self.kinds or not steps:
            steps.append(self._first_repair())
        if self.outcome.state != "stops" and self.outcome.failover.count_down("planned"):
            steps.append(Text("VMs without HA stay down until then"))
        return join_texts(steps, ". ")

    def _manual_steps(self) -> Iterator[Text]:
        outcome = self.outcome
        if outcome.may_reset_all:
            yield Text("Power off one site until the link is repaired")
        elif outcome.may_split:
            yield Text("If cluster and storage choose different sites, power off one site")
        if self.model.restarts_manually and outcome.failover.moved:
            yield Text("Make sure that the failed node is off, then start its VMs on another node")
        if affected := outcome.failover.count_down("gives-way"):
            yield Text("Manually shut down {n:VM|VMs} without HA to free memory", n=affected)
        if affected := sum(len(batch.names) for _, batch in outcome.failover.down if not batch.home):
            yield Text("Add capacity for {n:VM|VMs}", n=affected)

    def _first_repair(self) -> Text:
        model = self.model
        outcome = self.outcome
        if self.data_lost and self.backups_survive:
            return Text("Replace the hardware, restore from backup")
        if self.data_lost:
            return Text("Precaution: keep an off-site backup")
        if outcome.awaits_recovery:
            return Text("Let Ceph rebuild, then replace the failed parts")
        if not outcome.failed.isdisjoint((model.external_storage, *pair_keys(f"{model.external_storage}/"))):
            return Text("Have the storage system repaired")
        if "witness" in self.kinds and outcome.connectivity.votes + 1 == model.design.quorum.needed:
            return Text("Bring the witness back online first")
        healthy = (outcome.connectivity.client_reachable & outcome.connectivity.storage_connected).difference(
            *(pool.failed_hosts for pool in outcome.pools)
        )
        degraded = outcome.connectivity.quorate_nodes - healthy
        if (
            outcome.causes_outage
            and degraded
            and not outcome.lost
            and len(degraded) <= model.design.compute.failures_tolerated
        ):
            return Text("Power off the affected node and start its VMs elsewhere")
        if outcome.causes_outage and self.kinds.count("node") > 1:
            return Text("Bring the nodes back online one at a time")
        if outcome.failed in map(frozenset, model.cables_by_card.values()):
            return Text("Replace the network card or its cables")
        return self._describe_repairs()

    def _describe_repairs(self) -> Text:
        """Name each kind of device to repair, since the first alone may not end an outage."""
        repairs = {kind: text for kind, text in _REPAIR_TEXTS.items() if kind in self.kinds}
        if self.kinds.count("switch") > 1:
            repairs["switch"] = Text("Replace the switches")
        # The texts for these two say that they can wait, so they stand only alone.
        urgent = [text for kind, text in repairs.items() if kind not in ("witness", "backup-server")]
        if len(urgent) > 1:
            return join_texts(urgent, ". ")
        return next(iter(repairs.values()), Text("No action required"))

    def technical_details(self, cores: int, memory: int) -> Iterator[Text]:
        """Yield sentences on votes, copies, fill, cores and memory."""
        model = self.model
        quorum = self.model.design.quorum
        figures = self.figures
        if quorum.votes > 1:
            yield Text(
                "Votes: {n} of {all}, {needed} required.", n=figures.votes, all=quorum.votes, needed=quorum.needed
            )
        if profile := model.design.storage.erasure:
            yield Text(
                "Ceph: {monitors} of {all:monitor|monitors}, at worst {chunks:chunk|chunks} reachable, "
                "min_size {least}.",
                monitors=self.outcome.connectivity.monitors,
                all=quorum.monitors,
                chunks=self._reachable_chunks(profile),
                least=chunks_of(profile).min_size,
            )
            yield from self._describe_recovery()
        elif model.uses_ceph:
            yield Text(
                "Ceph: {monitors} of {all:monitor|monitors}, at worst {copies:replica|replicas} reachable, "
                "min_size {least}.",
                monitors=self.outcome.connectivity.monitors,
                all=quorum.monitors,
                copies=figures.copies,
                least=self.outcome.pools[0].min_size,
            )
            yield from self._describe_recovery()
        if model.uses_ceph and figures.fill_percent is not None:
            yield Text(
                "With the planned data, the fullest OSD would reach {fill:percent}; Ceph warns at {near:percent} and "
                "stops rebuilding at {most:percent}.",
                fill=percent_to_share(Fraction(figures.fill_percent)),
                near=model.rules("ceph.full.nearfull"),
                most=model.rules("ceph.full.backfillfull"),
            )
        yield Text("Remaining for VMs: {cores:core|cores} and {memory:size}.", cores=cores, memory=memory)
