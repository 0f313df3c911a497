"""Take Proxmox's subscription keys and server IDs out of a text. Together they are a password."""

from __future__ import annotations

import re
from typing import Final

_KEY: Final = re.compile(r"\b((?:pve[1248]|pbs|pmg)[cbsp])-(?:arm-)?[0-9a-f]+", re.IGNORECASE)
"""Such as “pve2s-0123456789”, also if the file ends within it. The prefix says only what the key is for."""
_SECRET_FIELD: Final = re.compile(
    r"\b(serverid|signature)\b([\"']?[ \t]*[:=│|][ \t]*[\"']?)[^\s\"',│|]+", re.IGNORECASE
)
"""Such as ``serverid: 0123ABCD``, in YAML, JSON or a printed table."""
_MARKERS: Final = ("serverid", "nextduedate", "key: p", '"key"')


def without_secrets(text: str) -> str:
    """Return the text with only the prefix of each key, so that no reader, message or log can show more.

    Examples
    --------
    >>> without_secrets("key: pve2s-0123456789, serverid: 0123ABCD")
    'key: pve2s-hidden, serverid: hidden'
    """
    if not any(marker in text for marker in _MARKERS):
        return text
    return _SECRET_FIELD.sub(r"\1\2hidden", _KEY.sub(r"\1-hidden", text))
