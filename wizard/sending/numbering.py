"""The number under which an offer is sent."""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.offer_number import number_stem
from wizard.persistence.offer_numbers import find_register, taken_number


def number_to_send(project: Project, offer: Offer, path: Path) -> AbstractContextManager[str]:
    """Return the number for the project that is saved at ``path``. A running one is given back if sending fails.

    Raises
    ------
    InputFault
        If numbers are running, and the typed one is taken or differs from the one that was sent.
    SaveFault
        If the folder of the numbers cannot be written.
    """
    typed = (project.offer.number or "").strip()
    register = find_register(path.resolve().parent)
    if register is None:
        return nullcontext(project.offer.number or offer.number)
    if not project.revisions:
        return taken_number(register, number_stem(offer.particulars, offer.date), typed, path)
    sent = project.revisions[-1]
    if typed not in ("", sent.number.strip()):
        text = Text("offer.number: revision {label} was sent as {number}, and later revisions keep that number")
        raise InputFault(text.filled(label=sent.label, number=sent.number))
    return nullcontext(sent.number)
