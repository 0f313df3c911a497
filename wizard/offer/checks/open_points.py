"""What keeps an offer from being finalised, in the window and in the terminal. No text names a cost.

The window shows each point in the row in which it is settled.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final, Literal, NamedTuple, get_args

from wizard.documents.offer.editions import DocumentKind
from wizard.model.inputs.project import Project
from wizard.model.results.findings import CORRECTED_SERVERS_KEY, Finding
from wizard.model.sales.offer import Offer, Remark, RemarkKind, RemarkSubject
from wizard.model.values.text import Language, Text
from wizard.offer.checks.accepted_warnings import accept_warning, unaccepted_findings
from wizard.offer.checks.bid_terms import check_binding_date
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.items.subscription_list import UPDATE_PROXMOX_PRICES

PointSubject = Literal[
    "customer",
    "tax",
    "seller",
    "prices",
    "accessories",
    "subscriptions",
    "warranty",
    "terms",
    "design",
    "inputs",
    "tender",
    "upgrades",
    "day-rate",
    "texts",
    "files",
]
"""In the order of the rows. Some share a row."""
Question = Literal["prices", "link", "servers", "own-parts"]
"""What the seller can settle by saying that the offer is right as it is."""
CHECK_PRICES: Final = Text("Check the prices")
COMPLETE_ITEMS: Final = Text("Complete the items")
_CONFIRMATIONS: Final[dict[PointSubject, Text]] = {
    "prices": Text("Confirm the prices"),
    "accessories": Text("Confirm what the prices include"),
    "subscriptions": Text("Confirm the list prices"),
    "day-rate": Text("Confirm the day rate"),
}
_ACTIONS: Final[dict[RemarkSubject, tuple[PointSubject, Text]]] = {
    "design": ("design", Text("Fix the design")),
    "seller": ("seller", Text("Enter your company")),
    "texts": ("texts", Text("Check your introduction")),
    "terms": ("terms", Text("Check the terms")),
    "warranty": ("warranty", Text("Enter the warranty")),
    "prices": ("prices", COMPLETE_ITEMS),
    "subscriptions": ("subscriptions", COMPLETE_ITEMS),
    "tax": ("tax", Text("Choose the tax")),
    "upgrades": ("upgrades", Text("Reprice an option")),
    "other": ("inputs", Text("Check the requirements")),
}
_SLOW_LINK_KEYS: Final = ("offsite.link_share/too-slow", "backup.target/slow-line")
_IN_OWN_ROW: Final[tuple[RemarkSubject, ...]] = ("subscriptions", "day-rate", "tax")
_SHOWN_AS_FIELD: Final[tuple[RemarkKind, ...]] = ("vendor-missing", "warranty-missing", "tax-question")


class OpenPoint(NamedTuple):
    """Something to do before finalising."""

    subject: PointSubject
    action: Text
    reasons: tuple[Text, ...] = ()
    """Empty if the row's own field or question says it all."""
    question: Question | None = None
    remarks: tuple[Text, ...] = ()
    """What the question is about, without the window's advice."""


def cheaper_parts_point(gap: Text) -> OpenPoint:
    """Return the point for a large saving with parts that the seller's price list lacks."""
    return OpenPoint("prices", Text("Decide on cheaper parts"), question="own-parts", remarks=(gap,))


def is_about_costs(remark: Remark) -> bool:
    """Return whether a customer must not see a remark."""
    return remark.subject in ("costs", "margin")


def is_cost_blocker(remark: Remark) -> bool:
    """Return whether such a remark blocks."""
    return remark.level == "blocker" and is_about_costs(remark)


def open_points(offer: Offer) -> Iterator[OpenPoint]:
    """Yield the open points of a draft, in either view."""
    if not offer.draft:
        return
    if not offer.project.customer.name.strip():
        yield OpenPoint("customer", Text("Enter the customer"))
    for reason in check_binding_date(offer):
        yield OpenPoint("terms", Text("Enter the binding date"), (reason,))
    blockers = [remark for remark in offer.remarks if remark.level == "blocker"]
    for subject, (row, action) in _ACTIONS.items():
        if remarks := blockers_about(subject, offer):
            worded = (remark for remark in remarks if remark.kind not in _SHOWN_AS_FIELD)
            yield OpenPoint(row, action, group_remarks_by_reason(worded))
    if (misfit := unconfirmed_servers(offer)) is not None:
        question = Text("Has your supplier confirmed this hardware? If not, change it on Design.")
        yield OpenPoint("design", Text("Confirm the server"), (misfit.text, question), "servers", (misfit.text,))
    if slow_links := tuple(warning.text for warning in slow_link_warnings(offer)):
        question = Text("Will the link be upgraded? If not, change the backup on Availability.")
        yield OpenPoint("design", Text("Decide on the slow link"), (*slow_links, question), "link", slow_links)
    if any(map(is_cost_blocker, blockers)):
        yield OpenPoint("prices", CHECK_PRICES)
    if ended := tuple(remark.text for remark in offer.remarks if remark.kind == "ended-list-price"):
        yield OpenPoint("subscriptions", UPDATE_PROXMOX_PRICES, ended)
    doubts = [remark for remark in offer.remarks if remark.kind in ("doubtful-price", "moved-list-price")]
    unconfirmed = [remark for remark in (*blockers, *doubts) if remark.asks_confirmation]
    for row, action in _CONFIRMATIONS.items():
        if texts := group_remarks_by_reason(remark for remark in unconfirmed if _confirming_row(remark) == row):
            yield OpenPoint(row, action, question="prices", remarks=texts)


def blockers_about(subject: RemarkSubject, offer: Offer) -> list[Remark]:
    """Return the blockers that no confirmation settles. A subscription's price counts among the subscriptions."""
    subscriptions = {line.key for line in offer.lines if line.group == "subscriptions"}
    found = []
    for remark in offer.remarks:
        if remark.level != "blocker" or remark.asks_confirmation or remark.kind == "ended-list-price":
            continue
        is_subscription_price = remark.subject == "prices" and remark.key in subscriptions
        if subject == ("subscriptions" if is_subscription_price else remark.subject):
            found.append(remark)
    return found


def _confirming_row(remark: Remark) -> PointSubject:
    if remark.kind in ("unconfirmed-scope", "unconfirmed-estimate"):
        return "accessories"
    if remark.kind == "unconfirmed-list-price":
        return "subscriptions"
    return "day-rate" if remark.subject == "day-rate" else "prices"


def unconfirmed_servers(offer: Offer) -> Finding | None:
    """Return the warning on hardware that corrected server data rules out, until the seller has answered it."""
    findings = unaccepted_findings(offer.project.offer, offer.sized.findings)
    return next((finding for finding in findings if finding.key == CORRECTED_SERVERS_KEY), None)


def with_servers_confirmed(project: Project, offer: Offer, language: Language) -> Project:
    """Return the project with that warning accepted, because the supplier has confirmed the hardware."""
    misfit = unconfirmed_servers(offer)
    if misfit is None:
        return project
    return accept_warning(project, misfit, Text("Confirmed by the supplier.").render(language))


def slow_link_warnings(offer: Offer) -> list[Finding]:
    """Return the warnings that a link is too slow for the offered backup or its copy, until the seller has answered."""
    causes = [cause for finding in offer.sized.findings for cause in finding.causes if cause.key in _SLOW_LINK_KEYS]
    return unaccepted_findings(offer.project.offer, causes)


def with_link_upgrade_accepted(project: Project, offer: Offer, language: Language) -> Project:
    """Return the project with the warnings on a slow link accepted, because the customer will upgrade it."""
    reason = Text("The link will be upgraded before the backups start.").render(language)
    for warning in slow_link_warnings(offer):
        project = accept_warning(project, warning, reason)
    return project


def in_row_order(points: Iterable[OpenPoint]) -> tuple[OpenPoint, ...]:
    """Sort points from the top row down."""
    return tuple(sorted(points, key=lambda point: get_args(PointSubject).index(point.subject)))


def advice_notes(customer_offer: Offer) -> tuple[Text, ...]:
    """Return what the seller should know, although it blocks nothing and has no row of its own."""
    remarks = [
        remark
        for remark in customer_offer.remarks
        if remark.level == "note" and not remark.asks_confirmation and not _has_own_row(remark)
    ]
    notes = list(group_remarks_by_reason(remarks))
    notes += (finding.text for finding in customer_offer.sized.findings if finding.role == "check")
    return tuple(notes)


def _has_own_row(remark: Remark) -> bool:
    return remark.subject in _IN_OWN_ROW or remark.kind == "moved-list-price"


def usual_document(offer: Offer | None) -> DocumentKind:
    """Return the document that Next leads to: the offer for a seller, and the bill for anybody else."""
    if offer is None:
        return "bill"
    has_own_price = any(
        line.quoted and not line.is_estimate and not offer.has_example_price(line) for line in offer.lines
    )
    terms = offer.project.offer
    has_cost = any(edit.has_price for edit in terms.edits)
    is_selling = bool(offer.vendor.strip()) or has_own_price or has_cost or offer.mode != "indication"
    return "offer" if is_selling or offer.check_only or offer.is_renewal_only else "bill"
