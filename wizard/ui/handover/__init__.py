"""The handover tool: installation files and the as-built comparison."""
