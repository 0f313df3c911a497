"""Where today’s VMs run, and where Proxmox HA restarts them. Sizing, drill and handover share this model.

``planning.py`` tries the ``layouts.py`` in order and checks each with ``replay.py``. The search and ``evaluate`` only
ask whether any works (``sizing.py``); the drill simulates the simplest one, and the handover writes it.
"""
