"""Rackwright: size, explain and price a Proxmox infrastructure for a customer's workload."""

import os

# Pydantic scans every installed package for plugins. This program uses none, and the scan is slow.
os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")

__version__ = "0.14.0"
