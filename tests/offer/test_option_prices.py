"""The stated price difference of an option or alternative equals its effect on the total when taken."""

from dataclasses import replace
from decimal import Decimal

import pytest
from hypothesis import given, settings

from tests.support.documents import bills, sample
from tests.support.property_runs import example_count
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.sales.offer import Offer, OfferLine
from wizard.offer.items import position_edits

D = Decimal
ASSESSMENT = sample.assessment(replace(sample.design(2), bill=()))


def with_option_taken(terms: OfferTerms, line: OfferLine, **base_changes: object) -> OfferTerms:
    """Return the terms with an option or alternative taken and ``base_changes`` applied to its base."""
    updated = [
        position.model_copy(
            update={"kind": "normal"}
            if position.id == line.key
            else base_changes
            if position.id == _base_key(terms, line)
            else {}
        )
        for position in terms.positions
    ]
    return terms.model_copy(update={"positions": tuple(updated)})


def _base_key(terms: OfferTerms, line: OfferLine) -> str | None:
    return next(
        (position.base for position in terms.positions if position.id == line.key and position.kind == "alternative"),
        None,
    )


def line_by_key(offer: Offer, key: str) -> OfferLine:
    return next(line for line in offer.lines if line.key == key)


@pytest.mark.slow
@settings(max_examples=example_count(60), deadline=None)
@given(lines=bills.sized_lines(), said=bills.offer_terms())
def test_stated_difference_equals_the_difference_of_two_offers(lines, said) -> None:
    offer = bills.offer_from_bill(lines, said)
    for line in offer.lines:
        if line.difference_net is None or line.key == _base_key(said, line):
            continue
        with_option = bills.offer_from_bill(lines, with_option_taken(said, line, kind="text"))
        without_option = offer
        if line.kind == "alternative" and not line_by_key(offer, "own-0").counted:
            without_option = bills.offer_from_bill(lines, with_option_taken(said, replace(line, key="own-0")))
        assert line.difference_net == with_option.total_net - without_option.total_net
    all_taken = tuple(
        position.model_copy(update={"kind": "normal"}) if position.kind == "optional" else position
        for position in said.positions
    )
    with_all_options = bills.offer_from_bill(lines, said.model_copy(update={"positions": all_taken}))
    assert offer.with_options_net == with_all_options.total_net


def test_difference_includes_group_and_overall_discounts() -> None:
    """Half a training day at 1,240.00 is 620.00; less 10 % is 558.00; less 2.5 % is 544.05.

    Two days instead of five save 3,720.00, or 3,627.00 after the overall discount.
    """
    project = position_edits.change_terms(sample.project(), discount_percent=D("2.5"))
    project = position_edits.change_group(project, "training", discount_percent=D(10))
    project = position_edits.add_position(project, "Installation", unit="day", quantity=D(5), unit_net=D("1240.00"))
    project = position_edits.add_position(
        project, "Remote", kind="alternative", base="own-1", quantity=D(2), unit_net=D("1240.00")
    )
    project = position_edits.add_position(
        project, "Training", group="training", kind="optional", quantity=D("0.5"), unit_net=D("1240.00")
    )
    project = position_edits.add_position(
        project, "Watch", group="support", kind="optional", per="year", unit_net=D("100.00")
    )
    offer = make_offer(project, ASSESSMENT, on=sample.DAY)
    assert line_by_key(offer, "own-2").difference_net == D("-3627.00")
    assert line_by_key(offer, "own-3").difference_net == D("544.05")
    assert line_by_key(offer, "own-4").difference_net == offer.years * D("97.50")
    assert (offer.optional_once_net, offer.optional_per_year_net) == (D("544.05"), D("97.50"))


def test_chart_shares_add_up_to_the_total() -> None:
    project = position_edits.change_terms(sample.project(), discount_percent=D("2.5"))
    project = position_edits.add_position(project, "Work", unit_net=D("333.33"))
    project = position_edits.add_position(project, "Watch", group="support", per="year", unit_net=D("77.77"))
    offer = make_offer(project, ASSESSMENT, on=sample.DAY)
    assert sum(offer.shared("once").values()) + offer.years * sum(offer.shared("year").values()) == offer.total_net
