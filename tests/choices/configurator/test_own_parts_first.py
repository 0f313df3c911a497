"""A change by hand goes through the seller's own modules and drives first, as the search does."""

from tests.support.changing_prices import sizer_with_own
from tests.support.deals import deal_of
from tests.support.engine.kept_deals import nodes_of
from wizard.choices.configurator.part_summary import explain_dearer_reduction
from wizard.model.values.units import GIB

TWELVE_CHANNELS = {"preferences__platform": "r7715", "backup__wanted": False}


def modules_of(deal):
    (modules,) = nodes_of(deal).memory
    return modules.count, modules.part.size // GIB


def test_memory_steps_through_own_modules_and_then_takes_an_example():
    deal = deal_of(55, sizer=sizer_with_own("ram-rdimm-64"), **TWELVE_CHANNELS)
    deal.apply(deal.editor().set("memory_per_node", 640 * GIB).project)
    steps = [modules_of(deal.plus("memory_per_node")) for _ in range(3)]
    assert steps == [(12, 64), (24, 64), (10, 256)]
    steps = [modules_of(deal.apply(deal.editor().step("memory_per_node", -1).project)) for _ in range(3)]
    assert steps == [(24, 64), (12, 64), (10, 64)]


def test_another_type_of_drive_is_the_sellers_own_in_the_number_that_keeps_the_capacity():
    deal = deal_of(30, sizer=sizer_with_own("ssd-sata-ri-3.84tb", "ssd-nvme-ri-1.92tb"), **TWELVE_CHANNELS)
    deal.apply(deal.editor().set("drive", "ssd-sata-ri-3.84tb").project)
    deal.apply(deal.editor().set("drives_per_node", 3).project)
    (pool,) = nodes_of(deal.apply(deal.editor().set("drive_kind", "nvme").project)).pools
    assert (pool.drive_count, pool.drives[0].part.id) == (6, "ssd-nvme-ri-1.92tb")


def test_a_smaller_size_that_costs_more_names_its_modules():
    deal = deal_of(30, **TWELVE_CHANNELS)
    larger = deal.apply(deal.editor().set("memory_per_node", 2304 * GIB).project).design
    smaller = deal.apply(deal.editor().set("memory_per_node", 2048 * GIB).project).design
    assert smaller.price.total_net > larger.price.total_net
    assert "8 × 256 GiB instead of 24 × 96 GiB" in str(explain_dearer_reduction(larger, smaller)).replace("\xa0", " ")
    assert explain_dearer_reduction(smaller, larger) is None
