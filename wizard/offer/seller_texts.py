"""The seller's introduction and a revision's reason: what they were written for, and whether they still apply."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from wizard.model.inputs.seller_text import SellerText
from wizard.model.labels.names import join_with_and
from wizard.model.sales.offer import Offer, Remark
from wizard.model.values.text import Text

_CHANGES: Final = {
    "solution": Text("a different solution"),
    "models": Text("a different server model"),
    "services": Text("other services"),
    "capacity": Text("a different capacity"),
    "node": Text("other consequences of a node failure"),
    "site": Text("another protection against the loss of a site"),
    "existing": Text("other facts on the existing equipment"),
    "total": Text("a new total"),
}


def introduction_for(offer: Offer, text: str) -> SellerText:
    """Return an introduction that is written for an offer as it is now."""
    # This loads the chapters, which an offer with the standard text does not need.
    from wizard.documents.offer.summary.introduction_basis import introduction_basis

    return SellerText(text=text, language=offer.project.customer.language, written_for=introduction_basis(offer, text))


def _as_written_now(offer: Offer, own: SellerText) -> SellerText:
    """Return an introduction with the offer's present facts, in the form in which its own were stored."""
    from wizard.documents.offer.summary.earlier_introductions import earlier_basis
    from wizard.documents.offer.summary.introduction_basis import FORMAT_KEY

    if FORMAT_KEY in own.written_for:
        return introduction_for(offer, own.text)
    basis = earlier_basis(offer, own.text)
    return SellerText(text=own.text, language=offer.project.customer.language, written_for=basis)


def reason_for(offer: Offer, text: str) -> SellerText:
    """Return a reason that lapses with the offer's revision."""
    return SellerText(text=text, language=offer.project.customer.language, written_for={"revision": offer.revision})


def current_reason(offer: Offer, reason: SellerText | None) -> SellerText | None:
    """Return a reason if the seller gave it for this revision, and in the offer's language."""
    return reason if reason is not None and reason == reason_for(offer, reason.text) else None


def has_introduction(offer: Offer) -> bool:
    """Return whether an offer's first page has an introduction that the seller can edit."""
    return offer.mode != "tender" and not (offer.self_assessment or offer.check_only or offer.is_renewal_only)


def describe_outdated_introduction(offer: Offer) -> Text | None:
    """Say what has changed since the seller wrote the introduction; None if nothing has, or it is the standard one."""
    own = offer.project.offer.introduction
    if own is None or not offer.draft or not has_introduction(offer):
        return None
    now = _as_written_now(offer, own)
    if own.is_current(now.language, now.written_for):
        return None
    text = Text(
        "The offer has changed since you wrote your introduction: it now has {changes}. Until you edit or confirm "
        "your text, the documents show the standard one."
    )
    return text.filled(changes=join_with_and(list(_changes(own, now)) or [_CHANGES["solution"]]))


def _changes(own: SellerText, now: SellerText) -> Iterator[Text]:
    was = own.written_for
    if own.language != now.language:
        yield Text("another language")
    if was.get("count", "").isdecimal() and was["count"] != now.written_for["count"]:
        yield Text("{now:VM|VMs} instead of {was}", now=int(now.written_for["count"]), was=was["count"])
    elif was.get("vms") != now.written_for.get("vms"):
        yield Text("other VMs")
    yield from (change for key, change in _CHANGES.items() if was.get(key) != now.written_for.get(key))


def with_seller_texts(offer: Offer) -> tuple[Offer, tuple[Remark, ...]]:
    """Return an offer with the seller's texts that still apply, and a blocker if the introduction does not."""
    own = offer.project.offer.introduction
    reason = current_reason(offer, offer.project.offer.revision_reason)
    outdated = describe_outdated_introduction(offer)
    introduction = own.text if own is not None and outdated is None else ""
    offer = replace(offer, introduction=introduction, revision_reason="" if reason is None else reason.text)
    return offer, () if outdated is None else (Remark("blocker", outdated, subject="texts"),)
