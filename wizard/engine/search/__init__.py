"""Decide topology and clusters for a whole project: rank the designs, fit the budget, and record the reasons.

A ``ClusterRequest`` (``requirements/cluster_requests.py``) has the rooms, VMs, availability, pins and owned or given
servers of one cluster, or of several identical branches. ``size_clusters`` in ``layout.py`` is the only loop over the
requests::

    plan_clusters -> ClusterRequest -> propose_cluster -> assemble -> evaluate -> Design
                                         given: fixed, kept or sent servers
                                         owned: upgrade_search
                                         new:   part_search, else the closest cluster

``assemble`` adds the backup servers, the QDevice host and Offline Mirror. The callers of the loop only vary the
requests:

- ``topologies.py``: each topology as one cluster, a fleet with joined rooms, a fleet of separate sites.
- ``standby_replication.py``: the replication method, which narrows the topologies at both ends.
- ``unmet_pins.py``: pins that nothing fits, following the design without them.
- ``fixed_parts/design.py``: the servers that are fixed, kept or sent.
- ``existing_servers/verdict.py``: the owned servers of each site, and the way to extend them.

The main cluster of a fleet is ranked as if it were the only one, so a further branch does not change it. The searches
filter by the pins for speed, but ``evaluate`` checks each against ``model/labels/pin_table.py``.
"""
