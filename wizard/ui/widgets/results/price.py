"""The offer's total as the window shows it: without cents while it rests on estimates."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QVBoxLayout

from wizard.documents.formatting import Formatter
from wizard.flow.offer.server_prices import has_example_prices
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.results.figure_button import FigureButton


def estimate_formatter(assessment: Assessment) -> Formatter:
    """Return a formatter whose estimates have cents only if all prices of the offered design are firm."""
    bill = assessment.chosen.bill if assessment.chosen else ()
    is_estimate = assessment.catalogue_indicative or any(line.price_estimated or line.price_indicative for line in bill)
    return Formatter(i18n.current_language(), assessment.currency, whole_estimates=is_estimate)


def format_amount(amount: Decimal, assessment: Assessment) -> str:
    """Format a total of the offered design."""
    return estimate_formatter(assessment).estimate(amount)


def price_caption(years: int) -> str:
    """Return the caption of the total."""
    return tr("Price over {n:year|years}, net", n=years) if years != 1 else tr("Price over 1 year, net")


def describe_budget_gap(total: Decimal, assessment: Assessment) -> str:
    """Describe how a total compares with the budget."""
    if assessment.budget_net is None:
        return tr("no budget set")
    budget = format_amount(assessment.budget_net, assessment)
    if total > assessment.budget_net:
        excess = format_amount(total - assessment.budget_net, assessment)
        return tr("{missing} over the budget of {budget}", missing=excess, budget=budget)
    return tr("within the budget of {budget}", budget=budget)


class PriceButton(FigureButton):
    """The total at the head of the configurator, with its term and the budget. It opens the calculation."""

    def __init__(self) -> None:
        super().__init__("price", tr("Price"), "title")
        self.setProperty("role", "total")

    def arrange_labels(self) -> None:
        """Put the remark below the total, both flush right."""
        column = QVBoxLayout(self)
        column.setContentsMargins(6, 0, 6, 2)
        column.setSpacing(0)
        self.budget = create_label("", "caption")
        for label in (self.value, self.remark, self.budget):
            label.setAlignment(Qt.AlignmentFlag.AlignRight)
            column.addWidget(label)

    def show_price(self, assessment: Assessment, design: Design, total: Decimal, terms: OfferTerms) -> None:
        """Show the offer's total."""
        budget = assessment.budget_net
        remark = tr("net, {n:year|years}", n=design.price.years)
        if has_example_prices(assessment, terms):
            remark = tr("{text}, example prices", text=remark)
        self.budget.setText("" if budget is None else describe_budget_gap(total, assessment))
        self.budget.setVisible(budget is not None)
        self.show_figure(format_amount(total, assessment), remark)
        self.setAccessibleName(", ".join(filter(None, (self.accessibleName(), self.budget.text()))))
        self.remark.setMinimumWidth(self.remark.fontMetrics().horizontalAdvance(remark) + 2)
        set_style_property(self.value, "level", "blocker" if budget is not None and total > budget else "")
