"""The configurator's rows, steps, tabs, prices and notices, without a window."""

import pytest

from tests.support.offers.configurator import chosen_design, example, size, total
from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.choices.configurator.rows import HARDWARE_ROWS, design_values, editable_pins, shown_site
from wizard.choices.configurator.tabs import design_tabs
from wizard.choices.design.main_findings import open_warnings_and_blockers
from wizard.choices.results.options import keep_option
from wizard.model.inputs.pins import HARDWARE_PINS
from wizard.model.values.judgement import Level

pytestmark = pytest.mark.slow


def test_every_hardware_pin_is_in_exactly_one_row():
    assert sorted(pin for row in HARDWARE_ROWS for pin in row.pins) == sorted(HARDWARE_PINS)


@pytest.mark.thinned(only=("small-company-ha",))
@pytest.mark.parametrize("name", ["vmware-replacement", "small-company-ha", "branch-office"])
def test_pinning_any_shown_value_keeps_the_price(name):
    project = example(name)
    values = design_values(chosen_design(project))
    assert {"topology", "nodes_per_site", "cpu", "memory_per_node"} <= values.keys()
    assert {pin: total(with_pins(project, {pin: value})) for pin, value in values.items()} == dict.fromkeys(
        values, total(project)
    )


def test_a_server_replaces_a_pinned_manufacturer():
    platform = design_values(size(example(vendor="HPE")).chosen)["platform"]
    assert with_pins(example(vendor="Lenovo"), {"platform": platform}).preferences.pinned() == ("platform",)


@pytest.mark.parametrize("name", ["vmware-replacement", "server-check", "fleet"])
def test_each_tab_is_the_only_offered_one_after_its_click(name):
    project = example(name)
    for tab in design_tabs(project, size(project)):
        selected = tab.select(project)
        assert [other.key for other in design_tabs(selected, size(selected)) if other.is_offered] == [tab.key]


def test_changing_a_selected_option_leaves_the_option_as_it_was():
    project = example(nodes_per_site=6)
    kept = keep_option(project, size(project).chosen, "Six")
    changed = with_pins(kept, {"nodes_per_site": 7})
    assert design_values(chosen_design(changed))["nodes_per_site"] == 7
    assert changed.options == kept.options
    assert [tab.key for tab in design_tabs(changed, size(changed)) if tab.is_offered] == ["current"]


def test_blockers_come_first_and_no_warning_is_lost():
    project = example(nodes_per_site=3, memory_per_node="256 GiB")
    assessment = size(project)
    findings = open_warnings_and_blockers(project, assessment)
    design = assessment.chosen
    assert design.blockers
    levels = [Level.BLOCKER] * len(design.blockers) + [Level.WARNING] * len(design.warnings)
    assert [finding.level for finding in findings] == levels


def test_only_the_node_count_can_be_changed_beside_retained_servers():
    project = example("server-check")
    assert editable_pins(size(project).chosen) == {"nodes_per_site"}


def test_a_fleet_shows_its_main_site_first():
    design = size(example("fleet")).chosen
    name, site = shown_site(design, PinScope.of(design))
    assert name == "Headquarters"
    assert site.storage.usable_bytes < design.storage.usable_bytes
