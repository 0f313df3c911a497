"""Sites in running text. German puts “am Standort” before a name, which does not suit the names that we propose."""

from __future__ import annotations

import re
from typing import Final

from wizard.model.values.text import Text

_BY_ROLE: Final = (
    (("Main site", "Hauptstandort"), Text("at the main site")),
    (("Headquarters", "Zentrale"), Text("at the headquarters")),
    (("Standby site", "Ausweichstandort"), Text("at the standby site")),
    (("Branch", "Filiale"), Text("in a branch")),
)
"""A name is stored in the language in which it was proposed, so both languages are listed."""
_NUMBERED_SITE: Final = re.compile(r"(Site|Standort)\b")
_NUMBERED_BRANCH: Final = re.compile(r"(Branch|Filiale)\b")


def is_default_site_name(name: str) -> bool:
    """Return whether a name is one that Rackwright proposes, or begins like one."""
    is_role = any(name in names for names, _ in _BY_ROLE)
    return is_role or bool(_NUMBERED_SITE.match(name) or _NUMBERED_BRANCH.match(name))


def at_site(name: str) -> Text:
    """Return where something happens.

    >>> [str(at_site(name)) for name in ("Cork", "Site 2", "Branch")]
    ['at Cork', 'at Site 2', 'in a branch']
    """
    for names, phrase in _BY_ROLE:
        if name in names:
            return phrase
    if _NUMBERED_SITE.match(name):
        return Text("at {numbered_site}", numbered_site=name)
    if _NUMBERED_BRANCH.match(name):
        return Text("at {numbered_branch}", numbered_branch=name)
    return Text("at {named_site}", named_site=name)
