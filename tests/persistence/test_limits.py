"""Values exactly at a limit are accepted; values beyond it are rejected."""

from __future__ import annotations

import json
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest

from wizard.model.imported.column_mappings import RequirementMapping
from wizard.model.inputs.project import PROJECT_FORMAT
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import FileFault, sanitise_line
from wizard.persistence import files
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, write_catalogue
from wizard.persistence.faults import format_json_value
from wizard.persistence.projects import read_project
from wizard.persistence.settings import Settings

GROUP = {"vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}


def error_lines(tmp_path: Path, *groups: dict[str, Any], **fields: Any) -> list[str]:
    """Return the errors for a project with these groups, or an empty list if it is valid."""
    path = tmp_path / "p.json"
    data = {
        "format": PROJECT_FORMAT,
        "workload": {"groups": [{**GROUP, **group} for group in groups or ({},)]},
        **fields,
    }
    path.write_text(json.dumps(data), encoding="utf-8")
    try:
        read_project(path)
    except FileFault as fault:
        return [str(error) for error in fault.faults]
    return []


LIMITS = [
    # (field builder, last valid value, first invalid value, error message)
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
def test_value_at_limit_is_accepted_and_the_next_is_rejected(tmp_path, asked, last, beyond, reason) -> None:
    def errors_for(value: object) -> list[str]:
        fields = asked(value)
        return error_lines(tmp_path, *fields.pop("groups", ()), **fields)

    assert errors_for(last) == []
    (fault,) = errors_for(beyond)
    assert reason in fault


def test_a_hundred_faults_are_listed_and_the_others_counted(tmp_path: Path) -> None:
    assert len(error_lines(tmp_path, *[{"vcpus": 0}] * 100)) == 100
    faults = error_lines(tmp_path, *[{"vcpus": 0}] * 101)
    assert (len(faults), faults[-1]) == (101, "and 1 more error")


def test_values_the_model_would_coerce_are_reported_with_other_errors(tmp_path: Path) -> None:
    errors = error_lines(tmp_path, {"vcpus": True, "memory": 0}, {"iops": "10.000"})
    assert errors == [
        "workload.groups.0.memory: 0 is too small: it must be greater than 0",
        "workload.groups.0.vcpus: true is not allowed here",
        'workload.groups.1.iops: "10.000" could mean 10000 or 10: enter one of them',
    ]


def test_values_are_truncated_after_forty_characters() -> None:
    assert format_json_value("x" * 40) == '"' + "x" * 40 + '"'
    assert format_json_value("x" * 41) == '"' + "x" * 40 + '…"'
    assert sanitise_line("ab", 2) == "ab"
    assert sanitise_line("abc", 2) == "ab…"
    assert format_json_value(2**160 - 1) == str(2**160 - 1)[:40] + "…"
    assert str(format_json_value(2**160)) == "a very large number"


def test_a_file_of_exactly_the_largest_size_is_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files, "LARGEST_FILE", 1_000_000)
    path = tmp_path / "p.json"
    path.write_bytes(b"{}" + b" " * 999_998)
    assert files.read_json(path) == {}
    path.write_bytes(b"{}" + b" " * 999_999)
    with pytest.raises(FileFault, match="is larger than 1 MB"):
        files.read_json(path)


def test_price_may_expire_on_its_date_and_part_ids_are_unique(tmp_path: Path) -> None:
    path = tmp_path / "own.json"
    catalogue = bundled_catalogue()
    part = catalogue.cpus[0]

    def errors_for(*cpus: Any) -> list[str]:
        write_catalogue(catalogue.model_copy(update={"cpus": cpus}), path)
        try:
            read_catalogue(path)
        except FileFault as fault:
            return [str(error) for error in fault.faults]
        return []

    def part_valid_until(day: date) -> Any:
        price = part.price.model_copy(update={"date": date(2026, 11, 1), "valid_until": day})
        return part.model_copy(update={"price": price})

    assert errors_for(part_valid_until(date(2026, 11, 1))) == []
    assert errors_for(part_valid_until(date(2026, 11, 1) - timedelta(days=1))) == [
        "cpus.0.price.valid_until: is earlier than the price date"
    ]
    assert errors_for(part, part) == [f'cpus.{n}.id: "{part.id}" occurs 2 times' for n in (0, 1)]


@pytest.mark.parametrize("kind", ["price", "requirement"])
def test_fifty_mappings_are_kept_most_recent_first(kind: str) -> None:
    settings = Settings()
    for number in [*range(51), 7]:
        headings = (f"column {number}",)
        settings = (
            settings.with_mapping(PriceMapping(headings=headings))
            if kind == "price"
            else settings.with_mapping(RequirementMapping(headings=headings, columns={}))
        )
    mappings = settings.price_lists if kind == "price" else settings.requirement_lists
    assert [mapping.headings[0] for mapping in mappings] == [
        f"column {n}" for n in (7, *range(50, 7, -1), *range(6, 0, -1))
    ]
