"""What an option or alternative is said to change is what the total changes by when it is taken."""

from dataclasses import replace
from decimal import Decimal

from hypothesis import given, settings

from tests.documents import bills, sample
from tests.examples import examples
from wizard.documents.blocks import Table
from wizard.documents.formatting import Formatter
from wizard.documents.offer.cover import glance_chapter
from wizard.documents.offer.source import DocumentSource
from wizard.flow.offer import positions
from wizard.flow.offers import make_offer
from wizard.model.commercial import OfferTerms
from wizard.model.offer import Offer, OfferLine
from wizard.model.text import ENGLISH

D = Decimal
ASSESSED = sample.assessment(replace(sample.design(2), bill=()))


def taken(terms: OfferTerms, line: OfferLine, **base: object) -> OfferTerms:
    """Return the terms with an option or alternative taken, and something else said of its base."""
    own = [
        one.model_copy(
            update={"kind": "normal"} if one.id == line.key else base if one.id == _base(terms, line) else {}
        )
        for one in terms.positions
    ]
    return terms.model_copy(update={"positions": tuple(own)})


def _base(terms: OfferTerms, line: OfferLine) -> str | None:
    return next((one.base for one in terms.positions if one.id == line.key and one.kind == "alternative"), None)


def line(offer: Offer, key: str) -> OfferLine:
    return next(one for one in offer.lines if one.key == key)


@settings(max_examples=examples(60), deadline=None)
@given(lines=bills.sized_lines(), said=bills.terms())
def test_the_difference_is_that_of_two_offers(lines, said) -> None:
    offer = bills.offered(lines, said)
    for one in offer.lines:
        if one.difference_net is None or one.key == _base(said, one):
            continue
        with_it = bills.offered(lines, taken(said, one, kind="text"))
        without = offer
        if one.kind == "alternative" and not line(offer, "own-0").counted:
            without = bills.offered(lines, taken(said, replace(one, key="own-0")))
        assert one.difference_net == with_it.total_net - without.total_net
    every = tuple(
        one.model_copy(update={"kind": "normal"}) if one.kind == "optional" else one for one in said.positions
    )
    everything = bills.offered(lines, said.model_copy(update={"positions": every}))
    assert offer.with_options_net == everything.total_net


def test_discounts_on_heading_and_offer_are_in_it() -> None:
    """Half a training day of 1,240.00: 620.00, less 10 % 558.00, less 2.5 % 544.05. Instead of five days two:
    3,720.00 less, which is 3,627.00 after the discount on the offer."""
    project = positions.change_terms(sample.project(), discount_percent=D("2.5"))
    project = positions.change_group(project, "training", discount_percent=D(10))
    project = positions.add_position(project, "Installation", unit="day", quantity=D(5), unit_net=D("1240.00"))
    project = positions.add_position(
        project, "Remote", kind="alternative", base="own-1", quantity=D(2), unit_net=D("1240.00")
    )
    project = positions.add_position(
        project, "Training", group="training", kind="optional", quantity=D("0.5"), unit_net=D("1240.00")
    )
    project = positions.add_position(
        project, "Watch", group="support", kind="optional", per="year", unit_net=D("100.00")
    )
    offer = make_offer(project, ASSESSED, on=sample.DAY)
    assert line(offer, "own-2").difference_net == D("-3627.00")
    assert line(offer, "own-3").difference_net == D("544.05")
    assert line(offer, "own-4").difference_net == offer.years * D("97.50")
    assert (offer.optional_once_net, offer.optional_per_year_net) == (D("544.05"), D("97.50"))


def test_a_heading_of_options_is_not_free_of_charge() -> None:
    project = positions.add_position(sample.project(), "Training", group="training", kind="optional", unit_net=D(620))
    offer = make_offer(project, ASSESSED, on=sample.DAY)
    source = DocumentSource(offer, Formatter(ENGLISH, offer.currency), lambda text, size, weight: 0.0)
    table = next(block for block in glance_chapter(source) if isinstance(block, Table))
    row = next(row.cells for row in table.rows if "Training" in str(row.cells[1]))
    assert row[3:] == ("optional", "")


def test_the_parts_of_the_picture_add_up_to_the_total() -> None:
    project = positions.change_terms(sample.project(), discount_percent=D("2.5"))
    project = positions.add_position(project, "Work", unit_net=D("333.33"))
    project = positions.add_position(project, "Watch", group="support", per="year", unit_net=D("77.77"))
    offer = make_offer(project, ASSESSED, on=sample.DAY)
    assert sum(offer.shared("once").values()) + offer.years * sum(offer.shared("year").values()) == offer.total_net
