"""Edit the offer, and compare the shown totals with its JSON."""

from __future__ import annotations

import json
from decimal import Decimal
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QLineEdit, QTableView

from tests.support.days import DAY
from tests.support.ui.at_offer import click_tab
from tests.support.ui.offer_page import items_tab
from tests.support.ui.person import Person
from wizard.flow.quoting import file_content
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import OfferView
from wizard.offer.editing.grid_headings import HeadingRow
from wizard.persistence.languages import language
from wizard.sending.preparing import build_full_offer
from wizard.ui.offer.items.grid_model import SUM_COLUMNS


def open_totals(person: Person) -> None:
    click_tab(person, "prices")
    items_tab(person).close_panels()


def label_text(person: Person, name: str) -> str:
    return person.found(QLabel, name).text()


def parse_amount(text: str) -> Decimal:
    return Decimal(text.replace(",", "").replace("−", "-").split("\xa0")[0])


def offer_json(project: Project, view: OfferView = "customer", language_code: str = "en") -> dict[str, Any]:
    """Return the parsed JSON export of the project's offer."""
    sizer = bundled_sizer()
    offer = build_full_offer(project, sizer.size(project, DAY), sizer.size, on=DAY, view=view)
    document: dict[str, Any] = json.loads(file_content(offer, "json", language(language_code)))
    return document


def edit_cell(person: Person, view: QTableView, row: int, column: int, text: str) -> None:
    view.setFocus()
    view.setCurrentIndex(view.model().index(row, column))
    QTest.keyClick(view, Qt.Key.Key_F2)
    assert isinstance(person.focus(), QLineEdit)
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")
    person.wait()


def assert_totals_match_json(person: Person) -> dict[str, Any]:
    """Assert that the totals below the bill match the JSON export to the cent, and return the JSON."""
    open_totals(person)
    document = offer_json(person.session.project)
    totals = {"net": "total_net"}
    steps = [label_text(person, f"offer-total-{key}") or "0" for key in ("once", "years", "discount")]
    assert sum(map(parse_amount, steps)) == Decimal(document["total_net"])
    rows = [row for row in items_tab(person).model.shown_rows() if _has_block_sum(row)]
    for key in SUM_COLUMNS:
        assert sum(getattr(row, key) or 0 for row in rows) == parse_amount(label_text(person, f"items-{key}"))
    if person.session.make_offer().states_tax:
        totals["gross"] = "total_gross"
    for key, name in totals.items():
        assert parse_amount(label_text(person, f"offer-total-{key}")) == Decimal(document[name]), name
    return document


def _has_block_sum(row) -> bool:
    return row.kind != "location" if isinstance(row, HeadingRow) else bool(row.parts)
