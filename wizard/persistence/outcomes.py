"""Record the customer's decision in a project file, and change nothing else in it."""

from __future__ import annotations

from typing import NamedTuple

from wizard.model.inputs.offer_terms import OfferOutcome
from wizard.persistence.faults import OtherVersionFault
from wizard.persistence.files import read_bytes, read_json, write_file
from wizard.persistence.project_folders import ProjectSummary, summarise
from wizard.persistence.projects import fields_text
from wizard.persistence.shown_designs import editing_with_record
from wizard.persistence.versions import content_version


class WrittenOutcome(NamedTuple):
    """The file as it is now, and its versions."""

    summary: ProjectSummary
    earlier_version: str
    version: str


def write_outcome(shown: ProjectSummary, label: str, outcome: OfferOutcome | None) -> WrittenOutcome:
    """Store the decision on a revision; None clears it.

    Raises
    ------
    FileFault
        If the file cannot be read.
    OtherVersionFault
        If someone has sent or decided a revision since ``shown`` was read, or saves at the same time.
    SaveFault
        If the file cannot be written.
    """
    path = shown.path
    earlier = read_bytes(path)
    if summarise(shown, earlier).revisions != shown.revisions:
        raise OtherVersionFault(path)
    fields = read_json(path, earlier)
    with editing_with_record(fields):
        revision = next(revision for revision in fields["revisions"] if revision["label"] == label)
        revision.pop("outcome", None)
        if outcome is not None:
            revision["outcome"] = outcome
    content = fields_text(fields).encode()
    write_file(path, content, expected_version=content_version(earlier))
    return WrittenOutcome(summarise(shown, content), content_version(earlier), content_version(content))
