"""Network design: ports, switches, cables and traffic.

``planning.py`` plans the networks and ``port_speeds.py`` their speeds. ``card_selection.py`` then finds the cheapest
cards together with the switches and cables that they need. Whether Ceph may use a mesh instead of switches is a limit
in ``requirements/design_standard.py``.
"""
