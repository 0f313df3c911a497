"""Word documents, running text and lists without an answer column are read as requirement lists."""

import zipfile

import docx
import openpyxl
import pytest

from tests.support.requirement_lists import read_requirements
from wizard.inventory.sniffing import sniff_kind
from wizard.model.values.faults import FileFault
from wizard.tables.files import limits

THREE = "At least 3 servers"
MEMORY = "At least 3.84 TB, usable"


def read_text(tmp_path, text, name="list.txt", encoding="utf-8", **overrides):
    path = tmp_path / name
    path.write_bytes(text.encode(encoding))
    return read_requirements(path, overrides)


def summary(listed):
    return [(entry.id, entry.text, *entry.headings) for entry in listed.requirements]


def write_word(path, body, numbering=None):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", body if body.startswith("<!") else f"<w:document>{body}</w:document>")
        if numbering:
            archive.writestr("word/numbering.xml", f"<w:numbering>{numbering}</w:numbering>")
    return path


def add_table(document, *rows):
    table = document.add_table(len(rows), len(rows[0]))
    for row, texts in zip(table.rows, rows, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text


@pytest.mark.parametrize(
    ("text", "ids"),
    [
        (f"- {THREE}\n- {MEMORY}", ("", "")),
        (f"•\t{THREE}\r\n\r\n•\t{MEMORY}\r\n", ("", "")),
        (f"1. {THREE}\nPage 1 of 2\n2. {MEMORY}", ("1", "2")),
        (f"1.1 {THREE}\n1.2 {MEMORY}", ("1.1", "1.2")),
        (f"a) {THREE}\nb) {MEMORY}", ("a)", "b)")),
        (f"REQ-1 {THREE}\nREQ-2 {MEMORY}", ("REQ-1", "REQ-2")),
        (f"7\t{THREE}\tMust\n8\t{MEMORY}\tShould", ("7", "8")),
        (f"No.\tRequirement\n7\t{THREE}\n8\t{MEMORY}", ("7", "8")),
        (f"{THREE}\n{MEMORY}", ("", "")),
    ],
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "cp1252"])
def test_text_is_split_into_requirements(tmp_path, text, ids, encoding):
    listed = read_text(tmp_path, text, encoding=encoding)
    assert summary(listed) == list(zip(ids, (THREE, MEMORY), strict=True))
    assert not listed.is_fillable


@pytest.mark.parametrize(
    "lines", [("4 servers", "2 switches"), ("3.84 TB per drive", "2.5 GHz"), ("LTO-9 drive", "DDR5 memory")]
)
def test_a_leading_quantity_is_not_a_number(tmp_path, lines):
    assert summary(read_text(tmp_path, "\n".join(lines))) == [("", line) for line in lines]


@pytest.mark.parametrize(
    "text",
    [
        "Servers\n- 512 GB RAM\nManagement server\n- 256 GB RAM",
        "1. Servers\n- 512 GB RAM\n2. Management server\nHardware\n- 256 GB RAM",
        "1 Servers\n1.1 At least 512 GB RAM\n2 Management server\n2.1 256 GB RAM",
        "1. 512 GB RAM\nManagement server\n2. 256 GB RAM",
        "512 GB RAM\nManagement server\n256 GB RAM",
        "Management server\nIt must have:\n- 2 ports\nIn addition:\n- 256 GB RAM",
        "- 512 GB RAM\n- 1 management server with\n  - 256 GB RAM",
        "The following applies to the management server.\n- 256 GB RAM",
        "- Every server has at least 512 GB of memory with error correction\nManagement server\n- 256 GB RAM",
    ],
)
def test_a_requirement_keeps_the_device_named_above_it(tmp_path, text):
    last = read_text(tmp_path, text).requirements[-1]
    assert last.text == "256 GB RAM"
    assert "management server" in " ".join(last.headings).lower()


def test_a_heading_ends_at_the_next_and_gives_the_class(tmp_path):
    text = "Mandatory requirements\n- 3 servers\nDesirable requirements\n- 4 servers\nOther\n- 5 servers"
    listed = read_text(tmp_path, text)
    assert [(entry.klass, len(entry.headings)) for entry in listed.requirements] == [
        ("exclusion", 1),
        ("evaluated", 1),
        ("unknown", 1),
    ]
    assert read_text(tmp_path, text, **{"class": ""}).requirements[-1].klass == "exclusion"


def test_lines_wrapped_by_a_pdf_are_joined(tmp_path):
    listed = read_text(tmp_path, "1. At least 512 GB RAM\nper virtual machine\n2. Mind. 32 Kerne je\nProzessor")
    assert summary(listed) == [("1", "At least 512 GB RAM per virtual machine"), ("2", "Mind. 32 Kerne je Prozessor")]


@pytest.mark.parametrize("separator", [";", ",", "\t"])
@pytest.mark.parametrize("title", ["", "Specification, lot 1\n\n"])
def test_a_table_needs_no_answer_column(tmp_path, separator, title):
    rows = f"S.No.;Requirement;Mandatory\n1;{THREE};Yes\n2;ISO 9001;No\n".replace(";", separator)
    listed = read_text(tmp_path, title + rows, "list.csv")
    assert summary(listed) == [("1", THREE), ("2", "ISO 9001")]
    assert [entry.klass for entry in listed.requirements] == ["exclusion", "evaluated"]
    assert not listed.is_fillable


def test_a_sheet_with_an_answer_column_is_preferred_to_a_glossary(tmp_path):
    book = openpyxl.Workbook()
    for row in (("No.", "Description"), (1, "HA"), (2, "VM")):
        book.active.append(row)
    sheet = book.create_sheet("List")
    for row in (("No.", "Requirement", "Answer"), (1, THREE)):
        sheet.append(row)
    book.save(tmp_path / "list.xlsx")
    listed = read_requirements(tmp_path / "list.xlsx")
    assert (listed.sheet, listed.is_fillable, listed.others) == ("List", True, ())


def test_all_tables_of_a_word_document_are_one_list(tmp_path):
    document = docx.Document()
    add_table(document, ("Buyer", "Example Council"))
    document.add_heading("Servers", 1)
    add_table(document, ("No.", "Requirement", "Type"), ("1", THREE, "A"))
    add_table(document, ("2", MEMORY, "B"))
    document.add_heading("Management server", 1)
    add_table(document, ("Requirement", "No.", "Type", "Answer"), ("256 GB RAM", "3", "A", "yes"))
    document.save(path := tmp_path / "list.docx")
    listed = read_requirements(path)
    assert summary(listed) == [
        ("1", THREE, "Servers"),
        ("2", MEMORY, "Servers"),
        ("3", "256 GB RAM", "Management server"),
    ]
    assert [entry.row for entry in listed.requirements] == [1, 2, 3]
    assert listed.requirements[2].written.status == "fulfilled"
    assert (listed.is_fillable, listed.has_other_text, sniff_kind(path)) == (False, True, "requirements")
    assert summary(read_requirements(path, listed.headings)) == summary(listed)


def test_a_word_document_without_tables_is_read_as_text(tmp_path):
    document = docx.Document()
    document.add_heading("Servers", 1)
    document.add_paragraph(THREE, "List Number")
    document.add_paragraph(MEMORY, "List Number")
    document.add_heading("Backup", 1)
    document.add_paragraph("Tape", "List Bullet")
    document.save(path := tmp_path / "list.docx")
    assert summary(read_requirements(path)) == [
        ("1", THREE, "Servers"),
        ("2", MEMORY, "Servers"),
        ("", "Tape", "Backup"),
    ]


def test_word_numbers_merged_cells_and_tracked_changes(tmp_path):
    def cell(content, span=1):
        return f'<w:tc><w:tcPr><w:gridSpan w:val="{span}"/></w:tcPr><w:p>{content}</w:p></w:tc>'

    number = cell('<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>')
    changed = '<w:sym w:char="F0B3"/><w:del><w:t>2</w:t></w:del><w:ins><w:t>4</w:t></w:ins><w:t> servers</w:t>'
    rows = (
        cell("<w:t>No.</w:t>") + cell("<w:t>Requirement</w:t>", 2) + cell("<w:t>Type</w:t>"),
        number + cell(changed) + cell("") + cell("<w:t>A</w:t>"),
        "<w:trPr><w:del/></w:trPr>" + number + cell("<w:t>Withdrawn</w:t>"),
        number + cell("<w:t>Live migration</w:t>", 2) + cell("<w:t>B</w:t>"),
    )
    numbering = (
        '<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/><w:lvlText w:val="A-%1"/>'
        '</w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
    )
    body = f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in rows)}</w:tbl>"
    listed = read_requirements(write_word(tmp_path / "list.docx", body, numbering))
    assert summary(listed) == [("A-1", "≥4 servers"), ("A-2", "Live migration")]
    assert [entry.klass for entry in listed.requirements] == ["exclusion", "evaluated"]


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        ('<!DOCTYPE d [<!ENTITY a "aaaa">]><d>&a;</d>', "XML entities"),
        (" " * 20_000, "too large when uncompressed"),
        ("<w:p/>" * 1001, "too large"),
        ("<a>" * 200 + "</a>" * 200, "too large"),
        ("<w:p>", "damaged"),
        ("<w:p/>", "no requirements"),
    ],
    ids=["entities", "bytes", "elements", "depth", "damaged", "empty"],
)
def test_word_limits(tmp_path, monkeypatch, body, reason):
    monkeypatch.setattr(limits, "WORD_PART_BYTES", 10_000)
    monkeypatch.setattr(limits, "WORD_ELEMENTS", 1000)
    with pytest.raises(FileFault, match=reason):
        read_requirements(write_word(tmp_path / "list.docx", body))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text", "reason"),
    [
        ("list.pdf", "%PDF-1.7\n", "is a PDF: copy its requirements and paste"),
        ("list.rtf", "{\\rtf1 text}", r"save it as \.docx"),
        ("list.docx", "PK\x03\x04broken", "document is damaged"),
        ("list.json", '{"format": 1}', "not a requirements list"),
        ("list.txt", "- x\n" * (limits.TEXT_LINES + 1), "more than 20,000 lines"),
    ],
    ids=["pdf", "rtf", "docx", "json", "lines"],
)
def test_other_files_are_refused_with_advice(tmp_path, name, text, reason):
    with pytest.raises(FileFault, match=reason):
        read_text(tmp_path, text, name)


def test_a_page_of_a_specification(tmp_path):
    text = """3 Mindestanforderungen
3.1 Server
Jeder Server muss haben:
• 2 Prozessoren, die jeweils über mindestens sechzehn physische
Kerne verfügen
• Redundante Netzteile
   o im Betrieb tauschbar
3.2 Speicher
Die Kapazität muss mindestens 20 TB betragen. Deduplizierung und
Kompression zählen nicht.
4 Bewertungskriterien
a) Schulung vor Ort"""
    rows = read_text(tmp_path, text).requirements
    assert [(entry.text.split()[-1], entry.klass, entry.headings[-1]) for entry in rows] == [
        ("verfügen", "exclusion", "Jeder Server muss haben:"),
        ("Netzteile", "exclusion", "Jeder Server muss haben:"),
        ("tauschbar", "exclusion", "Redundante Netzteile"),
        ("nicht.", "exclusion", "Speicher"),
        ("Ort", "evaluated", "Bewertungskriterien"),
    ]
