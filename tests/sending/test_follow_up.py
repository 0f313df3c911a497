"""The follow-up of a sale: nothing is sold twice, and exactly the sold keys are renewed."""

from collections import Counter
from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of
from tests.support.documents.reading import pdf_pages
from tests.support.features import expects_blocker, project_with, seeded_triples
from tests.support.renewals import RENEWAL_DAY, renewal_project
from wizard import api
from wizard.cli import main
from wizard.flow.quoting import file_content
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.model.parts.topology import Topology
from wizard.sending.revisions import freeze_revision

ENGLISH = api.language("en")


def offer_of(project, on):
    return api.make_offer(project, SIZER.size(project, on, depth="design"), on=on, view="internal")


def sent(project, on=RENEWAL_DAY):
    return freeze_revision(project, replace(offer_of(project, on), sendable=True), ENGLISH)


def renewal_alone(project, on):
    return api.change_project(api.follow_up(project, on), {"existing.renewal_only": True})


def keys(offer):
    counts = Counter()
    for line in offer.lines:
        if line.counted and line.part[:3] in ("pve", "pbs", "pmg"):
            counts[line.part] += line.quantity
    return counts


def check_nothing_is_sold_twice(deal):
    assert not deal.design.blockers
    sold = keys(deal.offer)
    project = deal.send().project
    soon = DAY + timedelta(days=30)
    offer = offer_of(api.follow_up(project, soon), soon)
    assert [str(line.text) for line in offer.lines if line.priced and line.group != "kept"] == []
    assert (offer.sized.licences_to_buy, offer.sized.blockers) == ((), ())
    assert not [ports for location in offer.sized.locations for ports in location.switch_ports]
    due = anniversary(DAY, project.revisions[0].years)
    drafts = [api.follow_up(project, due)]
    if sold:
        drafts.append(renewal_alone(project, due))
    for draft in drafts:
        offer = offer_of(draft, due)
        assert keys(offer) == sold
        assert all(line.renewal for line in offer.lines if line.part in sold)
        assert not [str(line.text) for line in offer.lines if line.net and line.per == "once"]


def test_the_follow_up_of_an_extension_renews_old_and_new_keys():
    on = date(2029, 12, 10)
    offer = offer_of(renewal_alone(sent(renewal_project()), on), on)
    assert (offer.total_net, offer.years) == (4 * 550 + 1120, 1)
    dates = [(line.quantity, str(line.renewal.due), line.renewal.held.assumed) for line in offer.lines]
    assert dates == [(1, "2027-09-15", False), (1, "2030-01-05", True), (3, "2030-03-01", False)]


@pytest.mark.slow
@pytest.mark.parametrize("topology", [topology for topology in Topology if topology is not Topology.FLEET])
def test_no_topology_is_sold_twice(topology):
    features = ("licences", "UPS", "rooms") if topology is Topology.STRETCH_CEPH else ("licences", "UPS")
    answers = {"preferences__topology": topology, "licences__in_offer": True}
    if topology.startswith("single"):
        answers |= {"availability__ha": False, "availability__disk_failures": int(topology is not Topology.SINGLE_DISK)}
    deal = deal_of(12, *features, **answers)
    assert deal.design.topology is topology
    check_nothing_is_sold_twice(deal)


_COMBINED = [("standby", "branches", "DMZ"), ("GPUs", "air gap", "mail gateways"), ("vmware", "as used", "licences")]
_COMBINED += [("rooms", "branch", "budget"), ("old standby", "SQL cluster", "licences"), ("budget", "standby", "UPS")]
_COMBINED += [names for names in seeded_triples(40) if not expects_blocker(names)]


@pytest.mark.slow
@pytest.mark.thinned(first=5)
@pytest.mark.parametrize("names", _COMBINED, ids=str)
def test_no_combination_of_features_is_sold_twice(names):
    check_nothing_is_sold_twice(Deal(project_with(*names)))


@pytest.mark.parametrize("first", [date(2028, 2, 29), date(2027, 3, 1)])
def test_renewals_follow_each_other_without_gap_or_overlap(first):
    project = renewal_project({"level": "basic", "count": 2, "due": first}, renewal_only=True)
    due = first
    for _ in range(2):
        project = sent(project, due - timedelta(days=20))
        (line,) = offer_of(project, due).lines
        assert line.renewal.due == due
        due = dict(line.because.values)["last"] + timedelta(days=1)
        project = api.follow_up(project, due - timedelta(days=20))
    assert project.existing.subscriptions[0].due == due == anniversary(first, 2)


@pytest.mark.slow
def test_terms_and_margin_stay_and_yearly_items_are_renewed_when_the_term_ends():
    items = [
        {"id": "care", "text": "Care", "per": "year", "quantity": 2, "unit_net": "900.00"},
        {"id": "setup", "text": "Setup", "quantity": 1, "unit_net": "500.00"},
    ]
    terms = {"positions": items, "margin_percent": 20, "discount_percent": 5, "payment": "Within 14 days"}
    answers = {f"offer.{name}": value for name, value in terms.items()}
    project = sent(api.change_project(renewal_project(), {**answers, "budget.net": 90_000, "title": "Extension"}))
    end = anniversary(RENEWAL_DAY, 3)
    early, late = (api.follow_up(project, end - timedelta(days=days)) for days in (91, 90))
    assert [item.id for item in late.offer.positions] == ["care"]
    assert [draft.existing.contracts[0].renew for draft in (early, late)] == [False, True]
    assert (late.offer.margin_percent, late.offer.payment, late.customer.name) == (
        20,
        "Within 14 days",
        "Example Works",
    )
    assert not any((late.offer.discount_percent, late.offer.number, late.budget.net, late.revisions, late.title))
    assert (late.existing.sold_with.number, late.existing.sold_with.revision) == (project.offer.number, "A")


@pytest.mark.slow
def test_more_vms_extend_what_was_sold():
    project = api.follow_up(deal_of(60).send().project, DAY)
    offer = offer_of(api.change_project(project, {"workload.groups.0.count": 100}), DAY)
    assert offer.sized.retained_nodes == project.existing.configuration.clusters[0].nodes
    assert offer.once_net > 0


@pytest.mark.slow
def test_an_extension_describes_what_was_sold_and_asks_only_for_the_ports_of_new_cables():
    project = api.follow_up(deal_of(60).send().project, DAY)
    offer = offer_of(api.change_project(project, {"workload.groups.0.count": 200}), DAY)
    design = offer.sized
    added = design.node_count - design.retained_nodes
    assert added > 0
    assert [ports.count for ports in design.locations[0].switch_ports if ports.gbps > 1] == [2 * added]
    assert "parts for the backup server" in str(offer.server_decision)
    assert "Sold with" in " ".join(pdf_pages(file_content(offer, "pdf", ENGLISH)))


def test_a_draft_or_a_declined_offer_has_no_follow_up():
    project = sent(renewal_project(renewal_only=True))
    declined = project.model_copy(
        update={"revisions": (project.revisions[0].model_copy(update={"outcome": "declined"}),)}
    )
    for unsold in (renewal_project(), declined):
        with pytest.raises(api.InputFault, match="a follow-up needs"):
            api.follow_up(unsold, RENEWAL_DAY)


@pytest.mark.slow
def test_the_terminal_saves_a_follow_up_but_never_over_a_file(tmp_path, capsys):
    sold, draft = tmp_path / "sold.rackwright", tmp_path / "next.rackwright"
    api.write_project(sent(renewal_project()), sold)
    command = ["size", str(sold), "--follow-up", "--set", "existing.renewal_only=true", "--on", "2029-12-10"]
    assert main([*command, "--save-as", str(draft)]) == 0
    assert "3,320 EUR" in capsys.readouterr().out
    assert api.read_project(draft).existing.sold_with.revision == "A"
    assert main([*command, "--save-as", str(sold)]) == 2
    assert api.read_project(sold).revisions
