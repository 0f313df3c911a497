"""The one confirmation that a binding offer needs: what its prices include, and that list prices apply."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.model.inputs.project import Project
from wizard.model.results.bill import ESTIMATE_PREFIX
from wizard.model.results.line_keys import split_key
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.priced_servers import find_builds
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.checks.doubtful_prices import confirm_doubtful_prices
from wizard.offer.checks.order_checks import is_confirmable, needs_confirmation
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.design_total import offered_total
from wizard.offer.editing.grid import all_rows, grid_rows
from wizard.offer.items.list_prices import confirm_list_prices, use_list_prices
from wizard.offer.items.position_edits import change_edit, change_position, enter_value, position_terms


class PriceAnswer(NamedTuple):
    """An answer that settles the whole confirmation."""

    title: Text
    keeps_estimates: bool = False
    difference_net: Decimal = ZERO
    """What it adds to the total, after all discounts."""


class PriceQuestion(NamedTuple):
    """What the vendor has yet to confirm."""

    text: Text
    explanations: tuple[Text, ...]
    details: tuple[Text, ...]
    """The items concerned."""
    answers: tuple[PriceAnswer, ...]
    doubts: tuple[Text, ...] = ()
    """The prices that may no longer hold, or were never the seller's. Every answer confirms them too."""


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


def price_question(offer: Offer) -> PriceQuestion | None:
    """Return the question on an internal offer's prices, if it is open."""
    if not offer.draft or offer.mode == "indication":
        return None
    lines = [line for line in offer.lines if needs_confirmation(line, offer)]
    doubts = group_remarks_by_reason(remark for remark in offer.remarks if remark.kind == "doubtful-price")
    if not lines and not doubts:
        return None
    if _has_unconfirmed_estimate(offer):  # What a price includes is asked once the server has one.
        return None
    listed = [line for line in lines if is_confirmable(line, offer)]
    confirm = (PriceAnswer(Text("Confirm")),)
    if not lines:
        return PriceQuestion(Text("These prices need your confirmation."), (), (), confirm, doubts)
    if listed == lines and not doubts:
        statement = Text("{prices:title} need your confirmation.", prices=_name_list_prices(listed))
        return PriceQuestion(statement, (), (), confirm)
    if listed == lines:
        also = Text("You also confirm {prices}.", prices=_name_list_prices(listed))
        return PriceQuestion(Text("These prices need your confirmation."), (also,), (), confirm, doubts)
    estimates = _estimates(offer)
    explanations = [_describe_estimates(estimates, offer)] if estimates else []
    if listed:
        explanations.append(Text("You also confirm {prices}.", prices=_name_list_prices(listed)))
    if doubts:
        explanations.append(Text("Check these amounts before you answer:"))
    if not estimates:
        statement = Text("Your prices include accessories and warranty.")
        return PriceQuestion(statement, tuple(explanations), tuple(_details(estimates, offer)), confirm, doubts)
    question = Text("Do your prices include accessories and warranty?")
    details = tuple(_details(estimates, offer))
    return PriceQuestion(question, tuple(explanations), details, _both_answers(estimates, offer), doubts)


def _has_unconfirmed_estimate(offer: Offer) -> bool:
    """Return whether our estimate for accessories is part of a server's price that still awaits confirmation."""
    unconfirmed = {line.server for line in offer.lines if line.is_whole_server and line.price_estimated}
    return any(line.completes_server and line.in_server_price and line.server in unconfirmed for line in offer.lines)


def _estimates(offer: Offer) -> list[OfferLine]:
    return [line for line in offer.lines if line.is_estimate and needs_confirmation(line, offer)]


def _name_list_prices(lines: Sequence[OfferLine]) -> Text:
    groups = {line.group for line in lines}
    if groups == {"subscriptions"}:
        return Text("the subscriptions’ list prices")
    if "subscriptions" in groups:
        return Text("the subscriptions’ list prices and the cables’ example prices")
    return Text("the cables’ example prices")


def _describe_estimates(estimates: Sequence[OfferLine], offer: Offer) -> Text:
    estimated = int(sum(line.quantity for line in estimates))
    servers = sum(build.lines[build.key].quantity for build in find_builds(offer.sized.bill, offer.project.offer))
    if estimated < servers:
        text = Text("We added an estimate to {n} of {all:server|servers}; the other prices must include them.")
        return text.filled(n=estimated, all=servers)
    return Text("We added an estimate for them to {n:server|servers}.", n=estimated)


def _details(estimates: Sequence[OfferLine], offer: Offer) -> Iterator[Text]:
    if offer.particulars.warranty:
        yield Text("{label}: {text}", label=Text("Warranty"), text=offer.particulars.warranty)
    for line in estimates:
        yield Text("{item}: {n:number} × {price:money}", item=line.text, n=line.quantity, price=line.unit_net)
    if estimates:
        yield Text("A quote or a price for the whole server replaces a kept estimate.")
    yield from group_remarks_by_reason(remark for remark in offer.remarks if remark.kind == "unconfirmed-scope")


def _both_answers(estimates: Sequence[OfferLine], offer: Offer) -> tuple[PriceAnswer, ...]:
    free = offer.project
    for line in estimates:
        free = enter_value(free, line, "unit_net", ZERO, offer.date)
    difference = offered_total(free, offer.date, offer.sized) - offer.total_net
    included = Text("All included · −{amount:money} {currency}", amount=-difference, currency=offer.currency)
    return PriceAnswer(Text("Keep the estimate"), keeps_estimates=True), PriceAnswer(
        included, difference_net=difference
    )


def confirm_prices(project: Project, offer: Offer, on: date, *, keeps_estimates: bool = False) -> Project:
    """State that each device's price includes what no item covers, and that the list prices apply.

    With ``keeps_estimates``, the estimates for accessories and warranty become prices too. Otherwise they leave.
    """
    project = confirm_doubtful_prices(project, offer, on)
    kept = _estimates(offer) if keeps_estimates else []
    # The chassis of these servers must not be said to include what their estimate, now an item, supplies.
    completed = {line.key.replace(ESTIMATE_PREFIX, "", 1) for line in kept}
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
    listed = [line for line in offer.lines if is_confirmable(line, offer) and not line.own]
    return confirm_list_prices(project, offer, listed, on)
