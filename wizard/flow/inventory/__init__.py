"""From imported or pasted inventories to a project’s workload."""
