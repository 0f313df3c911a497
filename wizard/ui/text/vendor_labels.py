"""Labels for the vendor's details, shared by the branding and the terms of an offer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from wizard.model.brand import CommercialTermKind
from wizard.model.text import Text

ADDRESS_LABEL: Final = Text("Your address")
TAX_NUMBER_LABEL: Final = Text("Your VAT ID or tax number")
CONTACT_LABELS: Final = {"name": Text("Your contact person"), "phone": Text("Phone"), "email": Text("Email")}
CONDITION_LABELS: Final[Mapping[CommercialTermKind, tuple[Text, Text]]] = {
    "delivery": (Text("Delivery time"), Text("For example: 4 weeks from order")),
    "payment": (Text("Payment terms"), Text("For example: 14 days net from invoice date")),
    "warranty": (Text("Warranty"), Text("For example: 5 years, next business day on site")),
}
"""Label and hint of each condition."""
