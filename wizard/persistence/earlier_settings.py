"""Convert the documents and chapters that releases up to 0.12.0 saved in the settings.

They saved one of several editions of the offer under ``document``, and its changed chapters under ``chapters``.
"""

from __future__ import annotations

from typing import Any, Final

_WORK_SCOPE: Final = ("services", "vms")
"""Chapters that an offer had unless the list named them with ``no-``, because they are newer than many lists."""
_RENAMED: Final = {"comparing": "glance"}
_EDITION_CHAPTERS: Final = {
    "purchasing": ("letter", "glance", "running", "prices"),
    # This was the offer for an IT department; today's offer was saved as "short".
    "offer": (
        *("letter", "contents", "glance", "running", "software", "request", "design", "drill", "growth", "advice"),
        *("topologies", "imports", "assumptions", "prices"),
    ),
}
_EDITION_CHAPTERS["complete"] = (*_EDITION_CHAPTERS["offer"], "calculations", "cabling")


def document_chapters(stored: dict[str, Any]) -> dict[str, list[str]]:
    """Return the chapters of the offer and the annex, where they differ from the defaults."""
    saved = stored.get("chapters")
    if not isinstance(saved, dict):
        saved = {}
    chapters = {}
    edition = str(stored.get("document") or "short")
    offer = _names(saved.get(edition, _EDITION_CHAPTERS.get(edition)))
    if offer is not None:
        work_scope = [name for name in _WORK_SCOPE if f"no-{name}" not in offer]
        chapters["offer"] = [name for name in offer if not name.startswith("no-")] + work_scope
    annex = _names(saved.get("annex"))
    if annex is not None:
        chapters["annex"] = annex
    return chapters


def _names(saved: object) -> list[str] | None:
    if not isinstance(saved, list | tuple):
        return None
    return [_RENAMED.get(name, name) for name in saved if isinstance(name, str)]
