"""The tool for a project's planning rules and the house standard."""
