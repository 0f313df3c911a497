"""An offer that goes out: its files and the project that records it, both or none."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

from wizard.flow.offer.customer_view import customer_project
from wizard.flow.ordering import Order
from wizard.flow.project.answers import changed
from wizard.flow.quoting import order_contents
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.text import Language
from wizard.persistence.sent_files import write_sent
from wizard.process import Run, here


def send_order(
    frozen: Project,
    offer: Offer,
    path: Path,
    directory: Path,
    language: Language,
    order: Order,
    progress: Callable[[int], None] | None = None,
    instead_of: str | None = None,
    run: Run = here,
) -> tuple[Project, tuple[Path, ...]]:
    """Write what is ordered of an offer, and the project with the revision that it is now.

    Parameters
    ----------
    frozen
        The project with the new revision, of :func:`wizard.flow.export.revisions.send`.
    offer
        The customer's offer.
    path
        File of the project.
    directory
        Where the files are wanted.
    language, order, progress
        As for :func:`wizard.flow.quoting.order_contents`.
    instead_of
        The version of the project's file that may be replaced; unset is any.
    run
        Where the files are made.

    Returns
    -------
    tuple of Project and tuple of Path
        The project as it was written, and its new files.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's own workbook cannot be used.
    SaveFault
        If anything could not be written, or somebody else has saved the project; then everything is as it was.
    """
    contents = run(partial(order_contents, recorded(offer, frozen), language, order, sent=True), progress)
    written, folder = write_sent(frozen, contents, path, directory, instead_of)
    return written, tuple(folder / name for name in contents)


def recorded(offer: Offer, frozen: Project) -> Offer:
    """Return an offer whose project knows that it was sent: who opens the PDF goes on with the next revision."""
    sent = customer_project(frozen)
    terms = changed(offer.project.offer, number=sent.offer.number)
    return replace(offer, project=changed(offer.project, offer=terms, revisions=sent.revisions))
