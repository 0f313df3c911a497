"""The handover: configuration files for building a design, and the runbook that orders the steps."""
