"""The Current setup step, from an import and from typed hosts."""

from itertools import combinations

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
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
    tiles = [tile for tile in page.ways.tiles.values() if tile.isVisible()]
    assert len(tiles) == 3
    for first, second in combinations(tiles, 2):
        assert not first.geometry().intersects(second.geometry())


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
