"""Tell a plain heading or label, such as “Total, net”, from one that adds something of its own, such as a tax."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from wizard.tables.columns.amounts import named_currency
from wizard.tables.columns.headings import compile_patterns

_LABELS: Final = compile_patterns("schedule_labels")
_WORD: Final = re.compile(r"[^\W\d_]+|\d+(?:\.\d+)*")
"""A word, or a number such as “2.1”."""
_WITHOUT_TAX: Final = re.compile(rf"{_LABELS['net'].pattern}\w*", re.IGNORECASE)
_MAX_LENGTH: Final = 200


def words_of(text: str) -> list[str]:
    return _WORD.findall(text[:_MAX_LENGTH].casefold())


@lru_cache(maxsize=1024)
def own_words(label: str) -> tuple[str, ...]:
    """Return the words and numbers by which a label says more than “net amount”.

    Examples
    --------
    >>> [own_words(label) for label in ("Total excl. VAT (EUR)", "Summe Titel 2", "Total with duty")]
    [(), ('titel', '2'), ('with', 'duty')]
    """
    words = words_of(_WITHOUT_TAX.sub(" ", label[:_MAX_LENGTH]))
    return tuple(word for word in words if not (_LABELS["plain_word"].fullmatch(word) or named_currency(word.upper())))


def is_plain_heading(heading: str) -> bool:
    """Return whether a column's heading names only a price or an amount, and at most its period."""
    return not own_words(_LABELS["term_phrase"].sub(" ", heading))


def is_section_word(word: str) -> bool:
    """Return whether a word only says that a number or a name is that of a section."""
    return _LABELS["section_word"].fullmatch(word) is not None
