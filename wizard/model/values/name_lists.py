"""Cite a long list of names in one line."""

from __future__ import annotations

from collections.abc import Sequence


def join_first(names: Sequence[str], limit: int = 8) -> str:
    """Join the first few names for a note or question."""
    shown = ", ".join(name[:60] for name in names[:limit])
    return shown if len(names) <= limit else f"{shown} … (+{len(names) - limit})"
