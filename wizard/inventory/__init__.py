"""Turn imported or pasted inventories into a project’s workload.

Start with ``read_inventory.py``. ``formats`` has a module for each tool's export, and ``reading`` reads their lists.

``project.inventory`` holds every imported VM and host with the user's choices; the engine reads only its notes, as
assumptions. ``regrouping.py`` derives ``workload.groups`` from it, and a group names its VMs in ``members``. When a
choice changes, the differences between the current groups and the derived ones count as the user's edits and are
carried over VM by VM.

Revisions and customer files keep the notes, but not the VMs. Unless ``offer.attach_vm_list`` is set, customer files
hold an alias for each imported name (``model/inputs/vm_aliases.py``). The assessment keeps the real names: a text holds
them as ``VmNames``, which ``DocumentSource`` renders as a count. The fingerprint uses the aliases, so a reopened PDF
has the same one. The one exception is ``Offer.work_scope``, whose VM table names the VMs on the offer's pages and in
one sheet of its workbook.
"""
