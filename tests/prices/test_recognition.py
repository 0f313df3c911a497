"""Rows are proposed by their description, contradicting assignments are refused, and odd prices are queried."""

from datetime import date
from decimal import Decimal
from string import ascii_letters

import pytest

from tests.support.prices.labelled_rows import LABELLED, labelled_rows
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.parts.part_matching import PartMatcher, contradictions, specification_of
from wizard.prices.price_lists import selection
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.price_lists.report import price_report_lines
from wizard.prices.reading.part_descriptions import describe_part, may_be_server_part
from wizard.prices.reading.price_list import open_price_list, read_prices

DAY = date(2026, 12, 1)


ALL_LABELLED = LABELLED + labelled_rows("option-descriptions.tsv")


def import_rows(tmp_path, *rows, accept=False, catalogue=None, **mapping):
    path = tmp_path / "list.csv"
    path.write_text("\n".join(["MPN;Description;VK;Status", *rows]), encoding="utf-8")
    return import_price_list(
        path, catalogue or bundled_catalogue(), DAY, (), PriceMapping(supplier="list", **mapping), accept=accept
    )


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


MODEL_ROWS = [
    ("st650-v3", "ST650 V3", "Tower server, 1100W"),
    ("dl145-g11", "DL145 Gen11", "Edge server for EPYC 8004"),
    ("sr635-v3", "SR635 V3", "Rack server 1U, 1100W"),
    ("sr655-v3", "SR655 V3", "Rack server 2U, 1100W"),
    ("sr655-v3-12lff", "SR655 V3", "Rack server 2U, 12x 3.5in, 1100W"),
    ("sr645-v3", "SR645 V3", "Rack server 1U, 1100W"),
    ("sr665-v3", "SR665 V3", "Rack server 2U, 1100W"),
    ("sr630-v4", "SR630 V4", "Rack server 1U, 1300W"),
    ("sr650-v4", "SR650 V4", "Rack server 2U, 1300W"),
    ("dl380-g12", "DL380 Gen12", "Rack server 2U, 8SFF, iLO7"),
    ("dl380-g12-12lff", "DL380 Gen12", "Rack server 2U, 12LFF, iLO7"),
    ("r7715", "R7715", "PowerEdge 7715 server"),
    ("r7615-12lff", "R7615", "PowerEdge 7615 server, 12x 3.5in"),
    ("as-2015cs", "AS-2015CS-TNR", "CloudDC A+ Server 2015CS-TNR, 2U, 1x SP5, 12x 3.5in"),
    ("r360", "R360", "PowerEdge 360 rack server 1U, 8x 2.5in"),
    ("t360-8lff", "T360", "PowerEdge 360 tower server, 8x 3.5in"),
    ("r760xd2", "R760xd2", "Rack server 2U, 24x 3.5in"),
    ("r770", "R770", "Rack server 2U, 8x 2.5in"),
    ("dl20-g11", "DL20 Gen11", "Rack server 1U, iLO6"),
    ("ml30-g11-4lff", "ML30 Gen11", "Tower server, 4LFF, iLO6"),
    ("alletra-4120", "Alletra 4120", "Storage server 2U, 24LFF"),
    ("sr250-v3", "SR250 V3", "Rack server 1U, 800W"),
    ("st250-v3-8lff", "ST250 V3", "Tower server, 8x 3.5in, 800W"),
    ("as-2015a", "AS-2015A-TR", "Mainstream A+ Server, 2U, 1x AM5, 8x 3.5in"),
    ("as-1115sv", "AS-1115SV-WTNRT", "WIO A+ Server, 1U, 1x SP6, 10x 2.5in"),
    ("asg-2015s", "ASG-2015S-E1CR24L", "Storage A+ Server, 2U, 1x SP5, 24x 3.5in"),
    ("sw-sn2201", "SN2201", "Spectrum 2201 switch, 48x 1G RJ45"),
    ("sw-crs326", "CRS326-24S+2Q+RM", "Cloud Router Switch 326, 24x 10G SFP+"),
    ("sw-crs518", "CRS518-16XS-2XQ-RM", "Cloud Router Switch 518, 16x 25G SFP28"),
    ("sw-crs504", "CRS504-4XQ-IN", "Cloud Router Switch 504, 4x 100G QSFP28"),
    ("nic-1g-4", "I350-T4", "Network card 4x 1GBASE-T"),
    ("nic-1g-4-ocp", "BCM5719", "Network card 4x 1GBASE-T OCP 3.0"),
    ("nic-10g-2-sfp", "X710-DA2", "Network card 2x 10G SFP+"),
    ("nic-25g-2-e810", "E810-XXVDA2", "Network card 2x 25G SFP28"),
    ("nic-25g-2-bcm", "BCM57414", "Network card 2x 25G SFP28"),
    ("nic-25g-2-cx6lx", "MCX631102AN", "Network card 2x 25G SFP28"),
    ("nic-25g-4", "E810-XXVDA4", "Network card 4x 25G SFP28"),
    ("nic-100g-2-cx6dx", "MCX623106AN", "Network card 2x 100G QSFP56"),
    ("nic-100g-2-bcm", "BCM57508", "Network card 2x 100G QSFP56"),
    ("hba-9500-8e", "9500-8e", "SAS HBA, two external ports"),
    ("hba-9500-16i", "9500-16i", "Tri-mode HBA"),
    ("raid-9560-8i", "9560-8i", "RAID controller"),
    ("raid-9560-16i", "9560-16i", "RAID controller"),
]
"""The bundled models, each with its model name as the part number and a description that does not repeat it."""


def test_every_bundled_server_switch_and_card_model_has_a_row():
    catalogue = bundled_catalogue()
    kinds = {part.id: specification_of(part).kind for part in catalogue.parts.values() if not part.generic}
    models = {id for id, kind in kinds.items() if kind in ("server", "switch", "nic", "controller", "host-adapter")}
    assert models == {id for id, _, _ in MODEL_ROWS}


@pytest.mark.parametrize(("part", "number", "text"), MODEL_ROWS)
@pytest.mark.parametrize("is_assigned", [False, True])
def test_a_row_whose_part_number_names_a_model_is_that_model(tmp_path, part, number, text, is_assigned):
    price = round(bundled_catalogue().parts[part].price.net) + 1
    aliases = {number: part} if is_assigned else {}
    catalogue, report, _ = import_rows(tmp_path, f"{number};{text};{price}", accept=True, aliases=aliases)
    products = [product for product in catalogue.parts.values() if part in (product.id, product.class_id)]
    assert report.problems == ()
    assert [product.price.net for product in products if product.number == number] == [price]


def test_no_model_contradicts_a_row_with_its_name_as_the_part_number():
    models = [part for part in bundled_catalogue().parts.values() if not part.generic]
    for part in models:
        without_prefix = part.name.lstrip(ascii_letters)
        assert contradictions(part, without_prefix, part.vendor, part.name) == (), part.id


def test_an_accessory_with_a_model_name_as_its_part_number_is_not_proposed_as_the_server(tmp_path):
    _, report, _ = import_rows(tmp_path, "SR635 V3;Rail kit;90", "SR635V3-X1;Widget;90")
    assert "sr635-v3" not in [proposal.id for proposal in report.proposals]


@pytest.mark.parametrize(
    ("part", "text", "maker"),
    [("as-2015cs", "A+ Server 2015CS-TNR, 2U", "Supermicro"), ("r7715", "Rack server 2U", "Dell Technologies")],
)
def test_a_short_model_name_or_a_long_manufacturer_name_is_no_other_model(part, text, maker):
    assert contradictions(bundled_catalogue().parts[part], text, maker) == ()


@pytest.mark.parametrize(
    ("part", "number", "text", "difference"),
    [
        ("as-2015cs", "AS-2015HS-TNR", "A+ Server 2015HS-TNR, 2U, 1x SP5, 12x 3.5in", "another model"),
        ("as-2015cs", "EX-1", "Server SYS-2015CS-TNR, 2U", "another model"),
        ("sr650-v4", "SR650 V3", "ThinkSystem SR650 V3 server", "another model"),
        ("r7715", "R7715", "PowerEdge R6715 server, 1U", "rack units: 1 in the row, 2 for the part"),
    ],
)
def test_a_row_of_another_model_is_refused(tmp_path, part, number, text, difference):
    _, report, _ = import_rows(tmp_path, f"{number};{text};3000", aliases={number: part})
    assert outcomes(report) == [("refused", False)]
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
        ("73", "", [("queried", False)]),
        ("200", "", [("contradiction", True)]),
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


@pytest.mark.parametrize(
    ("words", "sockets"),
    [
        ("2 sockets SP5", 2),
        ("2-socket, SP5", 2),
        ("two-socket SP5", 2),
        ("2x CPU-Sockel SP5", 2),
        ("1 socket SP5", 1),
        ("Socket SP5, M.2 socket", None),
    ],
)
def test_the_sockets_of_a_server_are_read_as_stated(words, sockets):
    assert describe_part(f"Exempla X7625 2U server, {words}, 24x 2.5in NVMe", "Exempla").sockets == sockets
