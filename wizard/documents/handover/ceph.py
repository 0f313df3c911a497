"""Runbook steps for Ceph: the mesh, monitors, OSDs, and pools with their rules."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.handover.machines import pings
from wizard.documents.handover.steps import HOME, Part, Step, drive_kind, names, pick, run
from wizard.model.handover import Installation, Machine, Plan, Pool
from wizard.model.text import Text
from wizard.model.units import GIB


def ceph(cluster: Installation, plan: Plan) -> Iterator[Step]:
    """Yield the steps of a hyper-converged cluster."""
    if cluster.nodes[0].leg("ceph").meshed:
        yield _mesh(cluster)
    yield _monitors(cluster, plan)
    yield _osds(cluster, plan)
    if cluster.tie_breaker is not None:
        yield _stretch(cluster, cluster.tie_breaker)
    yield _pools(cluster, plan)


def _mesh(cluster: Installation) -> Step:
    first, create = cluster.nodes[0], "pvesh create /cluster/sdn/fabrics"
    # With the default intervals, an unresponsive neighbour is detected only after half a minute.
    quick = "--hello_interval 1 --csnp_interval 2"
    lines = [f"{create}/fabric --id ceph --protocol openfabric --ip_prefix {first.leg('ceph').subnet.prefix} {quick}"]
    for node in cluster.nodes:
        leg = node.leg("ceph")
        ports = " ".join(f"--interfaces name={one.name},hello_multiplier=2" for one in leg.ports)
        lines.append(f"{create}/node/ceph --node_id {node.name} --protocol openfabric --ip {leg.address} {ports}")
    work = [run(cluster.nodes, "apt install frr frr-pythontools"), run(first, *lines, "pvesh set /cluster/sdn")]
    check = run(
        cluster.nodes, "vtysh -c 'show openfabric neighbor'", *pings([one.leg("ceph") for one in cluster.nodes])
    )
    expected = Text("All other nodes are listed as neighbours, and every ping reports ok.")
    return Step(Text("Set up the mesh as an SDN fabric"), work, expected, [check])


def _monitors(cluster: Installation, plan: Plan) -> Step:
    first, storage = cluster.nodes[0], cluster.design.storage
    repository = "manual" if plan.offer.project.air_gapped else "enterprise"
    sizes = f"--size {storage.copies} --min_size {storage.min_size}"
    work: list[Part] = [
        run(cluster.hosts, f"pveceph install --repository {repository}"),
        run(first, f"pveceph init --network {first.leg('ceph').subnet.prefix} {sizes}"),
    ]
    for one in cluster.monitors:
        if one not in cluster.members:
            work += _outside(one, first)
            continue
        # Creating the first monitor also creates its manager.
        manager = ["pveceph mgr create"] if one is not first and one.role == "compute" else []
        work.append(run(one, f"pveceph mon create --mon-address {one.leg('ceph').address}", *manager))
    expected = Text("The quorum consists of {names}, and one manager is active.", names=names(cluster.monitors, ", "))
    return Step(Text("Install Ceph and its monitors"), work, expected, [run(first, "ceph status")])


def _outside(monitor: Machine, first: Machine) -> Iterator[Part]:
    there, home = f"ssh root@{first.address}", f"/var/lib/ceph/mon/ceph-{monitor.name}"
    yield Text(
        "{name} is not a cluster member, so its monitor is added manually. Ask Proxmox support to confirm this setup.",
        name=monitor.name,
    )
    yield run(first, f"sed -i '/mon_host/s/$/ {monitor.leg('ceph').address}/' /etc/pve/ceph.conf")
    yield run(
        monitor,
        f"{there} cat /etc/pve/ceph.conf > /etc/ceph/ceph.conf",
        f"printf '[mon.{monitor.name}]\\npublic_addr = {monitor.leg('ceph').address}\\n' >> /etc/ceph/ceph.conf",
        f"mkdir -p {home}",
        f"{there} ceph auth get mon. > /root/mon.keyring",
        f"{there} ceph mon getmap > /root/monmap",
        f"ceph-mon -i {monitor.name} --mkfs --monmap /root/monmap --keyring /root/mon.keyring",
        "rm /root/mon.keyring /root/monmap",
        f"chown -R ceph:ceph {home}",
        f"systemctl enable --now ceph-mon@{monitor.name}",
    )


def _class(pool: Pool, plan: Plan) -> str:
    """Return the device class that separates a pool's drives from those of the other pool."""
    if pool.drives is not None and drive_kind(pool.drives, plan) == "hdd":
        return "hdd"
    return "ssd" if pool.held.medium == "flash" else pool.name


def _osds(cluster: Installation, plan: Plan) -> Step:
    lines, count = [], 0
    for pool in cluster.pools:
        assert pool.drives is not None
        count += pool.drives.count * len(cluster.nodes)
        create = f'pveceph osd create "${{D[i]}}" --crush-device-class {_class(pool, plan)}'
        if (db := pool.special) is not None:
            sharing = -(-pool.drives.count // db.count)
            # LVM reserves a small part of the drive.
            create += f' --db_dev "${{M[i%{db.count}]:?}}" --db_dev_size {(db.bytes - GIB) // sharing // GIB}'
        lines += [*pick(pool.drives, db, plan), 'for i in "${!D[@]}"', f"do {create}; done"]
    work, first = [run(cluster.nodes, *lines)], cluster.nodes[0]
    if buckets := list(_buckets(cluster)):
        work.append(run(first, *buckets))
    expected = Text("The tree shows {n:OSD|OSDs} as up, the same number on each node.", n=count)
    return Step(Text("Create the OSDs"), work, expected, [run(first, "ceph osd df tree")])


def _domain(cluster: Installation) -> str:
    return "datacenter" if cluster.tie_breaker is not None else "rack" if cluster.design.racks > 1 else "host"


def _bucket(node: Machine, cluster: Installation) -> str:
    """Return a node's site or rack bucket in the CRUSH map. The underscore avoids clashes with host names."""
    places = list(dict.fromkeys((one.site, one.rack) for one in cluster.nodes))
    return f"{_domain(cluster)}_{places.index((node.site, node.rack)) + 1}"


def _buckets(cluster: Installation) -> Iterator[str]:
    kind = _domain(cluster)
    buckets = {one.name: _bucket(one, cluster) for one in cluster.nodes if kind != "host"}
    for bucket in dict.fromkeys(buckets.values()):
        yield from (f"ceph osd crush add-bucket {bucket} {kind}", f"ceph osd crush move {bucket} root=default")
    yield from (f"ceph osd crush move {name} {kind}={bucket}" for name, bucket in buckets.items())


def stretch_rule(cluster: Installation) -> Iterator[str]:
    """Yield the CRUSH rule that keeps half of the copies at each site. Stretch mode supports no device class."""
    (pool,) = cluster.pools
    yield from (f"rule {pool.name}_rule {{", "\tid 1", "\ttype replicated")
    yield from ("\tstep take default", "\tstep choose firstn 0 type datacenter")
    yield from (f"\tstep chooseleaf firstn {pool.held.copies // 2} type host", "\tstep emit", "}")


def _stretch(cluster: Installation, third: Machine) -> Step:
    """Return the step for Ceph's "Entering Stretch Mode". The third location must not be a CRUSH bucket."""
    first = cluster.nodes[0]
    words = Text(
        "The rule places half of the replicas at each site. While a site is down, Ceph automatically lowers min_size "
        "to 1."
    )
    places = {one.name: "third_location" if one is third else _bucket(one, cluster) for one in cluster.monitors}
    commands = run(
        first,
        "ceph osd getcrushmap -o crush.bin && crushtool -d crush.bin -o crush.txt",
        f"cat {HOME}/clusters/{cluster.name}/crush-rules.txt >> crush.txt",
        "crushtool -c crush.txt -o crush.new && ceph osd setcrushmap -i crush.new",
        "ceph mon set election_strategy connectivity",
        *(f"ceph mon set_location {name} datacenter={place}" for name, place in places.items()),
        f"ceph mon enable_stretch_mode {third.name} {cluster.pools[0].name}_rule datacenter",
    )
    expected = Text("The output shows stretch_mode_enabled true.")
    return Step(Text("Enable stretch mode"), [words, commands], expected, [run(first, "ceph osd dump | grep stretch")])


def _pools(cluster: Installation, plan: Plan) -> Step:
    first, storage = cluster.nodes[0], cluster.design.storage
    lines: list[str] = []
    if cluster.tie_breaker is None:
        lines += (
            f"ceph osd crush rule create-replicated {pool.name}_rule default {_domain(cluster)} {_class(pool, plan)}"
            for pool in cluster.pools
        )
        # The autoscaler stops while one pool has a rule without a device class.
        lines.append(f"ceph osd pool set .mgr crush_rule {cluster.pools[0].name}_rule")
    for pool in cluster.pools:
        sizes = f"--size {pool.held.copies} --min_size {pool.held.min_size} --crush_rule {pool.name}_rule"
        lines.append(
            f"pveceph pool create {pool.name} {sizes} --pg_autoscale_mode on --target_size_ratio 1 --add_storages 1"
        )
        if cluster.tie_breaker is not None:
            lines.append(f"pvesm set {pool.name} --nodes {names(cluster.nodes)}")
    expected = Text(
        "HEALTH_OK, with about {raw:size} raw. Keep VM data below {usable:size}: the rest is reserved for failures.",
        raw=storage.raw_bytes,
        usable=storage.usable_bytes,
    )
    return Step(Text("Create the pools"), [run(first, *lines)], expected, [run(first, "ceph health", "ceph df")])
