"""Runbook steps for guest storage: ZFS, a RAID set, or a multipath storage system."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.handover.ceph import ceph
from wizard.documents.handover.steps import HOME, Listing, Part, Step, ask, run, zpool
from wizard.model.handover import Installation, Plan, Pool
from wizard.model.names import joined
from wizard.model.text import Text

_CONTENT = "--content images,rootdir"
_BLOCK = ("iscsi", "fc", "sas")


def storage(cluster: Installation, plan: Plan) -> Iterator[Step]:
    """Yield the steps that create a storage entry for each pool."""
    held = cluster.design.storage
    if held.kind == "ceph-replicated":
        yield from ceph(cluster, plan)
        return
    if held.kind == "external":
        yield _system(cluster, plan)
        if held.layout in _BLOCK:
            yield _multipath(cluster)
    work = [part for pool in cluster.pools for part in _pool(pool, cluster, plan)]
    sizes = joined(Text("{name} ({size:size})", name=one.name, size=one.held.usable_bytes) for one in cluster.pools)
    expected = Text(
        "Active on every node: {pools}. The size is the design limit for the combined data of all VMs.",
        pools=sizes,
    )
    yield Step(Text("Create the VM storage"), work, expected, [run(cluster.nodes, "pvesm status")])


def _pool(pool: Pool, cluster: Installation, plan: Plan) -> Iterator[Part]:
    first, name = cluster.nodes[0], pool.name
    block = f"--blocksize {plan.rules.whole('zfs.volblocksize_kib')}k"
    if pool.drives is None:
        yield from _external(name, cluster, plan)
    elif pool.held.kind == "single-disk":
        yield run(first, f"pvesm set {name} {block}")
    elif pool.held.kind == "zfs":
        yield run(cluster.nodes, *zpool(name, pool.held.layout, pool.drives, pool.special, plan))
        yield run(first, f"pvesm add zfspool {name} --pool {name} --sparse 1 {block} {_CONTENT}")
    else:
        yield Text(
            "On the RAID controller, create one volume: {layout} of {name:part}, with the protected write cache "
            "enabled.",
            layout=pool.held.layout,
            name=pool.drives.text,
        )
        yield run(
            first,
            f"D=$(bash {HOME}/free-drives 1 any {pool.held.nominal_bytes})",
            f'pvesh create /nodes/{first.name}/disks/lvmthin --name {name} --device "$D" --add_storage 1',
        )


def _system(cluster: Installation, plan: Plan) -> Step:
    design = cluster.design
    rows = [
        (
            one.name,
            "–" if design.storage.existing else one.held.layout,
            Text("{size:size}", size=one.held.nominal_bytes),
        )
        for one in cluster.pools
    ]
    work: list[Part] = [
        Text(
            "On the storage system, create these empty volumes, shares or pools as described in the manufacturer’s "
            "manual, and give all nodes full access."
        ),
        Listing(((Text("Name"), 1), (Text("RAID"), 1), (Text("Size"), 1)), rows),
    ]
    if (system := design.storage_system) is not None:
        drives = joined(Text("{n} × {name:part}", n=one.count, name=one.text) for one in system.drives)
        work.append(
            Text(
                "The system is the {name:part} with {drives}. Hot spares per pool: {n}.",
                name=system.text,
                drives=drives,
                n=plan.rules.whole("array.spares"),
            )
        )
    if design.storage.existing and design.storage.layout in _BLOCK:
        work.append(Text("Put the nodes in their own host group: they must not see any volume used by other hosts."))
    work += _access(cluster)
    return Step(Text("Prepare the storage system"), work, Text("It reports no faults and lists every node as allowed."))


def _access(cluster: Installation) -> list[Part]:
    """Return the portal addresses and initiator names that connect the nodes and the storage system."""
    design, first = cluster.design, cluster.nodes[0]
    work: list[Part] = []
    portals = [
        (one.name, leg.subnet.title, ", ".join(leg.portals)) for one in cluster.nodes for leg in one.legs if leg.portals
    ]
    if portals:
        work.append(
            Text(
                "Assign each address to the port that this node reaches on this network; if there are two, each "
                "controller gets one."
            )
        )
        work.append(Listing(((Text("Node"), 1), (Text("Network"), 1), (Text("Storage system addresses"), 2)), portals))
    known = {
        "iscsi": ("apt install open-iscsi && systemctl start iscsid", "grep ^Init /etc/iscsi/initiatorname.iscsi"),
        "fc": ("cat /sys/class/fc_host/host*/port_name",),
        "sas": ("sort -u /sys/class/sas_phy/*/sas_address",),
    }
    if design.storage.layout in known:
        work += [
            Text("Initiators for the host group and any zoning:"),
            run(cluster.nodes, *known[design.storage.layout]),
        ]
    else:
        work.append(Text("It needs a free address in {prefix}.", prefix=str(first.leg("storage").subnet.prefix)))
    return work


def _multipath(cluster: Installation) -> Step:
    work: list[Part] = [run(cluster.nodes, "apt install multipath-tools lsscsi sg3-utils")]
    portals = {one.name: " ".join(portal for leg in one.legs for portal in leg.portals) for one in cluster.nodes}
    for same in filter(None, dict.fromkeys(portals.values())):
        login = (
            f"for p in {same}; do",
            "iscsiadm -m discovery -t sendtargets -p $p -o new",
            "iscsiadm -m node -p $p -o update -n node.startup -v automatic",
            "iscsiadm -m node -p $p --login; done",
        )
        work.append(run((one for one in cluster.nodes if portals[one.name] == same), *login))
    lines = ["rescan-scsi-bus.sh", "lsscsi --scsi_id --size"]
    for pool in cluster.pools:
        lines += [ask(f"WWID_{pool.name}"), f'multipath -a "$WWID_{pool.name}"']
    work += [
        Text(
            "Add the manufacturer’s settings to /etc/multipath.conf. The list shows each volume once per path, with "
            "its WWID."
        ),
        run(cluster.nodes, *lines, "multipath -r", "reboot"),
    ]
    expected = Text("After the reboot, each volume has at least two active and ready paths.")
    return Step(Text("Set up multipath"), work, expected, [run(cluster.nodes, "multipath -ll")])


def _external(name: str, cluster: Installation, plan: Plan) -> Iterator[Part]:
    first, kind = cluster.nodes[0], cluster.design.storage.layout
    add = f"pvesm add {kind} {name} {_CONTENT}"
    if kind in _BLOCK:
        group = f'vgcreate {name} "/dev/disk/by-id/dm-uuid-mpath-$WWID_{name}"'
        chain = " --snapshot-as-volume-chain 1" * bool(plan.rules("lvm.chain.snapshots"))
        yield Text(
            "Check the WWID against that of the new volume on the storage system. If vgcreate finds partitions or "
            "offers to wipe a signature, stop: the volume contains data."
        )
        yield run(
            first, ask(f"WWID_{name}"), group, f"pvesm add lvm {name} --vgname {name} --shared 1 {_CONTENT}{chain}"
        )
    elif kind == "nfs":
        yield run(
            first,
            ask("SERVER"),
            'pvesm scan nfs "$SERVER"',
            ask("EXPORT"),
            f'{add} --server "$SERVER" --export "$EXPORT"',
        )
    elif kind == "cifs":
        yield run(
            first,
            *map(ask, ("SERVER", "SHARE", "LOGIN")),
            f'{add} --server "$SERVER" --share "$SHARE" --username "$LOGIN" --password',
        )
    elif kind == "ceph":
        access = '--monhost "$MONITORS" --username "$LOGIN" --keyring "$KEYRING_FILE"'
        yield run(
            first,
            *map(ask, ("MONITORS", "LOGIN", "KEYRING_FILE")),
            f"pvesm add rbd {name} --pool {name} {_CONTENT} {access}",
        )
    else:
        yield Text(
            "Install the manufacturer’s storage plugin on every node, and add the storage as “{name}” as described in "
            "its manual.",
            name=name,
        )
