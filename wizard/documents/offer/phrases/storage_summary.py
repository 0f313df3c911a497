"""What the key facts say about the storage pools, and about storage that we do not know."""

from __future__ import annotations

from wizard.documents.drawings.system.words import describe_usable_size
from wizard.model.labels.names import POOL_LABELS, join_with_and
from wizard.model.results.design import Design
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE, Storage, stated_pools
from wizard.model.values.text import Text


def describe_pools(storage: Storage) -> Text:
    """Return the capacity of each pool."""
    pools = stated_pools(storage)
    has_vms = bool(storage.needed_bytes)
    return join_with_and([_describe_pool(pool, is_named=len(pools) > 1, has_vms=has_vms) for pool in pools])


def describe_unknown_storage(design: Design) -> Text | None:
    """Say how much storage the customer provides, if any is not described."""
    if design.storage.specified:
        return None
    unknown = [cluster for cluster in design.clusters if not cluster.design.storage.specified]
    needed = sum(cluster.count * cluster.design.storage.needed_bytes for cluster in unknown)
    text = Text("You provide the storage for {size:size} of VM disks; it is not in the price, and not checked.")
    return text.filled(size=needed) if needed else UNSPECIFIED_STORAGE_NOTICE


def _describe_pool(pool: Storage, *, is_named: bool, has_vms: bool) -> Text:
    text = Text("{usable:capacity} of usable storage ({raw:capacity} raw)")
    if not has_vms:
        size = describe_usable_size(pool.usable_bytes, has_vms=False)
        text = Text("{size} of usable storage from {raw:capacity} raw", size=size)
    if pool.existing or not pool.raw_bytes:
        text = Text("{usable:capacity} usable for a need of {needed:capacity}")
    if pool.existing and pool.usable_bytes < pool.needed_bytes:  # Rounded further, both could look the same.
        text = Text("{usable:size} usable for a need of {needed:size}")
    text = text.filled(usable=pool.usable_bytes, raw=pool.raw_bytes, needed=pool.needed_bytes)
    if is_named:
        return Text("{capacity} ({pool})", capacity=text, pool=POOL_LABELS[pool.medium])
    return text
