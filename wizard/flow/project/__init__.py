"""Opening, editing and undoing a project."""
