"""Look up the URL of a rule's cited source."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from functools import cache

from wizard.assets import AssetKind, asset_folder


def source_url(source: str) -> str | None:
    """Return the URL of the document cited in ``source``, if it is known.

    Examples
    --------
    >>> source_url('Proxmox VE Administration Guide, "Cluster Manager", Requirements')
    'https://pve.proxmox.com/pve-docs/chapter-pvecm.html'
    >>> source_url("Planning value; no vendor source")
    """
    unquoted = source.replace('"', "")
    titles = [title for title in _load_source_urls() if title in unquoted]
    return _load_source_urls()[max(titles, key=len)] if titles else None


@cache
def _load_source_urls() -> Mapping[str, str]:
    return tomllib.loads((asset_folder(AssetKind.RESOURCES) / "sources.toml").read_text(encoding="utf-8"))
