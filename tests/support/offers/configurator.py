"""Open an example in the configurator, and change it."""

from functools import cache

from tests.support.days import DAY
from tests.support.paths import DEALS
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.choices.configurator.rows import design_values
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.persistence.projects import read_project

EXAMPLES = DEALS


def example(name="vmware-replacement", **pins):
    return with_pins(with_answer(read_project(EXAMPLES / f"{name}.json"), "budget.net", None), pins)


def size(project, on=DAY, **options):
    return bundled_sizer().size(project, on, **options)


def chosen_design(project):
    """Return the design alone, without the search for others beside it."""
    return size(project, depth="design").chosen


def total(project):
    return size(project, depth="design").offer_total_net


@cache
def opened(name):
    project = read_project(EXAMPLES / f"{name}.json")
    return project, size(project, depth="offered").chosen


def editor(project, site=None, last=None):
    design = size(project, depth="offered").chosen
    return HardwareEditor(project, design, PinScope.of(design, site), bundled_sizer(), DAY, last)


def after(state, site=None):
    return editor(state.project, site, state)


def values_of(project, site=None):
    design = chosen_design(project)
    return design_values(design, PinScope.of(design, site))
