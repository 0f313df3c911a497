"""The questions about a buyer's list as a whole: its marks, its empty column and its unclear sections."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import get_args

from wizard.model.inputs.tender import MarkClass, RequirementField, SectionMachine
from wizard.model.values.text import Text
from wizard.tender.answering.answers import describe_proposed_column
from wizard.tender.answering.row_states import CLASS_NAMES
from wizard.tender.answering.sections import MACHINE_LABELS, UnclearSection, choose_machine, describe_section
from wizard.tender.reading.marks import choose_mark_class, mark_questions
from wizard.tender.service import OpenedRequirementList
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import Action, Prompt
from wizard.ui.text.i18n import localise, tr


def mark_prompts(session: Session, opened: OpenedRequirementList, *, with_decided: bool = False) -> Iterator[Prompt]:
    """Ask for the class of each unknown mark."""

    def choose(mark: str, klass: MarkClass) -> None:
        session.apply_change(choose_mark_class(session.project, mark, klass), Text("Marks in the buyer’s list"))

    listed = opened.requirement_list
    names = {klass: tr("{text:title}", text=CLASS_NAMES[klass]) for klass in get_args(MarkClass)}
    for mark, question in mark_questions(() if listed is None else listed.all_requirements).items():
        chosen = session.project.tender_marks.get(mark)
        if with_decided or chosen is None:
            actions = [Action(name, f"mark-{klass}", partial(choose, mark, klass)) for klass, name in names.items()]
            yield Prompt(localise(question), actions, lead=names.get(chosen, ""))


def column_prompts(
    opened: OpenedRequirementList, map_columns: Callable[[int, dict[RequirementField, str]], None]
) -> Iterator[Prompt]:
    """Propose each sheet's only empty column."""
    for index, table in enumerate(opened.tables):
        listed = opened.list_on(table)
        if listed is not None and listed.proposed_field is not None and not opened.is_pasted:
            fill = partial(map_columns, index, {listed.proposed_field: listed.empty_columns[0]})
            leave = partial(map_columns, index, {listed.proposed_field: ""})
            actions = Action(tr("Fill it in"), "fill-column", fill), Action(tr("Leave it empty"), "leave-column", leave)
            yield Prompt(localise(describe_proposed_column(listed)), actions)


def section_prompts(
    session: Session, sections: Iterable[UnclearSection], *, with_decided: bool = False
) -> Iterator[Prompt]:
    """Ask which machine each unclear section describes."""

    def choose(section: UnclearSection, machine: SectionMachine) -> None:
        session.apply_change(choose_machine(session.project, section, machine), Text("Machine of a section"))

    for section in sections:
        if section.is_understood and (with_decided or section.is_open):
            actions = [
                Action(localise(label), f"machine-{machine}", partial(choose, section, machine))
                for machine, label in MACHINE_LABELS.items()
            ]
            yield Prompt(localise(describe_section(section)), actions)
