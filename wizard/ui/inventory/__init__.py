"""Widgets for importing and entering VMs and servers."""
