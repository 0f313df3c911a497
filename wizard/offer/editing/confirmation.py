"""The confirmations that a binding offer needs: what its prices include, and that prices it did not set apply."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import Literal, NamedTuple, get_args

from wizard.model.inputs.project import Project
from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.results.line_keys import split_key
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.priced_servers import find_builds
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.checks.doubtful_prices import confirm_day_rate, confirm_old_costs
from wizard.offer.checks.order_checks import is_confirmable, needs_confirmation
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.design_total import offered_total
from wizard.offer.editing.grid import all_rows, grid_rows
from wizard.offer.items.list_prices import confirm_list_prices, use_list_prices
from wizard.offer.items.position_edits import change_edit, change_position, enter_value, position_terms

PriceTopic = Literal["costs", "cables", "accessories", "subscriptions", "day-rate"]
"""Each has a question of its own, whose answer settles no other."""


class PriceAnswer(NamedTuple):
    """An answer to a question on prices."""

    title: Text
    keeps_estimates: bool = False
    difference_net: Decimal = ZERO
    """What it adds to the total, after all discounts."""


class PriceQuestion(NamedTuple):
    """Something that the seller has yet to confirm."""

    topic: PriceTopic
    text: Text
    details: tuple[Text, ...]
    """The items and amounts concerned."""
    answers: tuple[PriceAnswer, ...] = (PriceAnswer(Text("Yes")),)


class MovedPricesQuestion(NamedTuple):
    """Whether a draft follows the list prices that have changed since an earlier release stored them."""

    items: tuple[Text, ...]
    use_title: Text
    difference_net: Decimal
    """What the list prices add to the total, after all discounts."""


def moved_prices_question(offer: Offer) -> MovedPricesQuestion | None:
    """Return that question for an internal offer, if it is open."""
    items = group_remarks_by_reason(remark for remark in offer.remarks if remark.kind == "moved-list-price")
    if not items or not offer.draft:
        return None
    following = use_list_prices(offer.project, offer, offer.date)
    difference = offered_total(following, offer.date, offer.sized) - offer.total_net
    title = Text("Use the list prices · +{amount:money} {currency}")
    if difference < 0:
        title = Text("Use the list prices · −{amount:money} {currency}")
    return MovedPricesQuestion(items, title.filled(amount=abs(difference), currency=offer.currency), difference)


def price_questions(offer: Offer) -> dict[PriceTopic, PriceQuestion]:
    """Return the open questions on an internal offer's prices."""
    if not offer.draft or offer.mode == "indication":
        return {}
    return {question.topic: question for question in _find_questions(offer)}


def _find_questions(offer: Offer) -> Iterator[PriceQuestion]:
    doubts = [remark for remark in offer.remarks if remark.kind == "doubtful-price"]
    if costs := group_remarks_by_reason(remark for remark in doubts if remark.subject != "day-rate"):
        yield PriceQuestion("costs", Text("Do your supplier’s older prices still hold?"), costs)
    lines = [line for line in offer.lines if needs_confirmation(line, offer)]
    listed = [line for line in lines if is_confirmable(line, offer)]
    if cables := _describe_amounts([line for line in listed if line.group != "subscriptions"]):
        yield PriceQuestion("cables", Text("Do you sell the cables at our example prices?"), cables)
    # What a price includes is asked once the server has one.
    if listed != lines and not _has_unconfirmed_estimate(offer):
        yield _accessories_question(offer)
    if subscriptions := _describe_amounts([line for line in listed if line.group == "subscriptions"]):
        yield PriceQuestion("subscriptions", Text("Do you sell at Proxmox’s list prices?"), subscriptions)
    if rates := tuple(remark.text for remark in doubts if remark.subject == "day-rate"):
        yield PriceQuestion("day-rate", Text("Do you work at our example day rate?"), rates)


def _accessories_question(offer: Offer) -> PriceQuestion:
    text = Text("Do your prices include accessories and warranty?")
    estimates = _estimates(offer)
    details = tuple(_details(estimates, offer))
    if not estimates:
        return PriceQuestion("accessories", text, details)
    return PriceQuestion("accessories", text, details, _both_answers(estimates, offer))


def _describe_amounts(lines: Sequence[OfferLine]) -> tuple[Text, ...]:
    """Return each article once, with its quantity at all sites."""
    quantities = defaultdict[tuple[Text, Decimal], Decimal](Decimal)
    for line in lines:
        quantities[line.text, line.unit_net] += line.quantity
    text = Text("{item}: {n:number} × {price:money}")
    return tuple(text.filled(item=item, n=quantity, price=price) for (item, price), quantity in quantities.items())


def _has_unconfirmed_estimate(offer: Offer) -> bool:
    """Return whether our estimate for accessories is part of a server's price that still awaits confirmation."""
    unconfirmed = {line.server for line in offer.lines if line.is_whole_server and line.price_estimated}
    return any(line.completes_server and line.in_server_price and line.server in unconfirmed for line in offer.lines)


def _estimates(offer: Offer) -> list[OfferLine]:
    return [line for line in offer.lines if line.is_estimate and needs_confirmation(line, offer)]


def _describe_estimates(estimates: Sequence[OfferLine], offer: Offer) -> Text:
    estimated = int(sum(line.quantity for line in estimates))
    servers = sum(build.lines[build.key].quantity for build in find_builds(offer.sized.bill, offer.project.offer))
    if estimated < servers:
        text = Text("We added an estimate to {n} of {all:server|servers}; the other prices must include them.")
        return text.filled(n=estimated, all=servers)
    return Text("We added an estimate for them to {n:server|servers}.", n=estimated)


def _details(estimates: Sequence[OfferLine], offer: Offer) -> Iterator[Text]:
    if estimates:
        yield _describe_estimates(estimates, offer)
        yield from _describe_amounts(estimates)
        yield Text("If you answer no, the estimate stays. If you then price a whole server, we ask again.")
    if offer.particulars.warranty:
        yield Text("{label}: {text}", label=Text("Warranty"), text=offer.particulars.warranty)
    yield from group_remarks_by_reason(remark for remark in offer.remarks if remark.kind == "unconfirmed-scope")


def _both_answers(estimates: Sequence[OfferLine], offer: Offer) -> tuple[PriceAnswer, ...]:
    free = offer.project
    for line in estimates:
        free = enter_value(free, line, "unit_net", ZERO, offer.date)
    difference = offered_total(free, offer.date, offer.sized) - offer.total_net
    included = Text("Yes, −{amount:money} {currency}", amount=-difference, currency=offer.currency)
    return PriceAnswer(Text("No"), keeps_estimates=True), PriceAnswer(included, difference_net=difference)


def confirm_prices(
    project: Project, offer: Offer, on: date, topic: PriceTopic | None = None, *, keeps_estimates: bool = False
) -> Project:
    """Answer the open question on a topic, or else all open questions.

    With ``keeps_estimates``, the estimates for accessories and warranty become prices. Otherwise they leave.
    """
    topics = get_args(PriceTopic) if topic is None else (topic,)
    if "day-rate" in topics:
        project = confirm_day_rate(project, offer)
    if "costs" in topics:
        project = confirm_old_costs(project, offer, on)
    if "accessories" in topics and not _has_unconfirmed_estimate(offer):
        project = _confirm_accessories(project, offer, on, keeps_estimates=keeps_estimates)
    listed = [line for line in offer.lines if is_confirmable(line, offer) and not line.own]
    asked = [line for line in listed if ("subscriptions" if line.group == "subscriptions" else "cables") in topics]
    return confirm_list_prices(project, offer, asked, on)


def _confirm_accessories(project: Project, offer: Offer, on: date, *, keeps_estimates: bool) -> Project:
    """State that each device's price includes what no item covers."""
    kept = _estimates(offer) if keeps_estimates else []
    # The chassis of these servers must not be said to include what their estimate, now an item, supplies.
    items = [
        line for line in offer.lines if line.completes_server and not line.is_estimate and not line.in_server_price
    ]
    completed = {line.key.replace(ESTIMATE_PREFIX, "", 1) for line in (*kept, *items)}
    shared_models = set(map(split_key, completed))
    estimated = {(line.group, line.location, line.server) for line in offer.lines if line.is_estimate and line.priced}
    warranty = project.offer.over(offer.particulars).warranty
    for line in offer.lines:
        if line.own or not line.priced or line.key in completed:
            continue
        changes: dict[str, object] = {}
        if line.article.lacks:
            stated = getattr(position_terms(project, line), "includes", ())
            changes["includes"] = tuple(dict.fromkeys((*stated, *line.article.lacks)))
        has_estimate = line.article.machine and (line.group, line.location, line.server) in estimated
        if line.needs_warranty or has_estimate:
            changes |= {"includes_warranty": True, "confirmed_warranty": warranty}
        if (line.group, line.part) in shared_models:
            project = change_edit(project, line.key, **changes)
        elif changes:
            project = change_position(project, line, **changes)
    for row in all_rows(grid_rows(offer)):
        if row.price and row.line in kept:  # No catalogue has this amount, so the item needs its own.
            project = enter_value(project, row.line, "unit_net", row.price, on)
    return project
