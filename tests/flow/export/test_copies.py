"""A copy for another customer has nothing of the previous one."""

from itertools import product

import pytest

from tests.support.days import DAY
from tests.support.features import FEATURES, SIZER, project_with
from tests.support.flow.sending import TRAINING, offer_of, send
from wizard.flow.export.copies import CopyChoice, copy_for_new_customer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Existing
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import project_text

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
def test_fixed_hardware_is_copied_unless_it_is_the_customers(feature):
    project = project_with(feature)
    design = SIZER.size(project, DAY, offered_only=True).chosen
    copy = copy_for_new_customer(send(with_answers(project, {"configuration": design.configuration})), ENGLISH)
    assert [trace for trace in TRACES if trace in project_text(copy)] == []
    offer = offer_of(copy)
    assert (offer.revision, offer.design.retained_nodes) == ("A", 0)
    assert design.retained_nodes or offer.total_net == design.price.total_net
