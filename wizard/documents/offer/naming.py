"""What a document is called, and what stands on every page about what it binds to."""

from __future__ import annotations

from wizard.documents.blocks import cut
from wizard.documents.offer.editions import EDITIONS
from wizard.documents.offer.source import Source
from wizard.documents.words import NAME
from wizard.model.names import OFFER_MODES, SOLUTIONS
from wizard.model.text import Text

_CHECK = Text("Server check")


def number_words(source: Source) -> str:
    """Write the offer's number with its revision."""
    return f"{cut(source.offer.number, 60)} Rev. {source.offer.revision}"


def contact_words(source: Source) -> str:
    """Name whom the customer asks at the vendor's, and how."""
    return " · ".join(cut(part, NAME) for part in source.offer.contact.said)


def document_words(source: Source) -> str:
    """Name the document by what it is: an indication is never called an offer."""
    say, number = source.voice.say, number_words(source)
    if source.edition == "self-assessment":
        # Nobody has offered anything: the number is that of an offer.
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
    """Return the title where the project has none."""
    if source.offer.extension is not None:
        return Text("Your existing servers") if source.offer.check_only else SOLUTIONS[source.offer.topology]
    if source.edition == "self-assessment":
        return Text("Initial estimate of your server requirements")
    return Text("Infrastructure offer")


def eyebrow(source: Source) -> str:
    """Name the kind of the document above its title."""
    say = source.voice.say
    if source.internal:
        return say(Text("Internal copy: do not distribute"))
    if source.self_assessed:
        return say(Text("Self-assessment, non-binding"))
    if source.edition == "annex":
        return say(EDITIONS["annex"])
    return say(_CHECK) if source.offer.check_only else source.voice.name(OFFER_MODES, source.offer.mode)


def stamp(source: Source) -> str:
    """Return what stands on every page: what the document does not promise, and whether it may go out."""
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
