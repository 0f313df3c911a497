"""Names of the files that are handed over: short, in the language of the offer, and valid on every file system."""

from __future__ import annotations

import re
import unicodedata
from typing import TYPE_CHECKING

from wizard.documents.offer.editions import FILE_WORDS, OFFERS, Edition
from wizard.model.text import ENGLISH, Language, Text

if TYPE_CHECKING:
    from wizard.model.offer import Offer

LONGEST = 100
"""Length that portals accept, with the extension, in bytes: a letter takes one to four."""
_NUMBER = 40
_GERMAN = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "Ä": "Ae", "Ö": "Oe", "Ü": "Ue", "ß": "ss"})


def file_name(
    offer: Offer,
    extension: str,
    edition: Edition = "short",
    language: Language = ENGLISH,
    *,
    sent: bool = False,
    own: bool = False,
    layout: str = "",
) -> str:
    """Return the name of one file of an offer, such as ``AN-2026-001_Musterwerk_offer.pdf``.

    The internal view says so in its name, so that nobody sends it by mistake. One that is ``sent`` names its revision,
    ``AN-2026-001_RevA_Musterwerk_offer.pdf``: no later file has its name. ``own`` is the partner's own workbook,
    ``layout`` names the columns of a CSV file.
    """
    words = [] if edition == "short" else [FILE_WORDS[edition]]
    if offer.view == "internal":
        words.append(Text("internal"))
    elif offer.check_only and edition in OFFERS:
        words.insert(0, Text("server-check"))
    elif edition in OFFERS:
        words.insert(0, Text("offer"))
    if own:
        words.append(Text("own"))
    if layout:
        words.append(Text("{name}", name=ascii_name(layout, 16) or "erp"))
    end = f"{'-'.join(ascii_name(word.render(language), 30) for word in words)}.{extension}"
    # Who sizes himself was offered nothing: the number is that of an offer.
    number = "" if edition == "self-assessment" else plain_name(offer.number, _NUMBER) or "AN"
    head = "_".join(part for part in (number, f"Rev{offer.revision}" if sent else "") if part)
    customer = plain_name(offer.project.customer.name, LONGEST - len(f"{head}_{end}_".encode()))
    return "_".join(part for part in (head, customer, end) if part)


def handover_folder_name(offer: Offer, language: Language) -> str:
    """Return the name of an offer's hand-over folder, such as ``AN-2026-001_Musterwerk_Hand-over``."""
    parts = (offer.number, offer.project.customer.name, Text("Hand-over").render(language))
    return "_".join(filter(None, (plain_name(part, _NUMBER) for part in parts)))


def plain_name(text: str, length: int) -> str:
    """Return ``text`` in letters and digits of any script and hyphens, in no more than ``length`` bytes.

    Latin letters become those of ASCII, which every keyboard has; a name in another script stays what it is.
    """
    letters = map(_letter, unicodedata.normalize("NFC", text[:1000]).translate(_GERMAN))
    joined = re.sub(r"-+", "-", "".join(letters)).strip("-")
    return joined.encode()[:length].decode(errors="ignore").strip("-")


def _letter(letter: str) -> str:
    """Return what a file name has of a letter: nothing that a shell or a file system would read as its own."""
    latin = unicodedata.normalize("NFKD", letter).encode("ascii", "ignore").decode()
    if latin.isalnum():
        return latin
    kind = unicodedata.category(letter)
    # Pictures too: there are names without any letter.
    return letter if kind[0] in "LNM" or (kind == "So" and letter > "\u2000") else "-"


def ascii_name(text: str, length: int) -> str:
    """Return ``text`` in ASCII letters, digits and hyphens, as upload portals demand."""
    plain = unicodedata.normalize("NFKD", text[:1000].translate(_GERMAN)).encode("ascii", "ignore").decode()
    return re.sub(r"[^A-Za-z0-9]+", "-", plain)[:length].strip("-")
