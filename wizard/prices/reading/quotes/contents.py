"""Find a server's contents in the lines of its description, and in the notes below it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import pairwise

from wizard.model.parts.catalogue import ServerContent
from wizard.model.parts.warranty import parse_warranty
from wizard.prices.reading.part_descriptions import describe_part
from wizard.tables.columns.headings import QUOTE_PATTERNS, QUOTE_WORDS

ESSENTIAL_KINDS = frozenset({"cpu", "memory"})
"""The parts that tell a configured server from other items."""
MIN_UNKNOWN_CONTENTS = 3
"""So many counted parts are taken for a server's, even if none is recognised."""
_BULLET = re.compile(r"^[-–•·*▪●◦+>]\s*")
_COUNT = r"([1-9]\d{0,2}) ?(?:[x×]|stk\.?|stück|pcs\.?) +(?![23][.,]5\D*$)"
"""“8x ” or “2 Stk. ”, but not the bays in “10x 2.5in NVMe”."""
_COUNTED = re.compile(rf"(?:[^\d:]{{1,25}}: *)?{_COUNT}", re.IGNORECASE)
"""A count at the start of a line or after a label, as in “Memory: 8x 64 GB”."""
_LABEL = re.compile(r"[^\d:]{1,25}: ")
_EXTRA = re.compile(
    "|".join((r"\d\d? (?:jahre?|years?|monate|months) \w", *QUOTE_WORDS["rails"], *QUOTE_WORDS["management"])),
    re.IGNORECASE,
)
"""The start of what is usually listed without a count, such as “3 years on site” or “Rail kit”."""
_ENUMERATION = re.compile(r"(?:[,:]| with| mit| and| und) (?=\d{1,3} ?[x×] )|; | [|•] ")
"""Where the next part begins in “Server with 1x EPYC 9124, 4x 32 GB; rails”."""
_COMMA = re.compile(r", (?![^()]*\))| (?:with|mit) (?=\d{1,3} ?[x×] )")
_SUM_OF_MODULES = re.compile(r"^\d+ ?[GT]B([^()]*?) \((\d+ ?[x×]) ?([^()]+)\)")
"""As in “512GB RAM (16 x 32GB)”."""
_PRICE = re.compile(r"[€$£] ?\d|\d ?(?:€|(?:EUR|USD|CHF|GBP)\b)|\b(?:EUR|USD|CHF|GBP) ?\d")
_BARE_SPEED = re.compile(
    r"(?:on-?board )?\d[\d/.,]* ?(?:g|gbe|gb/s|gbps|gbit(?:/s)?|gigabit|gbase-?t)"
    r"(?:\W+(?:lan|lom|ethernet|on-?board|ports?|anschlüsse|rj-?45|base-?t|q?sfp\d*))*\W*",
    re.IGNORECASE,
)
"""A speed that names no card, as in “25GbE SFP28” or “1 Gbit/s LAN onboard (RJ45)”."""
_FULL_LINE = 0.85
"""A line that its next word makes longer than this share of the longest one was probably wrapped."""


def description_lines(cell: str) -> list[str]:
    """Return the lines of a description without those on prices, since the customer will read it."""
    lines = [" ".join(line.split()) for line in cell.splitlines() if line.strip()]
    return lines[:1] + [line for line in lines[1:] if not is_about_price(line)]


def join_wrapped(lines: Sequence[str]) -> str:
    """Return lines as one; a word that was wrapped at its hyphen, such as “DDR5-5600”, gets no space."""
    return re.sub(r"(?<=\w-)\n", "", "\n".join(lines)).replace("\n", " ")


def has_price(line: str) -> bool:
    return bool(_PRICE.search(line))


def is_about_price(line: str) -> bool:
    return has_price(line) or bool(QUOTE_PATTERNS["discount"].search(line))


def may_be_content(note: str) -> bool:
    """Return whether a note below an item lists a part, unlike a caption or the terms of delivery."""
    if is_about_price(note):
        return False
    part = describe_part(note)
    is_caption = part.kind in ("server", "switch") and not part.bays
    is_part = bool(part.kind or part.accessory) and not is_caption
    return is_part or _starts_content(note)


def has_cpu_and_memory(texts: Iterable[str]) -> bool:
    return ESSENTIAL_KINDS.issubset(describe_part(text).kind for text in texts)


def split_contents(lines: Sequence[str]) -> tuple[str, list[ServerContent]]:
    """Return an item's name and its contents; none unless the lines seem to list those of a server."""
    by_line = _unwrap(lines)
    name, *listed = by_line or [""]
    enumerated = _ENUMERATION.split(join_wrapped(lines))
    is_running_text = sum(map(_starts_content, enumerated)) > sum(map(_starts_content, by_line))
    if is_running_text or not has_cpu_and_memory(listed):
        # The name may have a line of its own.
        pieces = [*lines[:1], *_ENUMERATION.split(join_wrapped(lines[1:]))]
        if len(enumerated) >= len(pieces):
            pieces = enumerated
        if not has_cpu_and_memory(pieces[1:]):  # some parts have no count
            pieces = [*_COMMA.split(name), *_COMMA.split(join_wrapped(listed))]
            if _ENUMERATION.search(name) and listed and not _starts_content(listed[0]):  # a part was wrapped
                pieces = _COMMA.split(join_wrapped(lines))
        has_cpu = any(describe_part(piece).kind == "cpu" for piece in pieces[1:])
        is_better = has_cpu and _has_counted_parts(pieces[1:]) and not _has_counted_parts(listed)
        if has_cpu_and_memory(pieces[1:]) or is_better:
            name, *listed = pieces
    is_unknown_server = _has_counted_parts(listed) and describe_part(name).kind != "switch"
    if not (has_cpu_and_memory(listed) or is_unknown_server):
        return name, []
    return name.rstrip(":,"), counted_contents(listed)


def counted_contents(lines: Iterable[str]) -> list[ServerContent]:
    """Return the part that each line lists, without captions and options."""
    contents = []
    for line in lines:
        line = _SUM_OF_MODULES.sub(r"\2 \3\1", _BULLET.sub("", line))
        counted = _COUNTED.match(line)
        text = line[counted.end() :] if counted else line
        if text and not text.endswith(":") and not QUOTE_PATTERNS["optional"].search(line):
            contents.append(ServerContent(count=int(counted[1]) if counted else 1, text=text[:300]))
    return contents


def is_server_service(text: str) -> bool:
    """Return whether a text names a service that is sold for each server, such as its warranty or assembly."""
    part = describe_part(text)
    is_component = bool(part.gigabytes or part.gbps)
    if is_component or QUOTE_PATTERNS["not_for_server"].search(text):
        return False
    return bool(QUOTE_PATTERNS["server_service"].search(text))


def is_warranty(text: str) -> bool:
    """Return whether a text names a server's warranty, or a service for it with a period."""
    return describe_part(text).accessory == "warranty" or (is_server_service(text) and parse_warranty(text) is not None)


def with_counted_ports(content: ServerContent) -> ServerContent:
    """Return “2x 1 Gbit/s” as one part with two ports. The count of a card or of a part number stays."""
    # A count of 1 may only mean that none was written.
    if content.number or content.count == 1 or not _BARE_SPEED.fullmatch(content.text):
        return content
    text = f"{content.count}-Port {content.text}"
    if describe_part(text).kind != "nic":
        text = f"{text} NIC"
    return ServerContent(text=text[:300])


def _has_counted_parts(lines: Sequence[str]) -> bool:
    return sum(bool(_COUNTED.match(line)) for line in lines) >= MIN_UNKNOWN_CONTENTS


def _starts_content(line: str) -> bool:
    return bool(_BULLET.match(line) or _COUNTED.match(line) or _EXTRA.match(line))


def _is_other_part(line: str, before: str) -> bool:
    """Return whether a line has a part's defining figure, unlike the “DDR5-6400” that ends a processor's text."""
    part = describe_part(line)
    earlier = describe_part(before)
    if part.gigabytes:
        return bool(earlier.gigabytes) or part.kind != earlier.kind
    if part.gbps:
        return bool(earlier.ports and part.ports) or earlier.kind not in ("nic", None)
    return bool(part.model or part.accessory) and (part.kind, part.accessory) != (earlier.kind, earlier.accessory)


def _unwrap(lines: Sequence[str]) -> list[str]:
    """Join each line to the one before if that was full, unless it begins another part."""
    width = _FULL_LINE * max(map(len, lines), default=0)
    joined = list(lines[:1])
    for above, line in pairwise(lines):
        is_full = len(f"{above} {line.partition(' ')[0]}") > width
        is_next = _starts_content(line) or _LABEL.match(line) or _is_other_part(line, joined[-1])
        if is_full and not is_next:
            joined[-1] = join_wrapped((joined[-1], line))
        else:
            joined.append(line)
    return joined
