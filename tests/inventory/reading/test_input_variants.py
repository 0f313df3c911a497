"""The same VMs and prices in the layouts that different users and programs produce."""

from __future__ import annotations

import json
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.inventory.books import write_workbook
from tests.support.inventory.list_variants import LIST_VARIANTS, write_list
from tests.support.prices.price_lists import read_price_list
from wizard.inventory.read_inventory import import_files
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB

AMBIGUOUS_LISTS = {
    "may be a total": "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;200\nBestand;6;24;300\n",
    "no clear figure": "Name;CPU;RAM (GB);Disk (GB)\na1;2;8;100\nb1;4;16;150 or 50\n",
    "is another unit meant": "Name;CPU;RAM;Disk\na1;2;8;100\nb1;4;16384;200\n",
    "both CPUs and cores": "Name;Sockets;Cores;RAM (GB);Disk (GB)\na1;1;2;8;100\nb1;2;2;16;200\n",
    "Windows without a version": "Name;CPU;RAM (GB);Disk (GB);OS\na1;1;8;100;Windows\nb1;1;16;200;Windows 11\n",
}
OSD = {
    "id": 0,
    "type": "osd",
    "device_class": "ssd",
    "kb": 4 << 20,
    "kb_used": 1 << 20,
    "kb_avail": 3 << 20,
    "var": "NAN",
}
CEPH_OUTPUTS = {
    "2 OSDs of class ssd: raw capacity 8 GiB, of which 2 GiB": {
        "nodes": [{**OSD, "id": -1, "type": "host"}, OSD, OSD, {**OSD, "id": 1}]
    },
    "store 2 GiB of data": {
        "stats": {"total_bytes": 9 * GIB, "total_avail_bytes": GIB},
        "pools": [{"stats": {"stored": GIB}}] * 2,
    },
    "9 GiB, of which 1 GiB": {"data": {"pgmap": {"bytes_total": 9 * GIB, "bytes_used": GIB}}},
    "erasure-coded pools with size 6 and min_size 5: 1": [{"pg_placement_num": 1, "type": 3, "size": 6, "min_size": 5}],
}


@pytest.mark.parametrize("habit", LIST_VARIANTS)
def test_all_list_variants_give_the_same_totals(tmp_path: Path, habit: str) -> None:
    totals = import_files([write_list(tmp_path, LIST_VARIANTS[habit])]).totals
    assert (totals.vcpus, totals.memory_bytes, totals.provisioned_bytes) == (6, 24 * GIB, 300 * GIB)


@pytest.mark.parametrize("words", AMBIGUOUS_LISTS)
def test_ambiguous_list_produces_a_warning(tmp_path: Path, words: str) -> None:
    audit = import_files([write_list(tmp_path, AMBIGUOUS_LISTS[words])]).audit
    assert any(words in entry.text for entry in audit if entry.level == "warning")


@pytest.mark.parametrize("parts", ["SSD;HDD", "Disk 1;Disk 2"])
@pytest.mark.parametrize("whole", ["Disk", "Kapazität"])
def test_disk_columns_are_not_added_to_their_total_column(tmp_path: Path, parts: str, whole: str) -> None:
    path = write_list(tmp_path, f"Name;CPU;{parts};{whole}\nweb;2;100;200;300\n")
    assert import_files([path]).totals.provisioned_bytes == 300 * GIB


def test_powershell_table_output_is_imported(tmp_path: Path) -> None:
    path = write_list(tmp_path, "\nName NumCpu MemoryGB\n---- ------ --------\na1        2        8\n\n")
    assert [(guest.name, guest.vcpus, guest.memory_bytes) for guest in import_files([path]).guests] == [
        ("a1", 2, 8 * GIB)
    ]


@pytest.mark.parametrize("words", CEPH_OUTPUTS)
def test_ceph_capacity_and_pools_are_reported(tmp_path: Path, words: str) -> None:
    text = json.dumps(CEPH_OUTPUTS[words]).replace('"NAN"', "-nan")
    assert any(words in entry.text for entry in import_files([write_list(tmp_path, text)]).audit)
    with pytest.raises(FileFault, match="damaged"):
        import_files([write_list(tmp_path, text[:-1])])


def test_a_discount_formatted_as_percent_keeps_its_decimals(tmp_path: Path) -> None:
    path = write_workbook(
        tmp_path / "a.xlsx", {"P": [["SKU", "Listenpreis", "Rabatt"], ["a", 1000, 0.125], ["b", 9, 120]]}
    )
    assert [row.discount_percent for row in read_price_list(path).rows] == [Decimal("12.5"), None]


@pytest.mark.parametrize(
    ("cells", "discounts"),
    [
        ([0.5, 12, 7.5], ["0.5", "12", "7.5"]),
        ([0.35, 0.2], ["35", "20"]),
        (["0,5 %", "0,8 %"], ["0.5", "0.8"]),
        (["0,35", "0,2"], [None, None]),
        ([0.5, 1], [None, "1"]),
    ],
)
def test_the_whole_column_says_what_a_discount_below_one_means(tmp_path: Path, cells, discounts) -> None:
    lines = [[f"part-{number}", 1000, cell] for number, cell in enumerate(cells)]
    rows = read_price_list(write_workbook(tmp_path / "a.xlsx", {"P": [["SKU", "Listenpreis", "Rabatt"], *lines]})).rows
    assert [row.discount_percent for row in rows] == [discount and Decimal(discount) for discount in discounts]
    assert ["could be" in str(row.problem) for row in rows] == [discount is None for discount in discounts]


def test_ambiguous_dates_are_reported(tmp_path: Path) -> None:
    price_list = read_price_list(
        write_list(tmp_path, "SKU;Listenpreis;Rabatt;Gültig bis\na;100 Euro;15;3/4/2027 00:00\n")
    )
    notes = " ".join(note.render(ENGLISH) for note in price_list.notes)
    assert "read as day-first" in notes
    assert (price_list.rows[0].list_net, price_list.rows[0].currency, price_list.rows[0].problem) == (100, "EUR", None)
