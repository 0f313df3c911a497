"""From tables to an inventory of VMs and hosts."""
