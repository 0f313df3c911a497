"""An example with stored options."""

from functools import cache
from pathlib import Path

from tests.support.days import DAY
from wizard.choices.results.options import keep_option
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.persistence.projects import read_project

SIZER = bundled_sizer()


def example(name="small-company-ha"):
    return read_project(Path(f"tests/data/deals/{name}.json"))


def with_option(project, name, sizer=SIZER, **pins):
    """Return the project with an option that the pins produce; the offered design stays."""
    pinned = with_answers(project, {f"preferences.{pin}": value for pin, value in pins.items()})
    return with_answer(
        project, "options", keep_option(pinned, sizer.size(pinned, DAY, depth="offered").chosen, name).options
    )


@cache
def with_three_options(name="small-company-ha"):
    project = with_option(example(name), "Ceph", topology="hci-ceph", nodes_per_site=5)
    project = with_option(project, "More RAM", topology="hci-ceph", nodes_per_site=5, memory_per_node="768 GiB")
    return with_option(project, "Fast", standard="performance")
