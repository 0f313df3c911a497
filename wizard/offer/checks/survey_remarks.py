"""Pre-send checks based on the customer's answers that do not affect sizing."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Remark
from wizard.model.sales.survey_answers import has_core_licences, lacks_linux_skills, licensed_cores
from wizard.model.values.text import Text
from wizard.offer.items.lines import PricedLine


def check_survey_answers(project: Project, cores: int, lines: Sequence[PricedLine]) -> Iterator[Remark]:
    """Yield a note for each need in the customer's answers that the offer does not cover yet."""
    has_training = any(priced.line.group == "training" and priced.line.counted for priced in lines)
    if lacks_linux_skills(project) and not has_training:
        yield Remark("note", Text("The customer has no Linux skills: include training in the offer."))
    if cores and has_core_licences(project):
        yield from _check_core_licences(licensed_cores(project), cores)


def _check_core_licences(owned: int | None, cores: int) -> Iterator[Remark]:
    if owned is None:
        message = Text("Per-core licences: the nodes have {cores:core|cores}; ask how many are licensed.", cores=cores)
        yield Remark("note", message)
    elif owned < cores:
        message = Text(
            "Per-core licences: the nodes have {cores:core|cores}, of which at most {owned:is|are} licensed.",
            cores=cores,
            owned=owned,
        )
        yield Remark("note", message)
