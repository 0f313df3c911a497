"""The table that compares designs shows what decides, and marks every trade-off."""

import random

import pytest

from tests.support.deals import deal_of, deal_with_standby_server, vm_groups, with_budget
from tests.support.offers.decision_cells import budget_table, read_column
from tests.support.property_runs import EXAMPLES_OVERRIDE
from wizard.choices.alternatives.alternative_rows import column_title
from wizard.choices.alternatives.budget_range import find_range
from wizard.choices.alternatives.designs import offered_alternative
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.budget.budget_rows import budget_rows
from wizard.choices.results.decision_rows import decision_rows
from wizard.choices.sites.site_choices import row_change
from wizard.flow.outcome import offered_trade_offs
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def test_a_row_leaves_the_table_only_if_all_columns_are_known_and_equal():
    deal = deal_of(8)
    other = deal_of(60).design

    def shared(designs):
        return [str(row.label) for row in decision_rows(designs, deal.design, deal.assessment) if row.is_shared]

    assert "Site failure" in shared([deal.design, other])
    assert "Nodes" not in shared([deal.design, other])
    assert shared([deal.design, deal.design, None]) == []
    assert shared([deal.design]) == []


def test_the_utilisation_is_that_of_the_fullest_resource():
    deal = deal_of(workload__groups=vm_groups((40, 1, 32, 20)))
    rows = decision_rows([deal.design], deal.design, deal.assessment)
    (line,) = next(row for row in rows if str(row.label) == "Highest utilisation").cells[0]
    assert str(line.text).startswith("Memory ")
    assert not line.is_worse


def test_the_standby_site_has_a_row_that_says_when_it_is_given_up():
    deal = with_budget(deal_with_standby_server(56), 62)
    offered, *_, last = budget_table(deal).values()
    (site,) = (name for name, lines in last.items() if lines == ["!No servers"])
    assert offered[site][0] == "3 nodes with Ceph"
    assert last["Site failure"][0] == "!Restore to new servers"


def test_the_offered_design_has_the_name_that_alternatives_gives_it_even_at_the_minimum():
    deal = deal_of(60)
    deal.answer({"budget.net": find_range(deal.pricer).cheapest_net})
    *_, answer = answer_budget(deal.pricer)
    offered = answer.cards[-1]
    assert offered.change.title == column_title(offered_alternative(deal.pricer))
    assert (str(offered.change.title), str(offered.rank)) == (
        "Standard, with trade-offs",
        "Minimum for your requirements",
    )


@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", range(int(EXAMPLES_OVERRIDE or 12)))
def test_each_trade_off_marks_a_line(seed):
    generator = random.Random(seed)
    deal = deal_of(generator.randint(5, 90))
    if seed % 2:
        deal.apply(row_change(generator.choice(("daily", "hourly", "rooms")), ENGLISH).apply(deal.project))
    deal = with_budget(deal, generator.choice([65, 80, 93]))
    *_, answer = answer_budget(deal.pricer)
    rows = budget_rows(answer, deal.assessment)
    for number, card in enumerate(answer.cards):
        lines = [line for lines in read_column(rows, number).values() for line in lines]
        marked = ", ".join(line for line in lines if line.startswith("!")).split(", ")
        assert len([phrase for phrase in marked if phrase]) >= len(offered_trade_offs(card.change.assessment))


def test_a_standby_site_states_its_own_utilisation():
    deal = deal_with_standby_server(56)
    standby = deal.design.per_site[-1].design
    memory = standby.compute.memory_needed_bytes / standby.compute.memory_available_bytes
    storage = standby.storage.needed_bytes / standby.storage.usable_bytes
    line = next(iter(budget_table(deal).values()))["Highest utilisation"][-1]
    assert int(line.split("(standby site) ")[1].rstrip("% \xa0")) >= round(100 * max(memory, storage))


def test_a_full_backup_server_is_marked_in_the_row_of_the_backup():
    lowered = 0
    for gib in (2000, 4000, 6000, 8000):
        deal = deal_of(workload__groups=vm_groups((20, 2, 8, 100), (1, 4, 16, gib)))
        *_, answer = answer_budget(deal.pricer)
        facts = [str(deviation.text) for deviation in answer.cards[-1].change.design.deviations]
        is_full = any(fact.startswith("A backup server has") and "of backups" in fact for fact in facts)
        assert ("!less spare storage" in list(budget_table(deal).values())[-1]["Backup"]) == is_full
        lowered += is_full
    assert lowered
