"""A quote costs its own net total, or the check says that it does not."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.prices.partner_files import read_quote
from tests.support.prices.server_quotes import write_csv
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.quotes.quote_comparison import check_total
from wizard.prices.quotes.supplier_quote import propose_roles, with_row_as_server
from wizard.prices.reading.server_quote import is_quote, open_quote

HEADINGS = ("Description", "Qty quoted", "Unit price", "Discount", "Amount")
PARTS = ("1x AMD EPYC 9355P 32C", "8x 64GB DDR5-5600 RDIMM", "4x 3.84TB NVMe SSD")
TEXT = "\n".join(("Rack server", *PARTS))
SERVER = (TEXT, 2, 5000, "", 10_000)


def blocks_of(tmp_path, *rows):
    """A pair stands for a label and its amount."""
    table = [HEADINGS, *((row[0], "", "", "", row[1]) if len(row) == 2 else row for row in rows)]
    return propose_roles(read_quote(write_csv(tmp_path / "quote.csv", table)), None, bundled_catalogue())


@pytest.mark.parametrize(
    ("rows", "prices"),
    [
        ([(TEXT, 2, 5000, "10 %", ""), ("Total", 9000)], [4500]),
        ([SERVER, ("Subtotal", 10_000), ("Deal registration", "(1,000.00)"), ("Net total", 9000)], [4500]),
        ([SERVER, ("Total", "", "", "", 10_000, "see note")], [5000]),
        ([(TEXT, 2, 5000, "", 9000), ("Total", 9000)], [4500]),
        ([SERVER, ("Freight", 200), ("Project discount", "(1,000.00)"), ("Total", 9200)], [4500, 200]),
        ([SERVER, ("Setup", 1, 500, "", 500), ("Rabatt 10 %", "50,00-"), ("Summe", 10_450)], [5000, 450]),
        ([SERVER, ("Subtotal", 10_000), ("Shipping", 200), ("VAT", 2040), ("Total", 12_240)], [5000, 200]),
        ([SERVER, ("Setup", 1, 500, "", "(500)"), ("Total", 10_000)], [5000]),
        ([SERVER, ("Setup", 1, 500, "", ""), ("Total", 10_000)], [5000]),
        ([SERVER, (f"Alternative: {TEXT}", 3, 4000, "", 12_000), ("Total", 10_000)], [5000]),
        ([SERVER, ("Total", 10_000), ("Options",), ("Setup", 1, 500, "", 500)], [5000]),
        ([SERVER, ("Total", 10_000), ("Options",), ("Setup", 1, 500, "", 500), ("Total with options", 10_500)], [5000]),
        ([SERVER, ("Net", 10_000), ("VAT", 2000), ("Total", 12_000), ("Deposit", 6000)], [5000]),
        ([(TEXT, 2, 5000, "", 12_000), ("Net", 10_000), ("VAT", 2000), ("Total", 12_000)], [5000]),
    ],
)
def test_discounts_freight_and_options(tmp_path, rows, prices):
    blocks = blocks_of(tmp_path, *rows)
    assert [block.server.quote.unit_net for block in blocks if block.role != "unused"] == prices
    assert check_total(blocks).is_met
    assert "tax_percent" not in {doubt.term for doubt in blocks[0].server.quote.doubts}


def test_the_net_total_is_the_gross_total_less_the_tax_at_every_rate(tmp_path):
    manuals = ("Printed manuals", 1, 1000, "", 1000)
    sums = [("Subtotal", 11_000), ("VAT 19 %", 1900), ("VAT 7 %", 70), ("Total", 12_970)]
    assert check_total(blocks_of(tmp_path, SERVER, manuals, *sums)).is_met


@pytest.mark.parametrize(
    ("rows", "words"),
    [
        ([("Subtotal", 10_000), ("Paketpreis 9.000,00 € zzgl. MwSt.",)], "net total is 9,000"),
        ([("Subtotal", 10_000), ("ALV 24 %", 2400), ("Total", 12_400)], "net total is 10,000"),
        ([], "No net total"),
        ([("Total", 10_000), ("Auf die Nettosumme erhalten Sie 4 % Partnerrabatt.",)], "4 % Partnerrabatt"),
        ([("Total", 10_000), ("Freight of 290.00 EUR is added on the invoice.",)], "Freight of 290.00"),
        ([("Carried forward", 10_000)], "No net total"),
        ([("Total incl. VAT", 10_000)], "No net total"),
        ([("Total", 10_000), ("All prices include 25 % VAT.",)], "No net total"),
        ([("Summe", 10_000), ("darin enthalten 25 % MwSt.", 2000)], "net total is 8,000"),
        ([("Total", 10_000), ("VAT 25 %", 2000), ("Net amount", 8000)], "net total is 8,000"),
        ([("Subtotal", 10_000), ("Net total", 9000), ("VAT", 1000), ("Total", 10_000)], "1,000.00 apart"),
        ([("Subtotal", 10_000), ("Your special price", 9000)], "apart"),
        ([("Subtotal", 10_000), ("Your special price: 9,000.00 EUR",)], "apart"),
    ],
)
def test_neither_a_gross_amount_nor_a_subtotal_confirms_the_rows(tmp_path, rows, words):
    check = check_total(blocks_of(tmp_path, SERVER, *rows))
    assert not check.is_met
    assert words in str(check.text)


@pytest.mark.parametrize(
    "rows",
    [
        [(f"{TEXT}\nYour price: 5,000 EUR", *SERVER[1:])],
        [(TEXT.replace("\n", ", "), *SERVER[1:])],
        [(f"Rack server\n{PARTS[0]}, 512GB DDR5-5600 RDIMM (8 x 64GB), {PARTS[2]}", *SERVER[1:])],
        [("Rack server", *SERVER[1:]), *((part,) for part in PARTS), ("Delivery in ten days",)],
        [(PARTS[0][3:], 2, 900), ("Rack server", 2, 100), (PARTS[1][3:], 16, 250), (PARTS[2][3:], 8, 500)],
    ],
    ids=["one cell", "running text", "commas", "notes", "basket"],
)
def test_contents(tmp_path, rows):
    (block,) = blocks_of(tmp_path, *rows, ("Total", 10_000))
    quote = block.server.quote
    assert (quote.name, quote.unit_net) == ("Rack server", 5000)
    assert tuple(f"{row.count}x {row.text}" for row in quote.contents) == PARTS


def test_a_configurators_form(tmp_path):
    rows = [("Category", "Selection"), *(("Part", line) for line in TEXT.splitlines()), ("Price", 5000), ("Qty", 2)]
    (quote,) = read_quote(write_csv(tmp_path / "form.csv", [*rows, ("Total", 10_000)]))
    assert (quote.count, quote.unit_net, quote.quote_net, len(quote.contents)) == (2, 5000, 10_000, 3)


def test_the_user_says_which_row_is_the_server(tmp_path):
    first, *others = blocks_of(tmp_path, ("Box", 2, 1000), ("Chip", 4, 500), ("Freight", 1, 90), ("Total", 4090))
    assert is_quote(open_quote(tmp_path / "quote.csv"))
    blocks = with_row_as_server([replace(first, role="nodes"), *others], 0, bundled_catalogue())
    assert [(block.role, block.server.quote.unit_net) for block in blocks] == [("nodes", 2000), ("item", 90)]
    assert check_total(blocks).is_met


def test_a_price_list_with_stock_and_a_described_server_is_imported(tmp_path):
    path = write_csv(tmp_path / "list.csv", [("SKU", "Description", "Qty", "Price"), ("S-1", TEXT, 7, 5000)])
    assert import_price_list(path, bundled_catalogue(), DAY).report.rows == 1


@pytest.mark.parametrize(
    ("line", "cards", "ports"),
    [
        ("2x 1 Gbit/s LAN onboard (RJ45)", 1, 2),
        ("2x 1 Gbit/s", 1, 2),
        ("4x 25GbE SFP28", 1, 4),
        ("2x 25GbE dual-port SFP28", 2, 2),
    ],
)
def test_a_count_before_a_bare_speed_counts_ports(tmp_path, line, cards, ports):
    (block,) = blocks_of(tmp_path, (f"{TEXT}\n{line}", *SERVER[1:]))
    content = block.server.quote.contents[-1]
    assert (content.count, block.server.parts[content.text].values["ports"]["count"]) == (cards, ports)


@pytest.mark.parametrize(
    ("rows", "roles"),
    [
        ([("Servicepaket 36 Monate Vor-Ort-Service NBD", 2, 500)], ["node_service"]),
        ([("Premier support", 1, 500), ("Training day", 2, 900), ("Proxmox support, 1 year", 2, 500)], ["item"] * 3),
        ([("Switch, 24x 25G SFP28", 2, 4000), ("3 years warranty", 2, 500)], ["switches", "item"]),
    ],
)
def test_only_a_service_for_each_server_goes_with_it(tmp_path, rows, roles):
    assert [block.role for block in blocks_of(tmp_path, SERVER, *rows)] == ["nodes", *roles]


@pytest.mark.parametrize(
    "rows",
    [
        [("Total incl. VAT", 10_000)],
        [("Total", 10_000), ("All prices include 25 % VAT.",)],
        [("Summe", 10_000), ("darin enthalten 25 % MwSt.", 2000)],
    ],
)
def test_prices_that_may_include_tax_are_marked(tmp_path, rows):
    assert "tax_percent" in {doubt.term for doubt in blocks_of(tmp_path, SERVER, *rows)[0].server.quote.doubts}
