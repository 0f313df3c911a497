"""Detection of a requirement's class in the notations that buyers use; an unmarked class is unknown."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.requirement_lists import read_requirements
from wizard.model.inputs.tender import TenderAnswer
from wizard.model.values.faults import FileFault

E, B, I, U = "exclusion", "evaluated", "information", "unknown"  # noqa: E741
CASES = (
    (
        "letters under any heading",
        "Nr;Einstufung lt. Anlage 2;Anforderung;Antwort\n1;[A];a;\n2;[B-J/N];b;\n3;[I];c;\n",
        (E, B, I),
    ),
    ("heading with both letters", "Nr;Art (A/B);Anforderung;Antwort\n1;A;a;\n2;B;b;\n", (E, B)),
    ("priorities in words", "Nr;Prio;Anforderung;Antwort\n1;Prio: Muss;a;\n2;Prio: Soll;b;\n", (E, B)),
    ("priorities in numbers", "Nr;Prio;Anforderung;Antwort\n1;1;a;\n2;2;b;\n", (U, U)),
    (
        "old spelling and wishes",
        "Nr;Klasse;Anforderung;Antwort\n1;Mußkriterium;a;\n2;nicht zwingend;b;\n3;unabdingbar!;c;\n",
        (E, B, E),
    ),
    ("high, medium, low", "Nr;Prio;Anforderung;Antwort\n1;H;a;\n2;N;b;\n", (U, U)),
    ("must, should, could by a letter", "Nr;Art;Anforderung;Antwort\n1;M;a;\n2;S;b;\n3;K;c;\n", (E, B, B)),
    ("yes and no under the class", "Nr;Anforderung;MUSS-Kriterium;Antwort\n1;a;Ja;\n2;b;Nein;\n3;c;;\n", (E, B, U)),
    ("English yes and no", "Ref;Requirement;Mandatory;Compliant\n1;a;Yes;\n2;b;No;\n", (E, B)),
    ("a cross or none", "Nr;KO;Anforderung;Antwort\n1;x;a;\n2;;b;\n", (E, B)),
    ("the word or none", "Nr;K.O.-Kriterium;Anforderung;Antwort\n1;KO;a;\n2;;b;\n", (E, B)),
    (
        "a cross in one of several columns",
        "Nr;Muss;Soll;Kann;Anforderung;Antwort\n1;x;;;a;\n2;;x;;b;\n3;;;x;c;\n4;;;;d;\n",
        (E, B, B, U),
    ),
    (
        "headings above the rows",
        "Nr;Anforderung;Antwort\nA-Kriterien;;\n1;a;\n;Server;\n2;b;\n;Bewertungskriterien;\n3;c;\n",
        (E, E, B),
    ),
    ("a chapter is no class", "Nr;Anforderung;Antwort\nTeil B;;\n1;a;\n;Bewertung des Angebots;\n2;b;\n", (U, U)),
    (
        "in the sentence",
        "Nr;Anforderung;Antwort\n1;[A] Server;\n2;Es muss gehen;\n3;It shall work;\n4;It should work;\n"
        "5;(b) Server;\n6;Es soll gehen;\n",
        (E, E, E, B, U, U),
    ),
    (
        "in a mark of the sentence",
        "Nr;Anforderung;Antwort\n1;Server (Bewertungskriterium);\n2;Sollkriterium: Server;\n"
        "3;Hinweis: Server;\n4;Server (Ausschlusskriterium);\n5;Server (neu);\n",
        (B, B, I, E, U),
    ),
    ("the sentence against the column", "Nr;Art;Anforderung;Antwort\n1;B;Server (Ausschlusskriterium);\n", (E,)),
    ("an area is no class", "Nr;Kategorie;Anforderung;Antwort\n1;Server;Es muss gehen;\n2;Speicher;b;\n", (E, U)),
)


@pytest.mark.parametrize(("rows", "classes"), [case[1:] for case in CASES], ids=[case[0] for case in CASES])
def test_requirement_classes_are_detected(rows: str, classes: tuple[str, ...], tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(rows, encoding="utf-8")
    assert tuple(requirement.klass for requirement in read_requirements(path).requirements) == classes


def test_list_without_classes_is_all_exclusion_only_by_override(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Nr;Anforderung;Antwort\n1;a;\n2;b;\n", encoding="utf-8")
    assert {requirement.klass for requirement in read_requirements(path).requirements} == {U}
    assert {requirement.klass for requirement in read_requirements(path, {"class": ""}).requirements} == {E}


def test_legacy_xls_workbook_is_identified_in_the_error(tmp_path: Path) -> None:
    path = tmp_path / "list.xls"
    path.write_bytes(bytes.fromhex("d0cf11e0a1b11ae1") + bytes(600))
    with pytest.raises(FileFault, match=r"legacy \.xls format"):
        read_requirements(path)


def test_requirement_records_its_parent_chapters(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    rows = "1;Server;;\n1.1;a;A;\n2;Backup-Server;;\n2.1;Hardware;;\n2.1.1;b;A;\n3;c;A;\n"
    path.write_text("Nr;Anforderung;Art;Antwort\n" + rows, encoding="utf-8")
    assert [(requirement.text, requirement.beside) for requirement in read_requirements(path).requirements] == [
        ("a", ("Server",)),
        ("b", ("Backup-Server", "Hardware")),
        ("c", ()),
    ]


def test_answer_columns_are_detected_in_a_two_row_header(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Nr;Anforderung;Art;Vom Bieter auszufüllen;;\n;;;Ja;Nein;Teilweise\n1;a;A;;;\n", encoding="utf-8")
    requirement_list = read_requirements(path)
    assert requirement_list.marks == {"fulfilled": 3, "not": 4, "partly": 5}
    assert [(requirement.id, requirement.text, requirement.klass) for requirement in requirement_list.requirements] == [
        ("1", "a", E)
    ]


@pytest.mark.parametrize(
    ("cells", "marks"), [(("M", "d"), ["", "D"]), (("1", "2"), ["1", "2"]), (("Server", "Speicher"), ["", ""])]
)
def test_only_an_unknown_mark_is_asked_about(cells: tuple[str, str], marks: list[str], tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(f"Nr;Kategorie;Anforderung;Antwort\n1;{cells[0]};a;\n2;{cells[1]};b;\n", encoding="utf-8")
    assert [row.unknown_mark for row in read_requirements(path).requirements] == marks


def test_a_column_of_mostly_unknown_marks_is_found_and_keeps_its_answers(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Ref;Requirement;M/D;Compliant\n1;a;D;\n2;b;D;\n3;c;M;\n", encoding="utf-8")
    rows = read_requirements(path).requirements
    assert [row.unknown_mark for row in rows] == ["D", "D", ""]
    assert rows[0].own_answer([TenderAnswer(row=2, requirement="a · M/D: D")])


def read_numbered(folder, *rows):
    path = folder / "list.csv"
    path.write_text("\n".join(("Ref;Requirement;Priority;Compliant", *rows)), encoding="utf-8")
    return read_requirements(path)


@pytest.mark.parametrize(
    ("heading", "first", "second"), [("A", "A1", "A2"), ("II", "1", "2"), ("100", "101", "102"), ("1.0", "1.1", "1.2")]
)
def test_a_short_title_without_a_class_is_a_heading(tmp_path, heading, first, second):
    listed = read_numbered(tmp_path, f"{heading};Backup;;", f"{first};Daily backups;M;", f"{second};Encryption;M;")
    assert [(row.id, row.klass, row.headings) for row in listed.requirements] == [
        (first, "exclusion", ("Backup",)),
        (second, "exclusion", ("Backup",)),
    ]


@pytest.mark.parametrize("text", ["Redundant power supplies", "The manual must be in English", "At least 3 nodes"])
def test_a_requirement_that_lacks_its_class_stays_one(tmp_path, text):
    listed = read_numbered(tmp_path, "1;Daily backups;M;", f"2;{text};;", "3;Encryption;M;")
    assert [row.id for row in listed.requirements] == ["1", "2", "3"]


def test_a_heading_that_could_be_a_requirement_is_named(tmp_path):
    listed = read_numbered(tmp_path, "1;Backup;;", "2;Daily backups;M;", "3;Delivery terms;;", "4;Free delivery;M;")
    assert [row.id for row in listed.requirements] == ["2", "4"]
    assert listed.unclassified_titles == ("Delivery terms",)


def test_a_heading_is_its_text_wherever_its_number_stands(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Requirement;Priority;Ref\nBackup;;B\nDaily backups;M;B1", encoding="utf-8")
    assert [row.headings for row in read_requirements(path).requirements] == [("Backup",)]
