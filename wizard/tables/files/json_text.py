"""Parse JSON copied from a terminal or chat, ignoring a surrounding prompt, code fence or greeting."""

from __future__ import annotations

import json
import re
from typing import Any

from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text

JSON_START = re.compile(r'^(?:```\w*)?[ \t]*(?:\[\s*)?\{\s*"[^"\n]+"\s*:', re.MULTILINE)
"""A line that starts an object or a list of objects, such as ``[{"name":``, also after a Markdown fence."""
DAMAGED_JSON = Text("is damaged or incomplete JSON: export it again")


def extract_json(text: str, file: str) -> Any:
    r"""Return the single JSON value in the output of a command.

    Raises
    ------
    FileFault
        If it is malformed, or more JSON follows.

    Examples
    --------
    >>> extract_json('[root@a ~]# ceph df -f json\n{"pools": []}[root@a ~]# ', "df.txt")
    {'pools': []}
    """
    text = text.lstrip("\ufeff")
    start = JSON_START.search(text)
    text = text[start.start() if start else 0 :].lstrip()
    try:
        value, end = json.JSONDecoder().raw_decode(text)
    except (ValueError, RecursionError) as error:
        raise FileFault(file, [DAMAGED_JSON]) from error
    rest = text[end:].lstrip()
    if rest.startswith((",", "]", "}")):  # a fragment whose beginning was not copied
        raise FileFault(file, [DAMAGED_JSON])
    if JSON_START.search(rest):
        raise FileFault(file, [Text("contains the output of several commands: save each to a separate file")])
    return value
