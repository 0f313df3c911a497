"""The Offer step: one package for each tab, and what the tabs share."""
