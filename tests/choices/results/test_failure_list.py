"""The order and the words of the drill's list."""

import pytest

from tests.support.deals import deal_of
from wizard.choices.results.failure_list import list_failures, worded_titles
from wizard.flow.drill import build_drill
from wizard.model.values.text import Text


@pytest.mark.slow
def test_the_main_failures_come_first_and_a_customer_reads_no_node():
    deal = deal_of(25)
    drill = build_drill(deal.project, deal.design)
    rows = list_failures(drill.scenarios, drill.devices, is_plain=True)
    assert len(rows) == len(drill.scenarios)
    groups = {}
    for row in rows:
        if row.heading is not None:
            titles = groups[str(row.heading)] = []
        titles.append(str(row.title))
    assert groups["Main failures"] == ["One server", "One drive", "One existing switch", "Entire server room"]
    assert {"One network card", "Direct link between two servers"} < set(groups["Other single failures"])
    assert groups["Several failures at once"][:2] == ["Another server during the repair", "Two drives in two servers"]
    assert str(drill.simulate(("lan/1", "lan/2", "node-1")).remedy) == "Repair the node. Replace the switches"


def test_networks_stay_where_two_titles_would_read_alike():
    switches = [Text("One switch ({networks})", networks=name) for name in ("Ceph", "Corosync")]
    assert list(map(str, worded_titles(switches[:1], is_plain=True).values())) == ["One switch"]
    assert list(worded_titles(switches, is_plain=True).values()) == switches
