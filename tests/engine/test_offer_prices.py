"""Sizing uses selling prices, and its results never reveal purchase prices."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from tests.support.prices.purchases import with_purchase_prices
from wizard.engine.assess import assess
from wizard.engine.search import contenders
from wizard.model.parts.topology import Topology
from wizard.model.values.money import to_cents

D = Decimal


def project_with_offer(**offer):
    return make_project(workload={"groups": [group(count=40)], "years": 3}, backup={"wanted": True}, offer=offer)


def ranks_and_prices(assessment):
    return [
        (judged.id, judged.rank, judged.design and judged.design.price, str(judged.ranking))
        for judged in assessment.topologies
    ]


def test_every_total_uses_selling_prices(catalogue, rules):
    cheap = with_purchase_prices(catalogue, 5)
    plain, sold = (assess(project_with_offer(**offer), cheap, rules, DAY) for offer in ({}, {"margin_percent": "20"}))
    for before, after in zip(plain.topologies, sold.topologies, strict=True):
        if before.design is None:
            continue
        lines = after.design.bill
        expected = [
            one.unit_net if one.is_estimate else to_cents(one.unit_net * 100 / 80) for one in before.design.bill
        ]
        assert [line.unit_net for line in lines] == expected
        once = sum(line.quantity * line.unit_net for line in lines if line.per == "once")
        year = sum(line.quantity * line.unit_net for line in lines if line.per == "year")
        assert after.design.price.total_net == once + 3 * year
        calculations = {calculation.key: calculation for calculation in after.design.calculations}
        assert calculations["price.once_net"].inputs["lines"] == [line.net for line in lines if line.per == "once"]
        assert calculations["price.total_net"].result == after.design.price.total_net
    assert plain.best.design.bill[0].at_cost
    assert not sold.best.design.bill[0].at_cost


@pytest.mark.slow
def test_equal_selling_prices_give_the_same_sizing(catalogue, rules):
    """A 25 % markup on 80, a 20 % margin on 80 and a 150 % markup on 40 all sell for 100."""
    assessments = [
        assess(project_with_offer(**offer), with_purchase_prices(catalogue, tenths), rules, DAY)
        for tenths, offer in (
            (8, {"markup_percent": "25"}),
            (8, {"margin_percent": "20"}),
            (4, {"markup_percent": "150"}),
            (8, {"groups": [{"group": name, "markup_percent": "25"} for name in HEADINGS]}),
            (4, {"groups": [{"group": name, "markup_percent": "150"} for name in HEADINGS]}),
        )
    ]
    assert all(ranks_and_prices(assessment) == ranks_and_prices(assessments[0]) for assessment in assessments)
    assert {assessment.fingerprint for assessment in assessments} == {assessments[0].fingerprint}


HEADINGS = ("nodes", "network", "quorum", "backup", "subscriptions")


def test_a_part_under_two_headings_has_the_price_of_each(catalogue, rules):
    offer = {"markup_percent": "10", "groups": [{"group": "backup", "markup_percent": "50"}]}
    bill = assess(project_with_offer(**offer), with_purchase_prices(catalogue, 5), rules, DAY).best.design.bill
    factors = {line.group: line.unit_net / line.purchase_net for line in bill if not line.is_estimate}
    assert factors["backup"].quantize(D("0.01")) == D("1.50")
    assert factors["nodes"].quantize(D("0.01")) == D("1.10")


def test_changing_the_margin_does_not_repeat_the_search(catalogue, rules, monkeypatch):
    searched = []
    search = contenders._size_contenders
    monkeypatch.setattr(contenders, "_size_contenders", lambda *inputs: searched.append(1) or search(*inputs))
    cheap = with_purchase_prices(catalogue, 7)
    totals = {
        assess(project_with_offer(margin_percent=str(n)), cheap, rules, DAY, depth="design").offer_total_net
        for n in range(9)
    }
    assert len(totals) == 9
    assert len(searched) == 1


def test_manual_price_changes_totals_but_not_the_design(catalogue, rules):
    before = assess(project_with_offer(), catalogue, rules, DAY)
    line = before.best.design.bill[0]
    price_edit = {"edits": [{"key": f"{line.group}/{line.part}", "unit_net": "99999.00"}]}
    after = assess(project_with_offer(**price_edit), catalogue, rules, DAY)
    assert after.recommended is before.recommended
    assert [item.part for item in after.best.design.bill] == [item.part for item in before.best.design.bill]
    increase = line.quantity * (99999 - line.unit_net)
    assert after.best.design.price.total_net == before.best.design.price.total_net + increase
    assert "lowest price" not in str(after.recommendation)


@pytest.mark.slow
@pytest.mark.parametrize(("net", "currency"), [("100000.00", "EUR"), ("93000.00", "CHF")])
def test_a_budget_is_compared_in_the_currency_of_the_offer(catalogue, rules, net, currency):
    foreign = {"code": "CHF", "rate": "0.93", "date": "2026-11-20"}
    assessment = assess(
        project_with_offer(currency=foreign).model_copy(
            update={"budget": make_project(budget={"net": net, "currency": currency}).budget}
        ),
        catalogue,
        rules,
        DAY,
    )
    assert (assessment.currency, assessment.budget_net) == ("CHF", D("93000.00"))
    assert {judged.design.price.currency for judged in assessment.topologies if judged.design} == {"CHF"}
    calculation = next(entry for entry in assessment.best.design.calculations if entry.key == "price.total_net")
    assert (calculation.unit, calculation.result) == ("CHF", assessment.best.design.price.total_net)


def test_a_fleet_in_another_currency_adds_up_at_every_site(rules):
    """At a rate of 2 everything costs twice as much; each sum is that of its own lines, with its calculation."""
    parts = {
        "sites": [{"name": "Wien"}, {"name": "Graz"}],
        "backup": {"wanted": False},
        "workload": {"groups": [group(), group(count=3, site="Graz")], "years": 0},
    }
    foreign = {"currency": {"code": "CHF", "rate": "2", "date": "2026-11-20"}}
    domestic, converted = (
        assess(make_project(**parts, offer=offer), minimal_catalogue(), rules, DAY).judged(Topology.FLEET).design
        for offer in ({}, foreign)
    )
    assert {line.catalogue_net for line in converted.bill} == {None}, "it is what the catalogue asks"
    results = {calculation.key: (calculation.unit, calculation.result) for calculation in converted.calculations}
    for number, (before, after) in enumerate(
        [
            (domestic, converted),
            *((old.design, new.design) for old, new in zip(domestic.per_site, converted.per_site, strict=True)),
        ]
    ):
        once = sum(line.quantity * line.unit_net for line in after.bill if line.per == "once")
        year = sum(line.quantity * line.unit_net for line in after.bill if line.per == "year")
        price = after.price
        assert (price.currency, price.once_net, price.per_year_net) == ("CHF", once, year)
        assert price.total_net == once + 3 * year == 2 * before.price.total_net
        assert results[f"{number}.price.total_net" if number else "price.total_net"] == ("CHF", price.total_net)


@pytest.mark.slow
def test_fingerprint_depends_on_selling_prices(rules):
    """The fingerprint may reflect list selling prices, but not the purchase prices behind them."""
    cheap = with_purchase_prices(minimal_catalogue(), 5, sold=True)
    same = with_purchase_prices(minimal_catalogue(), 4, sold=True)
    cost_only = with_purchase_prices(minimal_catalogue(), 5)
    (cpu,) = cheap.cpus
    other = cheap.replaced({**cheap.groups, "cpus": (cpu.at(cpu.price.net + 1),)})
    first, second, third, fourth = (
        assess(make_project(), catalogue, rules, DAY).fingerprint for catalogue in (cheap, same, other, cost_only)
    )
    assert first == second
    assert len({first, third, fourth}) == 3
