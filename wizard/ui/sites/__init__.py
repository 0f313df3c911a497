"""The table of the Sites step: what each layout means if a site is lost, and what it costs."""
