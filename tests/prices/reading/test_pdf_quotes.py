"""A supplier's quote as a PDF: its layouts, and the files that are refused."""

from contextlib import suppress
from datetime import date

import pytest
from reportlab.pdfgen.canvas import Canvas

from tests.support.prices.partner_files import read_quote
from tests.support.prices.pdf_quotes import HEADINGS, PART_ROWS, PARTS, SERVER, damaged, sum_row, write_pdf
from wizard.inventory.file_drop import preview_drop
from wizard.model.values.faults import FileFault
from wizard.tables.files.limits import PDF_PAGES

SUMS = (sum_row("Summe netto", "60.000,00"), sum_row("19 % MwSt.", "11.400,00"), sum_row("Endbetrag", "71.400,00"))
PAGE = (HEADINGS, SERVER, *PART_ROWS, *SUMS)
CARRIED = sum_row("Übertrag", "60.000,00")
IN_ONE_CELL = ("1", "\n".join([SERVER[1], *(f"{count}x {text}" for count, text in PARTS)]), *SERVER[2:])
TERMS = [("Es gelten unsere Bedingungen, die Sie mit der Bestellung in der heutigen Fassung anerkennen.",)] * 9
LAYOUTS = {
    "figures in the middle": ([(*PAGE, *TERMS)], {"figures_at": 0.5}),
    "one cell, figures at its end": ([(HEADINGS, IN_ONE_CELL, *SUMS)], {"figures_at": 1}),
    "carried over": ([(*PAGE[:3], CARRIED), (HEADINGS, CARRIED, *PAGE[3:])], {}),
    "headings only once, turned": ([PAGE[:4], PAGE[4:]], {"is_turned": True}),
    "sums beside": ([PAGE[:-3]], {"beside": ["Net total: 60,000.00", "VAT: 11,400.00", "Total: 71,400.00"]}),
    "sums in a row": ([(*PAGE[:-3], *(("", "", *(row[n] for row in SUMS)) for n in (3, 4)))], {}),
}


@pytest.mark.slow
@pytest.mark.parametrize("layout", LAYOUTS)
def test_layout(tmp_path, layout):
    pages, options = LAYOUTS[layout]
    (quote,) = read_quote(write_pdf(tmp_path / "quote.pdf", pages, **options))
    assert (quote.name, quote.count, quote.unit_net, quote.quote_net) == ("Rack server 1U", 3, 20_000, 60_000)
    assert [(row.count, row.text) for row in quote.contents] == [(n, text.replace("\n", " ")) for n, text in PARTS]
    assert (quote.currency, quote.valid_until) == ("EUR", date(2027, 1, 31))


@pytest.mark.slow
def test_figures_in_the_middle_of_evenly_spaced_lines(tmp_path):
    rows = [("", "Rack server 1U, 1x AMD EPYC 9355P"), ("1", "32C, 8x 64GB DDR5 RDIMM, 4x", *SERVER[2:])]
    (quote,) = read_quote(write_pdf(tmp_path / "quote.pdf", [(HEADINGS, *rows, ("", "3.84TB NVMe SSD"), *SUMS)]))
    assert (quote.name, [row.count for row in quote.contents]) == ("Rack server 1U", [1, 8, 4])


def test_the_total_covers_a_second_table_that_is_not_read(tmp_path):
    services = [("", "Leistung", "Anzahl", "Preis", "Betrag"), ("", "Aufbau", "1", "900,00", "900,00")]
    page = (*PAGE[:-2], *services, sum_row("Gesamt netto", "60.900,00"))
    quote = read_quote(write_pdf(tmp_path / "quote.pdf", [page]))[0]
    assert quote.quote_net == 60_900
    assert any("not the one with these headings: Leistung, Anzahl" in str(note) for note in quote.notes)
    (single,) = read_quote(write_pdf(tmp_path / "single.pdf", [PAGE]))
    assert not any("longest table" in str(note) for note in single.notes)


@pytest.mark.parametrize(
    ("page", "count"), [((HEADINGS, SERVER[:3], *PART_ROWS), 3), ((("", IN_ONE_CELL[1]),), 0)], ids=["table", "text"]
)
def test_a_server_without_a_price_keeps_its_contents(tmp_path, page, count):
    (quote,) = read_quote(write_pdf(tmp_path / "quote.pdf", [page]))
    assert (quote.name, quote.count, quote.unit_net) == ("Rack server 1U", count, None)
    assert [(row.count, row.text) for row in quote.contents[-2:]] == list(PARTS[1:])


def test_a_dropped_pdf_of_a_supplier_is_no_project(tmp_path):
    assert preview_drop([write_pdf(tmp_path / "quote.pdf", [PAGE])], at_start=False).action == "prices"


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("pages", "options", "cause"),
    [
        ([PAGE], {"encrypt": "secret"}, "password-protected"),
        ([()], {}, "has no table"),
        ([()] * (PDF_PAGES + 1), {}, "more than 50 pages"),
    ],
)
def test_a_refusal_names_its_cause(tmp_path, pages, options, cause):
    with pytest.raises(FileFault, match=cause):
        read_quote(write_pdf(tmp_path / "quote.pdf", pages, **options))


def test_a_scan_is_refused(tmp_path):
    canvas = Canvas(str(tmp_path / "scan.pdf"))
    canvas.rect(10, 10, 500, 700, fill=1)
    canvas.save()
    with pytest.raises(FileFault, match="is a scan"):
        read_quote(tmp_path / "scan.pdf")


@pytest.mark.slow
def test_a_damaged_pdf_is_refused_or_has_no_wrong_cost_that_its_total_confirms(tmp_path):
    path = write_pdf(tmp_path / "quote.pdf", [PAGE], pageCompression=0)
    content = path.read_bytes()
    for seed in range(8):
        path.write_bytes(damaged(content, seed))
        with suppress(FileFault):
            quotes = read_quote(path)
            cost = sum((quote.unit_net or 0) * quote.count for quote in quotes)
            assert cost == 60_000 or cost != quotes[0].quote_net
