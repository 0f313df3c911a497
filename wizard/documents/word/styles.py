"""Named Word styles, so that an edit applies throughout the file, and helpers for styled text."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Pt, RGBColor
from reportlab.lib.styles import ParagraphStyle

from wizard.documents.page_theme import CELL_PADDING, PageTheme
from wizard.documents.xml_characters import sanitise_xml_text

_FONT = "Arial"
"""A font that is installed everywhere, because the file embeds none."""
_PDF_STYLE_NAMES: Mapping[str, str] = {
    "Normal": "cell",
    "Body Text": "body",
    "Title": "title",
    "Subtitle": "lead",
    "Heading 1": "h1",
    "Heading 2": "h2",
    "Section": "h2",
    "Caption": "caption",
    "Header": "key-note",
    "Footer": "key-note",
    "Eyebrow": "eyebrow",
    "Lead In": "strong",
    "Small Print": "small",
    "List Bullet": "cell",
    "Cell": "cell",
    "Cell Quiet": "cell-quiet",
    "Cell Strong": "cell-strong",
    "Cell Group": "cell-group",
    "Cell Head": "head",
    "Amount": "figure-cell",
    "Amount Strong": "figure-strong",
    "Amount Head": "head-right",
    "Key Figure": "key-value-small",
    "Statement": "statement",
    "toc 1": "strong",
    "toc 2": "contents-2",
}
"""The PDF style that each Word style imitates."""
_PDF_STYLES_BY_ID = {name.replace(" ", ""): pdf_name for name, pdf_name in _PDF_STYLE_NAMES.items()}
LINE_SPACING = 1.1
_KEEP_WITH_NEXT = ("Title", "Heading 1", "Heading 2", "Section", "Lead In", "Cell Group", "Cell Head", "Amount Head")
RULED_TABLE = "Ruled"
BORDERLESS_TABLE = "Open"
"""Table styles with and without lines between the rows."""


def xml_element(tag: str, *children: Any, **attributes: object) -> Any:
    """Create a WordprocessingML element for which python-docx has no API."""
    node = OxmlElement(f"w:{tag}", {qn(f"w:{name}"): str(value) for name, value in attributes.items()})
    node.extend(children)
    return node


def add_styled_text(paragraph: Any, text: str, style: str) -> Any:
    """Set a paragraph's style, append the text and return the paragraph."""
    # Set the style id; a lookup by name would scan all styles for every cell.
    paragraph._p.style = style.replace(" ", "")
    if text:
        paragraph.add_run(sanitise_xml_text(text))
    return paragraph


def pdf_style_of(style_id: str, look: PageTheme) -> ParagraphStyle:
    """Return the PDF style from which a Word style has its size and spacing."""
    return look.style(_PDF_STYLES_BY_ID[style_id])


def is_bold(pdf_style: ParagraphStyle, look: PageTheme) -> bool:
    return pdf_style.fontName not in (look.faces["regular"], look.faces["tabular"])


def define_styles(styles: Any, look: PageTheme, language: str) -> None:
    """Define the Word styles from the PDF's fonts and colours, and set the spell-check language."""
    for default in styles.element.xpath("w:docDefaults//w:lang"):
        default.set(qn("w:val"), language)
    for name, pdf_name in _PDF_STYLE_NAMES.items():
        style = styles[name] if name in styles else styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH, name.islower())
        for inherited in style.element.xpath("w:rPr | w:pPr/w:pBdr | w:pPr/w:tabs | w:pPr/w:contextualSpacing"):
            inherited.getparent().remove(inherited)
        pdf_style = look.style(pdf_name)
        font = style.font
        layout = style.paragraph_format
        font.name = _FONT
        font.size = Pt(pdf_style.fontSize)
        font.bold = is_bold(pdf_style, look)
        colour: Any = pdf_style.textColor
        font.color.rgb = RGBColor(*colour.bitmap_rgb())
        layout.space_before = Pt(pdf_style.spaceBefore)
        layout.space_after = Pt(pdf_style.spaceAfter)
        layout.line_spacing = LINE_SPACING
        layout.widow_control = True
        layout.keep_with_next = name in _KEEP_WITH_NEXT
        layout.alignment = WD_ALIGN_PARAGRAPH.RIGHT if pdf_style.alignment else None
    colour = look.palette["line"].lstrip("#")
    for name, sides in ((RULED_TABLE, ("bottom", "insideH")), (BORDERLESS_TABLE, ())):
        lines = (xml_element(side, val="single", sz=4, color=colour) for side in sides)
        padding = {"top": CELL_PADDING / 2, "left": CELL_PADDING, "bottom": CELL_PADDING / 2, "right": CELL_PADDING}
        margins = (xml_element(side, w=Pt(size).twips, type="dxa") for side, size in padding.items())
        properties = xml_element("tblPr", xml_element("tblBorders", *lines), xml_element("tblCellMar", *margins))
        styles.add_style(name, WD_STYLE_TYPE.TABLE).element.append(properties)
