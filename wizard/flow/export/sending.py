"""Send an offer: write its files and the project that records it, atomically."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

from wizard.flow.offer.customer_view import customer_project
from wizard.flow.ordering import Order
from wizard.flow.project.answers import validated_copy
from wizard.flow.quoting import order_contents
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.text import Language
from wizard.persistence.sent_files import write_sent_revision
from wizard.process import TaskRunner, run_in_process


def write_sent_offer(
    frozen: Project,
    offer: Offer,
    path: Path,
    directory: Path,
    language: Language,
    order: Order,
    progress: Callable[[int], None] | None = None,
    expected_version: str | None = None,
    run: TaskRunner = run_in_process,
) -> tuple[Project, tuple[Path, ...]]:
    """Write the requested files of an offer, and the project with its new revision.

    Parameters
    ----------
    frozen
        The project including the newly frozen revision.
    offer
        The customer's offer.
    path
        The project file.
    directory
        Destination folder for the files.
    language, order, progress
        As for :func:`wizard.flow.quoting.order_contents`.
    expected_version
        The version of the project file that may be overwritten; None accepts any version.
    run
        Runs the rendering of the files.

    Returns
    -------
    tuple of Project and tuple of Path
        The project as saved, and the new files.

    Raises
    ------
    FileFault
        If the branding, the certificate or the partner's workbook template cannot be used.
    SaveFault
        If writing fails or another user has saved the project in the meantime; nothing is changed.
    """
    contents = run(partial(order_contents, with_sent_revision(offer, frozen), language, order, sent=True), progress)
    saved, folder = write_sent_revision(frozen, contents, path, directory, expected_version)
    return saved, tuple(folder / name for name in contents)


def with_sent_revision(offer: Offer, frozen: Project) -> Offer:
    """Record the revision in the offer's embedded project, so reopening the PDF starts the next revision."""
    sent = customer_project(frozen)
    terms = validated_copy(offer.project.offer, number=sent.offer.number)
    return replace(offer, project=validated_copy(offer.project, offer=terms, revisions=sent.revisions))
