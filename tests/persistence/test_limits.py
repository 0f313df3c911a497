"""What lies exactly at a limit is accepted, and what is beyond it is not."""

from __future__ import annotations

import json
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest

from wizard.model.faults import FileFault, sanitise_line
from wizard.model.mappings import PriceMapping, RequirementMapping
from wizard.model.project import PROJECT_FORMAT
from wizard.persistence import files
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.persistence.faults import format_json_value
from wizard.persistence.projects import read_project
from wizard.persistence.settings import Settings

GROUP = {"vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}


def said(tmp_path: Path, *groups: dict[str, Any], **fields: Any) -> list[str]:
    """Return what is said of a project of these groups; nothing where it is read."""
    path = tmp_path / "p.json"
    whole = {"format": PROJECT_FORMAT, "workload": {"groups": [{**GROUP, **one} for one in groups or ({},)]}, **fields}
    path.write_text(json.dumps(whole), encoding="utf-8")
    try:
        read_project(path)
    except FileFault as fault:
        return [str(one) for one in fault.faults]
    return []


LIMITS = [
    # (what is asked, the last value that may be, the first that may not, what is said of it)
    (lambda value: {"groups": ({"vcpus": value},)}, 1, 0, "too small: the minimum is 1"),
    (lambda value: {"groups": ({"vcpus": value},)}, 100_000, 100_001, "too large: the maximum is 100000"),
    (lambda value: {"groups": ({"memory": value},)}, "1 MiB", 0, "too small: it must be greater than 0"),
    (lambda value: {"groups": ({"write_percent": value},)}, 100, 100.1, "too large: the maximum is 100"),
    (lambda value: {"groups": ({"name": "x" * value},)}, 10_000, 10_001, "is longer than 10,000 characters"),
    (lambda value: {"availability": {"node_failures": value}}, 16, 17, "too large: the maximum is 16"),
    (lambda value: {"availability": {"rto_minutes": value}}, 0.1, 0, "too small: it must be greater than 0"),
    (lambda value: {"backup": {"streams": value}}, 64, 65, "too large: the maximum is 64"),
    (lambda value: {"budget": {"net": value}}, "0.00", "-0.01", "too small: the minimum is 0"),
    (lambda value: {"budget": {"subscription_years": value}}, 5, 6, "too large: the maximum is 5"),
]


@pytest.mark.parametrize(("asked", "last", "beyond", "reason"), LIMITS)
def test_a_value_at_its_limit_is_read_and_the_next_one_is_named(tmp_path, asked, last, beyond, reason) -> None:
    def of(value: object) -> list[str]:
        fields = asked(value)
        return said(tmp_path, *fields.pop("groups", ()), **fields)

    assert of(last) == []
    (fault,) = of(beyond)
    assert reason in fault


def test_a_hundred_faults_are_listed_and_the_others_counted(tmp_path: Path) -> None:
    assert len(said(tmp_path, *[{"vcpus": 0}] * 100)) == 100
    faults = said(tmp_path, *[{"vcpus": 0}] * 101)
    assert (len(faults), faults[-1]) == (101, "and 1 more error")


def test_what_the_model_lets_pass_is_named_beside_other_faults(tmp_path: Path) -> None:
    found = said(tmp_path, {"vcpus": True, "memory": 0}, {"iops": "10.000"})
    assert found == [
        "workload.groups.0.memory: 0 is too small: it must be greater than 0",
        "workload.groups.0.vcpus: true is not allowed here",
        'workload.groups.1.iops: "10.000" could mean 10000 or 10: enter one of them',
    ]


def test_values_are_cut_after_forty_characters() -> None:
    assert format_json_value("x" * 40) == '"' + "x" * 40 + '"'
    assert format_json_value("x" * 41) == '"' + "x" * 40 + '…"'
    assert sanitise_line("ab", 2) == "ab"
    assert sanitise_line("abc", 2) == "ab…"
    assert format_json_value(2**160 - 1) == str(2**160 - 1)[:40] + "…"
    assert format_json_value(2**160) == "a very large number"


def test_a_file_of_exactly_the_largest_size_is_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files, "LARGEST_FILE", 1_000_000)
    path = tmp_path / "p.json"
    path.write_bytes(b"{}" + b" " * 999_998)
    assert files.read_json(path) == {}
    path.write_bytes(b"{}" + b" " * 999_999)
    with pytest.raises(FileFault, match="is larger than 1 MB"):
        files.read_json(path)


def test_a_price_may_end_on_its_own_day_and_a_part_stands_once(tmp_path: Path) -> None:
    path = tmp_path / "own.json"
    whole = bundled_catalogue()
    part = whole.cpus[0]

    def faults(*cpus: Any) -> list[str]:
        write_catalogue(whole.model_copy(update={"cpus": cpus}), path)
        try:
            read_catalogue(path)
        except FileFault as fault:
            return [str(one) for one in fault.faults]
        return []

    def until(day: date) -> Any:
        price = part.price.model_copy(update={"date": date(2026, 11, 1), "valid_until": day})
        return part.model_copy(update={"price": price})

    assert faults(until(date(2026, 11, 1))) == []
    assert faults(until(date(2026, 11, 1) - timedelta(days=1))) == [
        "cpus.0.price.valid_until: is earlier than the price date"
    ]
    assert faults(part, part) == [f'cpus.{n}.id: "{part.id}" occurs 2 times' for n in (0, 1)]


@pytest.mark.parametrize("kind", ["price", "requirement"])
def test_fifty_lists_are_known_and_the_last_one_stands_first(kind: str) -> None:
    known = Settings()
    for number in [*range(51), 7]:
        headings = (f"column {number}",)
        known = (
            known.with_mapping(PriceMapping(headings=headings))
            if kind == "price"
            else known.with_mapping(RequirementMapping(headings=headings, columns={}))
        )
    lists = known.price_lists if kind == "price" else known.requirement_lists
    assert [one.headings[0] for one in lists] == [f"column {n}" for n in (7, *range(50, 7, -1), *range(6, 0, -1))]
