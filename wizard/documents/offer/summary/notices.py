"""The notes on blockers and missed requirements."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import (
    NoteBlock,
)
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.prerequisites import is_prerequisite
from wizard.model.labels.names import LEVEL_LABELS
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


def blocker_notes(source: DocumentSource) -> Iterable[NoteBlock]:
    """Yield a prominent note for each blocking finding."""
    for finding in source.offer.findings:
        if finding.level is Level.BLOCKER:
            label = source.formatter.label_for(LEVEL_LABELS, finding.level)
            yield NoteBlock("blocker", label, source.format_sentence(finding.text))


def missed_requirement_notes(source: DocumentSource) -> Iterable[NoteBlock]:
    """Yield prominent notes on missed requirements that are no blockers."""
    design = source.offer.design
    blockers = {str(finding.text) for finding in design.blockers}
    missed = [source.format_sentence(text) for text in design.missed_requirements if str(text) not in blockers]
    if missed:
        yield NoteBlock("warning", source.formatter.render(Text("Requirement not met")), " ".join(missed))


def is_for_installer(finding: Finding) -> bool:
    """Return whether a finding is advice that neither the limits nor the prerequisites state."""
    return finding.level is Level.ADVICE and not (finding.matters_before_ordering or is_prerequisite(finding))
