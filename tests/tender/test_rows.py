"""A requirement spans its whole row. The design has 4 servers, each with 1 CPU, 32 cores and 512 GiB."""

import pytest

from tests.support.documents import sample
from tests.support.requirement_lists import read_requirements
from wizard.tender.answering.answers import answer_requirements, set_bidder_answer

OFFER = sample.offer()


def answer_rows(tmp_path, *rows, project=OFFER.project):
    path = tmp_path / "list.csv"
    path.write_text("\n".join(rows), encoding="utf-8")
    return answer_requirements(read_requirements(path), OFFER, project)


@pytest.mark.parametrize(
    ("headings", "met", "left_open"),
    [
        ("Merkmal;Mindestanforderung", "Anzahl Server;mind. 4", "Anzahl Server;mind. 6"),
        ("Merkmal;Mindestanforderung", "Anzahl Prozessoren;1", "Anzahl Prozessoren;2"),
        ("Merkmal;Vorgabe", "Subskription;36 Monate", "Subskription;Premium, 36 Monate"),
        ("Merkmal;Vorgabe", "Datensicherung;täglich", "Datensicherung;auf Band LTO-9"),
        ("Merkmal;Vorgabe", "Datensicherung;ja", "Datensicherung;mind. 20 TB Kapazität"),
        ("Merkmal;Vorgabe", "SSD;NVMe", "SSD;Kapazität mind. 15 TB"),
        ("Merkmal;Vorgabe", "Server;mind. 256 GB RAM", "Backup-Server;mind. 256 GB RAM"),
        ("Merkmal;Wert", "Anzahl Server;4", "Anzahl Server;6"),
        ("Merkmal;je Standort", "Anzahl Server;", "Anzahl Server;4"),
        ("Requirement;Remarks", "At least 3 servers;", "At least 3 servers;at each site"),
        ("Requirement;Note", "At least 32 cores;and 512 GB RAM", "At least 32 cores;and 768 GB RAM"),
        ("Beschreibung;Menge;Einheit", "Backup-Server;1;Stück", "Backup-Server;2;Stück"),
        ("Beschreibung;Menge", "Ausfall eines Servers;1", "Ausfall von zwei Servern;1"),
        ("Component;Specification", "Nodes;At least 256 GB RAM", "Management server;At least 256 GB RAM"),
        ("Component;Specification", "Memory;At least 256 GB RAM", "Storage;At least 256 GB RAM"),
        ("Component;Specification", "Servers;At least 256 GB RAM", "6 servers;At least 256 GB RAM"),
        ("Type;Requirement", "Mandatory;It must have 32 cores", "GPU host;It must have 32 cores"),
    ],
)
def test_every_cell_of_a_row_is_part_of_the_requirement(tmp_path, headings, met, left_open):
    answers = answer_rows(tmp_path, f"Nr;{headings};Answer", f"1;{met};", f"2;{left_open};")
    assert [answer.status for answer in answers] == ["fulfilled", None]


def test_a_merged_label_applies_to_the_rows_below(tmp_path):
    rows = ("1;Jump host;At least 8 cores;", "2;;At least 64 GB RAM;", "3;Nodes;At least 8 cores;")
    answers = answer_rows(tmp_path, "S.No.;Component;Specification;Answer", *rows)
    assert [(answer.requirement.id, answer.status) for answer in answers] == [
        ("1", None),
        ("2", None),
        ("3", "fulfilled"),
    ]


def test_a_value_below_a_merged_feature_is_a_requirement(tmp_path):
    answers = answer_rows(
        tmp_path, "Nr;Merkmal;Vorgabe;Art;Antwort", "1;RAM;mind. 256 GB;A;", "2;;mind. 4 TB insgesamt;A;"
    )
    assert [answer.blocks for answer in answers] == [False, True]


@pytest.mark.parametrize("columns", ["Compliant;Comment", "Yes;No"])
def test_a_column_headed_no_holds_row_numbers(tmp_path, columns):
    answers = answer_rows(tmp_path, f"No;Requirement;{columns}", "1;At least 3 servers;;", "2;At least 9 servers;;")
    assert [(answer.requirement.id, answer.status) for answer in answers] == [("1", "fulfilled"), ("2", None)]


def test_bidder_answer_is_ignored_when_the_required_value_changes(tmp_path):
    header = "Nr;Merkmal;Vorgabe;Antwort"
    (first,) = answer_rows(tmp_path, header, "1;Garantie;3 Jahre;")
    project = set_bidder_answer(OFFER.project, first.requirement, status="fulfilled")
    assert answer_rows(tmp_path, header, "1;Garantie;3 Jahre;", project=project)[0].status == "fulfilled"
    assert answer_rows(tmp_path, header, "1;Garantie;7 Jahre;", project=project)[0].status is None


@pytest.mark.parametrize(
    "headings",
    [
        "Parameter;Minimum specification",
        "Feature;Min. value",
        "Item;Minimum technical requirements",
        "Description;Specification (minimum)",
        "Merkmal;Mindestanforderung",
        "Parameter;Mindestanforderungen",
        "Eigenschaft;Geforderter Mindestwert",
        "Komponente;Mindestausstattung",
    ],
)
def test_a_minimum_heading_makes_its_values_minimums(tmp_path, headings):
    rows = ("Number of nodes;3", "Memory per node;256 GB", "Usable capacity;10 TB", "Number of nodes;5")
    answers = answer_rows(tmp_path, f"No.;{headings};Compliance (Yes/No)", *(f"1;{row};" for row in rows))
    assert [answer.status for answer in answers] == ["fulfilled"] * 3 + [None]
    assert answers[-1].is_missed


@pytest.mark.parametrize(
    ("headings", "met", "left_open"),
    [
        ("Parameter;Required value", "Number of nodes;4", "Number of nodes;3"),
        ("Parameter;Minimum", "Number of nodes;3", "Number of nodes;exactly 3"),
        ("Parameter;Minimum", "Power consumption;max. 100 kW", "Power consumption;100 kW"),
        ("Parameter;Minimum;Unit", "Memory per node;256;GB", "Memory per node;1;TB"),
        ("Requirement;Maximum value", "Power consumption;100 kW", "Power consumption;1 kW"),
        ("Requirement;Höchstwert", "Cores per server;48", "Cores per server;16"),
        ("Parameter;Minimum;Maximum", "Cores per server;16;48", "Cores per server;16;24"),
        ("Parameter;Minimum;Maximum", "Cores per server;16;", "Cores per server;40;48"),
        ("Minimum requirement", "At least 3 servers", "Only 3 servers"),
        ("Minimum requirement", "3 servers", "5 servers"),
    ],
)
def test_a_heading_bounds_only_the_amounts_that_state_no_comparison(tmp_path, headings, met, left_open):
    answers = answer_rows(tmp_path, f"Nr;{headings};Answer", f"1;{met};", f"2;{left_open};")
    assert [answer.status for answer in answers] == ["fulfilled", None]
