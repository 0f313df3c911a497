"""A VM list in any CSV dialect and layout either gives the same guests or produces a question."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tests.support.prices.price_lists import read_price_list
from tests.support.property_runs import EXAMPLES_OVERRIDE, example_count
from tests.support.requirement_lists import read_requirements
from wizard.inventory.read_inventory import import_files
from wizard.model.imported.column_meanings import OpenQuestions
from wizard.model.imported.inventory import Inventory
from wizard.model.values.faults import FileFault

pytestmark = pytest.mark.slow


GIB = 2**30
property_settings = settings(
    max_examples=example_count(100),
    derandomize=EXAMPLES_OVERRIDE is None,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)


@dataclass(frozen=True)
class Machine:
    name: str
    vcpus: int
    memory: int
    """In GiB, like ``disk``."""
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
).map(
    lambda machines: [
        Machine(f"{machine.name} {number}", machine.vcpus, machine.memory, machine.disk)
        for number, machine in enumerate(machines, 1)
    ]
)
HEADINGS = (
    ("Name", "vCPU", "RAM (GB)", "Disk (GB)"),
    ("Server", "CPUs", "Arbeitsspeicher in GB", "Festplatte in GB"),
    ("VM-Name", "Anzahl vCPU", "RAM [GiB]", "HDD [GiB]"),
    ("Hostname", "Cores", "Memory GB", "Storage GB"),
)


@dataclass(frozen=True)
class ListStyle:
    """Layout, number format and CSV dialect of a list."""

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
    """Unit suffix in the memory and disk cells; empty for none."""
    mark: str
    """Decimal mark, followed by one digit; empty for integers."""


LIST_STYLES = st.builds(
    ListStyle,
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


def encode_list(machines: list[Machine], style: ListStyle) -> bytes:
    def format_size(amount: int) -> str:
        return f"{amount}{style.mark and style.mark + '0'}{style.units}"

    def format_line(cells: list[str]) -> str:
        ordered = [cells[column] for column in style.order]
        fields = [
            '"' + cell.replace('"', '""') + '"' if style.quoted or any(char in cell for char in ',;\t"') else cell
            for cell in ordered
        ]
        return style.sign.join(fields) + style.sign * style.trailing

    lines = [f"Serverliste 2026{style.sign * 3}", style.sign * 3] if style.title else []
    lines.append(format_line(list(style.headings)))
    lines += [
        format_line([machine.name, str(machine.vcpus), format_size(machine.memory), format_size(machine.disk)])
        for machine in machines
    ]
    if style.blank:
        lines.insert(-1, style.sign * 3)
    if style.sums:
        vcpus, memory, disk = (
            sum(getattr(machine, name) for machine in machines) for name in ("vcpus", "memory", "disk")
        )
        lines.append(format_line([style.sums, str(vcpus), format_size(memory), format_size(disk)]))
    return style.end.join([*lines, ""]).encode(style.encoding)


def guest_sizes(inventory: Inventory) -> list[tuple[Any, ...]]:
    return [(guest.name, guest.vcpus, guest.memory_bytes, guest.disk_bytes) for guest in inventory.guests]


@property_settings
@given(machines=MACHINES, how=LIST_STYLES)
def test_any_list_style_gives_the_same_guests_or_a_question(
    tmp_path: Path, machines: list[Machine], how: ListStyle
) -> None:
    path = tmp_path / "list.csv"
    path.write_bytes(encode_list(machines, how))
    try:
        inventory = import_files([path])
    except OpenQuestions:
        return
    expected = [(machine.name, machine.vcpus, machine.memory * GIB, machine.disk * GIB) for machine in machines]
    assert guest_sizes(inventory) == expected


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


@property_settings
@given(table=TABLE, sign=st.sampled_from(",;\t"))
def test_every_importer_reads_or_rejects_an_arbitrary_table(tmp_path: Path, table: list[list[str]], sign: str) -> None:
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
