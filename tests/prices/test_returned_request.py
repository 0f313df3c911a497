"""Our request comes back with the supplier's prices."""

import csv
import io
from dataclasses import astuple
from datetime import timedelta
from decimal import Decimal

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, machines
from tests.support.offers.secrets import extract_all_texts
from tests.support.offers.sent_examples import RELEASES
from tests.support.prices.returned_requests import SupplierFile
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import all_rows, enter_in_row, grid_rows
from wizard.offer.items.position_edits import add_position, change_position
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.prices.reading.server_quote import open_quote
from wizard.prices.requests.request_outcome import CostSteps, RequestPricer
from wizard.prices.requests.request_review import review_request
from wizard.prices.requests.returned_request import read_answer

LAST_DAY = DAY + timedelta(days=5)


def returned_table(deal, folder, kind="csv", code="en", *, per_server=False, unit="", stored=None):
    """Return the request with a price of 100 for each part or 9,000 for each server, and what that adds up to."""
    order = Order(kinds=(kind,), edition="request")
    (content,) = order_contents(make_offer(deal.project, deal.assessment, on=DAY), language(code), order).values()
    content = stored or content
    path = folder / f"returned.{kind}"
    if kind == "xlsx":
        rows = list(openpyxl.load_workbook(io.BytesIO(content), data_only=True).active.values)[3:]
    else:
        delimiter = ";" if code == "de" else ","
        head, *rows = csv.reader(io.StringIO(content.decode("utf-8-sig")), delimiter=delimiter)
    rows = [row for row in rows if row[8]]
    prices = [100] * len(rows)
    if per_server:
        prices = [(9000 if row[2].startswith("Server") else None) if row[7] else 100 for row in rows]
    if kind == "xlsx":
        book = openpyxl.load_workbook(io.BytesIO(content), data_only=True)
        for number, price in enumerate(prices, start=4):
            assert not book.active.cell(number, 12, price).protection.locked
        book.save(path)
    else:
        with path.open("w", encoding="utf-8", newline="") as file:
            writer = csv.writer(file, delimiter=delimiter)
            writer.writerow([*head, "Preis" if code == "de" else "Unit price"])
            writer.writerows([*row, price and f"{price}{unit}"] for row, price in zip(rows, prices, strict=True))
            writer.writerow(["", "", "Freight", *[""] * 5, 1, *[""] * len(head[9:]), 250])
    freight = 250 if kind == "csv" else 0
    return open_quote(path), freight + sum(int(row[8]) * (price or 0) for row, price in zip(rows, prices, strict=True))


def internal_offer(project):
    return Deal(project).offer


def use(deal, table, **choices):
    """Use the prices, check what must hold for every file, and return the rows and the steps to the cost."""
    answer = read_answer(deal.project, deal.offer, table)
    pricer = RequestPricer(answer, deal.assessment, internal_offer, SIZER.catalogue, DAY)
    outcome = pricer.outcome(answer.first_choices._replace(**choices))
    review = review_request(answer, outcome.offer, ENGLISH)
    hardware = machines(deal.hardware)
    assert machines(deal.apply(outcome.project).hardware) == hardware
    assert deal.total == outcome.offer.total_net
    assert sum(astuple(outcome.steps)) == deal.offer.costing.cost_net
    for rows in (review.blocks, review.items):
        assert sum(row.amount or 0 for row in (*rows, *review.added, *review.unmatched)) == outcome.steps.supplier_sum
    return review, outcome.steps


def enter_for_nodes(deal, field, amount):
    rows = grid_rows(deal.offer)
    return deal.apply(enter_in_row(deal.project, rows[0], rows, field, Decimal(amount), DAY))


def warnings_of(row):
    return " ".join(map(str, row.warnings))


def own_items(deal):
    return [(item.text, item.purchase_net) for item in deal.project.offer.positions]


@pytest.mark.sweep
@pytest.mark.parametrize("example", ["small-company-ha", "two-sites", "fleet"])
@pytest.mark.parametrize(
    ("kind", "code", "per_server"),
    [("csv", "en", False), ("csv", "de", True), ("xlsx", "de", False), ("xlsx", "en", True)],
)
def test_the_costs_add_up_to_the_suppliers_total(tmp_path, example, kind, code, per_server):
    deal = Deal(read_project(f"templates/examples/{example}.json"))
    table, total = returned_table(deal, tmp_path, kind, code, per_server=per_server)
    review, steps = use(deal, table)
    assert sum(line.cost_net or 0 for line in deal.offer.costing.lines) == total
    assert steps == CostSteps(supplier_sum=deal.offer.costing.cost_net)
    assert [row.title for row in review.added] == (["1 × Freight"] if kind == "csv" else [])


@pytest.mark.sweep
@pytest.mark.thinned
@pytest.mark.parametrize("per_server", [False, True])
@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/requests/*")), ids=lambda path: path.name)
def test_the_request_of_an_earlier_release_loads_completely(tmp_path, path, per_server):
    example, _, code = path.stem.rpartition("-")
    deal = Deal(read_project(path.parents[1] / f"requested-{example}.rackwright"))
    table, total = returned_table(
        deal, tmp_path, path.suffix[1:], code, per_server=per_server, stored=path.read_bytes()
    )
    use(deal, table)
    assert sum(line.cost_net or 0 for line in deal.offer.costing.lines) == total


def test_a_servers_price_holds_for_more_of_them_but_not_for_other_contents(tmp_path):
    table, _ = returned_table(deal_of(100), tmp_path, per_server=True)
    more = deal_of(100).plus("nodes_per_site")
    review, steps = use(more, table)
    assert steps.other_quantities >= 9000
    assert warnings_of(review.blocks[0]).count("Quoted for") == 1
    assert grid_rows(more.offer)[0].cost == 9000
    other = deal_of(100).plus("memory_per_node")
    review, steps = use(other, table)
    assert all(item.lacks_price for item in review.blocks[0].items)
    (server,) = review.unmatched
    assert (server.unit_net, server.amount) == (9000, -steps.not_offered)
    assert {row.cost for row in all_rows(grid_rows(other.offer)[:1])} == {None}


def test_another_currency_is_refused(tmp_path):
    deal = deal_of(30)
    with pytest.raises(InputFault, match="net and in EUR"):
        use(deal, returned_table(deal, tmp_path, unit=" USD")[0])


@pytest.mark.parametrize("currency", ["EUR", "CHF"])
def test_the_price_column_names_the_currency_and_reads_back_only_with_that_one(tmp_path, currency):
    deal = deal_of(30)
    if currency != "EUR":
        deal.terms(currency={"code": currency, "rate": "0.95", "date": DAY})
    file = SupplierFile(deal.offer, tmp_path)
    assert file.headings[-2:] == [f"Unit price ({currency})", "Valid until"]
    assert returned_table(deal, tmp_path, "xlsx", "de")[0].headings[-2:] == (f"Einzelpreis ({currency})", "Gültig bis")
    review, _ = use(deal, file.table())
    assert {item.unit_net for item in review.items} == {100}
    file.headings[-2] = "Unit price (USD)"
    with pytest.raises(InputFault, match=f"net and in {currency}"):
        use(deal, file.table())


@pytest.mark.parametrize(
    ("title", "remark", "reason"),
    [
        ("All prices in USD", "", "in USD, according to the text “All prices in USD”"),
        ("", "USD", "in USD"),
        ("All prices include VAT", "", "may include tax"),
        ("", "incl. 19 % VAT", "may include tax"),
    ],
)
def test_our_heading_does_not_win_over_the_suppliers_words(tmp_path, title, remark, reason):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path).titled(title).change("Memory", remark=remark)
    with pytest.raises(InputFault, match=reason):
        read_answer(deal.project, deal.offer, file.table())


def filled_workbook(deal, folder, code, number_format="0.00", last_day=None):
    path = folder / returned_table(deal, folder, "xlsx", code)[0].file
    book = openpyxl.load_workbook(path)
    book.active["L4"].number_format = number_format
    book.active["M4"] = last_day
    book.save(path)
    return open_quote(path)


def test_our_heading_does_not_win_over_the_number_format(tmp_path):
    deal = deal_of(30)
    with pytest.raises(InputFault, match="in GBP, according to the number format"):
        read_answer(deal.project, deal.offer, filled_workbook(deal, tmp_path, "en", "[$£-809]#,##0.00"))


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("last_day", [None, LAST_DAY])
def test_our_workbook_takes_the_last_day_and_has_no_remark_of_its_own(tmp_path, code, last_day):
    deal = deal_of(30)
    answer = read_answer(deal.project, deal.offer, filled_workbook(deal, tmp_path, code, last_day=last_day))
    assert (answer.first_choices.valid_until, answer.request.remarks) == (last_day, [])


@pytest.mark.parametrize(
    ("cells", "last_day", "warning"),
    [
        ({"valid_until": LAST_DAY.strftime("%d %B %Y")}, LAST_DAY, ""),
        ({"valid_until": "5 days"}, LAST_DAY, ""),
        ({"remark": "daily price, follows the USD rate, valid for 5 days"}, LAST_DAY, ""),
        ({"valid_until": "2099-01-01", "remark": "valid for 5 days"}, LAST_DAY, "several last days"),
        ({"valid_until": "while stocks last"}, None, "while stocks last"),
    ],
)
def test_the_review_proposes_the_earliest_last_day(tmp_path, cells, last_day, warning):
    deal = deal_of(30)
    answer = read_answer(deal.project, deal.offer, SupplierFile(deal.offer, tmp_path).change("Memory", **cells).table())
    assert answer.first_choices.valid_until == last_day
    warnings = warnings_of(review_request(answer, deal.offer, ENGLISH))
    warnings += " ".join(line.text for line in answer.request.stated.lines)
    assert warning in warnings
    assert bool(warning) == bool(warnings)


def dated_file(deal, folder, last_day, remark="", *, per_server=False):
    file = SupplierFile(deal.offer, folder).change("Memory", valid_until=last_day, remark=remark).add("Freight", 1, 280)
    return file.with_one_price_per_server(9000) if per_server else file


def last_days(deal):
    return {line.price_valid_until for line in deal.offer.lines if line.price_entered or line.own} - {None}


def expiry_blockers(deal):
    return [remark for remark in deal.offer.remarks if remark.level == "blocker" and "expired" in str(remark.text)]


@pytest.mark.sweep
@pytest.mark.parametrize("per_server", [True, False])
def test_the_last_day_limits_the_offer_until_a_file_without_one_replaces_it(tmp_path, per_server):
    deal = deal_of(30).terms(mode="binding", margin_percent=15)
    usual_end = deal.offer.valid_until
    dated, undated = (
        dated_file(deal, tmp_path, day, day and "only today", per_server=per_server) for day in (LAST_DAY, "")
    )
    use(deal, dated.table())
    node = grid_rows(deal.offer)[0].line
    freight = next(line for line in deal.offer.lines if line.own)
    assert deal.offer.valid_until == node.price_valid_until == freight.price_valid_until == LAST_DAY
    assert node.is_whole_server == per_server
    assert [edit.supplier_remark for edit in deal.project.offer.edits if edit.supplier_remark] == ["only today"]
    use(deal, undated.table())
    assert (deal.offer.valid_until, last_days(deal)) == (usual_end, set())
    assert "supplier_remark" not in deal.project.model_dump_json()


@pytest.mark.sweep
@pytest.mark.parametrize("per_server", [True, False])
def test_a_passed_day_blocks_a_binding_offer_until_the_cost_is_entered_again(tmp_path, per_server):
    deal = deal_of(30).terms(mode="binding", margin_percent=15)
    use(deal, dated_file(deal, tmp_path, DAY - timedelta(days=1), per_server=per_server).table())
    assert grid_rows(deal.offer)[0].line.price_stale
    assert expiry_blockers(deal)
    enter_for_nodes(deal, "purchase_net", 9500)
    assert grid_rows(deal.offer)[0].line.price_valid_until is None


@pytest.mark.slow
def test_a_server_with_a_selling_price_ends_with_the_costs_of_its_parts(tmp_path):
    deal = deal_of(30).terms(margin_percent=15)
    enter_for_nodes(deal, "unit_net", 24_000)
    use(deal, dated_file(deal, tmp_path, LAST_DAY).change("Server", price="on request").table())
    assert grid_rows(deal.offer)[0].line.price_valid_until == LAST_DAY


@pytest.mark.slow
def test_a_servers_cost_that_stays_keeps_its_last_day(tmp_path):
    deal = deal_of(30).terms(margin_percent=15)
    by_server = dated_file(deal, tmp_path, LAST_DAY, per_server=True)
    incomplete = dated_file(deal, tmp_path, "").change("Processor", price="on request")
    use(deal, by_server.table())
    use(deal, incomplete.table())
    node = grid_rows(deal.offer)[0]
    assert (node.cost, node.line.price_valid_until) == (9000, LAST_DAY)


@pytest.mark.slow
def test_a_later_file_leaves_the_sent_revision_alone(tmp_path):
    deal = deal_of(30).terms(margin_percent=15)
    use(deal, dated_file(deal, tmp_path, LAST_DAY).table())
    (sent,) = deal.send().project.revisions
    use(deal, dated_file(deal, tmp_path, "", per_server=True).table())
    assert deal.project.revisions == (sent,)
    assert sent.valid_until == LAST_DAY


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["pdf", "xlsx", "csv", "json"])
def test_the_suppliers_remarks_are_in_no_customer_file(tmp_path, kind):
    deal = deal_of(30).terms(margin_percent=15)
    use(deal, dated_file(deal, tmp_path, LAST_DAY, "zebra rebate").titled("Ask Quagga first").table())
    assert {position.supplier_remark for position in deal.project.offer.positions} == {"Ask Quagga first"}
    offer = make_offer(deal.send().project, deal.assessment, on=DAY)
    contents = order_contents(offer, ENGLISH, Order(kinds=(kind,)))
    for text in (repr(offer.project.offer), *(repr(extract_all_texts(*file)) for file in contents.items())):
        assert "zebra" not in text
        assert "Quagga" not in text


def test_a_request_without_prices_is_refused(tmp_path):
    deal = deal_of(30)
    with pytest.raises(InputFault, match="no price"):
        use(deal, SupplierFile(deal.offer, tmp_path, price="").table())


def test_an_added_row_leaves_the_sellers_item_alone_and_loading_twice_adds_nothing(tmp_path):
    deal = deal_of(30)
    table = SupplierFile(deal.offer, tmp_path).add("Freight", 1, 280).add("Freight", 2, 40).table()
    deal.apply(add_position(deal.project, "Freight", group="other", purchase_net=70, price_source="returned.csv"))
    review, steps = use(deal, table)
    assert own_items(deal) == [("Freight", 70), ("Freight", 280), ("Freight", 40)]
    assert "already has an item" in warnings_of(review.added[0])
    assert steps.other_costs == 70
    once = deal.project
    use(deal, table)
    assert deal.project == once
    _, steps = use(deal, table, offered=frozenset())
    assert own_items(deal) == [("Freight", 70)]
    assert steps.not_offered == -360


def test_a_later_answer_replaces_the_earlier_items_but_keeps_their_text_and_selling_price(tmp_path):
    deal = deal_of(30)
    requested = deal.offer
    use(deal, SupplierFile(requested, tmp_path).add("Warranty", 4, 600).add("Freight", 1, 280).table())
    deal.apply(change_position(deal.project, deal.offer.lines[-1], text="Delivery", unit_net=500))
    review, _ = use(deal, SupplierFile(requested, tmp_path).add("Freight", 1, 300).table())
    assert own_items(deal) == [("Delivery", 300)]
    assert deal.offer.lines[-1].net == 500
    (warranty,) = review.leaving
    assert "2,400.00" in str(warranty.quoted)


@pytest.mark.parametrize("part", ["Cable", "Memory"])
def test_an_answer_for_other_parts_leaves_the_items_that_came_with_the_nodes(tmp_path, part):
    deal = deal_of(30)
    use(deal, SupplierFile(deal.offer, tmp_path).add("Freight", 1, 280).table())
    use(deal, SupplierFile(deal.offer, tmp_path, price="").change(part, price=9).add("Freight", 1, 15).table())
    assert own_items(deal) == [("Freight", 280), ("Freight", 15)]


def test_options_and_other_parts_are_shown_but_not_offered(tmp_path):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path).change("Processor", model="Another model")
    review, steps = use(deal, file.add("Optional: spare fan", 2, 45).add("Freight", 1, "on request").table())
    assert own_items(deal) == []
    assert [(row.amount, row.lacks_price) for row in review.added] == [(90, False), (None, True)]
    assert steps.not_offered == -90 - 3 * 100


def test_a_row_that_sums_every_column_is_no_item(tmp_path):
    deal = deal_of(30)
    _, one_year = returned_table(deal, tmp_path, "xlsx")
    file = SupplierFile(deal.offer, tmp_path).add("", 85, one_year, position="Total", servers=30, per_server=33)
    review, _ = use(deal, file.table())
    assert own_items(deal) == []
    assert "for one year only" in warnings_of(review)


def test_a_fixed_discount_counts_once_and_is_no_item(tmp_path):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path)
    _, full = use(deal, file.table())
    review, reduced = use(deal, file.add("Project discount", 1, -1000).table())
    assert round(full.supplier_sum - reduced.supplier_sum) == 1000  # Each unit price is rounded to a cent.
    assert "discount of 1,000" in warnings_of(review)
    assert own_items(deal) == []


def test_remarks_and_a_wrong_total_are_shown(tmp_path):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path).change("Memory", remark="price holds for 7 days")
    table = file.add("Total", "", 99_999).add("All parts ship in May", "", "").table()
    (line,) = read_answer(deal.project, deal.offer, table).request.stated.lines
    review, _ = use(deal, table)
    assert "price holds for 7 days" in warnings_of(review.blocks[0])
    assert "ship in May" in line.text
    assert "99,999.00" in warnings_of(review)
    assert own_items(deal) == []


@pytest.mark.parametrize(("words", "is_included"), [("on request", False), ("included", True)])
def test_only_words_that_say_so_include_a_part_in_the_servers_price(tmp_path, words, is_included):
    deal = deal_of(30)
    review, _ = use(deal, SupplierFile(deal.offer, tmp_path).change("Memory", price=words).table())
    assert grid_rows(deal.offer)[0].line.is_whole_server is is_included
    assert review.blocks[0].starts_open is not is_included
    assert review.blocks[0].so_far.is_example


def test_included_parts_beside_an_open_one_and_a_price_in_the_wrong_column_are_marked(tmp_path):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path).change("Memory", price="on request").change("Processor", price="incl.")
    review, _ = use(deal, file.change("Cable", price="", remark="17.50").table())
    assert "charged on top" in warnings_of(review.blocks[0])
    assert "17.50" in warnings_of(next(row for row in review.blocks if row.title == "Network"))


def test_prices_for_only_some_parts_leave_the_cost_of_a_whole_server(tmp_path):
    deal = enter_for_nodes(deal_of(30), "purchase_net", 17_400)
    review, steps = use(deal, SupplierFile(deal.offer, tmp_path).change("Processor", price="on request").table())
    assert grid_rows(deal.offer)[0].cost == 17_400
    assert steps == CostSteps(steps.supplier_sum, unused_part_prices=-review.blocks[0].amount, other_costs=3 * 17_400)
    assert "whole server stays" in warnings_of(review.blocks[0])


@pytest.mark.sweep
@pytest.mark.parametrize(("cost", "words"), [(4499, "twice"), (4500, ""), (18_000, ""), (18_001, "half")])
def test_a_server_far_from_its_cost_so_far_is_marked(tmp_path, cost, words):
    deal = enter_for_nodes(deal_of(30), "purchase_net", cost)
    review, _ = use(deal, returned_table(deal, tmp_path, per_server=True)[0])
    assert words in warnings_of(review.blocks[0])
    assert bool(review.blocks[0].warnings) == bool(words)


def test_a_typed_selling_price_stays_and_its_row_says_so(tmp_path):
    deal = enter_for_nodes(deal_of(30), "unit_net", 24_000)
    review, _ = use(deal, SupplierFile(deal.offer, tmp_path).table(), margin_percent=Decimal(18))
    assert grid_rows(deal.offer)[0].price == 24_000
    assert "24,000.00 stays" in str(review.blocks[0].quoted)


def test_another_quantity_has_its_own_step_to_the_cost(tmp_path):
    deal = deal_of(30)
    review, steps = use(deal, SupplierFile(deal.offer, tmp_path).change("Boot", per_server=3, quantity=9).table())
    assert steps == CostSteps(steps.supplier_sum, other_quantities=-300)
    assert "quoted for 3 per server" in warnings_of(review.blocks[0])


def test_the_pieces_of_a_lump_sum_count_as_another_quantity(tmp_path):
    deal = deal_of(30)
    cables = next(line for line in deal.offer.lines if line.group == "network" and line.quantity > 1)
    deal.apply(change_position(deal.project, cables, kind="lump-sum"))
    _, steps = use(deal, SupplierFile(deal.offer, tmp_path).table())
    assert steps == CostSteps(steps.supplier_sum, other_quantities=100 * (cables.quantity - 1))


@pytest.mark.sweep
@pytest.mark.parametrize("has_server_cost", [False, True])
def test_the_higher_price_of_two_sites_has_its_own_step_to_the_cost(tmp_path, has_server_cost):
    deal = Deal(read_project("templates/examples/two-sites.json"))
    if has_server_cost:
        enter_for_nodes(deal, "purchase_net", 2000)
    review, steps = use(deal, SupplierFile(deal.offer, tmp_path).change("Server", price=60).table())
    assert steps == CostSteps(steps.supplier_sum, highest_prices=40 * grid_rows(deal.offer)[0].quantity)
    assert "highest" in warnings_of(review.blocks[0])


@pytest.mark.slow
def test_no_cost_or_source_reaches_the_customers_files(tmp_path):
    deal = deal_of(30)
    file = SupplierFile(deal.offer, tmp_path).change("Memory", price="731.19", remark="secret rebate")
    use(deal, file.add("Freight", 1, "283.17").table(), margin_percent=Decimal(18))
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    for name, content in order_contents(offer, ENGLISH, Order(kinds=("pdf", "xlsx", "csv", "json"))).items():
        text = " ".join(extract_all_texts(name, content))
        assert "Freight" in text
        for secret in ("731.19", "283.17", "secret rebate", "returned.csv"):
            assert secret not in text
