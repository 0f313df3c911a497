"""Widgets of the failure drill: switch devices off and see the consequences."""
