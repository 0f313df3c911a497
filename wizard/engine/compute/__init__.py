"""Node cores and memory, and guest placement before and after node failures.

``placement.py`` proves only that the grown demand fits; ``restart`` decides where today's VMs run. Changes by hand and
upgrades pass a machine through ``with_fitting_options`` (``fitting_products.py``), which exchanges each part for one of
its class that the server takes.
"""
