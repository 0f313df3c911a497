"""Sizing of backup servers, retention and off-site copies."""
