"""Pre-send checks based on the customer's answers that do not affect sizing."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.flow.offer.lines import Priced
from wizard.model.offer import Remark
from wizard.model.project import Project
from wizard.model.survey_answers import has_core_licences, lacks_linux, licensed_cores
from wizard.model.text import Text


def survey_remarks(project: Project, cores: int, lines: Sequence[Priced]) -> Iterator[Remark]:
    """Yield a note for each need in the customer's answers that the offer does not cover yet."""
    trained = any(one.line.group == "training" and one.line.counted for one in lines)
    if lacks_linux(project) and not trained:
        yield Remark("note", Text("The customer has no Linux skills: include training in the offer."))
    if cores and has_core_licences(project):
        yield from _licences(licensed_cores(project), cores)


def _licences(owned: int | None, cores: int) -> Iterator[Remark]:
    if owned is None:
        words = Text("Per-core licences: the nodes have {cores:core|cores}; ask how many are licensed.", cores=cores)
        yield Remark("note", words)
    elif owned < cores:
        words = Text(
            "Per-core licences: the nodes have {cores:core|cores}, of which at most {owned:is|are} licensed.",
            cores=cores,
            owned=owned,
        )
        yield Remark("note", words)
