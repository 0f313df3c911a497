"""Reading, beside what is the least that it can take: the same bytes read by the library underneath."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from python_calamine import CalamineWorkbook

from tests.importers import books
from wizard.assets import AssetKind, asset_folder
from wizard.importers.inventory import read
from wizard.persistence.catalogues import BUNDLED_CATALOGUE_FILE, read_catalogue
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project

_ROUNDS = 5


def _taken(function: Callable[[], Any]) -> tuple[float, float]:
    """Return the seconds on the clock, and those of the processors, for child processes too."""
    begin, worked = time.perf_counter(), time.process_time() + sum(os.times()[2:4])
    function()
    return time.perf_counter() - begin, time.process_time() + sum(os.times()[2:4]) - worked


def _told(benchmark: Any, function: Callable[[], Any], floor: Callable[[], Any]) -> None:
    """Measure both in turn, so that other work hits them alike, and say how many times the floor it takes."""
    benchmark.pedantic(function, rounds=_ROUNDS)
    rounds = [(*_taken(function), *_taken(floor)) for _ in range(_ROUNDS)]
    clock, work, least_clock, least_work = map(min, zip(*rounds, strict=True))
    benchmark.extra_info["times the floor"] = round(clock / least_clock, 2)
    print(
        f"\n{benchmark.name}: {clock / least_clock:.2f} times the floor, {clock:.3f} s beside {least_clock:.3f} s;"
        f" CPU time {work:.3f} s beside {least_work:.3f} s"
    )


def test_catalogue(benchmark: Any) -> None:
    """The bundled catalogue is checked field by field; the floor is the bare JSON."""
    path = asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE
    _told(benchmark, lambda: read_catalogue(path), lambda: json.loads(path.read_bytes()))


HEADINGS = """VM,Powerstate,Template,SRM Placeholder,Config status,DNS Name,Connection state,Guest state,Heartbeat,
Consolidation Needed,PowerOn,Suspended To Memory,Suspend time,Suspend Interval,Creation date,Change Version,CPUs,
Overall Cpu Readiness,Memory,Active Memory,NICs,Disks,Total disk capacity MiB,Fixed Passthru HotPlug,
min Required EVC Mode Key,Latency Sensitivity,Op Notification Timeout,EnableUUID,CBT,Primary IP Address,Network #1,
Network #2,Network #3,Network #4,Network #5,Network #6,Network #7,Network #8,Num Monitors,Video Ram KiB,Resource pool,
Folder ID,Folder,vApp,DAS protection,FT State,FT Role,FT Latency,FT Bandwidth,FT Sec. Latency,Vm Failover In Progress,
Provisioned MiB,In Use MiB,Unshared MiB,HA Restart Priority,HA Isolation Response,HA VM Monitoring,Cluster rule(s),
Cluster rule name(s),Boot Required,Boot delay,Boot retry delay,Boot retry enabled,Boot BIOS setup,Reboot PowerOff,
EFI Secure boot,Firmware,HW version,HW upgrade status,HW upgrade policy,HW target,Path,Log directory,Snapshot directory,
Suspend directory,Annotation,Datacenter,Cluster,Host,OS according to the configuration file,
OS according to the VMware Tools,Customization Info,Guest Detailed Data,VM ID,SMBIOS UUID,VM UUID,VI SDK Server type,
VI SDK API Version,VI SDK Server,VI SDK UUID""".replace("\n", "").split(",")
"""Of vInfo, as RVTools 4 writes them."""


_BESIDE = {
    "vCPU": ("CPUs", "Sockets", "Cores p/s", "Max", "Overall"),
    "vMemory": ("Size MiB", "Consumed", "Swapped", "Ballooned"),
    "vDisk": ("Disk", "Capacity MiB", "Raw", "Disk Mode", "Sharing mode"),
    "vNetwork": (),
    "vTools": (),
    "vCD": (),
}
"""The other sheets with a row for each guest; half of them are read."""


def _row(headings: Sequence[str], at: int) -> list[Any]:
    known = {
        "VM": f"vm{at}",
        "Powerstate": "poweredOn",
        "Template": False,
        "CPUs": 1 + at % 8,
        "Disks": 1,
        "VM ID": f"vm-{at}",
        "VM UUID": f"4203{at:028x}",
        "Path": f"[store-{at % 9}] vm{at}/vm{at}.vmx",
        "VI SDK UUID": "one",
        **dict.fromkeys(("Memory", "Size MiB"), 1024 * (1 + at % 16)),
        **dict.fromkeys(("Total disk capacity MiB", "Capacity MiB", "Provisioned MiB"), 20_480 + at),
        "In Use MiB": 9_000 + at,
    }
    return [known.get(heading, (f"{heading[:9]} {at % 40}", at % 90, False)[len(heading) % 3]) for heading in headings]


@pytest.mark.parametrize("guests", [10_000, 50_000])
def test_guests_of_one_sheet(benchmark: Any, tmp_path: Path, guests: int) -> None:
    """All columns of vInfo, of which a quarter is read; the floor is the bare workbook, in this process."""
    path = books.long_workbook(tmp_path / "export.xlsx", [HEADINGS, *(_row(HEADINGS, at) for at in range(guests))])

    def floor() -> None:
        CalamineWorkbook.from_path(str(path)).get_sheet_by_name("vInfo").to_python()

    _told(benchmark, lambda: read.import_files([path]), floor)


def test_guests_of_a_whole_export(benchmark: Any, tmp_path: Path) -> None:
    """The same with the other sheets that have a row for each guest; the floor reads them as well."""
    sheets = {"vInfo": HEADINGS}
    for name, own in _BESIDE.items():
        sheets[name] = ["VM", "Powerstate", "Template", *own, *HEADINGS[-20:]]
    rows = {name: [headings, *(_row(headings, at) for at in range(10_000))] for name, headings in sheets.items()}
    path = books.workbook(tmp_path / "export.xlsx", rows)

    def floor() -> None:
        book = CalamineWorkbook.from_path(str(path))
        for name in book.sheet_names:
            book.get_sheet_by_name(name).to_python()

    _told(benchmark, lambda: read.import_files([path]), floor)


def test_very_many_faults(benchmark: Any, tmp_path: Path) -> None:
    """A project in which every one of 20,000 groups is at fault; the floor is the same without a fault."""
    group = {"name": "web", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": "80 GiB"}
    right, wrong = tmp_path / "right.json", tmp_path / "wrong.json"
    for path, groups in ((right, [group] * 20_000), (wrong, [{**group, "memroy": 1}] * 20_000)):
        path.write_text(json.dumps({"format": "rackwright-project/1", "workload": {"groups": groups}}))

    def refused() -> None:
        with pytest.raises(FileFault):
            read_project(wrong)

    _told(benchmark, refused, lambda: read_project(right))
