"""Country names and currencies, from Qt's Unicode data. The German names are also Unicode's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Final

from PySide6.QtCore import QCollator, QLocale

from wizard.ui.text import i18n

_LETTERS: Final = 2
"""Length of a country code; groups of countries have three digits."""
_NO_COUNTRIES: Final = frozenset({"AC", "CP", "DG", "EA", "EU", "IC", "QO", "TA"})
"""Unicode territories that are not countries in ISO 3166."""


@cache
def english_names() -> Mapping[str, str]:
    names = {QLocale.territoryToCode(one): QLocale.territoryToString(one) for one in QLocale.Country}
    return {code: name for code, name in names.items() if len(code) == _LETTERS and code not in _NO_COUNTRIES}


def countries(first: Sequence[str] = ()) -> tuple[dict[str, str], dict[str, str]]:
    """Return country names by code in alphabetical order: the ``preferred`` ones, and the rest."""
    return _sorted(i18n.current().code, tuple(first))


@cache
def _sorted(code: str, first: tuple[str, ...]) -> tuple[dict[str, str], dict[str, str]]:
    translate, order = i18n.current().translate, QCollator(QLocale(code))
    named = [(translate(name), known) for known, name in english_names().items()]
    named.sort(key=lambda one: order.sortKey(one[0]))
    return (
        {known: name for name, known in named if known in first},
        {known: name for name, known in named if known not in first},
    )


@cache
def currencies(of: tuple[str, ...]) -> tuple[str, ...]:
    """Return the distinct currency codes of the given countries, in order."""
    every, code = QLocale.Language.AnyLanguage, QLocale.CurrencySymbolFormat.CurrencyIsoCode
    found = (
        one.currencySymbol(code)
        for country in of
        for one in QLocale.matchingLocales(every, QLocale.Script.AnyScript, QLocale.codeToTerritory(country))[:1]
    )
    return tuple(dict.fromkeys(found))
