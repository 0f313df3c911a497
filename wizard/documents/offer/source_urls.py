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
    urls = _load_source_urls()
    titles = [title for title in urls if title in unquoted]
    if not titles:
        return None
    longest_title = max(titles, key=len)
    return urls[longest_title]


@cache
def _load_source_urls() -> Mapping[str, str]:
    return tomllib.loads((asset_folder(AssetKind.RESOURCES) / "sources.toml").read_text(encoding="utf-8"))
