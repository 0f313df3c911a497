"""The one confirmation that a binding offer needs: what its prices include, and that list prices apply."""

from __future__ import annotations

from datetime import date

from wizard.flow.offer.grid import all_rows, grid_rows
from wizard.flow.offer.order_checks import is_at_list_price
from wizard.flow.offer.position_edits import change_position, enter_value, position_terms
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer


def confirm_prices(project: Project, offer: Offer, on: date) -> Project:
    """State that each device's price includes what no item covers, and make the list prices the vendor's own."""
    estimated = {(line.group, line.location, line.server) for line in offer.lines if line.is_estimate and line.priced}
    warranty = project.offer.over(offer.particulars).warranty
    for line in offer.lines:
        if line.own or not line.priced:
            continue
        if line.article.lacks:
            stated = getattr(position_terms(project, line), "includes", ())
            project = change_position(project, line, includes=tuple(dict.fromkeys((*stated, *line.article.lacks))))
        has_estimate = line.article.machine and (line.group, line.location, line.server) in estimated
        if line.needs_warranty or has_estimate:
            project = change_position(project, line, includes_warranty=True, confirmed_warranty=warranty)
    for row in all_rows(grid_rows(offer)):
        if row.price and is_at_list_price(row.line, offer):
            project = enter_value(project, row.line, "unit_net", row.price, on)
    return project
