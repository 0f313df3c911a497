"""Names for delivered files: short, in the offer's language, and valid on every file system."""

from __future__ import annotations

import re
import unicodedata
from typing import TYPE_CHECKING

from wizard.documents.offer.editions import FILE_WORDS, OFFERS, Edition
from wizard.model.text import ENGLISH, Language, Text

if TYPE_CHECKING:
    from wizard.model.offer import Offer

LONGEST = 100
"""The length that portals accept, including the extension; a character takes one to four bytes."""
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

    The internal view is marked in the name, so that it is not sent by mistake. A ``sent`` file includes its revision,
    ``AN-2026-001_RevA_Musterwerk_offer.pdf``, so no later file has the same name. ``partner_workbook`` marks the
    partner's own workbook, and ``layout`` names the column layout of a CSV file.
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
    # A self-assessment is not an offer, so it has no offer number.
    number = "" if edition == "self-assessment" else plain_name(offer.number, _NUMBER) or "AN"
    head = "_".join(part for part in (number, f"Rev{offer.revision}" if sent else "") if part)
    customer = plain_name(offer.project.customer.name, LONGEST - len(f"{head}_{end}_".encode()))
    return "_".join(part for part in (head, customer, end) if part)


def handover_folder_name(offer: Offer, language: Language) -> str:
    """Return the name of an offer's hand-over folder, such as ``AN-2026-001_Musterwerk_Hand-over``."""
    parts = (offer.number, offer.project.customer.name, Text("Hand-over").render(language))
    return "_".join(filter(None, (plain_name(part, _NUMBER) for part in parts)))


def plain_name(text: str, length: int) -> str:
    """Reduce ``text`` to letters and digits of any script and hyphens, in at most ``length`` bytes.

    Latin letters are transliterated to ASCII, which every keyboard has; other scripts are kept.
    """
    letters = map(_letter, unicodedata.normalize("NFC", text[:1000]).translate(_GERMAN))
    joined = re.sub(r"-+", "-", "".join(letters)).strip("-")
    return joined.encode()[:length].decode(errors="ignore").strip("-")


def _letter(letter: str) -> str:
    """Map a character to its file name form, replacing any that a shell or file system treats specially."""
    latin = unicodedata.normalize("NFKD", letter).encode("ascii", "ignore").decode()
    if latin.isalnum():
        return latin
    kind = unicodedata.category(letter)
    # Keep symbols too: some names contain no letters.
    return letter if kind[0] in "LNM" or (kind == "So" and letter > "\u2000") else "-"


def ascii_name(text: str, length: int) -> str:
    """Reduce ``text`` to ASCII letters, digits and hyphens, as upload portals require."""
    plain = unicodedata.normalize("NFKD", text[:1000].translate(_GERMAN)).encode("ascii", "ignore").decode()
    return re.sub(r"[^A-Za-z0-9]+", "-", plain)[:length].strip("-")
