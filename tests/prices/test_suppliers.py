"""A price list belongs to its supplier, and is read whole."""

import json
import random
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.inventory.books import write_workbook
from tests.support.prices.article_lists import ARTICLES, catalogue_with, write_list
from wizard.cli import main
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue, catalogue_of
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.price_lists.report import price_report_lines
from wizard.prices.search.hits import find_hits

HEADINGS = "Part number;Description;Price"
PART = "epyc-4245p"
TERMS = {"North": ("EUR", 10), "South": ("USD", 20), "West": ("GBP", 30)}
RELEASES = Path("tests/data/releases")


def load(path, catalogue=None, **answers):
    return import_price_list(path, catalogue or bundled_catalogue(), DAY, mapping=PriceMapping(**answers))


def stored_rows(catalogue):
    return [(hit.stored.mapping.supplier, hit.row) for hit in find_hits(catalogue, "", OfferTerms(), DAY).hits]


def printed(imported):
    return "\n".join(price_report_lines(imported.report, ENGLISH))


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(8))
def test_no_supplier_changes_through_the_list_of_another(tmp_path, seed):
    dice = random.Random(seed)
    catalogue = bundled_catalogue()
    costs = {}
    for _ in range(7):
        name = dice.choice(list(TERMS))
        currency, markup = TERMS[name]
        rows = {
            number: dice.randint(200, 300) for number in dice.sample([PART, "A-1", "A-2", "A-3"], dice.randint(1, 4))
        }
        path = write_list(tmp_path, [f"{number};Thing;{cost}" for number, cost in rows.items()], HEADINGS)
        is_complete = dice.random() < 0.2
        terms = {} if name in costs else {"currency": currency, "markup_percent": markup}
        catalogue = load(path, catalogue, supplier=name, is_complete=is_complete, **terms).catalogue
        costs[name] = rows if is_complete else costs.get(name, {}) | rows
        found = [(supplier, row.part, row.purchase_net, row.currency) for supplier, row in stored_rows(catalogue)]
        expected = [(other, *row, TERMS[other][0]) for other, own in costs.items() for row in own.items()]
        assert sorted(found) == sorted(expected)
        assert all((known.currency, known.markup_percent) == TERMS[known.supplier] for known in catalogue.price_lists)
        if PART in rows:
            part = catalogue.parts[PART]
            assert (part.price.net, catalogue.currency_of(part.price)) == (
                Decimal(rows[PART] * (100 + markup)) / 100,
                currency,
            )
            assert part.available
            assert catalogue.supplier_of(PART) == (name, PART)


def test_own_numbers_identify_a_supplier_and_shared_ones_do_not(tmp_path):
    catalogue = catalogue_with(write_list(tmp_path))
    update = load(write_list(tmp_path, [ARTICLES[3].replace("1080", "1100")], name="update.csv"), catalogue)
    assert (update.report.supplier, update.mapping.markup_percent, update.report.absent_rows) == ("distributor", 15, 4)
    rival = load(write_list(tmp_path, [row.replace("472", "999") for row in ARTICLES]), catalogue)
    assert (rival.report.supplier, rival.mapping.markup_percent) == ("distributor 2", None)
    with pytest.raises(FileFault, match="--supplier"):
        load(write_list(tmp_path, ["VDP-FND-10;Veeam;1000"], HEADINGS), catalogue)


def test_the_report_names_a_change_of_supplier_and_counts_removed_rows(tmp_path):
    path = write_list(tmp_path, [f"{PART};CPU;240", "A-1;Thing;10"], HEADINGS)
    south = load(path, load(path, supplier="North").catalogue, supplier="South")
    assert f"{PART} now comes from South instead of North" in printed(south)
    path = write_list(tmp_path, [f"{PART};CPU;250"], HEADINGS)
    assert "1 earlier row of this supplier is removed" in printed(
        load(path, south.catalogue, supplier="south", is_complete=True)
    )


def test_an_update_without_descriptions_keeps_the_stored_ones(tmp_path):
    catalogue = catalogue_with(write_list(tmp_path))
    updated = load(write_list(tmp_path, ["4720003;1500,00"], "Art.-Nr.;HEK"), catalogue).catalogue
    hits = find_hits(updated, "firewall", OfferTerms(), DAY).hits
    assert [(hit.cost, hit.row.used_mark) for hit in hits] == [(1500, "Demo"), (2140, "")]


@pytest.mark.sweep
@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/catalogue.json")), ids=lambda path: path.parent.name)
def test_each_list_of_an_earlier_catalogue_is_one_supplier(path):
    stored = json.loads(path.read_bytes()).get("price_lists", [])
    catalogue = catalogue_of(path)
    for before, after in zip(stored, catalogue.price_lists, strict=True):
        assert catalogue.label.startswith(f"{after.supplier}.csv")
        assert (after.markup_percent, after.aliases) == (Decimal(before["markup_percent"]), before["aliases"])
        assert {catalogue.supplier_of(part).supplier for part in before["listed"]} == {after.supplier}
        assert bool(stored_rows(catalogue)) == ("rows" in before)


@pytest.mark.parametrize("columns", [{}, {"part": "Part number", "purchase": "Unknown"}])
def test_damaged_columns_lose_only_the_search(tmp_path, columns):
    content = json.loads((RELEASES / "e61b7aa7" / "catalogue.json").read_bytes())
    content["price_lists"][0]["columns"] = columns
    (tmp_path / "own.json").write_text(json.dumps(content), encoding="utf-8")
    assert "damaged" in str(find_hits(catalogue_of(tmp_path / "own.json"), "rack", OfferTerms(), DAY).warnings[0])


MAIN_SHEET = [["Part number", "Description", "Purchase price EUR"], ["A-1", "Thing", 10], ["A-2", "Thing", 20]]


def test_each_sheet_has_its_own_headings_and_a_table_of_numbers_states_no_terms(tmp_path):
    sheets = {
        "Main": MAIN_SHEET,
        "Other": [["Dealer price", "SKU", "Product"], [30, "B-1", "Thing"]],
        "Trend": [["Month", "Low USD", "High USD"], ["January 2027", 1.5, 2.5], ["February 2027", 1.5, 2.5]],
    }
    imported = load(write_workbook(tmp_path / "list.xlsx", sheets))
    assert [(row.part, row.purchase_net) for _, row in stored_rows(imported.catalogue)] == [
        ("A-1", 10),
        ("A-2", 20),
        ("B-1", 30),
    ]
    assert (imported.report.left_out_sheets, imported.report.terms.lines) == (("Trend",), ())


@pytest.mark.parametrize(
    ("sheet", "flag"),
    [
        ([["All prices in USD"]], "--currency"),
        ([["All prices include 19 % VAT"]], "--included-tax"),
        ([["SKU", "Product", "Dealer price USD"], ["B-1", "Thing", 30]], "--currency"),
        ([["SKU", "Product", "Price incl. VAT"], ["B-1", "Thing", 30]], "--included-tax"),
    ],
)
def test_a_conflict_on_any_sheet_stops_the_import(tmp_path, sheet, flag):
    with pytest.raises(FileFault, match=f"on the sheet “Other”.*{flag}"):
        load(write_workbook(tmp_path / "list.xlsx", {"Main": MAIN_SHEET, "Other": sheet}))


def test_a_list_without_a_rate_does_not_replace_another_suppliers_price(tmp_path, capsys):
    catalogue = tmp_path / "own.json"
    for name, currency in (("north", "EUR"), ("pacific", "USD")):
        (tmp_path / f"{name}.csv").write_text(
            f"SKU;EK;Currency\nepyc-8224p;6{len(name)}0;{currency}\n", encoding="utf-8"
        )
    assert main(["prices", str(tmp_path / "north.csv"), "--bundled-catalogue", "--out", str(catalogue)]) == 0
    before = catalogue.read_bytes()
    second = ["prices", str(tmp_path / "pacific.csv"), "--supplier", "Pacific", "--catalogue", str(catalogue)]
    second += ["--out", str(catalogue)]
    assert main(second) == 2
    assert "--rate USD=RATE" in capsys.readouterr().err
    assert catalogue.read_bytes() == before
    assert main([*second, "--rate", "USD=0.85"]) == 0
