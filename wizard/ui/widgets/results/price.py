"""The offer's total as the window shows it: without cents while it rests on estimates."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtWidgets import QWidget

from wizard.documents.wording.formatting import Formatter
from wizard.model.results.assessment import Assessment
from wizard.model.sales.example_prices import PriceAge
from wizard.model.values.text import Text
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import set_style_property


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


def example_prices_label(age: PriceAge | None) -> Text:
    """Return the words beside a total with example prices. Our estimates for accessories alone have no month."""
    return Text("example prices") if age is None else age.label


def mark_old_prices(label: QWidget, age: PriceAge | None) -> None:
    """Show the label with those words in amber once the prices are old."""
    set_style_property(label, "level", "warning" if age is not None and age.is_old else "")
