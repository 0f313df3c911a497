"""The open project, its undo history and the services behind it."""
