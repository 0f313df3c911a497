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
from wizard.documents.blocks import Block, Heading, Paragraph, cut
from wizard.documents.drawings.scene import PALETTE, Role
from wizard.documents.look import PLAIN, Font, Look
from wizard.documents.offer.brand_error import BrandError as BrandError
from wizard.documents.offer.source import Source
from wizard.model.brand import WORDS, Brand, BrandFile, Words
from wizard.model.faults import naming
from wizard.model.text import Text

_LARGEST_LOGO = 4_000
"""Limit for the longer side."""
LEAST_CONTRAST = 4.5
"""Minimum contrast ratio of text on white (WCAG 2.1, 1.4.3)."""
BrandColour = Literal["accent", "ink", "quiet"]
COLOURS: tuple[BrandColour, ...] = get_args(BrandColour)
_LONGEST, _MOST_PARAGRAPHS = 4_000, 400
_LETTERS = "AZaz09äöüÄÖÜßéÉ€.,:;()–"
FREE_SOFTWARE = Text(
    "Proxmox is free software (GNU AGPL v3). There are no licence fees, either per core or per virtual machine, and "
    "all features are included. A subscription covers tested updates and, depending on the level, manufacturer "
    "support; if it expires, everything keeps running. Your data is stored in open formats, and you remain free to "
    "choose your hardware and service provider."
)
"""Default text, used if the branding has no ``software`` text."""


@dataclass(frozen=True)
class Dress:
    """The visual parts of a branding: colours, fonts, logo and letterhead."""

    look: Look = PLAIN
    logo: ImageReader | None = None
    letterhead: tuple[str, ...] = ()


@lru_cache(maxsize=4)
def _font(name: str, content: bytes) -> str:
    """Register a font with reportlab under a unique name and return that name."""
    known = f"Brand-{hashlib.sha256(content).hexdigest()[:10]}"
    try:
        font = TTFont(known, io.BytesIO(content))
    except (TTFError, ValueError, KeyError, IndexError) as error:
        raise BrandError(
            Text("{file}: is not an embeddable TrueType font: {reason}", file=name, reason=str(error)[:200])
        ) from error
    face: Any = font.face
    missing = [letter for letter in _LETTERS if ord(letter) not in face.charToGlyph]
    if missing:
        raise BrandError(Text("{file}: the font is missing {letters}", file=name, letters=" ".join(missing)))
    pdfmetrics.registerFont(font)
    return known


def dress(brand: Brand | None) -> Dress:
    """Return the validated style of a branding.

    Raises
    ------
    BrandError
        If a colour is illegible on white, or the logo or a font is invalid.
    """
    if brand is None:
        return Dress()
    with naming(brand.path):
        return _dress(brand)


def _dress(brand: Brand) -> Dress:
    fonts.register()
    faces: dict[Font, str] = dict(PLAIN.faces)
    if brand.regular is not None and brand.semibold is not None:
        regular = _font(brand.regular.name, brand.regular.content)
        semibold = _font(brand.semibold.name, brand.semibold.content)
        # Numbers stay in Inter, whose tabular digits align exactly in columns.
        faces |= {"regular": regular, "semibold": semibold}
    palette = dict(PALETTE)
    for role in COLOURS:
        palette |= _shades(role, getattr(brand, role))
    return Dress(Look(palette, faces), None if brand.logo is None else _logo(brand.logo), brand.letterhead)


def _shades(role: BrandColour, colour: str | None) -> dict[Role, str]:
    if colour is None:
        return {}
    if (found := contrast(colour)) < LEAST_CONTRAST:
        raise BrandError(
            Text(
                "{role}: {colour} is too light to read on white: its contrast is {contrast}, but at least {least} is "
                "required",
                role=role,
                colour=colour,
                contrast=f"{found:.1f}",
                least=f"{LEAST_CONTRAST}",
            )
        )
    if role != "accent":
        return {role: colour}
    return {"accent": colour, "accent-mid": _mixed(colour, 0.55), "accent-soft": _mixed(colour, 0.89)}


def _channels(colour: str) -> list[int]:
    return [int(colour[at : at + 2], 16) for at in (1, 3, 5)]


def _mixed(colour: str, white: float) -> str:
    return "#" + "".join(f"{round(each + (255 - each) * white):02X}" for each in _channels(colour))


def contrast(colour: str) -> float:
    """Return the contrast ratio of a colour such as ``#0B6B63`` against white (WCAG 2.1)."""
    linear = []
    for each in _channels(colour):
        share = each / 255
        linear.append(share / 12.92 if share <= 0.04045 else ((share + 0.055) / 1.055) ** 2.4)
    return 1.05 / (0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2] + 0.05)


def _logo(file: BrandFile) -> ImageReader:
    """Return the logo as RGB on a white background, regardless of its colour mode."""
    try:
        with Image.open(io.BytesIO(file.content), formats=("PNG", "JPEG")) as image:
            if max(image.size) > _LARGEST_LOGO:
                raise BrandError(
                    Text("{file}: the logo is larger than {n:pixel|pixels}", file=file.name, n=_LARGEST_LOGO)
                )
            drawn = image.convert("RGBA")
    except BrandError:
        raise
    except (UnidentifiedImageError, OSError, Image.DecompressionBombError, SyntaxError, ValueError) as error:
        raise BrandError(Text("{file}: is not a PNG or JPEG image", file=file.name)) from error
    ground = Image.new("RGB", drawn.size, (255, 255, 255))
    ground.paste(drawn, mask=drawn.getchannel("A"))
    return ImageReader(ground)


def filled(brand: Brand | None, place: Words, source: Source) -> str:
    """Render one of the branding's text templates with the offer's values; empty if there is none.

    Raises
    ------
    BrandError
        If the template is invalid, uses an unknown placeholder or performs a forbidden operation.
    """
    code = source.voice.language.code
    file = None if brand is None else brand.texts.get((code, place))
    if brand is None or file is None:
        return ""
    with naming(brand.path):
        from wizard.documents.offer.templating import written  # Imported lazily to speed up offers without templates.

        return written(file, _values(brand, source))


@dataclass(frozen=True)
class BrandProblem:
    """A problem with one part of a branding: ``accent``, ``logo``, ``fonts`` or a text such as ``de.letter``."""

    place: str
    text: Text
    line: int | None = None


def problems(brand: Brand, sources: Iterable[Source]) -> Iterator[BrandProblem]:
    """Yield every problem with a branding, rendering its texts with the given offers."""
    parts: dict[str, Brand] = {
        **{str(role): replace(Brand(), **{role: getattr(brand, role)}) for role in COLOURS},
        "logo": Brand(logo=brand.logo),
        "fonts": Brand(regular=brand.regular, semibold=brand.semibold),
    }
    for place, part in parts.items():
        try:
            dress(part)
        except BrandError as error:
            yield BrandProblem(place, error.fault)
    if (brand.regular is None) != (brand.semibold is None):
        yield BrandProblem("fonts", Text("choose both fonts, regular and semibold, or neither"))
    for source in sources:
        for place in WORDS:
            try:
                filled(brand, place, source)
            except BrandError as error:
                yield BrandProblem(f"{source.voice.language.code}.{place}", error.fault, error.line)


def _values(brand: Brand, source: Source) -> Mapping[str, str]:
    """Return the placeholder values for a template: only strings, never objects."""
    offer, voice = source.offer, source.voice
    return {
        "vendor": cut(offer.vendor, 120) or brand.name,
        "customer": cut(offer.project.customer.name, 120),
        "vendor_contact": cut(offer.contact.name, 120),
        "vendor_phone": cut(offer.contact.phone, 120),
        "vendor_email": cut(offer.contact.email, 120),
        "contact": cut(offer.project.customer.contact, 120),
        "title": cut(offer.project.title, 120),
        "number": cut(offer.number, 60),
        "revision": offer.revision,
        "date": source.day(offer.date),
        "valid_until": source.day(offer.valid_until),
        "topology": source.topology_title(),
        "once_net": voice.money(offer.once_net),
        "per_year_net": voice.money(offer.per_year_net),
        "total_net": voice.money(offer.total_net),
        "total_gross": voice.money(offer.vat.gross),
        "years": voice.number(offer.years),
        "currency": voice.currency,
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
    for number, part in enumerate(text.replace("\r\n", "\n").split("\n\n")[:_MOST_PARAGRAPHS]):
        words = part.strip()
        if words.startswith("## "):
            title, _, words = words.partition("\n")
            blocks.append(Heading(2, cut(title[3:], 160), f"{anchor}-{number}"))
        points = [line.strip() for line in words.splitlines()]
        if points and all(line.startswith("- ") for line in points):
            blocks += [Paragraph(f"•\u2002{cut(line[2:], _LONGEST)}") for line in points]
        elif words.strip():
            blocks.append(Paragraph(cut(" ".join(points), _LONGEST)))
    return blocks
