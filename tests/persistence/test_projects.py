"""Projects round-trip exactly, and a failed save loses no data."""

import errno
import json
import os
import stat
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from typing import Any

import jsonschema
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pydantic import BaseModel

from wizard.model.inputs.offer_terms import GroupTerms, OfferCurrency, OfferTerms, OwnPosition, SizedEdit
from wizard.model.inputs.project import (
    PROJECT_FORMAT,
    Availability,
    Backup,
    Budget,
    Customer,
    Existing,
    ExternalStorage,
    Keep,
    Preferences,
    Project,
    Site,
    SiteLink,
)
from wizard.model.inputs.workload import GuestGroup, Workload
from wizard.model.parts.topology import Topology
from wizard.model.values.units import SIZE_UNITS, parse_size
from wizard.persistence.faults import FileFault, SaveFault
from wizard.persistence.projects import (
    project_text,
    read_layout,
    read_project,
    schema,
    size_text,
    write_project,
)

HOSTILE_STRINGS = [
    "<b>bold</b>",
    "&amp; &",
    "=cmd|' /C calc'!A0",
    "🧑‍🚒🇦🇹",
    "שלום \u202eabc",
    "مرحبا",
    "x" * 10_000,
    "{value}",
    "%s",
    "\x00\x1b[31m",
    "\u2028",
    "\r\n",
    '"\\',
    "null",
    "1e9999",
    "\ufeff",
    "e\u0301",
]
NAMES = st.sampled_from(HOSTILE_STRINGS) | st.text(max_size=30)


def optional(strategy: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    return st.none() | strategy


def exact_numbers(low: int, high: int) -> st.SearchStrategy[Fraction]:
    decimals = st.decimals(low, high, places=3).map(Fraction)
    return decimals | st.integers(low, high).map(Fraction) | st.fractions(low, high)


SIZES = (
    st.integers(1, 2**62)
    | st.builds(lambda n, unit: n * SIZE_UNITS[unit], st.integers(1, 99_999), st.sampled_from(sorted(SIZE_UNITS)))
    | st.builds(
        lambda n, unit: n * SIZE_UNITS[unit] // 100, st.integers(100, 9_999), st.sampled_from(["TiB", "TB", "GB"])
    )
)
RULE_OVERRIDES = st.integers() | st.floats(allow_nan=False, allow_infinity=False) | NAMES
COUNTS = st.integers(0, 10_000_000)
RETENTION_COUNTS = st.integers(0, 1000)


AMOUNTS = st.decimals(0, 10**6, places=2)
PERCENTAGES = st.decimals(0, 99, places=2)
CUSTOM_POSITIONS = st.builds(
    OwnPosition,
    id=st.sampled_from(["own-1", "own-2"]),
    text=NAMES,
    quantity=optional(AMOUNTS),
    unit_net=optional(AMOUNTS),
    kind=optional(st.sampled_from(["optional", "text", "lump-sum"])),
    discount_percent=optional(PERCENTAGES),
    note=NAMES,
    valid_until=optional(st.dates()),
)
EDITS = st.builds(
    SizedEdit,
    key=NAMES.filter(lambda name: 0 < len(name) <= 300),
    text=optional(NAMES),
    quantity=optional(AMOUNTS),
    margin_percent=optional(PERCENTAGES),
    removed=st.booleans(),
)
OFFERS = st.builds(
    OfferTerms,
    number=optional(NAMES),
    vendor=NAMES,
    valid_days=optional(st.integers(1, 365)),
    positions=st.lists(CUSTOM_POSITIONS, max_size=2, unique_by=lambda position: position.id).map(tuple),
    edits=st.lists(EDITS, max_size=2, unique_by=lambda edit: edit.key).map(tuple),
    groups=optional(st.builds(GroupTerms, group=st.just("nodes"), discount_percent=optional(PERCENTAGES))).map(
        lambda group: () if group is None else (group,)
    ),
    currency=optional(
        st.builds(OfferCurrency, code=st.just("CHF"), rate=st.decimals("0.001", 100, places=8), date=st.dates())
    ),
)


@st.composite
def projects(draw: st.DrawFn) -> Project:
    sites = draw(st.lists(NAMES.filter(bool), max_size=3, unique=True))
    site = st.sampled_from(sites) if sites else st.nothing()
    group = st.builds(
        GuestGroup,
        name=NAMES,
        count=st.integers(1, 1_000_000),
        vcpus=st.integers(1, 100_000),
        memory=SIZES,
        disk=st.just(0) | SIZES,
        iops=optional(COUNTS),
        write_percent=optional(exact_numbers(0, 100)),
        kind=st.sampled_from(["vm", "container"]),
        ha=optional(st.booleans()),
        site=st.none() | site,
    )
    workload = st.builds(
        Workload,
        groups=st.lists(group, max_size=3).map(tuple),
        vcpus_per_core=optional(exact_numbers(1, 100)),
        growth_percent_per_year=optional(exact_numbers(0, 1000)),
        years=optional(st.integers(0, 30)),
    )
    link = st.builds(
        SiteLink,
        between=st.tuples(site, site),
        rtt_ms=optional(exact_numbers(0, 50)),
        gbps=optional(exact_numbers(1, 400)),
    )
    money = st.decimals(0, 10**12, places=2) | st.decimals(0, 1000, places=4)
    storage = st.builds(
        ExternalStorage, kind=st.sampled_from(["nfs", "fc"]), usable=SIZES, redundant=optional(st.booleans())
    )
    return Project(
        format=PROJECT_FORMAT,
        title=draw(NAMES),
        customer=draw(
            st.builds(Customer, name=NAMES, language=st.sampled_from(["en", "de"]), country=optional(st.just("AT")))
        ),
        workload=draw(workload),
        sites=tuple(Site(name=name, role=draw(st.sampled_from(["data", "witness", "branch"]))) for name in sites),
        site_links=tuple(draw(st.lists(link, max_size=2))) if sites else (),
        availability=draw(
            optional(
                st.builds(
                    Availability,
                    ha=st.booleans(),
                    node_failures=optional(st.integers(0, 16)),
                    survive_site_loss=st.booleans(),
                    rpo_minutes=optional(exact_numbers(0, 1440)),
                    rto_minutes=optional(exact_numbers(1, 1440)),
                )
            )
        ),
        existing=draw(
            st.builds(
                Existing,
                storage=st.lists(storage, max_size=2).map(tuple),
                quorum_host=optional(st.booleans()),
                switch_gbps=optional(exact_numbers(1, 400)),
            )
        ),
        backup=draw(
            optional(
                st.builds(
                    Backup,
                    wanted=st.booleans(),
                    keep=optional(st.builds(Keep, last=RETENTION_COUNTS, daily=RETENTION_COUNTS)),
                    tape=st.booleans(),
                    daily_change_percent=optional(exact_numbers(0, 100)),
                    offsite=st.sampled_from(["none", "two-way"]),
                    offsite_mbps=optional(exact_numbers(1, 10_000)),
                    s3=st.booleans(),
                    domains=st.integers(1, 9),
                )
            )
        ),
        budget=draw(st.builds(Budget, net=optional(money), subscription_years=optional(st.integers(1, 5)))),
        preferences=draw(
            st.builds(
                Preferences,
                topology=optional(st.sampled_from(Topology)),
                cpu_vendor=optional(st.just("AMD")),
                platform=optional(NAMES),
            )
        ),
        rules=draw(st.dictionaries(NAMES, RULE_OVERRIDES, max_size=2)),
        offer=draw(OFFERS),
    )


MINIMAL_PROJECT = Project(format=PROJECT_FORMAT, workload=Workload(groups=(GuestGroup(vcpus=1, memory=2**30, disk=0),)))


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(project=projects())
def test_project_round_trips(project: Project, tmp_path_factory: pytest.TempPathFactory) -> None:
    path = tmp_path_factory.getbasetemp() / "again.json"
    write_project(project, path)
    reloaded = read_project(path)
    assert reloaded == project
    assert [type(value) for value in reloaded.rules.values()] == [type(value) for value in project.rules.values()]
    assert project_text(reloaded).encode() == path.read_bytes()


@given(size=SIZES | st.integers(0, 10**6))
def test_size_round_trips_exactly(size: int) -> None:
    assert parse_size(size_text(size)) == size


@pytest.mark.parametrize(
    ("size", "text"),
    [
        (16 * 2**30, "16 GiB"),
        (3_840_000_000_000, "3.84 TB"),
        (1536 * 2**30, "1.5 TiB"),
        (2**40, "1 TiB"),
        (100 * 10**9, "100 GB"),
        (512, 512),
        (0, 0),
        (3_840_755_982_336, 3_840_755_982_336),
    ],
)
def test_size_is_formatted_in_readable_units(size: int, text: int | str) -> None:
    assert size_text(size) == text


def test_defaults_are_left_out_and_the_file_is_readable() -> None:
    assert project_text(MINIMAL_PROJECT) == (
        '{\n  "format": "rackwright-project/1",\n  "workload": {\n    "groups": [\n      {\n        "vcpus": 1,\n'
        '        "memory": "1 GiB",\n        "disk": 0\n      }\n    ]\n  }\n}\n'
    )
    edited = MINIMAL_PROJECT.model_copy(update={"budget": Budget(net=Decimal(5)), "availability": Availability()})
    written = json.loads(project_text(edited))
    assert written["budget"] == {"net": "5.00"}
    assert written["availability"] == {}  # differs from unspecified


def test_explicit_default_value_is_preserved(tmp_path: Path) -> None:
    group = GuestGroup(vcpus=1, memory=2**30, disk=0)
    project = Project(
        format=PROJECT_FORMAT,
        workload=Workload(groups=(group,)),
        availability=Availability(ha=True, survive_site_loss=False),
        backup=Backup(wanted=True),
    )
    write_project(project, tmp_path / "p.json")
    reloaded = read_project(tmp_path / "p.json")
    assert reloaded.availability is not None
    assert (reloaded.availability.ha, reloaded.availability.survive_site_loss) == (True, False)
    assert reloaded.backup is not None
    assert reloaded.backup.wanted is True


def test_unset_value_is_distinct_from_zero(tmp_path: Path) -> None:
    group = GuestGroup(vcpus=1, memory=2**30, disk=0, iops=0, write_percent=Fraction(0))
    write_project(MINIMAL_PROJECT.model_copy(update={"workload": Workload(groups=(group,))}), tmp_path / "p.json")
    assert read_project(tmp_path / "p.json").workload.groups[0].iops == 0
    write_project(MINIMAL_PROJECT, tmp_path / "p.json")
    assert read_project(tmp_path / "p.json").workload.groups[0].iops is None


def test_a_file_with_a_byte_order_mark_is_read(tmp_path: Path) -> None:
    (tmp_path / "p.json").write_text("\ufeff" + project_text(MINIMAL_PROJECT), encoding="utf-8")
    assert read_project(tmp_path / "p.json") == MINIMAL_PROJECT


def project_with_title(title: str) -> Project:
    return MINIMAL_PROJECT.model_copy(update={"title": title})


@pytest.mark.posix
def test_the_previous_file_and_its_mode_are_kept(tmp_path: Path) -> None:
    path = tmp_path / "p.json"
    write_project(project_with_title("one"), path)
    assert [entry.name for entry in tmp_path.iterdir()] == ["p.json"]
    path.chmod(0o640)
    write_project(project_with_title("two"), path)
    write_project(project_with_title("three"), path)
    assert read_project(path).title == "three"
    assert read_project(tmp_path / "p.json.bak").title == "two"
    assert stat.S_IMODE(path.stat().st_mode) == 0o640
    assert sorted(entry.name for entry in tmp_path.iterdir()) == ["p.json", "p.json.bak"]


@pytest.mark.posix
def test_a_new_file_follows_the_umask(tmp_path: Path) -> None:
    before = os.umask(0o027)
    try:
        write_project(MINIMAL_PROJECT, tmp_path / "p.json")
    finally:
        os.umask(before)
    assert stat.S_IMODE((tmp_path / "p.json").stat().st_mode) == 0o640


@pytest.mark.posix
def test_saving_through_a_symlink_preserves_it(tmp_path: Path) -> None:
    (tmp_path / "real").mkdir()
    link = tmp_path / "p.json"
    link.symlink_to(tmp_path / "real" / "q.json")
    write_project(project_with_title("one"), link)
    write_project(project_with_title("two"), link)
    assert link.is_symlink()
    assert read_project(tmp_path / "real" / "q.json").title == "two"
    assert read_project(tmp_path / "real" / "q.json.bak").title == "one"


def test_a_project_too_large_to_open_does_not_replace_the_file(tmp_path, monkeypatch):
    path = tmp_path / "p.json"
    write_project(project_with_title("old"), path)
    monkeypatch.setattr("wizard.persistence.projects.LARGEST_FILE", path.stat().st_size)
    write_project(project_with_title("new"), path)
    with pytest.raises(SaveFault, match="the project is larger than"):
        write_project(project_with_title("newer"), path)
    assert read_project(path).title == "new"


@pytest.mark.parametrize("fails_at", [1, 2])
def test_a_full_disk_leaves_the_old_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fails_at: int) -> None:
    path = tmp_path / "p.json"
    write_project(project_with_title("old"), path)
    calls = []

    def failing_fsync(handle: int) -> None:
        calls.append(handle)
        if len(calls) == fails_at:  # call 1 is for the new file, call 2 for the backup
            raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(os, "fsync", failing_fsync)
    with pytest.raises(SaveFault) as caught:
        write_project(project_with_title("new"), path)
    assert caught.value.lines == (
        f"{path}: could not be saved (No space left on device); any existing file is unchanged. "
        "Try another name or folder.",
    )
    assert read_project(path).title == "old"
    assert [entry.name for entry in tmp_path.iterdir()] == ["p.json"]


@pytest.mark.posix
def test_content_is_synced_before_the_rename(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    calls: list[str] = []
    fsync = os.fsync
    replace = Path.replace
    monkeypatch.setattr(os, "fsync", lambda handle: (calls.append("fsync"), fsync(handle))[1])
    monkeypatch.setattr(Path, "replace", lambda self, target: (calls.append("rename"), replace(self, target))[1])
    write_project(MINIMAL_PROJECT, tmp_path / "p.json")
    assert calls == ["fsync", "rename", "fsync"]


def test_unwritable_paths_raise_save_fault(tmp_path: Path) -> None:
    for path in (tmp_path, tmp_path / "absent" / "p.json", tmp_path / "a\0b", Path("/dev/null/p.json")):
        with pytest.raises(SaveFault):
            write_project(MINIMAL_PROJECT, path)
    assert list(tmp_path.iterdir()) == []


def test_a_layout_is_read(tmp_path: Path) -> None:
    path = tmp_path / "l.json"
    path.write_text(
        '{"format": "rackwright-layout/1", "storage": "zfs", "layout": "raidz2", "disks": 6, "disk": "3.84 TB"}',
        encoding="utf-8",
    )
    layout = read_layout(path)
    assert layout.storage == "zfs"
    assert layout.disk == 3_840_000_000_000
    with pytest.raises(FileFault, match="rackwright-project/1"):
        read_project(path)


@pytest.mark.slow
def test_unknown_value_may_be_null_or_omitted(tmp_path: Path) -> None:
    """The headless contract: only ``format`` and ``workload`` are required, also in the published schema."""
    group = {"vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}
    minimal = {"format": "rackwright-project/1", "workload": {"groups": [group]}}

    def with_nulls(values: dict[str, Any], model: type[BaseModel]) -> dict[str, Any]:
        return {**{name: None for name, field in model.model_fields.items() if not field.is_required()}, **values}

    workload = {**with_nulls({}, Workload), "groups": [with_nulls(group, GuestGroup)]}
    sections: dict[str, type[BaseModel]] = {
        "availability": Availability,
        "existing": Existing,
        "backup": Backup,
        "budget": Budget,
        "preferences": Preferences,
        "customer": Customer,
    }
    null_sections = with_nulls({**minimal, "workload": workload}, Project)
    null_fields = {**null_sections, **{name: with_nulls({}, model) for name, model in sections.items()}}
    path = tmp_path / "p.json"
    for content, expected in ((null_sections, minimal), (null_fields, {**minimal, **{name: {} for name in sections}})):
        jsonschema.validate(content, schema("project"))
        path.write_text(json.dumps(content), encoding="utf-8")
        assert read_project(path) == Project.model_validate(expected)
    path.write_text(json.dumps({**minimal, "bugdet": None}), encoding="utf-8")
    with pytest.raises(FileFault, match="did you mean"):
        read_project(path)


@pytest.mark.slow
def test_schemas_are_published() -> None:
    for name in ("project", "catalogue", "assessment", "layout", "import", "import-questions"):
        published = schema(name)
        assert published["$schema"].startswith("https://json-schema.org/")
        assert json.loads(json.dumps(published)) == published
    project = schema("project")
    assert project["required"] == ["format"]
    assert project["additionalProperties"] is False
    assert {"type": "string", "examples": ["16 GiB", "3.84 TB"]} in project["$defs"]["GuestGroup"]["properties"][
        "memory"
    ]["anyOf"]
    assert {"recommended", "topologies", "demand"} <= set(schema("assessment")["required"])
    assert schema("layout")["discriminator"]["propertyName"] == "storage"
    assert {"totals", "excluded", "audit"} <= set(schema("import")["properties"])
    with pytest.raises(KeyError):
        schema("offer")
