"""An entry of the bill before it is numbered and priced."""

from __future__ import annotations

from typing import Literal, NamedTuple

from wizard.model.parts.article import Article
from wizard.model.parts.catalogue import Part
from wizard.model.results.bill import PartSource, ServerType
from wizard.model.results.renewal import Renewal
from wizard.model.values.text import Text


class BillItem(NamedTuple):
    """A quantity of one part for one purpose."""

    group: str
    part: Part
    quantity: int
    purpose: Text
    per: Literal["once", "year"] = "once"
    sources: tuple[PartSource, ...] = ()
    text: Text | None = None
    """The description of an item that no catalogue lists; its part then has the price, or none if on request."""
    is_included: bool = False
    """Whether the price of a configured server covers the item, which then draws power but has no line."""
    location: str | None = None
    """The site or room; None for an item that stands nowhere."""
    location_count: int = 1
    """Number of identical branches over which ``quantity`` is divided."""
    server: ServerType | None = None
    """The machines that the item is or goes into."""
    names_server: bool = False
    """Whether ``purpose`` already names these machines."""
    article: Article | None = None
    """The ordering data, if these machines need less than the part's own says."""
    renewal: Renewal | None = None
    key: str = ""
    """The key that edits refer to, if it must not depend on the other items."""
