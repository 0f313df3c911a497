"""The recommended topology and its explanation, for synthetic prices and budgets."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.engine.designs import design_for
from tests.support.engine.projects import make_context, make_project
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine.requirements.design_standard import enforced_limits
from wizard.engine.search import ranking, recommendation
from wizard.model.inputs.standard import Deviation
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.design_reasons import DesignReason
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level, Verdict
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook

MESH = Topology.HCI_CEPH_MESH
CEPH = Topology.HCI_CEPH
SAN = Topology.CLUSTER_SHARED


def with_total_price(judged: JudgedTopology, total: int) -> JudgedTopology:
    return replace(judged, design=replace(judged.design, price=replace(judged.design.price, total_net=Decimal(total))))


def make_offer(
    topology: Topology, total: int, *, both_sites: bool = False, warnings=0, cause="none", misses=False
) -> JudgedTopology:
    sized = design_for("hci-ceph")
    sized = replace(
        sized,
        recovery=replace(sized.recovery, site_loss_survived=both_sites),
        findings=(Finding(Level.WARNING, "rule", Text("Warning"), "source"),) * warnings,
        deviations=() if cause == "none" else (Deviation("nodes", Text("Deviation"), cause),),
        missed_requirements=(Text("Too much data is lost with a site."),) * misses,
        reasons=(DesignReason("topology", "price", Text("Its reason.")),),
    )
    return with_total_price(JudgedTopology(topology, Verdict.FITS, (), sized), total)


def rank_offers(*offers, budget=None, pinned=None, lost=False, then=(), **pins):
    """Return the ranked offers, the recommendation and its reason; ``then`` overrides prices after ranking."""
    money = None if budget is None else Decimal(budget)
    answers = replace(
        make_context(make_project()).answers,
        budget_net=money,
        pinned=pinned,
        survive_site_loss=lost,
        currency="EUR",
    ).with_pins(**pins)
    ranked = ranking.rank_designs(offers, enforced_limits(answers, bundled_rulebook()))
    ranked = tuple(map(with_total_price, ranked, then, strict=False)) if then else ranked
    judged = tuple(ranking.apply_budget(offer, money) for offer in recommendation.explain_ranking(ranked, answers))
    chosen, why = recommendation.recommend_topology(judged, answers)
    return judged, chosen, str(why)


def with_nodes(judged, nodes):
    cluster = judged.design.configuration.clusters[0]
    larger = cluster.changed(groups=(cluster.groups[0].changed(count=nodes),))
    hardware = judged.design.configuration.changed(clusters=(larger,))
    node_sets = (replace(judged.design.nodes[0], count=nodes),)
    return replace(judged, design=replace(judged.design, configuration=hardware, nodes=node_sets))


def with_ups(judged, net):
    line = replace(judged.design.bill[0], group="ups", net=Decimal(net))
    return replace(judged, design=replace(judged.design, bill=(*judged.design.bill, line)))


LARGER_UPS = (with_ups(make_offer(CEPH, 130), 30), with_ups(make_offer(MESH, 120), 10))


TWO_OFFERS = (make_offer(MESH, 200), make_offer(CEPH, 100))
MANUAL_FAILOVER = (
    "No topology survives the loss of a site automatically. This one comes closest: the VMs are started manually "
    "at another site."
)

CASES = [
    (TWO_OFFERS, {}, CEPH, "Its reason."),
    (TWO_OFFERS, {"budget": "100"}, CEPH, "Its reason."),
    # --- warnings do not count; the standard does, unless its rule is waived
    ((make_offer(MESH, 100, warnings=2), make_offer(CEPH, 101)), {}, MESH, "Its reason."),
    ((make_offer(MESH, 100, cause=None), make_offer(CEPH, 200)), {}, CEPH, "Its reason."),
    ((make_offer(MESH, 100, cause="waived"), make_offer(CEPH, 200)), {}, MESH, "Its reason."),
    ((make_offer(MESH, 100, cause=None), make_offer(CEPH, 200, cause=None)), {}, MESH, "Its reason."),
    # --- the UPS does not count
    (LARGER_UPS, {}, CEPH, "Its reason."),
    # --- budgets and pins
    (TWO_OFFERS, {"budget": "99.99"}, CEPH, "Its reason. It is 1 EUR over budget."),
    (TWO_OFFERS, {"pinned": MESH}, MESH, "Its reason."),
    (TWO_OFFERS, {"pinned": MESH, "budget": "150"}, MESH, "Its reason. It is 50 EUR over budget."),
    (
        TWO_OFFERS,
        {"pinned": SAN},
        CEPH,
        "The project specifies Cluster with shared storage, which is excluded. Its reason.",
    ),
    ((), {}, None, "No topology meets every requirement."),
    # --- the loss of a site
    (TWO_OFFERS, {"lost": True}, CEPH, f"{MANUAL_FAILOVER} Its reason."),
    (
        TWO_OFFERS,
        {"lost": True, "pinned": CEPH},
        CEPH,
        "The project specifies this topology, which does not survive the loss of a site automatically: the VMs are "
        "started manually at another site. Its reason.",
    ),
    (
        (make_offer(CEPH, 100, both_sites=True, misses=True),),
        {"lost": True},
        CEPH,
        "This design comes closest with these sites, but misses a requirement for the loss of a site. Its reason.",
    ),
]


@pytest.mark.parametrize(("offers", "asked", "topology", "sentence"), CASES)
def test_recommendation_and_reason(offers, asked, topology, sentence):
    assert rank_offers(*offers, **asked)[1:] == (topology, sentence)


@pytest.mark.parametrize(("total", "expected"), [(96_000, CEPH), (98_000, MESH)])
def test_a_further_node_must_save_three_percent(total, expected):
    offers = (with_nodes(make_offer(MESH, 100_000), 3), with_nodes(make_offer(CEPH, total), 4))
    assert rank_offers(*offers)[1] is expected


@pytest.mark.parametrize(("total", "expected"), [(98_400, CEPH), (98_600, MESH)])
def test_a_tenth_node_must_save_half_as_much(total, expected):
    offers = (with_nodes(make_offer(MESH, 100_000), 9), with_nodes(make_offer(CEPH, total), 10))
    assert rank_offers(*offers)[1] is expected


def test_ranking_names_drawbacks_and_never_a_price():
    offers = (make_offer(MESH, 200), make_offer(CEPH, 100), with_nodes(make_offer(SAN, 99), 9))
    judged, _, _ = rank_offers(*offers, make_offer(Topology.TWO_NODE_SHARED, 80, cause=None))
    drawbacks = [(offer.rank, offer.ranking and str(offer.ranking)) for offer in judged]
    assert drawbacks == [(3, None), (1, "Its reason."), (2, None), (4, "Deviation")]
    (_, ceph), _, _ = rank_offers(*TWO_OFFERS, pinned=MESH)
    assert str(ceph.ranking) == "Our choice if no topology is specified."


def test_every_recommendation_text_has_a_test_case():
    tested_above = ("Also needs", "Not every VM", "Our choice")
    about_storage = ("The existing storage", "The specified topology does")  # test_what_yields.py
    without_ha = ("Without HA",)  # test_recovery.py
    for_customer = ("If a site is lost, no other",)  # documents/offer/test_readers_of_notes.py
    without_model = ("The catalogue has no {maker}",)  # test_manufacturer.py
    templates = [
        text
        for text in sentence_templates(recommendation)
        if not text.startswith(tested_above + about_storage + without_ha + for_customer + without_model)
    ]
    sentences = [part for *_, sentence in CASES for part in sentence.split("Its reason.")]
    assert uncovered_templates(templates, [sentence.strip() for sentence in sentences]) == []


@pytest.mark.parametrize(("on_owned_storage", "expected"), [(100_000, SAN), (100_001, CEPH)])
def test_the_customers_storage_wins_only_if_it_costs_no_more(on_owned_storage, expected):
    owned = make_offer(SAN, on_owned_storage)
    cluster = owned.design.configuration.clusters[0].changed(topology=SAN, array=None)
    hardware = owned.design.configuration.changed(clusters=(cluster,))
    owned = replace(owned, design=replace(owned.design, configuration=hardware))
    assert rank_offers(owned, make_offer(CEPH, 100_000))[1] is expected
