"""The last runbook steps: accounts, Datacenter Manager, and the tests before the customer takes over."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.handover.documents.backup import PBS_MANAGER, api_token_commands
from wizard.handover.documents.guest_script import guest_script_command
from wizard.handover.documents.host_backup import host_backup_steps
from wizard.handover.documents.steps import RunbookStep, RunbookTable, StepAction, prompt_command, run_on, run_on_each
from wizard.model.delivery.as_built import (
    HEALTH_COMMAND,
    OSDS_COMMAND,
    POOLS_COMMAND,
    RESOURCES_COMMAND,
    STATUS_COMMAND,
)
from wizard.model.delivery.handover import HandoverPlan, Installation, Machine
from wizard.model.results.location import RING_SITES
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, MIB, ceil_div

_LISTED_NODES = r"""$(grep -oP '"node":"\K[^"]+' resources.json | sort -u)"""
"""The shell expression for the node names in the file, such as pve1 in ``"node":"pve1"``."""
_ACCOUNT_COMMANDS = (
    "pveum group add admins && pveum acl modify / --groups admins --roles Administrator",
    "pveum user add admin@pve --groups admins && pveum passwd admin@pve",
    "pveum user add monitoring@pve && pveum acl modify / --users monitoring@pve --roles PVEAuditor",
    "pveum user token add monitoring@pve api --privsep 0",
)
_LDAPS_OPTIONS = '--server1 "$SERVER" --mode ldaps --verify 1'
_OPENID_OPTIONS = '--issuer-url "$ISSUER_URL" --client-id "$CLIENT_ID" --client-key "$SECRET" --username-claim email'
_BIND_CREDENTIALS = '"$BIND_DN" --password "$SECRET"'
"""Backup Server searches the directory before it saves a realm, so this cannot be added afterwards."""
_REALM_OPTIONS = {
    "ad": (
        f'{_LDAPS_OPTIONS} --domain "$DOMAIN" --bind_dn {_BIND_CREDENTIALS}',
        f"{_LDAPS_OPTIONS} --bind-dn {_BIND_CREDENTIALS}",
    ),
    "ldap": (
        f'{_LDAPS_OPTIONS} --base_dn "$BASE_DN" --user_attr uid --bind_dn {_BIND_CREDENTIALS}',
        f'{_LDAPS_OPTIONS} --base-dn "$BASE_DN" --user-attr uid --bind-dn {_BIND_CREDENTIALS}',
    ),
    "openid": (_OPENID_OPTIONS, _OPENID_OPTIONS),
}
"""The options for Proxmox VE and for Backup Server, by realm type."""
_LDAPS_INSTRUCTIONS = Text(
    "SERVER is the name in the directory server’s certificate. BIND_DN and SECRET belong to an account with read-only "
    "access to the directory."
)
_OPENID_INSTRUCTIONS = Text(
    "At the provider, allow the address of each web interface as a redirect URL. Logins are e-mail addresses."
)
_SITE_ROUTE_TEST = Text(
    "Then cut each of the two routes between the sites in turn: nothing may stop. Do not cut both with VMs in "
    "production. While both sites reach the tie-breaker node, the result differs from one time to the next: either "
    "site may continue, or all nodes may reset, and Ceph may choose the other site. If that happens, power off one "
    "site until the link is repaired."
)
_SITE_SPLIT_TEST = Text(
    "Then cut the inter-site link while both sites can still reach the third location. The site that keeps quorum in "
    "“pvecm status” must be the same as in “ceph status”. Otherwise, all VMs stop until one site is powered off: "
    "inform the customer."
)


def operation_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps that set up accounts, notifications and management for the operators."""
    first_nodes = [cluster.nodes[0] for cluster in plan.installations if cluster.running is None]
    servers = plan.to_install("backup")
    if not first_nodes and not servers:
        return
    actions: list[StepAction] = [
        Text(
            "The tokens are read-only and intended for monitoring. In each web interface, under Notifications, add "
            "the customer’s mail relay as an SMTP target of the default matcher."
        ),
        *run_on_each((node, _ACCOUNT_COMMANDS) for node in first_nodes),
        *([run_on(servers, *api_token_commands("monitoring", "/", "Audit"))] if servers else ()),
        RunbookTable(
            ((Text("Name"), 1), (Text("Web interface"), 3)),
            [(machine.name, _web_url(machine)) for machine in (*first_nodes, *servers)],
        ),
    ]
    expected = Text(
        "admin@pve can log in, and a test notification from each system reaches {mail}.", mail=plan.values["mailto"]
    )
    if not first_nodes:
        expected = Text("A test notification reaches {mail}.", mail=plan.values["mailto"])
    yield RunbookStep(Text("Set up accounts and notifications"), actions, expected)
    if plan.values["realm"] in _REALM_OPTIONS:
        yield _realm_step(plan.values["realm"], first_nodes, servers)
    yield from (_datacenter_manager_step(manager, plan) for manager in plan.having("manager"))
    if first_nodes and plan.offer.design.per_site and not plan.having("manager"):
        yield _remotes_step(plan)


def _web_url(machine: Machine) -> str:
    port = {"backup": 8007, "manager": 8443}.get(machine.role, 8006)
    return f"https://{machine.address}:{port}"


def _realm_step(kind: str, first_nodes: list[Machine], servers: tuple[Machine, ...]) -> RunbookStep:
    def prompts_for(options: str) -> list[str]:
        variables = [word.strip('"$') for word in options.split() if "$" in word]
        return [prompt_command(variable, secret=variable == "SECRET") for variable in (*variables, "LOGIN")]

    pve_options, pbs_options = _REALM_OPTIONS[kind]
    actions: list[StepAction] = [
        Text(
            "If the directory server’s certificate was signed by the customer’s own CA, copy the CA certificate as a "
            ".crt file to /usr/local/share/ca-certificates on every node and backup server, and run "
            "update-ca-certificates."
        ),
        _OPENID_INSTRUCTIONS if kind == "openid" else _LDAPS_INSTRUCTIONS,
        Text(
            "LOGIN is the first administrator in the directory. On backup servers this account is read-only, so "
            "anyone who compromises the directory cannot delete backups."
        ),
    ]
    pve_commands = (
        *prompts_for(pve_options),
        f"pveum realm add directory --type {kind} {pve_options}",
        'pveum user add "$LOGIN@directory" --groups admins',
    )
    actions += run_on_each((node, pve_commands) for node in first_nodes)
    if servers:
        user = (
            f'{PBS_MANAGER} user create "$LOGIN@directory"',
            f'{PBS_MANAGER} acl update / Audit --auth-id "$LOGIN@directory"',
        )
        actions.append(
            run_on(servers, *prompts_for(pbs_options), f"{PBS_MANAGER} {kind} create directory {pbs_options}", *user)
        )
    return RunbookStep(
        Text("Connect the directory service"), actions, Text("This account can log in with the realm “directory”.")
    )


def _datacenter_manager_step(manager: Machine, plan: HandoverPlan) -> RunbookStep:
    cluster, guest = next((cluster, cluster.manager) for cluster in plan.installations if cluster.manager)
    first = guest.nodes[0]
    vmid = guest.id
    group = guest.group
    size = f"--cpu x86-64-v2-AES --cores {group.vcpus} --memory {group.memory // MIB}"
    disks = (
        f"--virtio0 {guest.pool or 'local'}:{ceil_div(group.disk, GIB)},discard=on --cdrom local:iso/{manager.name}.iso"
    )
    actions: list[StepAction] = [
        run_on(
            (),
            f"bash make-iso ../proxmox-datacenter-manager_*.iso {manager.name}",
            f"scp ../{manager.name}.iso root@{first.address}:/var/lib/vz/template/iso/",
        ),
        run_on(
            first,
            f"qm create {vmid} --name {manager.name} --ostype l26 {size} {disks} --net0 virtio,bridge=vmbr0",
            f"qm start {vmid} && qm wait {vmid} && qm set {vmid} --delete ide2 && qm start {vmid}",
            f"rm /var/lib/vz/template/iso/{manager.name}.iso",
            guest_script_command(cluster, str(vmid)),
        ),
        Text("Choose the package repository in its web interface, then install the updates:"),
        run_on(manager, "apt update && apt full-upgrade && reboot"),
        Text(
            "At {url}, under Remotes, add each web interface from the step “Set up accounts and notifications”. "
            "Verify the fingerprint and let the wizard create its token.",
            url=_web_url(manager),
        ),
    ]
    expected = Text("The dashboard shows {n:node|nodes} online.", n=len(plan.having("compute")))
    if any(cluster.monitors for cluster in plan.installations):
        expected = Text("{told} Its Ceph page lists every Ceph cluster.", told=expected)
    return RunbookStep(Text("Install Datacenter Manager"), actions, expected)


def _remotes_step(plan: HandoverPlan) -> RunbookStep:
    instructions = Text(
        "In Datacenter Manager, under Remotes, add each web interface from the step “Set up accounts and "
        "notifications”. If the customer has none yet, install it as a VM with {cores:core|cores}, {memory:size} of "
        "memory and a disk of {disk:sold}, and add the running clusters too.",
        cores=plan.rules.whole("fleet.manager_cores"),
        memory=plan.rules.whole("fleet.manager_memory"),
        disk=plan.rules.whole("fleet.manager_disk"),
    )
    return RunbookStep(Text("Connect Datacenter Manager"), [instructions], Text("Every node and storage is online."))


def acceptance_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the restore test of a real VM, and the steps that record the settings and the as-built state."""
    if plan.having("backup"):
        instructions = Text(
            "Run each backup job, then each copy job. Restore one VM to a free ID, start it with no network "
            "connection, then delete it."
        )
        check = run_on(
            (cluster.first_node for cluster in plan.installations), "pvesh get /cluster/backup-info/not-backed-up"
        )
        expected = Text("The VM starts, and the list of VMs without a backup is empty.")
        if any(not guest.group.backup for cluster in plan.installations for guest in cluster.guests):
            expected = Text("The VM starts, and only the VMs whose “Backup” is empty in guests.csv are listed.")
        yield RunbookStep(Text("Test a restore"), [instructions], expected, [check])
    if product := plan.offer.design.backup_product:
        instructions = Text(
            "With the customer, make sure that {product} knows all nodes, and back up all VMs. Restore one VM to a "
            "free ID, start it with no network connection, then delete it.",
            product=product,
        )
        expected = Text("The VM starts, and every VM has a backup.")
        if left_out := plan.offer.design.vms_without_backup:
            instructions = Text(
                "With the customer, make sure that {product} knows all nodes, and back up all VMs but the {n} that the "
                "offer leaves out. Restore one VM to a free ID, start it with no network connection, then delete it.",
                product=product,
                n=left_out,
            )
            expected = Text("The VM starts, and every other VM has a backup.")
        yield RunbookStep(Text("Test a restore"), [instructions], expected)
    yield from host_backup_steps(plan)
    if plan.offer.design.has_nodes:
        yield _as_built_step(plan)


def _as_built_step(plan: HandoverPlan) -> RunbookStep:
    actions: list[StepAction] = [
        Text(
            "Send these files to the author of the offer. Rackwright compares them with the offer and generates the "
            "acceptance report for signature."
        )
    ]
    for cluster in plan.installations:
        files = {"resources": RESOURCES_COMMAND} | (
            {"osds": OSDS_COMMAND, "pools": POOLS_COMMAND, "health": HEALTH_COMMAND} if cluster.monitors else {}
        )
        names = _LISTED_NODES if cluster.running else " ".join(node.name for node in cluster.members)
        status_loop = (
            f"for n in {names}",
            f"do {STATUS_COMMAND.replace('NAME', '$n')} > $n.json; done",
        )
        actions.append(
            run_on(cluster.nodes[0], *(f"{command} > {name}.json" for name, command in files.items()), *status_loop)
        )
    return RunbookStep(
        Text("Document the as-built state"),
        actions,
        Text(
            "The report is signed. The customer has the passwords, the keys and this folder, and has enabled "
            "two-factor authentication for root and admin."
        ),
    )


def failure_test_step(cluster: Installation) -> RunbookStep:
    """Return the failure test for a cluster, which must not have any guests yet."""
    first = cluster.nodes[0]
    last = cluster.nodes[-1]
    design = cluster.design
    actions: list[StepAction] = [
        Text(
            "Create a test VM on the storage “{pool}”, start it and migrate it to {name}. Unplug that node’s network "
            "and storage cables one at a time, reconnecting each before the next.",
            name=last.name,
            pool=cluster.pools[0].name,
        )
    ]
    expected = Text("No single cable failure stops a VM or causes loss of quorum.")
    if any(network.fallback == "by-hand" for network in design.networks):
        replication_note = Text(
            "Replication pauses while its cable is unplugged. If that cable ever fails for an extended period, select "
            "{prefix} under Datacenter > Options > Migration Settings.",
            prefix=str(first.leg("production").subnet.prefix),
        )
        actions.append(replication_note)
    if design.recovery.manual_restart:
        if design.storage.kind == "zfs":
            actions.append(Text("Replicate the VM to {name}.", name=first.name))
        text = Text(
            "Power off its node from the BMC. Have the customer’s administrator follow the chapter on the loss of a "
            "node, then power the node back on."
        )
        actions.append(text)
    if any(guest.ha for guest in cluster.guests) and design.compute.failures_tolerated:
        if design.storage.kind == "zfs":
            actions.append(Text("Replicate the VM to {name}.", name=first.name))
        actions.append(
            Text(
                "Add the VM to HA with a strict node affinity rule for {names}. Power off its node from the BMC, time "
                "the failover, then power the node back on.",
                names=f"{first.name}, {last.name}",
            )
        )
        expected = Text(
            "{told} After the power-off, it is running again within {minutes:minutes}.",
            told=expected,
            minutes=design.recovery.rto_minutes,
        )
        if cluster.tie_breaker is not None or design.racks > 1:
            actions.append(Text("Once everything is healthy again, repeat with all nodes in its site or rack."))
    if cluster.tie_breaker is not None:
        actions.append(_SITE_SPLIT_TEST if cluster.qdevice is not None else _SITE_ROUTE_TEST)
    if len(design.rooms) == RING_SITES:
        actions.append(Text("Then cut each of the three links between the sites in turn: nothing may stop."))
    actions.append(Text("Finally, delete the test VM with any HA entry and rule."))
    return RunbookStep(
        Text("Test failure scenarios"), actions, expected, [run_on(first, "pvecm status", "ha-manager status")]
    )
