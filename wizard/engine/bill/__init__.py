"""The bill of materials of a configuration, with its price and power.

``items.py`` lists what the hardware needs, ``lines.py`` merges and prices it, and ``pricing.py`` adds it up. A line has
one share per location, with the key ``nodes/ram-rdimm-16@Cork``, and per server type if it serves several there:
``nodes/ram-rdimm-16@Cork#2`` (``model/results/line_keys.py``).

Two kinds of item are not in a configuration. Accessories are derived from the servers (``compute/accessories.py``). A
UPS is sized for each location (``ups.py``), and only a revision stores it.
"""
