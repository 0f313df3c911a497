"""Every importer refuses a text with an overlong line, and still reads the formats that are one line by nature."""

import json

import pytest

from tests.support.requirement_lists import read_requirements
from wizard.inventory.read_inventory import import_files
from wizard.inventory.sniffing import sniff_kind
from wizard.model.values.faults import FileFault
from wizard.prices.reading.price_list import open_price_list
from wizard.prices.reading.server_quote import open_quote
from wizard.tables.columns.headings import heading_variants
from wizard.tables.files import limits, tables

LIMIT = limits.LINE_CHARACTERS
HEADER = "Name,vCPU,RAM GB,Disk GB"
VM_COUNT = 120
VMS = [{"Name": f"web{n}", "vCPU": 2, "RAM GB": 4, "Disk GB": 50, "Notes": "note " * 200} for n in range(VM_COUNT)]
"""Together, they are longer than a line may be."""


def open_inventory(path):
    return import_files([path])


IMPORTERS = pytest.mark.parametrize("read", [open_inventory, open_price_list, open_quote, read_requirements])


def write(tmp_path, text, encoding="utf-8"):
    path = tmp_path / "list.txt"
    path.write_bytes(text.encode(encoding))
    return path


@IMPORTERS
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize("piece", ["x", "word ", "a,", '"a";', '"', "{", "<a>"])
def test_a_file_of_one_long_line_is_refused(tmp_path, read, piece, encoding):
    with pytest.raises(FileFault, match=r"list\.txt: line 1 has more than 100,000 characters"):
        read(write(tmp_path, piece * (LIMIT + 1), encoding))


@IMPORTERS
@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
def test_a_long_line_among_ordinary_ones_is_named(tmp_path, read, line_end):
    lines = [HEADER, *["web,2,4,50"] * 20_000, "x" * (LIMIT + 1), "db,2,4,50"]
    with pytest.raises(FileFault, match="line 20002 has more than"):
        read(write(tmp_path, line_end.join(lines)))


@IMPORTERS
def test_a_web_page_with_a_long_row_is_refused(tmp_path, read):
    with pytest.raises(FileFault, match="line 1 has more than"):
        read(write(tmp_path, f"<table><tr><td>{'x' * (LIMIT + 1)}</td></tr></table>"))


@IMPORTERS
def test_a_row_with_thousands_of_cells_is_refused(tmp_path, read):
    with pytest.raises(FileFault, match="row 1 has more than 2,000 cells"):
        read(write(tmp_path, "a," * (limits.ROW_CELLS + 1)))


@pytest.mark.parametrize("read", [open_price_list, open_quote, read_requirements])
def test_minified_json_is_refused_where_only_a_table_is_read(tmp_path, read):
    with pytest.raises(FileFault, match="line 1 has more than"):
        read(write(tmp_path, json.dumps(VMS)))


def test_a_dragged_file_of_one_long_line_is_unreadable(tmp_path):
    assert sniff_kind(write(tmp_path, "Name\t" * LIMIT)) == "unreadable"


def test_a_line_at_the_limit_and_empty_cells_are_read(tmp_path):
    text = f"{HEADER}{',' * 16_000}\r\n{'x' * LIMIT}\r\nweb,2,4,50"
    assert len(tables.read_csv(write(tmp_path, text), "").rows) == 2


def test_a_long_text_is_not_searched_as_a_heading():
    assert heading_variants("RAM " * limits.HEADING_CHARACTERS + "(GB)") == []


def as_html(rows):
    return "<table>" + "".join(f"<tr><td>{'</td><td>'.join(row)}</td></tr>" for row in rows) + "</table>"


def as_csv_with_cr(rows):
    return "\r".join(map(",".join, rows))


def as_json(rows):
    return json.dumps([dict(zip(rows[0], row, strict=True)) for row in rows[1:]])


@pytest.mark.parametrize("layout", [as_csv_with_cr, as_html, as_json])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_large_export_without_line_feeds_is_read(tmp_path, layout, encoding):
    text = layout([list(VMS[0]), *(list(map(str, vm.values())) for vm in VMS)])
    assert len(text) > LIMIT
    assert len(open_inventory(write(tmp_path, text, encoding)).guests) == VM_COUNT
