"""Extract the text of a PDF with its positions. PDFium is native code, so this runs in the reader's child process."""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Iterator
from ctypes import c_double
from itertools import pairwise
from typing import IO, Any, NamedTuple
from unicodedata import normalize

from wizard.tables.files import limits
from wizard.tables.files.prescan import RefusedError

_CELL_GAP = 0.7
"""A gap of this many font sizes separates two cells. The widest space, that of a typewriter font, has 0.6."""
_LETTER_GAP = 0.15
"""Letters of one word are closer than this many font sizes."""
_SPACE_GAP = 0.4
"""The widest space of a proportional font."""
_SHORT_CELL = re.compile(r"\d{1,4}(?:[.,]\d\d?)?(?: [^\W\d]{1,6}\.?)?|Stk\.?|pcs|[A-Z][A-Z-]*\d[\w-]*")
"""A quantity, its unit or a part number: “3”, “3 Stk.” or “SYS-1001”."""
_HYPHENS = dict.fromkeys((0x02, 0xAD, 0x2010, 0x2011, 0xFFFE), "-")
"""PDFium reports a hyphen at the end of a line as a control character."""


class Phrase(NamedTuple):
    """Words that stand together on one line. Lengths are in points, and ``baseline`` grows downwards."""

    text: str
    left: float
    right: float
    baseline: float
    size: float


class _Letter(NamedTuple):
    box: Phrase
    degrees: int
    run: bytes
    """Identifies the command that wrote the letter."""


def is_pdf(head: bytes) -> bool:
    """Return whether a file begins like a PDF, whose signature may follow other bytes."""
    return b"%PDF-" in head[:1024] and not head.startswith(b"PK")


def read_pages(file: IO[bytes]) -> Iterator[list[Phrase]]:
    """Yield the phrases of each page; raise a ``RefusedError`` for a locked, damaged or too long file."""
    import pypdfium2

    characters = 0
    try:
        with pypdfium2.PdfDocument(file) as document:
            for page in document:
                text = page.get_textpage()
                characters += text.count_chars()
                if len(document) > limits.PDF_PAGES or characters > limits.PDF_CHARACTERS:
                    raise RefusedError("long pdf", pages=limits.PDF_PAGES, characters=limits.PDF_CHARACTERS)
                yield _join_letters(_read_letters(text))
                page.close()
    except pypdfium2.PdfiumError as error:
        is_locked = error.err_code in (pypdfium2.raw.FPDF_ERR_PASSWORD, pypdfium2.raw.FPDF_ERR_SECURITY)
        raise RefusedError("locked" if is_locked else "damaged pdf") from error


def _read_letters(text: Any) -> list[_Letter]:
    """Return the letters that run in the page's main direction, turned upright. Stamps and watermarks do not."""
    from pypdfium2 import raw

    letters = []
    matrix = raw.FS_MATRIX()
    x = c_double()
    y = c_double()
    for index in range(text.count_chars()):
        letter = chr(min(raw.FPDFText_GetUnicode(text, index), 0xFFFF)).translate(_HYPHENS)
        if raw.FPDFText_IsGenerated(text, index) or not (letter.isprintable() or letter.isspace()):
            continue
        raw.FPDFText_GetMatrix(text, index, matrix)
        raw.FPDFText_GetCharOrigin(text, index, x, y)
        angle = math.atan2(matrix.b, matrix.a)
        cos = math.cos(angle)
        sin = math.sin(angle)
        left, bottom, right, top = text.get_charbox(index, loose=True)
        start, end = sorted((left * cos + bottom * sin, right * cos + top * sin))
        size = abs(raw.FPDFText_GetFontSize(text, index)) * math.hypot(matrix.c, matrix.d)
        baseline = x.value * sin - y.value * cos
        if size and math.isfinite(start + end + size + baseline):
            run = bytes(raw.FPDFText_GetTextObject(text, index))
            letters.append(_Letter(Phrase(letter, start, end, baseline, size), round(math.degrees(angle)), run))
    directions = Counter(letter.degrees for letter in letters)
    main = max(directions, key=directions.__getitem__, default=0)
    return [letter for letter in letters if letter.degrees == main]


def _join_letters(letters: list[_Letter]) -> list[Phrase]:
    # Where spaces are written, even a narrow gap without one is a cell border. TeX writes none.
    writes_spaces = sum(letter.box.text.isspace() for letter in letters) > len(letters) / 20
    phrases: list[Phrase] = []
    for before, (letter, _, run) in pairwise([*letters[:1], *letters]):
        if letter.text.isspace():
            continue
        last = phrases[-1] if phrases else letter
        gap = (letter.left - last.right) / letter.size
        follows_space = before.box.text.isspace()
        widest = _CELL_GAP
        if writes_spaces and run != before.run and not follows_space:
            # The text of a narrow cell almost touches that of the next one.
            widest = _LETTER_GAP if _SHORT_CELL.fullmatch(last.text) else _SPACE_GAP
        if phrases and abs(last.baseline - letter.baseline) < last.size / 2 and -1 < gap < widest:
            # Ghostscript also kerns with spaces, of no width.
            separator = " " if gap > _LETTER_GAP or (follows_space and gap > _LETTER_GAP / 3) else ""
            phrases[-1] = last._replace(text=last.text + separator + letter.text, right=letter.right)
        else:
            phrases.append(letter)
    return [phrase._replace(text=normalize("NFC", phrase.text)) for phrase in phrases]
