"""Where the money goes: an offer's total over its term by heading, with the servers split into their main parts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from math import floor
from typing import Final, NamedTuple

from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.documents.wording.formatting import Formatter
from wizard.model.parts.catalogue import Array, Cpu, Drive, Gpu, MemoryModule
from wizard.model.sales.offer import BillGroup, Offer
from wizard.model.values.money import round_to_whole
from wizard.model.values.text import Text

_SERVER_PARTS: Final = {
    MemoryModule: Text("Memory"),
    Drive: Text("Drives"),
    Cpu: Text("Processors"),
    Gpu: Text("GPUs"),
    Array: Text("Storage system"),
}
_NAMED_ROWS: Final = 5
_OTHER_PARTS: Final = Text("Other server parts")


class MoneyRow(NamedTuple):
    """An amount in whole units."""

    label: str
    net: int


def money_rows(offer: Offer, formatter: Formatter) -> list[MoneyRow]:
    """Return rows that add up to the shown total; none if they would reveal a purchase price."""
    if offer.at_cost:
        return []
    titles = BillTitles(offer, formatter)
    amounts: defaultdict[str, Decimal] = defaultdict(Decimal)
    for group in offer.groups:
        is_priced_whole = any(line.is_whole_server or line.is_included for line in group.lines)
        parts = _server_parts(group, offer) if group.key == "nodes" and not is_priced_whole else {}
        if any(net for label, net in parts.items() if label is not _OTHER_PARTS):
            for label, net in parts.items():
                amounts[formatter.render(label)] += net
        else:
            amounts[titles.heading(group.key)] += group.once_net + offer.years * group.per_year_net
    discount = offer.total_net - sum(amounts.values())
    amounts[formatter.render(Text("Discount"))] += discount
    return _rounded({label: net for label, net in amounts.items() if net}, offer.total_net)


def largest_rows(rows: Sequence[MoneyRow], formatter: Formatter) -> list[MoneyRow]:
    """Return the largest amounts, and one row for all others. A discount keeps its own, so that no row is mixed."""
    charged = sorted((row for row in rows if row.net > 0), key=lambda row: -row.net)
    if len(charged) > _NAMED_ROWS + 1:
        rest = sum(row.net for row in charged[_NAMED_ROWS:])
        charged[_NAMED_ROWS:] = [MoneyRow(formatter.render(Text("Everything else")), rest)]
    return [*charged, *(row for row in rows if row.net < 0)]


def describe_workload_share(rows: Sequence[MoneyRow], formatter: Formatter) -> Text | None:
    """Say how much of the total follows from the VMs' memory and disks, if that is most of it."""
    labels = {formatter.render(_SERVER_PARTS[kind]) for kind in (MemoryModule, Drive)}
    part = sum(row.net for row in rows if row.label in labels)
    total = sum(row.net for row in rows)
    if 2 * part <= total or total <= 0:
        return None
    return Text("Memory and drives are {n} % of the price.", n=round(100 * part / total))


def _server_parts(group: BillGroup, offer: Offer) -> dict[Text, Decimal]:
    parts = offer.sized.configuration.parts()
    amounts = dict.fromkeys((*_SERVER_PARTS.values(), _OTHER_PARTS), Decimal(0))
    for line in group.lines:
        if line.counted:
            labels = (label for kind, label in _SERVER_PARTS.items() if isinstance(parts.get(line.part), kind))
            years = offer.years if line.per == "year" else 1
            amounts[next(labels, _OTHER_PARTS)] += line.net * years
    return amounts


def _rounded(amounts: dict[str, Decimal], total: Decimal) -> list[MoneyRow]:
    """Round the amounts with the most cents up and the others down, so that their sum is the rounded total."""
    whole = {label: floor(net) for label, net in amounts.items()}
    missing = round_to_whole(total) - sum(whole.values())
    for label in sorted(amounts, key=lambda label: whole[label] - amounts[label])[:missing]:
        whole[label] += 1
    return [MoneyRow(label, net) for label, net in whole.items()]
