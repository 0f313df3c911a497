"""A supplier's warranty is printed in the offer's language, unless that would lose a part of it."""

import pytest

from wizard.model.parts.article import Article
from wizard.persistence.languages import language


@pytest.mark.parametrize(
    ("words", "printed"),
    [
        ("3 years on-site NBD", "3 Jahre, vor Ort, am nächsten Arbeitstag"),
        ("18 months warranty", "18 Monate"),
        ("3 years ProSupport", "3 years ProSupport"),
        ("5Y NBD response", "5Y NBD response"),
        ("24 Monate Gewährleistung", "24 Monate Gewährleistung"),
    ],
)
def test_a_german_offer_has_german_words(words, printed):
    assert Article(warranty=words).promise.render(language("de")).split() == f"Garantie: {printed}".split()
