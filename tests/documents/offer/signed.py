"""An offer with everything that its first two pages can show."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

from tests.documents.test_examples import DAY, EXAMPLES
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.brand import Brand
from wizard.model.offer import Offer
from wizard.model.project import Project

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
SAID = {
    "vendor": "Fiktiv Systemhaus GmbH",
    "address": "Beispielgasse 5\n0000 Nirgendwo",
    "tax_number": "ATU00000000",
    "delivery": "4 Wochen nach Bestellung, frei Haus",
    "payment": "14 Tage nach Rechnung, ohne Abzug",
    "warranty": "5 Jahre, Techniker am nächsten Arbeitstag",
}
TERMS: dict[str, Any] = {
    **SAID,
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


def example(name: str, **parts: Any) -> Offer:
    """Return the offer of an example in which some parts are others."""
    given = json.loads(next(path for path in EXAMPLES if path.stem == name).read_text(encoding="utf-8"))
    project, size = Project.model_validate(given | parts), bundled_sizer().size
    return build_full_offer(project, size(project, DAY), size, on=DAY)


def binding(name: str = "small-company-ha", **terms: Any) -> Offer:
    return replace(example(name, customer=CUSTOMER, offer=TERMS | terms), sendable=True)


def crowded() -> Offer:
    """Return an offer whose first page has no room for its picture."""
    long = "Erfundene Dampfschifffahrts- und Hafenbetriebsgesellschaft mbH & Co. KG, Zweigniederlassung Süd"
    customer = CUSTOMER | {"name": long, "reference": long}
    return example("fleet", title=long, customer=customer, offer=TERMS | {"vendor": long})
