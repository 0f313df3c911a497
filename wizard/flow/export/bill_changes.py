"""Compare the bill of an offer with that of the last sent revision."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.documents.package_price import PACKAGE_TITLE
from wizard.flow.export.answer_changes import describe_customer_changes
from wizard.flow.export.change_summary import ItemChange, summarise_changes
from wizard.flow.export.server_changes import server_changes
from wizard.flow.export.site_changes import OfferedSites, site_changes
from wizard.flow.offer.item_titles import title_on_bill
from wizard.flow.project.subscriptions import SUBSCRIPTION_PATHS, offered_level, stated_level
from wizard.model.inputs.answers import get_answer, with_answers
from wizard.model.inputs.offer_terms import KEPT_HEADING, OfferTerms, SentPosition
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import without_revisions
from wizard.model.labels.names import (
    BILL_GROUP_LABELS,
    POSITION_KIND_LABELS,
    QUANTITY_TEXTS,
    SOLUTION_LABELS,
    join_texts,
)
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.topology import Topology
from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_headline
from wizard.model.results.line_keys import SPARES_SUFFIX, split_key
from wizard.model.sales.offer import Offer, OfferChange, OfferLine
from wizard.model.stored.sent_result import sent_design
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR

_SERVER_HEADINGS: Final = ("nodes", "backup", "quorum")
_MAX_LISTED_PRICES: Final = 5
"""More items with only a new price share one row: a new price list would otherwise repeat the bill."""


class _ItemKey(NamedTuple):
    """What makes positions the same item, whatever their location or server."""

    heading: str
    """Empty for a custom item."""
    name: str
    """The part's id, or the description of a custom item."""
    kind: str
    """Empty if the total includes the item."""
    is_spare: bool


@dataclass(slots=True)
class _Item:
    """The sum of an item's positions."""

    text: Text | None = None
    title: Text | None = None
    """The text as the bill words it."""
    quantity: Decimal = ZERO
    net: Decimal = ZERO
    """Its share of the total, before the discounts on headings and on the offer."""
    prices_by_position: dict[str, Decimal] = field(default_factory=dict)
    unit: str = "piece"
    is_on_request: bool = False

    @property
    def unit_prices(self) -> set[Decimal]:
        """The different prices of its positions."""
        return set(self.prices_by_position.values())

    @property
    def is_included(self) -> bool:
        """Whether it has no price of its own, like the parts of a server with one price."""
        return not self.is_on_request and not any(self.unit_prices)

    def describe_quantity(self) -> Text:
        """Return the quantity with the unit that the bill prints."""
        return QUANTITY_TEXTS.get(self.unit, Text("{n:number}")).filled(n=self.quantity)


def with_changes_since_revision(offer: Offer, project: Project) -> Offer:
    """Return a draft with its changes since the last revision of the vendor's ``project``.

    The amounts add up to the difference between the two totals. Both views get the same list, which the customer may
    read. Offers in different currencies are not compared.
    """
    if not offer.draft or not project.revisions or project.revisions[-1].currency != offer.currency:
        return offer
    sent = project.revisions[-1]
    asked = without_revisions(project)
    before = _sum_items(sent.positions, sent.asked.offer, offer.years)
    after = _sum_items((line for line in offer.lines if not line.dropped), project.offer, offer.years)
    old_sites = OfferedSites.of(sent.asked, sent.configuration)
    new_sites = OfferedSites.of(project, offer.sized.configuration)
    of_sites = list(site_changes(old_sites, new_sites)) if old_sites and new_sites else []
    changes = [*of_sites, *_topology_changes(sent, offer, old_sites, new_sites)]
    if sent.configuration is not None:
        changes += server_changes(sent.configuration, offer.sized.configuration, sent.asked, project)
    changes += _backup_interval_changes(sent_design(sent), offer.design)
    changes += _quantity_changes(before, after, has_site_rows=bool(of_sites))
    term_changes = list(_term_changes(sent, offer))
    changes += term_changes
    if project.offer.package_price or sent.asked.offer.package_price:
        # The amount of a single change would reveal the price of its item.
        changes = [replace(change, net=ZERO) for change in changes]
        if offer.total_net != sent.total_net:
            changes.append(OfferChange(PACKAGE_TITLE, Text("new price"), offer.total_net - sent.total_net))
        summary = tuple(change for change in changes if change.net)
    else:
        discount_changes = list(_discount_changes(sent, before.values(), offer))
        changes += (*_price_changes(before, after), *discount_changes)
        items = list(_item_changes(before, after, (sent.asked.offer, project.offer)))
        others = (*term_changes, *discount_changes)
        summary = summarise_changes(items, others, sent.configuration, offer.sized.configuration)
    if not changes and sent.has_expired(offer.date) and asked == sent.asked:
        changes.append(OfferChange(Text("Validity"), Text("renewed"), ZERO))
    part_names = {key.name: item.text for key, item in (before | after).items() if item.text}
    old, new = _with_offered_levels(sent, asked, offer)
    answers = describe_customer_changes(old, new, part_names, has_site_rows=bool(of_sites))
    return replace(
        offer, changes_since=sent.label, changes=tuple(changes), change_summary=summary, changed_answers=answers
    )


def _with_offered_levels(sent: Revision, asked: Project, offer: Offer) -> tuple[Project, Project]:
    """Return both projects with the subscription levels that they got, where the seller has changed that choice."""
    old = sent.asked
    new = asked
    for product, path in SUBSCRIPTION_PATHS.items():
        if get_answer(old, path) == get_answer(new, path):
            continue
        was = offered_level(sent_design(sent), product)
        now = offered_level(offer.design, product)
        if was is not None and now is not None:
            old = with_answers(old, {path: was})
            new = with_answers(new, {path: now})
        elif stated_level(old, product) == stated_level(new, product):
            new = with_answers(new, {path: get_answer(old, path)})
    return old, new


def _item_changes(
    before: dict[_ItemKey, _Item], after: dict[_ItemKey, _Item], both_terms: Iterable[OfferTerms]
) -> Iterator[ItemChange]:
    """Yield each item whose quantity or amount differs, with the heading that it stands under."""
    custom_headings = {position.text: position.group for terms in both_terms for position in terms.positions}
    for key, item in (before | after).items():
        old = before.get(key, _Item())
        new = after.get(key, _Item())
        if key.kind or (old.quantity, old.net) == (new.quantity, new.net):
            continue
        is_repriced_only = old.quantity == new.quantity
        effect = _describe_new_price(old, new) if is_repriced_only else _describe_quantity_change(key, old, new, after)
        change = OfferChange(item.title or Text("{text}", text=key.name), effect, new.net - old.net)
        is_in_server_price = key.heading in _SERVER_HEADINGS and old.is_included and new.is_included
        heading = key.heading or custom_headings.get(key.name, "")
        yield ItemChange(heading, key.name, change, is_repriced_only, is_in_server_price)


def _sum_items(positions: Iterable[SentPosition | OfferLine], terms: OfferTerms, years: int) -> dict[_ItemKey, _Item]:
    """Sum the positions by item. Both bills count the same ``years``, because a new term has its own row."""
    custom_texts = {position.id: position.text for position in terms.positions}
    items: defaultdict[_ItemKey, _Item] = defaultdict(_Item)
    for position in positions:
        heading, name = ("", custom_texts[position.key]) if position.key in custom_texts else split_key(position.key)
        if position.kind in ("text", "subtotal") or heading == KEPT_HEADING:
            continue
        if heading and name.startswith(ESTIMATE_PREFIX):  # Its id names the server model, but its text does not.
            name = ESTIMATE_PREFIX
        kind = "" if position.counted else position.kind
        item = items[_ItemKey(heading, name, kind, position.key.endswith(SPARES_SUFFIX))]
        item.text = item.text or Text("{text}", text=position.text)
        item.title = item.title or title_on_bill(position.key, position.text)
        item.quantity += position.quantity
        item.unit = position.unit
        stated = position if isinstance(position, OfferLine) else position.terms
        item.is_on_request |= stated is not None and stated.on_request
        item.prices_by_position[position.key] = position.unit_net
        if position.counted:
            item.net += position.net * (years if position.per == "year" else 1)
    return dict(items)


def _item_title(key: _ItemKey, item: _Item) -> Text:
    labels = (POSITION_KIND_LABELS.get(key.kind), BILL_GROUP_LABELS.get(key.heading), item.title)
    return join_texts(filter(None, labels), ": ")


def _topology_changes(
    sent: Revision, offer: Offer, old_sites: OfferedSites | None, new_sites: OfferedSites | None
) -> Iterator[OfferChange]:
    """Yield the change of the main cluster's topology. A further site makes the design a fleet, but changes none."""
    old = sent.topology
    new = offer.topology
    if old_sites is not None and new_sites is not None:
        old_main = old_sites.main
        new_main = new_sites.main
        keeps_storage = storage_family(old_main.topology) == storage_family(new_main.topology)
        if keeps_storage and old_main.rooms != new_main.rooms:
            return  # The row on the sites says it.
        if Topology.FLEET in (old, new):
            old = old_main.topology
            new = new_main.topology
    if old in (new, offer.sized.topology):
        return
    effect = Text("{topology} instead of {before}", topology=SOLUTION_LABELS[new], before=SOLUTION_LABELS.get(old, old))
    if Topology.FLEET in (old, new):  # One of the revisions has no stored cluster to compare.
        effect = design_headline(offer.sized)
    yield OfferChange(Text("Topology"), effect, ZERO)


def _backup_interval_changes(old: Design | None, new: Design) -> Iterator[OfferChange]:
    if old is None or not old.includes_backup or not new.includes_backup:
        return
    was = _describe_backup_interval(old)
    now = _describe_backup_interval(new)
    if was != now:
        yield OfferChange(Text("Backups"), Text("{now} instead of {was}", now=now, was=was), ZERO)


def _describe_backup_interval(design: Design) -> Text:
    minutes = design.backup_interval_minutes
    if minutes is None:
        return Text("daily")
    return Text("hourly") if minutes == MINUTES_PER_HOUR else Text("every {interval:minutes}", interval=minutes)


def _quantity_changes(
    before: dict[_ItemKey, _Item], after: dict[_ItemKey, _Item], *, has_site_rows: bool
) -> Iterator[OfferChange]:
    items = before | after
    headings = list(dict.fromkeys(key.heading for key in after | before))
    for key in sorted(items, key=lambda key: headings.index(key.heading)):
        old = before.get(key, _Item())
        new = after.get(key, _Item())
        if old.quantity == new.quantity:
            continue
        is_server_part = key.heading in _SERVER_HEADINGS and not key.is_spare
        if has_site_rows and is_server_part and old.is_included and new.is_included:
            continue  # The parts that a site's servers include would only repeat the bill.
        effect = _describe_quantity_change(key, old, new, after)
        yield OfferChange(_item_title(key, items[key]), effect, new.net - old.net)


def _describe_quantity_change(key: _ItemKey, old: _Item, new: _Item, after: Iterable[_ItemKey]) -> Text:
    if not old.quantity:
        return Text("{quantity} added", quantity=new.describe_quantity())
    if not new.quantity and _is_estimate_of_remaining_servers(key, after):
        return _describe_new_price(old, new)
    if not new.quantity:
        return Text("{quantity} removed", quantity=old.describe_quantity())
    effect = Text("{now} instead of {was}", now=new.describe_quantity(), was=old.describe_quantity())
    return join_texts((effect, _describe_new_price(old, new))) if _is_repriced(old, new) else effect


def _is_estimate_of_remaining_servers(key: _ItemKey, after: Iterable[_ItemKey]) -> bool:
    """Return whether an item estimated the accessories of servers that stay. A price for them now includes those."""
    is_estimate = key.name == ESTIMATE_PREFIX and key.heading in _SERVER_HEADINGS
    return is_estimate and any(other.heading == key.heading for other in after)


def _is_repriced(old: _Item, new: _Item) -> bool:
    """Return whether a price was replaced. A position that joins or leaves with a price of its own replaces none."""
    if any(new.prices_by_position.get(key, price) != price for key, price in old.prices_by_position.items()):
        return True
    # A position gets another key when its site gets a name.
    return bool(old.unit_prices - new.unit_prices) and bool(new.unit_prices - old.unit_prices)


def _describe_new_price(old: _Item, new: _Item) -> Text:
    # The parts of a server with one price have none of their own.
    if old.net and not new.net:
        return Text("no longer charged separately")
    return Text("now charged separately") if new.net and not old.net else Text("new price")


def _price_changes(before: dict[_ItemKey, _Item], after: dict[_ItemKey, _Item]) -> list[OfferChange]:
    changes = [
        OfferChange(_item_title(key, new), _describe_new_price(old, new), new.net - old.net)
        for key, new in after.items()
        if (old := before.get(key)) and old.quantity == new.quantity
        if old.net != new.net or old.unit_prices != new.unit_prices
    ]
    if len(changes) <= _MAX_LISTED_PRICES:
        return changes
    title = Text("{n:item|items} with the same quantity", n=len(changes))
    return [OfferChange(title, Text("new prices"), sum((change.net for change in changes), ZERO))]


def _term_changes(sent: Revision, offer: Offer) -> Iterator[OfferChange]:
    if offer.years != sent.years:
        effect = Text("{now:year|years} instead of {was}", now=offer.years, was=sent.years)
        yield OfferChange(Text("Term of the yearly items"), effect, (offer.years - sent.years) * sent.per_year_net)


def _discount_changes(sent: Revision, sent_items: Iterable[_Item], offer: Offer) -> Iterator[OfferChange]:
    # A revision stores its discounts only as the difference between its items and its totals.
    old = sum((item.net for item in sent_items), ZERO) - sent.once_net - offer.years * sent.per_year_net
    discounts = (*offer.discounts, *(discount for group in offer.groups for discount in group.discounts))
    new = sum((discount.once_net + offer.years * discount.per_year_net for discount in discounts), ZERO)
    if old != new:
        yield OfferChange(Text("Discount"), Text("{now:money} instead of {was:money}", now=new, was=old), old - new)
