"""Sample offers that use every element of the first two pages."""

from __future__ import annotations

import json
from dataclasses import replace
from functools import cache
from typing import Any

from tests.support.days import DAY
from tests.support.paths import DEALS
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.sending.preparing import build_full_offer

CUSTOMER = {
    "name": "Beispiel Holzbau GmbH",
    "contact": "Erika Muster",
    "address": "Musterweg 1\n0000 Musterstadt",
    "delivery_address": "Lagerplatz 2\n0000 Musterdorf",
    "number": "K-1042",
    "reference": "IT-2026/17",
    "tax_number": "ATU11111111",
    "country": "AT",
}
PRINTED_TERMS = {
    "vendor": "Fiktiv Systemhaus GmbH",
    "address": "Beispielgasse 5\n0000 Nirgendwo",
    "tax_number": "ATU00000000",
    "delivery": "4 Wochen nach Bestellung, frei Haus",
    "payment": "14 Tage nach Rechnung, ohne Abzug",
    "warranty": "5 Jahre, Techniker am nächsten Arbeitstag",
}
TERMS: dict[str, Any] = {
    **PRINTED_TERMS,
    "mode": "binding",
    "contact": {"name": "Max Beispiel", "phone": "+43 0000 00 00", "email": "max@fiktiv.example"},
    "discount_percent": 10,
    "positions": [
        {"id": "setup", "text": "Aufbau und Umzug", "unit_net": "4800.00"},
        {"id": "course", "text": "Einschulung", "group": "training", "kind": "optional", "unit_net": "680.00"},
        {"id": "care", "text": "Betreuung", "group": "support", "kind": "optional", "unit_net": "900", "per": "year"},
    ],
}
LETTERHEAD = Brand(letterhead=("Fiktiv Systemhaus GmbH",) * 6)


def example_offer(name: str, **overrides: Any) -> Offer:
    """Build the offer for a deal with some top-level fields overridden."""
    data = json.loads((DEALS / f"{name}.json").read_text(encoding="utf-8"))
    return _full_offer(Project.model_validate(data | overrides).model_dump_json())


@cache
def _full_offer(project_json: str) -> Offer:
    project = Project.model_validate_json(project_json)
    size = bundled_sizer().size
    return build_full_offer(project, size(project, DAY), size, on=DAY)


def binding_offer(name: str = "small-company-ha", **terms: Any) -> Offer:
    return replace(example_offer(name, customer=CUSTOMER, offer=TERMS | terms), sendable=True)


def crowded_offer() -> Offer:
    """Return an offer whose first page has no room for its diagram."""
    long_name = "Erfundene Dampfschifffahrts- und Hafenbetriebsgesellschaft mbH & Co. KG, Zweigniederlassung Süd"
    customer = CUSTOMER | {"name": long_name, "reference": long_name}
    return example_offer("fleet", title=long_name, customer=customer, offer=TERMS | {"vendor": long_name})
