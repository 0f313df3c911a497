"""What Word and PowerPoint files share: their properties, the logo, and bytes that do not depend on the clock."""

from __future__ import annotations

import io
from datetime import date, datetime, time
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from PIL import Image

from wizard.documents.offer.branding import BrandStyle
from wizard.documents.wording.formatting import truncate_line
from wizard.documents.xml_characters import sanitise_xml_text
from wizard.model.values.text import Language

_MAX_PROPERTY_LENGTH = 255


def logo_image(brand_style: BrandStyle) -> Image.Image | None:
    """Return the branding's logo, if it has one."""
    logo: Any = brand_style.logo
    return None if logo is None else Image.frombytes("RGB", logo.getSize(), logo.getRGBData())


def set_properties(properties: Any, title: str, author: str, subject: str, day: date, language: Language) -> None:
    """Replace the core properties that the library has filled in."""
    properties.title = _property_text(title)
    properties.author = _property_text(author)
    properties.subject = _property_text(subject)
    properties.comments = ""
    properties.language = language.tag
    midnight = datetime.combine(day, time())
    properties.created = midnight
    properties.modified = midnight


def _property_text(text: str) -> str:
    return truncate_line(sanitise_xml_text(text), _MAX_PROPERTY_LENGTH)


def save_reproducibly(file: Any) -> bytes:
    """Return a document or presentation as an archive without time stamps."""
    saved = io.BytesIO()
    reproducible = io.BytesIO()
    file.save(saved)
    with ZipFile(saved) as source, ZipFile(reproducible, "w") as target:
        for name in source.namelist():
            target.writestr(ZipInfo(name), source.read(name), ZIP_DEFLATED)
    return reproducible.getvalue()
