"""The short names that bundled parts had in earlier releases, which requests to suppliers still carry."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import cache
from typing import Final

from wizard.assets import AssetKind, asset_folder
from wizard.model.sales.offer import Offer, OfferLine
from wizard.persistence.files import read_json

_NAMES_UP_TO_0_11: Final = {"as-1115cs": "10 NVMe/SATA bays (2.5 in), AS-1115CS-TNR or equal"}


@cache
def earlier_short_names() -> Mapping[str, str]:
    """Return the short name up to 0.8.0 by part id. It is empty if the part was printed with its full name."""
    names: dict[str, str] = read_json(asset_folder(AssetKind.RESOURCES) / "earlier_part_names.json")
    return names


def with_earlier_names(offer: Offer) -> list[Offer]:
    """Return the offer with its items named as in each series of earlier releases."""
    return [_with_names(offer, names) for names in (earlier_short_names(), _NAMES_UP_TO_0_11)]


def _with_names(offer: Offer, names: Mapping[str, str]) -> Offer:
    groups = (replace(group, lines=tuple(_with_name(line, names) for line in group.lines)) for group in offer.groups)
    return replace(offer, groups=tuple(groups))


def _with_name(line: OfferLine, names: Mapping[str, str]) -> OfferLine:
    name = names.get(line.part)
    if name is None or not line.article.short_name:
        return line
    return replace(line, article=replace(line.article, short_name=name))
