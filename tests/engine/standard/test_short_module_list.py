"""Filling memory channels buys no memory for want of the module that would fit."""

from dataclasses import replace

import pytest

from tests.support.deals import SIZER, deal_of, own_price_sizer, vm_groups
from wizard.engine.compute.memory import sparse_memory_sets
from wizard.engine.requirements.design_standard import Limits
from wizard.model.values.units import GIB

RULES = SIZER.rulebook
LIMITS = Limits(min_channel_share=RULES("standard.memory_channels.standard"))


def with_modules(*sizes):
    """Return own parts with these registered modules [GiB], and only servers with twelve channels."""
    catalogue = own_price_sizer(0).catalogue
    memory = tuple(catalogue.parts[f"ram-rdimm-{size}"] for size in sizes)
    platforms = tuple(platform for platform in catalogue.platforms if platform.channels_per_socket == 12)
    return catalogue.model_copy(update={"memory": memory, "platforms": platforms})


def sparse_sets(catalogue):
    platform = next(platform for platform in catalogue.platforms if platform.channels_per_socket == 12)
    return {(kit.count, kit.module.size // GIB) for kit in sparse_memory_sets(platform, 1, catalogue, RULES, LIMITS)}


def test_the_shares_yield_only_where_a_usual_module_is_missing():
    sets = sparse_sets(with_modules(32, 64))
    assert (8, 64) in sets, "12 × 48 GiB would be less than 10 × 64"
    assert (1, 32) in sets, "6 × 16 GiB would be less than 6 × 32"
    assert (6, 64) not in sets, "12 × 32 GiB are the same size"
    assert sparse_sets(own_price_sizer(0).catalogue) == sparse_sets(SIZER.catalogue) == set()


@pytest.mark.slow
def test_nodes_and_backup_server_get_no_needless_memory_and_the_empty_channels_are_stated():
    sizer = replace(SIZER, catalogue=with_modules(32, 64))
    design = deal_of(sizer=sizer, workload__groups=vm_groups((40, 4, 16, 200))).design
    memory = {nodes.role: nodes.memory_bytes // GIB for nodes in design.nodes}
    assert memory["compute"] == 8 * 64
    assert memory["backup"] <= 64
    (deviation,) = (deviation for deviation in design.deviations if deviation.rule == "memory")
    assert "8 of its 12 memory channels" in str(deviation.text)
    assert deviation.is_pinned, "no other topology wins for filling the channels"
