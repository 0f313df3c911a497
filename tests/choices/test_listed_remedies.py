"""What an offer lists unasked, what it says instead of an unlisted option, and how an option describes itself."""

from dataclasses import replace
from typing import get_args

import pytest

from tests.support.deals import SIZER, Deal, deal_of, vm_groups
from tests.support.documents.blocks import with_plain_spaces
from tests.support.documents.example_documents import document_texts
from tests.support.offers.remedies import example_with_answers, remedies_by_key
from wizard.choices.fixes import remedies
from wizard.choices.fixes.remedies import with_remedies
from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.documents.offer.document import offer_document
from wizard.flow.document_defaults import export_needs
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.export_options import SELF_ASSESSMENT_ORDER
from wizard.model.inputs.project import Project
from wizard.model.sales.remedy import RemedyKey
from wizard.model.values.judgement import Level
from wizard.model.values.text import ENGLISH
from wizard.offer.items.remedy_options import with_remedy_option
from wizard.sending.preparing import complete_offer

pytestmark = pytest.mark.slow

MESH = {"preferences.topology": "hci-ceph-mesh", "preferences.max_nodes_per_site": None}
NO_BUDGET = {"budget.net": None}
STANDBY = {
    "sites": [{"name": "Plant"}, {"name": "Depot", "role": "standby"}],
    "site_links": [{"between": ["Plant", "Depot"], "rtt_ms": 10, "gbps": 1}],
    "availability": {"survive_site_loss": True},
}
CARD_BENEFIT = "A node stays connected if a network card fails."
SWITCH_BENEFIT = "More nodes can join without recabling."


def deal_with(*rows, **answers):
    data = {"format": "rackwright-project/1", "workload": {"groups": vm_groups(*rows)}, **answers}
    return Deal(Project.model_validate(data))


def example(name, answers=None):
    return Deal(example_with_answers(name, answers))


def small_mesh():
    """Return a deal whose second network card needs the switches that would replace its mesh."""
    return deal_with((4, 4, 16, 500), availability={"rpo_minutes": 0}, preferences={"vendor": "HPE"})


def standby_on_a_budget():
    return deal_with((100, 4, 12, 180), budget={"net": 270_000}, **STANDBY)


def listed(deal):
    return {remedy.key: remedy for remedy in with_remedies(deal.offer, deal.project, SIZER.size).remedies}


def take(deal, key):
    return deal.apply(with_remedy_option(remedies_by_key(deal.project)[key], ENGLISH))


def printed(deal):
    offer = offer_with_drill_results(with_remedies(deal.offer, deal.project, SIZER.size))
    return with_plain_spaces("\n".join(document_texts(offer_document(offer, ENGLISH))))


def test_an_offer_lists_only_simple_additions_and_prices_nothing_else(monkeypatch):
    deal = small_mesh()
    tried = []
    monkeypatch.setattr(remedies, "_LAST_TRIALS", type(remedies._LAST_TRIALS)(maxsize=1))
    try_remedy = remedies._try_remedy
    monkeypatch.setattr(remedies, "_try_remedy", lambda rule, *rest: tried.append(rule.key) or try_remedy(rule, *rest))
    assert list(listed(deal)) == ["offsite", "offline", "ups"]
    assert set(tried) <= {"backup", "failover", "offsite", "offline", "ups"}


def test_an_optional_item_is_listed_beside_them():
    assert list(listed(take(small_mesh(), "nvme"))) == ["offsite", "offline", "ups", "nvme"]


def test_a_backup_that_replaces_servers_is_not_listed():
    deal = deal_with((90, 4, 6, 90), backup={"wanted": False}, **STANDBY)
    assert remedies_by_key(deal.project)["backup"].remedy.is_alternative
    assert list(listed(deal)) == ["ups"]


def test_the_automatic_restart_is_listed_only_if_it_needs_no_other_hardware():
    assert "failover" in listed(deal_with((4, 16, 96, 1000), availability={"ha": False}))
    assert "failover" not in listed(deal_of(30, availability__ha=False, preferences__topology="hci-ceph"))
    single = example("branch-shop", NO_BUDGET)
    assert "failover" in remedies_by_key(single.project)
    assert "failover" not in listed(single)


def test_a_self_assessment_lists_every_purchase_once():
    deal = small_mesh()
    needs = export_needs(SELF_ASSESSMENT_ORDER, "indication", "customer")
    by_key = {remedy.key: remedy for remedy in complete_offer(deal.offer, deal.project, SIZER.size, needs).remedies}
    assert list(by_key) == ["offsite", "offline", "healing", "cards", "ups", "nvme"]
    assert str(by_key["cards"].effect) == f"{CARD_BENEFIT} {SWITCH_BENEFIT}"


DEALS = {
    "backup": lambda: example("branch-shop", {"backup.wanted": False}),
    "drives": lambda: example("branch-shop", {"availability.disk_failures": 0, "preferences.topology": "single-disk"}),
    "failover": lambda: example("branch-shop", NO_BUDGET),
    "memory": lambda: deal_with(
        (9, 2, 8, 100),
        (4, 4, 16, 200),
        (3, 4, 256, 1000),
        availability={"node_failures": 2},
        preferences={"waived": ["capacity"], "nodes_per_site": 6, "topology": "hci-ceph", "memory_per_node": "320 GiB"},
    ),
    "offsite": small_mesh,
    "offline": small_mesh,
    "history": lambda: example("branch-shop", {"backup.keep": {"daily": 3}}),
    "restore": lambda: example(
        "vmware-replacement", {"existing.switch_gbps": 1, "preferences.vm_gbps": 1, **MESH, **NO_BUDGET}
    ),
    "healing": small_mesh,
    "memory-limit": standby_on_a_budget,
    "switches": small_mesh,
    "flash": lambda: example("branch-shop", {"workload.groups": vm_groups((1, 2, 8, 10_240))}),
    "disk": lambda: example("branch-shop", {"workload.groups": vm_groups((1, 2, 8, 9216))}),
    "network": standby_on_a_budget,
    "ups": small_mesh,
    "nvme": small_mesh,
    "cards": small_mesh,
    "ceph-ports": lambda: deal_of(300, preferences__drives_per_node=8),
}
REWORDED = {
    "backup": "Lost data cannot be restored.",
    "drives": "Its data is lost unless it has been backed up.",
    "failover": "They run again after a repair and restore.",
    "offsite": "Both your data and its backups could be destroyed.",
    "offline": "An attacker could delete the backups too.",
    "healing": "Until the repair, there is one fewer copy of your data.",
    "network": "4 × 10 Gbit/s SFP+",
    "cards": "are down until an administrator steps in.",
}
"""How page 1, the failures or the prerequisites state a limit."""


@pytest.mark.parametrize("key", get_args(RemedyKey))
def test_a_limit_is_stated_although_its_remedy_is_not_listed(key):
    offer = offer_with_drill_results(DEALS[key]().offer)
    text = with_plain_spaces("\n".join(document_texts(offer_document(offer, ENGLISH))))
    rule = next(rule for rule in REMEDY_RULES if rule.key == key)
    findings = [found for found in offer.findings if any(cause.rule in rule.rules for cause in found.causes)]
    assert findings
    for finding in findings:
        if finding.level is Level.WARNING or finding.role is not None:
            assert REWORDED.get(key, with_plain_spaces(finding.text.render(ENGLISH))) in text


def test_nvme_drives_are_not_offered_for_the_standby_site_alone():
    deal = deal_with((90, 4, 6, 90), backup={"wanted": False}, **STANDBY)
    assert "choice.sata_osds" in {finding.rule for finding in deal.design.findings}
    (purchase,) = next(rule for rule in REMEDY_RULES if rule.key == "nvme").purchases
    assert purchase.change(deal.pricer, deal.design) is None


def test_an_option_names_the_only_site_that_it_changes():
    trials = remedies_by_key(standby_on_a_budget().project)
    assert str(trials["network"].remedy.title) == "Depot: Switches for the VM network"
    assert str(trials["offline"].remedy.effect).endswith("The hardware for this is located at Plant.")
    assert str(trials["ups"].remedy.title) == "UPS"


def test_equal_hardware_has_one_optional_item_with_both_effects():
    deal = take(small_mesh(), "switches")
    trials = remedies_by_key(deal.project)
    assert trials["cards"].remedy.positions == trials["switches"].remedy.positions != ()
    assert str(listed(deal)["switches"].effect) == f"{SWITCH_BENEFIT} {CARD_BENEFIT}"
    assert "cards" not in listed(deal)
    (item,) = take(deal, "cards").project.offer.positions
    assert item.note.startswith(f"{CARD_BENEFIT} {SWITCH_BENEFIT}")


def test_two_stored_items_for_equal_hardware_are_one_choice():
    deal = take(small_mesh(), "switches")
    separate = replace(remedies_by_key(deal.project)["cards"], same_hardware=())
    deal.apply(with_remedy_option(separate, ENGLISH))
    assert len(deal.project.offer.positions) == 2
    assert list(listed(deal)) == ["offsite", "offline", "cards", "ups"]
    text = printed(deal)
    assert text.count(SWITCH_BENEFIT) == 1
    offer = with_remedies(deal.offer, deal.project, SIZER.size)
    assert "Order only one of the two." in str(offer_document(offer, ENGLISH).blocks)
