"""The places for the backups in a self-assessment, where the budget decides the servers anew after each answer."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from wizard.flow.configurator.keeping import is_fixed_or_priced
from wizard.flow.project.stored_hardware import without_stored_hardware
from wizard.flow.scenarios.backup_choices import BackupPurchase, has_place, price_place
from wizard.flow.scenarios.failure_levels import LEVEL_TITLES, achieved_failure_level
from wizard.flow.scenarios.purchases import keeps_nodes
from wizard.flow.self_assessment.trade_offs import support_rank
from wizard.model.inputs.answers import with_answers
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text


def price_place_with_servers(place: BackupPurchase, pricer: ChangePricer) -> PricedChange | None:
    """Price a place with the servers that the answers then give. Its details say how those differ.

    Hardware that a partner has fixed or priced stays, and so does the extension of existing servers.
    """
    project = pricer.project
    before = pricer.assessment.chosen
    answers = place.answers(project, before)
    if before is None or answers is None:
        return None
    if is_fixed_or_priced(project) or before.keeps_servers:
        priced = price_place(place, pricer)
        return None if priced is None else replace(priced, details=None)
    asked = with_answers(without_stored_hardware(project), answers).with_concessions(None)
    priced = pricer.price(Change.to(asked, place.key, place.title))
    if priced.design is None or not has_place(priced, place):
        return None
    changes = list(_describe_other_servers(before, priced.design))
    return replace(priced, details=join_texts(changes, " ")) if changes else priced


def _describe_other_servers(before: Design, after: Design) -> Iterator[Text]:
    if not (keeps_nodes(before, after) and keeps_nodes(after, before)):
        if _servers_net(after) > _servers_net(before):
            yield Text("The price includes better equipped servers.")
        else:
            yield Text("The price includes simpler servers.")
    if support_rank(after) < support_rank(before):
        yield Text("Support is then slower.")
    elif support_rank(after) > support_rank(before):
        yield Text("Support is then faster.")
    if after.has_nodes and achieved_failure_level(after) != achieved_failure_level(before):
        yield Text("The protection is then “{title}”.", title=LEVEL_TITLES[achieved_failure_level(after)])


def _servers_net(design: Design) -> Decimal:
    return sum((line.net for line in design.bill if line.group == "nodes"), Decimal(0))
