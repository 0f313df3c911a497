"""CPU time of an edit in the window with three changes by hand, against the same edit without any."""

import json

import pytest

from tests.benchmarks.checkouts import ROOT, print_ratios, start_script
from tests.benchmarks.scale import scaled
from tests.support.deals import deal_of
from wizard.persistence.projects import project_text


@pytest.mark.parametrize("vms", scaled([30, 120], [20]))
def test_an_edit_with_changes_by_hand_against_none(tmp_path, vms):
    """Each run has its own process, so that it finds none of another's searches in a cache."""

    def seconds(deal):
        path = tmp_path / "deal.rackwright"
        path.write_text(project_text(deal.project), encoding="utf-8")
        with start_script(ROOT, tmp_path / "settings", "edit_deal.py", path, scaled("7", "1")) as script:
            return json.load(script.stdout)["seconds"]

    without = seconds(deal_of(vms, preferences__vendor="HPE"))
    deal = deal_of(vms).plus("nodes_per_site").plus("memory_per_node").plus("drives_per_node")
    print_ratios(f"{vms} VMs on servers that were changed by hand, and without changes", seconds(deal), without)
    carried_over = seconds(deal.choose_manufacturer("HPE"))
    print_ratios(f"{vms} VMs after a change of manufacturer, with changes and without", carried_over, without)
    assert carried_over.keys() == without.keys()
