"""How soon HA has restarted guests: 120 s until they are released, 60 s more for the HA
master, 30 s of rounds, and 20 s for each start.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.engine.choice.choices import KINDS
from tests.engine.conftest import group, make_context, make_project
from wizard.engine.topologies.restart import ha_restart_minutes, min_ha_restart_minutes
from wizard.model.project import Topology


def restarted(guests: int, nodes: int) -> int:
    """Return the minutes after which the guests of a lost node of a Ceph cluster run again."""
    context = make_context(make_project(workload={"groups": [group(count=guests)], "years": 0}))
    shape = next(shape for shape in KINDS[Topology.HCI_CEPH].shapes(context) if shape.nodes == nodes)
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
    assert restarted(guests, 4) == minutes


@given(st.integers(1, 3_000), st.integers(4, 9))
def test_no_restart_is_shorter_than_the_least(guests: int, nodes: int) -> None:
    least = min_ha_restart_minutes().value(make_context(make_project()).rules)
    assert least == 4 <= restarted(guests, nodes)
