"""The tender tool: requirements, answers and checklist."""
