"""Parse the answers that a bidder wrote into a buyer's list: yes or no, a tick, a sentence.

Text that is neither yes nor no is kept verbatim, since only the bidder can interpret it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from wizard.model.inputs.tender import MET_STATUSES, STATUS_SYNONYMS, AnswerStatus, ManualEntry, RequirementField
from wizard.tender.reading.classes import parse_tick

_STATUS_BY_WORD: Mapping[str, AnswerStatus] = {
    word: status for status, words in reversed(list(STATUS_SYNONYMS.items())) for word in words
}
_LEADING_ANSWERS = {word for word in _STATUS_BY_WORD if len(word) > len("ja")} | {"ja", "no"}
"""Answers that may be followed by a comma and more text; shorter ones could be initials or units."""
_ANSWER_PREFIX = re.compile(
    f"("
    f"{'|'.join(re.escape(word) for word in sorted(_LEADING_ANSWERS - {'no', 'nicht'}, key=len, reverse=True))})(?!\\w)"
)
"""Answers that may start a sentence, such as ``erfüllt durch``, but not ``no single point of failure``."""
_CLAUSE_BREAK = re.compile(r"[,;:!(\n]|\s[-–—]\s")
_QUALIFIER = re.compile(
    r"\?|\b(aber|jedoch|nur|erst|nicht|außer|ausser|teilweise|bedingt|sofern|falls|wenn|geplant|voraussichtlich|"
    r"but|however|only|not|except|partly|partially|unless|if|cannot|planned)\b"
)
"""Words that may qualify or retract a yes, as in “yes, but only with an upgrade”."""
_CHECKBOX = re.compile(r"([☐☑☒✓✔])\s*([^☐☑☒✓✔]+)")
_HAS_CONTENT = re.compile(r"[^\W_]|[✓✔☑☒●•]")
_PLACEHOLDER = re.compile(
    r"\W*((bitte|please)\b[^.]{0,40}\b((aus)?wählen|ausfüllen|eintragen|angeben|ankreuzen|choose|select|enter|fill)\b"
    r"[^.]{0,30}|(vom bieter )?(auszufüllen|einzutragen)|to be (filled in|completed)( by the bidder)?)\W*"
)
"""Placeholder text that buyers put in an unanswered cell.

Such as “bitte auswählen” or “to be completed by the bidder”.
"""


def parse_choices(text: str) -> tuple[str, ...]:
    """Return the answer options listed in a text such as ``Fulfilled (yes/no)``.

    Examples
    --------
    >>> parse_choices("Fulfilled (yes/no)"), parse_choices("Yes, see page 3")
    (('yes', 'no'), ())
    """
    for fragment in (*re.findall(r"[\[(]([^\])]+)[\])]", text), text):
        parts = tuple(part.strip(" ?:") for part in re.split(r"[/|,;]|\boder\b|\bor\b", fragment))
        if len(parts) > 1 and all(part.casefold() in _STATUS_BY_WORD for part in parts):
            return parts
    return ()


def parse_status(text: str) -> AnswerStatus | None:
    """Return the answer status that a text expresses, or None if it is unclear.

    Examples
    --------
    >>> parse_status("Ja"), parse_status("erfüllt durch Ceph"), parse_status("No, not yet"), parse_status("teilweise")
    ('fulfilled', 'fulfilled', 'not', 'partly')
    >>> parse_status("Ja, aber erst 2028"), parse_status("No single point of failure"), parse_status("128")
    (None, None, None)
    """
    folded = text.casefold().strip(" .!\n")
    if folded in _STATUS_BY_WORD:
        return _STATUS_BY_WORD[folded]
    if not folded.isdigit() and (is_ticked := parse_tick(folded)) is not None:
        return "fulfilled" if is_ticked else "not"
    first = _CLAUSE_BREAK.split(folded, maxsplit=1)[0].strip()
    if first not in _LEADING_ANSWERS:
        prefix = _ANSWER_PREFIX.match(folded)
        if prefix is None:
            return None
        first = prefix[1]
    return (
        None
        if _STATUS_BY_WORD[first] in MET_STATUSES and _QUALIFIER.search(folded[len(first) :])
        else _STATUS_BY_WORD[first]
    )


def read_bidder_answer(cells: Mapping[RequirementField, str], marks: Mapping[AnswerStatus, str]) -> ManualEntry | None:
    """Return the bidder's answer to a requirement, or None.

    Parameters
    ----------
    cells
        The content of the answer columns.
    marks
        The content of the columns whose headings are themselves answers.
    """
    texts = {field: text for field, cell in cells.items() if (text := _strip_placeholders(cell))}
    marked = {
        status: text for status, cell in marks.items() if (text := _strip_placeholders(cell)) and _is_marked(text)
    }
    if not texts and not marked:
        return None
    answers = {status if parse_tick(mark) or parse_status(mark) == status else None for status, mark in marked.items()}
    if (answer := parse_status(texts.get("answer", ""))) is not None:
        answers.add(answer)
    if not marked and "answer" not in texts:
        answers.add(parse_status(texts.get("comment", "")))
    status = answers.pop() if len(answers) == 1 else None
    is_qualified = any(_QUALIFIER.search(entry.casefold()) for entry in texts.values())
    unclear = status is None and (bool(marked) or "answer" in texts or is_qualified)
    return ManualEntry(texts, frozenset(marked), status, open=unclear)


def _is_marked(text: str) -> bool:
    """Whether a cell under an answer heading is marked; an unticked checkbox holds ``FALSE``."""
    return parse_tick(text) is not False or text.casefold() in _STATUS_BY_WORD


def _strip_placeholders(cell: str) -> str:
    """Return the bidder's text or selection, ignoring the buyer's placeholders and option lists."""
    text = cell.strip()
    if "☐" in text:
        return ", ".join(label.strip() for box, label in _CHECKBOX.findall(text) if box != "☐")
    if not _HAS_CONTENT.search(text) or _PLACEHOLDER.fullmatch(text.casefold()):
        return ""
    statuses = (
        {_STATUS_BY_WORD[option.casefold()] for option in parse_choices(text)} if not re.search("[,;]", text) else set()
    )
    return text if len(statuses) <= 1 else ""
