"""A buyer's requirement list is read verbatim, answered from the design and filled in its original format."""

import csv
import io
import re
import zipfile
from datetime import date
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.support.days import DAY
from tests.support.requirement_lists import read_requirements
from tests.support.tender.bids import PROJECT, ROWS, SIZER, full_offer, sizer_with_firm_prices, write_buyer_workbook
from wizard.documents.proofs.collect import collect_proofs
from wizard.model.inputs.tender import Requirement, TenderAnswer
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project, write_project
from wizard.sending.preparing import build_full_offer
from wizard.tender.answering.answers import answer_requirements, propose_answer, set_bidder_answer
from wizard.tender.bid.bid_files import build_bid_bundle, write_bid_bundle
from wizard.tender.buyer_files.csv_writer import fill_csv
from wizard.tender.buyer_files.workbook_writer import fill_workbook

GERMAN = language("de")


@pytest.fixture
def buyers(tmp_path):
    return write_buyer_workbook(tmp_path / "Anlage 3 – Kriterien für Ü.xlsx")


def test_requirements_are_read_verbatim(buyers):
    requirement_list = read_requirements(buyers)
    assert requirement_list.sheet == "Anforderungen & mehr"
    assert [(requirement.id, requirement.text) for requirement in requirement_list.requirements] == [
        (number, text) for number, _, text in ROWS
    ]
    assert [requirement.row for requirement in requirement_list.requirements] == list(range(5, 12))
    assert [requirement.klass[0] for requirement in requirement_list.requirements] == [
        "e",
        "e",
        "e",
        "e",
        "e",
        "e",
        "i",
    ]
    assert [requirement.klass for requirement in requirement_list.requirements].count("exclusion") == 3
    assert requirement_list.columns["answer"] == 4


@pytest.mark.slow
@pytest.mark.parametrize(
    ("example", "status"), [("small-company-ha", None), ("two-sites", "fulfilled"), ("branch-shop", None)]
)
@pytest.mark.parametrize(
    "text",
    [
        "Der Ausfall eines Servers muss ohne Datenverlust überstanden werden (N+1).",
        "The failure of one server (N+1) has to be survived without any data loss",
    ],
)
def test_asynchronous_replication_does_not_prove_lossless_failover(example, status, text):
    project = read_project(Path(f"tests/data/deals/{example}.json"))
    offer = build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY)
    assert propose_answer(Requirement(1, "1", text, "exclusion"), collect_proofs(offer)).status == status


@pytest.mark.slow
def test_only_answer_cells_are_touched(buyers, tmp_path):
    before = buyers.read_bytes()
    bundle = build_bid_bundle(PROJECT, buyers, SIZER.size, DAY, GERMAN)
    assert buyers.read_bytes() == before
    after = bundle.files[2].content
    with zipfile.ZipFile(io.BytesIO(before)) as old, zipfile.ZipFile(io.BytesIO(after)) as new:
        assert old.namelist() == new.namelist()
        changed = [name for name in old.namelist() if old.read(name) != new.read(name)]
    assert changed == ["xl/worksheets/sheet2.xml"]
    original_book = openpyxl.load_workbook(io.BytesIO(before))
    filled_book = openpyxl.load_workbook(io.BytesIO(after))
    sheet = original_book["Anforderungen & mehr"]
    filled = filled_book["Anforderungen & mehr"]
    touched = {
        cell.coordinate for row in filled.iter_rows() for cell in row if cell.value != sheet[cell.coordinate].value
    }
    assert touched
    assert all(address[0] in "EFG" and int(address[1:]) >= 5 for address in touched)
    assert all(not sheet[address].protection.locked for address in touched)
    assert filled["H5"].value == sheet["H5"].value
    assert filled["E5"].value == "ja"
    assert filled["E8"].value is None, "no is said by the bidder alone"
    assert filled["E9"].value is None, "nobody has answered for the certificate"
    assert filled["E5"].fill.bgColor == sheet["E5"].fill.bgColor
    assert filled.protection.sheet
    assert filled_book.defined_names["Punkte"].attr_text == original_book.defined_names["Punkte"].attr_text
    evidence = str(filled["G5"].value)
    assert "S. " in evidence
    assert bundle.files[0].name in evidence


PROVABLE_REQUIREMENTS = (
    "Mindestens 3 Server",
    "Anzahl der Prozessorkerne insgesamt",
    "Jeder Server hat mindestens 64 GB Arbeitsspeicher.",
    "Nach dem Ausfall eines Servers stehen mindestens 10 Kerne zur Verfügung.",
    "Mindestens 1 TiB nutzbare Kapazität",
    "Jeder Server hat mindestens 2 Netzwerkanschlüsse mit mindestens 10 Gbit/s.",
    "Höchstens 99 HE",
    "Leistungsaufnahme höchstens 100 kW",
    "Der Ausfall eines Servers wird ohne Datenverlust überstanden.",
    "Virtuelle Maschinen können im laufenden Betrieb verschoben werden.",
    "Die Datensicherung erfolgt täglich.",
    "Rücksicherung aller virtuellen Maschinen binnen 90 Tagen",
    "Proxmox-Subskriptionen für mindestens 1 Jahr",
)


@pytest.mark.slow
def test_page_cited_as_evidence_contains_the_figure(tmp_path):
    import pypdfium2

    path = tmp_path / "list.csv"
    rows = "".join(f"{number};A;{text};;\n" for number, text in enumerate(PROVABLE_REQUIREMENTS, start=1))
    path.write_text("Nr;Art;Anforderung;Antwort;Nachweis\n" + rows, encoding="utf-8")
    bundle = build_bid_bundle(PROJECT, path, SIZER.size, DAY, GERMAN)
    document = pypdfium2.PdfDocument(bundle.files[0].content)
    assert [answer.requirement.text for answer in bundle.answers if answer.status != "fulfilled"] == []
    for answer in bundle.answers:
        pages = [int(number) - 1 for number in re.findall(r"S\. (\d+):", answer.evidence)]
        text = " ".join(" ".join(document[page].get_textpage().get_text_range() for page in pages).split())
        for proof in answer.proofs:
            row = f"{proof.label.render(GERMAN)} {proof.value.render(GERMAN)}"
            assert row in text, answer.evidence
    document.close()


@pytest.mark.slow
def test_an_open_exclusion_criterion_blocks_the_release(buyers, tmp_path):
    bundle = build_bid_bundle(PROJECT, buyers, SIZER.size, DAY, ENGLISH)
    assert not bundle.releasable
    assert "Exclusion criterion 1.5: not answered" in [str(text) for text in bundle.blockers]
    missing = [str(text) for text in bundle.missing]
    assert "The bidder’s name is missing." in missing
    assert "The bid validity date is missing, so the bid is binding as the tender documents require." in missing
    paths = write_bid_bundle(bundle, tmp_path / "bid", ENGLISH)
    assert [path.name for path in paths] == ["checklist.txt"]
    drafted = write_bid_bundle(bundle, tmp_path / "bid", ENGLISH, draft=True)
    assert {path.parent.name for path in drafted} == {"draft", "bid"}


@pytest.mark.slow
def test_bidder_answers_override_proposals_and_are_saved(buyers, tmp_path):
    requirement_list = read_requirements(buyers)
    open_requirement = requirement_list.requirements[4]
    project = set_bidder_answer(
        PROJECT, open_requirement, status="fulfilled", comment="Zertifikat <liegt> bei", evidence="Anlage 7"
    )
    write_project(project, tmp_path / "p.json")
    project = read_project(tmp_path / "p.json")
    answer = answer_requirements(requirement_list, full_offer(), project)[4]
    assert (answer.status, str(answer.comment), answer.evidence) == ("fulfilled", "Zertifikat <liegt> bei", "Anlage 7")
    bundle = build_bid_bundle(project, buyers, SIZER.size, DAY, GERMAN)
    assert not any("1.5" in str(text) for text in bundle.blockers)
    assert any("F9" in str(text) and "gesperrt" in text.render(GERMAN) for text in bundle.missing), "it is locked"
    sheet = openpyxl.load_workbook(io.BytesIO(bundle.files[2].content))["Anforderungen & mehr"]
    assert (sheet["E9"].value, sheet["F9"].value, sheet["G9"].value) == ("ja", None, "Anlage 7")
    other = set_bidder_answer(
        PROJECT, Requirement(open_requirement.row, "1.5", "another text", "exclusion"), status="fulfilled"
    )
    assert answer_requirements(requirement_list, full_offer(), other)[4].status is None, (
        "an answer to another text does not count"
    )
    assert set_bidder_answer(project, open_requirement) == PROJECT


@pytest.mark.slow
def test_a_releasable_bid_is_written_for_upload(tmp_path):
    path = tmp_path / "Kriterien.csv"
    path.write_bytes(
        'Nr;Art;Anforderung;Antwort;Bemerkung\r\n1;A;"Mindestens 3 Server; mit ""Hochverfügbarkeit""";;\r\n'.encode(
            "cp1252"
        )
        + b"2;B;Etwas Seltsames;;\r\n3;B;Noch etwas;;\r\n4;I;Ein Hinweis;;\r\n5;B;Mindestens 3 Server;;\r\n"
    )
    partly = TenderAnswer(row=4, requirement="Noch etwas", status="partly")
    bundle = build_firm_price_bid(path, tender=(partly,))
    assert bundle.releasable, [str(text) for text in bundle.blockers]
    paths = write_bid_bundle(bundle, tmp_path / "bid", GERMAN)
    names = [path.name for path in paths[:-1]]
    assert all(path.parent.name == "upload" for path in paths[:-1])
    assert all(name.isascii() and len(name) <= 100 for name in names)
    filled = paths[2].read_bytes()
    lines = filled.decode("cp1252").splitlines()
    assert lines[1].startswith('1;A;"Mindestens 3 Server; mit ""Hochverfügbarkeit""";erfüllt;')
    assert lines[2] == "2;B;Etwas Seltsames;;"
    rows = list(csv.reader(io.StringIO(filled.decode("cp1252")), delimiter=";"))
    assert {len(row) for row in rows} == {5}
    checklist = paths[-1].read_text(encoding="utf-8-sig")
    to_do = [line[6:] for line in checklist.splitlines() if line.startswith("  [ ] ")]
    limits = [line for line in to_do if line.startswith("Mit Ihren Antworten abgleichen")]
    assert limits
    unpriced = [line for line in to_do if line.startswith("Nicht enthalten")]
    assert unpriced
    to_do = [line for line in to_do if line not in limits + unpriced]
    assert any("Offen: Anforderung 2." in line for line in limits)
    assert any("Nein oder teilweise: Anforderung 3." in line for line in limits)
    assert to_do[:3] == [
        "Prüfen Sie, ob Ihre Antworten für diese Hardware gelten: Anforderung 3.",
        f"{names[2]}: Viele Portale akzeptieren diesen Dateityp nicht",
        "Beizulegen: Eigenerklärung (EEE)",
    ]
    assert all(line.startswith("Beizulegen: ") for line in to_do[2:])


@pytest.mark.slow
def test_list_without_a_criterion_class_blocks_the_release(tmp_path):
    path = tmp_path / "Kriterien.csv"
    path.write_text("Nr;Anforderung;Antwort\n1;Mindestens 3 Server;\n", encoding="utf-8")
    blocked = build_firm_price_bid(path)
    assert [text.render(GERMAN)[:47] for text in blocked.blockers] == [
        "Unklar, ob es sich um Ausschlusskriterien hande"
    ]
    assert [file.name for file in write_bid_bundle(blocked, tmp_path / "bid", GERMAN)] == ["Pruefliste.txt"]
    assert build_firm_price_bid(path, {"class": ""}).releasable, "each one counts as excluding, and is met"


def build_firm_price_bid(path, columns=None, tender=()):
    """Return a bid bundle based on firm prices."""
    from wizard.offer.items.position_edits import change_terms

    project = change_terms(PROJECT, vendor="Bieter GmbH", binding_until=date(2027, 2, 28))
    project = project.model_copy(update={"tender": tender})
    return build_bid_bundle(project, path, sizer_with_firm_prices().size, DAY, GERMAN, columns)


@pytest.mark.parametrize("text", ["<b>&amp;</b>", "=cmd|x", "🚀" * 20, "]]>", "a\x00b", "x" * 10_000, "Zeile\nzwei"])
def test_arbitrary_text_can_be_written_to_a_cell(buyers, text):
    filled = fill_workbook(buyers.read_bytes(), {"Anforderungen & mehr": {(5, 5): text, (40, 1): "locked row"}})
    book = openpyxl.load_workbook(io.BytesIO(filled.content))
    assert book["Anforderungen & mehr"]["F5"].value == text.replace("\x00", "")
    assert len(filled.cells) == 1
    assert [str(reason) for reason in filled.refused] == ["B40: is locked"]


def test_missing_cells_are_created(tmp_path):
    path = tmp_path / "plain.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("L")
        sheet.write(1, 1, "B2")
        sheet.write(1, 5, "F2")
    filled = fill_workbook(
        path.read_bytes(), {"L": {(2, 3): "between", (2, 0): "first", (2, 9): "last", (7, 2): "below"}}
    )
    sheet = openpyxl.load_workbook(io.BytesIO(filled.content))["L"]
    assert [cell.value for cell in sheet[2]] == ["first", "B2", None, "between", None, "F2", None, None, None, "last"]
    assert sheet["C7"].value == "below"


@pytest.mark.parametrize("end", ["\r\n", "\n"])
def test_csv_keeps_every_other_byte(end):
    text = f'a;b;c{end}"x;1";"two\nlines";{end}last;;'
    filled = fill_csv(text.encode(), ";", {(2, 2): "new; value", (3, 1): 'with "quotes"', (9, 1): "nowhere"})
    expected = f'a;b;c{end}"x;1";"two\nlines";"new; value"{end}last;"with ""quotes""";'
    assert filled.content.decode() == expected
    assert len(filled.refused) == 1


def test_a_file_that_is_not_a_requirement_list_is_refused(tmp_path):
    path = tmp_path / "no.csv"
    path.write_text("a;b\n1;2\n", encoding="utf-8")
    with pytest.raises(FileFault, match="no requirements column was found"):
        read_requirements(path)
