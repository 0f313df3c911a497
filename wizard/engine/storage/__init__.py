"""The storage of the VMs: which drives to buy, and how much they hold. The arithmetic itself is in ``engine/capacity``.

The search and the evaluation take different paths, which must agree:

- The search asks ``node_pools.py`` for a node's options. ``drive_selection.py`` finds the fewest drives for each pool,
  and ``lower_bounds.py`` lets the search skip node counts that cannot win. ``arrays.py`` selects external storage.
- Hardware that is already known, even with unequal nodes, gets its capacity from ``pool_capacity.py``. The blockers and
  the extension of existing servers use that.
- The evaluation records each step from raw to usable in ``figures.py``, with ``ceph_figures.py`` and
  ``zfs_figures.py``. Its warnings are in ``findings.py`` and ``hard_disks.py``.

Flash and hard disks are always separate pools.
"""
