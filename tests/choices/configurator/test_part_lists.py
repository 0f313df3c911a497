"""The lists of parts are short, and every price that a row announces comes true."""

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.changing_prices import sizer_with_own
from tests.support.days import DAY
from tests.support.deals import deal_of, with_budget
from wizard.choices.configurator.part_lists import PartList
from wizard.choices.configurator.row_prices import price_parts, price_steps
from wizard.choices.configurator.rows import design_values
from wizard.engine.hardware_changes.change import stepped_cluster
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.model.values.faults import InputFault

DEALS = {
    "changed by hand": lambda: deal_of(55, preferences__vendor="Dell").plus("memory_per_node"),
    "discount and budget": lambda: with_budget(deal_of(30).terms(discount_percent=7), 85),
    "sent": lambda: deal_of(30).send(),
}


def cluster_of(deal):
    return ClusterEdit.of(deal.hardware, 0, deal.sizer.change_context(deal.project, DAY))


def part_list(deal, kind):
    parts = deal.sizer.offered(deal.project, kind)
    return PartList(parts, cluster_of(deal), deal.sizer.catalogue, deal.project.preferences.vendor)


def shortlist(deal, kind):
    return part_list(deal, kind).shortlist(design_values(deal.design)[kind])


def total_after(deal, edit):
    return deal.sizer.size(deal.edited(edit.project), DAY, depth="design").offer_total_net


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALS)
def test_every_announced_change_comes_true(name):
    deal = DEALS[name]()
    for kind in ("cpu", "platform", "drive"):
        ids = [part.id for part in shortlist(deal, kind)]
        assert 3 <= len(ids) <= 8
        assert design_values(deal.design)[kind] in ids
        for price in price_parts(deal.pricer, deal.editor(), kind, ids):
            total = total_after(deal, deal.editor().set(kind, price.change.key))
            assert price.change.difference_net == total - deal.total
    *_, steps = price_steps(deal.pricer, deal.editor(), ("nodes_per_site", "memory_per_node"))
    possible = {step: price for step, price in steps.items() if price.design is not None}
    assert possible
    for step, price in possible.items():
        assert price.change.difference_net == total_after(deal, deal.editor().step(*step)) - deal.total


def test_a_processor_of_another_make_names_its_server_and_a_small_one_its_blocker():
    deal = deal_of(55, preferences__vendor="Dell")
    smaller, *_, other_make = shortlist(deal, "cpu")
    small, other = price_parts(deal.pricer, deal.editor(), "cpu", (smaller.id, other_make.id))
    assert other_make.vendor != smaller.vendor
    assert str(other.describe_effects()).startswith("Needs the PowerEdge")
    resource, share = small.utilisation()
    assert (resource, share > 1) == ("cores", True)
    assert str(small.describe_effects()).startswith("Short of")


@pytest.mark.slow
def test_the_chosen_manufacturer_and_own_parts_come_first():
    deal = deal_of(30, sizer=sizer_with_own("r770", "epyc-9655p"), preferences__vendor="Dell")
    for servers in (shortlist(deal, "platform"), part_list(deal, "platform").ranked()):
        assert servers[0].id == "r770"
        are_dell = [server.is_made_by("Dell") for server in servers]
        assert are_dell == sorted(are_dell, reverse=True)
    assert part_list(deal, "cpu").ranked()[0].id == "epyc-9655p"


@cache
def sized_cluster(standard, own_modules):
    answers = {"preferences__platform": "r7715", "preferences__standard": standard, "backup__wanted": False}
    return cluster_of(deal_of(20, sizer=sizer_with_own(*own_modules), **answers))


def sizes_up_to_limit(edit, direction):
    sizes = [edit.nodes.memory_bytes]
    while True:
        try:
            edit = stepped_cluster(edit, "memory_per_node", direction)
        except InputFault:
            return edit, sizes
        sizes.append(edit.nodes.memory_bytes)


@pytest.mark.slow
@settings(max_examples=6, deadline=None)
@given(
    st.sampled_from(("economy", "standard", "performance")),
    st.frozensets(st.sampled_from(("ram-rdimm-32", "ram-rdimm-64", "ram-rdimm-96")), max_size=2),
)
def test_memory_plus_and_minus_pass_through_the_same_sizes(standard, own_modules):
    smallest, _ = sizes_up_to_limit(sized_cluster(standard, own_modules), -1)
    largest, upwards = sizes_up_to_limit(smallest, 1)
    _, downwards = sizes_up_to_limit(largest, -1)
    assert len(upwards) > 3
    assert upwards == downwards[::-1]
