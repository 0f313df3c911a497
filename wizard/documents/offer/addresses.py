"""Look up the URL of a rule's cited source."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from functools import cache

from wizard.assets import Assets, folder


def address_of(source: str) -> str | None:
    """Return the URL of the document cited in ``source``, if it is known.

    Examples
    --------
    >>> address_of('Proxmox VE Administration Guide, "Cluster Manager", Requirements')
    'https://pve.proxmox.com/pve-docs/chapter-pvecm.html'
    >>> address_of("Planning value; no vendor source")
    """
    plain = source.replace('"', "")
    named = [title for title in _addresses() if title in plain]
    return _addresses()[max(named, key=len)] if named else None


@cache
def _addresses() -> Mapping[str, str]:
    return tomllib.loads((folder(Assets.RESOURCES) / "sources.toml").read_text(encoding="utf-8"))
