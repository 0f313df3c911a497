"""The characters that no XML file may contain, and therefore no SVG, Word document or workbook."""

import re

INVALID_XML_CHARACTERS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
"""Control characters other than tab and line breaks, surrogates, and two non-characters (XML 1.0, section 2.2)."""


def sanitise_xml_text(text: str) -> str:
    """Replace characters that XML does not allow with spaces."""
    return INVALID_XML_CHARACTERS.sub(" ", text)
