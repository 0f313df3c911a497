"""The inputs of the sizing. Later stages read them from a ``Context``, which ``context.py`` builds.

1. ``defaults.py`` fills in what the project leaves open, and records each default as an assumption. The result is the
   ``Answers`` of ``answers.py``.
2. ``usage_sizing.py`` and ``cpu_load.py`` turn measured usage into sizes. ``guests.py`` sums up today's VMs, and
   ``grown_demand.py`` grows them to the end of the planning period.
3. ``sites.py`` gives each site its role, and ``cluster_requests.py`` makes one request for each cluster. A branch or a
   standby site gets its own ``Answers`` there, so decide whether a new requirement applies to it.
4. ``design_standard.py`` turns the chosen standard into limits for the workload. ``held_trade_offs.py`` decides
   whether the trade-offs that were stored for a budget still apply.

A requirement steers the search, but hardware that was chosen by hand never passes through the search. It therefore also
needs a check in ``engine/violations``.
"""
