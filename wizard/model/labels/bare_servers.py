"""The words with which a supplier says that a server comes without processors, memory or drives."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

_NEGATION: Final = r"(?:without|w/o|ohne|ex[ck]l(?:\.|uding|usive)?|no|keine?n?)"
_COMPONENT: Final = (
    r"(?:cpus?|pro[cz]essor(?:s|en)?|ram|memory|dimms?|(?:arbeits|haupt)?speicher"
    r"|(?:hard )?(?:drives?|disks?)|hdds?|ssds?|festplatten?|laufwerke?|datenträger)"
)
_ACCESSORY: Final = r"(?:\w*rails?|\w*schienen|psus?|netzteile?|power|heat ?sinks?|\w*kühler|controller)"
_CONJUNCTION: Final = r"(?:and|und|or|oder)"
_WORD: Final = rf"(?!(?:{_NEGATION}|{_CONJUNCTION}|with|mit|in[ck]l\w*)\b)[^\W\d][\w-]*"
_THING: Final = rf"{_WORD}(?: {_WORD})*"
_SEPARATOR: Final = rf" ?[/&+] ?|,? {_CONJUNCTION} |, ?(?=(?:{_COMPONENT}|{_ACCESSORY})\b)"
_OMISSION: Final = re.compile(
    rf"(?P<lead>^|[ ,;|–-]+|(?<=\())(?P<negation>{_NEGATION}) (?P<things>{_THING}(?:(?:{_SEPARATOR}){_THING})*)",
    re.IGNORECASE,
)
"""What a server comes without, such as “, ohne CPU/RAM” or “ w/o CPU, memory and rails”."""
_SEPARATORS: Final = re.compile(_SEPARATOR, re.IGNORECASE)
_COMPONENTS: Final = re.compile(rf"{_COMPONENT}(?: {_COMPONENT})*", re.IGNORECASE)
_LEFT_OVER: Final = re.compile(r" ?\(\)|(?<=\()[,; ]+|^[,; ]+")


@lru_cache(maxsize=1024)  # Each candidate of a search names its servers.
def as_complete_server(description: str) -> str:
    """Return a server's description without saying that it lacks the components which the offer adds.

    Examples
    --------
    >>> as_complete_server("PowerEdge R7615 2U, 2x 1100W, ohne CPU/RAM")
    'PowerEdge R7615 2U, 2x 1100W'
    >>> as_complete_server("PowerEdge R7615 without CPU, memory and rails")
    'PowerEdge R7615 without rails'
    """
    completed = _OMISSION.sub(_other_omissions, description)
    return description if completed == description else _LEFT_OVER.sub("", completed)


def _other_omissions(omission: re.Match[str]) -> str:
    things = _SEPARATORS.split(omission["things"])
    others = [thing for thing in things if not _COMPONENTS.fullmatch(thing)]
    if others == things:
        return omission[0]
    if not others:
        return ""
    return f"{omission['lead']}{omission['negation']} {'/'.join(others)}"
