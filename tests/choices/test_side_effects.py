"""What an edit or a budget changes besides is named."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from wizard.choices.alternatives.alternative_rows import detail_rows
from wizard.choices.alternatives.designs import find_alternatives
from wizard.choices.alternatives.topology_prices import price_topology
from wizard.documents.offer.phrases.part_words import part_words
from wizard.documents.wording.formatting import Formatter
from wizard.model.parts.topology import Topology
from wizard.model.sales.server_price_changes import describe_changed_price
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import enter_in_row, grid_rows


def test_a_discount_offers_the_subscription_that_the_budget_took():
    deal = deal_of(60)
    deal.answer({"budget.net": deal.total - 1000})
    assert deal.redesign() is None
    deal.terms(discount_percent=Decimal(5))
    assert "Proposed changes: Subscription: Standard instead of Basic" in str(deal.redesign().details)


@pytest.mark.slow
def test_the_comparison_has_the_design_before_the_edits_in_the_words_of_the_bill():
    deal = deal_of(30)
    unedited = deal.project
    deal.answer({"preferences.subscription": "premium"})
    *_, found = find_alternatives(deal.pricer, SIZER, ENGLISH, unedited=unedited)
    cells = {row.key: [str(cell.value) for cell in row.cells] for row in detail_rows(found.designs)}
    assert str(found.designs[1].name) == "Previous design"
    assert cells["subscription"][:2] == ["Premium", "Basic"]
    words = part_words(deal.line("nodes", "drives"), (), deal.hardware.parts(), Formatter(ENGLISH, "EUR"))
    assert cells["drives"][0].split()[2:] == words.description.split()


def test_a_typed_price_that_follows_the_parts_says_so():
    deal = deal_of(30).type_server_price(20_000)
    assert describe_changed_price(deal.project.offer, deal.design.bill) is None
    deal.plus("memory_per_node")
    assert deal.line("nodes", "chassis").unit_net == 23_000
    assert "20,000 has become 23,000" in str(describe_changed_price(deal.project.offer, deal.design.bill))


@pytest.mark.slow
def test_a_storage_system_that_lost_to_the_standard_says_so():
    shared = price_topology(Topology.CLUSTER_SHARED, SIZER, deal_of(60).pricer.completed())
    assert "is an entry-level model" in str(shared.details)


@pytest.mark.slow
def test_every_typed_price_that_changes_is_named():
    deal = deal_of(30).type_server_price(20_000)
    rows = grid_rows(deal.offer)
    backup = next(row for row in rows if row.line.group == "backup" and row.priced_parts)
    deal.apply(enter_in_row(deal.project, backup, rows, "unit_net", Decimal(7_000), DAY))
    deal.answer({"workload.groups.0.count": 48})
    text = str(describe_changed_price(deal.project.offer, deal.design.bill))
    assert f"20,000 has become {deal.line('nodes', 'chassis').unit_net:,.0f} (Nodes)" in text
    assert f"7,000 has become {deal.line('backup', 'chassis').unit_net:,.0f} (Backup)" in text
