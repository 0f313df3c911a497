"""What a bill must say, so that it can be ordered and installed as listed."""

import pytest

from tests.support.deals import Deal
from wizard.flow.results.outcome import main_site_design
from wizard.model.inputs.project import Project
from wizard.model.results.design_names import design_headline


def office_and_shop(order):
    sites = [{"name": "Office"}, {"name": "Shop", "role": "branch", "ha": False}]
    vm = {"vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
    groups = [vm | {"count": 40, "site": "Office"}, vm | {"count": 3, "site": "Shop"}]
    data = {"format": "rackwright-project/1", "sites": sites[::order], "workload": {"groups": groups}}
    return Deal(Project.model_validate(data | {"availability": {"ha": True}}))


@pytest.mark.slow
@pytest.mark.parametrize("order", [1, -1])
def test_the_main_cluster_need_not_be_the_first(order):
    design = office_and_shop(order).design
    assert str(design_headline(design)) == "3 nodes with Ceph, plus 1 more site"
    assert main_site_design(design).node_count == design.configuration.clusters[design.main_index].nodes == 3
