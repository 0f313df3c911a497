"""JSON as it is copied from a terminal or a chat: with a prompt, a fence or a greeting around it."""

from __future__ import annotations

import json
import re
from typing import Any

from wizard.model.faults import FileFault
from wizard.model.text import Text

BEGINNING = re.compile(r'^(?:```\w*)?[ \t]*(?:\[\s*)?\{\s*"[^"\n]+"\s*:', re.MULTILINE)
DAMAGED = Text("is damaged or incomplete JSON: export it again")


def json_in(text: str, file: str) -> Any:
    r"""Return the one value that a command has printed.

    Raises
    ------
    FileFault
        If it is damaged, or more of it follows.

    Examples
    --------
    >>> json_in('[root@a ~]# ceph df -f json\n{"pools": []}[root@a ~]# ', "df.txt")
    {'pools': []}
    """
    text = text.lstrip("\ufeff")
    begins = BEGINNING.search(text)
    text = text[begins.start() if begins else 0 :].lstrip()
    try:
        found, end = json.JSONDecoder().raw_decode(text)
    except (ValueError, RecursionError) as error:
        raise FileFault(file, [DAMAGED]) from error
    rest = text[end:].lstrip()
    if rest.startswith((",", "]", "}")):  # a part of something whose beginning was not copied
        raise FileFault(file, [DAMAGED])
    if BEGINNING.search(rest):
        raise FileFault(file, [Text("contains the output of several commands: save each to a separate file")])
    return found
