"""Enter, confirm or remove the price of a whole server."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from wizard.model.inputs.offer_terms import OfferTerms, ServerPrice
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.priced_servers import (
    PricedServer,
    ServerBuild,
    applicable_margin,
    cost_fields,
    find_builds,
    may_have_server_prices,
    price_servers,
    server_selling_price,
)
from wizard.model.sales.selling_price import NO_EDIT, line_edits
from wizard.model.sales.server_shares import without_shares
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import replace_offer_lists, validate_terms

SERVER_AMOUNTS = ("unit_net", "purchase_net")


def has_example_prices(assessment: Assessment, terms: OfferTerms) -> bool:
    """Return whether hardware of the offered design has an example price, and not a typed, quoted or confirmed one."""
    bill = assessment.chosen.bill if assessment.chosen else ()
    edits = line_edits(bill, terms)
    entered = {key for key, edit in edits.items() if edit.has_price}
    if may_have_server_prices(bill, terms):
        for server in price_servers(find_builds(bill, terms), terms):
            entered.update(server.build.lines)
    for key, line in zip(line_keys(bill), bill, strict=True):
        is_example = assessment.catalogue_indicative or line.price_indicative
        is_confirmed = edits.get(key, NO_EDIT).confirms(line.usual_net)
        if is_example and line.net and line.group != "subscriptions" and key not in entered and not is_confirmed:
            return True
    return False


def priced_server(project: Project, build: ServerBuild, builds: Sequence[ServerBuild]) -> PricedServer | None:
    """Return the price of one of an offer's builds, if it is sold at one."""
    servers = price_servers(builds, project.offer)
    return next((server for server in servers if server.build.key == build.key), None)


def enter_server_value(
    project: Project, build: ServerBuild, builds: Sequence[ServerBuild], field: str, value: Decimal | None, on: date
) -> Project:
    """Set the price, cost, margin or discount of a server and of all equal ones; None removes the value.

    Raises
    ------
    InputFault
        If the value is invalid.
    """
    if field in SERVER_AMOUNTS and value is not None and value < 0:
        raise InputFault(Text("The price of a server cannot be negative."))
    project = without_shares(project, builds)
    builds = [other.without_shares() for other in builds]
    server = priced_server(project, build, builds)
    old = None if server is None else server.source
    if old is None:
        row = build.edits[build.key]
        margin = row.margin_percent if row.for_whole_server or len(build.contents) == 1 else None
        fields = dict(build.new_price(selling_discount_percent=row.selling_discount_percent, margin_percent=margin))
    else:
        fields = dict(old)
    sets_margin = field == "margin_percent" and value is not None
    if sets_margin and (server is None or server.cost.net is None):
        raise InputFault(Text("Enter the cost first: a margin is added to it."))
    takes_cost_of_parts = sets_margin and fields["purchase_net"] is None
    if takes_cost_of_parts or (field in SERVER_AMOUNTS and value is not None):
        if server is not None and (takes_cost_of_parts or server.origin == "changed"):
            # The amounts for the old contents must not pass as typed for the new ones.
            is_typed = fields["unit_net"] is not None and fields["confirmed_margin_percent"] is None
            fields |= {"unit_net": server.price.unit_net if is_typed else None, **cost_fields(server.cost)}
            fields["moved"] = is_typed
        equal_builds = [other for other in builds if other.heading == build.heading and other.counts == build.counts]
        fields |= {"contents": build.contents, "rows": len(equal_builds)}
        # A new selling price must not make an old cost look new. That of a saved price is confirmed with it.
        has_dated_cost = old in project.offer.server_prices and None not in (
            fields["purchase_net"],
            fields["price_date"],
        )
        if field != "unit_net" or not has_dated_cost:
            fields["price_date"] = on
    if sets_margin:
        fields |= {"unit_net": None, "markup_percent": None}
    if sets_margin or field == "unit_net":
        fields["moved"] = False
    if field == "purchase_net":
        fields["known_cost_net"] = None
    if fields["confirmed_margin_percent"] is not None and field != "selling_discount_percent":
        fields |= {"unit_net": None, "confirmed_margin_percent": None}
    fields[field] = value
    new = validate_terms(ServerPrice, fields, "offer.server_prices")
    return _replacing(project, old, new, builds)


def _replacing(project: Project, old: ServerPrice | None, new: ServerPrice, builds: Sequence[ServerBuild]) -> Project:
    """Store a price in place of another. That one stays for the servers that still have its contents."""
    models = {build.contents[0].part for build in builds}
    prices = []
    for price in project.offer.server_prices:
        # The price of an earlier model stays, but no row waits for it any longer.
        is_replaced = price.group == new.group and price.model not in models
        if price != old:
            prices.append(price.model_copy(update={"rows": 0}) if is_replaced else price)
    if old is not None and old.counts != new.counts:
        still_priced = [build for build in builds if build.is_priced_by(old)]
        if still_priced:
            prices.append(old.model_copy(update={"rows": len(still_priced)}))
    if new.unit_net is not None or new.purchase_net is not None:
        prices.append(new)
    return replace_offer_lists(project, server_prices=tuple(prices))


def confirm_server_prices(project: Project, builds: Sequence[ServerBuild], keys: Sequence[str], on: date) -> Project:
    """Make the shown prices of the servers with these keys the vendor's own."""
    for server in price_servers(builds, project.offer):
        if server.build.key in keys:
            shown = server_selling_price(server.price, project.offer).listed_net
            project = enter_server_value(project, server.build, builds, "unit_net", shown, on)
            project = _still_following_margin(project, server)
    return project


def _still_following_margin(project: Project, server: PricedServer) -> Project:
    """Let a confirmed price follow the margin if it came from it. Its amount holds to the cent until that changes."""
    source = server.source
    if source.unit_net is not None and source.confirmed_margin_percent is None:
        return project
    margin = {"confirmed_margin_percent": applicable_margin(source, project.offer)}
    prices = []
    for price in project.offer.server_prices:
        prices.append(price.model_copy(update=margin) if server.build.is_priced_by(price) else price)
    return replace_offer_lists(project, server_prices=tuple(prices))
