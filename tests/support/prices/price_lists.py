"""Read a price list without asking about its columns."""

from wizard.prices.reading.price_list import open_price_list, read_prices


def read_price_list(path):
    """Return the list as read with the proposed mapping."""
    opened = open_price_list(path)
    return read_prices(opened, opened.proposed)
