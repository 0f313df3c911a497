"""The installation plan: machines, addresses, guests and waves. The offer’s schedule and the handover read it."""
