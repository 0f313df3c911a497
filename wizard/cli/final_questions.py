"""Ask what the window asks before it finalises an offer or a bid, and take the answers of ``--accept``."""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from typing import Final

from wizard.choices.design.price_gaps import undecided_price_gap
from wizard.choices.edits import EditContext, ShownProject, complete_edit
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language, Text
from wizard.offer.checks.open_points import (
    OpenPoint,
    Question,
    cheaper_parts_point,
    open_points,
    with_link_upgrade_accepted,
    with_servers_confirmed,
)
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.items.list_prices import keep_typed_prices
from wizard.offer.items.subscription_list import UPDATE_PROXMOX_PRICES, subscription_warnings

_HINTS: Final[dict[Question, Text]] = {
    "prices": Text("If these prices hold, add --accept prices."),
    "link": Text("If the link will be upgraded, add --accept link. Otherwise, change the backup."),
    "servers": Text("If your supplier has confirmed this hardware, add --accept servers."),
    "own-parts": Text("To keep this design, add --accept own-parts. Otherwise, import prices for these parts."),
}


def with_accepted(
    project: Project, offer: Offer, sizer: Sizer, options: argparse.Namespace, language: Language
) -> Project:
    """Return the project with the answers of ``--accept`` for its internal offer. They change no amount."""
    if not offer.draft:
        return project
    answered = project
    if "prices" in options.accept:
        answered = keep_typed_prices(answered, offer, options.on)
        if price_questions(offer):
            answered = confirm_prices(answered, offer, options.on, keeps_estimates=True)
    if "link" in options.accept:
        answered = with_link_upgrade_accepted(answered, offer, language)
    if "servers" in options.accept:
        answered = with_servers_confirmed(answered, offer, language)
    if "own-parts" in options.accept and (
        gap := undecided_price_gap(project, offer.assessment, sizer.size, options.on)
    ):
        answered = gap.declined_in(answered)
    context = EditContext(sizer.size, options.on, sizer.catalogue.currency, language)
    shown = ShownProject(project, offer.assessment)
    return complete_edit(project, answered, context, shown, shown)


def describe_open_questions(project: Project, offer: Offer, size: SizeFunction) -> Iterator[Text]:
    """Yield each open question on an internal offer, followed by the flag or the command that answers it."""
    asked: dict[Question, list[Text]] = {}
    for point in _open_points(project, offer, size):
        if point.action == UPDATE_PROXMOX_PRICES:
            yield from point.reasons
            yield from subscription_warnings(offer)
            yield Text("If they still hold, run: rackwright prices --confirm-subscriptions --out FILE --use")
        if point.question is not None:
            asked.setdefault(point.question, []).extend(point.remarks)
    for question, remarks in asked.items():
        yield from remarks
        yield _HINTS[question]


def _open_points(project: Project, offer: Offer, size: SizeFunction) -> Iterator[OpenPoint]:
    yield from open_points(offer)
    if offer.draft and (gap := undecided_price_gap(project, offer.assessment, size, offer.date)) is not None:
        yield cheaper_parts_point(gap.text)
