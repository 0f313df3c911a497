"""A catalogue with purchase prices."""

from __future__ import annotations

from datetime import date
from functools import cache

from tests.support.prices.purchases import with_purchase_prices
from wizard.flow.sizing import Sizer
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.price_lists.price_list_import import with_prices


@cache
def sizer_with_costs(tenths, sold):
    catalogue = with_purchase_prices(bundled_catalogue(), tenths, sold=sold)
    quoted = {"confidence": "A", "valid_until": date(2027, 12, 31)}  # a bid uses no estimated or expired price
    prices = {id: part.price.model_copy(update=quoted) for id, part in catalogue.parts.items()}
    return Sizer(with_prices(catalogue, prices, catalogue.label), bundled_rulebook())


COST_ONLY = False
