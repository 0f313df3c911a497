"""The sections of a buyer's list whose headings do not say which machine they describe, and the bidder's choices."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from textwrap import shorten
from typing import Final

from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Requirement, RequirementList, SectionMachine, TenderSection
from wizard.model.values.text import Text
from wizard.tender.parsing.rows import parse_requirement_row

MACHINE_LABELS: Final[Mapping[SectionMachine, Text]] = {
    "node": Text("Each node"),
    "cluster": Text("Whole cluster"),
    "backup": Text("Backup server"),
    "other": Text("Something else"),
}
_MAX_TITLE_LENGTH: Final = 120


@dataclass(frozen=True, slots=True)
class UnclearSection:
    """A section with its requirements, and the machine that the bidder has chosen."""

    headings: tuple[str, ...]
    requirements: tuple[Requirement, ...]
    is_understood: bool
    """Whether a choice lets the design answer one of its requirements."""
    is_answered: bool
    """Whether the bidder has answered all of those manually."""
    machine: SectionMachine | None = None

    @property
    def is_open(self) -> bool:
        """Whether the bidder is asked for the machine."""
        return self.machine is None and not self.is_answered

    def with_choice_of(self, project: Project) -> UnclearSection:
        """Return the section with the machine that a project stores for it."""
        return replace(self, machine=_machines(project).get(self.headings))

    @property
    def title(self) -> str:
        """The headings on one line."""
        return " / ".join(shorten(heading, _MAX_TITLE_LENGTH, placeholder=" …") for heading in self.headings)


def find_sections(requirement_list: RequirementList, project: Project) -> tuple[UnclearSection, ...]:
    """Return the unclear sections in the order of the list."""
    members: dict[tuple[str, ...], list[Requirement]] = {}
    waiting: dict[tuple[str, ...], list[Requirement]] = {}
    for requirement in requirement_list.all_requirements:
        if (row := parse_requirement_row(requirement)).section:
            members.setdefault(row.section, []).append(requirement)
        if row.asks_machine:
            waiting.setdefault(row.section, []).append(requirement)
    stored = [answer for answer in project.tender if answer.status or answer.link]

    def is_answered(requirement: Requirement) -> bool:
        return bool((requirement.written and requirement.written.status) or requirement.own_answer(stored))

    sections = (
        UnclearSection(headings, tuple(rows), headings in waiting, all(map(is_answered, waiting.get(headings, ()))))
        for headings, rows in members.items()
    )
    return tuple(section.with_choice_of(project) for section in sections)


def _machines(project: Project) -> dict[tuple[str, ...], SectionMachine]:
    return {section.headings: section.machine for section in project.tender_sections}


def chosen_machine(requirement: Requirement, project: Project) -> SectionMachine | None:
    """Return the machine that the bidder has chosen for a requirement's section."""
    return _machines(project).get(parse_requirement_row(requirement).section) if project.tender_sections else None


def choose_machine(project: Project, section: UnclearSection, machine: SectionMachine) -> Project:
    """Store which machine a section describes."""
    machines = _machines(project) | {section.headings: machine}
    chosen = tuple(TenderSection(headings=headings, machine=described) for headings, described in machines.items())
    return project.model_copy(update={"tender_sections": chosen})


def describe_section(section: UnclearSection) -> Text:
    """Return the question about a section, or the bidder's choice."""
    if section.machine is not None:
        return Text("Section “{title}”: {machine}.", title=section.title, machine=MACHINE_LABELS[section.machine])
    return Text(
        "Which machine does the section “{title}” describe ({n:requirement|requirements})?",
        title=section.title,
        n=len(section.requirements),
    )
