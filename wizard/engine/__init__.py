"""Sizing engine: pure functions that turn a project, a catalogue and a rulebook into an assessment."""
