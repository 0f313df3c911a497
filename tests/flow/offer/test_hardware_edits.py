"""Edited hardware quantities: an offer with spares is sendable, one that changes the machines is not."""

from datetime import date
from itertools import product

import pytest

from wizard.assets import AssetKind, asset_folder
from wizard.documents.tender_proofs import collect_proofs
from wizard.flow.offer.positions import change_terms
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.catalogue import Adapter, Cable, Cpu, Drive, MemoryModule, Platform, Subscription
from wizard.model.commercial import SizedEdit
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()


def example_offer(example, *edits):
    project = read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / f"{example}.json")
    project = change_terms(project, vendor="Example Systems", edits=edits)
    return make_offer(project, SIZER.size(project, DAY), on=DAY)


def first_line_of_kind(offer, kind):
    return next(line for line in offer.lines if isinstance(SIZER.catalogue.parts.get(line.part), kind))


def offer_with_surplus(example, kind, surplus):
    line = first_line_of_kind(example_offer(example), kind)
    return example_offer(example, SizedEdit(key=line.key, quantity=line.quantity + surplus))


@pytest.mark.parametrize(
    ("example", "kind"),
    [
        *product(("small-company-ha", "two-sites", "fleet"), (MemoryModule, Drive, Adapter)),
        ("server-check", MemoryModule),
    ],
)
def test_one_spare_passes_but_a_reduction_or_an_excess_blocks(example, kind):
    assert [offer_with_surplus(example, kind, surplus).sendable for surplus in (-1, 1, 500)] == [False, True, False]


@pytest.mark.parametrize("edit", [{"removed": True}, {"kind": "optional"}, {"quantity": 1}])
def test_missing_hardware_invalidates_the_sizing_figures(edit):
    original = example_offer("small-company-ha")
    offer = example_offer("small-company-ha", SizedEdit(key=first_line_of_kind(original, MemoryModule).key, **edit))
    assert collect_proofs(original)
    assert not collect_proofs(offer)
    assert not offer.sendable
    assert "do not apply" in str(offer.caveat)


def test_memory_is_limited_by_the_slots_of_the_populated_sockets():
    offer = example_offer("small-company-ha")
    nodes = offer.design.nodes[0]
    platform = SIZER.catalogue.parts[nodes.platform]
    free = (
        nodes.count * nodes.sockets * platform.dimm_slots // platform.sockets
        - first_line_of_kind(offer, MemoryModule).quantity
    )
    full, over = (offer_with_surplus("small-company-ha", MemoryModule, surplus) for surplus in (free, free + 1))
    assert (full.sendable, over.sendable) == (True, False)
    assert str(first_line_of_kind(full, MemoryModule).because).endswith(f"spares: {free}")
    assert "per node" not in str(first_line_of_kind(over, MemoryModule).because)


@pytest.mark.parametrize(
    ("kind", "surplus", "sendable"), [(Cpu, 3, True), (Cpu, 4, False), (Platform, 1, False), (Cable, 99, True)]
)
def test_edits_cannot_exceed_the_sockets_or_change_the_node_count(kind, surplus, sendable):
    assert first_line_of_kind(example_offer("vmware-replacement"), Platform).quantity == 4
    assert offer_with_surplus("vmware-replacement", kind, surplus).sendable is sendable


def test_fewer_subscriptions_may_be_sent_but_prove_no_subscription():
    offer = offer_with_surplus("small-company-ha", Subscription, -1)
    assert offer.sendable
    assert "subscription" not in {proof.subject for proof in collect_proofs(offer)}
