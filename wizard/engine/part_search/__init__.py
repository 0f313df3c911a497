"""Find the cheapest server, processors, memory, drives and cards for a new cluster of one topology.

Start in ``cheapest.py``. ``Candidate`` is private to the search; only the winner becomes a configuration.

A catalogue can hold the options of several makers. The searches for nodes, backup servers and tie-breakers therefore
run on ``SearchCache.by_server``: one cache for each group of servers with the same options. With the bundled catalogue,
that is the cache itself.

Graphics cards have no loop of their own: ``SearchCache.variants_for`` returns each server with each card that it takes
enough of, dearer and with fewer free slots and lanes.
"""
