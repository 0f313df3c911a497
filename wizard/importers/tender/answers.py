"""Parse the answers that a bidder wrote into a buyer's list: yes or no, a tick, a sentence.

Text that is neither yes nor no is kept verbatim, since only the bidder can interpret it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from wizard.importers.tender.classes import ticked
from wizard.model.tender import BUYERS_WORDS, MET, AnswerStatus, RequirementField, Written

_STATUS: Mapping[str, AnswerStatus] = {
    word: status for status, words in reversed(list(BUYERS_WORDS.items())) for word in words
}
_LEADING = {word for word in _STATUS if len(word) > len("ja")} | {"ja", "no"}
"""Answers that may be followed by a comma and more text; shorter ones could be initials or units."""
_BEGINS = re.compile(
    f"({'|'.join(re.escape(word) for word in sorted(_LEADING - {'no', 'nicht'}, key=len, reverse=True))})(?!\\w)"
)
"""Answers that may start a sentence, such as ``erfüllt durch``, but not ``no single point of failure``."""
_CLAUSE = re.compile(r"[,;:!(\n]|\s[-–—]\s")
_DOUBT = re.compile(
    r"\?|\b(aber|jedoch|nur|erst|nicht|außer|ausser|teilweise|bedingt|sofern|falls|wenn|geplant|voraussichtlich|"
    r"but|however|only|not|except|partly|partially|unless|if|cannot|planned)\b"
)
"""Words that may qualify or retract a yes."""
_BOX = re.compile(r"([☐☑☒✓✔])\s*([^☐☑☒✓✔]+)")
_SAYS = re.compile(r"[^\W_]|[✓✔☑☒●•]")
_ASKS = re.compile(
    r"\W*((bitte|please)\b[^.]{0,40}\b((aus)?wählen|ausfüllen|eintragen|angeben|ankreuzen|choose|select|enter|fill)\b"
    r"[^.]{0,30}|(vom bieter )?(auszufüllen|einzutragen)|to be (filled in|completed)( by the bidder)?)\W*"
)
"""Placeholder text that buyers put in an unanswered cell."""


def offered(words: str) -> tuple[str, ...]:
    """Return the answer options listed in a text such as ``Fulfilled (yes/no)``.

    Examples
    --------
    >>> offered("Fulfilled (yes/no)"), offered("Yes, see page 3")
    (('yes', 'no'), ())
    """
    for said in (*re.findall(r"[\[(]([^\])]+)[\])]", words), words):
        parts = tuple(part.strip(" ?:") for part in re.split(r"[/|,;]|\boder\b|\bor\b", said))
        if len(parts) > 1 and all(part.casefold() in _STATUS for part in parts):
            return parts
    return ()


def status_said(words: str) -> AnswerStatus | None:
    """Return the answer status that a text expresses, or None if it is unclear.

    Examples
    --------
    >>> status_said("Ja"), status_said("erfüllt durch Ceph"), status_said("No, not yet"), status_said("teilweise")
    ('fulfilled', 'fulfilled', 'not', 'partly')
    >>> status_said("Ja, aber erst 2028"), status_said("No single point of failure"), status_said("128")
    (None, None, None)
    """
    folded = words.casefold().strip(" .!\n")
    if folded in _STATUS:
        return _STATUS[folded]
    if not folded.isdigit() and (said := ticked(folded)) is not None:
        return "fulfilled" if said else "not"
    first = _CLAUSE.split(folded, maxsplit=1)[0].strip()
    if first not in _LEADING:
        begun = _BEGINS.match(folded)
        if begun is None:
            return None
        first = begun[1]
    return None if _STATUS[first] in MET and _DOUBT.search(folded[len(first) :]) else _STATUS[first]


def read_written(cells: Mapping[RequirementField, str], marks: Mapping[AnswerStatus, str]) -> Written | None:
    """Return the bidder's answer to a requirement, or None.

    Parameters
    ----------
    cells
        The content of the answer columns.
    marks
        The content of the columns whose headings are themselves answers.
    """
    words = {field: said for field, cell in cells.items() if (said := _without_choices(cell))}
    crossed = {status: said for status, cell in marks.items() if (said := _without_choices(cell)) and _stands(said)}
    if not words and not crossed:
        return None
    answers = {status if ticked(said) or status_said(said) == status else None for status, said in crossed.items()}
    if (answer := status_said(words.get("answer", ""))) is not None:
        answers.add(answer)
    if not crossed and "answer" not in words:
        answers.add(status_said(words.get("comment", "")))
    status = answers.pop() if len(answers) == 1 else None
    doubtful = any(_DOUBT.search(said.casefold()) for said in words.values())
    unclear = status is None and (bool(crossed) or "answer" in words or doubtful)
    return Written(words, frozenset(crossed), status, open=unclear)


def _stands(said: str) -> bool:
    """Whether a cell under an answer heading is marked; an unticked checkbox holds ``FALSE``."""
    return ticked(said) is not False or said.casefold() in _STATUS


def _without_choices(cell: str) -> str:
    """Return the bidder's text or selection, ignoring the buyer's placeholders and option lists."""
    said = cell.strip()
    if "☐" in said:
        return ", ".join(words.strip() for box, words in _BOX.findall(said) if box != "☐")
    if not _SAYS.search(said) or _ASKS.fullmatch(said.casefold()):
        return ""
    choice = {_STATUS[one.casefold()] for one in offered(said)} if not re.search("[,;]", said) else set()
    return said if len(choice) <= 1 else ""
