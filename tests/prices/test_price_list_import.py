"""Supplier price lists: any separator, sheet or header, validation of every row, and saved mappings."""

from datetime import date
from decimal import Decimal

import pytest
import xlsxwriter

from tests.support.days import DAY
from tests.support.prices.price_lists import read_price_list
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, own_sizer
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue, with_price_levels, write_catalogue
from wizard.persistence.faults import FileFault
from wizard.persistence.rulebook import bundled_rulebook
from wizard.persistence.settings import FOLDER_VARIABLE, Settings, read_settings, write_settings
from wizard.prices.currencies import with_rate
from wizard.prices.price_lists.price_list_import import apply_price_list, import_price_list
from wizard.prices.price_lists.report import price_report_lines, price_report_rows

CATALOGUE = bundled_catalogue()
D = Decimal
GERMAN_LIST = """Musterdistribution GmbH;;;;;;
Preisliste Herbst;;;;;;
;;;;;;
Artikelnummer;Bezeichnung;Listenpreis;Rabatt %;EK netto;Währung;gültig bis
epyc-4245p;CPU;"1.034,50";20;;EUR;31.12.2026
ram-udimm-48;Modul;"1.000,00";10;"850,00";EUR;31.12.2026
nix-da;Unbekannt;"10,00";;;EUR;31.12.2026
am5-1u;Server;;;;EUR;31.12.2026
epyc-4245p;CPU;"1.034,50";20;;EUR;31.12.2026
boot-m2-480gb;M.2;"99,90 CHF";;;;31.12.2026
ssd-sata-ri-0.96tb;SSD;abc;;;EUR;31.12.2026
raid-9560-8i;RAID;"620,00";;;EUR;01.01.2026
x710-da2;NIC;"310,00";;;EUR;wann auch immer
"""


@pytest.fixture
def german(tmp_path):
    path = tmp_path / "liste.csv"
    path.write_bytes(GERMAN_LIST.encode("cp1252"))
    return path


def test_every_row_is_imported_or_reported(german):
    catalogue, report, mapping = import_price_list(german, CATALOGUE, DAY)
    problems = {(problem.row, problem.kind) for problem in report.problems}
    assert problems >= {
        (6, "contradiction"),
        (7, "unknown-part"),
        (8, "missing-price"),
        (9, "duplicate"),
        (11, "unreadable"),
        (12, "date"),
        (13, "unreadable"),
    }
    assert (catalogue.currency, catalogue.parts["boot-m2-480gb"].price.currency) == ("EUR", "CHF")
    cpu = catalogue.parts["epyc-4245p"].price
    assert (cpu.list_net, cpu.discount_percent, cpu.purchase_net, cpu.net) == (
        D("1034.50"),
        D("20.00"),
        D("827.60"),
        D("1034.50"),
    )
    assert (cpu.valid_until, cpu.confidence, cpu.source) == (date(2026, 12, 31), "A", "liste.csv")
    assert catalogue.parts["ram-udimm-48"].price.purchase_net == D("850.00")
    original_price = CATALOGUE.parts["am5-1u"].price
    assert catalogue.parts["am5-1u"].price == original_price.model_copy(update={"indicative": True})
    assert not cpu.indicative
    assert next((change.row, change.id, change.before, change.after) for change in report.prices) == (
        5,
        "epyc-4245p",
        CATALOGUE.parts["epyc-4245p"].price.net,
        D("1034.50"),
    )
    assert (report.rows, report.taken) == (9, 4)
    assert not catalogue.indicative
    assert mapping.columns["list"] == "Listenpreis"
    lines = list(price_report_lines(report, ENGLISH))
    assert lines[0].startswith("liste.csv: 9 rows, prices of 4 parts taken")
    assert "row 7, nix-da: the catalogue has no part “nix-da” (Unbekannt) (kept for the search)" in lines


def test_a_workbook_with_typed_cells_and_a_markup(tmp_path):
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        book.add_worksheet("Cover")
        sheet = book.add_worksheet("Prices <&>")
        day = book.add_format({"num_format": "yyyy-mm-dd"})
        sheet.write_row(0, 0, ["Their number", "What", "Dealer price", "Valid to"])
        sheet.write_row(1, 0, ["4711", "=SUM(A1)", 100.10])
        sheet.write_datetime(1, 3, __import__("datetime").datetime(2026, 12, 24), day)
        sheet.write_row(2, 0, ["am5-1u", "🚀" * 200, 2000])
    initial_mapping = PriceMapping(
        columns={"part": "Their number"}, markup_percent=D("12.5"), aliases={"4711": "epyc-4245p"}
    )
    catalogue, report, _ = import_price_list(path, CATALOGUE, DAY, (), initial_mapping)
    price = catalogue.parts["epyc-4245p"].price
    assert (price.purchase_net, price.net, price.valid_until) == (D("100.10"), D("112.61"), date(2026, 12, 24))
    assert catalogue.parts["am5-1u"].price.valid_until == date(2026, 12, 22), "30 days if not in the list"
    assert report.taken == 2
    reimported, _, _ = import_price_list(path, catalogue, DAY)
    assert (reimported.parts, len(reimported.price_lists)) == (catalogue.parts, 1), (
        "the second list of this supplier needs no words"
    )


def test_the_mapping_is_kept_in_the_settings(german, monkeypatch, tmp_path):
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path))
    mapping = read_price_list(german).mapping
    write_settings(Settings().with_mapping(mapping))
    assert read_settings().price_lists == (mapping,)


@pytest.mark.slow
def test_imported_prices_do_not_block_a_binding_offer(german, tmp_path):
    catalogue, _, _ = import_price_list(german, CATALOGUE, DAY)
    catalogue = with_rate(catalogue, "CHF", D("1.07"), DAY)
    write_catalogue(catalogue, tmp_path / "own.json")
    assert read_catalogue(tmp_path / "own.json") == with_price_levels(catalogue)
    from tests.support.documents import sample

    project = change_terms(sample.project(), mode="binding")
    offer = make_offer(project, Sizer(catalogue, bundled_rulebook()).size(project, DAY), on=DAY)
    blockers = [str(remark.text) for remark in offer.remarks if remark.level == "blocker"]
    imported = {str(line.text) for line in offer.lines if line.part in ("epyc-4245p", "ram-udimm-48")}
    about_prices = (text for text in blockers if "price" in text)
    assert not any(text.split(":")[0] in imported for text in about_prices)
    assert any("the price is an example" in text for text in blockers), "it is still said where it is so"


def test_sizer_uses_the_catalogue_from_the_settings(german, monkeypatch, tmp_path):
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path))
    assert own_sizer().catalogue == CATALOGUE
    catalogue, _, _ = import_price_list(german, CATALOGUE, DAY)
    write_catalogue(catalogue, tmp_path / "own.json")
    write_settings(Settings(catalogue=str(tmp_path / "own.json")))
    assert own_sizer().catalogue == with_price_levels(catalogue)
    (tmp_path / "own.json").write_text("{", encoding="utf-8")
    with pytest.raises(FileFault):
        own_sizer()
    (tmp_path / "own.json").unlink()
    with pytest.raises(FileFault, match="cannot be read"):
        own_sizer()


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ("a,b\n1,2\n", "no part number column was found: assign one"),
        ("part,what\nx,y\n", "no price column was found: assign one; the headings are part, what"),
        ("", "contains no rows"),
    ],
)
def test_a_file_that_is_not_a_price_list_is_refused(tmp_path, content, words):
    path = tmp_path / "list.csv"
    path.write_text(content, encoding="utf-8")
    with pytest.raises(FileFault, match=words):
        read_price_list(path)


def test_list_without_matching_rows_leaves_the_catalogue_unchanged(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("part,price\nnothing,1\n", encoding="utf-8")
    catalogue, report = apply_price_list(CATALOGUE, read_price_list(path), DAY)
    assert catalogue == CATALOGUE
    assert report.taken == 0


def import_csv(tmp_path, content, **mapping_fields):
    path = tmp_path / "liste.csv"
    path.write_text(content, encoding="utf-8")
    catalogue, report, _ = import_price_list(path, CATALOGUE, DAY, (), PriceMapping(**mapping_fields))
    return catalogue.parts, report


def test_purchase_price_never_replaces_a_missing_selling_price(tmp_path):
    """Next to a row with a list price, three rows lack one: an empty cell, a zero and an error value."""
    content = """Teil;Listenpreis;EK netto
epyc-4245p;337,50;225,55
epyc-4345p;;310,55
am5-1u;0,00;2.000,00
ram-udimm-48;#DIV/0!;520,55
"""
    parts, report = import_csv(tmp_path, content)
    assert (parts["epyc-4245p"].price.net, parts["epyc-4245p"].price.purchase_net) == (D("337.50"), D("225.55"))
    assert {(problem.row, problem.kind, problem.taken) for problem in report.problems} == {
        (3, "missing-price", False),
        (4, "missing-price", False),
        (5, "missing-price", False),
    }
    for part_id in ("epyc-4345p", "am5-1u", "ram-udimm-48"):
        assert parts[part_id].price.net == CATALOGUE.parts[part_id].price.net, "what it was before stays"
    parts, _ = import_csv(tmp_path, content, markup_percent=D(10))
    assert parts["epyc-4345p"].price.net == D("341.61"), "310.55 and a tenth of it"


def test_workbook_error_cell_counts_as_a_missing_price(tmp_path):
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet()
        sheet.write_row(0, 0, ["Part", "List price", "Purchase price"])
        sheet.write_row(1, 0, ["am5-1u"])
        sheet.write_formula(1, 1, "=1/0", None, "#DIV/0!")
        sheet.write(1, 2, 1450.55)
        sheet.write_row(2, 0, ["epyc-4245p", 337.5, 225.55])
    catalogue, report, _ = import_price_list(path, CATALOGUE, DAY)
    assert [(problem.row, problem.kind) for problem in report.problems] == [(2, "missing-price")]
    assert catalogue.parts["am5-1u"].price.net == CATALOGUE.parts["am5-1u"].price.net


def test_list_of_purchase_prices_suggests_a_markup(tmp_path):
    content = "Teil;HEK netto\nepyc-4245p;225,55\nam5-1u;2.000,00\n"
    parts, report = import_csv(tmp_path, content)
    assert parts["am5-1u"].price.at_cost
    assert any(
        "costs without a selling price" in line and "markup" in line for line in price_report_lines(report, ENGLISH)
    )
    parts, report = import_csv(tmp_path, content, markup_percent=D(20))
    assert parts["am5-1u"].price.net == D("2400.00")
    assert not parts["am5-1u"].price.at_cost
    assert not any("without a selling price" in line for line in price_report_lines(report, ENGLISH))


def test_selling_price_without_a_margin_is_reported(tmp_path):
    """This is the symptom of swapped columns."""
    parts, report = import_csv(tmp_path, "Teil;Listenpreis;EK netto\nam5-1u;1.400,00;2.000,00\nepyc-4245p;300;300\n")
    assert [(problem.row, problem.kind, problem.taken) for problem in report.problems] == [
        (2, "contradiction", True),
        (3, "contradiction", True),
    ]
    assert parts["am5-1u"].price.net == D("1400.00")


@pytest.mark.parametrize(
    ("listed", "purchase"),
    [
        ("Listenpreis EUR", "HEK netto"),
        ("List Price (EUR)", "EK-Preis EUR"),
        ("Listenpreis in €", "Einkaufspreis netto"),
    ],
)
def test_headers_with_a_currency_or_net_suffix_are_recognised(tmp_path, listed, purchase):
    parts, _ = import_csv(tmp_path, f"Teil;{listed};{purchase}\nam5-1u;1999,00;1499,00\n")
    price = parts["am5-1u"].price
    assert (price.net, price.list_net, price.purchase_net) == (D("1999.00"), D("1999.00"), D("1499.00"))


def test_a_word_that_is_no_currency_is_reported(tmp_path):
    _, report = import_csv(tmp_path, "part,List price,Currency\nam5-1u,1999.00,pcs\n")
    assert [problem.kind for problem in report.problems] == ["currency"]


def test_bulk_prices_are_converted_to_unit_prices(tmp_path):
    parts, _ = import_csv(tmp_path, "Teil;Listenpreis;EK netto;Preiseinheit\nboot-m2-480gb;26.500,00;24.420,00;100\n")
    assert (parts["boot-m2-480gb"].price.net, parts["boot-m2-480gb"].price.purchase_net) == (D("265.00"), D("244.20"))


@pytest.mark.parametrize(
    ("since", "until", "kept", "words"),
    [
        ("22.11.2026", "22.11.2026", True, None),
        ("23.11.2026", "31.12.2026", True, "the price is only valid from 23 November 2026"),
        ("01.01.2026", "21.11.2026", True, "the price was valid until 21 November 2026"),
        (
            "31.12.2026",
            "30.12.2026",
            False,
            "the price expires on 30 December 2026, before its start date of 31 December 2026",
        ),
    ],
)
def test_price_that_is_not_valid_today_is_reported(tmp_path, since, until, kept, words):
    parts, report = import_csv(tmp_path, f"Teil;Listenpreis;gültig ab;gültig bis\nam5-1u;1999,00;{since};{until}\n")
    assert (parts["am5-1u"].price.net == D("1999.00")) is kept
    assert [(str(problem.text), problem.kind, problem.taken) for problem in report.problems] == (
        [] if words is None else [(words, "date", kept)]
    )


@pytest.mark.parametrize(
    ("written", "kept"), [("-0,01", False), ("0,01", True), ("1.000.000.000,00", True), ("1.000.000.000,01", False)]
)
def test_negative_and_excessive_prices_are_rejected(tmp_path, written, kept):
    _, report = import_csv(tmp_path, f"Teil;Listenpreis\nam5-1u;{written}\nepyc-4245p;200,00\n")
    (problem,) = report.problems
    assert problem.kind == ("queried" if kept else "unreadable")
    assert kept or str(problem.text) == f"“{written}” is not a valid price"
    assert report.taken == 1


def test_a_list_price_of_zero_counts_as_missing(tmp_path):
    parts, _ = import_csv(tmp_path, "part,list price,selling price\nam5-1u,0.00,500.00\nepyc-4245p,900.00,500.00\n")
    prices = [parts[id].price for id in ("am5-1u", "epyc-4245p")]
    assert [(price.list_net, price.net) for price in prices] == [(None, D("500.00")), (D("900.00"), D("500.00"))]


def test_report_states_the_outcome_of_each_row(tmp_path):
    before = {id: CATALOGUE.parts[id].price.net for id in ("am5-1u", "epyc-4245p", "epyc-4345p", "boot-m2-480gb")}
    rows = [
        ("am5-1u", before["am5-1u"]),
        ("epyc-4245p", before["epyc-4245p"] + 1),
        ("nobody", D(5)),
        ("epyc-4345p", before["epyc-4345p"] - 1),
        ("am5-1u", before["am5-1u"]),
        ("am5-1u", D(5)),
    ]
    _, report = import_csv(tmp_path, "part,selling price\n" + "".join(f"{id},{price}\n" for id, price in rows))
    assert [(row.row, row.part, row.kind, str(row.text)) for row in price_report_rows(report)] == [
        (2, "am5-1u", "taken", "imported, unchanged"),
        (3, "epyc-4245p", "taken", "now 226.00, before 225.00"),
        (4, "nobody", "unknown-part", "the catalogue has no part “nobody”"),
        (5, "epyc-4345p", "taken", "now 309.00, before 310.00"),
        (6, "am5-1u", "duplicate", "is listed twice with the same price"),
        (
            7,
            "am5-1u",
            "duplicate",
            "is listed twice; the dearest row, 2, applies, because a lower price may be a volume price",
        ),
    ]
    assert (report.rows, report.taken, report.changed) == (6, 3, 2)


def test_prices_of_all_sheets_are_read(tmp_path):
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        for name, rows in {
            "Cover": [["Prices of Example Ltd"], ["from December"]],
            "Server": [["Example Ltd"], ["Artikelnummer", "EK netto"], ["am5-1u", 2000]],
            "CPU": [["EK netto", "Regal", "Artikelnummer"], [230, "B7", "epyc-4245p"]],
            "Fees": [["Artikelnummer", "Listenpreis", "Gebühr"], ["fee", 1, 2]],
        }.items():
            sheet = book.add_worksheet(name)
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
    prices = read_price_list(path)
    assert [(row.part, row.purchase_net) for row in prices.rows] == [
        ("am5-1u", D(2000)),
        ("epyc-4245p", D(230)),
        ("fee", None),
    ]
    assert (prices.rows[-1].list_net, prices.left_out_sheets) == (1, ())


def test_price_with_an_unreadable_price_unit_is_rejected(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Artikelnummer;EK netto;Preiseinheit\na;442,00;100\nb;442,00;?\nc;4,42;\n", encoding="utf-8")
    rows = read_price_list(path).rows
    assert [row.purchase_net for row in rows] == [D("4.42"), None, D("4.42")]
    assert "“?” is not a valid amount" in str(rows[1].problem)


def test_one_unambiguous_date_sets_month_first_order_for_all(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Part,Net price,Date,Valid until\na,1,12/01/2026,03/02/2027\nb,1,12/15/2026,\n", encoding="utf-8")
    dates = [(row.date, row.valid_until) for row in read_price_list(path).rows]
    assert dates == [(date(2026, 12, 1), date(2027, 3, 2)), (date(2026, 12, 15), None)]


@pytest.mark.parametrize(
    ("headings", "part", "purchase", "listed"),
    [
        ("ProductID;ManufacturerPartNumber;NetPrice;NetRetailPrice", "b", 3, 4),
        ("Ingram Part Number;Vendor Part Number;Customer Price;Retail Price", "b", 3, 4),
        ("ProductId;ReferenceNo;Price_B2B_Discounted;Price_B2C_exclVAT", "b", 3, 4),
        ("artnr;herstnr;hek;vkbrutto", "b", 3, None),
        ("Artikelnummer 2;Artikelnummer;Preis (exkl. MWSt);Lagerbestand", "b", 3, None),
    ],
)
def test_distributor_headers_are_recognised(tmp_path, headings, part, purchase, listed):
    path = tmp_path / "list.csv"
    path.write_text(f"{headings}\na;b;3;4\n", encoding="utf-8")
    (row,) = read_price_list(path).rows
    assert (row.part, row.purchase_net, row.list_net) == (part, purchase, listed)
