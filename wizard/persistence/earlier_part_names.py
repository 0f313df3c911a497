"""The names that parts had in earlier releases, which requests to suppliers still carry."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import cache, partial
from typing import Final

from wizard.assets import AssetKind, asset_folder
from wizard.model.labels.names import listed_part_name
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.values.text import Text
from wizard.persistence.files import read_json

_NAMES_UP_TO_0_11: Final = {"as-1115cs": "10 NVMe/SATA bays (2.5 in), AS-1115CS-TNR or equal"}


@cache
def earlier_short_names() -> Mapping[str, str]:
    """Return the short name up to 0.8.0 by part id. It is empty if the part was printed with its full name."""
    names: dict[str, str] = read_json(asset_folder(AssetKind.RESOURCES) / "earlier_part_names.json")
    return names


def with_earlier_names(offer: Offer) -> list[Offer]:
    """Return the offer with its items named as in each series of earlier releases."""
    earlier = [
        _with_lines(offer, partial(_with_name, names=names)) for names in (earlier_short_names(), _NAMES_UP_TO_0_11)
    ]
    # Up to 0.13.0, a server's name kept a phrase such as “without CPU”.
    texts = {
        Text("{name:part}", name=name): Text("{name:part}", name=part.full_name)
        for part in offer.design.configuration.parts().values()
        if (name := listed_part_name(part, with_vendor=True)) != part.full_name
    }
    if texts:
        earlier.append(_with_lines(offer, lambda line: replace(line, text=texts.get(line.text, line.text))))
    return earlier


def _with_lines(offer: Offer, renamed: Callable[[OfferLine], OfferLine]) -> Offer:
    groups = (replace(group, lines=tuple(map(renamed, group.lines))) for group in offer.groups)
    return replace(offer, groups=tuple(groups))


def _with_name(line: OfferLine, names: Mapping[str, str]) -> OfferLine:
    name = names.get(line.part)
    if name is None or not line.article.short_name:
        return line
    return replace(line, article=replace(line.article, short_name=name))
