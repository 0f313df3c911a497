"""Sizing of backup servers, retention and off-site copies.

``retention.py`` and ``datastore_usage.py`` calculate how much is stored. Three paths then provide that space, and a new
requirement must reach each of them:

- ``planning.py`` proposes new servers, which ``server_selection.py`` and ``datastore_drives.py`` build.
- ``expansion.py`` enlarges the servers that the customer owns.
- ``without_server.py`` plans for the customer's machine or a provider, and ``spare_server.py`` an old host's drives.

A backup product that the customer keeps is not sized; ``customer_product.py`` only lists its prerequisites. The copies
are in ``offsite.py`` and ``tape_and_object_store.py``, and ``schedule.py`` chooses the interval between backups.

Servers of any origin get their figures in ``figures.py``, their advice in ``findings.py``, and their blockers in
``engine/violations/backup.py``.
"""
