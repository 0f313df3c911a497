"""How a supplier's price lists are read. It is saved with the catalogue, so that colleagues get the same prices."""

from __future__ import annotations

import datetime
from decimal import Decimal
from operator import not_
from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field
from pydantic.json_schema import SkipJsonSchema

from wizard.model.values.money import Markup

PriceField = Literal[
    "part",
    "number",
    "ean",
    "maker",
    "text",
    "list",
    "discount",
    "purchase",
    "selling",
    "price_unit",
    "currency",
    "date",
    "valid_until",
    "status",
    "quantity",
    "extended",
]
"""The possible meanings of a price list column.

``purchase`` is the net price that the vendor pays, and ``price_unit`` the number of pieces a price applies to. ``part``
is the supplier's number or the catalogue ID; ``number`` is the manufacturer's. Only a quote is read with its
``quantity`` and with ``extended``, the amount of a whole row.
"""
QUOTE_FIELDS: tuple[PriceField, ...] = ("quantity", "extended")
MONEY_FIELDS: tuple[PriceField, ...] = ("list", "purchase", "selling")
PART_ID_FIELDS: frozenset[PriceField] = frozenset(("part", "number", "ean"))
"""Any one of these fields identifies a part."""


class RowSource(BaseModel):
    """The list from which the stored rows come."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    file: str
    """Name of the list's file."""
    imported_on: datetime.date
    """Date of the import."""
    currency: str
    """Currency of the rows that name none."""
    valid_until: datetime.date | None = None
    """Last day of the rows that state none."""


class PriceMapping(BaseModel):
    """The import settings for price lists with these headings, saved for the supplier's next list."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    headings: tuple[str, ...] = ()
    """All headings of the list, used to recognise it."""
    columns: dict[PriceField, str] = Field(default_factory=dict)
    """Column heading of each field."""
    sheet: str = Field(default="", exclude_if=not_)
    """The only sheet to read. Default: the one with the most known headings, and those with the same."""
    currency: Annotated[str, Field(pattern=r"^[A-Z]{3}$")] | None = None
    """Currency of the rows that name none. If the next list states another, the user is asked."""
    valid_days: Annotated[int, Field(ge=1, le=730)] | None = None
    """Days for which a price is valid if the list does not specify it."""
    markup_percent: Markup | None = None
    """Markup on the purchase price. If unset, the list's selling price or list price is used, if any."""
    aliases: dict[str, str] = Field(default_factory=dict)
    """Catalogue part ID for each of the supplier's part numbers."""
    accepted: dict[str, str] = Field(default_factory=dict, exclude_if=not_)
    """The class of each of the supplier's part numbers that is a part of its own; ``new-part`` if it has none."""
    overruled: tuple[str, ...] = Field(default=(), exclude_if=not_)
    """Part numbers that the user has assigned although their description seems to contradict the part."""
    listed: tuple[str, ...] = Field(default=(), exclude_if=not_)
    """Set by the program: the IDs of the parts that these lists have priced."""
    withdrawn: tuple[str, ...] = Field(default=(), exclude_if=not_)
    """Set by the program: the IDs of the parts that are unavailable because a complete list lacked them."""
    rows: str = Field(default="", repr=False, exclude_if=not_)
    """Set by the program: all priced rows of the last list, compressed, for the search. They hold purchase prices."""
    row_source: RowSource | None = Field(default=None, exclude_if=not_)
    """Set by the program: the list from which ``rows`` come."""
    is_complete: Annotated[bool, Field(exclude=True)] = False
    """Whether the user has confirmed that this list has the supplier's whole range; this is not saved."""
    kinds: SkipJsonSchema[dict[str, str]] = Field(default_factory=dict, exclude=True)
    """The catalogue list that the user has chosen for a row's new part, by part number; the part stays in it."""
    confirmed: Annotated[tuple[str, ...], Field(exclude=True)] = ()
    """Part numbers whose queried price the user has confirmed for this import; this is not saved."""
    part_data: SkipJsonSchema[dict[str, dict[str, Any]]] = Field(default_factory=dict, exclude=True)
    """The technical data that the user has entered for new parts and servers, by part number; the parts keep it."""
    tax_percent: SkipJsonSchema[Annotated[Decimal, Field(ge=0, lt=100)] | None] = Field(default=None, exclude=True)
    """The tax that this list's prices include. It is not saved, so that each gross list is asked about."""
    valid_until: SkipJsonSchema[datetime.date | None] = Field(default=None, exclude=True)
    """The last day of the rows that state none, in place of the one that this list states; this is not saved."""

    def for_saving(self) -> PriceMapping:
        """Return the settings without those for one import."""
        choices = {"confirmed": (), "part_data": {}, "kinds": {}, "is_complete": False}
        return self.model_copy(update={**choices, "tax_percent": None, "valid_until": None})


MAX_SAVED_MAPPINGS = 50
