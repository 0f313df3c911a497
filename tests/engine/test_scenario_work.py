"""A scenario computes only the design that it compares."""

from unittest.mock import patch

import pytest

from tests.support.days import DAY
from wizard.api import Project, bundled_sizer
from wizard.choices.fixes.remedies import find_remedies
from wizard.engine.existing_servers import verdict

SIZER = bundled_sizer()


def project_with_hosts(*, keep):
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": [{"count": 23, "vcpus": 2, "memory": "7 GiB", "disk": "90 GiB"}]},
            "existing": {"servers": [{"count": 3, "cores": 32, "memory": "256 GiB"}], "keep_nodes": keep},
        }
    )


@pytest.mark.slow
def test_extras_for_new_hardware_search_no_extension_and_no_saving():
    project = project_with_hosts(keep=False)
    recommended = SIZER.size(project, DAY, depth="offered").recommended
    with (
        patch.object(verdict, "assess_existing") as extensions,
        patch("wizard.engine.assess.with_saving_hints") as hints,
    ):
        assert find_remedies(project, recommended, SIZER.size, DAY)
    assert (extensions.call_count, hints.call_count) == (0, 0)


@pytest.mark.parametrize("keep", [True, False])
def test_the_design_is_that_of_the_whole_assessment(keep):
    project = project_with_hosts(keep=keep)
    assert SIZER.size(project, DAY, depth="design").chosen == SIZER.size(project, DAY, depth="offered").chosen
