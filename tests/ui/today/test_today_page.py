"""The Today step, from an import and from typed hosts."""

from itertools import combinations

import pytest
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.estates import LEFTOVERS, estate_of_clusters, example_estate
from tests.support.importers.imported_projects import draft_project
from tests.support.ui.waiting import wait_while
from wizard.flow.guided.steps import StepId
from wizard.flow.today.plan import with_first_plan
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import ExternalStorage, Project
from wizard.model.parts.servers import Server
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB
from wizard.ui.today.cluster_switches import ClusterSwitches
from wizard.ui.widgets.collapsible import unfold

pytestmark = pytest.mark.slow


def click(person, name):
    person.click(person.found(QPushButton, name))


def test_an_import_is_cleaned_up_and_sized_as_used(person):
    person.session.open(draft_project(example_estate(extra=LEFTOVERS)), None)
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert "17 % of 128 cores" in person.words().replace("\xa0", " ")
    assert not any(button.isChecked() for row in page.moves.rows.values() for button in row.buttons.values())
    for name in ("accept-proposals", "sql_server-owned", "size-by-measured", "vms-of-powered_off"):
        click(person, name)
    page.moves.findChild(QAction, "vms-size").trigger()
    person.wait()
    assert wait_while(lambda: page.pricer.busy)
    person.rest()
    assert "77 will run, 13 keep only their disks and 3 are left out" in person.words()
    assert person.session.project.workload.shrink_memory is False
    assert page.moves.rows["sql_server"].buttons["owned"].isChecked()
    assert page.bases.cards["measured"].price.text().startswith(f"{person.session.offer_total():,.0f}")
    before = person.session.assessment.demand.memory_bytes
    person.field("workload.shrink_memory").checkbox.toggle()
    person.wait()
    assert before - person.session.assessment.demand.memory_bytes == 23 * GIB


def test_a_typed_host_load_offers_sizing_as_used(person):
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert (page.estate.isVisible(), page.servers.isVisible()) == (False, False)
    click(person, "equipment-yes")
    assert page.servers.isVisible()
    server = Server(count=1, cores=8, memory=64 * GIB)
    person.session.apply_change(with_answer(person.session.project, "existing.servers", (server,)), Text("Servers"))
    person.wait()
    person.fill("existing.servers.load.cpu_percent", "10")
    click(person, "size-by-measured")
    person.wait()
    assert "10 % of 8 cores" in person.words().replace("\xa0", " ")
    assert person.session.assessment.demand.reserve_percent == 30
    array = ExternalStorage(kind="nfs", usable=9000 * GIB)
    person.session.apply_change(with_answer(person.session.project, "existing.storage", (array,)), Text("Storage"))
    person.wait()
    person.rest()
    for first, second in combinations(page.ways.cards.values(), 2):
        assert not first.geometry().intersects(second.geometry())


def test_each_cluster_has_priced_ways(person):
    empty = Project(format="rackwright-project/1")
    person.session.open(
        with_first_plan(draft_project(estate_of_clusters()), empty, ENGLISH, person.session.services.size, DAY), None
    )
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert wait_while(lambda: len(page.pricer.prices.ways) < 3, 120_000)
    assert page.ways.cards["new"].price.text().startswith(f"{person.session.offer_total():,.0f}")
    offered = page.ways.cards["new-servers"].price.text()
    click(person, "way-new-servers")
    assert wait_while(lambda: not page.pricer.is_current or not page.pricer.prices.ways, 120_000)
    assert offered.startswith(f"{person.session.offer_total():,.0f}")
    assert len(person.session.project.existing.storage) == 1
    unfold(page.findChild(ClusterSwitches))
    page.findChild(ClusterSwitches).fields["HQ", "DMZ"].checkbox.toggle()
    assert person.session.project.clusters[0].own_switches
    person.session.open(empty, None)
    assert not page.equipment.is_open
