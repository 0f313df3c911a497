"""The sizing knows what the offer asks for a part, and nothing of it tells what the part costs the vendor."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tests.engine.conftest import DAY, group, make_project
from tests.engine.handful import handful
from tests.purchases import bought
from wizard.engine import assess as assessing
from wizard.engine.assess import assess
from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.explore.trials import TrialRunner
from wizard.model.money import to_cents
from wizard.model.project import Topology

D = Decimal


def project(**offer):
    return make_project(workload={"groups": [group(count=40)], "years": 3}, backup={"wanted": True}, offer=offer)


def figures(found):
    return [(one.id, one.rank, one.design and one.design.price, str(one.ranking)) for one in found.topologies]


def test_every_sum_is_of_offered_prices(catalogue, rules):
    cheap = bought(catalogue, 5)
    plain, sold = (assess(project(**offer), cheap, rules, DAY) for offer in ({}, {"margin_percent": "20"}))
    for before, after in zip(plain.topologies, sold.topologies, strict=True):
        if before.design is None:
            continue
        lines = after.design.bill
        assert [line.unit_net for line in lines] == [to_cents(line.unit_net * 100 / 80) for line in before.design.bill]
        once = sum(line.quantity * line.unit_net for line in lines if line.per == "once")
        year = sum(line.quantity * line.unit_net for line in lines if line.per == "year")
        assert after.design.price.total_net == once + 3 * year
        shown = {one.key: one for one in after.design.calculations}
        assert shown["price.once_net"].inputs["lines"] == [line.net for line in lines if line.per == "once"]
        assert shown["price.total_net"].result == after.design.price.total_net
    assert plain.best.design.bill[0].at_cost
    assert not sold.best.design.bill[0].at_cost


def test_other_purchase_prices_and_the_same_offered_ones_are_the_same_sizing(catalogue, rules):
    """A quarter on top of 80 is 100, and a margin of 20 % is the same; 100 with nothing on top is 100 too."""
    found = [
        assess(project(**offer), bought(catalogue, tenths), rules, DAY)
        for tenths, offer in (
            (8, {"markup_percent": "25"}),
            (8, {"margin_percent": "20"}),
            (4, {"markup_percent": "150"}),
            (8, {"groups": [{"group": name, "markup_percent": "25"} for name in HEADINGS]}),
            (4, {"groups": [{"group": name, "markup_percent": "150"} for name in HEADINGS]}),
        )
    ]
    assert all(figures(one) == figures(found[0]) for one in found)
    assert {one.fingerprint for one in found} == {found[0].fingerprint}


HEADINGS = ("nodes", "network", "quorum", "backup", "subscriptions")


def test_a_part_under_two_headings_has_the_price_of_each(catalogue, rules):
    offer = {"markup_percent": "10", "groups": [{"group": "backup", "markup_percent": "50"}]}
    bill = assess(project(**offer), bought(catalogue, 5), rules, DAY).best.design.bill
    factors = {line.group: line.unit_net / line.purchase_net for line in bill}
    assert factors["backup"].quantize(D("0.01")) == D("1.50")
    assert factors["nodes"].quantize(D("0.01")) == D("1.10")


def test_another_margin_is_no_new_search(catalogue, rules, monkeypatch):
    searched = []
    build = assessing.SearchCache
    monkeypatch.setattr(assessing, "SearchCache", lambda context: searched.append(1) or build(context))
    cheap = bought(catalogue, 7)
    totals = {assess(project(margin_percent=str(n)), cheap, rules, DAY).best.design.price.total_net for n in range(9)}
    assert len(totals) == 9
    assert len(searched) == 1


def test_a_price_set_by_hand_is_in_the_sums_and_changes_no_design(catalogue, rules):
    before = assess(project(), catalogue, rules, DAY)
    line = before.best.design.bill[0]
    dear = {"edits": [{"key": f"{line.group}/{line.part}", "unit_net": "99999.00"}]}
    after = assess(project(**dear), catalogue, rules, DAY)
    assert after.recommended is before.recommended
    assert [one.part for one in after.best.design.bill] == [one.part for one in before.best.design.bill]
    more = line.quantity * (99999 - line.unit_net)
    assert after.best.design.price.total_net == before.best.design.price.total_net + more
    assert "lowest price" not in str(after.recommendation)


@pytest.mark.parametrize(("net", "currency"), [("100000.00", "EUR"), ("93000.00", "CHF")])
def test_a_budget_is_compared_in_the_currency_of_the_offer(catalogue, rules, net, currency):
    foreign = {"code": "CHF", "rate": "0.93", "date": "2026-11-20"}
    found = assess(
        project(currency=foreign).model_copy(
            update={"budget": make_project(budget={"net": net, "currency": currency}).budget}
        ),
        catalogue,
        rules,
        DAY,
    )
    assert (found.currency, found.budget_net) == ("CHF", D("93000.00"))
    assert {one.design.price.currency for one in found.topologies if one.design} == {"CHF"}
    calculation = next(one for one in found.best.design.calculations if one.key == "price.total_net")
    assert (calculation.unit, calculation.result) == ("CHF", found.best.design.price.total_net)


def test_a_trial_remembers_that_a_part_has_a_purchase_price_alone(catalogue, rules):
    cheap = bought(catalogue, 5)
    for offer, expected in (({}, 1), ({"markup_percent": "10"}, 0)):
        asked = project(**offer)
        trials = TrialRunner(asked, resolve_answers(asked, rules), cheap, rules, rules, DAY, None)
        trials.recommend_for(asked)
        assert len(trials.topologies_at_cost) == expected


def test_a_fleet_in_another_currency_adds_up_at_every_site(rules):
    """At a rate of 2 everything costs twice as much; each sum is that of its own lines, with its calculation."""
    parts = {
        "sites": [{"name": "Wien"}, {"name": "Graz"}],
        "backup": {"wanted": False},
        "workload": {"groups": [group(), group(count=3, site="Graz")], "years": 0},
    }
    foreign = {"currency": {"code": "CHF", "rate": "2", "date": "2026-11-20"}}
    home, away = (
        assess(make_project(**parts, offer=offer), handful(), rules, DAY).judged(Topology.FLEET).design
        for offer in ({}, foreign)
    )
    assert {line.catalogue_net for line in away.bill} == {None}, "it is what the catalogue asks"
    shown = {one.key: (one.unit, one.result) for one in away.calculations}
    for number, (before, after) in enumerate(
        [(home, away), *((old.design, new.design) for old, new in zip(home.per_site, away.per_site, strict=True))]
    ):
        once = sum(line.quantity * line.unit_net for line in after.bill if line.per == "once")
        year = sum(line.quantity * line.unit_net for line in after.bill if line.per == "year")
        price = after.price
        assert (price.currency, price.once_net, price.per_year_net) == ("CHF", once, year)
        assert price.total_net == once + 3 * year == 2 * before.price.total_net
        assert shown[f"{number}.price.total_net" if number else "price.total_net"] == ("CHF", price.total_net)


def test_other_selling_prices_are_another_fingerprint(rules):
    """What is sold for a price that the list knows may be told; what it costs the vendor may not."""
    cheap, same, dear = bought(handful(), 5, sold=True), bought(handful(), 4, sold=True), bought(handful(), 5)
    (cpu,) = cheap.cpus
    other = cheap.replaced({**cheap.groups, "cpus": (cpu.at(cpu.price.net + 1),)})
    first, second, third, fourth = (
        assess(make_project(), one, rules, DAY).fingerprint for one in (cheap, same, other, dear)
    )
    assert first == second
    assert len({first, third, fourth}) == 3
