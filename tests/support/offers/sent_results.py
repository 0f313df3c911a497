"""Complete offers, before and after a change of all prices."""

import random
from dataclasses import replace

from tests.support.days import DAY
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.money import to_cents
from wizard.sending.preparing import build_full_offer

SIZER = bundled_sizer()


def full_offer(project, sizer=SIZER, on=DAY, view="customer"):
    return build_full_offer(project, sizer.size(project, on), sizer.size, on=on, view=view)


def with_other_prices(seed):
    rng = random.Random(seed)
    lists = {
        name: tuple(part.at(to_cents(part.price.net * rng.randint(60, 160) / 100)) for part in parts)
        for name, parts in SIZER.catalogue.groups.items()
    }
    return replace(SIZER, catalogue=SIZER.catalogue.replaced(lists))
