"""The failures in the order and the words of the drill's list: what a customer asks about first comes first."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from math import inf
from typing import Final, NamedTuple

from wizard.documents.drawings.system.picture import site_number
from wizard.documents.offer.phrases.everyday_words import in_everyday_words, without_networks
from wizard.model.results.failures import Device, DeviceKind, Failure
from wizard.model.values.text import Text

_MAIN: Final = Text("Main failures")
_OTHER: Final = Text("Other single failures")
_SEVERAL: Final = Text("Several failures at once")
_MAIN_KINDS: Final[tuple[DeviceKind, ...]] = ("node", "drive", "switch", "site")
_KINDS: Final[tuple[DeviceKind, ...]] = (*_MAIN_KINDS, "link", "power-feed", "site-link", "witness", "backup-server")


class FailureRow(NamedTuple):
    """A failure as it is listed."""

    failure: Failure
    title: Text
    heading: Text | None
    """That of its group, if it is the first there."""


def list_failures(failures: Sequence[Failure], devices: Mapping[str, Device], *, is_plain: bool) -> list[FailureRow]:
    """Return all failures by group, site and kind of device. Ties keep the order of the simulation."""

    def position(failure: Failure) -> tuple[float, int]:
        first = failure.devices[0]
        kind = devices[first].what if first in devices else "link"
        return site_number(first) or inf, _KINDS.index(kind)

    titles = worded_titles([failure.title for failure in failures], is_plain=is_plain)
    rows = []
    for heading in (_MAIN, _OTHER, _SEVERAL):
        group = sorted((failure for failure in failures if _group_of(failure) == heading), key=position)
        for number, failure in enumerate(group):
            rows.append(FailureRow(failure, titles[failure.title], heading if number == 0 else None))
    return rows


def _group_of(failure: Failure) -> Text:
    kinds = set(failure.what.split("+"))
    # A network card and a whole array fail as several links.
    if failure.count > 1 and kinds != {"link"}:
        return _SEVERAL
    is_main = failure.state != "runs" or not kinds.isdisjoint(_MAIN_KINDS)
    return _MAIN if is_main else _OTHER


def worded_titles(titles: Sequence[Text], *, is_plain: bool) -> dict[Text, Text]:
    """Return each title as it is shown. A customer's has no networks, unless two titles would then read alike."""
    if not is_plain:
        return {title: title for title in titles}
    short = {title: without_networks(title) for title in titles}
    uses = Counter(short.values())
    return {title: in_everyday_words(short[title] if uses[short[title]] == 1 else title) for title in titles}
