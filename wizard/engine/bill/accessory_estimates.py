"""Estimates for what a new server's price does not state: power supplies, rails, remote management and warranty.

A price that is typed for the line makes it an ordinary item, which stays in every kind of offer.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import replace
from datetime import date
from decimal import Decimal

from wizard.model.inputs.offer_terms import OfferTerms, SizedEdit
from wizard.model.labels.names import join_texts
from wizard.model.parts.article import ACCESSORY_LABELS, NO_ARTICLE, Article
from wizard.model.results.bill import ESTIMATE_PREFIX, BillLine, ServerEstimate
from wizard.model.results.line_keys import covering_keys, line_keys
from wizard.model.sales.selling_price import NO_EDIT
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text


def with_estimate_lines(bill: Sequence[BillLine], terms: OfferTerms, edits: Mapping[str, SizedEdit]) -> list[BillLine]:
    """Return a bill without estimates with one such line after the parts of each new server type that needs it.

    Parameters
    ----------
    terms, edits
        The offer's terms and the edits of the bill's lines. What they sell or promise for a server is not estimated.
    """
    estimates_after: dict[int, list[BillLine]] = {}
    last_index = {(line.group, line.location, line.server): index for index, line in enumerate(bill)}
    providing = [line for line in bill if line.article.provides]
    for key, line in zip(line_keys(bill), bill, strict=True):
        edit = edits.get(key, NO_EDIT)
        if not line.estimates or not line.quantity or not edit.is_counted:
            continue
        stated = {*_billed_subjects(line, providing), *_stated_subjects(key, line, terms, edit)}
        estimate = _line_for_unstated(key, line, stated, terms, edits)
        if estimate is not None:
            index = last_index[line.group, line.location, line.server]
            estimates_after.setdefault(index, []).append(estimate)
    lines = []
    for index, line in enumerate(bill):
        lines.append(line)
        lines += estimates_after.get(index, ())
    return lines


def _billed_subjects(server: BillLine, providing: Sequence[BillLine]) -> Iterator[str]:
    """Yield what the bill's lines provide for the same servers at the same location."""
    for line in providing:
        if line.article.provides and line.server == server.server and line.location == server.location:
            yield line.article.provides


def _line_for_unstated(
    key: str, server: BillLine, stated: Set[str], terms: OfferTerms, edits: Mapping[str, SizedEdit]
) -> BillLine | None:
    """Return the line for what a server still lacks. Without a price, it is an open question of a binding offer."""
    unstated = [estimate for estimate in server.estimates if estimate.subject not in stated]
    if not unstated:
        return None
    line = _accessories_line(key, server, unstated)
    subjects = [estimate.subject for estimate in unstated]
    if any(edits.get(name, NO_EDIT).has_price for name in covering_keys(line.key)):
        lacks = tuple(name for name in server.article.lacks if name not in stated)
        text = Text("Accessories and warranty") if "warranty" in subjects else Text("Accessories")
        return replace(line, text=text, because=Text("Completes the server"), article=Article(includes=lacks))
    if server.article.contents:  # a quoted server costs what its quote says
        return None
    # An open question is no reason to ask for an exchange rate: the server's own item asks it as well.
    if line.lacks_rate and terms.mode != "indication":
        return None
    return line


def _stated_subjects(key: str, server: BillLine, terms: OfferTerms, edit: SizedEdit) -> Iterator[str]:
    yield from edit.includes
    for position in terms.positions:
        if position.accessory and position.after in covering_keys(key):
            yield position.accessory
    if not lacks_warranty(server, terms, edit):
        yield "warranty"


def lacks_warranty(server: BillLine, terms: OfferTerms, edit: SizedEdit) -> bool:
    """Return whether nobody has said that a server's price has a warranty. A promise in the terms buys none."""
    if edit.includes_warranty or edit.support.strip():
        return False
    if any(group.group == server.group and group.support.strip() for group in terms.groups):
        return False
    return any(estimate.subject == "warranty" for estimate in server.estimates)


def _accessories_line(key: str, server: BillLine, estimates: Sequence[ServerEstimate]) -> BillLine:
    unit_net = sum((estimate.net for estimate in estimates), ZERO)
    things = join_texts(ACCESSORY_LABELS[estimate.subject] for estimate in estimates)
    return replace(
        estimate_line(key, server, Text("{things:title} (estimate)", things=things), unit_net),
        because=Text("The binding offer specifies these and replaces the estimate"),
        converted_from=max(estimate.converted_from for estimate in estimates),
        lacks_rate=any(estimate.lacks_rate for estimate in estimates),
    )


def estimate_line(key: str, server: BillLine, text: Text, unit_net: Decimal) -> BillLine:
    """Return a line with an estimated amount for each machine of another line, which has this key."""
    return replace(
        server,
        key=key.replace("/", f"/{ESTIMATE_PREFIX}", 1),
        part=ESTIMATE_PREFIX + server.part,
        text=text,
        unit_net=unit_net,
        net=to_cents(server.quantity * unit_net),
        price_valid_until=date.max,
        price_source="",
        price_confidence="C",
        price_stale=False,
        price_estimated=True,
        price_indicative=False,
        list_net=None,
        purchase_net=None,
        purchase=None,
        catalogue_net=None,
        rack_units=0,
        at_cost=False,
        on_request=False,
        article=NO_ARTICLE,
        sources=(),
        estimates=(),
    )
