"""Take a customer's name out of a text that someone else will read."""

from __future__ import annotations

import re


def without_customer_name(text: str, name: str, neutral: str) -> str:
    """Return a text with a neutral word in place of the name.

    Examples
    --------
    >>> without_customer_name("Freight to Example Works", "Example Works Ltd", "Customer")
    'Freight to Customer'
    """
    words = [re.escape(word) for word in name.split()]
    if not words:
        return text
    # The name may lack its last words, such as the legal form. One word of several would match too much.
    fewest = min(2, len(words))
    forms = "|".join(r"\s+".join(words[:length]) for length in range(len(words), fewest - 1, -1))
    return re.sub(rf"(?<!\w)(?:{forms})(?!\w)", neutral, text, flags=re.IGNORECASE)
