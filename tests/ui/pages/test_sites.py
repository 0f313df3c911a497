"""The Sites step: one choice of a layout, each with only the controls that it needs."""

from fractions import Fraction

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QRadioButton

from tests.support.deals import deal_of
from tests.support.engine import sites
from tests.support.ui.fakes import Answers
from tests.support.ui.self_assessment import switch_to_plain_mode
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.results.design_names import cluster_label
from wizard.project.site_layout import site_layout
from wizard.ui.shell.rail import StepButton
from wizard.ui.state.step_status import blocking_problems

pytestmark = pytest.mark.slow


def open_sites(open_window, project):
    person = open_window(build_services(), Answers())
    person.session.open(project, None)
    person.go(StepId.SITES)
    return person


def focus_site_of_group(person, row):
    person.go(StepId.WORKLOAD)
    table = person.table("workload.groups")
    column = [column.key for column in table.model.columns].index("site")
    assert not table.view.isColumnHidden(column)
    table.view.setFocus()
    table.view.setCurrentIndex(table.model.index(row, column))
    return table.view.currentIndex()


def test_a_standby_site_is_chosen_by_keyboard_and_undone_in_one_step(open_window):
    project = sites.project_with_sites({}, [sites.servers(8), sites.servers(2, name="Test")], {})
    person = open_sites(open_window, project)
    person.found(QRadioButton, "layout-daily").setFocus()
    person.press("Space")
    chosen = person.session.project
    assert [site.role for site in chosen.sites] == ["data", "standby"]
    assert (chosen.site_links[0].rtt_ms, chosen.site_links[0].gbps) == (None, None)
    assert "between the sites" not in person.words()
    person.press("Ctrl+Z")
    assert person.session.project == project
    person.click(person.found(QRadioButton, "layout-daily"))
    person.fill("site_links.standby.gbps", "500")
    person.fill("availability.site_rpo_minutes", "60")
    person.wait()
    assert person.session.project.site_links[0].gbps == Fraction(1, 2)
    assert "The standby site takes over all 10 VMs." in person.words()


def test_rooms_say_what_a_change_removes(open_window):
    person = open_sites(open_window, sites.two_rooms())
    rows = person.window.view.stack.currentWidget().choice.rows
    person.click(rows["three"].radio)
    assert [site.role for site in person.session.project.sites] == ["data"] * 3
    person.click(person.field("sites.standby").checkbox)
    person.click(person.found(QCheckBox, "layout-branches"))
    assert [key for key, row in rows.items() if row.radio.isChecked()] == ["daily", "three"]
    person.click(person.field("sites.standby").checkbox)
    person.click(rows["daily"].radio)
    assert sorted(site.role for site in person.session.project.sites) == ["branch", "data", "standby"]
    assert "Sites removed, with their links: " in person.words()
    person.press("Ctrl+Z")
    assert "Sites removed" not in person.words()


def test_branches_set_ha_per_site_and_assign_vms(open_window):
    person = open_sites(open_window, sites.shops({}))
    view = person.table("sites").view
    view.setFocus()
    view.setCurrentIndex(view.model().index(1, 4))
    for key in ("F2", "Up", "Return"):
        person.press(key)
    project = person.session.project
    assert (project.sites[1].ha, [group.ha for group in project.workload.groups]) == (True, [None, None, False])
    assert not view.model().index(1, 3).flags() & Qt.ItemFlag.ItemIsEditable
    focus_site_of_group(person, 2)
    for key in ("F2", "Up", "Return"):
        person.press(key)
    person.go(StepId.SITES)
    assert view.model().index(1, 4).data() == "for some"
    tick = person.found(QCheckBox, "branch-restart-0")
    assert tick.checkState() == Qt.CheckState.PartiallyChecked
    person.click(tick)
    person.wait()
    assert (view.model().index(1, 4).data(), tick.checkState()) == ("yes", Qt.CheckState.Checked)


def test_a_ticked_restart_still_shows_its_price(open_window):
    person = open_sites(open_window, deal_of(12, "branches").project)
    before = person.session.offer_total()
    tick = person.found(QCheckBox, "branch-restart-0")
    person.click(tick)
    person.wait()
    surcharge = person.session.offer_total() - before
    assert surcharge > 0
    person.qtbot.waitUntil(lambda: f"{surcharge:,.0f}" in person.words(), timeout=60_000)
    assert tick.accessibleDescription().startswith(f"{surcharge:,.0f}")


def test_plain_mode_asks_for_a_standby_site_and_states_both_losses(open_window):
    person = open_sites(open_window, sites.project_with_sites({}, [sites.servers(8)], {}))
    switch_to_plain_mode(person)
    person.go(StepId.SITES)
    person.session.open(
        person.session.project.model_copy(update={"unknown": ("availability.survive_site_loss",)}), None
    )
    person.wait()
    person.click(person.found(QPushButton, "layout-standby"))
    project = person.session.project
    assert (site_layout(project), project.unknown) == ("standby", ())
    person.wait()
    person.go(StepId.DESIGN)
    assert "If a server fails" in person.words()
    assert "site is lost" in person.words()


def test_the_step_opens_on_the_current_layout(open_window):
    person = open_sites(open_window, sites.standby(8))
    person.wait()
    assert person.focus() is person.found(QRadioButton, "layout-daily")


def test_a_head_office_with_ha_and_six_shops_takes_few_inputs(open_window):
    """Every click and every typed value is one input. Two of 25 remain for a further node on the Design step."""
    person = open_window(build_services(), Answers())
    inputs = []

    def click(kind, name):
        inputs.append(name)
        person.click(person.found(kind, name))

    def type_value(text):
        inputs.append(text)
        person.write(text)

    person.window.show_start()
    click(QPushButton, "template-empty")
    click(QLineEdit, "sum-guests")
    type_value("30")
    click(StepButton, "step-sites")
    click(QCheckBox, "layout-branches")
    for text in ("6", "2", "2", "4", "100"):
        type_value(text)
        person.press("Tab")
    click(StepButton, "step-design")
    person.wait()
    assert len(inputs) <= 23
    project = person.session.project
    design = person.session.assessment.chosen
    assert [(group.count, group.site) for group in project.workload.groups] == [(30, None), (2, "Branch")]
    assert [cluster_label(site) for site in design.per_site] == ["Headquarters", "6 × Branch"]
    head_office, shops = (sum(nodes.count for nodes in one.nodes if nodes.role == "compute") for one in design.clusters)
    assert (head_office > 1, shops, design.blockers) == (True, 1, ())
    assert person.step(StepId.SITES).state == "done"


def test_typed_vms_on_two_sites_with_a_budget_need_only_the_keyboard(open_window):
    person = open_window(build_services(), Answers())
    person.press("Ctrl+1")
    for text in ("Servers", "25", "4", "16"):
        person.write(text)
        person.press("Tab")
    person.write("100")
    for keys in ("Return", "Alt+Right", "Alt+Right", "Down", "Alt+Right", "Alt+Right"):
        person.press(keys)
    person.write("200000")
    person.press("Ctrl+7")
    person.wait()
    assert [person.step(step).note for step in (StepId.WORKLOAD, StepId.SITES)] == ["25 VMs", "2 sites, one on standby"]
    assert person.session.offer_total() <= person.session.project.budget.net == 200_000


def test_a_half_typed_branch_stores_no_vms_and_follows_its_line(open_window):
    person = open_sites(open_window, sites.shops({}, count=1))
    session = person.session
    person.window.resize(1366, 700)
    groups = session.project.workload.groups
    person.click(person.found(QPushButton, "branch-add"))
    assert person.focus().visibleRegion().boundingRect() == person.focus().rect()
    person.write_fields("8", "2", "4")
    assert "Still missing" not in person.words(person.window.view.pages[StepId.SITES])
    person.go(StepId.WORKLOAD)
    assert session.project.workload.groups == groups
    assert "a row is incomplete" in str(blocking_problems(session)[0])
    person.go(StepId.SITES)
    assert person.focus() is person.line("sites:branch.1.vms.memory")
    person.fill("sites:branch.1.count", "6")
    assert session.project.sites[-1].count == 6
    person.click(person.found(QPushButton, "branch-remove-0"))
    assert "3 VMs now run at the main site." in person.words()
    person.line("sites:branch.0.vms.memory").setFocus()
    person.write_fields("8", "1 TiB")
    added = session.project.workload.groups[-1]
    assert (added.count, added.vcpus, added.memory, added.disk, session.rejected_inputs) == (2, 4, 8 * 2**30, 2**40, {})
    person.fill("sites:branch.0.vms.vcpus", "0")
    person.found(QRadioButton, "layout-single").setFocus()
    assert person.line("sites:branch.0.vms.vcpus").property("invalid")
    assert not person.line("sites:branch.0.vms.disk").property("invalid")
    assert session.project.workload.groups[-1] == added
    person.click(person.found(QCheckBox, "layout-branches"))
    assert session.rejected_inputs == {}


def test_branches_fit_the_page_and_each_site_has_one_name(open_window):
    project = deal_of(10, "branches").answer({"workload.groups.0.site": None}).project
    person = open_sites(open_window, project)
    person.window.resize(1366, 768)
    person.wait()
    assert person.table("sites").view.horizontalScrollBar().maximum() == 0
    assert focus_site_of_group(person, 0).data() == "Works"
    person.press("F2")
    combo = person.focus()
    assert [combo.itemText(row) for row in range(combo.count())] == ["Works", "Kiosk"]
