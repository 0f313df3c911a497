"""An invented VMware estate: the worked example of sizing by use."""

from fractions import Fraction

from tests.support.inventory.inventories import build_inventory
from wizard.model.imported.inventory import Guest
from wizard.model.inputs.stored_inventory import SourceDatastore, SourceHosts
from wizard.model.parts.servers import Datastore, HostLoad, Server
from wizard.model.values.units import GIB

OLD_CPU = "Intel(R) Xeon(R) Gold 6130 CPU @ 2.10GHz"
WINDOWS = "Microsoft Windows Server 2019 (64-bit)"


def vm(name, vcpus=4, memory=16, disk=295, used=131, power="on", **fields):
    """Return a guest; the sizes are in GiB."""
    sizes = {"memory_bytes": memory * GIB, "disk_bytes": disk * GIB, "used_bytes": used and used * GIB}
    return Guest(name=name, key=name, power=power, vcpus=vcpus, **sizes, **fields)


def hosts(percent=17, count=4, cpu=OLD_CPU, **load):
    load = HostLoad(cpu_percent=Fraction(percent), memory_percent=48, **load)
    return Server(name="PowerEdge R740", count=count, cpu=cpu, sockets=2, cores=32, memory=512 * GIB, load=load)


def inventory_of(guests, server=None):
    server = server or hosts()
    datastore = Datastore(kind="shared", capacity=16881 * GIB, used=11790 * GIB)
    equipment = {
        "located_servers": (SourceHosts(server=server),),
        "datastores": (SourceDatastore(datastore=datastore),),
    }
    return build_inventory(*guests).model_copy(update={"servers": (server,), **equipment})


def example_estate(server=None, extra=()):
    """76 VMs run with 362 vCPUs and 1,312 GiB, and 14 are off. Their disks have 25.92 TiB, of which 11.51 are used."""
    sql = {"os": WINDOWS, "description": "SQL Server 2019 Enterprise", "memory_used_bytes": 8 * GIB}
    guests = [
        *(vm(f"app{n}", memory_used_bytes=(14 if n > 2 else 4 + 2 * n) * GIB) for n in range(61)),
        *(vm(f"sql{n}", 8, 32, **sql) for n in range(6)),
        *(vm(f"ts{n}", 8) for n in range(8)),
        vm("file1", 6, disk=287),
        *(vm(f"old{n}", 5, 19, power="off") for n in range(14)),
    ]
    return inventory_of([*guests, *extra], server)


LEFTOVERS = (vm("app1_replica", power="off"), vm("app2_replica", power="off"), vm("vcsa01"))


def _source(site, cluster, count, year, tib=0, memory=512):
    """Return the hosts and the array of a source cluster."""
    place = {"site": site, "cluster": cluster}
    server = hosts(count=count).model_copy(update={"year": year, "memory": memory * GIB})
    array = Datastore(kind="shared", capacity=tib * 1024 * GIB, access="fc") if tib else None
    return SourceHosts(**place, server=server), array and SourceDatastore(**place, datastore=array)


def estate_of_clusters(year=None):
    """Production, tests and a DMZ in one data centre, a recovery site, and a plant with one host."""
    guests = [
        *(vm(f"app{n}", site="HQ", cluster="Prod", os=WINDOWS) for n in range(20)),
        *(vm(f"lab{n}", 2, 8, site="HQ", cluster="Test") for n in range(6)),
        *(vm(f"web{n}", 2, 4, site="HQ", cluster="DMZ") for n in range(4)),
        *(vm(f"app{n}_replica", power="off", site="Riverside", cluster="Recovery") for n in range(10)),
        *(vm(f"line{n}", 2, 8, site="Plant", cluster="Line") for n in range(2)),
    ]
    located, arrays = zip(
        _source("HQ", "Prod", 3, year, tib=30),
        _source("HQ", "Test", 2, year),
        _source("HQ", "DMZ", 2, year, tib=4, memory=128),
        _source("Riverside", "Recovery", 2, year, tib=20),
        _source("Plant", "Line", 1, year, memory=64),
        strict=True,
    )
    equipment = {"located_servers": located, "datastores": tuple(filter(None, arrays)), "hypervisor": "vmware"}
    return build_inventory(*guests).model_copy(update={"servers": tuple(one.server for one in located), **equipment})


def estate_with_branch(extra=()):
    """Six VMs at headquarters and three at a plant, all of one size."""
    guests = [
        *(vm(f"app{n}", site="HQ", cluster="Prod", iops=100) for n in range(6)),
        *(vm(f"line{n}", site="Plant", cluster="Line") for n in range(3)),
    ]
    return build_inventory(*guests, *extra)
