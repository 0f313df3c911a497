"""Data loss and downtime after the failure of a node or a site."""
