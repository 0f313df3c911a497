"""In a fleet, the configurator changes the hardware of one site at a time."""

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.choices.configurator.rows import design_values, editable_pins, site_choices
from wizard.choices.results.options import keep_option, select_option, select_standard
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.pins import NODE_PINS
from wizard.model.parts.topology import Topology
from wizard.model.values.units import GIB

pytestmark = pytest.mark.slow
PROJECT = project_with("branch", "branches", "standby")


def chosen(project):
    return SIZER.size(project, DAY, depth="offered").chosen


def values_by_site(design, pin):
    return {site: design_values(design, PinScope.of(design, site))[pin] for site, _ in site_choices(design)}


@pytest.mark.parametrize("site", ["Works", "Kiosk", "Depot"])
@pytest.mark.parametrize("pin", ["nodes_per_site", "memory_per_node"])
def test_a_pin_changes_one_site(site, pin):
    design = chosen(PROJECT)
    scope = PinScope.of(design, site)
    value = HardwareEditor(PROJECT, design, scope, SIZER, DAY).step(pin, 1).values[pin]
    stepped = with_pins(PROJECT, {pin: value}, scope)
    assert values_by_site(chosen(stepped), pin) == values_by_site(design, pin) | {site: value}
    assert value > values_by_site(design, pin)[site]
    assert with_pins(stepped, {pin: None}, scope).model_dump(exclude_unset=True) == PROJECT.model_dump(
        exclude_unset=True
    )


def test_releasing_an_inherited_pin_leaves_it_to_the_other_sites():
    project = with_answer(PROJECT, "preferences.memory_per_node", 384 * GIB)
    released = with_pins(project, {"memory_per_node": None}, PinScope.of(chosen(project), "Shop"))
    memory = [site.preferences.memory_per_node for site in released.sites]
    assert (released.preferences.memory_per_node, memory) == (None, [384 * GIB, None, 384 * GIB, None])


def test_the_topology_of_the_main_site_is_the_pin_of_the_project():
    scope = PinScope.of(chosen(PROJECT))
    pinned = with_pins(PROJECT, {"topology": Topology.HCI_CEPH}, scope)
    assert (scope.cluster, pinned.preferences.topology, pinned.sites) == ("Works", Topology.HCI_CEPH, PROJECT.sites)
    assert PinScope.of(chosen(pinned), "Shop").pins(pinned).topology is None


def test_an_option_restores_the_pins_of_its_sites():
    pinned = with_pins(PROJECT, {"sockets": 2}, PinScope.of(chosen(PROJECT), "Shop"))
    automatic = select_standard(keep_option(pinned, chosen(pinned), "Large shop"), "standard")
    assert not automatic.pinned
    assert select_option(automatic, automatic.options[0]).sites == pinned.sites


def test_a_new_site_beside_existing_servers_can_be_changed_freely():
    project = project_with("branch", "running")
    design = chosen(project)
    assert editable_pins(design, PinScope.of(design, "Shop")) >= set(NODE_PINS) - {"copies", "erasure", "single_drive"}
    assert editable_pins(design, PinScope.of(design, "Works")) & set(NODE_PINS) == {"nodes_per_site"}
