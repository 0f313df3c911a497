"""Capacity of one concrete storage layout, as reported by ``rackwright capacity``."""

from wizard.engine.capacity import ceph, zfs
from wizard.model.results.layout import CephCapacity, CephLayout, ZfsCapacity, ZfsLayout
from wizard.model.values.rulebook import Rulebook


def calculate_layout_capacity(layout: CephLayout | ZfsLayout, rules: Rulebook) -> CephCapacity | ZfsCapacity:
    """Return the capacity of a storage layout.

    Parameters
    ----------
    layout
        A Ceph cluster with one pool, or a ZFS pool; sizes in bytes.
    rules
        Rulebook.

    Raises
    ------
    InputFault
        ``field.path: reason`` if the layout contradicts itself or refers to something that does not exist.

    Notes
    -----
    Sources are those of :func:`wizard.engine.capacity.ceph.ceph_capacity` and
    :func:`wizard.engine.capacity.zfs.zfs_capacity`.

    Examples
    --------
    >>> from wizard.model.results.layout import LAYOUT_ADAPTER
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> text = '{"format": "rackwright-layout/1", "storage": "zfs", "layout": "raidz9", "disks": 6, "disk": "4 TB"}'
    >>> calculate_layout_capacity(LAYOUT_ADAPTER.validate_json(text), bundled_rulebook())
    Traceback (most recent call last):
    ...
    wizard.model.values.faults.InputFault: layout: unknown layout “raidz9”: use "mirror", "raidz1", "raidz2", "raidz3" \
or, for dRAID, a form such as "draid2:8d:24c:2s"
    """
    if isinstance(layout, CephLayout):
        return ceph.ceph_capacity(layout, rules)
    return zfs.zfs_capacity(layout, rules)
