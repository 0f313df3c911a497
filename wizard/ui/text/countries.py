"""Countries by name and their currencies. Qt knows them as Unicode does; the German names are Unicode's, too."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Final

from PySide6.QtCore import QCollator, QLocale

from wizard.ui.text import i18n

_LETTERS: Final = 2
"""Letters of a country's code; groups of countries have three digits."""
_NO_COUNTRIES: Final = frozenset({"AC", "CP", "DG", "EA", "EU", "IC", "QO", "TA"})
"""Territories of Unicode that ISO 3166 has no country for."""


@cache
def english_names() -> Mapping[str, str]:
    names = {QLocale.territoryToCode(one): QLocale.territoryToString(one) for one in QLocale.Country}
    return {code: name for code, name in names.items() if len(code) == _LETTERS and code not in _NO_COUNTRIES}


def countries(first: Sequence[str] = ()) -> tuple[dict[str, str], dict[str, str]]:
    """Return the names of countries by their codes in the order of the alphabet: those of ``first``, and the others."""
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
    """Return the codes of the currencies that some countries have, each once, in their order."""
    every, code = QLocale.Language.AnyLanguage, QLocale.CurrencySymbolFormat.CurrencyIsoCode
    found = (
        one.currencySymbol(code)
        for country in of
        for one in QLocale.matchingLocales(every, QLocale.Script.AnyScript, QLocale.codeToTerritory(country))[:1]
    )
    return tuple(dict.fromkeys(found))
