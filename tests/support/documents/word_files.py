"""Render blocks that a test has built as a Word file."""

from wizard.documents.offer.branding import BrandStyle
from wizard.documents.word.document import _empty_file, _write_document

PLAIN_STYLE = BrandStyle()


def render_docx(document, brand_style=PLAIN_STYLE):
    return _write_document(_empty_file(brand_style, document.language), document, brand_style)
