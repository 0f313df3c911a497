"""An RVTools export of any size, with the load of its VMs and hosts."""

import random

from tests.benchmarks.vm_lists import HEADINGS, guest_row
from tests.support.estates import OLD_CPU, WINDOWS
from tests.support.inventory import books

SHEETS = {
    "vInfo": HEADINGS,
    "vCPU": ["VM", "CPUs", "Max", "Overall", *HEADINGS[-20:]],
    "vMemory": ["VM", "Size MiB", "Consumed", *HEADINGS[-20:]],
}


def vm_values(index, hosts):
    rng = random.Random(index)
    vcpus = rng.choice((1, 2, 2, 4))
    memory = rng.choice((1, 2, 4, 8)) * 1024
    return {
        "VM": f"{'app' if index % 50 else 'sql'}{index}",
        "Powerstate": "poweredOn" if index % 9 else "poweredOff",
        "CPUs": vcpus,
        "Max": 2100 * vcpus,
        "Overall": rng.randint(1, 500),
        "Memory": memory,
        "Size MiB": memory,
        "Consumed": rng.randint(200, memory),
        "Datacenter": "DC",
        "Cluster": "Prod",
        "Host": f"esx{index % hosts}",
        "OS according to the VMware Tools": "Debian 12" if index % 2 else WINDOWS,
    }


def write_export(path, vm_count, hosts):
    vms = [vm_values(index, hosts) for index in range(vm_count)]
    rows = {
        name: [
            headings,
            *(list(map(vm.get, headings, guest_row(headings, index), strict=False)) for index, vm in enumerate(vms)),
        ]
        for name, headings in SHEETS.items()
    }
    rows["vHost"] = [["Host", "Datacenter", "Cluster", "CPU Model", "# CPU", "# Cores", "# Memory", "CPU usage %"]]
    rows["vHost"] += [[f"esx{n}", "DC", "Prod", OLD_CPU, 2, 32, 524288, 30 + n % 9] for n in range(hosts)]
    return books.write_workbook(path, rows)
