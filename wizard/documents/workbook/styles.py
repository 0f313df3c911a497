"""The fonts, colours and number formats that all our workbooks share."""

from __future__ import annotations

import io
import re
from collections.abc import Mapping
from copy import deepcopy
from typing import Any

from xlsxwriter.format import Format as Format  # type: ignore[import-untyped]
from xlsxwriter.workbook import Workbook  # type: ignore[import-untyped]
from xlsxwriter.worksheet import Worksheet as Worksheet  # type: ignore[import-untyped]

from wizard.documents.drawings.scene import PALETTE, ColourRole
from wizard.model.values.text import Language

MONEY_FORMAT = "#,##0.00"
INTEGER_FORMAT = "#,##0"
FONT = "Arial"
"""A workbook embeds no font, so it uses one that Windows and macOS have."""
DECIMAL_FORMAT = "#,##0.0###"
_LOCALISED_FORMATS = (MONEY_FORMAT, INTEGER_FORMAT, DECIMAL_FORMAT, "0.0 %")
"""Number formats whose separators follow the document's locale."""
_UNWRITABLE_CHARACTERS = re.compile("[\x00-\x08\x0b-\x1f\ud800-\udfff]")
"""Control characters other than tab and line feed, such as U+0007, and lone surrogates."""
_MAX_CELL_LENGTH = 32_000
"""A cell holds 32,767 characters."""
PAPER_CODES = {"letter": 1, "a4": 9}
_BRAND_ROLES: tuple[ColourRole, ...] = ("accent", "accent-mid", "accent-soft")
_WORKBOOK_OPTIONS = {
    "strings_to_formulas": False,
    "strings_to_urls": False,
    "strings_to_numbers": False,
    "in_memory": True,
    # Column widths count characters of this font. A wider substitute for a missing one would shrink the print.
    "default_format_properties": {"font_name": FONT, "font_size": 10},
}


def empty_workbook(target: io.BytesIO) -> Workbook:
    """Return a workbook in which no text becomes a formula, a link or a number."""
    # XlsxWriter changes the default format that it is given, so a process's first workbook would differ from the rest.
    return Workbook(target, deepcopy(_WORKBOOK_OPTIONS))


def clean_text(text: str) -> str:
    """Return as much of a text as a cell can hold."""
    return _UNWRITABLE_CHARACTERS.sub("", text)[:_MAX_CELL_LENGTH]


class WorkbookStyles:
    """A workbook with a cache of its formats, in the colours of a branding."""

    def __init__(self, file: Workbook, language: Language, palette: Mapping[ColourRole, str] = PALETTE) -> None:
        self.file = file
        self.language = language
        self.palette = palette
        self._brand_colours = {PALETTE[role]: palette[role] for role in _BRAND_ROLES}
        self._formats: dict[tuple[tuple[str, Any], ...], Format] = {}

    def cell_format(self, **properties: Any) -> Format:
        """Return the cached cell format for these properties."""
        if properties.get("num_format") in _LOCALISED_FORMATS:
            properties["num_format"] = self.language.usage.sheet_number + str(properties["num_format"])
        key = tuple(sorted(properties.items()))
        if key not in self._formats:
            for name in ("font_color", "bg_color"):
                if name in properties:
                    colour = properties[name]
                    properties[name] = self._brand_colours.get(colour, colour)
            defaults = {"font_name": FONT, "font_size": 9, "valign": "vcenter", "font_color": PALETTE["ink"]}
            self._formats[key] = self.file.add_format({**defaults, **properties})
        return self._formats[key]

    @property
    def title_format(self) -> Format:
        return self.cell_format(bold=True, font_size=15)

    def header_format(self, *, right: bool = False) -> Format:
        """Return the format of a column header."""
        alignment = {"align": "right"} if right else {"align": "left", "indent": 1}
        return self.cell_format(
            bold=True, font_color=PALETTE["paper"], bg_color=PALETTE["accent"], text_wrap=True, **alignment
        )

    @property
    def wrapped_format(self) -> Format:
        """Format of wrapped body text."""
        return self.cell_format(text_wrap=True, indent=1, align="left")
