"""Applies a partner's branding: validates its style before rendering and fills in its text templates."""

from __future__ import annotations

import hashlib
import io
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, Literal, get_args

from PIL import Image, UnidentifiedImageError
from reportlab.lib.utils import ImageReader
from reportlab.pdfbase import pdfmetrics
from reportlab.pdfbase.ttfonts import TTFError, TTFont

from wizard.documents import fonts
from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.drawings.scene import PALETTE, ColourRole
from wizard.documents.offer.brand_error import BrandError
from wizard.documents.offer.source import DocumentSource
from wizard.documents.page_theme import DEFAULT_THEME, FontRole, PageTheme
from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.brand import BRAND_TEXT_KINDS, Brand, BrandFile, BrandTextKind
from wizard.model.values.faults import with_fault_source
from wizard.model.values.text import Text

_MAX_LOGO_PIXELS = 4_000
"""Limit for the longer side."""
MIN_CONTRAST = 4.5
"""Minimum contrast ratio of text on white (WCAG 2.1, 1.4.3)."""
BrandColour = Literal["accent", "ink", "quiet"]
BRAND_COLOURS: tuple[BrandColour, ...] = get_args(BrandColour)
_MAX_PARAGRAPH_LENGTH = 4_000
_MAX_PARAGRAPHS = 400
_REQUIRED_GLYPHS = "AZaz09äöüÄÖÜßéÉ€.,:;()–"


@dataclass(frozen=True)
class BrandStyle:
    """The visual parts of a branding: colours, fonts, logo and letterhead."""

    look: PageTheme = DEFAULT_THEME
    logo: ImageReader | None = None
    letterhead: tuple[str, ...] = ()


@lru_cache(maxsize=4)
def _register_font(name: str, content: bytes) -> str:
    """Register a font with reportlab under a unique name and return that name."""
    font_name = f"Brand-{hashlib.sha256(content).hexdigest()[:10]}"
    try:
        font = TTFont(font_name, io.BytesIO(content))
    except (TTFError, ValueError, KeyError, IndexError) as error:
        raise BrandError(Text("{file}: is not an embeddable TrueType font", file=name)) from error
    face: Any = font.face
    missing = [letter for letter in _REQUIRED_GLYPHS if ord(letter) not in face.charToGlyph]
    if missing:
        raise BrandError(Text("{file}: the font is missing {letters}", file=name, letters=" ".join(missing)))
    pdfmetrics.registerFont(font)
    return font_name


def load_brand_style(brand: Brand | None) -> BrandStyle:
    """Return the validated style of a branding.

    Raises
    ------
    BrandError
        If a colour is illegible on white, or the logo or a font is invalid.
    """
    if brand is None:
        return BrandStyle()
    with with_fault_source(brand.path):
        return _build_style(brand)


def _build_style(brand: Brand) -> BrandStyle:
    fonts.register_fonts()
    faces: dict[FontRole, str] = dict(DEFAULT_THEME.faces)
    if brand.regular is not None and brand.semibold is not None:
        regular = _register_font(brand.regular.name, brand.regular.content)
        semibold = _register_font(brand.semibold.name, brand.semibold.content)
        # Numbers stay in Inter, whose tabular digits align exactly in columns.
        faces |= {"regular": regular, "semibold": semibold}
    palette = dict(PALETTE)
    for role in BRAND_COLOURS:
        palette |= _palette_entries(role, getattr(brand, role))
    logo = None if brand.logo is None else _load_logo(brand.logo)
    return BrandStyle(PageTheme(palette, faces), logo, brand.letterhead)


def _palette_entries(role: BrandColour, colour: str | None) -> dict[ColourRole, str]:
    if colour is None:
        return {}
    ratio = contrast_on_white(colour)
    if ratio < MIN_CONTRAST:
        raise BrandError(
            Text(
                "{role}: {colour} is too light to read on white: its contrast is {contrast}, but at least {least} is "
                "required",
                role=role,
                colour=colour,
                contrast=f"{ratio:.1f}",
                least=f"{MIN_CONTRAST}",
            )
        )
    if role != "accent":
        return {role: colour}
    entries: dict[ColourRole, str] = {
        "accent": colour,
        "accent-mid": _mix_with_white(colour, 0.55),
        "accent-soft": _mix_with_white(colour, 0.89),
        "bay": _mix_with_white(colour, 0.16),
        "port": _mix_with_white(colour, 0.55),
    }
    red, green, blue = _rgb_channels(colour)
    is_blue = blue > 1.2 * green and green >= red
    if is_blue:  # Drawings tell two networks apart by the accent and by blue.
        entries["blue"] = PALETTE["accent"]
    return entries


def _rgb_channels(colour: str) -> list[int]:
    return [int(colour[start : start + 2], 16) for start in (1, 3, 5)]


def _mix_with_white(colour: str, white: float) -> str:
    channels = [round(channel + (255 - channel) * white) for channel in _rgb_channels(colour)]
    return "#" + "".join(f"{channel:02X}" for channel in channels)


def contrast_on_white(colour: str) -> float:
    """Return the contrast ratio of a colour such as ``#0B6B63`` against white (WCAG 2.1)."""
    linear = []
    for channel in _rgb_channels(colour):
        share = channel / 255
        linear.append(share / 12.92 if share <= 0.04045 else ((share + 0.055) / 1.055) ** 2.4)
    red, green, blue = linear
    luminance = 0.2126 * red + 0.7152 * green + 0.0722 * blue
    return 1.05 / (luminance + 0.05)


def _load_logo(file: BrandFile) -> ImageReader:
    """Return the logo as RGB on a white background, regardless of its colour mode."""
    try:
        with Image.open(io.BytesIO(file.content), formats=("PNG", "JPEG")) as image:
            if max(image.size) > _MAX_LOGO_PIXELS:
                raise BrandError(
                    Text("{file}: the logo is larger than {n:pixel|pixels}", file=file.name, n=_MAX_LOGO_PIXELS)
                )
            rgba = image.convert("RGBA")
    except BrandError:
        raise
    except (UnidentifiedImageError, OSError, Image.DecompressionBombError, SyntaxError, ValueError) as error:
        raise BrandError(Text("{file}: is not a PNG or JPEG image", file=file.name)) from error
    background = Image.new("RGB", rgba.size, (255, 255, 255))
    background.paste(rgba, mask=rgba.getchannel("A"))
    return ImageReader(background)


def render_brand_text(brand: Brand | None, slot: BrandTextKind, source: DocumentSource) -> str:
    """Render one of the branding's text templates with the offer's values; empty if there is none.

    Raises
    ------
    BrandError
        If the template is invalid, uses an unknown placeholder or performs a forbidden operation.
    """
    if brand is None:
        return ""
    file = brand.texts.get((source.formatter.language.code, slot))
    if file is None:
        return ""
    with with_fault_source(brand.path):
        # Imported lazily to speed up offers without templates.
        from wizard.documents.offer.templating import render_template

        return render_template(file, _placeholder_values(brand, source))


@dataclass(frozen=True)
class BrandProblem:
    """A problem with one part of a branding: ``accent``, ``logo``, ``fonts`` or a text such as ``de.letter``."""

    place: str
    text: Text
    line: int | None = None


def check_brand(brand: Brand, sources: Iterable[DocumentSource]) -> Iterator[BrandProblem]:
    """Yield every problem with a branding, rendering its texts with the given offers."""
    # Loading stops at the first problem, so each part is loaded as a branding of its own.
    parts: dict[str, Brand] = {}
    for role in BRAND_COLOURS:
        parts[role] = replace(Brand(), **{role: getattr(brand, role)})
    parts["logo"] = Brand(logo=brand.logo)
    parts["fonts"] = Brand(regular=brand.regular, semibold=brand.semibold)
    for place, part in parts.items():
        try:
            load_brand_style(part)
        except BrandError as error:
            yield BrandProblem(place, error.fault)
    if (brand.regular is None) != (brand.semibold is None):
        yield BrandProblem("fonts", Text("choose both fonts, regular and semibold, or neither"))
    for source in sources:
        for place in BRAND_TEXT_KINDS:
            try:
                render_brand_text(brand, place, source)
            except BrandError as error:
                yield BrandProblem(f"{source.formatter.language.code}.{place}", error.fault, error.line)


def _placeholder_values(brand: Brand, source: DocumentSource) -> Mapping[str, str]:
    """Return the placeholder values for a template: only strings, never objects."""
    offer = source.offer
    formatter = source.formatter
    return {
        "vendor": truncate_line(offer.vendor, 120) or brand.name,
        "customer": truncate_line(offer.project.customer.name, 120),
        "vendor_contact": truncate_line(offer.contact.name, 120),
        "vendor_phone": truncate_line(offer.contact.phone, 120),
        "vendor_email": truncate_line(offer.contact.email, 120),
        "contact": truncate_line(offer.project.customer.contact, 120),
        "title": truncate_line(offer.project.title, 120),
        "number": truncate_line(offer.number, 60),
        "revision": offer.revision,
        "date": source.format_date(offer.date),
        "valid_until": source.format_validity(),
        "topology": source.topology_title(),
        "once_net": formatter.money(offer.once_net),
        "per_year_net": formatter.money(offer.per_year_net),
        "total_net": formatter.money(offer.total_net),
        "total_gross": formatter.money(offer.vat.gross),
        "years": formatter.number(offer.years),
        "currency": formatter.currency,
    }


PLACEHOLDERS = (
    "vendor",
    "vendor_contact",
    "vendor_phone",
    "vendor_email",
    "customer",
    "contact",
    "title",
    "number",
    "revision",
    "date",
    "valid_until",
    "topology",
    "once_net",
    "per_year_net",
    "total_net",
    "total_gross",
    "years",
    "currency",
)
"""The placeholder names available to a template."""


def text_blocks(text: str, anchor: str) -> list[Block]:
    """Parse text into blocks: blank lines separate paragraphs, ``## `` starts a heading, ``- `` a bullet."""
    blocks: list[Block] = []
    paragraphs = text.replace("\r\n", "\n").split("\n\n")
    for number, paragraph in enumerate(paragraphs[:_MAX_PARAGRAPHS]):
        body = paragraph.strip()
        if body.startswith("## "):
            title, _, body = body.partition("\n")
            blocks.append(Heading(2, truncate_line(title.removeprefix("## "), 160), f"{anchor}-{number}"))
        lines = [line.strip() for line in body.splitlines()]
        if lines and all(line.startswith("- ") for line in lines):
            bullets = [truncate_line(line.removeprefix("- "), _MAX_PARAGRAPH_LENGTH) for line in lines]
            blocks += [Paragraph(f"•\u2002{bullet}") for bullet in bullets]
        elif body.strip():
            blocks.append(Paragraph(truncate_line(" ".join(lines), _MAX_PARAGRAPH_LENGTH)))
    return blocks
