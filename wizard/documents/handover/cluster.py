"""Runbook steps for Corosync and its links, the QDevice, and the guests with replicas and HA rules."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.documents.handover.configs import LINKS
from wizard.documents.handover.steps import HOME, Part, Step, every, names, run
from wizard.model.handover import Guest, Installation, Machine
from wizard.model.text import Text
from wizard.model.units import SECONDS_PER_MINUTE


def quorum(cluster: Installation) -> Iterator[Step]:
    """Yield the steps that join the nodes into a cluster."""
    first, *others = cluster.members
    if not others:
        return
    links = (f"--link{n} {first.leg(network).address},priority={rank}" for n, (network, rank) in enumerate(LINKS))
    work: list[Part] = [
        run(first, f"pvecm create {cluster.name} {' '.join(links)}"),
        Text("Join the nodes one at a time. Each prompts for the root password of {name}.", name=first.name),
    ]
    for one in others:
        links = (f"--link{n} {one.leg(network).address}" for n, (network, _) in enumerate(LINKS))
        work.append(run(one, f"pvecm add {first.address} {' '.join(links)}"))
    work.append(run(first, *_options(cluster)))
    expected = Text(
        "Quorate: Yes, Nodes: {n}. Both links are connected to every node. Addresses and priorities match "
        "clusters/{name}/corosync.conf.",
        n=len(cluster.members),
        name=cluster.name,
    )
    yield Step(
        Text("Create the cluster"),
        work,
        expected,
        [run(first, "pvecm status", "corosync-cfgtool -n", "cat /etc/pve/corosync.conf")],
    )
    if cluster.qdevice is not None:
        yield _qdevice(cluster, cluster.qdevice)


def _options(cluster: Installation) -> Iterator[str]:
    yield "pvesh set /cluster/options --crs ha=static --ha shutdown_policy=migrate"
    if (traffic := cluster.design.traffic) is not None:  # replication uses the migration network too
        leg = next(one for one in cluster.nodes[0].legs if one.ports[0].cable.network == traffic.evacuation_network)
        yield f"pvesh set /cluster/options --migration type=secure,network={leg.subnet.prefix}"


def _qdevice(cluster: Installation, voter: Machine) -> Step:
    first, votes = cluster.nodes[0], cluster.design.quorum
    work: list[Part] = []
    if voter.role == "qdevice":
        work.append(
            Text(
                "{name} runs Debian outside the cluster, with address {cidr} and gateway {gateway}. Install it if "
                "necessary. This step requires root login over SSH with a password.",
                name=voter.name,
                cidr=voter.legs[0].cidr,
                gateway=voter.gateway,
            )
        )
    work += [
        run(voter, "apt install corosync-qnetd"),
        run(cluster.members, "apt install corosync-qdevice"),
        run(first, f"pvecm qdevice setup {voter.address}"),
        Text("Revoke the root access left over from the setup:"),
        run(voter, f"sed -i --follow-symlinks '/ root@{first.name}$/d' /root/.ssh/authorized_keys"),
    ]
    expected = Text(
        "The output shows Total votes: {votes}, Quorum: {needed} and the Qdevice flag.",
        votes=votes.votes,
        needed=votes.needed,
    )
    return Step(Text("Add the QDevice"), work, expected, [run(first, "pvecm status")])


def guests(cluster: Installation) -> Iterator[Step]:
    """Yield the steps that create or migrate the guests and protect them."""
    first, home = cluster.nodes[0], f"clusters/{cluster.name}"
    words = Text(
        "Create, import or restore the VMs with the IDs, nodes and storage listed in {file}. Use bridge vmbr0 with "
        "each VM’s VLAN tag. To import from a VMware host, add it under Datacenter > Storage > Add > ESXi.",
        file=f"{home}/guests.csv",
    )
    listed = Text("The list shows {n:VM|VMs}.", n=len(cluster.guests))
    yield Step(
        Text("{name}: migrate the VMs", name=cluster.name),
        [words, *_overfull(cluster)],
        listed,
        [run(first, "pvesh get /cluster/resources --type vm")],
    )
    words = Text(
        "The script configures HA, HA rules, replication and start at boot for each VM, as designed. It requires all "
        "IDs in the list; if yours differ, edit it first. HA starts any stopped VMs."
    )
    expected, check = Text("The script reports no errors."), []
    if protected := sum(one.ha for one in cluster.guests):
        expected = Text("HA lists {n:VM|VMs} as started, with no rule conflicts.", n=protected)
        check.append(run(first, "ha-manager status", "ha-manager rules config"))
    if jobs := sum(len(one.nodes) - 1 for one in cluster.guests):
        expected = Text(
            "{told} In total, the nodes show {n:replication job|replication jobs} as OK.", told=expected, n=jobs
        )
        check.append(run(cluster.nodes, "pvesr status"))
    yield Step(
        Text("{name}: protect the VMs", name=cluster.name),
        [words, run(first, f"bash {HOME}/{home}/guests.sh")],
        expected,
        check,
    )


def _overfull(cluster: Installation) -> Iterator[Text]:
    """Warn about overfull ZFS pools: guests are placed by memory, and a guest's disks cannot span nodes."""
    for pool in (one for one in cluster.pools if one.held.kind == "zfs"):
        room = pool.held.usable_bytes * pool.held.copies // len(cluster.nodes)
        for node in cluster.nodes:
            held = sum(one.group.disk for one in cluster.guests if one.pool == pool.name and node in one.nodes)
            if held > room:
                yield Text(
                    "Caution: the list places {held:size} in “{pool}” on {name}, which is sized for {room:size}. "
                    "Redistribute the VMs and replicas, or have the design changed.",
                    held=held,
                    pool=pool.name,
                    name=node.name,
                    room=room,
                )


def script(cluster: Installation) -> Iterator[str]:
    """Yield the lines of ``guests.sh``. The script continues after errors, so it can be rerun."""
    yield from ("#!/bin/bash", "# Run on one node, once the VMs of guests.csv are there.")
    for one in cluster.guests:
        for number, node in enumerate(one.nodes[1:]):
            interval = next(part.seconds for part in cluster.design.recovery.parts if part.of == "rpo")
            job = f"--id {one.id}-{number} --type local --target {node.name}"
            yield f"pvesh create /cluster/replication {job} --schedule {every(interval // SECONDS_PER_MINUTE)}"
        if len(cluster.targets) > 1:
            yield f"pveum pool modify {one.target} --vms {one.id}"
        kind = "qemu" if one.group.kind == "vm" else "lxc"
        at_boot = f"pvesh set /nodes/{one.nodes[0].name}/{kind}/{one.id}/config --onboot 1"
        yield f"ha-manager add {_resources([one])}" if one.ha else at_boot
    yield from _rules(cluster)


def _rules(cluster: Installation) -> Iterator[str]:
    bound: dict[str, list[Guest]] = {}
    apart: dict[str, list[Guest]] = {}
    for one in (one for one in cluster.guests if one.ha):
        bound.setdefault(_allowed(one, cluster), []).append(one)
        if one.group.apart is not None:
            apart.setdefault(one.group.apart, []).append(one)
    bound.pop(names(cluster.members), None)
    add = "ha-manager rules add"
    for number, (nodes, some) in enumerate(bound.items(), 1):
        yield f"{add} node-affinity nodes-{number} --strict 1 --nodes {nodes} --resources {_resources(some)}"
    for number, some in enumerate((some for some in apart.values() if len(some) > 1), 1):
        yield f"{add} resource-affinity apart-{number} --affinity negative --resources {_resources(some)}"


def _allowed(guest: Guest, cluster: Installation) -> str:
    """Return the nodes on which HA may start a guest; HA is unaware of replicas and tie-breaker capacity."""
    return names(one for one in cluster.nodes if len(guest.nodes) == 1 or one in guest.nodes)


def _resources(some: Iterable[Guest]) -> str:
    return ",".join(f"{'vm' if one.group.kind == 'vm' else 'ct'}:{one.id}" for one in some)
