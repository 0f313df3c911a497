"""A sent revision stores its evaluated result, which no later rule, price or wording changes."""

import base64
import json
import lzma
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from fractions import Fraction
from functools import cache

import pytest

from tests.support.days import DAY
from tests.support.engine.layouts import LAYOUTS, project_of
from tests.support.engine.sites import unequal_sites
from tests.support.offers.sent_results import SIZER, full_offer, with_other_prices
from tests.support.property_runs import example_count
from wizard.choices.fixes.remedies import find_remedies
from wizard.documents.offer.document import offer_document
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.stored.snapshot import DamagedSnapshotError, restore_snapshot, take_snapshot
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.offer.items.position_edits import change_terms
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.files import LARGEST_FILE
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text
from wizard.sending.preparing import with_additions_of
from wizard.sending.revisions import freeze_revision

LATER = DAY + timedelta(days=3)
SEEDS = range(example_count(1))


def send(project):
    """Return the project as it is read again after sending, and the customer's offer that was sent."""
    offer = full_offer(project)
    internal = with_additions_of(make_offer(project, SIZER.size(project, DAY), on=DAY, view="internal"), offer)
    return Project.model_validate_json(project_text(freeze_revision(project, internal, ENGLISH))), offer


@cache
def sent(layout, seed=0):
    return send(project_of(layout, seed))


def with_other_rules():
    """Return a sizer in which every rule has another value."""
    values = {id: rule.value * Fraction(7, 5) for id, rule in SIZER.rulebook.items() if rule.value}
    return Sizer(SIZER.catalogue, SIZER.rulebook.with_values(values))


def items_of(offer):
    return [(line.position, line.key, line.quantity) for line in offer.lines]


@pytest.mark.slow
@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_rule_changes_a_figure_or_a_sentence(layout, seed, monkeypatch):
    project, original = sent(layout, seed)
    expected = offer_with_drill_results(replace(original, draft=False))
    changed = with_other_rules()
    monkeypatch.setattr("wizard.flow.drill.bundled_rulebook", lambda: changed.rulebook)
    later = offer_with_drill_results(full_offer(project, changed, LATER + timedelta(days=400)))
    assert (later.sized, later.groups, later.expansion) == (expected.sized, expected.groups, expected.expansion)
    assert offer_document(later, language("de")).blocks == offer_document(expected, language("de")).blocks
    assert changed.size(project, LATER).chosen.storage == original.sized.storage


@pytest.mark.slow
@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("layout", LAYOUTS)
def test_repricing_and_discounts_change_no_item(layout, seed):
    project, original = sent(layout, seed)
    repriced = with_next_revision(project, "same-hardware")
    same_prices = make_offer(repriced, SIZER.size(repriced, LATER, depth="offered"), on=LATER)
    assert (items_of(same_prices), same_prices.total_net) == (items_of(original), original.total_net)
    for changed in (repriced, change_terms(project, discount_percent=Decimal(3))):
        offer = make_offer(changed, with_other_prices(seed).size(changed, LATER, depth="offered"), on=LATER)
        assert (str(offer.revision_label), items_of(offer)) == ("Rev. B, draft", items_of(original))


@pytest.mark.slow
@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("layout", LAYOUTS)
def test_an_extra_that_only_adds_parts_costs_something(layout, seed):
    project, original = sent(layout, seed)
    trials = find_remedies(project, original.topology, with_other_prices(seed).size, LATER)
    assert trials
    for trial in trials:
        before, after = ({line.key: line.quantity for line in offer.lines} for offer in (trial.before, trial.after))
        if all(after.get(key, 0) >= quantity for key, quantity in before.items()):
            assert min(trial.remedy.once_net, trial.remedy.per_year_net) >= 0
        if trial.remedy.key in ("offsite", "offline", "history"):
            assert trial.after.sized.configuration.clusters == original.sized.configuration.clusters


@pytest.mark.slow
def test_the_internal_view_keeps_its_purchase_prices_and_the_customer_gets_no_result():
    project = change_terms(project_of("single"), markup_percent=Decimal(25))
    key = full_offer(project).lines[0].key
    project, _ = send(with_answers(project, {"offer.edits": [{"key": key, "purchase_net": "1234.56"}]}))
    assert full_offer(project, view="internal").costing.lines[0].purchase_net == Decimal("1234.56")
    embedded = project_text(full_offer(project).project)
    assert project.revisions[0].result
    assert '"result"' not in embedded
    assert "1234.56" not in embedded


@pytest.mark.slow
def test_a_damaged_result_leaves_the_items_and_marks_the_offer_as_a_copy():
    project, original = sent("single")
    damaged = project.revisions[0].model_copy(update={"result": project.revisions[0].result[:-40]})
    offer = full_offer(project.model_copy(update={"revisions": (damaged,)}))
    assert (str(offer.revision_label), items_of(offer)) == ("Rev. A, copy", items_of(original))
    assert offer_with_drill_results(offer).sized.downtime is None


@pytest.mark.slow
def test_ten_revisions_of_two_hundred_sites_can_be_saved():
    project = with_answers(unequal_sites(21), {"offer.vendor": "Example Systems Ltd"})
    frozen = freeze_revision(project, make_offer(project, SIZER.size(project, DAY), on=DAY, view="internal"), ENGLISH)
    assert len(project_text(frozen).encode()) * 10 * 10 < LARGEST_FILE


def test_a_message_keeps_its_translation_when_it_is_reworded():
    then = Language("de", {"{n} old nodes": "{n} alte Knoten"})
    restored = restore_snapshot(take_snapshot(Text("{n} old nodes", n=3), [ENGLISH, then]))
    assert (restored.render(Language("de", {"other": "anders"})), str(restored)) == ("3 alte Knoten", "3 old nodes")


def packed(*nodes):
    return base64.b64encode(lzma.compress(json.dumps(nodes).encode())).decode()


def test_a_field_that_a_later_version_added_or_dropped_is_tolerated():
    restored = restore_snapshot(packed("existing.Shortfall cores gone", 4, 5, ["record", 3, 2, 1]))
    assert (restored.cores, restored.memory_bytes) == (4, 0)


@pytest.mark.parametrize(
    "text",
    [
        "not base64!",
        packed("snapshot.import_module name", "os", ["record", 2, 1]),
        packed("money.Decimal", "1", ["enum", 2, 1]),
        packed(0, *[["tuple", 1, 1]] * 60),
        packed(["tuple", 5]),
    ],
)
def test_only_the_models_own_records_are_restored(text):
    with pytest.raises(DamagedSnapshotError):
        restore_snapshot(text)
