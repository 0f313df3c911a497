"""The start page with a folder of 500 sent offers against an empty folder, in alternating processes.

``pytest tests/benchmarks/test_desk.py -s`` prints the medians. No timing is asserted.
"""

from __future__ import annotations

import json
from statistics import median

import pytest

from tests.benchmarks.scale import scaled
from tests.benchmarks.start_time import EXIT_ON_PAINT, START_PAGE, STARTS, measure_startup_ms
from tests.support.project_folders import fill_folder

FILES = scaled(500, 3)
_LISTED = """
from wizard.cli import main
from wizard.ui.start.offer_table import OfferTable
show_rows = OfferTable.show_rows
def show_and_watch(table, rows, **options):
    show_rows(table, rows, **options)
    if len(rows) >= {rows}:
        drawn(None, None)
OfferTable.show_rows = show_and_watch
main([])
"""


@pytest.mark.benchmark(group="first window")
def test_start_with_many_projects(benchmark, tmp_path):  # type: ignore[no-untyped-def]
    for name, count in (("empty", 0), ("full", FILES)):
        (tmp_path / name / "offers").mkdir(parents=True)
        settings = {"project_folder": str(fill_folder(tmp_path / name / "offers", count))}
        (tmp_path / name / "settings.json").write_text(json.dumps(settings), encoding="utf-8")
    runs = {
        "painted, no files": (START_PAGE, "empty"),
        "painted": (START_PAGE, "full"),
        "first rows": (_LISTED.format(rows=1), "full"),
        "all rows": (_LISTED.format(rows=FILES), "full"),
    }
    times: dict[str, list[float]] = {name: [] for name in runs}

    def run_round() -> None:
        for name, (code, folder) in runs.items():
            times[name].append(measure_startup_ms(EXIT_ON_PAINT + code, tmp_path / folder))

    benchmark.pedantic(run_round, rounds=STARTS)
    figures = {f"{name} [ms]": round(median(samples)) for name, samples in times.items()}
    benchmark.extra_info.update(figures)
    print(f"\n{figures}")
