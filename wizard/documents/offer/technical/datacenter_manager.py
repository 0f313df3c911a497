"""What Proxmox Datacenter Manager provides for several clusters, and what each function needs from the network."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.source_urls import source_url
from wizard.model.values.text import Text


class _Function(NamedTuple):
    """A function of Datacenter Manager, its network requirements and the document that describes them."""

    benefit: Text
    needs: Text
    source: str


_MANAGER_MANUAL = "Proxmox Datacenter Manager documentation"
_UPDATES = _Function(
    Text("Central updates and subscription keys"),
    Text(
        "From the manager to the nodes (TCP 8006) and backup servers (TCP 8007). Each server needs its own Internet "
        "access for packages and key checks."
    ),
    _MANAGER_MANUAL,
)
_OFFLINE_UPDATES = _Function(
    Text("Central view of updates and subscriptions"),
    Text(
        "From the manager to the nodes (TCP 8006) and backup servers (TCP 8007). Without Internet access it cannot "
        "activate keys or supply packages: both come from Offline Mirror."
    ),
    _MANAGER_MANUAL,
)
_CEPH_MONITORING = _Function(
    Text("Health and capacity of all Ceph clusters (read-only)"),
    Text("From the manager to the nodes (TCP 8006). It needs no access to the Ceph network."),
    _MANAGER_MANUAL,
)
_OTHER_FUNCTIONS = (
    _Function(
        Text("Live migration between clusters (no failover)"),
        Text(
            "From the source node to the target node (TCP 8006). Disks are copied: 100 GB take over 13 minutes at "
            "1 Gbit/s. To keep its address, a VM needs the same VLAN or VNet at the target."
        ),
        "Proxmox VE Administration Guide, QEMU/KVM Virtual Machines",
    ),
    _Function(
        Text("Answer server for unattended installations"),
        Text("From the new server to the manager (TCP 8443, as for browsers), and DHCP during the installation."),
        _MANAGER_MANUAL,
    ),
    _Function(
        Text("VM networks across clusters (EVPN)"),
        Text(
            "Between the nodes, in both directions: BGP (TCP 179) and VXLAN (UDP 4789). The path’s MTU must be 50 "
            "bytes above the VMs’. VXLAN is not encrypted: use a VPN between sites."
        ),
        "Proxmox VE Administration Guide, Software-Defined Network",
    ),
)
_NOTE = Text(
    "All functions are optional; the clusters run without the manager. Proxmox VE marks migration between clusters as "
    "experimental. Sources: Datacenter Manager documentation (Remotes, Subscription Registry, Ceph, Automated "
    "Installations, SDN Integration); Proxmox VE Administration Guide (qm remote-migrate, Software-Defined Network)."
)


def datacenter_manager_section(source: DocumentSource) -> Iterator[Block]:
    """Yield the functions and their network requirements, for a design with several clusters."""
    design = source.offer.design
    if not design.is_fleet and len(design.clusters) <= 1:
        return
    render = source.formatter.render
    updates = _OFFLINE_UPDATES if source.offer.project.air_gapped else _UPDATES
    functions = [updates]
    if any(cluster.design.quorum.monitors for cluster in design.clusters):
        functions.append(_CEPH_MONITORING)
    functions += _OTHER_FUNCTIONS
    yield Heading(2, render(Text("Proxmox Datacenter Manager")), "datacenter-manager", kept_blocks=1)
    columns = (
        Column(render(Text("What it provides"))),
        Column(render(Text("What the network must allow")), weight=2.8),
    )
    rows = tuple(
        Row((render(function.benefit), render(function.needs)), links=(source_url(function.source), None))
        for function in functions
    )
    yield Table(columns, rows, keep_together=True, heading_column=0)
    yield Paragraph(render(_NOTE), "small")
