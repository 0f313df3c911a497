"""Bills and offers of a few lines with round prices, for examples that are worked out by hand."""

from dataclasses import replace
from decimal import Decimal
from functools import cache

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.results.bill import Article, BillLine, ServerType
from wizard.model.sales.offer import BillGroup, OfferLine
from wizard.model.values.text import Text

NODES = ServerType("compute", 3, Text("Example server"))


def name_of(words):
    return Text("{words}", words=words)


def terms_of(*edits, **fields):
    return OfferTerms.model_validate({"edits": edits, **fields})


def bill_line(part, quantity, price, cost=None, *, group="nodes", per="once", **fields):
    return BillLine(
        position="",
        part=part,
        text=name_of(part),
        quantity=quantity,
        unit_net=Decimal(price),
        net=Decimal(quantity * price),
        per=per,
        because=name_of(""),
        group=group,
        price_date=DAY,
        price_valid_until=DAY,
        price_source="",
        price_confidence="A",
        price_stale=False,
        price_estimated=False,
        purchase_net=cost and Decimal(cost),
        **fields,
    )


def server_lines(*, modules=4, drives=2, cards=0, site=None, group="nodes", server=NODES):
    """Return the lines of three servers. Without changes, each sells for 9,000 and costs 7,000.

    The chassis sells for 5,000 and costs 4,000, a module 500 and 400, and a drive 1,000 and 700. A card sells for
    200, and its cost is unknown.
    """
    parts = [
        ("chassis", 1, 5000, 4000),
        ("module", modules, 500, 400),
        ("drive", drives, 1000, 700),
        ("card", cards, 200, None),
    ]
    return [
        bill_line(
            part,
            count * server.count,
            price,
            cost,
            group=group,
            server=server,
            location=site,
            key=f"{group}/{part}@{site}" if site else "",
            article=Article(machine=part == "chassis"),
        )
        for part, count, price, cost in parts
        if count
    ]


def offer_line(part, quantity=1, price=100, *, position="1.1", group="nodes", **fields):
    usual = {"key": f"{group}/{part}", "kind": "normal", "unit": "piece", "per": "once", "text": name_of(part)}
    return OfferLine(
        position=position,
        group=group,
        part=part,
        quantity=Decimal(quantity),
        unit_net=Decimal(price),
        net=Decimal(quantity * price),
        vat_percent=Decimal(0),
        because=name_of(""),
        **usual | fields,
    )


@cache
def _small_offer():
    return deal_of(4).offer


def offer_with(*lines, **fields):
    """Return the offer of a small deal with other lines. Its totals are not those of these lines."""
    headings = dict.fromkeys(line.group for line in lines)
    groups = tuple(
        BillGroup("", heading, tuple(line for line in lines if line.group == heading), Decimal(0), Decimal(0))
        for heading in headings
    )
    return replace(_small_offer(), **{"groups": groups, "example_month": None} | fields)
