"""The card for sizing by measured usage appears when measurements exist and switches the sizing basis."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QLabel

from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.flow.project.answers import with_answer
from wizard.model.project import GuestGroup, Measured
from wizard.model.text import Text
from wizard.model.units import GIB, TIB
from wizard.ui.inventory.measured_usage import MeasuredUsageCard


@pytest.mark.slow
def test_sizing_by_measured_usage_is_offered_when_measurements_exist(person: Person) -> None:
    person.go(StepId.WORKLOAD)
    (card,) = person.window.findChildren(MeasuredUsageCard)
    assert not card.isVisible()
    usage = Measured(cpu_percent=10, memory=4 * GIB, days=7)
    group = GuestGroup(name="all", count=100, vcpus=4, memory=16 * GIB, disk=TIB // 10, measured=usage)
    person.session.apply_change(with_answer(person.session.project, "workload.groups", (group,)), Text("VMs"))
    person.wait()
    text = " ".join(label.text() for label in card.findChildren(QLabel)).replace("\xa0", " ")
    assert "In use: 10 % of 400 vCPUs, 400 GiB of 1.56 TiB memory; measured over 7 days" in text
    assert not card.reserve.isVisible()
    assert person.session.assessment is not None
    allocated_bytes = person.session.assessment.demand.memory_bytes
    person.choose("workload.size_by", "measured usage plus headroom")
    assert card.reserve.edit.placeholderText() == "default: 30"
    person.fill("workload.reserve_percent", "50")
    person.wait()
    demand = person.session.assessment.demand
    # 4 GiB plus 50 % instead of 16 GiB, allowing for rounding in the growth calculation.
    assert (demand.reserve_percent, abs(demand.memory_bytes * 16 - allocated_bytes * 6) < 100) == (50, True)
