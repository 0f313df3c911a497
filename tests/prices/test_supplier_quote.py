"""A supplier's whole quote takes the place of what was designed for each role."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal
from tests.support.prices.partner_files import WHOLE_QUOTE, partner_project, read_quote, write_whole_quote
from wizard.choices.fixes.remedies import find_remedies
from wizard.model.inputs.answers import with_answers
from wizard.model.values.faults import InputFault
from wizard.offer.editing.grid import grid_rows
from wizard.prices.quotes.quote_comparison import compare_block
from wizard.prices.quotes.supplier_quote import propose_roles, stored_blocks, with_offer_margin, with_quote

pytestmark = pytest.mark.slow


@pytest.fixture
def deal():
    return Deal(with_answers(partner_project(markup_percent=10), {"preferences.topology": "hci-ceph"}))


def blocks_of(tmp_path, deal, rows=WHOLE_QUOTE):
    return propose_roles(read_quote(write_whole_quote(tmp_path / "quote.csv", rows)), deal.design, SIZER.catalogue)


def use(deal, blocks):
    return deal.apply(with_quote(deal.project, blocks, SIZER, DAY))


def quoted_amounts(deal):
    amounts = {}
    for line in (line for line in deal.offer.lines if line.part.startswith("quoted-")):
        amounts[line.unit_net] = amounts.get(line.unit_net, 0) + line.quantity
    return amounts


def test_every_block_is_offered_at_its_price_and_quantity(tmp_path, deal):
    blocks = blocks_of(tmp_path, deal)
    assert [(block.role, block.lacks_data) for block in blocks] == [
        (role, False) for role in ("nodes", "backup", "switches", "cables")
    ]
    use(deal, blocks)
    assert quoted_amounts(deal) == {price * Decimal("1.1"): count for _, count, price, _ in WHOLE_QUOTE}
    assert deal.hardware.backup.servers.chassis.part.name == "Exempla B2 Server"
    assert not deal.design.blockers
    assert [block.role for block in stored_blocks(deal.project)] == ["nodes", "backup"]


def test_what_a_quote_lacks_stays_as_designed_or_as_quoted_before(tmp_path, deal):
    servers = deal.servers
    (backup,) = blocks_of(tmp_path, deal, WHOLE_QUOTE[1:2])
    assert backup.role == "backup"
    assert use(deal, [backup]).servers == servers
    use(deal.send(), blocks_of(tmp_path, deal, WHOLE_QUOTE[:1]))
    assert quoted_amounts(deal) == {33_000: 3, 11_000: 1}
    assert not any(row.is_example for row in grid_rows(deal.offer) if row.line.article.contents)


def test_a_block_with_less_than_asked_says_what(tmp_path, deal):
    name, _, price, contents = WHOLE_QUOTE[0]
    (nodes,) = blocks_of(tmp_path, deal, [(name, 2, price, contents)])
    assert {"servers", "raw capacity"} <= set(map(str, compare_block(nodes, deal.design).less))


def test_other_roles_add_an_item_or_nothing_and_a_role_has_one_server(tmp_path, deal):
    nodes, backup, switches, _ = blocks_of(tmp_path, deal)
    with pytest.raises(InputFault, match="Only one block"):
        use(deal, [nodes, replace(backup, role="nodes")])
    use(deal, [nodes, replace(backup, role="unused"), replace(switches, role="item")])
    assert quoted_amounts(deal) == {33_000: 3}
    assert [(line.quantity, line.unit_net) for line in deal.offer.lines if line.own] == [(2, 5_500)]


@pytest.mark.parametrize("price", ["", "n/a", "#REF!"])
@pytest.mark.parametrize("number", range(3))
def test_a_block_whose_price_cannot_be_read_stays_and_needs_one(tmp_path, deal, number, price):
    rows = [(*row[:2], price, row[3]) if index == number else row for index, row in enumerate(WHOLE_QUOTE)]
    blocks = blocks_of(tmp_path, deal, rows)
    read = [(block.server.quote.name, len(block.server.quote.contents)) for block in blocks]
    assert read == [(name, len(contents)) for name, _, _, contents in WHOLE_QUOTE]
    with pytest.raises(InputFault, match=f"Enter the price of “{WHOLE_QUOTE[number][0]}"):
        use(deal, blocks)


def test_no_extra_undercuts_the_quoted_switches_with_example_ones(tmp_path, deal):
    use(deal, blocks_of(tmp_path, deal))
    trials = find_remedies(deal.project, deal.offer.topology, SIZER.size, DAY)
    assert min(trial.after.total_net for trial in trials) >= deal.total


def test_services_and_freight_follow_their_servers_and_the_margin(tmp_path, deal):
    service = "Warranty extension, 60 months on site"
    rows = [*WHOLE_QUOTE[:2], (service, 4, 400, ()), ("Freight", 1, 80, ())]
    blocks = [block.changed(markup_percent=Decimal(15)) for block in blocks_of(tmp_path, deal, rows)]
    deal.apply(with_offer_margin(with_quote(deal.project, blocks, SIZER, DAY), Decimal(20)))
    nodes, backup = stored_blocks(deal.project)
    assert nodes.server.quote.warranty == service
    use(deal, [nodes.changed(count=4), backup])
    assert quoted_amounts(deal) == {38_000: 4, 13_000: 1}
    assert [line.net for line in deal.offer.lines if line.own] == [100]
    use(deal, blocks_of(tmp_path, deal, WHOLE_QUOTE[:2]))
    assert quoted_amounts(deal) == {37_500: 3, 12_500: 1}
    assert not deal.project.offer.positions


def test_a_larger_backup_server_has_no_part_of_the_quoted_one(tmp_path, deal):
    use(deal, blocks_of(tmp_path, deal, WHOLE_QUOTE[1:2]))
    quoted = deal.hardware.backup.servers
    assert quoted.cards
    designed = Deal(partner_project()).hardware.backup.servers
    assert designed.with_ports_of(quoted).cards == designed.cards
    assert quoted.changed(cards=()).with_ports_of(quoted).cards == quoted.cards
