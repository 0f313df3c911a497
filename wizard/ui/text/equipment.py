"""Parse and format a server's drives and ports in data sheet notation: ``8 × 3.84 TB SSD + 2 × 12 TB HDD``."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from wizard.model.inputs.workload import GpuNeed
from wizard.model.parts.servers import ServerDrives, ServerPorts
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, NumberCodec, SizeCodec, format_exact_number, is_unknown

_SEPARATOR: Final = re.compile(r"[+;]|,\s|(?<=[a-z]),", re.IGNORECASE)
_COUNT_AND_ITEM: Final = re.compile(r"(\d{1,9}) ?[x×*] ?(.+)", re.IGNORECASE)
_DRIVE_KINDS: Final = {"ssd": "flash", "nvme": "flash", "flash": "flash", "hdd": "disk", "festplatte": "disk"}
_DRIVE_KEYWORDS: Final = re.compile(rf"\b({'|'.join(_DRIVE_KINDS)}|sas|sata)[sn]?\b", re.IGNORECASE)
_KIND_SUFFIXES: Final = {"flash": " SSD", "disk": " HDD", None: ""}
# "2 cards", or "2 × 48 GB" with the memory of each.
_WHOLE_CARDS: Final = re.compile(r"(\d{1,9}) ?(?:[x×*] ?(.*)|cards?|karten?|gpus?)", re.IGNORECASE)
_SPEED_UNIT: Final = re.compile(r"g(bit/s|bit|b/s|bps|be|b)?$", re.IGNORECASE)


def _split_counted_items(text: str) -> Iterator[tuple[int, str]]:
    """Yield the count and description of each item; the count defaults to one."""
    for part in _SEPARATOR.split(" ".join(text.split())):
        if item := part.strip():
            match = _COUNT_AND_ITEM.fullmatch(item)
            yield (int(match[1]), match[2]) if match else (1, item)


def _kind_suffix(drives: ServerDrives) -> str:
    return " NVMe" if drives.nvme else _KIND_SUFFIXES[drives.kind]


class DrivesCodec:
    """Text format for sets of identical drives."""

    def parse(self, text: str, language: Language) -> tuple[ServerDrives, ...]:
        """Parse the drives; return an empty tuple if they are unknown."""
        return (
            () if is_unknown(text) else tuple(self._parse_set(*item, language) for item in _split_counted_items(text))
        )

    def _parse_set(self, count: int, description: str, language: Language) -> ServerDrives:
        kinds = {_DRIVE_KINDS.get(word.casefold()) for word in _DRIVE_KEYWORDS.findall(description)} - {None}
        size = SizeCodec().parse(_DRIVE_KEYWORDS.sub("", description).strip(), language)
        if size is None or len(kinds) > 1:
            raise InputFault(Text("use the format 8 × 3.84 TB SSD + 2 × 12 TB HDD"))
        return ServerDrives.model_validate(
            {"count": count, "size": size, "kind": next(iter(kinds), None), "nvme": "nvme" in description.casefold()}
        )

    def to_text(self, value: tuple[ServerDrives, ...], language: Language) -> str:
        """Format the drives in input notation."""
        return " + ".join(
            f"{drives.count} × {SizeCodec().to_text(drives.size, language)}{_kind_suffix(drives)}" for drives in value
        )


class PortsCodec:
    """Text format for sets of identical network ports."""

    def parse(self, text: str, language: Language) -> tuple[ServerPorts, ...]:
        """Parse the ports; return an empty tuple if they are unknown."""
        return (
            () if is_unknown(text) else tuple(self._parse_set(*item, language) for item in _split_counted_items(text))
        )

    def _parse_set(self, count: int, description: str, language: Language) -> ServerPorts:
        gbps = NumberCodec().parse(_SPEED_UNIT.sub("", description), language)
        if gbps is None:
            raise InputFault(Text("use the format 2 × 25 + 2 × 1"))
        return ServerPorts.model_validate({"count": count, "gbps": gbps})

    def to_text(self, value: tuple[ServerPorts, ...], language: Language) -> str:
        """Format the ports in input notation."""
        return " + ".join(f"{ports.count} × {format_exact_number(ports.gbps, language)}" for ports in value)


class GpuCodec:
    """Text format for the GPU of a VM: ``2 GiB`` is a share, ``1 card`` or ``2 × 48 GiB`` are whole cards."""

    def parse(self, text: str, language: Language) -> GpuNeed | None:
        """Parse the GPU; return None if the VM needs none."""
        if is_unknown(text):
            return None
        words = " ".join(text.split())
        match = _WHOLE_CARDS.fullmatch(words)
        if (match is None and words.isdecimal()) or not words[0].isdecimal():
            raise InputFault(Text("enter a share such as 2 GiB, or whole cards such as 1 card or 2 × 48 GiB"))
        size = (match[2] or "") if match else words
        return GpuNeed.model_validate(
            {"cards": match and int(match[1]), "memory": GUEST_SIZE_CODEC.parse(size, language)}
        )

    def to_text(self, value: GpuNeed | None, language: Language) -> str:
        """Format the GPU in input notation."""
        if value is None:
            return ""
        if value.memory is None:
            return Text("{n:card|cards}", n=value.cards).render(language)
        memory = GUEST_SIZE_CODEC.to_text(value.memory, language)
        return f"{value.cards} × {memory}" if value.cards else memory
