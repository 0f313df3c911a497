"""The UPS of each location: its size, and its place in the bill, the documents and sent revisions."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.features import SIZER, project_with
from wizard.choices.fixes.remedies import find_remedies
from wizard.documents.drawings.rack import build_rack_elevations
from wizard.documents.pdf.document import pdf
from wizard.documents.wording.drill_labels import drill_notices
from wizard.documents.wording.formatting import Formatter
from wizard.engine.bill.ups import UpsLedger, cheapest_ups, record_need, runtime_formula
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.pipeline.inputs import evaluation_context
from wizard.flow.offers import make_offer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.ups import UpsUnits
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import project_text
from wizard.prices.parts.part_sketches import PartSketch
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
MODELS = {model.id: model for model in SIZER.catalogue.ups}


def offer_of(project, sizer=SIZER):
    return make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY)


def with_models(*models):
    return replace(SIZER, catalogue=SIZER.catalogue.replaced({"ups": models}))


def ups_lines(design):
    return [(line.part, line.quantity) for line in design.bill if line.group == "ups"]


def ups_findings(design):
    return " ".join(finding.text.render() for finding in design.findings if finding.rule.startswith("ups."))


def words_of(offer):
    return " ".join(pdf_text(pdf(offer, ENGLISH, edition="complete")).split())


def extra_of(project, sizer=SIZER):
    trials = find_remedies(project, offer_of(project, sizer).topology, sizer.size, DAY)
    return next((trial for trial in trials if trial.remedy.key == "ups"), None)


@pytest.mark.parametrize(
    ("load", "vms_per_node", "need", "model", "runtime"),
    [
        ((546, 832), 5, (854, 949, 10), ("ups-smt1500", 1, 0), 21),
        ((1629, 2540), 25, (2546, 2829, 14), ("ups-9px-3000", 1, 1), 32),
        ((1867, 2900), 25, (2918, 3243, 14), ("ups-9px-6000", 1, 1), 41),
        ((3903, 6000), 50, (6099, 6777, 22), ("ups-online-10000", 1, 1), 30),
        ((12000, 18000), 50, (18750, 20834, 22), ("ups-online-10000", 3, 1), 29),
    ],
    ids=["10 VMs", "100 VMs", "1.9 kW", "3.9 kW", "12 kW"],
)
def test_worked_examples(load, vms_per_node, need, model, runtime):
    context = evaluation_context(project_with("UPS"), SIZER.catalogue, SIZER.rulebook, DAY)
    found = record_need(*load, vms_per_node, UpsLedger(Ledger(context.rules), "ups"))
    assert (found.watts, found.va, found.minutes) == need
    units = cheapest_ups(found, context)
    assert (units.part.id, units.sharing, units.batteries) == model
    assert runtime_formula(units, load[0]).value(context.rules) == runtime


@pytest.mark.parametrize(("watts", "minutes"), [(2700, 3), (1629, 8), (1350, 11), (675, 22), (10, 60)])
def test_runtime_follows_the_data_sheet(watts, minutes):
    assert runtime_formula(UpsUnits(location="A", part=MODELS["ups-smt3000"]), watts).value(SIZER.rulebook) == minutes


def test_the_load_is_what_the_location_draws_without_the_ups():
    before, after = (offer_of(project_with("branches", *names)).design for names in ((), ("UPS",)))
    keys = {calculation.key for calculation in after.calculations}
    for old, new in zip(before.locations, after.locations, strict=True):
        assert (new.ups.typical_watts, new.ups.maximum_watts) == (old.power.typical_watts, old.power.maximum_watts)
        assert new.power.rack_units == old.power.rack_units + new.ups.units.part.rack_units
        assert {new.ups.watts_needed.key, new.ups.minutes_needed.key, new.ups.runtime_minutes.key} <= keys
    assert ups_lines(after) == [("ups-smt3000", 1), ("ups-smt1500", 3)]


def test_performance_has_two_units():
    design = offer_of(with_answers(project_with("UPS"), {"preferences.standard": "performance"})).design
    assert [quantity for _, quantity in ups_lines(design)] == [2, 2]  # each with a battery pack


def test_existing_servers_count_with_their_stated_or_an_assumed_draw():
    project = project_with("running", "UPS")
    assumed = offer_of(project).design
    stated = offer_of(with_answers(project, {"existing.servers.0.typical_watts": 200})).design
    assert [design.locations[0].ups.typical_watts for design in (assumed, stated)] == [4 * 2 * 300, 4 * 200]
    assert "4 existing servers is unknown" in ups_findings(assumed)
    assert not ups_findings(stated)


@pytest.mark.parametrize(("ids", "reason"), [((), "has no priced UPS"), (["ups-smt1500"], "is rated for 1,333")])
def test_without_a_sufficient_model_the_ups_is_on_request(ids, reason):
    sizer = with_models(*(MODELS[id].model_copy(update={"watts": 100}) for id in ids))  # eight are too few
    design = offer_of(project_with("UPS"), sizer).design
    assert [line.on_request for line in design.bill if line.group == "ups"] == [True]
    assert reason in ups_findings(design)
    assert extra_of(project_with(), sizer) is None


def test_a_model_of_the_partner_is_chosen():
    values = {"vendor": "Acme", "name": "Tower", "va": 2200, "watts": 2000, "half_load_minutes": 15}
    assert "full_load_minutes" in PartSketch("ups", values | {"full_load_minutes": 20}).errors()
    model = PartSketch("ups", values | {"full_load_minutes": 5}).build("ups-acme")
    sizer = with_models(*MODELS.values(), model.model_copy(update={"price": MODELS["ups-smt1500"].price}))
    assert ups_lines(offer_of(project_with("UPS"), sizer).design) == [("ups-acme", 1)]


@pytest.mark.parametrize("names", [(), ("configured",), ("budget", "branch")])
def test_the_extra_adds_only_the_ups(names):
    trial = extra_of(project_with(*names))
    assert trial.after.design.configuration == trial.before.design.configuration
    assert trial.remedy.once_net == trial.after.design.ups_net > 0


@pytest.mark.parametrize("answers", [{"existing.ups": True}, {"survey": {"keep": "tape,ups"}}])
def test_a_customer_with_a_ups_gets_no_extra(answers):
    project = with_answers(project_with(), answers)
    assert extra_of(project) is None
    assert "only while your UPS lasts" in words_of(offer_of(project))


@pytest.mark.parametrize("mode", ["indication", "binding"])
@pytest.mark.parametrize("is_stored", [False, True])
def test_a_model_with_an_own_price_comes_before_a_cheaper_example(is_stored, mode):
    firm = {"confidence": "A", "indicative": False, "valid_until": date.max}
    own = SIZER.catalogue.with_each_price(lambda price: price.model_copy(update=firm))
    sizer = replace(SIZER, catalogue=own.replaced({"ups": (MODELS["ups-smt3000"], *own.ups[2:])}, indicative=False))
    hardware = offer_of(project_with()).design.configuration if is_stored else None
    project = with_answers(project_with("UPS"), {"configuration": hardware, "offer.mode": mode})
    assert ups_lines(offer_of(project, sizer).design) == [("ups-9px-3000", 1)]


def test_the_ups_counts_in_the_budget():
    total = offer_of(project_with()).total_net
    design = offer_of(with_answers(project_with("UPS"), {"budget.net": total})).design
    assert design.ups_net
    assert design.price.total_net <= total


def test_the_ups_follows_hardware_that_was_changed():
    hardware = offer_of(with_answers(project_with(), {"preferences.nodes_per_site": 8})).design.configuration
    design = offer_of(with_answers(project_with("UPS"), {"configuration": hardware})).design
    assert ups_lines(design) == [("ups-9px-6000", 1)]


def test_a_removed_ups_is_not_promised():
    project = project_with("UPS")
    line = next(line for line in offer_of(project).lines if line.group == "ups")
    design = offer_of(change_position(project, line, removed=True)).design
    assert any("New UPS at each location" in finding.text.render() for finding in design.blockers)


@pytest.mark.parametrize("is_listed", [True, False])
def test_a_sent_revision_keeps_its_ups(is_listed):
    project = project_with("UPS")
    sent = freeze_revision(project, replace(offer_of(project), sendable=True), ENGLISH)
    sent = Project.model_validate_json(project_text(sent))
    sizer = with_models(MODELS["ups-9px-6000"].at(Decimal(1)), *[MODELS["ups-smt3000"]] * is_listed)
    for choice, model in ((None, "ups-smt3000"), ("same-hardware", "ups-smt3000"), ("size-again", "ups-9px-6000")):
        design = offer_of(with_next_revision(sent, choice) if choice else sent, sizer).design
        assert (ups_lines(design), design.locations[0].ups.units.part.id) == ([(model, 1)], model)


def test_a_sent_ups_that_todays_rules_find_too_small_gets_a_warning():
    project = project_with("UPS")
    sent = freeze_revision(project, replace(offer_of(project), sendable=True), ENGLISH)
    sizer = replace(SIZER, rulebook=SIZER.rulebook.with_changes({"ups.minimum_runtime": 20}))
    design = offer_of(with_next_revision(sent, "same-hardware"), sizer).design
    assert ups_lines(design) == [("ups-smt3000", 1)]
    assert "The UPS as sent is too small" in ups_findings(design)


def test_a_missing_ups_is_reported_once_and_with_the_reason_for_no_extra():
    assert ups_findings(offer_of(project_with("branch")).design).count("No UPS is planned") == 1
    assert "no priced UPS to offer" in ups_findings(offer_of(project_with(), with_models()).design)


def test_projects_without_a_ups_are_serialised_as_before():
    assert '"ups"' not in project_with().model_dump_json() + with_models().catalogue.model_dump_json()


def test_the_documents_show_the_ups():
    offer = offer_of(project_with("UPS", "topology pin"))
    words = words_of(offer)
    runtime = f"empty after an estimated {offer.design.locations[0].ups.runtime_minutes}"
    assert all(part in words for part in (runtime, "Connection of the UPS", "Rating and runtime are estimates"))
    assert "power distribution, UPS" not in words
    assert build_rack_elevations(offer.design, Formatter(ENGLISH, "EUR"))[0].machines[0].name.startswith("UPS")
    assert any("before the UPS is empty" in notice.render() for notice in drill_notices(offer.design))
    runbook = handover_text_files(build_handover_plan(offer, {}, SIZER), ENGLISH)["runbook.md"]
    step = runbook.partition("Set up the shutdown on power failure")[2]
    assert step.index("power-cut down") < step.index("power-cut up") < step.index("mains supply")


def test_a_large_load_is_shared_and_its_packs_are_billed_and_racked():
    design = offer_of(with_answers(project_with("UPS"), {"workload.groups.0.count": 900})).design
    (location,) = design.locations
    units = location.ups.units
    assert units.sharing > 1
    assert ups_lines(design) == [
        (units.part.id, units.sharing),
        ("ups-battery-pack-240v", units.sharing * units.batteries),
    ]
    assert sum(device.count for device in location.devices if device.kind == "ups") == units.count * (
        1 + units.batteries
    )
    assert location.ups.runtime_minutes >= location.ups.minutes_needed
