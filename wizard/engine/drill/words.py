"""Texts about a failure: answers to the customer's four questions, the remedy and technical details."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction
from functools import cached_property

from wizard.engine.drill.copies import held, placeable
from wizard.engine.drill.figures import Figures
from wizard.engine.drill.guests import Why
from wizard.engine.drill.outcome import Outcome
from wizard.engine.drill.plant import Keys, Plant, pair
from wizard.model.failures import Answer, GuestCounts, What
from wizard.model.names import joined, listed
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_MINUTE, count, share

_DOWN: dict[Why, Text] = {
    "planned": Text("{n:VM without HA stays|VMs without HA stay} down: {names}."),
    "gives-way": Text("To make room, {n:VM|VMs} without HA must be shut down manually: {names}."),
    "no-room": Text("No node has capacity for {n:VM|VMs}: {names}."),
    "no-replica": Text("No surviving node has a replica of {n:VM|VMs}: {names}."),
    "stuck": Text("{n:VM is|VMs are} out of service: {names}."),
}
_NEXT: dict[What, Text] = {
    "node": Text("no node failure"),
    "drive": Text("no drive failure"),
    "switch": Text("no switch"),
    "link": Text("no cable failure"),
    "witness": Text("no witness failure"),
    "power-feed": Text("no power feed failure"),
    "site-link": Text("no inter-site link failure"),
}
_MEND: dict[What, Text] = {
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


def sentences(texts: Iterable[Text]) -> Text:
    return joined(texts, " ")


@dataclass(frozen=True)
class Told:
    """Builder of the texts about a failure, based on the worst-affected cluster."""

    plant: Plant
    now: Outcome
    figures: Figures
    kinds: Sequence[What]
    backups_kept: bool
    backups_hindered: bool

    def works(self, guests: GuestCounts, every: Sequence[Outcome]) -> Answer:
        """Answer “Do we still work?” for the guests of all clusters."""
        short = Text("Only partly") if guests.run or guests.restart else Text("No")
        if self.now.waits:
            short = Text("Only after a long outage")
        elif self.now.state == "manual":
            short = Text("Yes, after manual intervention")
        elif self.now.state != "stops":
            short = Text("Yes, after a brief outage") if guests.restart else Text("Yes")
        said = [Text("{n:VM keeps|VMs keep} running.", n=guests.run)] if guests.run else []
        if guests.restart:
            said.append(Text("{n:VM restarts|VMs restart} automatically.", n=guests.restart))
        for why, text in _DOWN.items():
            if names := [name for one in every for its, lot in one.fates.down if its == why for name in lot.names]:
                said.append(text.filled(n=len(names), names=listed(names)))
        if names := [name for one in every for lot in one.fates.tight for name in lot.names]:
            text = Text("Reserve capacity on one node for {names}: with all VMs spread evenly, no node has enough.")
            said.append(text.filled(names=listed(names)))
        return Answer(short, sentences([*said, *self._causes(), *self._taken_for_granted()]))

    def _causes(self) -> Iterator[Text]:
        plant, now = self.plant, self.now
        running = plant.nodes.keys() - now.lost
        if fenced := len(now.lost - now.off):
            yield Text("Without quorum, {n:node resets itself|nodes reset themselves}.", n=fenced)
        elif running - now.reach.members:
            yield Text("Without quorum, no VM can be started or changed.")
        if cut := len(running - now.reach.users):
            yield Text("{n:node is|nodes are} cut off from users; HA does not respond to this.", n=cut)
        if now.cramped and now.fates.moved:
            yield Text("The surviving nodes have too few cores or too little memory for the planned load.")
        if not running:
            return
        if not now.watched:
            yield Text("The Ceph monitors have no quorum, so all disk I/O stops.")
        elif any(one.site_missing for one in now.pools):
            yield Text(
                "Some data has no replica at one of the sites: in stretch mode, Ceph neither reads nor writes it."
            )
        elif plant.ceph and not now.writes:
            yield Text("Some data has too few replicas: Ceph neither reads nor writes it.")
        elif running - now.reach.storage or not now.writes:
            yield Text("VMs have lost their disks; HA does not respond to this.")

    def _taken_for_granted(self) -> Iterator[Text]:
        now = self.now
        if now.may_split:
            yield Text(
                "Corosync and Ceph each choose the surviving site. If they disagree, all VMs stop until one site is "
                "powered off: test this before going live."
            )
        if any(key.startswith("feed") for key in now.failed) and not now.harmful:
            yield Text(
                "This requires two feeds: each server connected to both, and the switches of a pair to different ones."
            )

    def pause(self) -> Answer:
        """Answer the question of how long the outage lasts."""
        first, last, rules = self.figures.seconds, self.figures.seconds_at_most, self.plant.rules
        if first is None or last is None:
            return self._until_repaired()
        if self.now.waits:
            why = Text("Ceph waits {wait} s and then rebuilds the missing replicas.", wait=rules("ceph.recovery_out_s"))
            return Answer(Text("Up to {time:minutes}", time=self.figures.refill), why)
        if self.now.may_split:
            usual = self._restart_pause(first, last)
            return Answer(Text("{usual}; at worst all VMs stop", usual=usual.short), usual.evidence)
        return self._restart_pause(first, last)

    def _restart_pause(self, first: int, last: int) -> Answer:
        stall, rules = [], self.plant.rules
        if self.plant.ceph and self.figures.copies < self.plant.design.storage.copies:
            stall = [Text("Disk I/O on any VM can stall for about {n} s.", n=rules("ceph.recovery_grace_s"))]
        if not first:
            return Answer(Text("No interruption"), sentences([Text("No VM has to restart."), *stall]))
        low, high = first // SECONDS_PER_MINUTE, count(Fraction(last, SECONDS_PER_MINUTE))
        why = Text("From the first VM restart to the last, plus application start-up time.")
        return Answer(Text("{low} to {high} min", low=low, high=high), sentences([why, *stall]))

    def _until_repaired(self) -> Answer:
        plant, recovery = self.plant, self.plant.design.recovery
        if self.data_lost:
            if not self.backups_kept:
                return Answer(Text("Until everything is reinstalled"), Text("There is no backup to restore from."))
            return Answer(Text("Until restored"), Text("The hardware is replaced, then the VMs are restored."))
        if list(self.kinds) == ["node"] and not plant.restarts and recovery.rto_minutes is not None:
            return Answer(Text("About {time:minutes}", time=recovery.rto_minutes), recovery.text)
        planned = Text("The planned repair time is {time:minutes}.", time=plant.rules("recovery.repair_minutes"))
        return Answer(Text("Until repaired"), planned)

    def _copies(self, failed: Keys) -> int:
        plant = self.plant
        there = frozenset([plant.store] if plant.store else plant.nodes) - plant.broken(failed)
        return min(one.copies for one in held(plant, failed, there))

    @cached_property
    def data_lost(self) -> bool:
        """Whether data is lost even if every failed machine returns with its drives intact."""
        return not self._copies(self.now.failed.difference(self.plant.nodes, [self.plant.store]))

    def data(self) -> Answer:
        """Answer “Is our data safe?”."""
        design, now, left = self.plant.design, self.now, self._copies(self.now.failed)
        if not left:
            return self._without_copies()
        said = [Text("No written data is lost.")]
        short = Text("Yes, one replica left") if left == 1 < design.storage.copies else Text("Yes")
        if design.storage.kind == "zfs" and not now.reach.replicating:
            short = Text("Yes, but replicas fall behind")
            said = [Text("Replication has stopped: a VM that restarts elsewhere loses all changes since then.")]
        elif design.storage.kind == "zfs" and (now.fates.moved or left < design.storage.copies):
            short = Text("All but the last {time:minutes}", time=design.recovery.rpo_minutes)
            said = [Text("A VM that starts from its replica loses the changes since the last replication.")]
        elif self.backups_hindered:
            short = Text("Yes, but backups are affected")
        if left < design.storage.copies:
            said.append(Text("Remaining replicas: {left} of {n}.", left=left, n=design.storage.copies))
        if self.backups_hindered:
            said.append(Text("A backup server is unreachable: it cannot run backups or restores."))
        return Answer(short, sentences(said))

    def _without_copies(self) -> Answer:
        said = Text("There is no backup to restore from.")
        if self.backups_kept:
            age = self.plant.rules("recovery.backup_interval_minutes")
            said = Text("A restore loses the changes since the last backup; backups run every {age:minutes}.", age=age)
        if not self.data_lost:
            return Answer(Text("Only if the drives are intact"), said)
        if self.backups_kept:
            return Answer(Text("Only up to the last backup"), said)
        return Answer(Text("No, backups are lost too") if self.plant.answers.backup_wanted else Text("No"), said)

    def further(self, must_hold: Sequence[What]) -> Answer:
        """Answer “May something else fail?”."""
        if self.now.harmful:
            return Answer(Text("No"), Text("Some VMs are already out of service."))
        if not must_hold:
            return Answer(Text("Yes"), Text("One more node, drive, switch or cable failure is tolerated."))
        said = [
            Text("Any of these could stop VMs, cause data loss or leave less capacity than planned."),
            *self._healing(),
        ]
        words = {**_NEXT, "link": Text("no cable or controller failure")} if self.plant.store else _NEXT
        return Answer(Text("For now, {kinds}", kinds=joined(words[one] for one in must_hold)), sentences(said))

    def _healing(self) -> Iterator[Text]:
        plant, minutes, copies = self.plant, self.figures.refill, self.plant.design.storage.copies
        if minutes is not None:
            after = min(placeable(plant, one) for one in self.now.pools)
            yield Text("After about {time:minutes}, Ceph is back to {n:replica|replicas}.", time=minutes, n=after)
        elif plant.ceph and 0 < self.figures.copies < copies:
            yield Text("Ceph does not rebuild all replicas automatically before the repair.")

    def remedy(self) -> Text:
        """Return the manual steps needed for the guests, and the first repair to make."""
        steps = [*self._manual_steps(), self._repair()]
        if self.now.state != "stops" and self.now.fates.number_down("planned"):
            steps.append(Text("VMs without HA stay down until then"))
        return joined(steps, ". ")

    def _manual_steps(self) -> Iterator[Text]:
        now = self.now
        if now.may_split:
            yield Text("If Corosync and Ceph choose different sites, power off one site")
        if number := now.fates.number_down("gives-way"):
            yield Text("Manually shut down {n:VM|VMs} without HA to free memory", n=number)
        if number := sum(len(lot.names) for lot in now.fates.tight):
            yield Text("Migrate VMs manually to make room for {n:VM|VMs}", n=number)

    def _repair(self) -> Text:
        plant, now = self.plant, self.now
        if self.data_lost and self.backups_kept:
            return Text("Replace the hardware, restore from backup")
        if self.data_lost:
            return Text("Precaution: keep an off-site backup")
        if now.waits:
            return Text("Let Ceph rebuild, then replace the failed parts")
        if not now.failed.isdisjoint((plant.store, *pair(f"{plant.store}/"))):
            return Text("Have the storage system repaired")
        if "witness" in self.kinds and now.reach.votes + 1 == plant.design.quorum.needed:
            return Text("Bring the witness back online first")
        sound = (now.reach.users & now.reach.storage).difference(*(one.dead for one in now.pools))
        ailing = now.reach.members - sound
        if now.harmful and ailing and not now.lost and len(ailing) <= plant.design.compute.failures_tolerated:
            return Text("Power off the affected node and start its VMs elsewhere")
        if now.harmful and self.kinds.count("node") > 1:
            return Text("Bring the nodes back online one at a time")
        if now.failed in map(frozenset, plant.cards.values()):
            return Text("Replace the network card or its cables")
        return next((text for what, text in _MEND.items() if what in self.kinds), Text("No action required"))

    def technical(self, cores: int, memory: int) -> Iterator[Text]:
        """Yield sentences on votes, copies, fill, cores and memory."""
        plant, quorum, found = self.plant, self.plant.design.quorum, self.figures
        if quorum.votes > 1:
            yield Text("Votes: {n} of {all}, {needed} required.", n=found.votes, all=quorum.votes, needed=quorum.needed)
        if plant.ceph:
            yield Text(
                "Ceph: {monitors} of {all} monitors, at worst {copies:replica|replicas} reachable, min_size {least}.",
                monitors=self.now.reach.monitors,
                all=quorum.monitors,
                copies=found.copies,
                least=self.now.pools[0].min_size,
            )
            yield from self._healing()
        if plant.ceph and found.fill is not None:
            yield Text(
                "With the planned data, the fullest OSD would reach {fill:percent}; Ceph warns at {near:percent} and "
                "stops rebuilding at {most:percent}.",
                fill=share(Fraction(found.fill)),
                near=plant.rules("ceph.full.nearfull"),
                most=plant.rules("ceph.full.backfillfull"),
            )
        yield Text("Remaining for VMs: {cores:core|cores} and {memory:size}.", cores=cores, memory=memory)
