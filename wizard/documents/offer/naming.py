"""Document names and titles, and the status stamp printed on every page."""

from __future__ import annotations

from wizard.documents.blocks import cut
from wizard.documents.offer.editions import EDITIONS
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.names import OFFER_MODES, SOLUTIONS
from wizard.model.text import Text

_CHECK = Text("Server check")


def number_words(source: Source) -> str:
    """Return the offer number with its revision."""
    return f"{cut(source.offer.number, 60)} Rev. {source.offer.revision}"


def contact_words(source: Source) -> str:
    """Return the name and contact details of the vendor's contact person."""
    return " · ".join(cut(part, NAME) for part in source.offer.contact.said)


def document_words(source: Source) -> str:
    """Return the document's name by type; a budget indication is never called an offer."""
    say, number = source.voice.say, number_words(source)
    if source.edition == "self-assessment":
        # A self-assessment is not an offer, so it has no offer number.
        return say(EDITIONS[source.edition])
    if source.edition == "annex":
        return f"{say(EDITIONS[source.edition])} {number}"
    if source.offer.check_only:
        return f"{say(_CHECK)} {number}"
    match source.offer.mode:
        case "indication":
            return say(Text("Budgetary quote {number}", number=number))
        case "tender":
            return say(Text("Bid {number}", number=number))
    return say(Text("Offer {number}", number=number))


def usual_title(source: Source) -> Text:
    """Return the title for a project that has none."""
    if source.offer.extension is not None:
        return Text("Your existing servers") if source.offer.check_only else SOLUTIONS[source.offer.topology]
    if source.edition == "self-assessment":
        return Text("Initial estimate of your server requirements")
    return Text("Infrastructure offer")


def eyebrow(source: Source) -> str:
    """Return the document type shown above the title."""
    say = source.voice.say
    if source.internal:
        return say(Text("Internal copy: do not distribute"))
    if source.self_assessed:
        return say(Text("Self-assessment, non-binding"))
    if source.edition == "annex":
        return say(EDITIONS["annex"])
    return say(_CHECK) if source.offer.check_only else source.voice.name(OFFER_MODES, source.offer.mode)


def stamp(source: Source) -> str:
    """Return the stamp for every page that marks a document as non-binding, internal or a draft."""
    offer, say = source.offer, source.voice.say
    if source.internal:
        return say(Text("Internal copy: do not distribute"))
    if source.self_assessed:
        return say(Text("Self-assessment, non-binding"))
    if source.edition == "annex" or offer.check_only:
        return ""
    if offer.mode == "indication":
        return say(Text("Budgetary quote, non-binding"))
    return "" if offer.sendable else say(Text("Draft, do not send"))
