"""From whom each item of a sent revision is bought, and at what cost."""

from __future__ import annotations

from dataclasses import replace
from pathlib import PurePath
from typing import Final

from wizard.model.inputs.offer_terms import WORK_HEADINGS, PositionTerms
from wizard.model.inputs.project import Revision
from wizard.model.results.bill import BillLine, Purchase
from wizard.model.results.line_keys import SPARES_SUFFIX, line_keys
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.priced_servers import PricedServer
from wizard.model.sales.server_cost import server_cost
from wizard.offer.as_sent import sent_lines
from wizard.offer.items.lines import PricedLine

_FILE_SUFFIXES: Final = (".csv", ".txt", ".tsv", ".xlsx", ".xlsm", ".xls", ".ods", ".pdf")


def find_purchases(offer: Offer, sent: Revision) -> tuple[Offer, dict[str, Purchase]]:
    """Return the stored offer as it is bought, and the purchase of each of its positions, by key.

    A server that only sells at one price is bought in parts. Optional items and the seller's work have no purchase.
    """
    bill = dict(zip(line_keys(offer.sized.bill), offer.sized.bill, strict=True))
    purchases = {}
    single_parts = set()
    for priced in sent_lines(offer, sent):
        line = priced.line
        if not _is_bought(priced):
            continue
        server = priced.server
        if line.own:
            purchase = replace(_named_by(line.price_source, offer.currency), cost=priced.purchase_net)
        elif server is None:
            purchase = _part_purchase(bill[line.key.removesuffix(SPARES_SUFFIX)], priced.edit, offer.currency)
        elif _is_bought_whole(server):
            purchase = _server_purchase(line, server, offer.currency)
        else:
            single_parts.add(line.key)
            purchase = _part_purchase(bill[line.key], server.build.without_shares().edits[line.key], offer.currency)
        if line.unit == "lump" and purchase.cost is not None:  # Its cost is that of all its pieces.
            purchase = replace(purchase, cost=priced.purchase_net, currency=offer.currency)
        purchases[line.key] = purchase

    def as_bought(line: OfferLine) -> OfferLine:
        return replace(line, in_server_price=False, is_whole_server=False) if line.key in single_parts else line

    groups = tuple(replace(group, lines=tuple(map(as_bought, group.lines))) for group in offer.groups)
    return replace(offer, groups=groups), purchases


def _is_bought(priced: PricedLine) -> bool:
    """Return whether a position is an article, or has a cost that is not that of the seller's own work."""
    line = priced.line
    if not (line.counted and line.priced and line.quantity):
        return False
    if line.is_article or line.completes_server:
        return True
    is_work = line.group in WORK_HEADINGS or bool(line.services)
    return line.own and bool(priced.purchase_net) and (bool(line.price_source) or not is_work)


def _is_bought_whole(server: PricedServer) -> bool:
    """Return whether a server has a cost of its own, which is not just that of its parts."""
    if server.source.purchase_net is None:
        return False
    return server.cost.known_net != server_cost(server.build.contents).known_net


def _server_purchase(line: OfferLine, server: PricedServer, currency: str) -> Purchase:
    """Return the purchase of a server, or of a part that comes with it."""
    purchase = _named_by(server.build.edits[server.build.key].price_source, currency)
    if line.is_whole_server:
        return replace(purchase, cost=server.cost.net)
    return replace(purchase, number="")


def _part_purchase(part: BillLine, edit: PositionTerms, currency: str) -> Purchase:
    """Return the purchase of a sized part. A typed cost may be anyone's, so it is not shown to the list's supplier."""
    is_listed_cost = edit.purchase_net in (None, part.purchase_net)
    cost = part.purchase_net if is_listed_cost else edit.purchase_net
    if edit.price_source or not is_listed_cost:
        return replace(_named_by(edit.price_source, currency), cost=cost)
    if part.purchase is not None:
        return part.purchase
    # A supplier's quote, or the list of an earlier release, is named by its file.
    is_from_file = part.price_source.partition(", ")[0].casefold().endswith(_FILE_SUFFIXES)
    return replace(_named_by(part.price_source if is_from_file else "", currency), cost=cost)


def _named_by(source: str, currency: str) -> Purchase:
    """Read a source such as “Nordlicht, 100201”. A file stands for the supplier that is named after it."""
    supplier, _, number = source.strip().partition(", ")
    if supplier.casefold().endswith(_FILE_SUFFIXES):
        supplier = PurePath(supplier).stem
    return Purchase(supplier, number, None, currency)
