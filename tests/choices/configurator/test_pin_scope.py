"""Which machines a pin applies to, and how the rows name parts and explain what is locked."""

import pytest

from tests.support.offers.configurator import example, size
from wizard.choices.configurator.pin_scope import with_pins
from wizard.choices.configurator.rows import design_values, editable_pins, explain_locked_rows
from wizard.choices.current_setup.upgrade_prices import with_upgrade_option
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import Language
from wizard.model.values.units import GIB

pytestmark = pytest.mark.slow


def tie_breaker(**pins):
    return size(example("two-sites", **pins)).chosen.configuration.clusters[0].tie_breaker


def test_a_pinned_server_does_not_apply_to_the_tie_breaker():
    design = size(example("two-sites")).chosen
    platform = design_values(design)["platform"]
    automatic = design.configuration.clusters[0].tie_breaker
    assert automatic.chassis.part.id != platform
    assert tie_breaker(platform=platform) == automatic


def test_a_pinned_manufacturer_applies_to_the_tie_breaker():
    assert not tie_breaker().chassis.part.is_made_by("Dell")
    assert tie_breaker(vendor="Dell").chassis.part.is_made_by("Dell")


def test_locked_rows_are_explained():
    project = example("server-check")
    assert "The nodes are the existing servers" in str(explain_locked_rows(size(project).chosen))
    assert explain_locked_rows(size(example()).chosen) is None


def test_pins_apply_to_the_added_nodes_of_an_extension():
    project = with_pins(with_upgrade_option(example("server-check"), "nodes"), {"memory_per_node": 512 * GIB})
    design = size(project).chosen
    assert "memory_per_node" in editable_pins(design)
    assert "describe the added nodes" in str(explain_locked_rows(design))
    assert {nodes.owned for nodes in design.nodes if nodes.memory_bytes == 512 * GIB} == {False}


def test_part_names_are_translated_like_those_in_the_bill():
    sizer = bundled_sizer()
    switch = sizer.catalogue.parts[next(iter(sizer.parts()["switch"]))]
    assert sizer.parts(Language("xx", {switch.full_name: "translated"}))["switch"][switch.id] == "translated"
