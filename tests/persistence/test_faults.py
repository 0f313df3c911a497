"""Any invalid project file produces one plain error line per problem."""

import json
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.paths import DEALS
from wizard.model.inputs.project import PROJECT_FORMAT
from wizard.model.values.faults import FileFault, sanitise_line
from wizard.persistence.faults import MAX_SHOWN_FAULTS
from wizard.persistence.projects import read_layout, read_project

GROUP = {"vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}


def project_data(group: dict[str, Any] | None = None, **fields: Any) -> dict[str, Any]:
    return {"format": PROJECT_FORMAT, "workload": {"groups": [{**GROUP, **(group or {})}]}, **fields}


def error_lines(tmp_path: Path, content: object, read: Any = read_project) -> list[str]:
    path = tmp_path / "p.json"
    if isinstance(content, bytes):
        path.write_bytes(content)
    else:
        text = content if isinstance(content, str) else json.dumps(content)
        path.write_text(text, encoding="utf-8")
    with pytest.raises(FileFault) as caught:
        read(path)
    assert all("\n" not in line for line in caught.value.lines)
    return [str(fault) for fault in caught.value.faults]


INVALID_SIZE = 'is not a valid size: use a number and a unit, such as "16 GiB" or "3.84 TB"'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (project_data({"memory": "16 Gib x"}), [f'workload.groups.0.memory: "16 Gib x" {INVALID_SIZE}']),
        (project_data({"vcpu": 1}), ['workload.groups.0.vcpu: unknown; did you mean "vcpus"?']),
        (project_data({"vCPUs": 1}), ['workload.groups.0.vCPUs: unknown; did you mean "vcpus"?']),
        (project_data(grops=[]), ['grops: unknown; did you mean "workload.groups"?']),
        (project_data(rpo_minutes=5), ['rpo_minutes: unknown; did you mean "availability.rpo_minutes"?']),
        (project_data(budget={"net": "1.00", "curency": "EUR"}), ['budget.curency: unknown; did you mean "currency"?']),
        (
            project_data(existing={"xyz": 1}),
            [
                'existing.xyz: unknown; expected one of "servers", "configuration", "sold_with", '
                '"storage", "datastores", "quorum_host", '
                '"qdevice_on_storage", "ups", "switch_gbps", "switch_connector", '
                '"keep_nodes", "way", "retire", "spare_server", "spare_large_bays", "hypervisor", "topology", '
                '"version", "subscription", "subscriptions", "contracts", "renewal_only", "replication", '
                '"ceph_pools", "storage_used", "storage_fill_percent"; a newer version may support it'
            ],
        ),
        (project_data({"vcpus": None}), ["workload.groups.0.vcpus: null is not a whole number"]),
        (project_data({"vcpus": 1.5}), ["workload.groups.0.vcpus: 1.5 is not a whole number"]),
        (project_data({"vcpus": "many"}), ['workload.groups.0.vcpus: "many" is not a whole number']),
        (project_data({"vcpus": 0}), ["workload.groups.0.vcpus: 0 is too small: the minimum is 1"]),
        (project_data({"vcpus": True}), ["workload.groups.0.vcpus: true is not allowed here"]),
        (project_data({"memory": 0}), ["workload.groups.0.memory: 0 is too small: it must be greater than 0"]),
        (
            project_data({"write_percent": 101}),
            ["workload.groups.0.write_percent: 101 is too large: the maximum is 100"],
        ),
        (
            project_data({"write_percent": float("nan")}),
            ["workload.groups.0.write_percent: NaN is not a finite number"],
        ),
        (project_data({"iops": float("inf")}), ["workload.groups.0.iops: Infinity is not a finite number"]),
        (
            project_data({"kind": "vms"}),
            ['workload.groups.0.kind: "vms" is not one of "vm", "container"; did you mean "vm"?'],
        ),
        (project_data({"name": "a" * 10_001}), ["workload.groups.0.name: is longer than 10,000 characters"]),
        (project_data({"name": 3}), ["workload.groups.0.name: 3 is not a string"]),
        (project_data({"ha": "perhaps"}), ['workload.groups.0.ha: "perhaps" is neither true nor false']),
        (project_data({"site": "Graz"}), ['workload.groups.0.site: "Graz" is not one of the sites']),
        (project_data(workload=[]), ["workload: a list is not an object with named fields"]),
        (project_data(workload={"groups": {}}), ["workload.groups: an object is not a list"]),
        (project_data(sites=[{}]), ["sites.0.name: is missing"]),
        (project_data(site_links=[{"between": ["a"]}]), ["site_links.0.between.1: is missing"]),
        (
            project_data(site_links=[{"between": ["a", "b", "c"]}]),
            ["site_links.0.between: has 3 entries: the maximum is 2"],
        ),
        (project_data(rules={"x": None}), ["rules.x: null is neither a number nor a string"]),
        (project_data(rules={"x": True}), ["rules.x: true is not allowed here"]),
        (project_data(budget={"net": "-1.00"}), ['budget.net: "-1.00" is too small: the minimum is 0']),
        (project_data(customer={"language": "xx"}), ['customer.language: "xx" is not one of "en", "de"']),
        (
            project_data(budget={"net": "1e99999"}),
            ['budget.net: "1e99999" is too large: the maximum is 1000000000000000'],
        ),
        (project_data(budget={"currency": "eur"}), ['budget.currency: "eur" is not a code of 3 capital letters']),
        ({"workload": {}}, [f'format: is missing, so this is not a Rackwright file; expected "{PROJECT_FORMAT}"']),
        (
            {"format": "rackwright-project/2", "workload": 7, "new": 1},
            [
                f'format: is "rackwright-project/2"; this version supports "{PROJECT_FORMAT}"; '
                "the file was written by a newer version"
            ],
        ),
        ([], ["contains a list, not an object with named fields"]),
        ("null", ["contains null, not an object with named fields"]),
        (" \n", ["is empty"]),
        (
            '{"format": "x",\n  "title" "y"}',
            [
                "line 2, column 11: is not valid JSON: check the commas, colons, brackets, "
                "quotation marks and backslashes here"
            ],
        ),
        ('{"format": "x"', ["line 1, column 15: is not valid JSON: the file is incomplete"]),
        ('{"a": {"b": [{"c": 1, "c": 2}]}}', ['a.b.0: occurs twice: "c"']),
        ("[" * 100_000, ["is nested too deeply"]),
        ("1" * 5_000, ["contains a number with too many digits"]),
        (b"{\n\xff}", ["line 2: is not UTF-8 text; choose another file, or save this one as UTF-8"]),
    ],
)
def test_error_line_states_location_and_reason(tmp_path: Path, content: object, expected: list[str]) -> None:
    assert error_lines(tmp_path, content) == expected


def test_numeric_looking_name_stays_a_string(tmp_path: Path) -> None:
    path = tmp_path / "p.json"
    path.write_text(json.dumps(project_data({"name": "1e99999"}, title="2e5000")), encoding="utf-8")
    assert read_project(path).title == "2e5000"


def test_several_faults_keep_the_order_of_the_model(tmp_path: Path) -> None:
    content = project_data({"vcpus": 0, "memory": "x"}, sites=3, grops=1)
    assert [line.split(":")[0] for line in error_lines(tmp_path, content)] == [
        "workload.groups.0.vcpus",
        "workload.groups.0.memory",
        "sites",
        "grops",
    ]


def test_layout_error_paths_omit_union_tags(tmp_path: Path) -> None:
    content = {
        "format": "rackwright-layout/1",
        "storage": "ceph",
        "hosts": [{"name": "a", "osds": ["x"], "osd": 1}],
        "pool": {"kind": "erasure", "dat": 4, "data": 4},
        "lost": {"osds": [["a", "b"]]},
    }
    assert error_lines(tmp_path, content, read_layout) == [
        f'hosts.0.osds.0: "x" {INVALID_SIZE}',
        'hosts.0.osd: unknown; did you mean "osds"?',
        "pool.coding: is missing",
        'pool.dat: unknown; did you mean "data"?',
        'lost.osds.0.1: "b" is not a whole number',
    ]
    assert error_lines(tmp_path, {"format": "rackwright-layout/1", "storage": "zfz"}, read_layout) == [
        'storage: "zfz" is not one of "ceph", "zfs"; did you mean "zfs"?'
    ]
    empty = {"format": "rackwright-layout/1", "storage": "ceph", "hosts": []}
    assert error_lines(tmp_path, empty, read_layout) == ["hosts: has 0 entries: the minimum is 1"]
    assert error_lines(tmp_path, {"format": "rackwright-layout/1"}, read_layout) == ["storage: is missing"]
    blocks = {
        "format": "rackwright-layout/1",
        "storage": "zfs",
        "layout": "mirror",
        "disks": 2,
        "disk": "3.84 TB",
        "volblocksize_kib": 24,
    }
    assert error_lines(tmp_path, blocks, read_layout) == ["volblocksize_kib: 24 is not one of 4, 8, 16, 32, 64, 128"]


@pytest.mark.slow
def test_values_are_truncated_and_stripped_of_control_characters(tmp_path: Path) -> None:
    hostile = "\x1b[31m\u202e\x00" + "x" * 100
    (value, key) = error_lines(tmp_path, project_data({"kind": hostile}, **{hostile: 1}))
    assert value == 'workload.groups.0.kind: "[31m' + "x" * 36 + '…" is not one of "vm", "container"'
    assert key.startswith("[31m" + "x" * 36 + "…: unknown;")
    assert error_lines(tmp_path, project_data({"site": hostile})) == [
        'workload.groups.0.site: "[31m' + "x" * 33 + '" is not one of the sites'
    ]


@pytest.mark.slow
def test_very_many_faults_are_counted(tmp_path: Path) -> None:
    lines = error_lines(tmp_path, project_data(workload={"groups": [{**GROUP, "memroy": 1}] * 20_000}))
    assert lines[-1] == f"and {20000 - MAX_SHOWN_FAULTS:,} more errors"
    assert len(lines) == MAX_SHOWN_FAULTS + 1


@pytest.mark.posix
def test_unreadable_paths_and_oversized_files_are_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for path, reason in [
        (tmp_path / "absent.json", "cannot be read: No such file or directory"),
        (tmp_path, "cannot be read: Is a directory"),
        (Path("/dev/null"), "is not a file"),
        (tmp_path / "a\0b", "is not a valid file name"),
    ]:
        with pytest.raises(FileFault) as caught:
            read_project(path)
        assert [str(fault) for fault in caught.value.faults] == [reason]
    monkeypatch.setattr("wizard.persistence.files.LARGEST_FILE", 1_000_000)
    assert error_lines(tmp_path, " " * 1_000_001) == ["is larger than 1 MB"]


JSON_VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=20),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=8), inner, max_size=3),
    max_leaves=8,
)


@pytest.mark.slow
@settings(max_examples=200, deadline=None)
@given(place=st.integers(0, 40), value=JSON_VALUES)
def test_no_value_in_any_field_causes_a_traceback(
    place: int, value: object, tmp_path_factory: pytest.TempPathFactory
) -> None:
    data: dict[str, Any] = json.loads((DEALS / "two-sites.json").read_text(encoding="utf-8"))
    locations = [(data, key) for key in data]
    for parent in data.values():
        for child in parent if isinstance(parent, list) else [parent]:
            locations += [(child, key) for key in child] if isinstance(child, dict) else []
    locations += [(data["workload"]["groups"][0], key) for key in data["workload"]["groups"][0]]
    parent, key = locations[place % len(locations)]
    parent[key] = value
    path = tmp_path_factory.getbasetemp() / "any.json"
    path.write_text(json.dumps(data), encoding="utf-8")
    fault = read_fault(path)
    assert fault is None or (fault.lines and all(line == sanitise_line(line) for line in fault.lines))


def read_fault(path: Path) -> FileFault | None:
    try:
        read_project(path)
    except FileFault as fault:
        return fault
    return None
