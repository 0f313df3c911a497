"""Graphics cards: how many the VMs need, which servers take them, and their figures, findings and licences.

Given servers get their cards from ``with_enough_gpus``. Sizing and drill place the VMs within the same quotas per node
(``quotas.py``).
"""
