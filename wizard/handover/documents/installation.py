"""The first runbook steps: from unpacking to installed machines that can reach each other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents import tables
from wizard.handover.documents.answer_server import has_answer_server
from wizard.handover.documents.existing_servers import reinstall_steps
from wizard.handover.documents.rooms import room_link_instructions
from wizard.handover.documents.steps import (
    HANDOVER_DIR,
    RunbookStep,
    RunbookTable,
    ShellCommands,
    StepAction,
    StepWarning,
    join_machine_names,
    prompt_command,
    run_on,
    run_on_each,
)
from wizard.handover.documents.ups import ups_installation_steps
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine, SubnetInterface
from wizard.model.labels.names import NETWORK_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.findings import SPEED_GROUPS_KEY
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

_ICMP_HEADER_BYTES = 28
_MANUAL_NETWORK = Text(
    "The existing servers get no network file, because it depends on their interface names. On these, first enter the "
    "addresses from the table in /etc/network/interfaces, with a VLAN-aware bridge vmbr0 for the VM network. Leave "
    "mesh ports unconfigured."
)
_MESH_CABLES = Text("Connect each node directly to every other node, and note the names of these ports.")


def physical_servers(plan: HandoverPlan) -> tuple[Machine, ...]:
    """Return the physical machines on which a Proxmox installer runs."""
    return plan.to_install("compute", "tie-breaker", "backup")


def _new_servers(plan: HandoverPlan) -> tuple[Machine, ...]:
    return tuple(machine for machine in physical_servers(plan) if not machine.owned)


def preparation_steps(plan: HandoverPlan, formatter: Formatter) -> Iterator[RunbookStep]:
    """Yield the steps that precede the installation."""
    if plan.to_install():
        yield _agree_addresses_step(plan)
    machines = tables.machine_listing(plan, formatter)
    addresses = [tables.address_listing(plan)] if any(machine.legs for machine in plan.machines) else []
    if any(machine.owned for machine in plan.machines):
        instructions = Text(
            "Match each existing server to its row; the runbook refers to it by that name. Servers that are not "
            "reinstalled keep their real names and addresses. Rack any new equipment."
        )
        blocks = [machines] if _new_servers(plan) else [machines, *addresses]
        blocks += [] if plan.to_install() else _design_notes(plan)
        expected = Text("Every server is identified, and the delivery is complete.")
        yield RunbookStep(Text("Identify the existing servers"), [instructions, *blocks], expected)
    yield from ups_installation_steps(plan)
    if _new_servers(plan):
        yield _rack_step(plan, machines, addresses)
    bought = (not cables.owned for cluster in plan.offer.design.configuration.clusters for cables in cluster.cables)
    if (cables := tables.cable_listing(plan, formatter)).rows and (plan.to_install() or any(bought)):
        yield RunbookStep(
            Text("Connect the cables and configure the switches"),
            [*_cabling_warnings(plan), *_switch_instructions(plan), cables],
            Text("Every cable is labelled at both ends, and the switch configurations are saved."),
        )


def _rack_step(plan: HandoverPlan, machines: RunbookTable, addresses: list[RunbookTable]) -> RunbookStep:
    instructions = Text(
        "Label each machine with its name and connect its power supplies to separate feeds. Connect its BMC to "
        "the BMC network and assign the address below. Update the firmware. In the BIOS, enable UEFI, "
        "virtualisation, IOMMU and power-on after power loss. Boot, ZFS and Ceph drives must not be in a hardware "
        "RAID."
    )
    scope = Text("This step applies only to {names}.", names=join_machine_names(_new_servers(plan), ", "))
    return RunbookStep(
        Text("Rack the machines"),
        [scope if any(machine.owned for machine in plan.machines) else machines, instructions, *addresses],
        Text("Each BMC shows the processors, memory and drives listed in the table."),
    )


def _design_notes(plan: HandoverPlan) -> list[RunbookTable]:
    notes = [(finding.text,) for finding in plan.offer.findings if finding.level is not Level.ADVICE or finding.role]
    return [RunbookTable(((Text("Notes on the design"), 1),), notes)] if notes else []


def _placeholder_warnings(plan: HandoverPlan) -> Iterator[Text]:
    if any(cluster.running for cluster in plan.installations):
        yield Text(
            "The networks of the running nodes are not known. The proposed subnets, VLANs, MTUs and storage addresses "
            "are placeholders: have the real ones entered before you continue."
        )
    if plan.guests and any(failover.source.running or failover.target.running for failover in plan.failovers):
        yield Text(
            "VM IDs must be unique across the sites, and those on the running nodes are not known. Have a first VM ID "
            "entered that is well above the highest one in use."
        )
    nodes = (cluster.nodes[0] for cluster in plan.installations if cluster.attaches_kept_storage)
    if any(leg.portals for node in nodes for leg in node.legs):
        yield Text(
            "The existing storage system keeps its addresses. Ask for its iSCSI subnets, VLANs, MTU and portals, and "
            "have them entered before you continue: the proposed ones suit only ports that are not in use."
        )


def _agree_addresses_step(plan: HandoverPlan) -> RunbookStep:
    general = [entry for entry in plan.entries if "." not in entry.key and entry.key not in ("prefix", "name")]
    rows = [
        (entry.label, plan.values[entry.key], Text("entered") if entry.own else Text("proposed")) for entry in general
    ]
    actions: list[StepAction] = [
        *map(StepWarning, _placeholder_warnings(plan)),
        Text(
            "Confirm these values and networks with the customer. If one is wrong, have it changed in Rackwright and "
            "the folder regenerated, as it appears in several files. The hosts file contains the DNS records."
        ),
        RunbookTable(((Text("Setting"), 2), (Text("Value"), 2), (Text("Source"), 1)), rows),
        tables.network_listing(plan),
        Text(
            "Networks with a gateway are routed to each other; the others are not routed. Firewalls between them must "
            "allow TCP 22, 8006 (Proxmox VE), 8007 (Backup Server), 8443 (Datacenter Manager) and {port} (QDevice), "
            "as well as DNS, NTP, SMTP and access to the package repositories.",
            port=str(plan.rules.whole("cluster.qdevice_port")),
        ),
        Text(
            "Bring the subscription keys, the current ISO images from proxmox.com/downloads, a password safe, and a "
            "Debian computer with the packages xorriso and proxmox-auto-install-assistant (from the Proxmox VE "
            "repository). Ask the customer for the mail relay and the VM VLANs."
        ),
    ]
    if len(plan.installations) > 1:
        actions.append(Text("The sites must be routed to each other without NAT, over a private or encrypted line."))
    actions += _design_notes(plan)
    first = plan.to_install()[0]
    expected = Text(
        "None of the addresses is already in use, and the name resolves to {address}.", address=first.address
    )
    return RunbookStep(
        Text("Agree on names and addresses"), actions, expected, [run_on((), f"getent hosts {plan.fqdn(first)}")]
    )


def _cabling_warnings(plan: HandoverPlan) -> Iterator[StepWarning]:
    if any(cluster.attaches_kept_storage for cluster in plan.installations):
        yield StepWarning(
            Text(
                "Leave the storage system’s ports alone while the old hosts use them: moving a cable cuts these hosts "
                "off. Use free ports, or connect to the existing storage network until the last VM has moved."
            )
        )
    if any(machine.owned and machine.ports for machine in plan.machines):
        yield StepWarning(
            Text(
                "Do not unplug an existing server now. Lay its cables, and connect them when it is upgraded or "
                "reinstalled. Existing cables stay in place, unless the list moves them to new switches or cards."
            )
        )


def _switch_instructions(plan: HandoverPlan) -> Iterator[Text]:
    yield Text(
        "Cables are numbered as in the annex; cables.csv contains the same rows for a label printer. Identify the "
        "cards by their cables, and number identical cards in slot order. A port’s VLAN is untagged. A trunk to a "
        "node also carries the VM VLANs, tagged; a trunk between switches carries all VLANs common to both sides."
    )
    yield Text(
        "For any BMC not listed here, the customer must provide a cable and a switch port. The same applies to the "
        "management port of a new switch or storage system: assign it a free address in the BMC network. Enable "
        "spanning tree before connecting uplinks."
    )
    if any(leg.bond == "802.3ad" for machine in plan.machines for leg in machine.legs):
        yield Text(
            "LACP: a machine’s ports in the same network form one group across both switches (MLAG), with the fast "
            "LACP rate. Do not enable the groups until the step “Set up the network”: until then, each machine uses a "
            "single port."
        )
    for cluster in plan.installations:
        yield from _describe_present_links(cluster.design)
        yield from (finding.text for finding in cluster.design.findings if finding.key == SPEED_GROUPS_KEY)
    if any(machine.rack for machine in plan.machines):
        yield Text("Mount the two switches of each pair in different racks.")
    for cluster in plan.installations:
        yield from room_link_instructions(cluster, plan) if cluster.rooms else ()
    for tie_breaker in plan.to_install("tie-breaker"):
        yield Text(
            "The VLANs span both sites, and those of {name} reach the third location over a separate path from each "
            "site. Its trunk carries Ceph VLAN {vlan}, tagged.",
            name=tie_breaker.name,
            vlan=tie_breaker.leg("ceph").subnet.vlan,
        )


def _describe_present_links(design: Design) -> Iterator[Text]:
    """Yield the links on the present cables of reused servers, which the list of cables does not contain."""
    runs = [run for run in design.assumed_cabling if run.start.device.startswith("node-")]
    for network in design.networks:
        label = NETWORK_LABELS[network.name]
        own = [run for run in runs if run.network == network.name]
        for host in dict.fromkeys(run.shares for run in own if run.shares):
            text = Text("Where a server has no port for “{network}”, run it as a tagged VLAN on the ports of “{host}”.")
            yield text.filled(network=label, host=NETWORK_LABELS[host])
        is_fabric = network.name == "storage" and design.storage.layout in ("fc", "sas")  # Its speed is only assumed.
        speeds = [run.gbps for run in own if not run.shares]
        if speeds and network.speed_known and not is_fabric:
            text = Text("“{network}” uses {n:existing cable|existing cables} at {gbps} Gbit/s, not listed here.")
            for gbps, count in Counter(speeds).items():
                yield text.filled(network=label, n=count, gbps=gbps)


def installation_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the installation steps common to all servers."""
    if _new_servers(plan):
        yield from (_images_step(plan), _install_step(plan))
    yield from reinstall_steps(plan)
    if physical_servers(plan):
        yield from (_network_step(plan), _subscriptions_step(plan))
    yield from _running_subscription_steps(plan)


def _install_step(plan: HandoverPlan) -> RunbookStep:
    boot = Text(
        "Boot each machine from the image named after it, mounted as BMC virtual media. The installer erases the boot "
        "drives without prompting, installs and powers off. Remove the image and power on. Delete the images "
        "afterwards: they contain the password hash."
    )
    expected = Text(
        "The name is correct, rpool is ONLINE on the boot drives only, and the ports are named nic0, nic1 and so on."
    )
    servers = _new_servers(plan)
    if any(server.boots_from_lvm for server in servers):
        expected = Text(
            "The name is correct, the system is on the boot drives only, and the ports are named nic0, nic1 and so on."
        )
    checks = run_on_each(
        (server, ("hostname -f", "pvs" if server.boots_from_lvm else "zpool status rpool", "ip -br link"))
        for server in servers
    )
    return RunbookStep(Text("Install"), [boot], expected, checks)


def _images_step(plan: HandoverPlan) -> RunbookStep:
    instructions = Text(
        "In machines/NAME/answer.toml, complete the lines marked FILL-IN: the MAC addresses in lower case, and a part "
        "of ID_SERIAL that is unique to the boot drives, such as their model. Both are shown by the BMC and by "
        "“proxmox-auto-install-assistant device-info” in the installer’s debug shell. Leave the password line "
        "unchanged: make-iso prompts for the root password. Use different passwords for backup servers and nodes."
    )
    products = {
        "ve": [machine for machine in _new_servers(plan) if machine.role != "backup"],
        "backup-server": plan.to_install("backup"),
    }
    lines = [
        f"bash make-iso ../proxmox-{iso}_*.iso {join_machine_names(machines, ' ')}"
        for iso, machines in products.items()
        if machines
    ]
    iso_location = Text("Place one ISO image per product next to this folder.")
    actions: list[StepAction] = [instructions, iso_location, run_on((), *lines)]
    if has_answer_server(plan):
        alternative = Text(
            "Once Datacenter Manager runs, it can install the other sites instead: see the step “Install a server from "
            "Datacenter Manager”."
        )
        actions.append(alternative)
    return RunbookStep(
        Text("Build the installation images"),
        actions,
        Text("There is an image for each of these names."),
        [run_on((), "ls ../*.iso")],
    )


def _copy_folder_commands(addresses: str) -> tuple[str, str]:
    return (
        f"for a in {addresses}",
        f"do tar -c . | ssh root@$a 'mkdir -p {HANDOVER_DIR} && tar -xoC {HANDOVER_DIR}'; done",
    )


def _network_commands(host: Machine, plan: HandoverPlan) -> Iterator[str]:
    yield f'grep -v " $(hostname -s)$" {HANDOVER_DIR}/hosts >> /etc/hosts'
    yield f"echo 'server {plan.values['ntp']} iburst' > /etc/chrony/sources.d/site.sources"
    if not host.owned:
        yield f"cp -b {HANDOVER_DIR}/machines/$(hostname -s)/interfaces /etc/network/interfaces"
    yield "ifup -a -s && ifreload -a && systemctl restart chrony"


def _network_step(plan: HandoverPlan) -> RunbookStep:
    hosts = physical_servers(plan)
    actions: list[StepAction] = [
        run_on((), *_copy_folder_commands(" ".join(host.address for host in hosts))),
        Text(
            "Use the BMC console, as the connection may drop. For each 802.3ad bond, enable its LACP group on the "
            "switches immediately afterwards."
        ),
    ]
    if any(host.owned for host in hosts):
        actions.append(_MANUAL_NETWORK)
    actions += run_on_each((host, _network_commands(host, plan)) for host in hosts)
    check = [run_on(hosts, "ip -br address", "chronyc tracking"), *_reachability_checks(plan)]
    expected = Text("Every cabled port is UP, the leap status is Normal, and every ping reports ok.")
    return RunbookStep(Text("Set up the network"), actions, expected, check)


def copy_to_running_step(plan: HandoverPlan) -> RunbookStep:
    """Return the step that puts the folder's scripts on the running machines."""
    names = join_machine_names((machine for machine in plan.machines if machine.running and machine.group), ", ")
    return RunbookStep(
        Text("Copy this folder to the existing servers"),
        [
            Text("ADDRESSES are those of {names}, separated by spaces.", names=names),
            run_on((), prompt_command("ADDRESSES"), *_copy_folder_commands("$ADDRESSES")),
        ],
        Text("Each of them has the folder {path}.", path=HANDOVER_DIR),
    )


def storage_network_steps(cluster: Installation) -> Iterator[RunbookStep]:
    """Yield the step that gives running nodes their addresses in a new storage network."""
    if nodes := [node for node in cluster.hosts if node.running and node.legs]:
        legs = [leg for node in nodes for leg in node.legs]
        rows = [(node.name, leg.subnet.title, leg.cidr, leg.subnet.mtu) for node in nodes for leg in node.legs]
        instructions = Text(
            "Under System > Network, add these addresses on one node at a time. Leave the existing bridges and "
            "Corosync links unchanged. If the customer already uses one of these subnets, have it changed first."
        )
        columns = ((Text("Name"), 1), (Text("Network"), 1), (Text("IP address"), 1), (Text("MTU"), 0.5))
        pings = list(ping_commands([leg for leg in legs if not leg.portals and _is_switched(cluster)]))
        yield RunbookStep(
            Text("Set up the storage network"),
            [instructions, RunbookTable(columns, rows)] if _is_switched(cluster) else [_MESH_CABLES],
            Text("The ports are UP, and any ping reports ok."),
            [run_on(nodes, "ip -br address", *pings)],
        )


def _is_switched(cluster: Installation) -> bool:
    return cluster.design.topology is not Topology.HCI_CEPH_MESH


def _reachability_checks(plan: HandoverPlan) -> Iterator[ShellCommands]:
    backup_legs = [server.legs[0] for server in plan.to_install("backup")]
    for cluster in plan.installations:
        first, *others = [host for host in cluster.hosts if not host.running] or [cluster.first_node]
        attached = {leg.subnet for leg in first.legs}
        legs = [leg for host in others for leg in host.legs if not leg.portals]
        legs = [leg for leg in legs if leg.subnet in attached or f"{leg.subnet.key}.gateway" in plan.values]
        legs = [leg for leg in legs if _is_switched(cluster) or leg.subnet.network != "ceph"]
        if pings := list(ping_commands([*legs, *backup_legs], *filter(None, [first.gateway]))):
            yield run_on(first, *pings)


def ping_commands(legs: list[SubnetInterface], *extra_addresses: str) -> Iterator[str]:
    """Yield commands that ping each address, with full-size packets on jumbo frame networks."""
    by_mtu = {"1500": list(extra_addresses)}
    for leg in legs:
        by_mtu.setdefault(leg.subnet.mtu, []).append(leg.address)
    for mtu, addresses in by_mtu.items():
        size = "" if mtu == "1500" else f" -M do -s {int(mtu) - _ICMP_HEADER_BYTES}"
        if addresses:
            yield f"for a in {' '.join(addresses)}"
            yield f"do ping -c1 -W2{size} $a >/dev/null && echo $a ok || echo $a FAILED; done"


def _subscriptions_step(plan: HandoverPlan) -> RunbookStep:
    tools = (
        ("pvesubscription", plan.to_install("compute", "tie-breaker")),
        ("proxmox-backup-manager subscription", plan.to_install("backup")),
    )
    actions: list[StepAction] = [
        Text("Record which key goes where, either here or in subscriptions.csv."),
        tables.subscription_listing(plan),
    ]
    if unlicensed := [host for host in physical_servers(plan) if host.owned and not host.gets_subscription]:
        names = join_machine_names(unlicensed, ", ")
        actions.append(Text("The offer has no subscription for {names}: ask the customer for the keys.", names=names))
    if plan.offer.project.air_gapped:
        actions += [
            Text(
                "On a Debian machine with Internet access, install proxmox-offline-mirror and run its setup "
                "command for the key, the repositories and the medium. Format the medium with ext4, not FAT."
            ),
            Text(
                "Register the keys in Proxmox Offline Mirror with each server’s ID, as shown by the check commands. "
                "Mount a medium containing the Debian, Proxmox and Ceph repositories, and disable the online "
                "repositories."
            ),
            run_on(physical_servers(plan), "proxmox-offline-mirror-helper setup"),
        ]
    else:
        actions += [
            run_on(machines, prompt_command("KEY"), f'{tool} set "$KEY"') for tool, machines in tools if machines
        ]
    actions.append(run_on(physical_servers(plan), "apt update && apt full-upgrade && reboot"))
    check = [run_on(machines, f"{tool} get") for tool, machines in tools if machines]
    return RunbookStep(Text("Activate the subscriptions and update"), actions, Text("The status is active."), check)


def _running_subscription_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    tools = [
        (machine, "proxmox-backup-manager subscription" if machine.role == "backup" else "pvesubscription")
        for machine in plan.machines
        if machine.running and machine.gets_subscription
    ]
    if tools:
        commands = (
            (machine, ["proxmox-offline-mirror-helper setup"])
            if plan.offer.project.air_gapped
            else (machine, [prompt_command("KEY"), f'{tool} set "$KEY"'])
            for machine, tool in tools
        )
        yield RunbookStep(
            Text("Activate the subscriptions of the existing servers"),
            [Text("Record which key goes where, either here or in subscriptions.csv."), *run_on_each(commands)],
            Text("The status is active."),
            run_on_each((machine, [f"{tool} get"]) for machine, tool in tools),
        )
