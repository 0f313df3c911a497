"""Turn imported or pasted inventories into a project’s workload."""
