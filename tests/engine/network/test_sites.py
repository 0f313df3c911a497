"""Distances between all places, the tie-breaker's place, and what the votes of a cluster are worth."""

from fractions import Fraction

import pytest

from tests.counting import lines_run
from tests.engine.conftest import DAY, group, make_context, make_project, votes
from wizard.engine.assess import assess
from wizard.engine.topologies import stretch
from wizard.engine.topologies.site_pairs import data_site_pairs, inter_site_link, tie_breaker_site, witness_site_pairs
from wizard.model.assessment import Level
from wizard.model.project import Topology

SITES = [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}]


def judged(catalogue, rules, links, sites=SITES, **parts):
    project = make_project(sites=sites, site_links=links, availability={"survive_site_loss": True}, **parts)
    return assess(project, catalogue, rules, DAY).judged(Topology.STRETCH_CEPH)


def link(one, other, rtt):
    return {"between": [one, other], "rtt_ms": rtt, "gbps": 25}


@pytest.mark.parametrize(
    ("nodes", "seconds"), [(3, 6.9), (5, 7.4), (8, 8.2), (16, 10.4), (20, 11.6), (30, 14.3), (32, 14.9), (50, 19.8)]
)
def test_time_to_agree_on_the_members(rules, nodes, seconds):
    found = votes(rules, nodes)
    assert float(found.reform_seconds) == pytest.approx(seconds, abs=0.06)


@pytest.mark.parametrize("nodes", [2, 4, 6])
def test_without_the_qdevice_an_even_cluster_is_where_it_was(rules, nodes):
    with_it = votes(rules, nodes, qdevice=True)
    assert with_it.node_failures_tolerated == nodes // 2
    assert with_it.node_failures_without_witness == votes(rules, nodes).node_failures_tolerated


def test_without_the_tie_breaker_a_site_is_too_much(rules):
    found = votes(rules, 6, tie_breaker=True)
    assert found.node_failures_tolerated == 3
    assert found.node_failures_without_witness == 2
    assert found.reform_seconds == Fraction(22, 10) * (3 + 5 * Fraction(1, 8))


def test_each_pair_whose_time_is_unknown_is_said(catalogue, rules):
    design = judged(catalogue, rules, [link("Wien", "Graz", 1), link("Graz", "Linz", 2)]).design
    texts = [str(one.text) for one in design.findings if one.rule == "cluster.latency_supported_ms"]
    assert [text for text in texts if "is unknown" in text] == [
        "The round-trip time between Wien and Linz is unknown; it must be below 5 ms."
    ]


@pytest.mark.parametrize(("rtt", "words"), [(6, "6 ms apart"), (12, "12 ms apart")])
def test_sites_too_far_apart_are_separate(catalogue, rules, rtt, words):
    found = judged(catalogue, rules, [link("Wien", "Graz", rtt)])
    assert found.design is None
    assert words in str(found.reasons[0].text)


def test_up_to_ten_milliseconds_on_request_with_a_warning(catalogue, rules):
    found = judged(catalogue, rules, [link("Wien", "Graz", 7)], preferences={"topology": "stretch-ceph"})
    assert any(
        one.level is Level.WARNING and "7 ms between Wien and Graz" in str(one.text) for one in found.design.findings
    )
    assert judged(catalogue, rules, [link("Wien", "Graz", 11)], preferences={"topology": "stretch-ceph"}).design is None


def test_a_tie_breaker_too_far_for_a_node_has_a_qdevice(catalogue, rules):
    found = judged(catalogue, rules, [link("Wien", "Graz", 1), link("Wien", "Linz", 30)]).design
    assert (found.quorum.votes, found.quorum.qdevice, found.quorum.tie_breaker) == (5, True, True)
    near = judged(catalogue, rules, [link("Wien", "Graz", 1), link("Wien", "Linz", 3)]).design
    assert (near.quorum.votes, near.quorum.qdevice, near.quorum.tie_breaker) == (5, False, True)
    # Only a node of the cluster has to agree on who belongs to it: 2.2 × (3 + 2 or 3 × 0.125)
    assert (found.quorum.reform_seconds, near.quorum.reform_seconds) == (Fraction("7.15"), Fraction("7.425"))


def test_a_tie_breaker_too_far_away(catalogue, rules):
    found = judged(catalogue, rules, [link("Wien", "Graz", 1), link("Wien", "Linz", 130)])
    assert found.design is None
    assert "even a standalone Ceph monitor" in str(found.reasons[0].text)


def test_the_nearest_third_location_is_taken(catalogue, rules):
    sites = [*SITES, {"name": "Salzburg", "role": "witness"}]
    links = [
        link("Wien", "Graz", 1),
        link("Wien", "Linz", 4),
        link("Graz", "Linz", 4),
        link("Wien", "Salzburg", 2),
        link("Graz", "Salzburg", 3),
    ]
    design = judged(catalogue, rules, links, sites).design
    assert [one.site for one in design.nodes if one.role == "tie-breaker"] == ["Salzburg"]


def test_a_third_location_whose_distance_is_not_known_comes_last():
    """Linz is 4 ms from both sites; of Salzburg only the way to Wien is known, of Bregenz none."""
    sites = [*SITES[:2], *({"name": name, "role": "witness"} for name in ("Bregenz", "Salzburg", "Linz"))]
    links = [link("Wien", "Salzburg", 1), link("Wien", "Linz", 4), link("Graz", "Linz", 4)]
    context = make_context(make_project(sites=sites, site_links=links))
    assert tie_breaker_site(context).name == "Linz"
    assert {pair.second.name for pair in witness_site_pairs(context)} == {"Linz"}


def test_of_several_links_the_one_with_the_figure_counts():
    """Two lines between the same sites: one has its time stated, the other its bandwidth; further ones add nothing."""
    slow, fast = {"between": ["Graz", "Wien"], "rtt_ms": 3}, {"between": ["Wien", "Graz"], "gbps": 40}
    others = [link("Wien", "Linz", 1), {"between": ["Wien", "Graz"], "rtt_ms": 9, "gbps": 1}]
    for first in ([slow, fast], [fast, slow]):
        context = make_context(make_project(sites=SITES, site_links=[others[0], *first, others[1]]))
        assert [pair.rtt_ms for pair in data_site_pairs(context)] == [3]
        assert inter_site_link(context).gbps == 40


@pytest.mark.parametrize(
    ("level", "found_level", "share"), [("basic", Level.ADVICE, 1), ("community", Level.WARNING, 0)]
)
def test_datacenter_managers_repository_by_the_bill(catalogue, rules, level, found_level, share):
    project = make_project(
        sites=[{"name": "Zentrale"}, {"name": "Filiale", "role": "branch"}],
        workload={"groups": [group(), group(site="Filiale", count=3)], "years": 0},
        preferences={"subscription": level},
    )
    design = assess(project, catalogue, rules, DAY).judged(Topology.FLEET).design
    (finding,) = [one for one in design.findings if one.rule == "fleet.enterprise_share"]
    assert finding.level is found_level
    (figure,) = [one for one in design.calculations if one.key == "fleet.enterprise_share"]
    assert figure.result == share


def test_recovery_has_its_parts(catalogue, rules):
    for parts in (
        {},
        {"availability": {"ha": True, "rpo_minutes": 15}},
        {"availability": {"ha": False}, "backup": {"wanted": True}},
    ):
        for one in assess(make_project(**parts), catalogue, rules, DAY).topologies:
            if one.design is not None and one.id is not Topology.FLEET:
                recovery = one.design.recovery
                total = sum(part.seconds for part in recovery.parts if part.of == "rto") / 60
                assert recovery.rto_minutes - 1 < total <= recovery.rto_minutes
                loss = sum(part.seconds for part in recovery.parts if part.of == "rpo") / 60
                assert loss == recovery.rpo_minutes


def test_many_sites_are_judged_at_once():
    """Each pair of places is looked at once: it took hours with a few hundred branches."""

    def judged(branches):
        names = [f"Filiale {n}" for n in range(branches)]
        sites = [{"name": "Zentrale"}, *({"name": name, "role": "branch"} for name in names)]
        links = [{"between": ["Zentrale", name], "rtt_ms": 9} for name in names]
        groups = [group(), *(group(site=name) for name in names)]
        context = make_context(make_project(sites=sites, site_links=links, workload={"groups": groups, "years": 0}))
        told = [str(one.text) for one in stretch.stretch_exclusions(context)]
        return told, lines_run(lambda: stretch.stretch_exclusions(context))

    (_, few), (told, many) = judged(40), judged(80)
    assert many < 4.2 * few, "twice the places are four times the pairs"
    assert any("the project has 81" in one for one in told)
    assert any("9 ms apart" in one for one in told)
