"""A deal between two price actions, and what its seller sees of it."""

import json
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from tests.support.days import DAY
from tests.support.deals import edit_context, machines
from wizard.choices.edits import ShownProject, complete_edit
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, Drive
from wizard.model.results.line_keys import base_key
from wizard.offer.editing.grid import grid_rows
from wizard.offer.items.subscription_prices import list_amount
from wizard.persistence.projects import plain_project, project_from_plain
from wizard.persistence.versions import content_version


class SeenRow(NamedTuple):
    """The cells of a top row under Prices."""

    key: str
    quantity: Decimal
    cost: Decimal | None
    margin: Decimal | None
    price: Decimal | None
    discount: Decimal | None
    total: Decimal | None
    is_example: bool
    cost_gap: str


class Seen(NamedTuple):
    """All that the laws read. It is small, so a walk can keep thousands."""

    total: Decimal
    total_in_design: Decimal
    total_in_pdf_project: Decimal | None
    cost: Decimal
    valid_until: date
    rows: tuple[SeenRow, ...]
    public_prices: dict[str, Decimal]
    """The subscriptions' list prices, by row."""
    drive: str
    hardware: tuple
    hardware_value: Decimal
    """The hardware at the prices that the walk started with."""
    remarks: str
    reopens_equal: bool

    @property
    def node(self):
        return self.rows[0]


@dataclass
class State:
    """Unlike ``Deal``, it is never changed and sizes only on demand, so that sequences can share their beginnings."""

    project: Project
    sizer: Sizer
    first_catalogue: Catalogue
    saved_prices: str = ""

    @cached_property
    def key(self):
        plain = plain_project(self.project)
        plain["offer"].get("edits", []).sort(key=lambda edit: edit["key"])
        return content_version((json.dumps(plain, sort_keys=True) + self.saved_prices).encode())

    @cached_property
    def assessment(self):
        return self.sizer.size(self.project, DAY, depth="design")

    @cached_property
    def offer(self):
        return make_offer(self.project, self.assessment, on=DAY, view="internal")

    @cached_property
    def customer_offer(self):
        return make_offer(self.project, self.assessment, on=DAY)

    @cached_property
    def rows(self):
        return [row for row in grid_rows(self.offer) if not row.line.dropped]

    @property
    def drive(self):
        """The row of the nodes' data drives, if they are sold by part."""
        parts = self.first_catalogue.parts
        return next((row for row in self.rows[0].parts if isinstance(parts.get(row.line.part), Drive)), None)

    def edited(self, project):
        shown = ShownProject(self.project, self.assessment)
        return replace(self, project=complete_edit(self.project, project, edit_context(self.sizer), shown, shown))

    def _total_in_pdf_project(self):
        reopened = replace(self, project=self.customer_offer.project).assessment
        # A cost keeps a draft's server model when it is sized again, but no cost reaches the customer's file.
        if machines(reopened.chosen.configuration) != machines(self.assessment.chosen.configuration):
            return None
        return reopened.offer_total_net

    def see(self):
        offer = self.offer
        design = self.assessment.chosen
        parts = self.first_catalogue.parts
        return Seen(
            total=offer.total_net,
            total_in_design=self.assessment.offer_total_net,
            total_in_pdf_project=self._total_in_pdf_project(),
            cost=sum(line.cost_net or 0 for line in offer.costing.lines),
            valid_until=offer.valid_until,
            rows=tuple(map(_see_row, self.rows)),
            public_prices={
                f"subscriptions/{part.id}": list_amount(part.price) for part in self.sizer.catalogue.subscriptions
            },
            drive=self.drive.line.part if self.drive else "",
            hardware=(self.rows[0].quantity, *machines(design.configuration)),
            hardware_value=sum(
                line.quantity * parts[line.part].price.net for line in design.bill if line.part in parts
            ),
            remarks=" ".join(str(remark.text) for remark in offer.remarks),
            reopens_equal=project_from_plain(plain_project(self.project)) == self.project,
        )


def _see_row(row):
    return SeenRow(
        key=base_key(row.line.key),
        quantity=row.line.quantity if row.line.is_monthly else row.quantity,  # Its total is that of a year.
        cost=row.cost,
        margin=row.margin_percent,
        price=row.price,
        discount=row.discount_percent,
        total=row.total,
        is_example=row.is_example,
        cost_gap=str(row.cost_gap or ""),
    )
