"""A small imported estate."""

from __future__ import annotations

from tests.support.inventory.inventories import build_guest, build_inventory
from wizard.model.imported.inventory import AuditEntry
from wizard.model.inputs.stored_inventory import SourceHosts
from wizard.model.parts.servers import Server
from wizard.model.values.text import Text
from wizard.model.values.units import GIB

HOST = Server(name="PowerEdge R740", count=2, cores=32, memory=384 * GIB)
DOUBT = Text("“{heading}” is not read for {names}", heading="Zebra GB", names="kiwi-a, kiwi-b")


def estate():
    """Return seven VMs at two sites: 18 vCPUs and 72 GiB, of which one VM with 4 vCPUs and 16 GiB is off."""
    north = {"site": "Hamburg", "cluster": "mango", "host": "esx-plum", "networks": ("vlan-fig",), "firmware": "uefi"}
    south = {"site": "Lisbon", "cluster": "mango", "os": "Debian 12 by Acme"}
    large = {"vcpus": 4, "memory": 16 * GIB, "disk": 100 * GIB, "used": 30 * GIB, "os": "Windows Server 2022"}
    small = {"memory": 8 * GIB, "disk": 50 * GIB, "used": 20 * GIB}
    inventory = build_inventory(
        build_guest("kiwi-erp", **large, **north),
        build_guest("kiwi-erp-old", power="off", **large, **north),
        *(build_guest(f"kiwi-{letter}", **small, **north) for letter in "abc"),
        *(build_guest(f"kiwi-{letter}", **small, **south) for letter in "de"),
    )
    hosts = tuple(SourceHosts(site=site, cluster="mango", server=HOST) for site in ("Hamburg", "Lisbon"))
    audit = (AuditEntry(level="warning", text=str(DOUBT), where="estate.xlsx, vInfo", message=DOUBT),)
    servers = (HOST.model_copy(update={"count": 4}),)
    return inventory.model_copy(update={"located_servers": hosts, "servers": servers, "audit": audit})


def group_of(project, name):
    return next((group for group in project.workload.groups if name in group.members), None)
