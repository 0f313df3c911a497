"""The configurator with the real engine: standards, cost drivers, zoomable diagrams and pins."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal

import pytest
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from tests.support.days import DAY
from tests.support.paths import DEALS
from tests.support.ui.at_configurator import (
    blocker_texts,
    configurator,
    open_detail,
    open_rows,
    wait_for_prices,
)
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.choices.configurator.pin_scope import with_pins
from wizard.choices.configurator.tabs import is_own_design
from wizard.flow.steps import StepId
from wizard.model.inputs.standard import DESIGN_STANDARDS, STANDARD_SUMMARIES
from wizard.model.inputs.workload import Workload
from wizard.model.values.text import Text
from wizard.persistence.projects import read_project
from wizard.project.answers import with_answer
from wizard.ui.state import step_status

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]
EXAMPLES = DEALS


def open_recommendation(open_window: OpenWindow, name: str = "branch-shop", **overrides: object) -> Person:
    person = open_window(replace(build_services(), today=lambda: DAY, **overrides))  # type: ignore[arg-type]
    person.session.open(read_project(EXAMPLES / f"{name}.json"), None)
    person.go(StepId.DESIGN)
    person.wait()
    return person


def grab_image(person: Person, view: QWidget) -> QImage:
    """Return an image of the view once it has finished rendering."""
    view.grab()
    person.rest()
    return view.grab().toImage()


def test_the_standards_are_priced_in_the_background_and_shown_side_by_side(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.session.apply_change(with_answer(person.session.project, "budget.net", None), Text("Budget"))
    wait_for_prices(person)
    tabs = {standard: person.found(QPushButton, f"design-{standard}") for standard in DESIGN_STANDARDS}
    assert [standard for standard, tab in tabs.items() if tab.isChecked()] == ["standard"]
    assert (tabs["standard"].text(), tabs["performance"].text()[:13]) == ("Standard", "Performance +")
    assert tabs["economy"].text().startswith("Economy \N{MINUS SIGN}")
    assert tabs["economy"].text().endswith("\nstorage system")
    assert len({tab.y() for tab in tabs.values()}) == 1
    assert all(str(STANDARD_SUMMARIES[standard]) in tab.toolTip() for standard, tab in tabs.items())


@pytest.mark.parametrize("kind", ["economy", "performance"])
def test_a_standard_is_applied_at_its_stated_price_and_undone(open_window: OpenWindow, kind: str) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.session.apply_change(with_answer(person.session.project, "budget.net", None), Text("Budget"))
    wait_for_prices(person)
    before = person.price()
    tab = person.found(QPushButton, f"design-{kind}")
    stated = tab.accessibleName().split()[-1] + "\xa0EUR"
    assert stated != before
    person.click(tab)
    person.wait()
    assert (person.price(), tab.isChecked()) == (stated, True)
    assert person.session.project.preferences.standard == kind
    person.press("Ctrl+Z")
    person.wait()
    assert person.price() == before


def test_a_row_changes_the_design_and_undo_reverts_it(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    before = person.price()
    person.fill("preferences.nodes_per_site", "7")
    person.wait()
    assert configurator(person).title.text() == "7 nodes with Ceph"
    assert person.price() != before
    person.press("Ctrl+Z")
    person.wait()
    assert person.price() == before
    open_rows(person)
    person.choose("preferences.topology", "Hyper-converged Ceph, full mesh")
    person.wait()
    assert person.session.assessment.chosen.topology == "hci-ceph-mesh"
    person.click(person.found(QPushButton, "release-part-servers"))
    person.wait()
    assert not is_own_design(person.session.project)
    assert person.price() == before


@pytest.mark.slow
def test_pinned_hardware_without_vms_has_a_result(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.session.apply_change(person.session.project.model_copy(update={"workload": Workload()}), Text("VMs"))
    person.wait()
    person.fill("preferences.nodes_per_site", "3")
    person.wait()
    person.session.apply_change(with_pins(person.session.project, {"vendor": "Lenovo"}), Text("Manufacturer"))
    person.wait()
    open_rows(person)
    person.fill("preferences.memory_per_node", "256")
    person.wait()
    nodes = person.session.assessment.chosen.configuration.clusters[0].groups[0]
    assert (nodes.memory_bytes, nodes.chassis.part.vendor) == (256 * 2**30, "Lenovo")
    assert step_status.first_blocked_step(person.session) is None
    assert person.line("preferences.nodes_per_site").text() == "3"


def test_an_infeasible_pin_shows_the_reason_and_can_be_released(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    pins = {"topology": "hci-ceph-mesh", "nodes_per_site": 40}
    person.session.apply_change(with_pins(person.session.project, pins), Text("Pins"))
    person.wait()
    assert "40 nodes; this topology meets the requirements with 3 to" in " ".join(blocker_texts(person))
    person.click(person.found(QPushButton, "release-nodes"))
    person.wait()
    assert person.session.assessment.chosen.topology == "hci-ceph-mesh"
    assert not blocker_texts(person)


def test_offered_topology_has_the_price_of_the_discounted_offer(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "small-company-ha")
    session = person.session
    session.apply_change(with_answer(session.project, "offer.discount_percent", Decimal(8)), Text("Discount"))
    person.wait()
    labels = open_detail(person, "alternatives").findChildren(QLabel)
    amounts = [label.text().split()[0] for label in labels if label.isVisible() and label.text().endswith("EUR")]
    total = session.make_offer().total_net
    assert total == session.assessment.chosen.price.total_net * Decimal("0.92")
    assert f"{total:,.0f}" in amounts
    complete = session.services.size(session.project, session.services.today())
    listed = [judged.design.price.total_net for judged in complete.topologies if judged.design]
    text = person.words()
    assert all(f"{net * Decimal('0.92'):,.0f}" in text for net in listed)
