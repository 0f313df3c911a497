"""Translate the references in earlier files, which depend on English wording, into keys.

Such files store an accepted warning as ``rule/checksum`` of its templates, and a tender link as the name of its figure.
``resources/earlier_keys.json`` is frozen: it describes those files, so no rewording changes it. A project's
references are translated when it is opened, and the findings of a sent result when they are looked up.
"""

from __future__ import annotations

import json
import re
import zlib
from functools import cache, lru_cache
from typing import Any

from wizard.assets import AssetKind, asset_folder
from wizard.model.results.findings import Finding
from wizard.model.values.text import Text

_CHECKSUM_KEY = re.compile(r"([^/]+)/([0-9a-f]{8})")


@cache
def _table(name: str) -> dict[str, Any]:
    return dict(json.loads((asset_folder(AssetKind.RESOURCES) / "earlier_keys.json").read_bytes())[name])


def current_warning_keys(stored: str) -> tuple[str, ...]:
    """Return the keys of the warnings that a stored key accepts. An unknown checksum is kept, and matches no key.

    Examples
    --------
    >>> current_warning_keys("network.guests_per_gbps/1e90eb5f")
    ('network.production_links',)
    """
    if (match := _CHECKSUM_KEY.fullmatch(stored)) is None:
        return (stored,)
    checksums = _table("warnings").get(match[1], {})
    return tuple(key for key, known in checksums.items() if match[2] in known) or (stored,)


def checksum_key(finding: Finding) -> str:
    """Return the key under which a finding was accepted, if a sent result stores it without one."""
    return f"{finding.rule}/{zlib.crc32(_joined_templates(finding.text).encode()):08x}"


def _joined_templates(text: Text) -> str:
    values = dict(text.values)
    if values.keys() == {"location", "text"} and isinstance(values["text"], Text):
        return _joined_templates(values["text"])
    template: str = _table("first_wordings").get(text.template, text.template)
    return template + "".join(_joined_templates(value) for value in values.values() if isinstance(value, Text))


@lru_cache(maxsize=1024)
def figure_key(name: str) -> str | None:
    """Return the key of the figure that a link names in English; None if no figure had this name.

    Examples
    --------
    >>> figure_key("Ethernet ports per server, 25 Gbit/s, SFP28")
    'ports/25/SFP28'
    """
    for template, key in _table("figures").items():
        # The template "Ports of {speed}" becomes the pattern "Ports of (?P<speed>.+?)".
        pattern = re.sub(r"\\\{(\w+)\\\}", r"(?P<\1>.+?)", re.escape(template))
        if match := re.fullmatch(pattern, name):
            return str(key.format_map(match.groupdict()))
    return None
