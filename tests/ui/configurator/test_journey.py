"""From an RVTools file to an offer with a compared option, by mouse and by keyboard; and what the page promises."""

import openpyxl
import pytest
from PySide6.QtCore import QRect
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QCheckBox, QPushButton, QStyleOptionComboBox, QToolButton

from tests.support.offers.configurator import example
from tests.support.ui.at_configurator import blocker_texts, open_detail, wait_for_prices
from tests.support.ui.inventory_file import inventory  # noqa: F401 - a fixture
from tests.support.ui.journey import (
    person,  # noqa: F401 - a fixture
    show,
)
from wizard.choices.configurator.rows import design_values
from wizard.flow.steps import StepId
from wizard.model.parts.topology import Topology
from wizard.ui.shell import result_announcer

pytestmark = pytest.mark.slow


@pytest.fixture
def imported(person, inventory):  # noqa: F811
    person.answers.importing = [inventory]
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "import"))
    person.wait()
    return person


def shown(person, pin):  # noqa: F811
    return design_values(person.session.assessment.chosen)[pin]


def assert_exported(person, folder, memory):  # noqa: F811
    person.wait()
    assert (shown(person, "topology"), shown(person, "nodes_per_site")) == (Topology.HCI_CEPH, 5)
    assert shown(person, "memory_per_node") > memory
    assert [option.configuration for option in person.session.project.options] == [
        person.session.assessment.chosen.configuration
    ]
    assert "Designs compared" in openpyxl.load_workbook(next(folder.glob("*.xlsx"))).sheetnames
    assert list(folder.glob("*.pdf"))


def test_the_journey_takes_at_most_14_clicks(imported, tmp_path):
    person = imported  # noqa: F811
    clicks = []

    def click(widget, *position):
        clicks.append(widget)
        if position:
            QTest.mouseMove(widget, *position)
            QTest.mouseClick(widget, QApplication.mouseButtons().LeftButton, pos=position[0], delay=500)
        else:
            person.click(widget)
        person.wait()

    click(person.step(StepId.DESIGN))
    click(person.found(QPushButton, "more-hardware"))
    combo = person.field("preferences.topology").combo
    click(combo)
    row = combo.model().index(combo.findText("Hyper-converged Ceph"), 0)
    click(combo.view().viewport(), combo.view().visualRect(row).center())
    while (nodes := shown(person, "nodes_per_site")) != 5:
        click(person.found(QPushButton, "plus-nodes_per_site" if nodes < 5 else "minus-nodes_per_site"))
    memory = shown(person, "memory_per_node")
    for name in ("plus-memory_per_node", "view-alternatives"):
        click(person.found(QPushButton, name))
    open_detail(person, "alternatives")
    click(person.found(QPushButton, "keep-option"))
    open_detail(person, "alternatives")
    click(person.found(QCheckBox, "print-standard"))
    click(person.found(QToolButton, "do-Export"))
    for name in ("document-offer", "save-draft"):
        click(person.found(QPushButton, name))
    assert_exported(person, tmp_path / "offer", memory)
    assert len(clicks) <= 13, "choosing the folder is one more"


def test_the_journey_takes_at_most_30_keys(imported, tmp_path):
    person = imported  # noqa: F811
    keys = []

    def press(*sequences):
        for sequence in sequences:
            keys.append(sequence)
            person.press(sequence) if len(sequence) > 1 else person.write(sequence)
            person.wait()

    press("Ctrl+6")
    while person.focus().objectName() != "more-hardware" and len(keys) < 25:
        press("Shift+Tab")
    press("Space")
    while shown(person, "topology") is not Topology.HCI_CEPH and len(keys) < 30:
        press("h")
    press("Tab", "Tab", "5")  # The first Tab stop releases the topology.
    memory = shown(person, "memory_per_node")
    while person.focus() is not person.line("preferences.memory_per_node") and len(keys) < 30:
        press("Tab")
    press("Up", "Ctrl+Shift+C")
    assert person.found(QPushButton, "view-alternatives").isChecked()
    open_detail(person, "alternatives")
    press("Ctrl+Shift+K")
    open_detail(person, "alternatives")
    while person.focus().objectName() != "print-standard" and len(keys) < 30:
        press("Tab")
    press("Space", "Ctrl+E", "Shift+Tab", "Space", "Ctrl+E")  # The offer's tile precedes the bill's.
    assert_exported(person, tmp_path / "offer", memory)
    assert len(keys) <= 29, "choosing the folder is one more"


def test_a_change_is_announced_priced_and_undone(person, monkeypatch):  # noqa: F811
    announcements = []
    monkeypatch.setattr(result_announcer, "announce", lambda text, topic: announcements.append(text))
    page = show(person, example())
    before = person.session.offer_total()
    nodes = shown(person, "nodes_per_site")
    person.click(person.found(QPushButton, "plus-nodes_per_site"))
    wait_for_prices(person)
    after = person.session.offer_total()
    assert f"{nodes + 1}" in announcements[-1]
    assert f"{round(after):,}" in announcements[-1]
    assert f"Nodes: 5 instead of 4 · +{round(after - before):,}" in page.last_action.text.text()
    person.click(person.found(QPushButton, "release-part-servers"))
    person.wait()
    assert person.session.offer_total() == before
    person.session.undo()
    person.wait()
    assert person.session.offer_total() == after


def test_a_look_at_another_standard_keeps_a_design_that_is_still_being_sized(person):  # noqa: F811
    page = show(person, example())
    page.hardware.fields["memory_per_node"].plus_button.click()
    own = person.session.project
    person.found(QPushButton, "design-economy").click()
    person.wait()
    assert person.session.project.configuration is None
    person.click(person.found(QPushButton, "design-unnamed-0"))
    assert person.session.project == own


def test_a_blocker_has_a_fix_with_its_price(person):  # noqa: F811
    show(person, example())
    person.click(person.found(QPushButton, "minus-drives_per_node"))
    wait_for_prices(person)
    before = person.session.offer_total()
    fix = person.found(QPushButton, "fix-hardware-1")
    title, amount = fix.text().split(" · ")
    person.click(fix)
    person.wait()
    assert (title, amount) == ("5 nodes", f"+{round(person.session.offer_total() - before):,}")
    assert not blocker_texts(person)


def test_keeping_an_option_during_sizing_keeps_the_new_design(person):  # noqa: F811
    page = show(person, example())
    nodes = shown(person, "nodes_per_site")
    page.hardware.fields["nodes_per_site"].plus_button.click()
    person.session.navigation.comparison_requested.emit()
    open_detail(person, "alternatives")
    person.click(person.found(QPushButton, "keep-option"))
    person.wait()
    (option,) = person.session.project.options
    assert option.configuration.clusters[0].nodes == nodes + 1


@pytest.mark.parametrize("language", ["en", "de"])
def test_the_rows_fit_a_small_screen_and_stay_in_place(person, language):  # noqa: F811
    person.session.set_language(language)
    person.window.resize(1366, 740)
    person.rest()
    for name in ("vmware-replacement", "two-sites", "fleet", "server-check", "small-company-ha"):
        page = show(person, example(name))
        viewport = page.viewport()
        fields = page.hardware.fields

        def area(widget, viewport=viewport):
            return QRect(widget.mapTo(viewport, widget.rect().topLeft()), widget.size())

        buttons = [fields[pin].plus_button for pin in ("nodes_per_site", "memory_per_node", "drives_per_node")]
        places = list(map(area, buttons))
        for pin in ("memory_per_node", "nodes_per_site"):
            assert all(viewport.rect().contains(area(one)) for one in (page.price, page.load, page.picture)), name
            assert not [field.combo.displayed_text() for field in fields.values() if is_cut_off(field)]
            fields[pin].plus_button.click()
            person.wait_for_design()
            assert list(map(area, buttons)) == places, name
            wait_for_prices(person)
            assert list(map(area, buttons)) == places, name


def test_a_project_does_not_show_the_upgrades_of_the_one_before(person):  # noqa: F811
    page = show(person, example("vmware-replacement"))
    wait_for_prices(person)
    assert page.upgrades.isVisible()
    page.pricer._timer.setInterval(3_600_000)  # The next project's own prices must not arrive meanwhile.
    person.session.open(example("two-sites"), None)
    person.go(StepId.DESIGN)
    person.wait_for_design()
    assert not page.upgrades.isVisible()


def test_an_upgrade_shows_no_price_of_the_design_before_an_edit(person):  # noqa: F811
    page = show(person, example("vmware-replacement"))
    wait_for_prices(person)
    assert "…" not in page.upgrades.rows[0].button.text()
    person.found(QPushButton, "plus-nodes_per_site").click()
    page.pricer._timer.timeout.disconnect()  # The new prices must not arrive meanwhile.
    person.wait_for_design()
    assert [row.button.text() for row in page.upgrades.rows if row.isVisible()] == ["Add, …"] * 2


def is_cut_off(field):
    if not hasattr(field, "combo") or not field.isVisible():
        return False
    option = QStyleOptionComboBox()
    field.combo.initStyleOption(option)
    return option.currentText != field.combo.displayed_text()
