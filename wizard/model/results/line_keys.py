"""The keys of bill lines. A line has one share, with its own key, for each location and server type that it serves."""

from __future__ import annotations

import re
import zlib
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Final

from wizard.model.results.bill import BillLine, ConfigurationPath, PartSource, ServerType
from wizard.model.values.money import to_cents

SPARES_SUFFIX: Final = "#spares"
"""Follows the key of a line in the key of its spares."""
_MAX_LOCATION_LENGTH: Final = 100
_ESCAPES: Final = str.maketrans({"%": "%25", "@": "%40", "#": "%23"})
_SERVER_NUMBER: Final = re.compile(r"(?:@#\d+|(@[^@#]+)#\d+)((?:#spares)?)$")


def line_keys(bill: Iterable[BillLine]) -> list[str]:
    """Return a key for each bill line that survives resizing: heading and part, numbered if repeated."""
    seen: Counter[str] = Counter()
    keys = []
    for line in bill:
        name = f"{line.group}/{line.part}"
        seen[name] += 1
        keys.append(line.key or numbered_key(name, seen[name]))
    return keys


def numbered_key(name: str, number: int) -> str:
    """Return the key of the line that is this one, counted from 1, among those of the same heading and part."""
    return name if number == 1 else f"{name}#{number}"


def share_key(key: str, location: str | None) -> str:
    """Return the key of a line, or of its spares, at one location.

    Examples
    --------
    >>> share_key("nodes/dimm-64", "Cork"), share_key("nodes/dimm-64@Cork#spares", "Hall #2")
    ('nodes/dimm-64@Cork', 'nodes/dimm-64@Hall %232#spares')
    """
    if location is None:
        return key
    name = location.translate(_ESCAPES)
    if len(name) > _MAX_LOCATION_LENGTH:
        name = f"{name[:_MAX_LOCATION_LENGTH]}~{zlib.crc32(name.encode(errors='replace')):08x}"
    base = base_key(key)
    line = base.removesuffix(SPARES_SUFFIX)
    return f"{line}@{name}{base[len(line) :]}"


def server_share_key(key: str, location: str | None, number: int) -> str:
    """Return the key of a line in one of several server types at a location, counted from 1.

    Examples
    --------
    >>> server_share_key("nodes/dimm-64", "Cork", 2), server_share_key("nodes/dimm-64", None, 1)
    ('nodes/dimm-64@Cork#2', 'nodes/dimm-64@#1')
    """
    return f"{share_key(key, location or '')}#{number}"


def without_server_number(key: str) -> str:
    """Return the key that the shares of all server types at one location have in common.

    Examples
    --------
    >>> [without_server_number(key) for key in ("nodes/ssd@Cork#2#spares", "nodes/ssd#2@#1", "nodes/ssd#2")]
    ['nodes/ssd@Cork#spares', 'nodes/ssd#2', 'nodes/ssd#2']
    """
    return _SERVER_NUMBER.sub(r"\1\2", key) if "@" in key else key


def server_number(key: str) -> int:
    """Return which of the server types at its location a line belongs to, counted from 1."""
    return int(key.removesuffix(SPARES_SUFFIX).rpartition("#")[2]) if is_server_share(key) else 1


def moved_share_key(key: str, keys: Iterable[str]) -> str | None:
    """Return the first of a bill's keys for the same line and server type as a key without a location.

    Examples
    --------
    >>> moved_share_key("nodes/ssd@#2", ["nodes/ssd@Cork#1", "nodes/ssd@Cork#2", "nodes/ssd@Linz"])
    'nodes/ssd@Cork#2'
    """
    number = server_number(key)
    if key != server_share_key(key, None, number):
        return None
    return next((other for other in keys if base_key(other) == base_key(key) and server_number(other) == number), None)


def is_server_share(key: str) -> bool:
    """Return whether a key is that of a line in one of several server types."""
    return "@" in key and _SERVER_NUMBER.search(key) is not None


def can_be_share(key: str, location: str | None) -> bool:
    """Return whether edits with a more general key than a line's own can apply to it."""
    return location is not None or is_server_share(key)


def base_key(key: str) -> str:
    """Return the key that all shares of a line have in common.

    Examples
    --------
    >>> base_key("nodes/dimm-64#2@Cork#spares"), base_key("nodes/dimm-64")
    ('nodes/dimm-64#2#spares', 'nodes/dimm-64')
    """
    base, at, rest = key.rpartition("@")
    return base + SPARES_SUFFIX * rest.endswith(SPARES_SUFFIX) if at else key


def split_key(key: str) -> tuple[str, str]:
    """Return the heading and the part id in a position's key."""
    heading, _, part = base_key(key).partition("/")
    return heading, part.partition("#")[0]


def shares_by_base(bill: Sequence[BillLine]) -> dict[str, dict[str, BillLine]]:
    """Return the lines of a bill by their base key and their own."""
    shares: dict[str, dict[str, BillLine]] = {}
    for key, line in zip(line_keys(bill), bill, strict=True):
        shares.setdefault(base_key(key) if can_be_share(key, line.location) else key, {})[key] = line
    return shares


def merge_shares(shares: Sequence[BillLine]) -> BillLine:
    """Return shares as one line, which has no location if there are several."""
    if len(shares) == 1:
        return shares[0]
    sources: dict[tuple[ConfigurationPath, int], PartSource] = {}
    for share in shares:
        seen = Counter[ConfigurationPath]()
        for source in share.sources:
            seen[source.path] += 1
            place = (source.path, seen[source.path])
            sources[place] = _add_sources(sources[place], source) if place in sources else source
    quantity = sum(share.quantity for share in shares)
    is_reduced = any(share.sized_quantity for share in shares)
    return replace(
        shares[0],
        key=base_key(shares[0].key),
        location=None,
        location_count=1,
        server=merge_servers([share.server for share in shares]),
        quantity=quantity,
        net=to_cents(quantity * shares[0].unit_net),
        sources=tuple(sources.values()),
        sized_quantity=sum(share.sized_quantity or share.quantity for share in shares) if is_reduced else None,
    )


def merge_servers(servers: Sequence[ServerType | None]) -> ServerType | None:
    """Return the machines of several locations as one type; None unless they differ only in their number."""
    known = [server for server in servers if server is not None]
    if len(known) < len(servers) or len({replace(server, count=0) for server in known}) != 1:
        return None
    return replace(known[0], count=sum(server.count for server in known))


def _add_sources(first: PartSource, second: PartSource) -> PartSource:
    if first.is_pooled:
        return replace(first, count=first.count + second.count)
    return replace(first, machines=first.machines + second.machines)


def distribute_total[Amount: (int, Decimal)](total: Amount, needs: Sequence[int]) -> list[Amount]:
    """Divide a total among locations: each in turn gets what it needs, and the first also gets any surplus.

    Examples
    --------
    >>> distribute_total(9, [4, 3]), distribute_total(5, [4, 3])
    ([6, 3], [4, 1])
    """
    amounts: list[Amount] = []
    left = total
    for need in needs:
        amounts.append(min(left, type(total)(need)))
        left -= amounts[-1]
    amounts[0] += left
    return amounts


def covering_keys(key: str) -> set[str]:
    """Return the keys of the edits that can apply to a line: its own, that of its location, and that of all."""
    return {key, without_server_number(key), base_key(key)}
