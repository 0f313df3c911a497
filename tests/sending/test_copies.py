"""A copy for another customer has nothing of the previous one; one for the same customer has all but the revisions."""

from itertools import product

import pytest

from tests.support.days import DAY
from tests.support.features import FEATURES, SIZER, project_with
from tests.support.offers.sending import TRAINING, offer_of, send
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Existing, Project
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import project_text
from wizard.sending.copies import CopyChoice, copy_for_new_customer, copy_offer

PRIVATE = {
    "title": "Imaginary move",
    "backup.product": "Imaginary Backup",
    "licences.owned.sql_standard": 8,
    "offer.goal": "Imaginary leaves VMware",
    "offer.discount_percent": 3,
    "offer.groups": [{"group": "nodes", "discount_percent": 4, "markup_percent": 20}],
    "offer.edits": [{"key": "nodes/ram-rdimm-16@Works", "unit_net": 77, "discount_percent": 5, "note": "Imaginary"}],
    "offer.positions": [TRAINING | {"discount_percent": 6, "after": "nodes/ram-rdimm-16@Works"}],
}
TRACES = ("Imaginary", "Old host", "Works", "Annex", "Shop", "Depot", '"cpu_percent"', "discount_percent", "75000")


@pytest.mark.parametrize(("design", "prices"), list(product((False, True), repeat=2)))
def test_only_the_chosen_parts_are_copied(design, prices):
    project = with_answers(project_with("branch", "vmware", "as used", "budget"), PRIVATE)
    copy = copy_for_new_customer(project, ENGLISH, CopyChoice(design, prices))
    assert [trace for trace in TRACES if trace in project_text(copy)] == []
    assert (copy.title, copy.existing, copy.licences.owned.sql_standard) == ("", Existing(), 0)
    assert copy.offer.vendor == project.offer.vendor
    groups = [(group.name, group.count, group.site) for group in copy.workload.groups]
    assert groups == ([("Group 1", 30, None), ("Group 2", 2, "Site 2")] if design else [])
    assert [item.unit_net for item in (*copy.offer.edits, *copy.offer.positions)] == ([77, 900] if prices else [])


@pytest.mark.slow
@pytest.mark.parametrize("feature", FEATURES)
def test_sent_hardware_is_copied_unless_it_is_another_customers(feature):
    sent = send(project_with(feature))
    original = offer_of(sent)
    variant = copy_offer(sent, ENGLISH, CopyChoice(same_customer=True), SIZER.size, DAY)
    assert (variant.customer, variant.existing, variant.offer.number) == (sent.customer, sent.existing, None)
    offer = offer_of(variant)
    assert (offer.revision, offer.total_net) == ("A", original.total_net)

    copy = copy_offer(sent, ENGLISH, CopyChoice(), SIZER.size, DAY)
    text = project_text(copy)
    assert [trace for trace in TRACES if trace in text] == []
    offer = offer_of(copy)
    assert (offer.revision, offer.design.retained_nodes) == ("A", 0)
    assert bool(offer.design.blockers) == bool(original.design.blockers)
    if feature == "as used":
        assert offer.total_net > original.total_net, "the hardware was enough only for the measured load"
    elif not original.design.retained_nodes:
        assert offer.total_net == original.total_net


@pytest.mark.slow
def test_fixed_hardware_follows_the_answers_of_another_customer():
    project = project_with()
    original = offer_of(project)
    fixed = with_answers(project, {"configuration": original.design.configuration})
    copy = copy_offer(fixed, ENGLISH, CopyChoice(), SIZER.size, DAY)
    assert offer_of(copy).total_net == original.total_net
    assert offer_of(with_answers(copy, {"workload.groups.0.count": 5})).total_net < original.total_net


def test_an_item_loses_the_previous_customers_name():
    texts = ("Freight to fantasia Metal Works", "Fantasia cable")
    items = [{"id": f"i{number}", "text": text, "unit_net": 9} for number, text in enumerate(texts)]
    answers = {"customer": {"name": "Fantasia Metal Works Ltd"}, "offer": {"positions": items}}
    copy = copy_for_new_customer(Project.model_validate({"format": "rackwright-project/1", **answers}), ENGLISH)
    assert [item.text for item in copy.offer.positions] == ["Freight to Customer", "Fantasia cable"]
