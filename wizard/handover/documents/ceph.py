"""Runbook steps for Ceph: the mesh, monitors, OSDs, and pools with their rules."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from wizard.handover.documents.drives import osd_commands
from wizard.handover.documents.installation import ping_commands
from wizard.handover.documents.steps import (
    HANDOVER_DIR,
    GuideLink,
    RunbookStep,
    StepAction,
    join_machine_names,
    prompt_command,
    run_on,
    run_on_each,
)
from wizard.model.delivery.handover import ERASURE_SUFFIX, HandoverPlan, Installation, Machine, Pool
from wizard.model.delivery.osd_memory import osd_memory_target
from wizard.model.labels.names import join_texts
from wizard.model.parts.erasure import chunks_of
from wizard.model.parts.topology import Topology
from wizard.model.results.pools import describe_ceph_settings
from wizard.model.values.text import Text

MESH_GUIDE = GuideLink("Proxmox VE wiki, Full Mesh Network for Ceph Server")
_STRETCH_GUIDE = GuideLink("Proxmox VE wiki, Stretch Cluster")


def ceph_steps(cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps of a hyper-converged cluster."""
    if cluster.design.topology is Topology.HCI_CEPH_MESH:
        yield _mesh_step(cluster)
    yield _monitors_step(cluster, plan)
    yield _osds_step(cluster, plan)
    if cluster.tie_breaker is not None:
        yield _stretch_mode_step(cluster, cluster.tie_breaker)
    yield _pools_step(cluster)
    yield from balancer_steps(cluster)


def _mesh_step(cluster: Installation) -> RunbookStep:
    first = cluster.nodes[0]
    create = "pvesh create /cluster/sdn/fabrics"
    # With the default intervals, an unresponsive neighbour is detected only after half a minute.
    fast_timers = "--hello_interval 1 --csnp_interval 2"
    lines = [
        f"{create}/fabric --id ceph --protocol openfabric --ip_prefix {first.leg('ceph').subnet.prefix} {fast_timers}"
    ]
    for number, node in enumerate(cluster.nodes, 1):
        leg = node.leg("ceph")
        names = [port.name for port in leg.ports]
        if node.owned:
            variables = [f"NODE{number}_PORT{port}" for port in range(1, len(cluster.nodes))]
            lines += map(prompt_command, variables)
            names = [f"${variable}" for variable in variables]
        ports = " ".join(f"--interfaces name={name},hello_multiplier=2" for name in names)
        lines.append(f"{create}/node/ceph --node_id {node.name} --protocol openfabric --ip {leg.address} {ports}")
    actions: list[StepAction] = [
        MESH_GUIDE,
        run_on(cluster.nodes, "apt install frr frr-pythontools"),
        run_on(first, *lines, "pvesh set /cluster/sdn"),
    ]
    check = run_on(
        cluster.nodes,
        "vtysh -c 'show openfabric neighbor'",
        *ping_commands([node.leg("ceph") for node in cluster.nodes]),
    )
    expected = Text("All other nodes are listed as neighbours, and every ping reports ok.")
    return RunbookStep(Text("Set up the mesh as an SDN fabric"), actions, expected, [check])


def ceph_repository(plan: HandoverPlan) -> str:
    """Return the package repository for ``pveceph install``."""
    return "manual" if plan.offer.project.air_gapped else "enterprise"


def _monitors_step(cluster: Installation, plan: HandoverPlan) -> RunbookStep:
    first = cluster.nodes[0]
    storage = cluster.design.storage
    sizes = f"--size {storage.copies} --min_size {storage.min_size}"
    release = plan.values["ceph-release"]
    actions: list[StepAction] = []
    if plan.offer.project.air_gapped:
        actions.append(Text("The offline mirror must hold the Ceph release {name}.", name=release))
    actions += [
        run_on(cluster.hosts, f"pveceph install --repository {ceph_repository(plan)} --version {release}"),
        run_on(first, f"pveceph init --network {first.leg('ceph').subnet.prefix} {sizes}"),
    ]
    for monitor in cluster.monitors:
        if monitor not in cluster.members:
            actions += _external_monitor_actions(monitor, first)
            continue
        commands = [f"pveceph mon create --mon-address {monitor.leg('ceph').address}"]
        # Creating the first monitor also creates its manager.
        if monitor is not first and monitor.role == "compute":
            commands.append("pveceph mgr create")
        actions.append(run_on(monitor, *commands))
    if cluster.rooms:  # keeps a stable leader while only the link between two rooms is down
        actions.append(run_on(first, "ceph mon set election_strategy connectivity"))
    expected = Text(
        "The quorum consists of {names}, and one manager is active.", names=join_machine_names(cluster.monitors, ", ")
    )
    return RunbookStep(Text("Install Ceph and its monitors"), actions, expected, [run_on(first, "ceph status")])


def _external_monitor_actions(monitor: Machine, first: Machine) -> Iterator[StepAction]:
    ssh = f"ssh root@{first.address}"
    data_dir = f"/var/lib/ceph/mon/ceph-{monitor.name}"
    yield Text(
        "{name} is not a cluster member, so its monitor is added manually. Ask Proxmox support to confirm this setup.",
        name=monitor.name,
    )
    yield run_on(first, f"sed -i '/mon_host/s/$/ {monitor.leg('ceph').address}/' /etc/pve/ceph.conf")
    yield run_on(
        monitor,
        f"{ssh} cat /etc/pve/ceph.conf > /etc/ceph/ceph.conf",
        f"printf '[mon.{monitor.name}]\\npublic_addr = {monitor.leg('ceph').address}\\n' >> /etc/ceph/ceph.conf",
        f"mkdir -p {data_dir}",
        f"{ssh} ceph auth get mon. > /root/mon.keyring",
        f"{ssh} ceph mon getmap > /root/monmap",
        f"ceph-mon -i {monitor.name} --mkfs --monmap /root/monmap --keyring /root/mon.keyring",
        "rm /root/mon.keyring /root/monmap",
        f"chown -R ceph:ceph {data_dir}",
        f"systemctl enable --now ceph-mon@{monitor.name}",
    )


def device_class_of(pool: Pool, cluster: Installation) -> str:
    """Return the device class that separates a pool's drives from those of the other pool."""
    if any(drives.part.kind == "hdd" for _, layout in pool.on(cluster.nodes) for drives in layout.drives):
        return "hdd"
    return "ssd" if pool.held.medium == "flash" else pool.name.replace(ERASURE_SUFFIX, "")


def _osds_step(cluster: Installation, plan: HandoverPlan) -> RunbookStep:
    scripts: dict[str, list[str]] = {node.name: [] for node in cluster.nodes}
    counts: Counter[str] = Counter()
    for pool in (pool for pool in cluster.pools if not pool.held.shares_drives):
        for node, layout in pool.on(cluster.nodes):
            scripts[node.name] += osd_commands(layout, device_class_of(pool, cluster))
            counts[node.name] += layout.drive_count
    actions: list[StepAction] = [*run_on_each((node, scripts[node.name]) for node in cluster.nodes)]
    first = cluster.nodes[0]
    if buckets := list(_bucket_commands(cluster)):
        actions.append(run_on(first, *buckets))
    if counts.total():
        actions.append(Text("Let the OSDs use the memory that was bought for them. They exceed this target a little."))
        actions.append(run_on(first, f"ceph config set osd osd_memory_target {osd_memory_target(plan.rules)}"))
    expected = Text("The tree shows {n:OSD|OSDs} as up, the same number on each node.", n=counts.total())
    if len({counts[name] for name in scripts}) > 1:
        per_node = ", ".join(f"{name}: {counts[name]}" for name in scripts)
        expected = Text("The tree shows {n:OSD|OSDs} as up ({nodes}).", n=counts.total(), nodes=per_node)
    return RunbookStep(Text("Create the OSDs"), actions, expected, [run_on(first, "ceph osd df tree")])


def _failure_domain(cluster: Installation) -> str:
    if cluster.rooms:
        return "room"
    if cluster.tie_breaker is not None:
        return "datacenter"
    if cluster.design.racks > 1:
        return "rack"
    return "host"


def _crush_bucket(node: Machine, cluster: Installation) -> str:
    """Return a node's site, room or rack bucket in the CRUSH map. The underscore avoids clashes with host names."""
    locations = list(dict.fromkeys((member.site, member.rack) for member in cluster.nodes))
    return f"{_failure_domain(cluster)}_{locations.index((node.site, node.rack)) + 1}"


def _bucket_commands(cluster: Installation) -> Iterator[str]:
    kind = _failure_domain(cluster)
    buckets = {node.name: _crush_bucket(node, cluster) for node in cluster.nodes if kind != "host"}
    for bucket in dict.fromkeys(buckets.values()):
        yield from (f"ceph osd crush add-bucket {bucket} {kind}", f"ceph osd crush move {bucket} root=default")
    yield from (f"ceph osd crush move {name} {kind}={bucket}" for name, bucket in buckets.items())


def stretch_rule_lines(cluster: Installation) -> Iterator[str]:
    """Yield the CRUSH rule that keeps half of the copies at each site. Stretch mode supports no device class."""
    (pool,) = cluster.pools
    yield from (f"rule {pool.name}_rule {{", "\tid 1", "\ttype replicated")
    yield from ("\tstep take default", "\tstep choose firstn 0 type datacenter")
    yield from (f"\tstep chooseleaf firstn {pool.held.copies // 2} type host", "\tstep emit", "}")


def _stretch_mode_step(cluster: Installation, tie_breaker: Machine) -> RunbookStep:
    """Return the step for Ceph's "Entering Stretch Mode". The third location must not be a CRUSH bucket."""
    first = cluster.nodes[0]
    explanation = Text(
        "The rule places half of the replicas at each site. While a site is down, Ceph automatically lowers min_size "
        "to 1."
    )
    locations = {
        monitor.name: "third_location" if monitor is tie_breaker else _crush_bucket(monitor, cluster)
        for monitor in cluster.monitors
    }
    commands = run_on(
        first,
        "ceph osd getcrushmap -o crush.bin && crushtool -d crush.bin -o crush.txt",
        f"cat {HANDOVER_DIR}/clusters/{cluster.name}/crush-rules.txt >> crush.txt",
        "crushtool -c crush.txt -o crush.new && ceph osd setcrushmap -i crush.new",
        "ceph mon set election_strategy connectivity",
        *(f"ceph mon set_location {name} datacenter={location}" for name, location in locations.items()),
        f"ceph mon enable_stretch_mode {tie_breaker.name} {cluster.pools[0].name}_rule datacenter",
    )
    expected = Text("The output shows stretch_mode_enabled true.")
    return RunbookStep(
        Text("Enable stretch mode"),
        [_STRETCH_GUIDE, explanation, commands],
        expected,
        [run_on(first, "ceph osd dump | grep stretch")],
    )


def pool_rule_command(pool: Pool, cluster: Installation, device_class: str) -> str:
    """Return the command that creates a pool's CRUSH rule."""
    return f"ceph osd crush rule create-replicated {pool.name}_rule default {_failure_domain(cluster)} {device_class}"


def pool_create_commands(
    pool: Pool, name: str = "", rule: str = "", *, starts_small: bool = False, device_class: str = ""
) -> list[str]:
    """Return the commands that create a pool and its storage entry, or one like it with another name or rule.

    With ``starts_small``, it gets placement groups only as it fills: Ceph limits their number per OSD. With a
    ``device_class``, an erasure-coded pool is created as such; size and rule then apply to its metadata pool.
    """
    held = pool.held
    name = name or pool.name
    size = held.copies
    min_size = held.min_size
    coding = ""
    if held.erasure:
        chunks = chunks_of(held.erasure)
        # With these numbers of copies, a replicated pool survives as many failures as the erasure code.
        size = chunks.total - chunks.data + 1
        min_size = chunks.min_size - chunks.data + 1
        if device_class:
            coding = f"--erasure-coding k={chunks.data},m={chunks.coding},device-class={device_class} "
    rule = rule or f"{pool.name}_rule"
    create = f"pveceph pool create {name} {coding}--size {size} --min_size {min_size}"
    create += f" --crush_rule {rule}"
    if starts_small or held.placement_groups is None:
        return [f"{create} --pg_autoscale_mode on --pg_num 1 --pg_num_min 1 --add_storages 1"]
    create += f" --pg_num {held.placement_groups}"
    scaling = f"--pg_num_min {held.placement_groups} --target_size_ratio {float(held.drive_share or 1):g}"
    scaling += " --pg_autoscale_mode on"
    if not coding:
        return [f"{create} {scaling} --add_storages 1"]
    # Given at creation, these would also apply to the nearly empty metadata pool.
    return [f"{create} --pg_autoscale_mode warn --add_storages 1", f"pveceph pool set {name}-data {scaling}"]


def balancer_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that balances the OSDs as the usable capacity assumes, and warns when it is reached."""
    storage = cluster.design.storage
    if storage.nearfull_ratio is None or (settings := describe_ceph_settings(storage)) is None:
        return
    first = cluster.first_node
    explanation = Text(
        "From that warning on, Ceph may be unable to rebuild after a failure: have the monitoring report HEALTH_WARN. "
        "Adding nodes or drives changes the level."
    )
    actions: list[StepAction] = [settings, explanation]
    if len({pool.held.medium for pool in cluster.pools}) > 1:
        actions.append(Text("One level applies to all drives, so one of the pools may warn before it is full."))
    if cluster.keeps_storage:
        actions.append(Text("Raise pg_num of each existing pool that has fewer placement groups, one pool at a time."))
    commands = (
        "ceph balancer mode upmap && ceph balancer on",
        f"ceph config set mgr mgr/balancer/upmap_max_deviation {storage.upmap_max_deviation}",
        f"ceph osd set-nearfull-ratio {float(storage.nearfull_ratio):g}",
    )
    checks = run_on(first, "ceph balancer status", "ceph osd dump | grep -E 'nearfull|pg_num'")
    expected = Text("The balancer is active, and the ratio and the placement groups are as above.")
    yield RunbookStep(Text("Balance and watch the capacity"), [*actions, run_on(first, *commands)], expected, [checks])


def erasure_notes(pools: Iterable[Pool]) -> Iterator[Text]:
    """Yield what an administrator must know about each erasure-coded pool."""
    for pool in (pool for pool in pools if pool.held.erasure):
        text = Text(
            "{name} uses erasure coding {profile}, which cannot be changed later. It consists of the pools {name}-data "
            "and {name}-metadata; never delete either. Keep databases and other busy disks off it."
        )
        yield text.filled(name=pool.name, profile=pool.held.erasure)
        if pool.held.shares_drives:
            yield Text("It shares its drives with a replicated pool: “ceph df” shows their free space for both.")


def _pools_step(cluster: Installation) -> RunbookStep:
    first = cluster.nodes[0]
    storage = cluster.design.storage
    lines: list[str] = []
    if cluster.tie_breaker is None:
        lines += (pool_rule_command(pool, cluster, device_class_of(pool, cluster)) for pool in cluster.pools)
        # The autoscaler stops while one pool has a rule without a device class.
        lines.append(f"ceph osd pool set .mgr crush_rule {cluster.pools[0].name}_rule")
    # The largest pool comes first: until the next one exists, the autoscaler gives it all the drives.
    for pool in sorted(cluster.pools, key=lambda pool: -(pool.held.drive_share or 1)):
        lines += pool_create_commands(pool, device_class=device_class_of(pool, cluster))
        if cluster.tie_breaker is not None:
            lines.append(f"pvesm set {pool.name} --nodes {join_machine_names(cluster.nodes)}")
    expected = Text(
        "HEALTH_OK, with about {raw:size} raw. Keep VM data below {usable:size}: the rest is reserved for failures.",
        raw=storage.raw_bytes,
        usable=storage.usable_bytes,
    )
    if len(storage.pools) > 1:
        limits = (
            Text(
                "{name} has about {raw:size} raw; keep its VM data below {usable:size}.",
                name=pool.name,
                raw=pool.held.raw_bytes,
                usable=pool.held.usable_bytes,
            )
            for pool in cluster.pools
        )
        expected = Text("HEALTH_OK. {limits} The rest is reserved for failures.", limits=join_texts(limits, " "))
    actions: list[StepAction] = [*erasure_notes(cluster.pools), run_on(first, *lines)]
    return RunbookStep(Text("Create the pools"), actions, expected, [run_on(first, "ceph health", "ceph df")])
