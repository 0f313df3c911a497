"""Sites in running text. German puts “am Standort” before a name, which does not suit the names that we propose."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from wizard.model.values.text import Text

_BY_ROLE: Final = (
    (("Main site", "Hauptstandort"), Text("at the main site")),
    (("Headquarters", "Zentrale"), Text("at the headquarters")),
    (("Standby site", "Ausweichstandort"), Text("at the standby site")),
    (("Branch", "Filiale"), Text("in a branch")),
)
"""A name is stored in the language in which it was proposed, so both languages are listed."""
ASSUMED_VMS: Final = Text("Assumed VMs")
"""The name of the group that a branch gets if nobody has said what it runs."""
ASSUMED_VMS_NAMES: Final = ("Assumed VMs", "Angenommene VMs")
_NUMBERED_SITE: Final = re.compile(r"(Site|Standort)\b")
_ROOM: Final = re.compile(r"(room|raum)\b", re.IGNORECASE)
_NUMBERED_BRANCH: Final = re.compile(r"(Branch|Filiale)\b")


def is_default_site_name(name: str) -> bool:
    """Return whether a name is one that Rackwright proposes, or begins like one."""
    is_role = any(name in names for names, _ in _BY_ROLE)
    return is_role or bool(_NUMBERED_SITE.match(name) or _NUMBERED_BRANCH.match(name))


def are_rooms(names: Sequence[str]) -> bool:
    """Return whether the sites of a cluster are named as rooms, so that no text should call them sites.

    >>> [are_rooms(names) for names in (["Room 1", "Serverraum B"], ["Room 1", "Cork"], [])]
    [True, False, False]
    """
    return bool(names) and all(map(_ROOM.search, names))


def at_site(name: str) -> Text:
    """Return where something happens.

    >>> [str(at_site(name)) for name in ("Cork", "Site 2", "Branch")]
    ['at Cork', 'at Site 2', 'in a branch']
    """
    for names, phrase in _BY_ROLE:
        if name in names:
            return phrase
    if _ROOM.search(name):
        return Text("in {room}", room=name)
    if _NUMBERED_SITE.match(name):
        return Text("at {numbered_site}", numbered_site=name)
    if _NUMBERED_BRANCH.match(name):
        return Text("at {numbered_branch}", numbered_branch=name)
    return Text("at {named_site}", named_site=name)
