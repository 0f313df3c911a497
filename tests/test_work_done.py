"""What must never get worse: how much is done for an answer. The benchmarks print times, which nobody judges."""

from __future__ import annotations

import io
import json
from collections import Counter
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from typing import Any

import pikepdf
import pytest
from reportlab.platypus import Paragraph

from tests.counting import lines_run
from tests.documents import sample
from tests.engine.conftest import DAY, group, make_project
from tests.engine.larger import larger
from tests.importers import books
from wizard.assets import AssetKind, asset_folder
from wizard.documents.pdf.document import pdf
from wizard.documents.pdf.tags import TaggedCanvas
from wizard.engine.assess import assess
from wizard.engine.compute.placement import GuestSet, place_on_equal_nodes
from wizard.engine.demand.horizon import GuestClass
from wizard.flow.project.answers import with_answer
from wizard.importers.inventory.read import import_files
from wizard.model.text import ENGLISH
from wizard.model.units import GIB, MIB, TIB
from wizard.persistence.catalogues import BUNDLED_CATALOGUE_FILE, bundled_catalogue, read_catalogue
from wizard.persistence.faults import FileFault
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook


def test_each_part_of_the_catalogue_is_checked_once() -> None:
    path = asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE
    read_catalogue(path)  # what is read for the first one only
    assert lines_run(lambda: read_catalogue(path)) < 500 * len(read_catalogue(path).parts)


def test_ten_times_the_parts_cost_at_most_twice_the_work() -> None:
    def work(times: int) -> int:
        parts, rules = larger(bundled_catalogue(), times), bundled_rulebook()
        assess(make_project(), parts, rules, DAY)  # what follows from a catalogue alone is worked out once
        other = make_project(workload={"groups": [group(count=11)], "years": 0}, backup={"wanted": True})
        return lines_run(lambda: assess(other, parts, rules, DAY))

    assert work(10) < 2 * work(1)


def imported(path: Path, guests: int, custom: int = 0) -> int:
    """Return the work of reading an inventory, with columns that nobody asked for."""
    head = [*books.HEAD, *(f"Custom {number}" for number in range(custom))]
    rows = [[*books.guest(f"vm{n}", 1 + n % 8, 1024, 2048 + n, n), *range(custom)] for n in range(guests)]
    book = books.workbook(path / f"{guests}-{custom}.xlsx", {"vInfo": [head, *rows]})
    return lines_run(lambda: import_files([book]))


def test_each_row_of_an_inventory_is_read_once(tmp_path: Path) -> None:
    imported(tmp_path, 10)
    few, many = imported(tmp_path, 40), imported(tmp_path, 80)
    assert many - few < 40 * 900
    assert many < 2.1 * few
    wide, long = imported(tmp_path, 40, custom=200), imported(tmp_path, 80, custom=200)
    assert long - wide < 1.2 * (many - few), "of columns that nobody needs the heading is looked at, and no cell"


def test_each_row_of_a_list_is_read_once(tmp_path: Path) -> None:
    def listed(machines: int) -> int:
        rows = [[f"vm{n}", 1 + n % 8, 8, 100] if n % 10 else ["Summe", 36, 72, 900] for n in range(machines)]
        book = books.workbook(
            tmp_path / f"{machines}.xlsx", {"List": [["Name", "CPU", "RAM (GB)", "Disk (GB)"], *rows]}
        )
        return lines_run(lambda: import_files([book]))

    listed(10)
    few, many, more = listed(300), listed(600), listed(900)
    assert more - many < 1.1 * (many - few)
    assert more - many < 300 * 900


def test_a_fault_more_costs_little(tmp_path: Path) -> None:
    """A project in which every group is at fault takes at most three times the work for each of them."""
    right, wrong = {"name": "web", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": "80 GiB"}, {"memroy": 1}

    def read(groups: list[dict[str, Any]]) -> int:
        path = tmp_path / "project.json"
        path.write_text(json.dumps({"format": "rackwright-project/1", "workload": {"groups": groups}}))

        def work() -> None:
            try:
                read_project(path)
            except FileFault:
                return

        return lines_run(work)

    sound = read([right] * 200) - read([right] * 100)
    assert read([right | wrong] * 200) - read([right | wrong] * 100) < 3 * sound


def crowd(sizes: int) -> GuestSet:
    """Return 5,000 guests of so many sizes, some hundred of them apart from each other."""
    classes = [
        GuestClass(f"size {n}", 1 + n % 16, (2 + n % 61) * GIB + n * MIB, Fraction(5000 // sizes), True, False)
        for n in range(sizes)
    ]
    apart = [GuestClass(f"pair {n}", 4, 16 * GIB, Fraction(2), True, False, f"label {n}", 2) for n in range(100)]
    return GuestSet.from_classes([*classes, *apart])


def test_equal_guests_are_placed_together() -> None:
    def placed(sizes: int) -> int:
        guests = crowd(sizes)
        return lines_run(lambda: place_on_equal_nodes.__wrapped__(guests, 32, 7 * TIB, Fraction(1700), 5000))

    few, some, many = placed(20), placed(500), placed(1000)
    assert few < 10_000, "5,000 guests of 20 sizes are some 120 to place"
    assert many < 2.1 * some


def test_lines_are_broken_once_and_pages_drawn_once(monkeypatch: pytest.MonkeyPatch) -> None:
    done: Counter[str] = Counter()

    def counted(kind: type, name: str) -> None:
        real = getattr(kind, name)

        def call(self: Any, *values: Any, **named: Any) -> Any:
            done[name] += 1
            return real(self, *values, **named)

        monkeypatch.setattr(kind, name, call)

    counted(Paragraph, "__init__")
    counted(Paragraph, "breakLines")
    counted(TaggedCanvas, "showPage")
    content = pdf(sample.offer(), ENGLISH)
    with pikepdf.open(io.BytesIO(content)) as file:
        assert done["showPage"] == len(file.pages)
    assert done["__init__"] > 100
    assert done["breakLines"] < 1.1 * done["__init__"], "only what is split over two pages is broken twice"


def test_few_candidates_are_looked_at_and_none_for_another_budget() -> None:
    """Of the thousands of machines that the catalogue can make, the search judges those that may be the cheapest."""
    groups = [
        group(
            name=f"group {n}",
            count=3 + n,
            vcpus=1 + n % 8,
            memory=f"{4 + 4 * (n % 6)} GiB",
            disk=f"{50 + 30 * n} GiB",
            iops=80,
        )
        for n in range(20)
    ]
    project = make_project(workload={"groups": groups, "growth_percent_per_year": 10, "years": 3})
    catalogue, rules = bundled_catalogue(), bundled_rulebook()
    found = assess(project, catalogue, rules, DAY)
    assert 0 < sum(judged.candidates for judged in found.topologies) < 1000
    richer = with_answer(project, "budget.net", Decimal(10**9))
    assert lines_run(lambda: assess(richer, catalogue, rules, DAY)) < 10_000, "sizing anew takes a hundred thousand"
