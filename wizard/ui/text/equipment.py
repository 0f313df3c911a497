"""Parse and format a server's drives and ports in data sheet notation: ``8 × 3.84 TB SSD + 2 × 12 TB HDD``."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.model.faults import InputFault
from wizard.model.project import ServerDrives, ServerPorts
from wizard.model.text import Language, Text
from wizard.ui.text.parsers import NumberEntry, SizeEntry, is_unknown, write_number

_BETWEEN: Final = re.compile(r"[+;]|,\s|(?<=[a-z]),", re.IGNORECASE)
_COUNTED: Final = re.compile(r"(\d{1,9}) ?[x×*] ?(.+)", re.IGNORECASE)
_KINDS: Final = {"ssd": "flash", "nvme": "flash", "flash": "flash", "hdd": "disk", "festplatte": "disk"}
_WORDS: Final = re.compile(rf"\b({'|'.join(_KINDS)}|sas|sata)[sn]?\b", re.IGNORECASE)
_WRITTEN: Final = {"flash": " SSD", "disk": " HDD", None: ""}
_SPEED: Final = re.compile(r"g(bit/s|bit|b/s|bps|be|b)?$", re.IGNORECASE)


def _sets(text: str) -> Iterator[tuple[int, str]]:
    """Yield the count and description of each item; the count defaults to one."""
    for part in _BETWEEN.split(" ".join(text.split())):
        if words := part.strip():
            found = _COUNTED.fullmatch(words)
            yield (int(found[1]), found[2]) if found else (1, words)


class DrivesEntry:
    """Text format for sets of identical drives."""

    def parse(self, text: str, language: Language) -> tuple[ServerDrives, ...]:
        """Parse the drives; return an empty tuple if they are unknown."""
        return () if is_unknown(text) else tuple(self._one(*each, language) for each in _sets(text))

    def _one(self, count: int, words: str, language: Language) -> ServerDrives:
        kinds = {_KINDS.get(word.casefold()) for word in _WORDS.findall(words)} - {None}
        size = SizeEntry().parse(_WORDS.sub("", words).strip(), language)
        if size is None or len(kinds) > 1:
            raise InputFault(Text("use the format 8 × 3.84 TB SSD + 2 × 12 TB HDD"))
        return ServerDrives.model_validate({"count": count, "size": size, "kind": next(iter(kinds), None)})

    def write(self, value: tuple[ServerDrives, ...], language: Language) -> str:
        """Format the drives in input notation."""
        return " + ".join(f"{one.count} × {SizeEntry().write(one.size, language)}{_WRITTEN[one.kind]}" for one in value)


class PortsEntry:
    """Text format for sets of identical network ports."""

    def parse(self, text: str, language: Language) -> tuple[ServerPorts, ...]:
        """Parse the ports; return an empty tuple if they are unknown."""
        return () if is_unknown(text) else tuple(self._one(*each, language) for each in _sets(text))

    def _one(self, count: int, words: str, language: Language) -> ServerPorts:
        gbps = NumberEntry().parse(_SPEED.sub("", words), language)
        if gbps is None:
            raise InputFault(Text("use the format 2 × 25 + 2 × 1"))
        return ServerPorts.model_validate({"count": count, "gbps": gbps})

    def write(self, value: tuple[ServerPorts, ...], language: Language) -> str:
        """Format the ports in input notation."""
        return " + ".join(f"{one.count} × {write_number(one.gbps, language)}" for one in value)
