"""Each figure on page 1 of bill and offer is read from the PDF and found in the record that it comes from."""

import re
from fractions import Fraction

import pypdfium2
import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_pages
from tests.support.examples import EXAMPLES, FURTHER_PROJECTS, assess_example
from wizard.documents.pdf import pdf
from wizard.flow.offers import make_offer
from wizard.model.results.runway import first_limit, runway_label
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB, TIB

PATHS = {path.stem: path for path in (*EXAMPLES, *FURTHER_PROJECTS)}
UNITS = {"cores": 1, "memory": GIB, "storage": TIB}
NUMBER = r"([\d,.]+|–)"
CAPACITY_ROW = re.compile(rf"(?<!\S){NUMBER} {NUMBER} {NUMBER} (\d+) %")
AMOUNT = re.compile(r"(?<![\d,.])(?<!at )\d[\d,]*\.\d\d(?= [A-Z]{3})")


def offer_of(name):
    return make_offer(*assess_example(PATHS[name]), on=DAY)


def first_page(offer, edition):
    return pdf_pages(pdf(offer, ENGLISH, edition=edition))[0]


def recorded_rows(offer):
    """Yield today's, the required and the available amount, and the load, of each resource of each cluster."""
    for cluster in [site.design for site in offer.design.per_site] or [offer.design]:
        for table in sizing_tables(cluster, offer.assessment):
            for column in table.columns:
                steps = {step.key: step.value for step in column.steps}
                if "load" in steps:
                    amounts = [steps[key] / UNITS[column.resource] for key in ("today", "required", "available")]
                    yield (*amounts, steps["load"])
    for runway in offer.design.runway:
        if runway.resource == "backup":
            amounts = [Fraction(size, TIB) for size in (runway.today, runway.needed, runway.available)]
            yield (*amounts, Fraction(runway.needed, runway.available))


def is_rounded_from(printed, value):
    places = len(printed.partition(".")[2])
    return abs(Fraction(printed.replace(",", "")) - value) <= Fraction(1, 10**places)


def matches(printed, recorded):
    *amounts, load = recorded
    return all(map(is_rounded_from, printed, (*amounts, 100 * load)))


@pytest.mark.slow
@pytest.mark.parametrize("name", PATHS)
def test_bill_and_offer_print_the_capacity_of_the_sizing_table_and_the_totals_of_the_bill(name):
    offer = offer_of(name)
    offer_page = first_page(offer, "offer")
    bill_page = first_page(offer, "bill")
    printed = CAPACITY_ROW.findall(offer_page)
    recorded = list(recorded_rows(offer))
    assert len(printed) >= 2
    assert CAPACITY_ROW.findall(bill_page) == printed
    assert [row for row in printed if not any(matches(row, record) for record in recorded)] == []
    totals = {offer.once_net, offer.per_year_net, offer.total_net, offer.vat.gross}
    assert set(AMOUNT.findall(offer_page)) <= set(map(ENGLISH.money, totals))
    if offer.lines:
        assert f"{ENGLISH.money(offer.total_net)} {offer.assessment.currency} net over" in bill_page


def test_page_one_names_the_failure_of_a_whole_site():
    page = first_page(offer_of("stretch"), "bill")
    assert "With one site down" in page
    assert "server down" not in page


def test_page_one_names_what_runs_out_first():
    offer = offer_of("small-company-ha")
    first = first_limit(offer.design.runway)
    sentence = Text(
        "The capacity lasts until {day:month}. First to run out: {what}.", day=first.until, what=runway_label(first)
    )
    assert " ".join(sentence.render(ENGLISH).split()) in first_page(offer, "offer")


def test_the_bill_has_no_type_below_eight_points_and_is_mostly_set_in_nine():
    document = pypdfium2.PdfDocument(pdf(offer_of("two-nodes"), ENGLISH, edition="bill"))
    sizes = []
    for page in document:
        text = page.get_textpage()
        letters = (index for index, letter in enumerate(text.get_text_range()) if letter.isalnum())
        sizes += [pypdfium2.raw.FPDFText_GetFontSize(text, index) for index in letters]
    assert min(sizes) >= 8
    assert sum(size >= 9 for size in sizes) > len(sizes) / 2
