"""Named Word styles, so that an edit applies throughout the file, and helpers for styled text."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Pt, RGBColor

from wizard.documents.look import PAD, Look

_FONT = "Arial"
"""A font that is installed everywhere, because the file embeds none."""
_LIKE: Mapping[str, str] = {
    "Normal": "cell",
    "Body Text": "body",
    "Title": "front-1",
    "Subtitle": "opening",
    "Heading 1": "h1",
    "Heading 2": "h2",
    "Section": "front-2",
    "Caption": "caption",
    "Header": "key-note",
    "Footer": "key-note",
    "Eyebrow": "eyebrow",
    "Lead In": "strong",
    "Small Print": "small",
    "List Bullet": "body",
    "Cell": "cell",
    "Cell Quiet": "cell-quiet",
    "Cell Strong": "cell-strong",
    "Cell Group": "cell-group",
    "Cell Head": "head",
    "Amount": "figure-cell",
    "Amount Strong": "figure-strong",
    "Amount Head": "head-right",
    "Key Figure": "key-value-small",
    "toc 1": "strong",
    "toc 2": "contents-2",
}
"""The PDF style that each Word style imitates."""
_LEADING = ("Title", "Heading 1", "Heading 2", "Section", "Lead In", "Cell Group", "Cell Head", "Amount Head")
_NO_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
RULED, OPEN = "Ruled", "Open"
"""Table styles with and without lines between the rows."""


def element(tag: str, *children: Any, **values: object) -> Any:
    """Create a WordprocessingML element for which python-docx has no API."""
    made = OxmlElement(f"w:{tag}", {qn(f"w:{name}"): str(value) for name, value in values.items()})
    made.extend(children)
    return made


def legible(text: str) -> str:
    """Replace characters that XML does not allow with spaces."""
    return _NO_XML.sub(" ", text)


def write(paragraph: Any, text: str, style: str) -> Any:
    """Set a paragraph's style, append the text and return the paragraph."""
    # Set the style id; a lookup by name would scan all styles for every cell.
    paragraph._p.style = style.replace(" ", "")
    if text:
        paragraph.add_run(legible(text))
    return paragraph


def define(styles: Any, look: Look, language: str) -> None:
    """Define the Word styles from the PDF's fonts and colours, and set the spell-check language."""
    for default in styles.element.xpath("w:docDefaults//w:lang"):
        default.set(qn("w:val"), language)
    for name, like in _LIKE.items():
        own = styles[name] if name in styles else styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH, name.islower())
        for given in own.element.xpath("w:rPr | w:pPr/w:pBdr | w:pPr/w:tabs | w:pPr/w:contextualSpacing"):
            given.getparent().remove(given)
        model, font, form = look.style(like), own.font, own.paragraph_format
        font.name, font.size = _FONT, Pt(model.fontSize)
        font.bold = model.fontName not in (look.faces["regular"], look.faces["tabular"])
        colour: Any = model.textColor
        font.color.rgb = RGBColor(*colour.bitmap_rgb())
        form.space_before, form.space_after = Pt(model.spaceBefore), Pt(model.spaceAfter)
        form.line_spacing, form.keep_with_next = 1.1, name in _LEADING
        form.alignment = WD_ALIGN_PARAGRAPH.RIGHT if model.alignment else None
    colour = look.palette["line"].lstrip("#")
    for name, sides in ((RULED, ("bottom", "insideH")), (OPEN, ())):
        lines = (element(side, val="single", sz=4, color=colour) for side in sides)
        room = {"top": PAD / 2, "left": PAD, "bottom": PAD / 2, "right": PAD}
        margins = (element(side, w=Pt(size).twips, type="dxa") for side, size in room.items())
        made = element("tblPr", element("tblBorders", *lines), element("tblCellMar", *margins))
        styles.add_style(name, WD_STYLE_TYPE.TABLE).element.append(made)
