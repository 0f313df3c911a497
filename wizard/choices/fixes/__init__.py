"""Fixes for warnings, upgrades and the next expansion, each with its price."""
