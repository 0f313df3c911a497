"""Rows are proposed by their description, contradicting assignments are refused, and odd prices are queried."""

from datetime import date
from decimal import Decimal

import pytest

from tests.support.prices.labelled_rows import LABELLED, labelled_rows
from wizard.flow.prices import selection
from wizard.flow.prices.part_matching import PartMatcher, contradictions
from wizard.flow.prices.price_list_import import import_price_list
from wizard.flow.prices.report import price_report_lines
from wizard.importers.part_descriptions import describe_part, may_be_server_part
from wizard.importers.price_list import open_price_list, read_prices
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue

DAY = date(2026, 12, 1)


ALL_LABELLED = LABELLED + labelled_rows("option-descriptions.tsv")


def import_rows(tmp_path, *rows, accept=False, catalogue=None, **mapping):
    path = tmp_path / "list.csv"
    path.write_text("\n".join(["MPN;Description;VK;Status", *rows]), encoding="utf-8")
    return import_price_list(path, catalogue or bundled_catalogue(), DAY, (), PriceMapping(**mapping), accept=accept)


def outcomes(report):
    return [(problem.kind, problem.taken) for problem in report.problems]


def test_rows_are_proposed_for_their_parts_and_for_no_other():
    matcher = PartMatcher(bundled_catalogue())
    proposed = {text: {part.id for part in matcher.matching_parts(describe_part(text))} for text, _ in ALL_LABELLED}
    assert [(text, proposed[text]) for text, ids in ALL_LABELLED if proposed[text] != ids] == []
    assert [text for text, ids in ALL_LABELLED if ids and not may_be_server_part(text)] == []


def test_no_part_contradicts_a_row_that_describes_it():
    parts = bundled_catalogue().parts
    assert [text for text, ids in ALL_LABELLED for id in ids if contradictions(parts[id], text)] == []
    assert [part.id for part in parts.values() if contradictions(part, part.full_name)] == []


@pytest.mark.parametrize(
    ("part", "text", "difference"),
    [
        ("ram-rdimm-64", "DDR5 REG 32GB ECC", "capacity in GB: 32 in the row, 64 for the part"),
        ("ram-rdimm-32", "32GB DDR4 RDIMM", "memory generation: DDR4 in the row, DDR5 for the part"),
        ("ram-rdimm-32", "4x32GB DDR5 RDIMM", "a kit of 4"),
        ("ssd-sata-ri-0.96tb", "Kingston A400 960GB SATA", "not made for servers"),
        ("ssd-sata-mu-0.96tb", "960GB SATA Read Intensive SSD", "endurance: read in the row, mixed for the part"),
        ("ssd-sata-ri-3.84tb", "4TB SATA RI SSD", "capacity in GB: 4,000 in the row"),
        ("epyc-8224p", "AMD EPYC 8124P", "model: EPYC 8124P in the row, EPYC 8224P for the part"),
        ("epyc-8224p", "64GB DDR5 RDIMM", "the row is a memory module, the part a processor"),
        ("nic-25g-4", "Intel E810-XXVDA2 2x 25G", "ports: 2 in the row, 4 for the part"),
        ("ram-rdimm-32", "32GB RDIMM, 2666MT/s, Dual Rank", "memory generation: DDR4 in the row, DDR5 for the part"),
        ("raid-9560-16i", "PERC H355 RAID controller", "cache: none in the row, protected for the part"),
        ("sr635-v3", "PowerEdge R6615 Server, 1U, 1x SP5, 10x 2.5in", "another model than Lenovo ThinkSystem SR635 V3"),
        ("sr635-v3", "ThinkSystem SR635 V3, EPYC 9124, 64GB", "a configured server"),
    ],
)
def test_an_assignment_that_contradicts_the_part_is_refused(tmp_path, part, text, difference):
    catalogue, report, _ = import_rows(tmp_path, f"EX-1;{text};900", aliases={"EX-1": part})
    assert (outcomes(report), catalogue.parts[part]) == ([("refused", False)], bundled_catalogue().parts[part])
    assert difference in str(report.problems[0].text)


def test_a_better_endurance_or_an_unknown_description_can_be_assigned(tmp_path):
    rows = ("EX-1;960GB SATA Mixed Use SSD;500", "EX-2;Artikel 4711;600")
    _, report, _ = import_rows(tmp_path, *rows, aliases={"EX-1": "ssd-sata-ri-0.96tb", "EX-2": "quorum-mini"})
    assert (report.taken, report.problems) == (2, ())


def test_proposals_are_imported_once_accepted_and_remembered_by_number(tmp_path):
    rows = ("EX-A;64GB DDR5 RDIMM;1900", "EX-B;DDR5 64 GB registered;1700", "EX-C;64GB DDR5 RDIMM;1500;EOL")
    _, report, _ = import_rows(tmp_path, *rows)
    assert (report.taken, [proposal.is_best for proposal in report.proposals]) == (0, [True, True, False])
    assert sum("EX-" in line and "ram-rdimm-64" in line for line in price_report_lines(report, ENGLISH)) == 3
    catalogue, report, mapping = import_rows(tmp_path, *rows, accept=True)
    part = catalogue.parts["ram-rdimm-64"]
    assert (part.price.net, part.number, mapping.aliases) == (1700, "EX-B", {"EX-B": "ram-rdimm-64"})
    assert mapping.accepted == {"EX-A": "ram-rdimm-64"}
    catalogue, report, _ = import_rows(tmp_path, "EX-B;Speicher;1650", "EX-A;RAM;1850", catalogue=catalogue)
    assert {part.number: part.price.net for part in catalogue.memory if part.number} == {"EX-B": 1650, "EX-A": 1850}
    assert report.proposals == ()


def test_one_cable_prices_the_parts_of_the_same_name(tmp_path):
    catalogue, *_ = import_rows(tmp_path, "EX-1;Patchkabel Cat6A 3m;6", accept=True)
    assert {part.number for part in catalogue.cables if part.connector == "RJ45"} == {"EX-1"}


@pytest.mark.parametrize(
    ("price", "status", "expected"),
    [
        ("700", "", []),
        ("700", "EOL", [("queried", False)]),
        ("0,01", "", [("queried", False)]),
        ("730000", "", [("queried", False)]),
        ("7,30", "", [("contradiction", True)]),
    ],
)
def test_implausible_and_discontinued_rows_are_queried(tmp_path, price, status, expected):
    row = f"EX-1;EPYC 8224P;{price};{status}"
    assert outcomes(import_rows(tmp_path, row).report) == expected
    catalogue, _, mapping = import_rows(tmp_path, row, confirmed=("EX-1",))
    assert catalogue.parts["epyc-8224p"].price.net == Decimal(price.replace(",", "."))
    assert "confirmed" not in mapping.model_dump()


def test_unrelated_rows_are_counted_and_matches_beyond_the_limit_are_still_found(tmp_path, monkeypatch):
    monkeypatch.setattr(selection, "MAX_UNMATCHED_ROWS", 5)
    rows = [*(f"T-{n};Toner {n};9" for n in range(40)), "EX-1;EPYC 8224P;700", "EX-2;AMD EPYC 8124P Tray;600"]
    report = import_rows(tmp_path, *rows).report
    assert (report.rows, report.taken, len(report.proposals), len(report.unmatched), report.unlisted) == (
        42,
        1,
        1,
        5,
        35,
    )
    lines = list(price_report_lines(report, ENGLISH))
    assert not any("Toner" in line for line in lines)
    assert any(line.startswith("rows that match no part: 40") for line in lines)


@pytest.mark.parametrize("heading", ["Product #", "Part #", "Mfr Part #"])
def test_american_headings_are_known(tmp_path, heading):
    path = tmp_path / "list.csv"
    path.write_text(f"{heading},Description,Reseller Price\nEX-1,Bracket,690.00\n", encoding="utf-8")
    table = open_price_list(path)
    assert [(row.part, row.purchase_net) for row in read_prices(table, table.proposed).rows] == [("EX-1", 690)]


def test_a_list_with_tildes_has_columns(tmp_path):
    path = tmp_path / "list.txt"
    path.write_text("1~EX-1~EPYC 8224P~690.00\n1~EX-2~EPYC 8124P~590.00\n", encoding="utf-8")
    mapping = PriceMapping(columns={"number": "B", "text": "C", "selling": "D"})
    assert import_price_list(path, bundled_catalogue(), DAY, (), mapping).report.taken == 2
