"""The project on the screen: its history, its file, its language, and the newest assessment of it."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QTimer, Signal

from wizard.flow.guided.steps import StepId, new_project
from wizard.flow.ordering import USUAL
from wizard.flow.project.field_paths import spoken
from wizard.flow.project.history import History
from wizard.flow.results.outcome import offered
from wizard.model.project import GuestGroup, Project
from wizard.model.text import Text
from wizard.ui.runtime.worker import Answer, Worker
from wizard.ui.state.exploring import Explorer
from wizard.ui.state.services import Services, fault_lines
from wizard.ui.state.undoing import Draft, Undoable
from wizard.ui.text import i18n

if TYPE_CHECKING:
    from wizard.flow.inventory.importing import Reading
    from wizard.flow.inventory.machine_lists import MachineList
    from wizard.model.assessment import Assessment
    from wizard.model.inventory import AuditEntry, Inventory
    from wizard.model.offer import Offer, View


@dataclass(frozen=True)
class Imported:
    """An inventory, how it was counted, what is to be said about it, and the rows that it became."""

    found: MachineList
    """The files as they were read, to be looked at again."""
    inventory: Inventory
    reading: Reading
    audit: tuple[AuditEntry, ...]
    groups: tuple[GuestGroup, ...]
    joined: tuple[GuestGroup, ...] = ()
    """The rows among them that were there before."""

    def others(self, groups: tuple[GuestGroup, ...]) -> tuple[GuestGroup, ...]:
        """Return the rows that did not come from the import, where it joined some."""
        names = {row.name for row in self.groups} - {row.name for row in self.joined}
        return tuple(row for row in groups if row.name not in names) if self.joined else ()


class Session(Undoable[Project, str], QObject):
    """Everything that the pages show and the one place where they change it."""

    replaced = Signal()
    """Another project takes the place of the one that was open: nothing of that one stays in sight."""
    project_changed = Signal()
    order_changed = Signal()
    assessed = Signal()
    explored = Signal()
    busy_changed = Signal(bool)
    state_changed = Signal()
    language_changed = Signal()
    mode_changed = Signal()
    products_wanted = Signal()
    drill_wanted = Signal(object)
    bug_found = Signal(str)

    def __init__(self, services: Services, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.services = services
        self.path: Path | None = None
        self.version: str | None = None
        """The version of that file which is known here: an empty text where there is no file, None where any counts."""
        self.assessment: Assessment | None = None
        self.assessed_project: Project | None = None
        self.milliseconds: int | None = None
        self.faults: tuple[str, ...] = ()
        self.drafts = {}
        self._undone: dict[str, Draft] = {}
        """Texts that came with a change that was taken back."""
        self.imports: list[Imported] = []
        self.view: View = "customer"
        self.order = USUAL
        self.requirements: Path | None = None
        """The buyer's list of a tender that was open last."""
        self.visited: set[StepId] = set()
        self.plain = services.choices.get("mode") == "plain"
        self._reported = ""
        self._history = History(new_project(i18n.current().code))
        self._worker = Worker(services.faults, self)
        self._worker.answered.connect(self._on_answered)
        self._worker.busy_changed.connect(self.busy_changed)
        # Once all of a change is made and drawn: from then on both threads want the interpreter.
        self._timer = QTimer(self, singleShot=True, interval=0)
        self._timer.timeout.connect(self._on_pause)
        self.explorer = Explorer(services, self)
        self.explorer.found.connect(self._on_explored)
        self.explorer.bug_found.connect(self.bug_found)
        self.pages_worker = Worker(services.faults, self)
        self.changes_worker = Worker(services.faults, self)
        self.concessions_worker = Worker(services.faults, self)
        self.costs_worker = Worker(services.faults, self)
        self.remedies_worker = Worker(services.faults, self)
        self.parts_worker = Worker(services.faults, self)

    # --- the project ------------------------------------------------------------------------------------------------

    @property
    def project(self) -> Project:
        """The project as it is now."""
        return self._history.value

    @property
    def busy(self) -> bool:
        """Whether the shown assessment is not the one of the project yet."""
        return self._timer.isActive() or self._worker.busy

    def change(self, project: Project, name: Text, key: str | None = None) -> None:
        """Make ``project`` the current one; ``key`` joins consecutive edits of one field."""
        if self._history.change(project, name, key):
            self._after_change()

    def seal(self) -> None:
        """Say that the field was left: the next edit is a step of its own."""
        self._history.seal()

    def set_order(self, **changes: Any) -> None:
        """Order other files of the offer; it is no part of the project."""
        self.order = replace(self.order, **changes)
        self.order_changed.emit()

    def keep_offer_number(self, number: str) -> None:
        """Store the number under which the offer was exported; undo does not remove it."""
        if not self.project.offer.number:
            from wizard.flow.offer.offer_number import with_number

            self._history.rewrite(lambda project: with_number(project, number))
            self._after_change()

    def freeze(self, project: Project) -> None:
        """Go on from a project with a sent revision: no undo takes back what has gone out."""
        self._history = History(project)
        self._history.mark_unsaved()
        self._after_change()

    def undo(self) -> None:
        """Take back the last change, or first the last text that could not be read."""
        last = next(reversed(self.drafts.values()), None)
        if last is not None and last.came_with is None:
            self.drafts.popitem()
            self.project_changed.emit()
            self.state_changed.emit()
            return
        undone = self.project
        if self._history.undo():
            self._undone = {**self._undone, **self._came_with(self.drafts, undone)}
            self.drafts = {key: one for key, one in self.drafts.items() if one.came_with is not undone}
            self._after_change()

    def redo(self) -> None:
        """Bring back the last change that was undone."""
        if self._history.redo():
            self.drafts |= self._came_with(self._undone, self.project)
            self._after_change()

    @staticmethod
    def _came_with(drafts: dict[str, Draft], project: Project) -> dict[str, Draft]:
        return {key: one for key, one in drafts.items() if one.came_with is project}

    def open(self, project: Project, path: Path | None, *, version: str | None = None, saved: bool = True) -> None:
        """Show another project, with a history of its own."""
        self._history = History(project)
        if not saved:
            self._history.mark_unsaved()
        self.path, self.version = path, version
        self.drafts.clear()
        self.visited.clear()
        self.imports.clear()
        self.assessment, self.milliseconds, self.faults = None, None, ()
        self.requirements = None
        self.replaced.emit()
        self._after_change()

    def mark_saved(self, path: Path, version: str) -> None:
        """Remember that ``path`` holds the project."""
        self.path, self.version = path, version
        self._history.mark_saved()
        self.state_changed.emit()

    def mark_unsaved(self) -> None:
        """Say that the file is gone: nothing holds the project any more."""
        self._history.mark_unsaved()
        self.state_changed.emit()

    # --- texts that cannot be read yet ------------------------------------------------------------------------------

    def keep_draft(self, path: str, draft: Draft) -> None:
        """Keep a text that is not an answer, so that nothing typed is lost."""
        self.drafts.pop(path, None)
        self.drafts[path] = draft
        self.state_changed.emit()

    def keep_drafts(self, drafts: Mapping[str, Draft]) -> None:
        """Keep texts that came with the last change and are no answers; they go and come with it."""
        self.drafts |= {path: replace(draft, came_with=self.project) for path, draft in drafts.items()}
        self.state_changed.emit()

    def drop_draft(self, path: str) -> None:
        """Forget the text: the field holds an answer again."""
        if self.drafts.pop(path, None) is not None:
            self.state_changed.emit()

    def drop_drafts(self, path: str) -> None:
        """Give up all texts below ``path``: their places show the answers again."""
        for key in [key for key in self.drafts if key.startswith(f"{path}.")]:
            del self.drafts[key]
        self.project_changed.emit()
        self.state_changed.emit()

    def move_drafts(self, path: str, rows: dict[int, int | None]) -> None:
        """Follow rows of a table that moved (old to new) or went (None)."""
        moved: dict[str, Draft] = {}
        for key, draft in self.drafts.items():
            head, _, tail = key.removeprefix(f"{path}.").partition(".")
            if key.startswith(f"{path}.") and head.isdigit():
                row = rows.get(int(head), int(head))
                if row is not None:
                    moved[f"{path}.{row}.{tail}"] = draft
            else:
                moved[key] = draft
        self.drafts = moved

    def imported(self) -> Imported | None:
        """Return the import that the rows of the project came from; undo and redo lead from one to another."""
        groups = self.project.workload.groups
        exact = next((one for one in reversed(self.imports) if one.groups is groups), None)
        if exact is not None or not self.imports:
            return exact
        kept = {id(group) for group in groups}
        return next((one for one in reversed(self.imports) if any(id(group) in kept for group in one.groups)), None)

    # --- language and mode ------------------------------------------------------------------------------------------

    def set_language(self, code: str) -> None:
        """Speak another language; every answer stays."""
        if code == i18n.current().code:
            return
        i18n.use(self.services.language(code))
        self.services.choices.set("language", code)
        self.language_changed.emit()

    def set_plain(self, *, plain: bool) -> None:
        """Ask in everyday words, or for every parameter; every answer stays."""
        if plain != self.plain:
            self.plain = plain
            self.services.choices.set("mode", "plain" if plain else "expert")
            self.mode_changed.emit()

    # --- sizing -----------------------------------------------------------------------------------------------------

    def finish(self) -> None:
        """Stop the sizing, before the window goes."""
        self._timer.stop()
        self.explorer.finish()
        self.pages_worker.finish()
        self.changes_worker.finish()
        self.concessions_worker.finish()
        self.costs_worker.finish()
        self.remedies_worker.finish()
        self.parts_worker.finish()
        self._worker.finish()

    def why_not(self) -> str:
        """Return why there is no assessment, where it is not simply that nothing was entered."""
        return "\n".join(spoken(line, i18n.current()) for line in self.faults) if self.project.workload.groups else ""

    def size_anew(self) -> None:
        """Size the same project again: parts or prices are others."""
        self._after_change()

    def _on_explored(self, assessment: Assessment) -> None:
        """Keep what was found around the shown assessment; the figures are the same."""
        self.assessment = assessment
        self.explored.emit()

    def make_offer(self) -> Offer | None:
        """Return the offer of the shown assessment, or None where there is no design.

        Whoever shows a total asks for it here: the bill, the panel, the steps and the budget have the same.

        Raises
        ------
        Exception
            One of ``services.faults``, if the offer cannot be made as it stands.
        """
        assessment = self.assessment
        if assessment is None or offered(assessment) is None:
            return None
        return self._offer(self.assessed_project or self.project, assessment)

    def _offer(self, project: Project, assessment: Assessment) -> Offer:
        if not self.order.explore and assessment.exploration is not None:
            assessment = replace(assessment, exploration=None)
        services = self.services
        return services.make_offer(project, assessment, on=services.today(), view=self.view)

    def total(self) -> Decimal | None:
        """Return what the offer comes to over its years; of a design that cannot be offered yet, what its parts do."""
        try:
            offer = self.make_offer()
        except self.services.faults:
            bought = offered(self.assessment)
            return None if bought is None else bought.price.total_net
        return None if offer is None else offer.total_net

    def parts_alone(self) -> Text | None:
        """Say what the parts cost, which designs are compared by, where the offer comes to something else."""
        bought, total = offered(self.assessment), self.total()
        if bought is None or total in (None, bought.price.total_net):
            return None
        return Text(
            "Designs are compared on hardware and subscriptions: {sized:money} {currency}. With your own items, "
            "quantities and discounts, the offer comes to {offered:money} {currency}.",
            sized=bought.price.total_net,
            offered=total,
            currency=bought.price.currency,
        )

    def _after_change(self) -> None:
        self._timer.start()
        self.explorer.forget()
        self.project_changed.emit()
        self.state_changed.emit()
        self.busy_changed.emit(True)

    def _on_pause(self) -> None:
        project, size, today = self.project, self.services.size, self.services.today()

        def work() -> tuple[Project, Assessment]:
            assessment = size(project, today)
            if offered(assessment) is not None:
                # Every total is that of the offer: it is ready when the window asks for it.
                with suppress(*self.services.faults):
                    self._offer(project, assessment)
            return project, assessment

        self._worker.ask(work)

    def _on_answered(self, answer: Answer) -> None:
        if self._timer.isActive():
            return
        self.assessed_project, self.assessment = answer.value or (None, None)
        self.milliseconds = answer.milliseconds if answer.value is not None else None
        self.faults = () if answer.fault is None else fault_lines(answer.fault, i18n.current(), exact=True)
        if answer.value is not None:
            self.explorer.take(*answer.value)
        self.assessed.emit()
        self.state_changed.emit()
        # The same bug comes back with every letter that is typed: it is reported once.
        if answer.report is not None and answer.report != self._reported:
            self._reported = answer.report
            self.bug_found.emit(answer.report)
