"""One list of machines in every spelling that people and programs have for it: read alike, or asked about."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.examples import ASKED, examples
from wizard.importers.inventory.read import import_files
from wizard.importers.price_list import read_price_list
from wizard.importers.tender.read import read_requirements
from wizard.model.faults import FileFault
from wizard.model.inventory import Inventory
from wizard.model.understood import OpenQuestions

GIB = 2**30
quickly = settings(
    max_examples=examples(100),
    derandomize=ASKED is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)


@dataclass(frozen=True)
class Machine:
    name: str
    vcpus: int
    memory: int
    """In GiB, as the disk."""
    disk: int


MACHINES = st.lists(
    st.builds(
        Machine,
        st.sampled_from(["dc", "sql", "büro", "web", "Zürich-Ost", "mail; alt", 'the "old" one', "a, b"]),
        st.integers(1, 32),
        st.sampled_from([2, 4, 8, 12, 16, 24, 32, 64, 96, 128, 256]),
        st.integers(20, 6000),
    ),
    min_size=2,
    max_size=6,
).map(lambda found: [Machine(f"{one.name} {at}", one.vcpus, one.memory, one.disk) for at, one in enumerate(found, 1)])
HEADINGS = (
    ("Name", "vCPU", "RAM (GB)", "Disk (GB)"),
    ("Server", "CPUs", "Arbeitsspeicher in GB", "Festplatte in GB"),
    ("VM-Name", "Anzahl vCPU", "RAM [GiB]", "HDD [GiB]"),
    ("Hostname", "Cores", "Memory GB", "Storage GB"),
)


@dataclass(frozen=True)
class Spelling:
    """How somebody writes and saves a list."""

    headings: tuple[str, str, str, str]
    order: tuple[int, ...]
    sign: str
    quoted: bool
    end: str
    encoding: str
    title: bool
    sums: str
    blank: bool
    trailing: bool
    units: str
    """In the cells of memory and disk, or none."""
    mark: str
    """Before one decimal, or none."""


SPELLINGS = st.builds(
    Spelling,
    st.sampled_from(HEADINGS),
    st.permutations(range(4)).map(tuple),
    st.sampled_from(",;\t"),
    st.booleans(),
    st.sampled_from(["\n", "\r\n", "\r"]),
    st.sampled_from(["utf-8", "utf-8-sig", "cp1252", "utf-16"]),
    st.booleans(),
    st.sampled_from(["", "Summe", "Total", "Gesamt:"]),
    st.booleans(),
    st.booleans(),
    st.sampled_from(["", " GB", "GB", " GiB"]),
    st.sampled_from(["", ".", ","]),
)


def written(machines: list[Machine], how: Spelling) -> bytes:
    def size(amount: int) -> str:
        return f"{amount}{how.mark and how.mark + '0'}{how.units}"

    def line(cells: list[str]) -> str:
        ordered = [cells[at] for at in how.order]
        fields = [
            '"' + cell.replace('"', '""') + '"' if how.quoted or any(one in cell for one in ',;\t"') else cell
            for cell in ordered
        ]
        return how.sign.join(fields) + how.sign * how.trailing

    lines = [f"Serverliste 2026{how.sign * 3}", how.sign * 3] if how.title else []
    lines.append(line(list(how.headings)))
    lines += [line([one.name, str(one.vcpus), size(one.memory), size(one.disk)]) for one in machines]
    if how.blank:
        lines.insert(-1, how.sign * 3)
    if how.sums:
        vcpus, memory, disk = (sum(getattr(one, name) for one in machines) for name in ("vcpus", "memory", "disk"))
        lines.append(line([how.sums, str(vcpus), size(memory), size(disk)]))
    return how.end.join([*lines, ""]).encode(how.encoding)


def guests(inventory: Inventory) -> list[tuple[Any, ...]]:
    return [(guest.name, guest.vcpus, guest.memory_bytes, guest.disk_bytes) for guest in inventory.guests]


@quickly
@given(machines=MACHINES, how=SPELLINGS)
def test_that_a_list_is_read_alike_or_asked_about(tmp_path: Path, machines: list[Machine], how: Spelling) -> None:
    path = tmp_path / "list.csv"
    path.write_bytes(written(machines, how))
    try:
        found = import_files([path])
    except OpenQuestions:
        return
    wanted = [(one.name, one.vcpus, one.memory * GIB, one.disk * GIB) for one in machines]
    assert guests(found) == wanted


CELL = st.one_of(
    st.sampled_from(
        ["", "-", "n/a", "8", "8 GB", "1.234", "1,5 TB", "0", "ja", "nein", "x", "MUSS", "Summe", "€ 12,50", "1e9", "%"]
    ),
    st.sampled_from(
        [
            "Name",
            "VM",
            "CPU",
            "RAM",
            "Disk 1",
            "Preis",
            "EK netto",
            "Artikelnummer",
            "Preiseinheit",
            "Anforderung",
            "Nr",
        ]
    ),
    st.text(max_size=12),
)
TABLE = st.lists(st.lists(CELL, min_size=1, max_size=7), min_size=1, max_size=9)


@quickly
@given(table=TABLE, sign=st.sampled_from(",;\t"))
def test_that_any_table_is_read_or_refused_by_everyone(tmp_path: Path, table: list[list[str]], sign: str) -> None:
    path = tmp_path / "any.csv"
    text = "\n".join(sign.join(row) for row in table)
    path.write_bytes(b" " + text.encode(errors="replace"))
    for read in (
        lambda: import_files([path]),
        lambda: read_price_list(path),
        lambda: read_requirements(path),
    ):
        with suppress(FileFault):
            read()
