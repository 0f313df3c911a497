"""Runbook steps for Corosync and its links, the QDevice, and the guests of an extended cluster."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.config_files import COROSYNC_LINKS
from wizard.handover.documents.steps import (
    RunbookStep,
    StepAction,
    StepWarning,
    prompt_command,
    run_on,
    run_on_each,
)
from wizard.model.delivery.handover import Installation, Machine
from wizard.model.values.text import Text

_SSH_SETUP_FILE = "/etc/ssh/sshd_config.d/00-qdevice-setup.conf"
_QDEVICE_ON_STORAGE = Text(
    "On the storage system, create a Debian VM or system container with systemd, an SSH server and its own address. "
    "It must start with the system and keep its files, which include the certificates. Run the commands inside it, "
    "never on the storage system itself. Afterwards, restart it once and check that its vote returns."
)


def quorum_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the steps that join the nodes into a cluster."""
    first, *others = cluster.members
    if not others:
        return
    links = (
        f"--link{n} {first.leg(network).address},priority={priority}"
        for n, (network, priority) in enumerate(COROSYNC_LINKS)
    )
    actions: list[StepAction] = [
        run_on(first, f"pvecm create {cluster.name} {' '.join(links)}"),
        Text("Join the nodes one at a time. Each prompts for the root password of {name}.", name=first.name),
    ]
    for node in others:
        links = (f"--link{n} {node.leg(network).address}" for n, (network, _) in enumerate(COROSYNC_LINKS))
        actions.append(run_on(node, f"pvecm add {first.address} {' '.join(links)}"))
    if cluster.has_guest_list:
        actions.append(
            Text(
                "With ha=static, HA places VMs by their configured size, as the design assumes. The default, "
                "ha=basic, only counts them and can overload a node."
            )
        )
    actions += run_on_each([(first, _cluster_option_commands(cluster))])
    expected = Text(
        "Quorate: Yes, Nodes: {n}. Both links are connected to every node. Addresses and priorities match "
        "clusters/{name}/corosync.conf.",
        n=len(cluster.members),
        name=cluster.name,
    )
    yield RunbookStep(
        Text("Create the cluster"),
        actions,
        expected,
        [run_on(first, "pvecm status", "corosync-cfgtool -n", "cat /etc/pve/corosync.conf")],
    )
    if cluster.qdevice is not None:
        yield qdevice_step(cluster, cluster.qdevice)


def _cluster_option_commands(cluster: Installation) -> Iterator[str]:
    if cluster.has_guest_list:
        yield "pvesh set /cluster/options --crs ha=static --ha shutdown_policy=migrate"
    if (traffic := cluster.design.traffic) is not None:  # replication uses the migration network too
        legs = (leg for leg in cluster.nodes[0].legs if leg.subnet.network.startswith(traffic.evacuation_network))
        yield f"pvesh set /cluster/options --migration type=secure,network={next(legs).subnet.prefix}"


def join_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the steps that add nodes to running ones, whose addresses and Corosync links are unknown."""
    assert cluster.running is not None
    first = cluster.first_node
    clustered = cluster.running.clustered
    joining = [node for node in cluster.members if node is not first and not (clustered and node.running)]
    if clustered and (joining or cluster.running.retired):
        yield RunbookStep(
            Text("Remove any QDevice"),
            [
                Text("Nodes can join or leave only without a QDevice. All nodes must be online and stay online."),
                run_on(first, "if grep -q 'device {' /etc/pve/corosync.conf; then pvecm qdevice remove; fi"),
            ],
            Text("Quorate: Yes, without the Qdevice flag."),
            [run_on(first, "pvecm status")],
        )
    if not joining:
        return
    prompt_lines = [prompt_command("LINK0"), prompt_command("LINK1")]
    links = '--link0 "$LINK0" ${LINK1:+--link1 "$LINK1"}'
    actions: list[StepAction] = [
        Text(
            "LINK0 and LINK1 are the node’s own addresses in the networks of ring0_addr and ring1_addr in "
            "/etc/pve/corosync.conf; leave LINK1 empty if there is only one link. CLUSTER_ADDRESS is the address of "
            "{name}. All nodes need the same Proxmox VE version. Join them one at a time.",
            name=first.name,
        )
    ]
    if not clustered:
        actions.append(Text("The existing node is not in a cluster yet. Creating one keeps its VMs."))
        actions.append(run_on(first, *prompt_lines, f"pvecm create {cluster.name} {links}"))
    if any(node.running for node in joining):
        warning = Text("Joining overwrites a node’s /etc/pve. Back up and verify its VMs, and move them off it first.")
        actions.append(StepWarning(warning))
    add = f'pvecm add "$CLUSTER_ADDRESS" {links}'
    actions.append(run_on(joining, prompt_command("CLUSTER_ADDRESS"), *prompt_lines, add))
    yield RunbookStep(
        Text("Join the cluster"),
        actions,
        Text("Quorate: Yes. The new nodes are listed, and every link is connected."),
        [run_on(first, "pvecm status", "corosync-cfgtool -n")],
    )


def qdevice_step(cluster: Installation, qdevice: Machine) -> RunbookStep:
    """Return the step that gives a cluster its external vote."""
    first = cluster.first_node
    votes = cluster.design.quorum
    actions: list[StepAction] = []
    if cluster.running is not None:
        actions.append(Text("Skip the commands if “pvecm status” already shows the Qdevice flag."))
    if qdevice.running:
        setup = [prompt_command("QDEVICE_ADDRESS"), 'pvecm qdevice setup "$QDEVICE_ADDRESS"']
    else:
        setup = [f"pvecm qdevice setup {qdevice.address}"]
    if qdevice.on_storage:
        actions.append(_QDEVICE_ON_STORAGE)
    if qdevice.role == "qdevice" and not qdevice.running:
        actions.append(
            Text(
                "{name} runs Debian outside the cluster, with address {cidr} and gateway {gateway}. Install it if "
                "necessary.",
                name=qdevice.name,
                cidr=qdevice.legs[0].cidr,
                gateway=qdevice.gateway,
            )
        )
    allow_login = []
    forbid_login = []
    if qdevice.role == "qdevice":  # Proxmox's own systems allow it anyway
        actions.append(Text("The setup needs root login over SSH with a password, which is enabled only temporarily."))
        settings = "PermitRootLogin yes\\nPasswordAuthentication yes\\n"
        allow_login = [f"printf '{settings}' > {_SSH_SETUP_FILE}", "systemctl reload ssh"]
        forbid_login = [f"rm {_SSH_SETUP_FILE} && systemctl reload ssh"]
    actions += [
        run_on(qdevice, "apt install corosync-qnetd", *allow_login),
        run_on(cluster.members, "apt install corosync-qdevice"),
        run_on(first, *setup),
        Text("Revoke the root access left over from the setup:"),
        run_on(qdevice, *_revoke_key_commands(first), *forbid_login),
    ]
    expected = Text(
        "The output shows Total votes: {votes}, Quorum: {needed} and the Qdevice flag.",
        votes=votes.votes,
        needed=votes.needed,
    )
    return RunbookStep(Text("Add the QDevice"), actions, expected, [run_on(first, "pvecm status")])


def _revoke_key_commands(node: Machine) -> Iterator[str]:
    """Yield the commands that remove a node's SSH key from root's authorised keys."""
    if node.running:
        yield prompt_command("SETUP_NODE_NAME")
        pattern = '"/ root@${SETUP_NODE_NAME:?}\\$/d"'
    else:
        pattern = f"'/ root@{node.name}$/d'"
    yield f"sed -i --follow-symlinks {pattern} /root/.ssh/authorized_keys"


def redistribution_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that puts a running cluster's VMs on its new nodes or storage."""
    if cluster.keeps_storage and all(node.running for node in cluster.nodes):
        return
    actions = [Text("Migrate VMs until the nodes are evenly loaded. Update the HA rules and backup jobs to match.")]
    if not cluster.keeps_storage:
        actions.insert(0, Text("Move the VM disks to the new storage, or restore the VMs there."))
    if cluster.design.storage.kind == "zfs" and cluster.design.storage.copies > 1:
        actions.append(
            Text(
                "Give each VM {n:replication job|replication jobs}, and let HA start it only on nodes with a replica.",
                n=cluster.design.storage.copies - 1,
            )
        )
    check = run_on(cluster.first_node, "pvesh get /cluster/resources --type vm", "ha-manager status")
    yield RunbookStep(Text("Distribute the VMs"), actions, Text("All VMs are running."), [check])
