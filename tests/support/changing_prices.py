"""What changes around a seller's drafts: the catalogue's prices, its range, and its currency."""

from datetime import timedelta
from decimal import Decimal
from functools import cache

from tests.support.days import DAY
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.parts.catalogue import Catalogue, Subscription
from wizard.model.values.money import to_cents

BUNDLED = bundled_sizer().catalogue


def with_parts(catalogue, change):
    """Return a catalogue in which a function has changed each part. It counts as the seller's own."""
    fields = {name: getattr(catalogue, name) for name in catalogue.model_fields_set}
    for group in catalogue.groups:
        fields[group] = tuple(map(change, getattr(catalogue, group)))
    return Catalogue(**fields)


def repriced(part, percent, **fields):
    net = to_cents(part.price.net * Decimal(percent) / 100)
    return part.model_copy(update={"price": part.price.model_copy(update={"net": net, **fields})})


def with_prices(catalogue, percent_by_id):
    return with_parts(catalogue, lambda part: repriced(part, percent_by_id.get(part.id, 100)))


def renewed(catalogue, percent):
    return with_parts(catalogue, lambda part: repriced(part, percent) if isinstance(part, Subscription) else part)


def with_own_prices(catalogue, percent_of, day=DAY, valid_days=60):
    """Return the catalogue after a price list. ``percent_of`` gives a part's new price, or None if it is not listed."""
    own = {"confidence": "A", "indicative": False, "date": day, "valid_until": day + timedelta(days=valid_days)}

    def change(part):
        percent = None if isinstance(part, Subscription) else percent_of(part)
        if percent is not None:
            return repriced(part, percent, **own)
        is_example = catalogue.indicative and not isinstance(part, Subscription)
        return repriced(part, 100, indicative=True) if is_example else part

    return with_parts(catalogue, change).model_copy(update={"indicative": False})


def sizer_of(catalogue):
    return Sizer(catalogue.on_sale, bundled_sizer().rulebook)


@cache
def sizer_with_own(*part_ids):
    """Return a sizer in which only these parts have the seller's own price, of the same amount as the example."""
    return sizer_of(with_own_prices(bundled_sizer().catalogue, lambda part: 100 if part.id in part_ids else None))
