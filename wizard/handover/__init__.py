"""What an installer gets for a sold design: runbook, configuration files, and the check of the built cluster."""
