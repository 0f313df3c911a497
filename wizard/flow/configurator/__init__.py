"""The configurator without its window: hardware rows, tabs and main findings."""
