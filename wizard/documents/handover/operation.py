"""The last runbook steps: accounts, Datacenter Manager, and the tests before the customer takes over."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.handover.backup import PBS, token
from wizard.documents.handover.steps import Listing, Part, Step, ask, run
from wizard.model.as_built import HEALTH, OSDS, POOLS, RESOURCES, STATUS
from wizard.model.handover import Installation, Machine, Plan
from wizard.model.text import Text
from wizard.model.units import GIB, MIB

_LDAPS = '--server1 "$SERVER" --mode ldaps --verify 1'
_OPENID = '--issuer-url "$ISSUER_URL" --client-id "$CLIENT_ID" --client-key "$SECRET" --username-claim email'
_BIND = '"$BIND_DN" --password "$SECRET"'
"""Backup Server searches the directory before it saves a realm, so this cannot be added afterwards."""
_REALMS = {
    "ad": (f'{_LDAPS} --domain "$DOMAIN" --bind_dn {_BIND}', f"{_LDAPS} --bind-dn {_BIND}"),
    "ldap": (
        f'{_LDAPS} --base_dn "$BASE_DN" --user_attr uid --bind_dn {_BIND}',
        f'{_LDAPS} --base-dn "$BASE_DN" --user-attr uid --bind-dn {_BIND}',
    ),
    "openid": (_OPENID, _OPENID),
}
"""The options for Proxmox VE and for Backup Server, by realm type."""
_BEFORE_LDAPS = Text(
    "SERVER is the name in the directory server’s certificate. BIND_DN and SECRET belong to an account with read-only "
    "access to the directory."
)
_BEFORE_OPENID = Text(
    "At the provider, allow the address of each web interface as a redirect URL. Logins are e-mail addresses."
)
_SPLIT = Text(
    "Then cut the inter-site link while both sites can still reach the third location. The site that keeps quorum in "
    "“pvecm status” must be the same as in “ceph status”. Otherwise, all VMs stop until one site is powered off: "
    "inform the customer."
)


def operation(plan: Plan) -> Iterator[Step]:
    """Yield the steps that set up accounts, notifications and management for the operators."""
    firsts, servers = [one.nodes[0] for one in plan.installations], plan.having("backup")
    work: list[Part] = [
        Text(
            "The tokens are read-only and intended for monitoring. In each web interface, under Notifications, add "
            "the customer’s mail relay as an SMTP target of the default matcher."
        ),
        run(
            firsts,
            "pveum group add admins && pveum acl modify / --groups admins --roles Administrator",
            "pveum user add admin@pve --groups admins && pveum passwd admin@pve",
            "pveum user add monitoring@pve && pveum acl modify / --users monitoring@pve --roles PVEAuditor",
            "pveum user token add monitoring@pve api --privsep 0",
        ),
        *([run(servers, *token("monitoring", "/", "Audit"))] if servers else ()),
        Listing(
            ((Text("Name"), 1), (Text("Web interface"), 3)), [(one.name, _web(one)) for one in (*firsts, *servers)]
        ),
    ]
    expected = Text(
        "admin@pve can log in, and a test notification from each system reaches {mail}.", mail=plan.values["mailto"]
    )
    yield Step(Text("Set up accounts and notifications"), work, expected)
    if plan.values["realm"] in _REALMS:
        yield _realm(plan.values["realm"], firsts, servers)
    yield from (_manager(one, plan) for one in plan.having("manager"))


def _web(machine: Machine) -> str:
    port = {"backup": 8007, "manager": 8443}.get(machine.role, 8006)
    return f"https://{machine.address}:{port}"


def _realm(kind: str, firsts: list[Machine], servers: tuple[Machine, ...]) -> Step:
    def asked(options: str) -> list[str]:
        variables = [word.strip('"$') for word in options.split() if "$" in word]
        return [ask(one, secret=one == "SECRET") for one in (*variables, "LOGIN")]

    ve, backup = _REALMS[kind]
    work: list[Part] = [
        Text(
            "If the directory server’s certificate was signed by the customer’s own CA, copy the CA certificate as a "
            ".crt file to /usr/local/share/ca-certificates on every node and backup server, and run "
            "update-ca-certificates."
        ),
        _BEFORE_OPENID if kind == "openid" else _BEFORE_LDAPS,
        Text(
            "LOGIN is the first administrator in the directory. On backup servers this account is read-only, so "
            "anyone who compromises the directory cannot delete backups."
        ),
        run(
            firsts,
            *asked(ve),
            f"pveum realm add directory --type {kind} {ve}",
            'pveum user add "$LOGIN@directory" --groups admins',
        ),
    ]
    if servers:
        user = (f'{PBS} user create "$LOGIN@directory"', f'{PBS} acl update / Audit --auth-id "$LOGIN@directory"')
        work.append(run(servers, *asked(backup), f"{PBS} {kind} create directory {backup}", *user))
    return Step(
        Text("Connect the directory service"), work, Text("This account can log in with the realm “directory”.")
    )


def _manager(manager: Machine, plan: Plan) -> Step:
    near = (one for one in plan.installations if one.nodes[0].leg("production").subnet == manager.legs[0].subnet)
    cluster, rules = next(near, plan.installations[0]), plan.rules
    first = cluster.nodes[0]
    number = int(plan.values["first-id"]) + sum(len(one.guests) for one in plan.installations)
    size = f"--cores {rules.whole('fleet.manager_cores')} --memory {rules.whole('fleet.manager_memory') // MIB}"
    gib = -(-rules.whole("fleet.manager_disk") // GIB)
    disks = f"--virtio0 {cluster.pools[0].name}:{gib} --cdrom local:iso/{manager.name}.iso"
    pool = f" --pool {cluster.targets[0].name}" if len(cluster.targets) > 1 else ""
    work: list[Part] = [
        run(
            (),
            f"bash make-iso ../proxmox-datacenter-manager_*.iso {manager.name}",
            f"scp ../{manager.name}.iso root@{first.address}:/var/lib/vz/template/iso/",
        ),
        run(
            first,
            f"qm create {number} --name {manager.name} --ostype l26 {size} {disks} "
            f"--net0 virtio,bridge=vmbr0 --onboot 1{pool}",
            f"qm start {number} && qm wait {number} && qm set {number} --delete ide2 && qm start {number}",
            f"rm /var/lib/vz/template/iso/{manager.name}.iso",
        ),
        Text(
            "At {url}, under Remotes, add each web interface from the step “Set up accounts and notifications”. "
            "Verify the fingerprint and let the wizard create its token.",
            url=_web(manager),
        ),
    ]
    expected = Text("The dashboard shows {n:node|nodes} online.", n=len(plan.having("compute")))
    return Step(Text("Install Datacenter Manager"), work, expected)


def acceptance(plan: Plan) -> Iterator[Step]:
    """Yield the restore test and the step that records the as-built state."""
    if plan.having("backup"):
        words = Text(
            "Run each backup job, then each copy job. Restore one VM to a free ID, start it with no network "
            "connection, then delete it."
        )
        check = run((one.nodes[0] for one in plan.installations), "pvesh get /cluster/backup-info/not-backed-up")
        yield Step(
            Text("Test a restore"),
            [words],
            Text("The VM starts, and the list of VMs without a backup is empty."),
            [check],
        )
    work: list[Part] = [
        Text(
            "Send these files to the author of the offer. Rackwright compares them with the offer and generates the "
            "acceptance report for signature."
        )
    ]
    for cluster in plan.installations:
        files = {"resources": RESOURCES} | (
            {"osds": OSDS, "pools": POOLS, "health": HEALTH} if cluster.monitors else {}
        )
        each = (
            f"for n in {' '.join(one.name for one in cluster.members)}",
            f"do {STATUS.replace('NAME', '$n')} > $n.json; done",
        )
        work.append(run(cluster.nodes[0], *(f"{command} > {name}.json" for name, command in files.items()), *each))
    yield Step(
        Text("Document the as-built state"),
        work,
        Text(
            "The report is signed. The customer has the passwords, the keys and this folder, and has enabled "
            "two-factor authentication for root and admin."
        ),
    )


def failures(cluster: Installation) -> Step:
    """Return the failure test for a cluster, which must not have any guests yet."""
    first, last, design = cluster.nodes[0], cluster.nodes[-1], cluster.design
    work: list[Part] = [
        Text(
            "Create a test VM on the storage “{pool}”, start it and migrate it to {name}. Unplug that node’s network "
            "and storage cables one at a time, reconnecting each before the next. Delete the VM afterwards.",
            name=last.name,
            pool=cluster.pools[0].name,
        )
    ]
    expected = Text("No single cable failure stops a VM or causes loss of quorum.")
    if any(one.fallback == "by-hand" for one in design.networks):
        waits = Text(
            "Replication pauses while its cable is unplugged. If that cable ever fails for an extended period, select "
            "{prefix} under Datacenter > Options > Migration Settings.",
            prefix=str(first.leg("production").subnet.prefix),
        )
        work.append(waits)
    if any(one.ha for one in cluster.guests) and design.compute.failures_tolerated:
        if design.storage.kind == "zfs":
            work.append(Text("Replicate the VM to {name}.", name=first.name))
        work.append(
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
            work.append(Text("Once everything is healthy again, repeat with all nodes in its site or rack."))
    if cluster.tie_breaker is not None:
        work.append(_SPLIT)
    return Step(Text("Test failure scenarios"), work, expected, [run(first, "pvecm status", "ha-manager status")])
