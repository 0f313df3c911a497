"""The tables of a hand-over: machines, networks, addresses, cables, subscriptions, guests."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import cut
from wizard.documents.drawings.plan import switches
from wizard.documents.handover.steps import Listing
from wizard.documents.words import Voice
from wizard.model.assessment import Design
from wizard.model.cabling import CableRun, PortEnd
from wizard.model.handover import Installation, Machine, Plan, Port
from wizard.model.names import NETWORKS, PLACES, USES, joined, named
from wizard.model.text import Text

PRODUCTS = {
    "compute": "Proxmox VE",
    "tie-breaker": "Proxmox VE",
    "backup": "Proxmox Backup Server",
    "qdevice": "Debian (QDevice)",
    "manager": "Proxmox Datacenter Manager",
}
_NAME = (Text("Name"), 1.1)


def _plain(words: str) -> Text:
    return Text("{text}", text=words)


def machines(plan: Plan, voice: Voice) -> Listing:
    """List each machine and switch with its location and hardware."""
    rows = []
    for one in plan.machines:
        place = [_plain(cut(one.site, 60))] if one.site else []
        place += [Text("Rack {n}", n=one.rack)] if one.rack else []
        place = place or [PLACES["site"] if one.legs[0].subnet.key.startswith("offsite/") else _plain("–")]
        rows.append((one.name, PRODUCTS[one.role], joined(place), joined(_hardware(one), "; ")))
    for cluster in plan.installations:
        sites = {end.device: run.site for run in cluster.design.cabling for end in (run.start, run.end)}
        for switch in switches(cluster.design, voice):
            site = cut(cluster.site or sites.get(switch.keys[0]) or "–", 60)
            rows.append((switch.title, "–", _plain(site), _plain("; ".join(switch.parts))))
    return Listing((_NAME, (Text("System"), 1.2), (Text("Site"), 1), (Text("Hardware"), 3.5)), rows)


def _hardware(machine: Machine) -> Iterator[Text]:
    bought, part = machine.bought, Text("{name:part}")
    if bought is None:
        yield _plain("VM") if machine.role == "manager" else Text("customer-supplied")
        return
    yield part.filled(name=bought.platform_text)
    if bought.sockets:
        yield _plain(f"{bought.sockets} × {bought.cpu_text}; {bought.memory_modules}")
    for one in bought.drives:
        yield Text("{n} × {name:part} ({use})", n=one.count, name=one.text, use=USES[one.use])


def networks(plan: Plan) -> Listing:
    """List the subnets."""
    direct = Text("no switch")
    rows = [
        (one.title, str(one.prefix), one.vlan or direct, plan.values.get(f"{one.key}.gateway", "–"), one.mtu)
        for one in plan.subnets
    ]
    return Listing(
        ((Text("Network"), 2), (Text("Subnet"), 1.3), (Text("VLAN"), 1), (Text("Gateway"), 1.3), (Text("MTU"), 0.6)),
        rows,
    )


def addresses(plan: Plan) -> Listing:
    """List each machine's address, ports and bond mode in each of its networks."""
    rows = [
        (one.name, leg.subnet.title, leg.cidr, ", ".join(port.name for port in leg.ports) or "–", leg.bond or "–")
        for one in plan.machines
        for leg in (*one.legs, *filter(None, [one.bmc]))
    ]
    return Listing(
        (_NAME, (Text("Network"), 1.6), (Text("IP address"), 1.1), (Text("Ports"), 1), (Text("Bond mode"), 1)), rows
    )


def cables(plan: Plan, voice: Voice) -> Listing:
    """List each cable by its number in the offer, with the configuration of its switch port."""
    whole = plan.offer.design
    beside = plan.having("backup", "qdevice")
    rows = [
        row
        for one in plan.installations
        for row in _cables(one.design, f"{one.name}/" if whole.per_site else "", (*one.hosts, *beside), voice)
    ]
    rows += _cables(whole, "", beside, voice) if whole.per_site else ()
    number = (Text("No."), 1.1 if whole.per_site else 0.5)
    ends = ((Text("From"), 2.6), (Text("To"), 2.3))
    return Listing((number, (Text("Network"), 1.2), *ends, (Text("Switch port"), 1.3), (Text("Cable"), 1.7)), rows)


def _cables(design: Design, mark: str, present: tuple[Machine, ...], voice: Voice) -> Iterator[list[str | Text]]:
    by_device = {one.device: one for one in present}
    titles = {one.keys[0]: one.title for one in switches(design, voice)}
    for run in design.cabling:
        ends = (_end(end, run, by_device.get(end.device), titles) for end in (run.start, run.end))
        setting = _setting(run, by_device.get(run.start.device), present[0])
        yield [f"{mark}{run.number}", named(NETWORKS, run.network), *ends, setting, run.text]


def _port(machine: Machine, run: CableRun) -> Port | None:
    return next((one for one in machine.ports if one.cable == run), None)


def _end(end: PortEnd, run: CableRun, machine: Machine | None, titles: dict[str, str]) -> Text:
    if machine is not None:
        port = _port(machine, run)
        if port is None or port.card is None:
            return Text("{device}, BMC", device=machine.name) if port is None else _plain(machine.name)
        return Text(
            "{device}, card {card}, port {port}", device=f"{machine.name} {port.name}", card=end.card, port=end.port
        )
    if end.device in titles:
        return Text("{device}, port {port}", device=titles[end.device], port=end.port)
    words = Text("{device}, path {path}" if end.device == "array" else "{device}, switch {path}")
    return words.filled(device=named(PLACES, end.device), path=end.path)


def _setting(run: CableRun, machine: Machine | None, node: Machine) -> str:
    if machine is None:
        if run.network != "storage":
            return "Trunk"
        # A storage array port is in the VLAN that the nodes use on the same switch.
        switch = (run.end.device, run.end.path) if run.start.device == "array" else (run.start.device, None)
        legs = (leg for leg in node.legs if leg.subnet.network.startswith("storage"))
        same = (leg for leg in legs for one in leg.ports if (one.cable.end.device, one.cable.end.path) == switch)
        return next((f"VLAN {leg.subnet.vlan}" for leg in same), "–")
    port = _port(machine, run)
    leg = machine.bmc if port is None else next((one for one in machine.legs if port in one.ports), None)
    if leg is None or not leg.subnet.vlan:
        return "–"
    trunk = leg.subnet.network == "production" and machine.role in ("compute", "tie-breaker")
    return f"VLAN {leg.subnet.vlan}" + ", Trunk" * trunk + ", LACP" * (leg.bond == "802.3ad")


def subscriptions(plan: Plan) -> Listing:
    """List the machines whose subscription keys must be filled in."""
    billed = {line.part for line in plan.offer.design.bill}
    levels = {one.product: one.level.title() for one in plan.catalogue.subscriptions if one.id in billed}
    rows = [
        (
            one.name,
            PRODUCTS[one.role],
            levels.get("pbs" if one.role == "backup" else "pve", ""),
            str(one.bought.sockets),
            "",
        )
        for one in plan.having("compute", "tie-breaker", "backup")
        if one.bought is not None
    ]
    return Listing(
        (
            _NAME,
            (Text("System"), 1.7),
            (Text("Subscription"), 1),
            (Text("Sockets"), 0.7),
            (Text("Subscription key"), 2),
        ),
        rows,
    )


def guests(cluster: Installation) -> Listing:
    """List each guest with its ID and placement."""
    size = Text("{size:size}")
    rows: list[list[str | Text]] = []
    for one in cluster.guests:
        group, replicas = one.group, " ".join(node.name for node in one.nodes[1:])
        sizes = (size.filled(size=group.memory), size.filled(size=group.disk))
        ha = Text("yes") if one.ha else Text("no")
        rows.append(
            [
                str(one.id),
                one.name,
                group.kind,
                str(group.vcpus),
                *sizes,
                one.nodes[0].name,
                replicas,
                one.pool,
                ha,
                one.target,
            ]
        )
    titles = (
        *(_plain("ID"), Text("Name"), Text("Kind"), _plain("vCPU"), Text("Memory"), Text("Disk"), Text("Node")),
        *(Text("Replication"), Text("Pool"), _plain("HA"), Text("Backup")),
    )
    return Listing([(one, 1) for one in titles], rows)
