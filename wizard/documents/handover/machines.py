"""The first runbook steps: from unpacking to installed machines that can reach each other."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.handover import listings
from wizard.documents.handover.steps import HOME, Listing, Part, Run, Step, ask, names, run
from wizard.documents.words import Voice
from wizard.model.handover import Leg, Machine, Plan
from wizard.model.judgement import Level
from wizard.model.text import Text

_ICMP_HEADERS = 28


def servers(plan: Plan) -> tuple[Machine, ...]:
    """Return the physical machines on which a Proxmox installer runs."""
    return plan.having("compute", "tie-breaker", "backup")


def preparation(plan: Plan, voice: Voice) -> Iterator[Step]:
    """Yield the steps that precede the installation."""
    yield _agreed(plan)
    mount: list[Part] = [
        listings.machines(plan, voice),
        Text(
            "Label each machine with its name and connect its power supplies to separate feeds. Connect its BMC to "
            "the BMC network and assign the address below. Update the firmware. In the BIOS, enable UEFI, "
            "virtualisation, IOMMU and power-on after power loss. Boot, ZFS and Ceph drives must not be in a hardware "
            "RAID."
        ),
        listings.addresses(plan),
    ]
    yield Step(
        Text("Rack the machines"), mount, Text("Each BMC shows the processors, memory and drives listed in the table.")
    )
    yield Step(
        Text("Connect the cables and configure the switches"),
        [*_switches(plan), listings.cables(plan, voice)],
        Text("Every cable is labelled at both ends, and the switch configurations are saved."),
    )


def _agreed(plan: Plan) -> Step:
    general = [one for one in plan.entries if "." not in one.key and one.key not in ("prefix", "name")]
    rows = [(one.label, plan.values[one.key], Text("entered") if one.own else Text("proposed")) for one in general]
    work: list[Part] = [
        Text(
            "Confirm these values and networks with the customer. If one is wrong, have it changed in Rackwright and "
            "the folder regenerated, as it appears in several files. The hosts file contains the DNS records."
        ),
        Listing(((Text("Setting"), 2), (Text("Value"), 2), (Text("Source"), 1)), rows),
        listings.networks(plan),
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
    if warnings := [(one.text,) for one in plan.offer.findings if one.level is not Level.ADVICE]:
        work.append(Listing(((Text("Design warnings"), 1),), warnings))
    first = plan.machines[0]
    expected = Text(
        "None of the addresses is already in use, and the name resolves to {address}.", address=first.address
    )
    return Step(Text("Agree on names and addresses"), work, expected, [run((), f"getent hosts {plan.fqdn(first)}")])


def _switches(plan: Plan) -> Iterator[Text]:
    yield Text(
        "Cables are numbered as in the offer; cables.csv contains the same rows for a label printer. Identify the "
        "cards by their cables, and number identical cards in slot order. A port’s VLAN is untagged. A trunk to a "
        "node also carries the VM VLANs, tagged; a trunk between switches carries all VLANs common to both sides."
    )
    yield Text(
        "For any BMC not listed here, the customer must provide a cable and a switch port. The same applies to the "
        "management port of a new switch or storage system: assign it a free address in the BMC network. Enable "
        "spanning tree before connecting uplinks."
    )
    if any(leg.bond == "802.3ad" for one in plan.machines for leg in one.legs):
        yield Text(
            "LACP: a machine’s ports in the same network form one group across both switches (MLAG), with the fast "
            "LACP rate. Do not enable the groups until the step “Set up the network”: until then, each machine uses a "
            "single port."
        )
    if any(one.rack for one in plan.machines):
        yield Text("Mount the two switches of each pair in different racks.")
    for one in plan.having("tie-breaker"):
        yield Text(
            "The VLANs span both sites, and those of {name} reach the third location over a separate path from each "
            "site. Its trunk carries Ceph VLAN {vlan}, tagged.",
            name=one.name,
            vlan=one.leg("ceph").subnet.vlan,
        )


def installation(plan: Plan) -> Iterator[Step]:
    """Yield the installation steps common to all servers."""
    yield _images(plan)
    boot = Text(
        "Boot each machine from the image named after it, mounted as BMC virtual media. The installer erases the boot "
        "drives without prompting, installs and powers off. Remove the image and power on. Delete the images "
        "afterwards: they contain the password hash."
    )
    expected = Text(
        "The name is correct, rpool is ONLINE on the boot drives only, and the ports are named nic0, nic1 and so on."
    )
    yield Step(
        Text("Install"), [boot], expected, [run(servers(plan), "hostname -f", "zpool status rpool", "ip -br link")]
    )
    yield _network(plan)
    yield _updates(plan)


def _images(plan: Plan) -> Step:
    words = Text(
        "In machines/NAME/answer.toml, complete the lines marked FILL-IN: the MAC addresses in lower case, and a part "
        "of ID_SERIAL that is unique to the boot drives, such as their model. Both are shown by the BMC and by "
        "“proxmox-auto-install-assistant device-info” in the installer’s debug shell. Leave the password line "
        "unchanged: make-iso prompts for the root password. Use different passwords for backup servers and nodes."
    )
    products = {"ve": plan.having("compute", "tie-breaker"), "backup-server": plan.having("backup")}
    lines = [f"bash make-iso ../proxmox-{iso}_*.iso {names(some, ' ')}" for iso, some in products.items() if some]
    place = Text("Place one ISO image per product next to this folder.")
    return Step(
        Text("Build the installation images"),
        [words, place, run((), *lines)],
        Text("There is an image for each of these names."),
        [run((), "ls ../*.iso")],
    )


def _network(plan: Plan) -> Step:
    every = servers(plan)
    copy = f"do tar -c . | ssh root@$a 'mkdir -p {HOME} && tar -xoC {HOME}'; done"
    work: list[Part] = [
        run((), f"for a in {' '.join(one.address for one in every)}", copy),
        Text(
            "Use the BMC console, as the connection may drop. For each 802.3ad bond, enable its LACP group on the "
            "switches immediately afterwards."
        ),
        run(
            every,
            f'grep -v " $(hostname -s)$" {HOME}/hosts >> /etc/hosts',
            f"echo 'server {plan.values['ntp']} iburst' > /etc/chrony/sources.d/site.sources",
            f"cp -b {HOME}/machines/$(hostname -s)/interfaces /etc/network/interfaces",
            "ifup -a -s && ifreload -a && systemctl restart chrony",
        ),
    ]
    check = [run(every, "ip -br address", "chronyc tracking"), *_reach(plan)]
    expected = Text("Every cabled port is UP, the leap status is Normal, and every ping reports ok.")
    return Step(Text("Set up the network"), work, expected, check)


def _reach(plan: Plan) -> Iterator[Run]:
    for cluster in plan.installations:
        first = cluster.nodes[0]
        legs = [leg for one in cluster.hosts[1:] for leg in one.legs if not leg.meshed and not leg.portals]
        yield run(first, *pings([*legs, *(one.legs[0] for one in plan.having("backup"))], first.gateway))


def pings(legs: list[Leg], *others: str) -> Iterator[str]:
    """Yield commands that ping each address, with full-size packets on jumbo frame networks."""
    by_mtu = {"1500": list(others)}
    for leg in legs:
        by_mtu.setdefault(leg.subnet.mtu, []).append(leg.address)
    for mtu, addresses in by_mtu.items():
        size = "" if mtu == "1500" else f" -M do -s {int(mtu) - _ICMP_HEADERS}"
        if addresses:
            yield f"for a in {' '.join(addresses)}"
            yield f"do ping -c1 -W2{size} $a >/dev/null && echo $a ok || echo $a FAILED; done"


def _updates(plan: Plan) -> Step:
    tools = (
        ("pvesubscription", plan.having("compute", "tie-breaker")),
        ("proxmox-backup-manager subscription", plan.having("backup")),
    )
    work: list[Part] = [
        Text("Record which key goes where, either here or in subscriptions.csv."),
        listings.subscriptions(plan),
    ]
    if plan.offer.project.air_gapped:
        work += [
            Text(
                "Register the keys in Proxmox Offline Mirror with each server’s ID, as shown by the check commands. "
                "Mount a medium containing the Debian, Proxmox and Ceph repositories, and disable the online "
                "repositories."
            ),
            run(servers(plan), "proxmox-offline-mirror-helper setup"),
        ]
    else:
        work += [run(some, ask("KEY"), f'{tool} set "$KEY"') for tool, some in tools if some]
    work.append(run(servers(plan), "apt update && apt full-upgrade && reboot"))
    check = [run(some, f"{tool} get") for tool, some in tools if some]
    return Step(Text("Activate the subscriptions and update"), work, Text("The status is active."), check)
