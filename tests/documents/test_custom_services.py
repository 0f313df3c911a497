"""A custom item promises what the seller has marked it as, and nothing because of its name."""

import re
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.documents.ordinary_deals import customer_offer, ordinary_deal
from tests.support.documents.passages import customer_files
from tests.support.offers.tiny_deals import changed, offer_of, sent, tiny_project, with_services
from tests.support.property_runs import example_count
from wizard.cli import main
from wizard.documents.offer.commercial.scope import excluded_items
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.summary.introduction_basis import introduction_basis
from wizard.documents.offer.summary.proposal import standard_introduction
from wizard.model.inputs.answers import with_answer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position, add_service, change_terms, mark_services
from wizard.offer.scope.service_scope import sold_services
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.items import bid_facts, is_absent

RELEASE = Path(__file__).parents[1] / "data" / "releases" / "d8acc59a"
NAMES = (
    "Migration workshop",
    "Umzug des Racks",
    "Support for 10 hours (migration not included)",
    "Deinstallation and disposal of the old servers",
    "Travel expenses",
    "Move 60 VMs to Proxmox",
    "Schulung",
    "Installation and commissioning",
)
PLAIN_NAME = "Xyzzy"
WORK = "Installation, and the migration of your VMs"
EXCEPT = ", unless listed as an item"


def with_item(name, project=None, **fields):
    return add_position(project or tiny_project("server"), name, unit="day", quantity=1, unit_net=1200, **fields)


def exclusions(offer):
    return [str(text) for text in excluded_items(offer_source(offer, ENGLISH))]


def promises(offer):
    return re.findall(r"We will [^.]*\.", str(standard_introduction(offer)))


def questions(offer):
    return [remark.key for remark in offer.remarks if remark.kind == "unmarked-service"]


@pytest.mark.parametrize("name", NAMES)
def test_an_unmarked_item_promises_only_its_own_text(name):
    offer = offer_of(with_item(name))
    assert promises(offer) == []
    assert {WORK + EXCEPT, "Training" + EXCEPT, "Changes to your network" + EXCEPT} <= set(exclusions(offer))
    assert str(offer.work_scope.vm_summary).endswith("Migration is not included, except for the items listed.")
    assert offer.work_scope.count_vms("migrated") == 0
    assert offer.work_scope.services[0].we_do.standard is None
    assert (questions(offer), offer.sendable) == (["own-1"], True)


def test_an_item_that_is_none_of_the_services_leaves_the_exclusions_as_they_were():
    offer = offer_of(mark_services(with_item("Migration workshop"), "own-1", ()))
    assert exclusions(offer) == exclusions(offer_of(tiny_project("server")))
    assert (promises(offer), questions(offer)) == ([], [])


def test_a_marked_item_is_the_service_whatever_its_name():
    offer = offer_of(with_item("Move 60 VMs to Proxmox", services=["migration"]))
    assert promises(offer) == ["We will migrate your virtual machines (VMs)."]
    assert "Installation" in exclusions(offer)
    assert "igration" not in " ".join(exclusions(offer))
    assert (offer.work_scope.count_vms("migrated"), questions(offer)) == (6, [])


def test_one_item_can_be_the_installation_and_the_migration():
    offer = offer_of(with_item("Professional services", services=["migration", "installation"]))
    (scope,) = offer.work_scope.services
    assert promises(offer) == ["We will install the system and migrate your virtual machines (VMs)."]
    assert str(scope.contents).split() == ["1", "node;", "6", "VMs"]
    assert "We mount" in str(scope.we_do.standard)
    assert "We migrate" in str(scope.we_do.standard)


def test_a_standard_service_from_the_menu_stays_one_when_it_is_renamed():
    project = add_service(tiny_project("server"), "training", ENGLISH, unit_net=900)
    assert offer_facts(offer_of(changed(project, "own-1", text="Two days on site"))).services == {"training"}


@pytest.mark.parametrize("kind", ["day", "lump"])
def test_a_proposal_does_not_sell_a_marked_service_twice(kind):
    project = add_position(tiny_project("server"), "Move the VMs", unit=kind, unit_net=900, services=["migration"])
    assert [line.key for line in offer_of(with_services(project)).lines if line.includes("migration")] == ["own-1"]


def test_another_custom_item_does_not_end_the_exclusion_of_the_rack():
    offer = offer_of(with_item("Rack screws", group="other"))
    assert exclusions(offer).count("The rack, power distribution and a UPS" + EXCEPT) == 1
    assert (WORK in exclusions(offer), questions(offer)) == (True, [])


def test_sending_changes_no_promise():
    project = with_item("Migration workshop")
    offer = offer_of(sent(project))
    assert not offer.draft
    assert (promises(offer), exclusions(offer)) == ([], exclusions(offer_of(project)))


@pytest.mark.slow
def test_a_revision_of_0_11_keeps_its_promise_and_the_next_one_asks():
    project = read_project(RELEASE / "sent.rackwright")
    offer = offer_of(project, "customer")
    assert "migrate your virtual machines" in promises(offer)[0]
    assert not any(EXCEPT in text or "igration" in text for text in exclusions(offer))
    assert not any(is_absent(fact) for fact in bid_facts(offer) if fact.subject == "migration")
    assert questions(offer_of(change_terms(project, discount_percent=7))) == ["own-1"]


@pytest.mark.slow
def test_only_a_marked_migration_gets_dates():
    project = deal_of(12).project
    assert customer_offer(Deal(with_item("Migration workshop", project))).schedule is None
    assert customer_offer(Deal(with_item("Moving", project, services=["migration"]))).schedule is not None


@pytest.mark.slow
@pytest.mark.parametrize(("services", "count"), [(None, 1), ((), 0)])
def test_the_terminal_names_an_unmarked_service(tmp_path, capsys, services, count):
    path = tmp_path / "deal.rackwright"
    write_project(with_item("Travel expenses", services=services), path)
    assert main(["quote", str(path), "--out", str(tmp_path), "--on", DAY.isoformat()]) == 0
    assert capsys.readouterr().err.count("which service is “Travel expenses”?") == count


def with_own_words(project, words="We migrate only the SQL VMs."):
    (service,) = sold_services(offer_of(project))
    return changed(project, "own-1", we_do=service.written_now(words))


def test_own_words_for_the_migration_replace_our_count_and_promise():
    standard = with_item("Moving", services=["migration", "training"])
    project = with_own_words(standard)
    offer = offer_of(project)
    assert offer.work_scope.services[0].contents is None
    assert offer.work_scope.count_vms("migrated") == 0
    assert str(offer.work_scope.vm_summary).endswith("migration work only as described for that service.")
    assert promises(offer) == ["We will train your administrators."]
    assert "migration work as described under “Scope of work”" in str(standard_introduction(offer))
    assert "Scope of work" not in str(standard_introduction(offer, has_scope=False))
    assert introduction_basis(offer, "Welcome") == introduction_basis(offer_of(standard), "Welcome")
    assert str(standard_introduction(offer_of(sent(project)))) == str(standard_introduction(offer))


def test_own_words_for_the_installation_replace_our_count_and_promise():
    offer = offer_of(with_own_words(with_item("Setup", services=["installation"]), "We only mount the server."))
    assert (offer.work_scope.services[0].contents, promises(offer)) == (None, [])
    assert "installation work as described" in str(standard_introduction(offer))


@pytest.mark.slow
def test_a_migration_in_own_words_gets_no_dates():
    project = with_own_words(with_item("Moving", deal_of(12).project, services=["migration"]))
    assert customer_offer(Deal(project)).schedule is None


def test_an_item_that_is_none_of_the_services_is_listed_only_with_a_text():
    project = add_position(tiny_project("server"), "Travel expenses", unit_net=300, services=())
    assert offer_of(project).work_scope.services == ()
    (scope,) = offer_of(with_own_words(project, "We travel by train.")).work_scope.services
    assert str(scope.effort) == "Quantity 1"


def revised_migration(vm_count):
    project = sent(with_item("Move 6 VMs", services=["migration"]))
    (group,) = project.workload.groups
    return with_answer(project, "workload.groups", (group.model_copy(update={"count": vm_count}),))


def growth_notes(project):
    return [
        " ".join(str(remark.text).split()) for remark in offer_of(project).remarks if remark.kind == "grown-service"
    ]


def test_a_service_that_has_grown_at_the_same_amount_gets_a_note():
    (note,) = growth_notes(revised_migration(8))
    assert "Then: 6 VMs. Now: 8 VMs." in note
    assert growth_notes(changed(revised_migration(8), "own-1", unit_net=1500)) == []
    assert growth_notes(revised_migration(5)) == []


@pytest.mark.slow
def test_the_terminal_names_a_grown_service(tmp_path, capsys):
    path = tmp_path / "deal.rackwright"
    write_project(revised_migration(8), path)
    assert main(["quote", str(path), "--out", str(tmp_path), "--on", DAY.isoformat()]) == 0
    assert "Then: 6 VMs. Now: 8 VMs." in " ".join(capsys.readouterr().err.split())


def passages_with(deal, name, group):
    """Return all that the customer reads, with a neutral name in place of the item's."""
    project = change_terms(with_item(name, deal.project, group=group), number="AN-1")
    files = customer_files(customer_offer(Deal(project, deal.sizer)), ENGLISH)
    texts = (f"{passage.label}: {passage.text}" for passages in files.values() for passage in passages)
    return [text.replace(name, PLAIN_NAME) for text in texts]


@pytest.mark.slow
@pytest.mark.thinned(first=3)
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_renaming_a_custom_item_changes_no_other_sentence_date_or_exclusion(seed):
    deal = ordinary_deal(seed, "en")
    group = ("services", "training", "other")[seed % 3]
    name = "Rack installation migration training"
    assert passages_with(deal, name, group) == passages_with(deal, PLAIN_NAME, group)
