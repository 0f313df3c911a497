"""Document fonts, all embedded: Inter, Noto for scripts that Inter lacks, and otherwise an installed font.

Right-to-left text is shaped and reordered here, because a PDF stores glyphs in visual order.
"""

from __future__ import annotations

import hashlib
import struct
import unicodedata
from collections.abc import Iterator
from functools import cache, lru_cache
from itertools import groupby
from pathlib import Path
from typing import Any

import arabic_reshaper
import uharfbuzz
from bidi import get_display
from reportlab import rl_config
from reportlab.lib import fonts as font_families
from reportlab.pdfbase import pdfmetrics
from reportlab.pdfbase.ttfonts import TTFError, TTFont

from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Weight
from wizard.documents.system_fonts import fonts_covering

REGULAR = "Inter"
SEMIBOLD = "Inter-SemiBold"
TABULAR = "InterTabular"
TABULAR_SEMIBOLD = "InterTabular-SemiBold"
EMOJI = "NotoEmoji"
HEBREW = "NotoSansHebrew"
ARABIC = "NotoSansArabic"
_FONT_FILES = {
    REGULAR: "Inter-Regular.ttf",
    SEMIBOLD: "Inter-SemiBold.ttf",
    TABULAR: "Inter-Regular.ttf",
    TABULAR_SEMIBOLD: "Inter-SemiBold.ttf",
    EMOJI: "NotoEmoji-Regular.ttf",
    HEBREW: "NotoSansHebrew-Regular.ttf",
    ARABIC: "NotoSansArabic-Regular.ttf",
}
_FALLBACKS = (REGULAR, HEBREW, ARABIC, EMOJI)
_MISSING_GLYPH = "□"
_INVISIBLE = ("Cc", "Cf", "Mn", "Me")
"""Unicode categories that are dropped, instead of drawn as a box, if no font has them."""
_DIGITS = "0123456789"


@cache
def _reshaper() -> Any:
    return arabic_reshaper.ArabicReshaper({"delete_harakat": False, "delete_tatweel": False})


@cache
def register_fonts() -> None:
    """Register the fonts with reportlab and make Inter the default, as Helvetica would not be embedded."""
    font_folder = asset_folder(AssetKind.RESOURCES) / "fonts"
    for name, file in _FONT_FILES.items():
        font = TTFont(name, str(font_folder / file))
        if name in (TABULAR, TABULAR_SEMIBOLD):
            _use_tabular_digits(font, font_folder / file)
        pdfmetrics.registerFont(font)
        for bold in (0, 1):
            for italic in (0, 1):
                font_families.addMapping(name, bold, italic, name)
    rl_config.canvas_basefontname = REGULAR


def _use_tabular_digits(font: TTFont, path: Path) -> None:
    """Map the digits to Inter's tabular figures, so that columns of numbers align."""
    outlines = uharfbuzz.Face(uharfbuzz.Blob.from_file_path(str(path)))
    shaper = uharfbuzz.Font(outlines)
    buffer = uharfbuzz.Buffer()
    buffer.add_str(_DIGITS)
    buffer.guess_segment_properties()
    uharfbuzz.shape(shaper, buffer, {"tnum": True})
    face: Any = font.face
    for digit, glyph, position in zip(_DIGITS, buffer.glyph_infos, buffer.glyph_positions, strict=True):
        face.charToGlyph[ord(digit)] = glyph.codepoint
        face.charWidths[ord(digit)] = position.x_advance * 1000 / outlines.upem
    face.name = face.name.replace(b"Inter-", b"InterTabular-")


@cache
def _supported_codepoints(font: str) -> frozenset[int]:
    register_fonts()
    registered: Any = pdfmetrics.getFont(font)
    return frozenset(registered.face.charToGlyph)


@lru_cache(maxsize=10_000)
def _bundled_font_for(character: str, font: str) -> str | None:
    """Return ``font`` or the bundled fallback that has a character."""
    code = ord(character)
    return next((name for name in (font, *_FALLBACKS) if code in _supported_codepoints(name)), None)


@cache
def _register_system_font(path: Path, index: int) -> str | None:
    """Register an installed font and return its name; None if it is damaged or forbids embedding."""
    name = f"System-{hashlib.sha256(f'{path.name}:{index}'.encode(errors='replace')).hexdigest()[:10]}"
    try:
        pdfmetrics.registerFont(TTFont(name, str(path), subfontIndex=index))
    except TTFError, OSError, ValueError, LookupError, struct.error:
        return None
    return name


@lru_cache(maxsize=2_000)
def _system_fonts_for(characters: frozenset[str]) -> dict[str, str]:
    """Assign an installed font to each character, using as few fonts as possible for a uniform look."""
    assigned: dict[str, str] = {}
    for font in fonts_covering(characters):
        missing = [char for char in characters - assigned.keys() if ord(char) in font.characters]
        if missing and (name := _register_system_font(font.path, font.index)):
            assigned |= {char: name for char in missing if ord(char) in _supported_codepoints(name)}
    return assigned


def _assign_fonts(text: str, font: str) -> Iterator[tuple[str | None, str]]:
    """Yield each visible character with its font, or with None if no font has it."""
    lacking = frozenset(char for char in text if _bundled_font_for(char, font) is None)
    any_visible = any(unicodedata.category(char) not in _INVISIBLE for char in lacking)
    installed = _system_fonts_for(lacking) if any_visible else {}
    for char in text:
        name = _bundled_font_for(char, font) or (installed.get(char) if char.isprintable() else None)
        if name is not None or unicodedata.category(char) not in _INVISIBLE:
            yield name, char


def unsupported_characters(text: str) -> list[str]:
    """Return the distinct characters of a text that no font has."""
    return list(dict.fromkeys(char for name, char in _assign_fonts(text, REGULAR) if name is None))


def split_font_runs(text: str, font: str) -> tuple[tuple[str, str], ...]:
    """Split a text into (font, text) runs. A character that no font has becomes a small square."""
    if _supported_codepoints(font).issuperset(map(ord, text)):
        return ((font, text),) if text else ()
    drawn = [(font, _MISSING_GLYPH) if name is None else (name, char) for name, char in _assign_fonts(text, font)]
    return tuple((name, "".join(c for _, c in group)) for name, group in groupby(drawn, key=lambda pair: pair[0]))


def text_width(text: str, font: str, size: float) -> float:
    """Return the width of a text in points."""
    if text.isascii() and text.isprintable():
        register_fonts()
        return float(pdfmetrics.stringWidth(text, font, size))
    return sum(float(pdfmetrics.stringWidth(part, name, size)) for name, part in split_font_runs(text, font))


@lru_cache(maxsize=20_000)
def measure_label(text: str, size: float, weight: Weight) -> float:
    """Return the width of a scene label; implements :data:`wizard.documents.drawings.scene.TextMeasurer`."""
    return text_width(to_visual_order(text), SEMIBOLD if weight == "semibold" else REGULAR, size)


def has_right_to_left(text: str) -> bool:
    """Whether a text contains Hebrew, Arabic or another right-to-left script."""
    return not text.isascii() and any(unicodedata.bidirectional(c) in ("R", "AL", "RLE", "RLO", "RLI") for c in text)


def to_visual_order(text: str) -> str:
    """Return one line of text in visual order, with Arabic letters joined."""
    return str(get_display(_reshaper().reshape(text))) if has_right_to_left(text) else text


def iter_text_runs(text: str, font: str, size: float, line_width: float) -> Iterator[tuple[str, str, bool]]:
    """Yield external text in single-font runs: (text, font, whether a line ends here).

    Text with right-to-left parts is wrapped here: lines are broken in logical order, and only then is each put into
    visual order (Unicode Standard Annex 9).
    """
    if not has_right_to_left(text):
        yield from ((part, name, False) for name, part in split_font_runs(text, font))
        return
    for number, line in enumerate(_wrap_lines(text, font, size, line_width)):
        if number:
            yield "", font, True
        yield from ((part, name, False) for name, part in split_font_runs(to_visual_order(line), font))


def _wrap_lines(text: str, font: str, size: float, line_width: float) -> list[str]:
    lines: list[str] = []
    line = ""
    for word in text.split():
        candidate = f"{line} {word}" if line else word
        if line and text_width(to_visual_order(candidate), font, size) > line_width:
            lines.append(line)
            candidate = word
        while text_width(to_visual_order(candidate), font, size) > line_width and len(candidate) > 1:
            keep = max(1, int(len(candidate) * line_width / text_width(to_visual_order(candidate), font, size)) - 1)
            lines.append(candidate[:keep])
            candidate = candidate[keep:]
        line = candidate
    return [*lines, line] if line else lines
