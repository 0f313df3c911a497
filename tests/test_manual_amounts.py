"""The worked examples of the manual print the amounts that the product gives, in both languages."""

import re
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support import manual_amounts

pytestmark = pytest.mark.slow
DOCS = Path(__file__).parents[1] / "docs"
PAGES = [
    "workload",
    "current-setup",
    "sites",
    "availability-and-backup",
    "budget",
    "design",
    "offer",
    "prices-and-parts",
    "bill-of-materials",
    "self-assessment",
    "backup",
    "microsoft-licences",
    "renewals",
]
_AMOUNT = r"\d{1,3}(?:,\d{3})+(?:\.\d\d)?"
"""An amount of at least a thousand: 279,181 or 313,505.70."""


def amounts_in(text, pattern):
    return {Decimal(amount.replace(",", "")) for amount in re.findall(pattern, text)}


def check_page(name, amounts):
    texts = [(DOCS / f"{name}.md").read_text(encoding="utf-8")]
    if (german := DOCS / "de" / f"{name}.md").exists():
        texts.append(german.read_text(encoding="utf-8").translate(str.maketrans(".,", ",.")))
    for text in texts:
        assert set(amounts) - amounts_in(text, _AMOUNT) == set(), "the page lacks these amounts"
        assert amounts_in(text, rf"({_AMOUNT})\sEUR") - set(amounts) == set(), "the product does not give these amounts"


@pytest.mark.parametrize("name", PAGES)
def test_a_page_at_example_prices(name):
    check_page(name, getattr(manual_amounts, name.replace("-", "_"))())
