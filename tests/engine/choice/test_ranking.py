"""Which topology is recommended, and why: prices and budgets of offers that are made up."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.engine.conftest import make_context, make_project
from tests.engine.designs import design
from tests.sentences import unsaid, whole_sentences
from wizard.engine.choice import ranking
from wizard.model.assessment import JudgedTopology, Verdict
from wizard.model.project import Topology

MESH, CEPH, SAN = Topology.HCI_CEPH_MESH, Topology.HCI_CEPH, Topology.CLUSTER_SHARED


def priced(one: JudgedTopology, total: int) -> JudgedTopology:
    return replace(one, design=replace(one.design, price=replace(one.design.price, total_net=Decimal(total))))


def offer(topology: Topology, total: int, *, both_sites: bool = False) -> JudgedTopology:
    made = design("hci-ceph")
    made = replace(made, recovery=replace(made.recovery, site_loss_survived=both_sites))
    return priced(JudgedTopology(topology, Verdict.FITS, (), made), total)


def ranked(*offers, budget=None, pinned=None, lost=False, then=()):
    """Return the offers and the recommendation; ``then`` are their prices after some were set by hand."""
    money = None if budget is None else Decimal(budget)
    answers = replace(
        make_context(make_project()).answers, budget_net=money, pinned=pinned, survive_site_loss=lost, currency="EUR"
    )
    known = ranking.rank_by_price(offers)
    known = tuple(map(priced, known, then)) if then else known
    judged = tuple(ranking.apply_budget(one, money) for one in ranking.explain_ranking(known, answers))
    chosen, why = ranking.recommend_topology(judged, answers)
    return judged, chosen, str(why)


TWO = (offer(MESH, 200), offer(CEPH, 100))

CASES = [
    (TWO, {}, CEPH, "The cheapest of 2 topologies that meet every requirement."),
    (
        TWO,
        {"budget": "200"},
        CEPH,
        "The cheapest of 2 topologies that meet every requirement within budget.",
    ),
    (
        TWO,
        {"budget": "199.99"},
        CEPH,
        "The only topology that meets every requirement within budget.",
    ),
    (
        TWO,
        {"budget": "99.99"},
        CEPH,
        "No design is within budget. This is the cheapest that meets the requirements; it is 0.01 EUR over budget.",
    ),
    (TWO, {"pinned": MESH}, MESH, "This topology is specified in the project."),
    (
        TWO,
        {"pinned": MESH, "budget": "150"},
        MESH,
        "This topology is specified in the project; it is 50.00 EUR over budget.",
    ),
    (
        TWO,
        {"pinned": SAN},
        CEPH,
        "The project specifies * which is excluded. The cheapest of 2 topologies that meet every requirement.",
    ),
    ((), {}, None, "No topology meets every requirement; the reasons show which requirement each one fails."),
    # --- the loss of a site
    (
        TWO,
        {"lost": True},
        CEPH,
        "No topology survives the loss of a site automatically. This one comes closest: the VMs are restored manually "
        "at another site. The reasons for excluding a stretch cluster show what is missing.",
    ),
    (
        TWO,
        {"lost": True, "budget": "60"},
        CEPH,
        "No topology survives the loss of a site automatically, and no design is within budget. This one comes "
        "closest: the VMs are restored manually at another site, and it is 40.00 EUR over budget.",
    ),
    (
        TWO,
        {"lost": True, "pinned": MESH},
        MESH,
        "The project specifies this topology, which does not survive the loss of a site automatically: the VMs are "
        "restored manually at another site.",
    ),
    (
        (offer(CEPH, 100, both_sites=True),),
        {"lost": True},
        CEPH,
        "The only topology that meets every requirement.",
    ),
    # --- the first one has become the dearest by a price of one position
    (TWO, {"then": (200, 300)}, CEPH, "One of 2 topologies that meet every requirement."),
    (
        TWO,
        {"then": (200, 300), "budget": "250"},
        CEPH,
        "It meets every requirement but is 50.00 EUR over budget.",
    ),
]


@pytest.mark.parametrize(("offers", "asked", "topology", "sentence"), CASES)
def test_what_is_recommended_and_why(offers, asked, topology, sentence):
    _, chosen, why = ranked(*offers, **asked)
    assert chosen is topology
    begin, _, end = sentence.partition("*")
    assert why.startswith(begin)
    assert why.endswith(end)
    assert end or why == sentence


def test_what_each_offer_costs_more():
    judged, _, _ = ranked(*TWO, offer(SAN, 100))
    assert [(one.rank, str(one.ranking)) for one in judged] == [
        (3, "100.00 EUR more than the cheapest design that meets every requirement."),
        (2, "Cheapest design that meets every requirement."),
        (1, "Cheapest design that meets every requirement."),  # the first in every list
    ]
    (closest, *_), _, _ = ranked(offer(CEPH, 100), offer(MESH, 101), lost=True)
    assert str(closest.ranking) == ("Closest match: if a site is lost, its VMs are restored manually at another site.")


def test_no_recommendation_is_without_its_case():
    written = [sentence.replace("*", "a topology,") for *_, sentence in CASES]
    of_one = ("Closest match", "Cheapest design", "{more:money}")
    assert unsaid((one for one in whole_sentences(ranking) if not one.startswith(of_one)), written) == []
