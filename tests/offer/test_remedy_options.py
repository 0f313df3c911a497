"""An upgrade taken as an optional item keeps its kind, and a typed price makes it firm."""

from decimal import Decimal

from tests.support.days import DAY
from tests.support.deals import deal_of, sizer_without_onboard_ports
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.flow.offers import make_offer
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position, enter_value
from wizard.offer.items.remedy_options import check_remedy_options, remedy_option_lines, with_remedy_option


def trial_of(deal, key):
    rules = [rule for rule in REMEDY_RULES if rule.key == key]
    [trial] = find_remedies(deal.project, deal.offer.topology, deal.sizer.size, DAY, rules)
    return trial


def take(deal, key):
    deal.apply(with_remedy_option(trial_of(deal, key), ENGLISH))
    return remedy_option_lines(deal.offer, key)[0]


def is_blocked(deal):
    return any(check_remedy_options(make_offer(deal.project, deal.assessment, on=DAY)))


def test_a_typed_price_suffices_until_the_hardware_changes():
    deal = deal_of(6).propose_services()
    line = take(deal, "offline")
    assert "Installation and commissioning, 0.5 days" in str(line.note)
    assert is_blocked(deal.terms(mode="binding"))
    assert not is_blocked(deal.apply(enter_value(deal.project, line, "unit_net", Decimal(1400), DAY)))
    assert not is_blocked(deal.type_server_price(9000))
    assert is_blocked(deal.plus("nodes_per_site"))
    take(deal, "offline")
    assert is_blocked(deal)


def test_pricing_an_item_again_clears_a_cost_that_is_not_known_for_the_new_price():
    deal = deal_of(6)
    line = take(deal, "offline")
    deal.apply(enter_value(deal.project, line, "purchase_net", Decimal(900), DAY))
    assert deal.project.offer.positions[0].purchase_net == 900
    take(deal, "offline")
    assert deal.project.offer.positions[0].purchase_net is None


def test_the_title_follows_what_is_priced_unless_it_was_edited():
    deal = deal_of(6)
    assert str(take(deal, "offsite").text) == "Off-site copy at a provider"
    line = take(deal.answer({"air_gapped": True}), "offsite")
    assert str(line.text) == "Off-site copy on a second server"
    deal.apply(change_position(deal.project, line, text="Copy in Graz")).answer({"air_gapped": None})
    assert str(take(deal, "offsite").text) == "Copy in Graz"
    assert trial_of(deal, "offsite").change.key == "offsite-server"


def test_one_server_is_offered_a_second():
    assert str(trial_of(deal_of(4, availability__ha=False), "failover").remedy.title) == "A second server"


def test_servers_without_a_free_slot_get_a_second_card_in_another_model():
    sizer = sizer_without_onboard_ports()
    deal = deal_of(10, sizer=sizer, availability__rpo_minutes=15, preferences__topology="cluster-replicated")
    trial = trial_of(deal, "cards")
    assert str(trial.remedy.title) == "Servers with a second network card"
    deal.apply(trial.applied_project)
    assert deal.design.node_count == trial.before.sized.node_count
    assert not any(finding.key.endswith("/one-card") for finding in deal.design.findings)
