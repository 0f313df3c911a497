"""Build an inventory of VMs and hosts from tables."""
