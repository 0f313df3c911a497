"""What the first pages say about the products, a server's failure, a provider and the witness."""

from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, deal_with_standby_server, own_price_sizer, vm_groups
from tests.support.documents.example_documents import document_texts
from tests.support.documents.ordinary_deals import customer_offer
from wizard.documents.blocks import Figure, Heading
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.summary import key_facts as key_facts_module
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.offer.technical.failure_table import failure_scenarios
from wizard.engine.requirements.defaults import resolve_answers
from wizard.handover.installation.machines import MachinePlanner
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.seller_texts import introduction_for
from wizard.offer.server_decision import describe_chosen_servers
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow
RELEASES = Path(__file__).parents[2] / "data" / "releases"
VERSION = "Proxmox VE 9.3 or later, with subscriptions"


def plain(text):
    return " ".join(str(text).split())


def document_of(deal):
    return offer_document(customer_offer(deal), ENGLISH, edition="offer")


def printed(deal):
    return plain(" ".join(document_texts(document_of(deal))))


def note_on(subject, offer):
    return next(plain(fact.note) for fact in key_facts(offer) if fact.subject == subject)


def failures_of(offer):
    return {plain(row.event): plain(" ".join(map(str, row.consequences))) for row in failure_scenarios(offer)}


def earlier_draft(path):
    """Return the deal of a stored draft, or of the next revision on the same hardware."""
    project = read_project(RELEASES / path)
    if project.revisions:
        project = project.model_copy(update={"next_revision": "same-hardware"})
    return Deal(project)


@pytest.mark.parametrize("path", ["d8acc59a/introduction.rackwright", "f94c7046/sent.rackwright"])
def test_an_earlier_introduction_holds_while_its_deal_is_unchanged(path, monkeypatch):
    monkeypatch.setattr(key_facts_module, "KeyFact", None)  # No wording of page 1 may take part.
    monkeypatch.setattr("wizard.documents.offer.summary.limits.site_fact_kinds", lambda offer: set())
    deal = earlier_draft(path)
    assert deal.offer.draft
    assert deal.offer.introduction == deal.project.offer.introduction.text
    assert not deal.answer({"workload.groups.0.count": 40}).offer.introduction


@pytest.mark.parametrize(
    ("change", "subject"),
    [
        ({"backup.offsite": "one-way"}, "site"),
        ({"availability.ha": False}, "node"),
        ({"workload.groups.0.disk": "900 GiB"}, "capacity"),
        ({"preferences.vendor": "HPE"}, "models"),
    ],
)
def test_an_introduction_follows_the_values_of_the_facts(change, subject, monkeypatch):
    monkeypatch.setattr(key_facts_module, "KeyFact", None)
    monkeypatch.setattr("wizard.documents.offer.summary.limits.site_fact_kinds", lambda offer: set())
    deal = deal_of(8)
    own = introduction_for(deal.offer, "Welcome")
    assert deal.terms(introduction=own).offer.introduction == "Welcome"
    assert not deal.answer(change).offer.introduction
    assert introduction_for(deal.offer, "Welcome").written_for[subject] != own.written_for[subject]


@pytest.mark.parametrize("vendor", ["Dell", "HPE", "Lenovo", "Supermicro"])
def test_the_first_fact_names_the_chosen_manufacturer(vendor):
    deal = deal_of(30, preferences__vendor=vendor)
    assert note_on("vms", deal.offer) == f"They run on {deal.design.node_count} servers from {vendor}."
    assert note_on("vms", deal.send().offer).startswith("They run on")
    assert VERSION in printed(deal)


def test_a_model_is_named_only_if_it_is_chosen_or_priced():
    deal = deal_of(80)

    def picture():
        return str(next(block for block in document_of(deal).blocks if isinstance(block, Figure)))

    assert "Supermicro" not in picture()
    deal.use_prices(own_price_sizer(1))
    assert "Supermicro AS-1115CS-TNR or equal" in picture()
    assert note_on("vms", deal.offer) == "They all run in one cluster."


def test_the_caption_names_the_model_if_the_first_fact_has_other_sentences():
    running, archive = vm_groups((20, 2, 8, 100), (2, 2, 8, 100))
    deal = deal_of(20, preferences__vendor="Dell", workload__groups=[running, {**archive, "disks_only": True}])
    assert "Dell" not in note_on("vms", deal.offer)
    picture = next(block for block in document_of(deal).blocks if isinstance(block, Figure))
    assert "Each Dell PowerEdge" in str(picture)


def test_an_earlier_revision_gets_no_version():
    text = printed(Deal(read_project(RELEASES / "d8acc59a/sent.rackwright")))
    assert "Proxmox subscriptions with tested updates" in text
    assert VERSION not in text


def test_a_servers_failure_is_no_worse_than_the_loss_of_its_site():
    offer = deal_with_standby_server(6).offer
    loss = "Up to 30 minutes of changes may be lost."
    failures = failures_of(offer)
    for text in (note_on("node", offer), note_on("site", offer), failures["A server fails"]):
        assert text.endswith(loss)
    as_sent_earlier = replace(offer, draft=False, has_service_marks=False)
    assert "24 hours" in note_on("node", as_sent_earlier)


@pytest.mark.parametrize("mbps", [None, 200])
def test_a_restore_from_a_provider_states_its_time(mbps):
    deal = deal_of(12, backup__offsite="hosted", backup__offsite_mbps=mbps)
    copy = deal.design.backup.offsite_copy
    mbps = mbps or copy.mbps_needed
    bytes_per_minute = mbps * 1_000_000 / 8 * 60 * float(deal.sizer.rulebook("offsite.link_share"))
    assert copy.provider_restore_minutes == pytest.approx(copy.seed_bytes / bytes_per_minute, abs=1)
    fire = failures_of(deal.offer)["Fire or theft"]
    assert "Downloading all VMs from the provider takes about" in fire
    assert f"at {mbps} Mbit/s" in fire


def test_the_witness_of_a_standby_cluster_stands_at_the_standby_site():
    data = {
        "format": "rackwright-project/1",
        "sites": [{"name": "Kassel"}, {"name": "Fulda", "role": "standby", "preferences": {"nodes_per_site": 2}}],
        "workload": {"groups": vm_groups((30, 2, 8, 100))},
    }
    deal = Deal(Project.model_validate(data))
    assert [nodes.site for nodes in deal.design.nodes if nodes.role == "qdevice"] == ["Fulda"]
    assert {line.location for line in deal.offer.lines if line.group == "quorum"} == {"Fulda"}
    assert "The standby cluster has a witness" in str(document_of(deal).blocks)
    design = deal.design
    planner = MachinePlanner(design, resolve_answers(deal.project, deal.sizer.rulebook), {})
    _, standby = planner.plan_installations([None, None])
    assert standby.qdevice.legs[0].cidr.rpartition(".")[0] == standby.members[0].legs[0].cidr.rpartition(".")[0]


def test_only_the_seller_reads_that_the_servers_could_be_reused():
    server = {"count": 3, "cores": 32, "memory": "512 GiB", "year": DAY.year - 2}
    deal = deal_of(8, existing__servers=[server], existing__keep_nodes=False)
    assert "could be reused instead" in str(describe_chosen_servers(deal.project, deal.assessment))
    assert "could be reused" not in printed(deal)


def test_the_scope_of_work_has_that_title_only_with_work():
    def titles(deal):
        blocks = document_of(deal).blocks
        return [block.text for block in blocks if isinstance(block, Heading) and block.anchor.startswith("work")]

    deal = deal_of(8)
    assert titles(deal) == ["Virtual machines"]
    assert titles(deal.propose_services()) == ["Scope of work", "Virtual machines"]
