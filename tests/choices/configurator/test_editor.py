"""A change in the configurator keeps the rest of the design, marks what must follow, and can be taken back."""

import pytest

from tests.support.days import DAY
from tests.support.offers.configurator import (
    EXAMPLES,
    after,
    chosen_design,
    editor,
    example,
    opened,
    size,
    total,
    values_of,
)
from wizard.choices.alternatives.topology_prices import price_topology
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import HARDWARE_ROWS, design_values, editable_pins, row_reasons
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.results.line_keys import line_keys
from wizard.model.values.faults import InputFault
from wizard.model.values.units import GIB
from wizard.offer.items.position_edits import change_edit
from wizard.project.answers import remove_sites
from wizard.project.hand_changes import without_hand_changes
from wizard.project.stored_hardware import without_stored_hardware

pytestmark = pytest.mark.slow

NAMES = sorted(path.stem for path in EXAMPLES.glob("*.json"))
STEPPED = ("nodes_per_site", "sockets", "memory_per_node", "drives_per_node", "copies")
ROW_OF = {pin: row.key for row in HARDWARE_ROWS for pin in row.pins}


def check_change(project, design, scope, pin, state):
    """Check that only the row of the pin and the marked rows differ, and only at that site."""
    changed = chosen_design(state.project)
    before = design_values(design, scope)
    now = design_values(changed, scope)
    assert now == state.values
    rows = {ROW_OF[name] for name in before | now if before.get(name) != now.get(name)}
    assert rows - {ROW_OF[pin]} == set(row_reasons(state.required)) - {ROW_OF[pin]}
    others = [
        [one for one in hardware.clusters if one.key != scope.cluster]
        for hardware in (design.configuration, changed.configuration)
    ]
    assert others[0] == others[1]
    assert not [found for found in changed.blockers if found.rule == "choice.parts_fit"]
    answers = without_hand_changes(without_stored_hardware(state.project))
    assert answers == project or project.pinned or pin == "topology"
    return before, now


def scopes_of(design):
    by_role = {site.role: site.site for site in reversed(design.per_site)}
    return [PinScope.of(design, site) for site in by_role.values() or [None]]


@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("name", NAMES)
def test_a_step_changes_its_row_and_marks_the_others(name):
    project, design = opened(name)
    steps = 0
    for scope in scopes_of(design):
        start = HardwareEditor(project, design, scope, bundled_sizer(), DAY)
        for pin, direction in ((pin, n) for pin in STEPPED if pin in editable_pins(design, scope) for n in (1, -1)):
            try:
                state = start.step(pin, direction)
            except InputFault as limit:
                assert any(character.isdigit() for character in str(limit)) or "fixed" in str(limit)  # noqa: PT017
                continue
            before, now = check_change(project, design, scope, pin, state)
            assert (now[pin] - before.get(pin, 1)) * direction > 0
            if direction > 0 and not design.keeps_servers:
                assert all(now.get(other, 0) >= before.get(other, 0) for other in STEPPED)
            assert after(state, scope.cluster).step(pin, -direction).project is project
            steps += 1
    assert steps


@pytest.mark.thinned(every=2)
@pytest.mark.parametrize("name", ["vmware-replacement", "small-company-ha", "san-reuse", "fleet"])
def test_a_chosen_part_changes_its_row_and_marks_the_others(name):
    project, design = opened(name)
    scope = PinScope.of(design)
    parts = bundled_sizer().parts()
    start = editor(project)
    choices = {pin: list(values)[1::7] for pin, values in parts.items()}
    choices |= {"vm_gbps": [10, 100], "storage_gbps": [100], "drive_kind": ["sata-ssd"]}
    choices["topology"] = [Topology.HCI_CEPH_MESH, Topology.CLUSTER_SHARED]
    changed = set()
    for pin in editable_pins(design, scope).intersection(choices):
        for value in choices[pin]:
            try:
                state = start.set(pin, value)
            except InputFault:
                continue
            if state.project is not project:
                assert check_change(project, design, scope, pin, state)[1][pin] == value
                changed.add(pin)
    assert changed >= {"platform", "cpu", "topology", "vm_gbps"}


def test_more_memory_changes_nothing_else():
    project, design = opened("vmware-replacement")
    state = editor(project).step("memory_per_node", 1)
    assert values_of(state.project) == design_values(design) | {"memory_per_node": 768 * GIB}
    assert (state.required, state.adjusted) == ({}, ())


def test_one_more_node_brings_its_cables_and_subscription():
    state = editor(opened("vmware-replacement")[0]).step("nodes_per_site", 1)
    assert not state.required
    assert {"cables", "subscriptions"} <= set(map(str, state.adjusted))


def test_a_chassis_that_is_too_small_follows_and_comes_back():
    project, design = opened("branch-office")
    first = editor(project).step("memory_per_node", 1)
    assert "memory modules for 4 slots" in str(first.required["platform"])
    second = after(first).step("memory_per_node", 1)
    assert second.required == first.required, "the mark stays"
    back = after(after(second).step("memory_per_node", -1)).step("memory_per_node", -1)
    assert size(back.project).chosen.configuration == design.configuration
    assert not back.required


def test_a_later_minus_keeps_the_larger_chassis():
    larger = editor(opened("branch-office")[0]).step("memory_per_node", 1)
    assert editor(larger.project).step("memory_per_node", -1).values["platform"] == larger.values["platform"]


def test_a_second_choice_replaces_the_first_with_what_followed():
    project, design = opened("vmware-replacement")
    intel = editor(project).set("cpu", "xeon-6740p")
    assert "platform" in intel.required
    assert after(intel).set("cpu", "epyc-9655p").values == design_values(design) | {"cpu": "epyc-9655p"}


@pytest.mark.parametrize(
    ("name", "pin", "direction", "limit"),
    [
        ("small-company-ha", "nodes_per_site", 1, "at most 2 nodes per site. Change this limit under Budget"),
        ("small-company-ha", "nodes_per_site", -1, "HA needs"),
        ("small-company-ha", "drives_per_node", -1, "at least 2 drives"),
        ("small-company-ha", "copies", 1, "its own node"),
        ("two-sites", "nodes_per_site", -1, "at least 4 nodes"),
        ("server-check", "nodes_per_site", -1, "3 existing servers stay"),
        ("server-check", "memory_per_node", 1, "owned"),
        ("vmware-replacement", "sockets", -1, "at least 1 processor"),
    ],
)
def test_a_step_at_its_limit_names_it(name, pin, direction, limit):
    with pytest.raises(InputFault, match=limit):
        editor(opened(name)[0]).step(pin, direction)


@pytest.mark.parametrize("pin", ["memory_per_node", "drives_per_node", "sockets"])
def test_plus_ends_at_a_limit_with_hardware_that_can_be_built(pin):
    project, design = opened("branch-shop")
    state = None
    values = []
    for _ in range(60):
        try:
            state = HardwareEditor(project, design, PinScope(), bundled_sizer(), DAY, state).step(pin, 1)
        except InputFault:
            break
        project = state.project
        values.append(state.values[pin])
    assert values == sorted(set(values))
    assert 0 < len(values) < 60
    assert not [found for found in size(project).chosen.blockers if found.rule == "choice.parts_fit"]


def test_a_pinned_manufacturer_stays_when_the_chassis_changes():
    project = example("branch-office", vendor="Lenovo")
    state = editor(project).step("sockets", 1)
    assert "platform" in state.required
    assert state.hardware.clusters[0].groups[0].chassis.part.makers == ("Lenovo",)
    assert state.project.preferences.vendor == "Lenovo"


def test_a_pinned_server_is_a_limit():
    with pytest.raises(InputFault, match="2 processors for 1 socket"):
        editor(example(platform="as-1115cs")).step("sockets", 1)


def test_a_change_releases_only_the_pin_that_it_contradicts():
    state = editor(example(nodes_per_site=6, memory_per_node=512 * GIB)).step("nodes_per_site", 1)
    assert state.project.preferences.pinned() == ("memory_per_node",)
    assert not [found for found in size(state.project).chosen.findings if found.rule == "choice.pins_missed"]


def test_another_topology_keeps_only_what_the_user_set():
    fixed = editor(opened("vmware-replacement")[0]).step("memory_per_node", 1)
    state = editor(fixed.project).set("topology", Topology.CLUSTER_SHARED)
    automatic = editor(opened("vmware-replacement")[0]).set("topology", Topology.CLUSTER_SHARED)
    assert state.values == automatic.values
    assert state.values["memory_per_node"] > fixed.values["memory_per_node"]
    other_cpu = editor(opened("vmware-replacement")[0]).set("cpu", "epyc-9655p")
    assert editor(other_cpu.project).set("topology", Topology.CLUSTER_SHARED).values["cpu"] == "epyc-9655p"
    assert not size(state.project).chosen.blockers


@pytest.mark.parametrize("is_fixed", [False, True])
def test_a_compared_topology_costs_what_its_row_gives_without_changes_by_hand(is_fixed):
    project = opened("vmware-replacement")[0]
    chosen = editor(project).set("topology", Topology.CLUSTER_SHARED).project
    if is_fixed:
        project = editor(project).set("cpu", "epyc-9655p").project
    pricer = ChangePricer(project, size(project), bundled_sizer().size, DAY)
    shown = price_topology(Topology.CLUSTER_SHARED, bundled_sizer(), pricer)
    assert total(chosen) == shown.total_net != total(project)
    assert shown.project.has_fixed_servers is is_fixed
    assert bool(shown.project.unnamed_designs) is is_fixed


def test_a_node_beside_existing_servers_leaves_them_as_they_are():
    project, design = opened("server-check")
    (cluster,) = editor(project).step("nodes_per_site", 1).hardware.clusters
    assert cluster.groups[:-1] == design.configuration.clusters[0].groups
    assert (cluster.groups[-1].count, cluster.groups[-1].cpus.part.vendor) == (1, "Intel")


def test_a_step_starts_from_the_quantity_in_the_bill():
    project, design = opened("vmware-replacement")
    key = next(key for key in line_keys(design.bill) if key.startswith("nodes/ssd-nvme"))
    state = editor(change_edit(project, key, quantity=16)).step("nodes_per_site", 1)
    assert (state.values["nodes_per_site"], values_of(state.project)["drives_per_node"]) == (5, 4)


def test_without_a_design_a_value_is_a_pin():
    empty = Project(format="rackwright-project/1")
    start = HardwareEditor(empty, None, PinScope(), bundled_sizer(), DAY)
    assert start.set("topology", Topology.HCI_CEPH).project.preferences.topology is Topology.HCI_CEPH
    with pytest.raises(InputFault, match="no design to change yet"):
        start.step("nodes_per_site", 1)


def test_more_vms_leave_the_changed_design_as_it_is():
    state = editor(opened("vmware-replacement")[0]).step("memory_per_node", 1)
    design = size(with_answer(state.project, "workload.growth_percent_per_year", 40)).chosen
    assert design.configuration.clusters[0].groups == state.hardware.clusters[0].groups
    assert design.configuration.backup != state.hardware.backup, "the automatic backup follows the data"
    assert design.blockers


def test_removing_a_site_removes_only_its_cluster():
    state = editor(opened("fleet")[0]).step("nodes_per_site", 1)
    project = remove_sites(state.project, {len(state.project.sites) - 1})
    assert size(project).chosen.configuration.clusters == state.hardware.clusters[:-1]


def test_a_pinned_backup_server_without_bays_for_the_drives_is_shown_with_blockers():
    assert size(example(backup_platform="sp6-1u-10n", backup_drive="hdd-20tb")).chosen.blockers
