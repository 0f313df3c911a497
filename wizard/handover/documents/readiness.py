"""Runbook steps that prove a new cluster before its first production VM: measurements and a restore."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.steps import RunbookStep, RunbookTable, StepAction, prompt_command, run_on
from wizard.model.delivery.handover import HandoverPlan, Installation, SubnetInterface
from wizard.model.values.text import Text

_FIO_COMMAND = (
    'fio --name=test --filename="$TEST_FILE" --size=16G --direct=1 --ioengine=libaio --rw=randrw --rwmixread=70 '
    "--bs=4k --iodepth=32 --runtime=60 --time_based"
)


def readiness_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the tests of the new clusters."""
    clusters = [cluster for cluster in plan.installations if cluster.running is None]
    yield from (_measurement_step(cluster) for cluster in clusters)
    design = plan.offer.design
    if clusters and (design.includes_backup or design.relies_on_existing_backup):
        backup = Text("Back up each test VM to every backup storage of its cluster, then run each copy job.")
        if product := design.backup_product:
            backup = Text("With the customer, add the nodes to {product} and back up each test VM.", product=product)
        elif not design.includes_backup:
            backup = Text(
                "The offer has no backup server. With the customer, add the nodes to the existing backup and back up "
                "each test VM."
            )
        restore = Text(
            "Restore it to a free ID and start it with no network connection. Then delete both VMs and their backups."
        )
        expected = Text("The restored VM starts. No production VM moves before this has worked.")
        if plan.encrypts_backups:
            expected = Text("The storage lists the backup as encrypted. {restored}", restored=expected)
        yield RunbookStep(Text("Test backup and restore"), [backup, restore], expected)


def _measured_links(cluster: Installation) -> Iterator[tuple[SubnetInterface, int]]:
    """Yield the last node's interfaces that carry data to other nodes, each with its port speed [Gbit/s]."""
    if len(cluster.nodes) < 2:
        return
    speeds = {network.name: network.gbps for network in cluster.design.networks if network.name != "corosync"}
    for leg in cluster.nodes[-1].legs:
        network = leg.subnet.network.partition("-")[0]  # the iSCSI paths are storage-a and storage-b
        if network in speeds and (leg.subnet.vlan or network != "storage"):
            yield leg, speeds[network]


def _measurement_step(cluster: Installation) -> RunbookStep:
    first = cluster.nodes[0]
    last = cluster.nodes[-1]
    links = list(_measured_links(cluster))
    rows: list[tuple[Text, Text | str, str]] = [
        (leg.subnet.title, Text("{gbps} Gbit/s per port", gbps=gbps), "") for leg, gbps in links
    ]
    for pool in cluster.pools:
        planned = Text("{n:number} IOPS for all VMs together", n=pool.held.iops) if pool.held.iops else "–"
        rows.append((Text("Storage “{pool}”", pool=pool.name), planned, ""))
    actions: list[StepAction] = []
    if links:
        addresses = " ".join(leg.address for leg, _ in links)
        actions += [
            run_on((first, last), "apt install iperf3"),
            run_on(last, "timeout 600 iperf3 --server"),
            run_on(first, f"for a in {addresses}", "do iperf3 --client $a --parallel 4 | tail -n4; done"),
        ]
    actions += [
        Text(
            "Create a Linux test VM with an ID that is not in the VM list, and a disk of 32 GiB on each storage. "
            "TEST_FILE is a new file on that disk. Keep the VM for any restore test, then delete it."
        ),
        run_on((), prompt_command("TEST_FILE"), _FIO_COMMAND, label=Text("In the test VM")),
    ]
    if rows:
        actions.append(
            RunbookTable(((Text("Measurement"), 2), (Text("As designed"), 2), (Text("Measured value"), 1.5)), rows)
        )
    expected = Text("The results are recorded, and each network comes close to its port speed.")
    title = Text("{name}: measure network and storage", name=cluster.name)
    return RunbookStep(title, actions, expected if links else Text("The results are recorded."))
