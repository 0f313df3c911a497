"""The guide's tasks, followed step by step as a first-time user would."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QPushButton, QRadioButton

from tests.support.days import DAY
from tests.support.ui import fakes
from tests.support.ui.at_offer import enter_company
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.parts.topology import Topology
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.prices.tool import PricesTool

pytestmark = pytest.mark.slow


VM_LIST = "Name\tvCPU\tRAM GB\tDisk GB\nfiles\t4\t16\t500\nmail\t8\t32\t1000\n"


@pytest.fixture
def newcomer(open_window: Callable[..., Person], tmp_path: Path) -> Person:
    """Start the application with the real services and choose an empty project."""
    answers = fakes.Answers(leaving=UnsavedChoice.DISCARD, directory=tmp_path)
    person = open_window(replace(build_services(), today=lambda: DAY), answers)
    person.window.show_start()
    person.click(person.found(QPushButton, "template-empty"))
    return person


def test_your_first_offer(newcomer: Person, tmp_path: Path) -> None:
    newcomer.fill("title", "New servers")
    newcomer.fill("customer.name", "Musterwerk GmbH")
    QApplication.clipboard().setText(VM_LIST)
    newcomer.go(StepId.WORKLOAD)
    newcomer.press("Ctrl+V")
    newcomer.wait()
    assert [group.name for group in newcomer.session.project.workload.groups] == ["files", "mail"]
    newcomer.go(StepId.DESIGN)
    newcomer.wait()
    assert "We assume that no data may be lost" in newcomer.words()
    newcomer.open_document()
    enter_company(newcomer, newcomer.found(QPushButton, "seller-branding"), "Example Systems")
    newcomer.press("Ctrl+E")
    newcomer.wait()
    assert {path.suffix for path in tmp_path.iterdir() if path.is_file()} == {".pdf", ".xlsx"}


def test_plan_two_sites(newcomer: Person) -> None:
    QApplication.clipboard().setText(VM_LIST)
    newcomer.go(StepId.WORKLOAD)
    newcomer.press("Ctrl+V")
    newcomer.go(StepId.SITES)
    newcomer.click(newcomer.found(QRadioButton, "layout-rooms"))
    newcomer.wait()
    newcomer.fill("site_links.rooms.rtt_ms", "2")
    newcomer.wait()
    assert newcomer.session.assessment is not None
    assert newcomer.session.assessment.recommended is Topology.STRETCH_CEPH, newcomer.words()


def test_offer_a_server_that_is_not_in_the_list(newcomer: Person) -> None:
    QApplication.clipboard().setText(VM_LIST)
    newcomer.go(StepId.WORKLOAD)
    newcomer.press("Ctrl+V")
    newcomer.wait()
    tool = newcomer.open_tool(PricesTool, "Ctrl+Shift+P")
    kinds = tool.parts.kinds
    (servers,) = kinds.findItems("Servers", Qt.MatchFlag.MatchStartsWith)
    kinds.setCurrentItem(servers)
    view = tool.parts.view
    view.setFocus()
    view.setCurrentIndex(view.model().index(0, 1))
    newcomer.click(tool.parts.copy_button)
    newcomer.press("F2")
    newcomer.press("Ctrl+A")
    newcomer.write("Our own server")
    newcomer.press("Return")
    newcomer.click(newcomer.found(QPushButton, "save-catalogue"))
    newcomer.settle(tool)
    newcomer.press("Esc")
    newcomer.wait()
    servers_to_choose = newcomer.session.services.offered_parts(newcomer.session.project, "platform")
    assert "Our own server" in [part.name for part in servers_to_choose]


def test_keep_a_backup_at_another_place(newcomer: Person) -> None:
    QApplication.clipboard().setText(VM_LIST)
    newcomer.go(StepId.WORKLOAD)
    newcomer.press("Ctrl+V")
    newcomer.wait()
    assert _count_backup_servers(newcomer) == 1
    newcomer.go(StepId.AVAILABILITY)
    newcomer.choose_backup("offsite-server")
    newcomer.fill("backup.offsite_mbps", "1")
    newcomer.wait()
    assert _count_backup_servers(newcomer) == 2
    newcomer.go(StepId.DESIGN)
    newcomer.wait()
    assert "The daily copy needs" in newcomer.words()


def _count_backup_servers(person: Person) -> int:
    """Count the backup servers in the recommended design."""
    assessment = person.session.assessment
    assert assessment is not None
    assert assessment.recommended is not None
    design = assessment.judged(assessment.recommended).design
    assert design is not None
    return sum(node.count for node in design.nodes if node.role == "backup")
