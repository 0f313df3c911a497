"""How a supplier's price lists are read. It is saved with the catalogue, so that colleagues get the same prices."""

from __future__ import annotations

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
]
"""The possible meanings of a price list column.

``purchase`` is the net price that the vendor pays, and ``price_unit`` the number of pieces a price applies to. ``part``
is the supplier's number or the catalogue ID; ``number`` is the manufacturer's.
"""
PART_ID_FIELDS: frozenset[PriceField] = frozenset(("part", "number", "ean"))
"""Any one of these fields identifies a part."""


class PriceMapping(BaseModel):
    """The import settings for price lists with these headings, saved for the supplier's next list."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    headings: tuple[str, ...] = ()
    """All headings of the list, used to recognise it."""
    columns: dict[PriceField, str] = Field(default_factory=dict)
    """Column heading of each field."""
    currency: Annotated[str, Field(pattern=r"^[A-Z]{3}$")] | None = None
    """Currency to use if the list does not specify one."""
    valid_days: Annotated[int, Field(ge=1, le=730)] | None = None
    """Days for which a price is valid if the list does not specify it."""
    markup_percent: Markup | None = None
    """Markup on the purchase price. If unset, the list's selling price or list price is used, if any."""
    aliases: dict[str, str] = Field(default_factory=dict)
    """Catalogue part ID for each of the supplier's part numbers."""
    accepted: dict[str, str] = Field(default_factory=dict, exclude_if=not_)
    """The class of each of the supplier's part numbers that is a part of its own; ``new-part`` if it has none."""
    confirmed: Annotated[tuple[str, ...], Field(exclude=True)] = ()
    """Part numbers whose queried price the user has confirmed for this import; this is not saved."""
    part_data: SkipJsonSchema[dict[str, dict[str, Any]]] = Field(default_factory=dict, exclude=True)
    """The technical data that the user has entered for new parts, by part number; the parts keep it."""

    def for_saving(self) -> PriceMapping:
        """Return the settings without those for one import."""
        return self.model_copy(update={"confirmed": (), "part_data": {}})


MAX_SAVED_MAPPINGS = 50
