"""Estimates how tall a word processor sets paragraphs and tables. Lengths are in points."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from docx.oxml.ns import qn
from docx.shared import Twips
from reportlab.pdfbase.pdfmetrics import stringWidth

from wizard.documents.page_theme import CELL_PADDING, PageTheme
from wizard.documents.word.styles import LINE_SPACING, RULED_TABLE, is_bold, pdf_style_of

_FONT_LINE_HEIGHT = 1.15
"""The height of a line of Arial, over its size."""
_BULLET_INDENT = 18.0
_RULE_WIDTH = 0.5


def content_height(elements: Iterable[Any], width: float, look: PageTheme) -> float:
    """Return the height of the paragraphs and tables of a body, a cell or a footer."""
    height = 0.0
    for element in elements:
        if element.tag == qn("w:p"):
            height += _paragraph_height(element, width, look)
        elif element.tag == qn("w:tbl"):
            rule = _RULE_WIDTH if element.tblStyle_val == RULED_TABLE else 0
            height += sum(_row_height(row, look) + rule for row in element.tr_lst)
    return height


def _row_height(row: Any, look: PageTheme) -> float:
    cells = (content_height(cell, cell.width.pt - 2 * CELL_PADDING, look) for cell in row.tc_lst)
    return max(cells) + CELL_PADDING


def _paragraph_height(paragraph: Any, width: float, look: PageTheme) -> float:
    spacing = paragraph.find(f"{qn('w:pPr')}/{qn('w:spacing')}")
    if spacing is not None and spacing.get(qn("w:lineRule")) == "exact":
        return float(Twips(int(spacing.get(qn("w:line")))).pt)
    if paragraph.style == "ListBullet":
        width -= _BULLET_INDENT
    has_bold_part = paragraph.find(f".//{qn('w:b')}") is not None
    return text_height(paragraph.text, paragraph.style or "Normal", width, look, has_bold_part=has_bold_part)


def text_height(text: str, style_id: str, width: float, look: PageTheme, *, has_bold_part: bool = False) -> float:
    """Return the height of a paragraph with its spacing. One with a bold part is measured as if it were all bold."""
    style = pdf_style_of(style_id, look)
    # Arial has the widths of Helvetica, which every PDF library knows.
    font = "Helvetica-Bold" if has_bold_part or is_bold(style, look) else "Helvetica"
    lines = sum(_count_lines(line, font, width / style.fontSize) for line in text.split("\n"))
    return float(style.spaceBefore + lines * style.fontSize * _FONT_LINE_HEIGHT * LINE_SPACING + style.spaceAfter)


def _count_lines(text: str, font: str, width_in_ems: float) -> int:
    lines = 1
    filled = 0.0
    blank = stringWidth(" ", font, 1)
    for word in text.split(" "):
        length = stringWidth(word, font, 1)
        if filled and filled + length > width_in_ems:
            lines += 1
            filled = 0.0
        further_lines, rest = divmod(filled + length, width_in_ems)  # A word that is too long is broken.
        lines += int(further_lines)
        filled = rest + blank
    return lines
