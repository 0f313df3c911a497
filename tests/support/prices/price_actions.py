"""A seller's price actions. Each returns its outcome, or None if the window does not offer it."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from tests.support.days import DAY
from tests.support.deals import SIZER
from tests.support.prices.distributor_list import write_distributor_list
from tests.support.prices.partner_files import WHOLE_QUOTE, read_quote, write_whole_quote
from tests.support.prices.price_states import State
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.keeping import keeping_with_catalogue, pricer_of
from wizard.choices.configurator.manufacturer import manufacturer_change
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.design.subscription_choices import price_subscription
from wizard.documents.data_files.bill_files import csv_content
from wizard.documents.data_files.request_files import REQUEST_TITLES, RequestRow, request_rows
from wizard.documents.offer.document import offer_source
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.catalogue import Drive
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.editing.grid import enter_in_row, server_builds
from wizard.offer.editing.server_prices import confirm_server_prices
from wizard.offer.editing.service_choice import service_choice
from wizard.offer.items.subscription_prices import LIST_VALID_DAYS, list_amount, listed_subscriptions
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import renew_subscription_prices
from wizard.prices.catalogue.typed_prices import (
    has_prices_to_keep,
    typed_fields,
    typed_server_prices,
    with_typed_fields,
)
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.quotes.supplier_quote import propose_roles, with_offer_margin, with_quote
from wizard.prices.reading.server_quote import open_quote
from wizard.prices.requests.returned_request import read_answer, with_returned_prices
from wizard.sending.revisions import freeze_revision

TYPED = {"cost": 17_400, "price": 24_000, "drive cost": 1_100, "margin": 18, "row margin": 25, "row discount": 5}
_ADDED_BY_SUPPLIER = (("Warranty", 4, 600), ("Freight", 1, 240))


class Promise(NamedTuple):
    """What the window showed, or the supplier asked, before the action."""

    change_of_total: Decimal | None = None
    cost: Decimal | None = None
    node_cost: Decimal | None = None
    part_costs: dict | None = None
    last_day: date | None = None


class Outcome(NamedTuple):
    state: State
    promise: Promise = Promise()


_NO_CHANGE = Promise(change_of_total=0)


def _enter(state, row, field, value):
    return Outcome(state.edited(enter_in_row(state.project, row, state.rows, field, Decimal(value), DAY)))


def enter_in_node(field, value, state, folder):
    return _enter(state, state.rows[0], field, value)


def enter_drive_cost(state, folder):
    if state.drive is None or state.drive.line.in_server_price:
        return None
    return _enter(state, state.drive, "purchase_net", TYPED["drive cost"])


def enter_margin(state, folder):
    return Outcome(state.edited(with_offer_margin(state.project, Decimal(TYPED["margin"]))))


def _supplier_cost(part):
    """Ask 85 % of our price, but more for drives, so that a drive at our price would be a loss."""
    percent = 110 if isinstance(part, Drive) else 85
    return int(part.price.net * percent / 100)


def _with_one_price_per_server(rows, prices):
    summed = dict(prices)
    for block in {row.block for row in rows if row.per_server}:
        chassis, *parts = (row for row in rows if row.block == block and row.per_server)
        summed[chassis] += sum(int(part.per_server) * summed.pop(part) for part in parts)
    return summed


def load_request(state, folder, *, by_server):
    """Load our request with a price for each server and a last day, or with one for each part and two further rows."""
    parts = state.first_catalogue.parts
    if state.rows[0].line.part not in parts:  # The servers are quoted already.
        return None
    part_at = {line.position: line.part for line in state.offer.lines}
    rows = list(request_rows(offer_source(state.customer_offer, ENGLISH, edition="request")))
    # What the supplier added to an earlier request is in this one, and keeps its price.
    added = {name: price for name, _, price in _ADDED_BY_SUPPLIER}
    added_at = {line.position: added[str(line.text)] for line in state.offer.lines if str(line.text) in added}
    prices = {row: added_at.get(row.position) or _supplier_cost(parts[part_at[row.position]]) for row in rows}
    part_costs = None
    if by_server:
        prices = _with_one_price_per_server(rows, prices)
    else:
        part_costs = {part_at[row.position]: price for row, price in prices.items()}
        for name, quantity, price in () if added_at else _ADDED_BY_SUPPLIER:
            rows.append(RequestRow(*[""] * len(REQUEST_TITLES))._replace(kind=name, quantity=quantity))
            prices[rows[-1]] = price
    headings = [*map(str, REQUEST_TITLES), "Unit price", "Valid until"]
    last_day = DAY + timedelta(days=5) if by_server else None
    path = folder / "returned.csv"
    path.write_bytes(csv_content(headings, [(*row, prices.get(row), str(last_day or "")) for row in rows], ENGLISH))
    answer = read_answer(state.project, state.offer, open_quote(path))
    project = with_returned_prices(answer, answer.first_choices, state.sizer.catalogue, DAY)
    asked = sum(row.quantity * price for row, price in prices.items())
    # The request does not ask for the seller's monthly services, whose cost stays.
    monthly = {line.position for line in state.offer.lines if line.is_monthly}
    asked += sum(cost.cost_net for cost in state.offer.costing.lines if cost.position in monthly)
    return Outcome(state.edited(project), Promise(cost=asked, part_costs=part_costs, last_day=last_day))


def load_quote(state, folder):
    (quote,) = read_quote(write_whole_quote(folder / "quote.csv", WHOLE_QUOTE[:1]))
    terms = state.project.offer
    if terms.margin_percent is None and terms.usual_margin_percent is None:
        quote = replace(quote, markup_percent=Decimal(10))
    blocks = propose_roles([quote], state.assessment.chosen, state.sizer.catalogue)
    return Outcome(state.edited(with_quote(state.project, blocks, state.sizer, DAY)), Promise(node_cost=quote.unit_net))


def confirm_servers(state, folder):
    keys = [line.key for line in state.offer.lines if line.is_whole_server and line.price_estimated]
    if not keys or not state.offer.draft:
        return None
    return Outcome(state.edited(confirm_server_prices(state.project, server_builds(state.rows), keys, DAY)), _NO_CHANGE)


def answer_question(state, folder, *, keeps_estimates):
    questions = price_questions(state.offer)
    waits_for_servers = "accessories" not in questions and any(
        line.price_estimated and line.is_whole_server for line in state.offer.lines
    )
    if not questions or waits_for_servers:
        return None
    for answer in questions.get("accessories", next(iter(questions.values()))).answers:
        if answer.keeps_estimates == keeps_estimates:
            project = confirm_prices(state.project, state.offer, DAY, keeps_estimates=keeps_estimates)
            return Outcome(state.edited(project), Promise(change_of_total=answer.difference_net))
    return None


def save_prices(state, folder):
    offer = state.offer
    catalogue = state.sizer.catalogue
    if not has_prices_to_keep(offer, catalogue):
        return None
    saved = replace(
        state,
        project=keeping_with_catalogue(state.project, offer.design),
        sizer=replace(state.sizer, catalogue=with_typed_fields(catalogue, offer, DAY, ENGLISH)),
        saved_prices=state.saved_prices + repr((typed_fields(offer, catalogue), typed_server_prices(offer, catalogue))),
    )
    return Outcome(saved, _NO_CHANGE)


def _with_catalogue(state, catalogue, change):
    return replace(
        state,
        project=keeping_with_catalogue(state.project, state.offer.design),
        sizer=replace(state.sizer, catalogue=catalogue),
        saved_prices=f"{state.saved_prices} {change}",
    )


def renew_subscriptions(state, folder, *, rise=0):
    """Renew Proxmox's list. The form proposes the same prices."""
    catalogue = state.sizer.catalogue
    amounts = {part.id: list_amount(part.price) + rise for part in listed_subscriptions(catalogue)}
    renewed = renew_subscription_prices(catalogue, amounts, DAY + timedelta(days=LIST_VALID_DAYS), DAY, ENGLISH)
    return Outcome(_with_catalogue(state, renewed, f"renewed by {rise}"), Promise() if rise else _NO_CHANGE)


def catalogue_from(path):
    """Return a catalogue that was started afresh with a price list."""
    catalogue, *_ = import_price_list(path, SIZER.catalogue, DAY, (), PriceMapping(markup_percent=15), accept=True)
    return catalogue.on_sale


def use_fresh_catalogue(state, folder):
    """Take a colleague's catalogue, for which the supplier has reworded every row of the same list."""
    if state.first_catalogue.indicative or state.saved_prices:
        return None
    path = write_distributor_list(folder / "reworded.csv", prefix="New: ")
    return Outcome(_with_catalogue(state, catalogue_from(path), "fresh"), _NO_CHANGE)


def add_drive(state, folder):
    design = state.assessment.chosen
    editor = HardwareEditor(state.project, design, PinScope.of(design, None), state.sizer, DAY)
    return Outcome(state.edited(editor.step("drives_per_node", 1).project))


def add_vms(state, folder):
    count = state.project.workload.groups[0].count + 6
    return Outcome(state.edited(with_answers(state.project, {"workload.groups.0.count": count})))


def choose_manufacturer(state, folder):
    change = manufacturer_change("Dell", state.assessment, state.sizer.catalogue)
    priced = pricer_of(state.project, state.assessment, state.sizer.size, DAY).price(change)
    return Outcome(state.edited(priced.project), Promise(change_of_total=priced.difference_net))


def toggled_services(project, design):
    """Return the tick beside the budget, at a day rate of 1,200."""
    days = estimate_service_days(project, design.configuration, bundled_rulebook())
    return service_choice(project, propose_services(project, days, Decimal(1200), ENGLISH).project, design, DAY)


def tick_services(state, folder):
    choice = toggled_services(state.project, state.assessment.chosen)
    change = -choice.net if choice.is_included else choice.net
    return Outcome(state.edited(choice.toggled), Promise(change_of_total=change))


def choose_subscription(product, state, folder):
    priced = price_subscription(product, "premium", pricer_of(state.project, state.assessment, state.sizer.size, DAY))
    return Outcome(state.edited(priced.project), Promise(change_of_total=priced.difference_net))


def send(state, folder):
    """Send the offer in spite of open blockers, as ``Deal.send`` does."""
    if not state.offer.draft:
        return None
    project = freeze_revision(state.project, replace(state.offer, sendable=True), ENGLISH)
    return Outcome(replace(state, project=project), _NO_CHANGE)


ACTIONS = {
    "cost": partial(enter_in_node, "purchase_net", TYPED["cost"]),
    "price": partial(enter_in_node, "unit_net", TYPED["price"]),
    "row margin": partial(enter_in_node, "margin_percent", TYPED["row margin"]),
    "row discount": partial(enter_in_node, "selling_discount_percent", TYPED["row discount"]),
    "drive cost": enter_drive_cost,
    "margin": enter_margin,
    "request by part": partial(load_request, by_server=False),
    "request by server": partial(load_request, by_server=True),
    "quote": load_quote,
    "confirm servers": confirm_servers,
    "keep estimate": partial(answer_question, keeps_estimates=True),
    "all included": partial(answer_question, keeps_estimates=False),
    "save prices": save_prices,
    "renew subscriptions": renew_subscriptions,
    "raise subscriptions": partial(renew_subscriptions, rise=30),
    "fresh catalogue": use_fresh_catalogue,
    "add drive": add_drive,
    "add VMs": add_vms,
    "manufacturer": choose_manufacturer,
    "services": tick_services,
    "node subscription": partial(choose_subscription, "pve"),
    "backup subscription": partial(choose_subscription, "pbs"),
    "send": send,
}
