"""The Current setup step, from an import and from typed hosts."""

import pytest
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.estates import LEFTOVERS, estate_of_clusters, example_estate
from tests.support.inventory.imported_projects import draft_project
from tests.support.ui.waiting import wait_while
from wizard.choices.current_setup.plan import with_first_plan
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.parts.servers import Server
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB
from wizard.ui.configurator.cluster_switches import ClusterSwitches
from wizard.ui.current_setup.estate import EstateCard

pytestmark = pytest.mark.slow


def click(person, name):
    person.click(person.found(QPushButton, name))


def test_an_import_is_cleaned_up_and_sized_as_used(person):
    person.session.open(draft_project(example_estate(extra=LEFTOVERS)), None)
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert "17 % of 128 cores" in person.words().replace("\xa0", " ")
    assert all(row.answers.currentData() is None for row in page.moves.rows.values())
    assert not person.window.view.panel.isVisible()
    click(person, "accept-proposals")
    person.answer_proposal("sql_server", "owned")
    for name in ("size-by-measured", "vms-of-powered_off"):
        click(person, name)
    page.moves.vms.findChild(QAction, "vms-size").trigger()
    person.wait()
    assert wait_while(lambda: page.pricer.busy)
    person.rest()
    assert "77 will run, 13 keep only their disks and 3 are left out" in person.words()
    assert person.session.project.workload.shrink_memory is False
    assert page.moves.rows["sql_server"].answers.currentData() == "owned"
    extra = page.pricer.prices.bases["allocated"].figures.total_net - person.session.offer_total()
    assert [tile.price.text() for tile in page.bases.tiles.values()] == [f"+{extra:,.0f}", ""]
    before = person.session.assessment.demand.memory_bytes
    person.field("workload.shrink_memory").checkbox.toggle()
    person.wait()
    assert before - person.session.assessment.demand.memory_bytes == 23 * GIB


def test_a_typed_host_load_offers_sizing_as_used(person):
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert (page.estate.isVisible(), page.equipment.isVisible(), page.drop_area.isVisible()) == (False, True, True)
    server = Server(count=1, cores=8, memory=64 * GIB)
    person.session.apply_change(with_answer(person.session.project, "existing.servers", (server,)), Text("Servers"))
    person.wait()
    assert not any(card.isVisible() for card in (page.estate, page.drop_area, page.bases))
    click(person, "details-existing.servers.0")
    person.fill("existing.servers.load.cpu_percent", "10")
    click(person, "size-by-measured")
    person.wait()
    assert person.session.assessment.demand.reserve_percent == 30
    array = ExternalStorage(kind="nfs", usable=9000 * GIB)
    person.session.apply_change(with_answer(person.session.project, "existing.storage", (array,)), Text("Storage"))
    person.wait()
    person.rest()
    assert person.window.view.panel.isVisible()
    assert not any(tile.isVisible() for tile in page.ways.tiles.values())
    assert [subject for subject, row in page.ways.rows.rows.items() if row.isVisible()] == ["nodes", "spare", "storage"]


def test_a_segment_of_hardware_reuse_keeps_its_place_and_its_price_also_if_clicked_early(person):
    host = Server(count=3, cores=32, memory=384 * GIB)
    array = ExternalStorage(kind="iscsi", usable=20 * 10**12, redundant=True, keep=False)
    person.session.open(deal_of(30, existing__servers=(host,), existing__storage=(array,)).project, None)
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert wait_while(lambda: "nodes-2" not in page.pricer.prices.answers, 120_000)
    keep_two = person.found(QPushButton, "reuse-nodes-2")
    label, place, before = keep_two.accessibleName(), keep_two.geometry(), person.session.offer_total()
    person.click(keep_two)
    person.wait()
    assert label.replace("−", "-") == f"Keep 2 · {person.session.offer_total() - before:+,.0f}"
    assert (keep_two.isChecked(), keep_two.hasFocus(), keep_two.geometry()) == (True, True, place)
    for name in ("reuse-spare-backup", "reuse-nodes-0"):
        person.found(QPushButton, name).click()
    assert wait_while(lambda: person.session.clicks.are_pending or not page.pricer.prices.ways, 120_000)
    assert not person.session.project.existing.keep_nodes
    assert "Backups on a spare server, with" in page.ways.result.facts.text()


def test_each_cluster_has_priced_ways(person):
    empty = Project(format="rackwright-project/1")
    person.session.open(
        with_first_plan(draft_project(estate_of_clusters()), empty, ENGLISH, person.session.services.size, DAY), None
    )
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert wait_while(lambda: len(page.pricer.prices.ways) < 3, 120_000)
    before = person.session.offer_total()
    offered = page.ways.tiles["new-servers"].price.text()
    click(person, "way-new-servers")
    assert wait_while(lambda: not page.pricer.is_current or not page.pricer.prices.ways, 120_000)
    assert offered.replace("−", "-") == f"{person.session.offer_total() - before:+,.0f}"
    assert len(person.session.project.existing.storage) == 1
    assert not page.equipment.isVisible()
    assert not page.equipment.servers.rows
    person.click(page.more.button)
    assert page.equipment.servers.rows[0].isVisible()
    person.go(StepId.DESIGN)
    click(person, "more-hardware")
    person.click(person.window.findChild(ClusterSwitches).fields["HQ", "DMZ"].checkbox)
    assert person.session.project.clusters[0].own_switches
    person.session.open(empty, None)
    person.go(StepId.EXISTING)
    assert page.equipment.isVisible()


def test_the_load_of_a_cluster_is_entered_at_its_bar(person):
    person.session.open(with_answer(draft_project(estate_of_clusters()), "workload.size_by", "measured"), None)
    person.go(StepId.EXISTING)
    card = person.window.view.stack.currentWidget().findChild(EstateCard)
    row = next(iter(card.plan.rows.values()))
    before = person.session.project.workload.groups
    person.click(row.cpu_link)
    QTest.keyClicks(card.load.percent.edit, "75")
    person.wait()
    assert row.cpu_link.text().replace("\xa0", " ") == "75 %"
    assert person.session.project.workload.groups != before
    person.click(row.cpu_link)
    assert not card.load.isVisible()
