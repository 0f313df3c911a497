"""An import keeps every priced row, and the search finds it beside the articles that were saved from offers."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.prices.article_lists import ARTICLES, HEADINGS, catalogue_with, filler_rows, write_list
from tests.support.prices.price_lists import read_price_list
from wizard.engine.revisions.fingerprint import fingerprint
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import SavedArticle
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.results.licence_notes import licence_note
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.persistence.catalogues import bundled_catalogue, catalogue_of, write_catalogue
from wizard.persistence.home import settings_path
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.saved_articles import without_article
from wizard.prices.catalogue.typed_prices import has_prices_to_keep, with_typed_fields
from wizard.prices.currencies import with_rate
from wizard.prices.price_lists import price_list_import, selection
from wizard.prices.search.hits import MAX_HITS, find_hits
from wizard.prices.search.picking import pick_hit, project_with_hit_as_part, with_hit_as_part

EMPTY = Project(format="rackwright-project/1")


@pytest.fixture
def catalogue(tmp_path):
    return catalogue_with(write_list(tmp_path))


def hits_of(catalogue, query, on=DAY):
    return find_hits(catalogue, query, OfferTerms(), on).hits


def picked(catalogue, query, project=EMPTY):
    return pick_hit(project, catalogue, find_hits(catalogue, query, project.offer, DAY).hits[0])


def saved(catalogue, project):
    """Return the catalogue after “Save to catalogue” in an offer with a project's terms."""
    deal = deal_of(5)
    offer = deal.apply(deal.project.model_copy(update={"offer": project.offer})).offer
    assert has_prices_to_keep(offer, catalogue)
    updated = with_typed_fields(catalogue, offer, DAY, ENGLISH)
    assert not has_prices_to_keep(offer, updated)
    return updated


@pytest.mark.parametrize(("heading", "matches"), [("Warengruppe", 1), ("Product category 2", 1), ("Rabattgruppe", 0)])
def test_the_product_group_is_searched(tmp_path, heading, matches):
    rows = ("1;Firewalls;FortiGate 120G;2140,00", "2;Backup;Veeam Data Platform;1080,00")
    catalogue = catalogue_with(write_list(tmp_path, rows, f"Art.-Nr.;{heading};Bezeichnung;HEK"))
    assert len(hits_of(catalogue, "firewall 120")) == matches


@pytest.mark.parametrize(
    ("query", "costs"),
    [
        ("120 FORTIGATE", [2140, 1490, 1590]),
        ("fortinet threat", [1490]),
        ("vdp-fnd", [1080]),
        ("4720004", [1080]),
        ("fortigate veeam", []),
        ("2140", []),
        ("rack", []),
    ],
)
def test_every_word_occurs_in_the_description_manufacturer_or_numbers_of_a_priced_row(catalogue, query, costs):
    assert [hit.cost for hit in hits_of(catalogue, query)] == costs


def test_a_list_without_parts_changes_neither_parts_nor_fingerprint(catalogue):
    bundled = bundled_catalogue()
    assert catalogue.model_copy(update={"price_lists": []}) == bundled
    assert fingerprint(EMPTY, catalogue, bundled_rulebook()) == fingerprint(EMPTY, bundled, bundled_rulebook())


def test_the_next_list_replaces_only_its_own_rows(catalogue, tmp_path):
    other = write_list(tmp_path, ["X-1,FortiGate 40F,300"], "Part,Description,Cost", "other.csv")
    catalogue = catalogue_with(other, catalogue)
    catalogue = catalogue_with(write_list(tmp_path, [ARTICLES[0].replace("2140", "2200")]), catalogue)
    assert [hit.cost for hit in hits_of(catalogue, "fortigate")] == [2200, 1490, 1590, 300]


def test_rows_that_the_import_does_not_parse_are_found_too(tmp_path, monkeypatch):
    monkeypatch.setattr(selection, "MAX_UNMATCHED_ROWS", 3)
    catalogue = catalogue_with(write_list(tmp_path, [*filler_rows(60), *ARTICLES]))
    assert [hit.price for hit in hits_of(catalogue, "veeam")] == [Decimal("1242.00")]
    found = find_hits(catalogue, "example", OfferTerms(), DAY)
    assert (len(found.hits), found.matches, found.searched) == (MAX_HITS, 60, 65)


def test_a_single_hit_is_read_like_the_whole_list(tmp_path):
    rows = ["A-1;Label;0,125;;12/31/2030", "A-2;Sticker;1,250;;01/02/2030", "Refurbished", "A-3;Printer;200,00 $;;"]
    path = write_list(tmp_path, rows, "Part;Description;Cost;Stock;Valid until")
    catalogue = catalogue_with(path)
    _, sticker, *_, printer = read_price_list(path).rows
    (hit,) = hits_of(catalogue, "sticker")
    assert (hit.cost, hit.row.valid_until) == (Decimal("1.25"), sticker.valid_until)
    (hit,) = hits_of(catalogue, "printer")
    assert (hit.row.used_mark, hit.currency) == (printer.used_mark, "USD") == ("Refurbished", "USD")


def test_a_line_break_in_a_description_becomes_a_space(tmp_path):
    catalogue = catalogue_with(write_list(tmp_path, ['A-1;"Laser\nprinter";200'], "Part;Description;Cost"))
    assert hits_of(catalogue, "printer")[0].description == "Laser printer"


def test_included_tax_is_taken_off_a_hit(tmp_path):
    path = write_list(tmp_path, ["A-1;Printer;238,00"], "Part;Description;Cost incl. VAT")
    catalogue = catalogue_with(path, mapping=PriceMapping(tax_percent=Decimal(19)))
    assert hits_of(catalogue, "printer")[0].cost == 200


def test_used_stock_packs_and_expired_rows_say_so(catalogue, tmp_path):
    assert [str(hit.remark or "") for hit in hits_of(catalogue, "firewall")] == ["", "not new: Demo"]
    assert str(hits_of(catalogue, "nuts")[0].remark) == "pack of several"
    later = DAY + timedelta(days=31)
    assert str(hits_of(catalogue, "veeam", later)[0].remark).startswith("old price")
    dated = catalogue_with(write_list(tmp_path), mapping=PriceMapping(valid_until=DAY))
    assert hits_of(dated, "veeam")[0].remark is None
    assert str(hits_of(dated, "veeam", later)[0].remark).startswith("expired on")


def test_a_hit_becomes_an_ordinary_item_with_the_markup_and_the_last_day_of_its_list(tmp_path):
    last_day = DAY + timedelta(days=5)
    mapping = PriceMapping(markup_percent=Decimal(15), valid_until=last_day)
    deal = deal_of(5)
    deal.apply(picked(catalogue_with(write_list(tmp_path), mapping=mapping), "veeam", deal.project))
    (line,) = (line for line in deal.offer.lines if line.own)
    assert (line.group, line.services, line.article.number) == ("other", (), "VDP-FND-10")
    assert (line.unit_net, line.price_valid_until) == (Decimal("1242.00"), last_day)


def test_an_item_says_that_it_is_used_and_has_no_assumed_last_day(catalogue):
    (item,) = picked(catalogue, "4720003").offer.positions
    assert "used" in item.text
    assert item.valid_until is None


def test_another_currency_needs_a_rate(tmp_path):
    catalogue = catalogue_with(write_list(tmp_path), mapping=PriceMapping(markup_percent=Decimal(15), currency="USD"))
    assert catalogue.currency == "EUR"
    with pytest.raises(MissingRateFault):
        picked(catalogue, "veeam")
    in_dollars = change_terms(EMPTY, currency={"code": "USD", "rate": "1.17", "date": DAY})
    assert picked(catalogue, "veeam", in_dollars).offer.positions[0].purchase_net == 1080
    rated = with_rate(catalogue, "USD", Decimal("0.9"), DAY)
    assert picked(rated, "veeam").offer.positions[0].purchase_net == 972
    in_francs = change_terms(EMPTY, currency={"code": "CHF", "rate": "0.5", "date": DAY})
    assert picked(rated, "veeam", in_francs).offer.positions[0].purchase_net == 486


def test_a_cost_is_never_offered_as_the_price(tmp_path):
    catalogue = catalogue_with(write_list(tmp_path), mapping=PriceMapping())
    with pytest.raises(InputFault, match="no selling price"):
        picked(catalogue, "veeam")
    assert find_hits(catalogue, "veeam", OfferTerms(margin_percent=Decimal(20)), DAY).hits[0].price == 1350


def test_a_saved_article_comes_first_without_the_quantity_and_discount_of_its_deal(catalogue, tmp_path):
    terms = {"unit_net": 600, "purchase_net": 350, "per": "year", "note": "Weekdays"}
    project = add_position(EMPTY, "Firewall care", group="support", quantity=5, selling_discount_percent=10, **terms)
    project = add_position(project, "Migration", id="service.migration", unit_net=1250)
    with_article = saved(catalogue, project)
    assert fingerprint(EMPTY, with_article, bundled_rulebook()) == fingerprint(EMPTY, catalogue, bundled_rulebook())
    write_catalogue(with_article, tmp_path / "own.json")
    reopened = catalogue_of(tmp_path / "own.json")
    (article,) = reopened.articles
    assert picked(reopened, "firewall") == add_position(EMPTY, "Firewall care", group="support", **terms)
    assert [hit.article for hit in hits_of(without_article(reopened, article.id), "firewall")] == [None, None]


def test_an_article_is_saved_in_the_currency_of_the_catalogue(catalogue):
    in_francs = change_terms(EMPTY, currency={"code": "CHF", "rate": "0.5", "date": DAY})
    (article,) = saved(catalogue, add_position(in_francs, "Monitoring", unit_net=300)).articles
    assert (article.item["unit_net"], article.currency) == ("600.00", "EUR")


def test_an_invalid_article_is_named_when_the_catalogue_is_read(catalogue, tmp_path):
    article = SavedArticle(item={"id": "article-1", "text": "Rack", "unit_net": "much"}, currency="EUR")
    write_catalogue(catalogue.replaced({}, articles=[article]), tmp_path / "own.json")
    with pytest.raises(FileFault, match=r"articles.*unit_net"):
        catalogue_of(tmp_path / "own.json")


def test_a_later_list_updates_saved_articles_by_number(catalogue, tmp_path):
    project = picked(catalogue, "4720003", picked(catalogue, "4720001"))
    project = add_position(project, "Our backup", number="vdp-fnd-10", unit_net=1500)
    rows = [row.replace("2140", "2200").replace("1590", "1000").replace("1080", "1100") for row in ARTICLES[::-1]]
    updated = catalogue_with(write_list(tmp_path, rows), saved(catalogue, project))
    prices = [(hit.cost, hit.price) for hit in hits_of(updated, "") if hit.article]
    assert prices == [(2200, 2530), (1000, 1150), (1100, 1500)]


@pytest.mark.parametrize("damaged", ["", "no rows", "ä", "eJwDAAAAAAE="])
def test_damaged_rows_lose_only_the_search(catalogue, tmp_path, damaged):
    path = tmp_path / "own.json"
    write_catalogue(catalogue, path)
    text = path.read_text(encoding="utf-8")
    path.write_text(text.replace(catalogue.price_lists[0].rows, damaged), encoding="utf-8")
    assert catalogue_of(path).parts.keys() == catalogue.parts.keys()
    result = run_command("prices", "--catalogue", path, "--find", "veeam")
    assert result.returncode == 0
    assert "rows of distributor.csv are damaged" in result.stderr


def test_rows_that_would_make_the_catalogue_unreadable_are_not_kept(tmp_path, monkeypatch):
    monkeypatch.setattr(price_list_import, "_MAX_PACKED_LENGTH", 10)
    imported = price_list_import.import_price_list(write_list(tmp_path), bundled_catalogue(), DAY)
    assert not imported.catalogue.price_lists
    assert "not kept for the search" in str(imported.report.notes[0])


def test_the_terminal_imports_a_list_without_parts_and_prints_its_hits(tmp_path):
    path = write_list(tmp_path, ARTICLES, HEADINGS)
    assert run_command("prices", path, "--markup", 15, "--out", tmp_path / "own.json", "--use").returncode == 0
    assert run_command("prices", "--find", "veeam 10").stdout.splitlines() == [
        "VDP-FND-10 · Veeam Data Platform Foundation, 10 instances · cost 1,080.00 EUR · price 1,242.00 EUR",
        "1 of 5 rows · distributor.csv",
    ]
    assert catalogue_of(tmp_path / "own.json").price_lists[0].rows not in settings_path().read_text(encoding="utf-8")
    assert run_command("prices", path, "--find", "veeam").returncode == 2


PART_ROWS = (
    "4720007;Microsoft;DC-16;Windows Server 2025 Datacenter 16 Core ROK;Neu;4590,00;12",
    "4720008;Microsoft;DC-24;Windows Server 2025 Datacenter 24 Core ROK;Neu;6900,00;12",
    "4720011;Microsoft;ST-16;Windows Server 2025 Standard 16 Core ROK;Neu;800,00;12",
    "4720009;APC;SRT8K;APC Smart-UPS SRT 8000VA RM 230V;Neu;5690,00;12",
    "4720010;APC;SRT1K5;APC Smart-UPS SRT 1500VA RM 230V;Neu;990,00;12",
)


def picked_as_part(catalogue, query, project):
    """Return the deal after a pick; None for an ordinary article."""
    hit = hits_of(catalogue, query)[0]
    project = project_with_hit_as_part(project, replace(SIZER, catalogue=catalogue), hit, DAY)
    if project is None:
        return None
    return Deal(project, replace(SIZER, catalogue=with_hit_as_part(catalogue, project, hit)))


def parts_under(deal, heading):
    return [
        (line.article.number, line.unit_net)
        for line in deal.design.bill
        if line.group == heading and line.article.number
    ]


@pytest.fixture
def with_part_rows(tmp_path):
    return catalogue_with(write_list(tmp_path, (*ARTICLES, *PART_ROWS)), on=DAY - timedelta(days=10))


@pytest.mark.parametrize("guests", [4, 80])
@pytest.mark.parametrize(("number", "unit_net"), [("DC-16", Decimal("5278.50")), ("DC-24", 7935), ("ST-16", 920)])
def test_the_picked_edition_is_sold_even_if_the_other_is_cheaper(with_part_rows, guests, number, unit_net):
    deal = picked_as_part(
        with_part_rows, number, deal_of(guests, workload__groups__0__software=["windows-server"]).project
    )
    assert parts_under(deal, "licences") == [(number, unit_net)]
    assert {line.price_date for line in deal.design.bill if line.group == "licences"} == {DAY - timedelta(days=10)}
    assert "per VM" not in str(licence_note(deal.design, str))
    assert find_hits(deal.sizer.catalogue, "", OfferTerms(), DAY).searched == 10


def test_the_picked_ups_is_sold_although_a_cheaper_one_suffices_or_another_was_sent(with_part_rows):
    small = picked_as_part(with_part_rows, "SRT1K5", deal_of(3).project)
    assert parts_under(small, "ups") == [("SRT1K5", Decimal("1138.50"))]
    for project in (small.project, small.send().project):
        large = picked_as_part(small.sizer.catalogue, "SRT8K", project)
        assert parts_under(large, "ups") == [("SRT8K", Decimal("6543.50"))]


def test_a_ups_that_is_too_small_is_refused(with_part_rows):
    with pytest.raises(InputFault, match="too small"):
        picked_as_part(with_part_rows, "SRT1K5", deal_of(400).project)


@pytest.mark.parametrize("query", ["DC-16", "fortigate"])
def test_a_licence_without_its_vms_is_an_ordinary_article(with_part_rows, query):
    assert picked_as_part(with_part_rows, query, deal_of(8).project) is None


def test_a_hit_says_how_it_is_billed(catalogue):
    assert str(hits_of(catalogue, "threat")[0].remark) == "billed per year"
