"""Benchmarks of file reading against a baseline: the underlying library reading the same bytes."""

from __future__ import annotations

import json
import os
import time
import tracemalloc
from collections.abc import Callable
from pathlib import Path
from statistics import median
from typing import Any

import pytest
from python_calamine import CalamineWorkbook

from tests.benchmarks.runs import RUNS, print_runs
from tests.benchmarks.scale import scaled
from tests.benchmarks.vm_lists import HEADINGS, guest_row
from tests.support.inventory import books, estate_formats
from wizard.assets import AssetKind, asset_folder
from wizard.inventory import read_inventory as read
from wizard.persistence.catalogues import BUNDLED_CATALOGUE_FILE, read_catalogue
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project

_ROWS = scaled(10_000, 20)


def _measure_seconds(function: Callable[[], Any]) -> tuple[float, float]:
    """Return wall-clock seconds and CPU seconds, including child processes."""
    wall_start = time.perf_counter()
    cpu_start = time.process_time() + sum(os.times()[2:4])
    function()
    return time.perf_counter() - wall_start, time.process_time() + sum(os.times()[2:4]) - cpu_start


def _compare_with_baseline(benchmark: Any, function: Callable[[], Any], baseline: Callable[[], Any]) -> None:
    """Time both functions alternately, so that other load affects them equally, and report the ratio."""
    benchmark.pedantic(function, rounds=RUNS)
    rounds = [(*_measure_seconds(function), *_measure_seconds(baseline)) for _ in range(RUNS)]
    print_runs(benchmark.name, [wall for wall, *_ in rounds])
    wall, cpu, baseline_wall, baseline_cpu = map(median, zip(*rounds, strict=True))
    benchmark.extra_info["times the floor"] = round(wall / baseline_wall, 2)
    print(
        f"{wall / baseline_wall:.2f} times the floor, {wall:.3f} s beside {baseline_wall:.3f} s;"
        f" CPU time {cpu:.3f} s beside {baseline_cpu:.3f} s"
    )


def test_catalogue(benchmark: Any) -> None:
    """The bundled catalogue is validated field by field; the baseline only parses the JSON."""
    path = asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE
    _compare_with_baseline(benchmark, lambda: read_catalogue(path), lambda: json.loads(path.read_bytes()))


_OTHER_SHEETS = {
    "vCPU": ("CPUs", "Sockets", "Cores p/s", "Max", "Overall"),
    "vMemory": ("Size MiB", "Consumed", "Swapped", "Ballooned"),
    "vDisk": ("Disk", "Capacity MiB", "Raw", "Disk Mode", "Sharing mode"),
    "vNetwork": (),
    "vTools": (),
    "vCD": (),
}
"""The other sheets with one row per guest; half of them are imported."""


@pytest.mark.parametrize("guests", scaled([10_000, 50_000], [20]))
def test_guests_of_one_sheet(benchmark: Any, tmp_path: Path, guests: int) -> None:
    """All vInfo columns, a quarter of them imported; the baseline only reads the workbook, in this process."""
    path = books.write_large_workbook(
        tmp_path / "export.xlsx", [HEADINGS, *(guest_row(HEADINGS, index) for index in range(guests))]
    )

    def baseline() -> None:
        CalamineWorkbook.from_path(str(path)).get_sheet_by_name("vInfo", load_merged_cells=False).to_python()

    _compare_with_baseline(benchmark, lambda: read.import_files([path]), baseline)


def test_guests_of_a_whole_export(benchmark: Any, tmp_path: Path) -> None:
    """Add the other sheets with one row per guest; the baseline reads them too."""
    sheets = {"vInfo": HEADINGS}
    for name, columns in _OTHER_SHEETS.items():
        sheets[name] = ["VM", "Powerstate", "Template", *columns, *HEADINGS[-20:]]
    rows = {
        name: [headings, *(guest_row(headings, index) for index in range(_ROWS))] for name, headings in sheets.items()
    }
    path = books.write_workbook(tmp_path / "export.xlsx", rows)

    def baseline() -> None:
        book = CalamineWorkbook.from_path(str(path))
        for name in book.sheet_names:
            book.get_sheet_by_name(name, load_merged_cells=False).to_python()

    _compare_with_baseline(benchmark, lambda: read.import_files([path]), baseline)


@pytest.mark.parametrize("width", [12, 40, len(HEADINGS)])
def test_guests_of_a_plain_list(benchmark: Any, tmp_path: Path, width: int) -> None:
    """Ten imported columns and further text, up to the width of vInfo; the baseline only reads the workbook."""
    texts = ["OS", "Site", "Cluster", "Host", "Network", *(f"Remark {number}" for number in range(width - 10))]
    header = ["Name", "Status", "vCPU", "RAM (GB)", "Disk (GB)", *texts]
    rows = [
        [f"vm{index}", "on", 1 + index % 8, 2 + index % 32, 40 + index % 900, *(f"{t} {index % 30}" for t in texts)]
        for index in range(_ROWS)
    ]
    path = books.write_workbook(tmp_path / "list.xlsx", {"VMs": [header, *rows]})

    def baseline() -> None:
        CalamineWorkbook.from_path(str(path)).get_sheet_by_name("VMs", load_merged_cells=False).to_python()

    _compare_with_baseline(benchmark, lambda: read.import_files([path]), baseline)


def _measure_import(path: Path) -> tuple[float, int]:
    """Return the CPU seconds of an import, and the peak of the bytes that it allocates in this process."""
    _, seconds = _measure_seconds(lambda: read.import_files([path]))
    tracemalloc.start()
    read.import_files([path])
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return seconds, peak


def test_one_estate_from_each_tool(benchmark: Any, tmp_path: Path) -> None:
    """The target for each tool is 1.5 times the CPU time and memory of the same estate from RVTools."""
    estate = estate_formats.generate_estate(0, _ROWS)
    measured = {}
    for layout in estate_formats.WORKBOOKS:
        path = estate_formats.write_estate(tmp_path, estate, layout)
        if layout == "RVTools":  # this also loads the modules of all formats
            benchmark.pedantic(read.import_files, args=([path],), rounds=1)
        measured[layout] = _measure_import(path)
    baseline_seconds, baseline_peak = measured["RVTools"]
    for layout, (seconds, peak) in measured.items():
        ratios = f"{seconds / baseline_seconds:.2f} times the CPU time, {peak / baseline_peak:.2f} times the memory"
        benchmark.extra_info[layout] = ratios
        print(f"{layout}: {ratios} ({seconds:.2f} s, {peak / 2**20:.0f} MiB)")


def test_very_many_faults(benchmark: Any, tmp_path: Path) -> None:
    """All 20,000 groups of the project are invalid; the baseline is the same project without errors."""
    group = {"name": "web", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": "80 GiB"}
    valid = tmp_path / "right.json"
    invalid = tmp_path / "wrong.json"
    for path, groups in ((valid, [group] * 2 * _ROWS), (invalid, [{**group, "memroy": 1}] * 2 * _ROWS)):
        path.write_text(
            json.dumps({"format": "rackwright-project/1", "workload": {"groups": groups}}), encoding="utf-8"
        )

    def read_invalid() -> None:
        with pytest.raises(FileFault):
            read_project(invalid)

    _compare_with_baseline(benchmark, read_invalid, lambda: read_project(valid))
