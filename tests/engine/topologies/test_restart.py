"""HA restart time: 120 s until guests are released, 60 s for the HA master, 30 s of rounds, 20 s a start."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.engine.projects import group, make_context, make_project
from tests.support.solver.choices import SPECS_BY_TOPOLOGY
from wizard.engine.topologies.restart_time import ha_restart_minutes, min_ha_restart_minutes
from wizard.model.parts.topology import Topology


def restart_minutes(guests: int, nodes: int) -> int:
    """Return the minutes until the guests of a failed Ceph node run again."""
    context = make_context(make_project(workload={"groups": [group(count=guests)], "years": 0}))
    shape = next(shape for shape in SPECS_BY_TOPOLOGY[Topology.HCI_CEPH].shapes(context) if shape.nodes == nodes)
    minutes: int = ha_restart_minutes(shape, context).value(context.rules)
    return minutes


@pytest.mark.parametrize(
    ("guests", "minutes"),
    [
        (4, 4),  # one start: 230 s
        (192, 5),  # 48 guests, 16 on each of three nodes: four starts, 290 s
        (204, 6),  # 51 guests, 17 on each: five starts, 310 s
    ],
)
def test_the_guests_of_a_lost_node_start_four_at_a_time(guests: int, minutes: int) -> None:
    assert restart_minutes(guests, 4) == minutes


@pytest.mark.slow
@given(st.integers(1, 3_000), st.integers(4, 9))
def test_no_restart_is_shorter_than_the_minimum(guests: int, nodes: int) -> None:
    minimum = min_ha_restart_minutes().value(make_context(make_project()).rules)
    assert minimum == 4 <= restart_minutes(guests, nodes)
