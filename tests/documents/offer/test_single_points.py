"""The offer's failure table has what the drill finds: a lone network card, and the cut link of a stretch cluster."""

from pathlib import Path

import pytest

from tests.support.deals import Deal, deal_of, sizer_without_onboard_ports
from tests.support.documents.reading import pdf_text
from wizard.documents.offer.technical.failure_table import failure_scenarios
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.quoting import Paper, file_content
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project


def rows(offer):
    return {str(row.event): " ".join(map(str, row.consequences)) for row in failure_scenarios(offer)}


def test_a_lone_card_is_listed_and_two_cards_are_not():
    small = rows(offer_with_drill_results(deal_of(12).offer))
    assert small["One network card fails"].startswith("4 VMs are down until an administrator steps in")
    assert not any("card" in event for event in rows(offer_with_drill_results(deal_of(35).offer)))


@pytest.mark.slow
def test_the_bill_has_the_failures_of_the_offer():
    content = file_content(deal_of(12).offer, "pdf", ENGLISH, paper=Paper("bill"))
    assert "One network card fails" in " ".join(pdf_text(content).split())


@pytest.mark.slow
def test_a_cut_link_with_a_tie_breaker_node_promises_no_survivor():
    offer = offer_with_drill_results(Deal(read_project(Path("tests/data/deals/two-sites.json"))).offer)
    [cut] = [failure for failure in offer.sized.failures if failure.devices == ("site-link",)]
    assert "all nodes may reset" in str(cut.works.evidence)
    assert "VMs keep running" not in str(cut.works.evidence)
    assert rows(offer)["All routes between the sites are cut"].startswith("Although both sites reach the witness")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("topology", "restarts"), [("two-node-replicated", True), ("hci-ceph-mesh", False), ("hci-ceph", False)]
)
def test_the_advice_on_a_lone_card_agrees_with_the_drill(topology, restarts):
    deal = deal_of(8, sizer=sizer_without_onboard_ports(), preferences__topology=topology, availability__rpo_minutes=15)
    (advice,) = (str(finding.text) for finding in deal.design.findings if finding.key.endswith("/one-card"))
    failures = offer_with_drill_results(deal.offer).sized.failures
    (card,) = (failure for failure in failures if str(failure.title) == "One network card")
    assert card.state == ("returns" if restarts else "stops")
    assert ("also carries the cluster heartbeat" in advice) is restarts
    assert ("until an administrator steps in" in advice) is not restarts
