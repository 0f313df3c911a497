"""Network design: ports, switches, cables and traffic.

``planning.py`` plans the networks and ``port_speeds.py`` their speeds; ``card_selection.py`` and
``switch_selection.py`` choose cards, cables and switches. Whether Ceph may use a mesh instead of switches is a limit in
``requirements/design_standard.py``.
"""
