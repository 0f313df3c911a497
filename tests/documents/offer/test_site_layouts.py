"""Offers, proofs and drawings for clusters across rooms, standby sites and shops."""

from datetime import date
from functools import cache

import pytest

from tests.support.deals import deal_of
from tests.support.documents.once import workbook
from tests.support.documents.reading import workbook_cells
from tests.support.documents.scenes import assert_valid_layout, labels_of, picture_of
from tests.support.engine import sites
from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.choices.results.explaining import explanation_step
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.summary.notices import missed_requirement_notes
from wizard.documents.offer.summary.proposal import introduction_blocks
from wizard.documents.offer.technical.failure_table import WORK_CONTINUES, WORK_STOPS, failure_scenarios
from wizard.documents.proofs.collect import collect_proofs
from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.input_labels import input_label
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.tender import Requirement
from wizard.model.values.text import ENGLISH
from wizard.offer.scope.services import estimate_service_days
from wizard.persistence.languages import language
from wizard.persistence.rulebook import bundled_rulebook
from wizard.tender.answering.answers import propose_answer

pytestmark = pytest.mark.slow

DAY = date(2026, 12, 1)
FORMATTER = Formatter(ENGLISH, "EUR")
PROJECTS = {
    "two-rooms": sites.two_rooms(),
    "three-rooms": sites.three_rooms(),
    "san": sites.mirrored_san(),
    "rbd": sites.standby(availability={"site_rpo_minutes": 30}),
    "journal": sites.standby(availability={"site_rpo_minutes": 2}, gbps=10),
    "zsync": sites.standby(12, {"site_rpo_minutes": 30, "rpo_minutes": 15}),
    "backup": sites.standby(),
    "partial": sites.standby(groups=[sites.servers(20), sites.servers(10, name="Test", standby=False)]),
    "shops": sites.shops({}),
    "no-standby": sites.project_with_sites({"Main": "data"}, [sites.servers(12)], {"site_rto_minutes": 240}),
}


@cache
def offer_of(name):
    return make_offer(PROJECTS[name], bundled_sizer().size(PROJECTS[name], DAY), on=DAY)


def scenario(name, event):
    found = next(scenario for scenario in failure_scenarios(offer_of(name)) if str(scenario.event) == event)
    return found.outcome, " ".join(map(FORMATTER.render, found.consequences))


def is_fulfilled(name, text):
    return propose_answer(Requirement(1, "1", text, "exclusion"), collect_proofs(offer_of(name))).status == "fulfilled"


@pytest.mark.parametrize(
    ("name", "outcome", "phrases"),
    [
        ("two-rooms", WORK_CONTINUES, ["Another site takes over", "15 minutes of changes"]),
        ("three-rooms", WORK_CONTINUES, ["No saved data is lost"]),
        ("rbd", WORK_STOPS, ["An administrator starts the VMs", "about 2 hours", "30 minutes of changes"]),
        ("partial", WORK_STOPS, ["An administrator starts the VMs", "takes over 20 of 30 VMs"]),
    ],
)
def test_first_page_states_the_loss_of_a_site(name, outcome, phrases):
    actual, text = scenario(name, "A whole site fails")
    assert actual == outcome
    assert [phrase for phrase in phrases if phrase not in text] == []


def test_standby_servers_are_named_and_not_counted():
    offer = offer_of("rbd")
    main, standby = (site.design for site in offer.design.per_site)
    opening = next(introduction_blocks(offer_source(offer, ENGLISH))).text
    assert f"Proxmox VE cluster of {main.nodes[0].count} servers (nodes). {standby.nodes[0].count} more" in opening
    assert "Each site" not in opening
    assert scenario("rbd", "A server fails")[0] == WORK_CONTINUES
    assert "fleet" not in str(offer.title).lower()


@pytest.mark.parametrize(("name", "count"), [("no-standby", 1), ("rbd", 0)])
def test_a_missed_requirement_has_a_note(name, count):
    assert len(list(missed_requirement_notes(offer_source(offer_of(name), ENGLISH)))) == count


def test_totals_in_a_tender_omit_the_standby():
    nodes = offer_of("rbd").design.per_site[0].design.nodes[0]
    for text, total in (
        ("At least {} servers", nodes.count),
        ("At least {} cores in total", nodes.count * nodes.cores),
    ):
        assert is_fulfilled("rbd", text.format(total))
        assert not is_fulfilled("rbd", text.format(total + 1))


@pytest.mark.parametrize(
    ("text", "true_for", "open_for"),
    [
        ("Must survive the loss of a site", "three-rooms", "rbd"),
        ("RPO at most 30 minutes after the loss of a site", "rbd", "backup"),
        ("RPO at most 5 minutes after the loss of a site", "three-rooms", "rbd"),
        ("RTO at most 30 minutes after the loss of a site", "two-rooms", "rbd"),
        ("RTO at most 100 hours after the loss of a site", "backup", "partial"),
        ("Must survive the failure of one server", "rbd", "shops"),
        ("Must survive the failure of two servers", "san", "three-rooms"),
    ],
)
def test_claims_about_failures_distinguish_node_and_site(text, true_for, open_for):
    assert (is_fulfilled(true_for, text), is_fulfilled(open_for, text)) == (True, False)


@pytest.mark.parametrize("name", PROJECTS)
@pytest.mark.parametrize("code", ["en", "de"])
def test_drawings_have_no_overlap(name, code):
    design = offer_of(name).design
    formatter = Formatter(language(code), "EUR")
    assert_valid_layout(picture_of(design, formatter=formatter).scene)


def test_the_picture_shows_the_replication_and_links_all_rooms():
    labels = labels_of(picture_of(offer_of("rbd").design).scene)
    assert {"Reserve (standby)", "manual failover"} <= set(labels)
    keys = [device.key for device in picture_of(offer_of("three-rooms").design).devices]
    assert {"site-1", "site-2", "site-3"} <= set(keys)


def test_the_qdevice_is_cabled_at_the_third_site():
    assert [run.site for run in offer_of("two-rooms").design.cabling if run.network == "qdevice"] == ["Gate"]


def test_workbook_has_the_replication_figures():
    offer = offer_of("rbd")
    (link,) = offer.design.standby.links
    cells = workbook_cells(workbook(offer, ENGLISH, edition="complete"))["Replication"].values()
    assert all(figure in cells for figure in (link.mbps_needed, link.first_copy_hours, 30))


@pytest.mark.parametrize("name", PROJECTS)
def test_every_formula_input_has_a_label(name):
    offer = offer_of(name)
    related = (*offer.assessment.calculations, *offer.design.calculations)
    steps = (explanation_step(calculation, offer.assessment, related) for calculation in related)
    unlabelled = {
        (step.calculation.key, entry.name)
        for step in steps
        for entry in FORMATTER.labelled_inputs(step.calculation, step.titles)
        if input_label(step.calculation, entry.name, step.titles) is None
    }
    assert unlabelled == set()


@pytest.mark.parametrize(
    ("name", "rule", "times"),
    [("two-rooms", "second_site_days", 1), ("three-rooms", "second_site_days", 2), ("rbd", "replication_days", 1)],
)
def test_rooms_and_replication_take_service_days(name, rule, times):
    rules = bundled_rulebook()
    hardware = offer_of(name).design.configuration
    changed = PROJECTS[name].model_validate({**dict(PROJECTS[name]), "rules": {f"services.{rule}": 13}})
    before, after = (
        estimate_service_days(project, hardware, rules.with_changes(project.rules))["installation"]
        for project in (PROJECTS[name], changed)
    )
    assert after - before == 10 * times


def test_a_remedy_for_one_site_does_not_change_the_others():
    rule = next(rule for rule in REMEDY_RULES if rule.key == "failover")
    offer = offer_of("shops")
    paths = {path for purchase in rule.purchases for path in purchase.answers(offer.project, offer.sized) or {}}
    assert [path for path in paths if "preferences" in path] == []


def test_the_opening_counts_the_vms_that_the_standby_site_lacks():
    assert "20 of 30 VMs can run again" in repr(list(introduction_blocks(offer_source(offer_of("partial"), ENGLISH))))


@pytest.mark.parametrize(("vms", "event"), [(12, "A drive fails"), (200, "A drive or a switch fails")])
def test_only_known_switches_are_said_to_have_a_spare(vms, event):
    deal = deal_of(vms)
    offer = offer_with_drill_results(deal.offer)
    assert str(next(failure_scenarios(offer)).event) == event
