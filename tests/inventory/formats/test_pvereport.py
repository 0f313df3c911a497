"""A ``pvereport`` loses no guest and no size, whichever keys it has and whichever command has failed."""

from __future__ import annotations

import random
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.support.inventory.reading import notes, read, totals
from wizard.model.values.units import GIB

# The keys of Proxmox VE 9.1 that do not change a guest's size.
VM_KEYS = """
    acpi affinity agent allow-ksm amd-sev arch args audio0 autostart balloon bios boot bootdisk cicustom cipassword
    citype ciupgrade ciuser cpu cpuunits efidisk0 freeze hookscript hostpci0 hotplug hugepages intel-tdx ipconfig0
    ivshmem keephugepages keyboard kvm localtime lock machine migrate_downtime migrate_speed nameserver net0 numa
    numa0 onboot ostype parallel0 protection reboot rng0 scsihw searchdomain serial0 shares smbios1
    spice_enhancements sshkeys startdate startup tablet tags tdf tpmstate0 unused0 usb0 vga vmgenid vmstatestorage
    watchdog
"""
CONTAINER_KEYS = """
    arch cmode console cpuunits debug dev0 entrypoint env features hookscript lock nameserver net0 onboot ostype
    protection searchdomain startup swap tags timezone tty unprivileged unused0 lxc.apparmor.profile
    lxc.cgroup2.devices.allow lxc.mount.entry
"""
COMMENTS = ["#plain", "# qm list", "# cat /etc/pve/qemu-server/999.conf", "#memory%3A 1", "#see qm config 100"]
SECTIONS = ["[PENDING]", "[before-update]", "[special:cloudinit]", "[pve:pending]"]
VM_HEADING = "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID"
NODE_LIST = "pvesh get /cluster/resources --type node --output-format=yaml"
FAILURES = ["hostname", "lscpu", NODE_LIST, "qm list", "qemu-server", "pct list", "lxc"]


class Guest(NamedTuple):
    vmid: int
    name: str
    vcpus: int
    memory: int
    """In GiB, like the disks."""
    disks: list[int]
    config: str


def make_guest(rng: random.Random, vmid: int, *, is_container: bool) -> Guest:
    cores = rng.randint(1, 8)
    sockets = 1 if is_container else rng.randint(1, 2)
    memory = rng.choice((1, 4, 128))
    disks = [rng.choice((8, 100, 2048)) for _ in range(rng.choice((1, 2, 30)))]
    keys = (CONTAINER_KEYS if is_container else VM_KEYS).split()
    settings = dict.fromkeys(rng.sample(keys, rng.randint(0, len(keys))), "local:other,size=4M")
    name = rng.choice((f"app-{vmid}", f"a-name-that-is-wider-than-its-column-{vmid}"))
    if is_container:
        settings |= {"hostname": name, "memory": f"{memory * 1024}", rng.choice(("cores", "cpulimit")): f"{cores}"}
        disk_keys = ["rootfs", *(f"mp{number}" for number in range(len(disks) - 1))]
    else:
        settings |= {"cores": f"{cores}", rng.choice(("sockets", "smp")): f"{sockets}"}
        settings |= {"memory": f"{rng.choice(('', 'current='))}{memory * 1024}", "ide2": "a.iso,media=cdrom,size=1G"}
        name = rng.choice((name, f"VM {vmid}"))
        if " " not in name:
            settings["name"] = name
        disk_keys = [rng.choice(("sata0", "virtio0", "ide0")), *(f"scsi{number}" for number in range(len(disks) - 1))]
    for key, size in zip(disk_keys, disks, strict=True):
        written = rng.choice((f"{size}G", f"{size * 1024}M", f"{size / 1024}T", f"{size * GIB}"))
        settings[key] = f"vms:vm-{vmid}-disk,backup=0,size={written}"
    lines = [f"{key}: {value}" for key, value in sorted(settings.items())]
    lines.insert(rng.randrange(1, len(lines)), rng.choice(("", "# edited by hand", "lxc.cap.drop = mac_admin")))
    lines = [*rng.sample(COMMENTS, rng.randint(0, 2)), *lines]
    for section in rng.sample(SECTIONS, rng.randint(0, 2)):
        lines += ["", section, rng.choice(COMMENTS), "cores: 99", "memory: 99", "scsi30: vms:old,size=9T"]
    return Guest(vmid, name, cores * sockets, memory, disks, "\n".join(lines) + "\n")


def write_report(vms: list[Guest], containers: list[Guest], failed: str = "", kept_lines: int = 0) -> str:
    """Return a report in which the command ``failed`` times out after some lines of its output."""

    def run(command: str, *lines: str) -> str:
        if command == failed:
            lines = (*lines[:kept_lines], "", f"ERROR: command '{command}' failed: got timeout", "")
        return "".join(f"{line}\n" for line in ("", f"# {command}", *lines))

    def print_folder(folder: str, guests: list[Guest]) -> str:
        if folder == failed:
            return "\nERROR: got timeout\n\n"
        files = "".join(f"\n# cat /etc/pve/{folder}/{guest.vmid}.conf\n{guest.config}\n" for guest in guests)
        return f"# output '/etc/pve/{folder}/\\d+\\.conf' file(s)\n{files}"

    vm_rows = [f"{vm.vmid:>10} {vm.name:<20} running    {vm.memory * 1024:<10} {vm.disks[0]:>12.2f} 1" for vm in vms]
    container_rows = [f"{guest.vmid:<10} stopped    {'backup':<12} {guest.name}" for guest in containers]
    parts = (
        "\n==== general system info ====\n",
        run("hostname", "pve1"),
        run("lscpu", "CPU(s): 64", "Model name: Example", "Core(s) per socket: 16", "Socket(s): 2"),
        run(NODE_LIST, "---", "- maxcpu: 64", "  maxmem: 270000000000", "  node: pve1", "  type: node"),
        "\n==== info about virtual guests ====\n",
        run("qm list", VM_HEADING, *vm_rows),
        print_folder("qemu-server", vms),
        run("pct list", "VMID       Status     Lock         Name", *container_rows),
        print_folder("lxc", containers),
        "\n==== info about network ====\n",
    )
    return "".join(parts)


@pytest.mark.parametrize("failed", ["", *FAILURES])
@pytest.mark.parametrize("seed", range(6))
def test_totals_are_right_or_the_import_says_what_is_missing(tmp_path: Path, seed: int, failed: str) -> None:
    rng = random.Random(f"{seed} {failed}")
    vms = [make_guest(rng, 100 + number, is_container=False) for number in range(4)]
    containers = [make_guest(rng, 200 + number, is_container=True) for number in range(3)]
    guests = [*vms, *containers]
    inventory = read(tmp_path, write_report(vms, containers, failed, kept_lines=seed % 3))
    warnings = notes(inventory, "warning")
    assert [guest.name for guest in inventory.guests if guest.kind == "vm"] == [vm.name for vm in vms]
    assert inventory.totals.guests == len(guests)
    if failed in ("qemu-server", "lxc"):
        incomplete = containers if failed == "lxc" else vms
        assert f"configuration is missing: {len(incomplete)} ({incomplete[0].name}" in warnings
        return
    vcpus = sum(guest.vcpus for guest in guests)
    memory = sum(guest.memory for guest in guests)
    assert totals(inventory) == (len(guests), vcpus, memory, sum(sum(guest.disks) for guest in guests))
    assert failed.removesuffix(" --output-format=yaml") in warnings
    assert bool(warnings) == bool(failed)


WEB = Guest(100, "web", 2, 4, [32], "cores: 2\nmemory: 4096\nname: web\nscsi0: vms:a,size=32G\n")


@pytest.mark.parametrize(
    ("old", "new", "memory_and_disk", "warning"),
    [
        ("memory: 4096", "memory: 2048", (4, 32), "web: 4096 / 2048 MiB"),
        ("memory: 4096", "memory: 8192", (8, 32), "web: 4096 / 8192 MiB"),
        ("size=32G", "size=16G", (4, 32), "matches no disk in the configuration: 1 (web: 32.00 GiB)"),
        ("size=32G", "size=32G\nscsi1: /dev/sdb", (4, 32), "without a size, not counted: 1 (web: scsi1)"),
        ("CPU(s): 64", "CPU(s): 48", (4, 32), "“lscpu” (48) and the cluster’s list of nodes (64)"),
        (
            "# pct list\nVMID       Status     Lock         Name",
            "# pct list\nipcc failed",
            (4, 32),
            "“pct list” is missing",
        ),
        (VM_HEADING, f"junk{VM_HEADING}", (4, 32), ""),
    ],
)
def test_contradictions_and_gaps_are_named(
    tmp_path: Path, old: str, new: str, memory_and_disk: tuple[int, int], warning: str
) -> None:
    inventory = read(tmp_path, write_report([WEB], []).replace(old, new))
    assert totals(inventory) == (1, 2, *memory_and_disk)
    assert warning in notes(inventory, "warning")


def test_report_that_ends_before_its_containers_says_so(tmp_path: Path) -> None:
    inventory = read(tmp_path, write_report([WEB], []).partition("# pct list")[0])
    assert "“pct list” is missing" in notes(inventory, "warning")


def test_joined_reports_keep_the_guests_of_each_node(tmp_path: Path) -> None:
    other = WEB._replace(name="db", config=WEB.config.replace("cores: 2", "cores: 6"))
    inventory = read(tmp_path, write_report([WEB], []) + write_report([other], []).replace("pve1", "pve2"))
    assert [(guest.host, guest.vcpus) for guest in inventory.guests] == [("pve1", 2), ("pve2", 6)]


def test_configurations_copied_from_a_terminal_are_read(tmp_path: Path) -> None:
    rows = "       100 web                  running    4096              32.00 1\n"
    text = f"root@pve1:~# qm list\n{VM_HEADING}\n{rows}root@pve1:~# qm config 100\nallow-ksm: 0\n{WEB.config}"
    inventory = read(tmp_path, f"{text}root@pve1:~# qm status 100 --verbose\nmemory: 1\n")
    assert (totals(inventory), notes(inventory, "warning")) == ((1, 2, 4, 32), "")
