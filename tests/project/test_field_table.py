"""The table of fields agrees with the project model."""

from fractions import Fraction

from wizard.model.inputs.answers import answer_types, differs_from_default, with_answers
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.workload import Workload
from wizard.model.labels.field_table import FIELDS


def test_every_path_is_a_field_of_the_project():
    for path in FIELDS:
        if path.startswith("sites."):
            assert path.removeprefix("sites.") in Site.model_fields
        else:
            assert answer_types(path), path
    assert answer_types("availability.rpo_minutes") == {Fraction, type(None)}


def test_an_answer_that_repeats_the_default_does_not_differ_from_it():
    project = Project(format="rackwright-project/1", workload=Workload(groups=()))
    assert not differs_from_default(project, "backup.keep.daily")
    project = with_answers(project, {"backup.sync": "pull", "offer.show_discounts": False})
    assert not differs_from_default(project, "backup.sync")
    assert differs_from_default(project, "offer.show_discounts")
