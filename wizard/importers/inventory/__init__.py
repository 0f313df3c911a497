"""Build an inventory of VMs and hosts from tables.

``importers/read_inventory.py`` gives each file to a module of ``importers/formats``, which reads it with this package:

1. ``column_detection.py`` decides what each column holds, and ``overrides.py`` applies the user's answers. A tool with
   known headings only declares them as a ``ToolProfile`` (``known_exports.py``).
2. ``list_reading.py`` reads all lists of a file. ``sheet_kinds.py`` tells VMs from hosts and disks, and ``guests.py``
   and ``host_lists.py`` read their rows. RVTools and Proxmox VE have readers of their own, which use parts of these.
3. Each file gives an ``InventoryPart``, and ``merging.py`` joins the parts into one inventory.

Nothing is dropped silently. A doubt becomes a question (as in ``doubtful_rows.py``), a mark in a hand-kept list
(``list_marks.py``) or a note in the audit (as in ``unread_columns.py``).
"""
