"""File commands: open, save and import. Reading and writing run on a worker thread."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from wizard.flow.guided.steps import StepId, new_project
from wizard.flow.inventory.dropping import what_happens
from wizard.flow.project.answers import changed
from wizard.model.faults import FileFault, InputFault
from wizard.model.text import Text
from wizard.persistence.versions import version_of
from wizard.ui.files.dialogs import PDF_SUFFIX, Dialogs, Unsaved
from wizard.ui.files.saving import Saving
from wizard.ui.runtime.worker import Answer, Worker
from wizard.ui.state.services import fault_lines
from wizard.ui.state.session import Imported, Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.parsers import GUEST_SIZE, Entry, NumberEntry, refusal
from wizard.ui.widgets.busy import with_progress
from wizard.ui.widgets.commit import commit_cell

if TYPE_CHECKING:
    from wizard.flow.inventory.importing import Reading, UnstatedProblem
    from wizard.flow.inventory.machine_lists import MachineList, Said
    from wizard.model.inventory import Inventory
    from wizard.model.project import GuestGroup, Project
    from wizard.ui.files.list_dialog import ListDialog


class Files(QObject):
    """The commands of the file menu. On an error, its details are shown and the open project is unchanged."""

    busy_changed = Signal(str)
    cancelled = Signal()
    """The background task was stopped before it finished."""
    began = Signal()
    """The open project is about to be replaced."""
    opened = Signal(object)
    """A project was opened; carries the step to start at, or None."""

    def __init__(self, session: Session, dialogs: Dialogs, window: QWidget) -> None:
        super().__init__(window)
        self._session, self._dialogs, self._window = session, dialogs, window
        self.saving = Saving(session, dialogs, window)
        self._then: Callable[[Any], None] | None = None
        self._title = ""
        self._reading = False
        self._worker = Worker(session.services.faults, self)
        self._worker.answered.connect(self._on_answered)

    @property
    def busy(self) -> bool:
        """Whether a file is being read or written."""
        return self._then is not None

    @property
    def can_cancel(self) -> bool:
        """Whether the current task can be cancelled: reading can, writing cannot."""
        return self._reading

    def cancel(self) -> None:
        """Cancel reading and discard its result; the open project is unchanged."""
        if self._reading:
            self._worker.cancel()
            self._then, self._reading = None, False
            self.busy_changed.emit("")

    def stop_writing(self) -> None:
        """Stop writing at the next checkpoint; ``cancelled`` is emitted if it stopped early."""
        self._worker.stop()

    def finish(self) -> None:
        """Cancel reading and wait for writing to finish, before the window closes."""
        if self._reading:
            self._worker.cancel()
        self._worker.wait()

    # --- projects ----------------------------------------------------------------------------------------------------

    def new(self, project: Project | None = None, step: StepId = StepId.CUSTOMER) -> None:
        """Start a new project, empty or from a template."""
        if self.may_leave():
            self._begin(project or new_project(i18n.current().code), None)
            self.opened.emit(step)

    def copy(self, *, variant: bool) -> None:
        """Continue with an unsaved copy of the project, as a variant or a new offer."""
        from wizard.flow.export.status import as_new, as_variant
        from wizard.flow.offer.offer_number import random_number, with_number

        commit_cell()
        if not self.busy and self.may_leave():
            session, project = self._session, self._session.project
            made = (as_variant if variant else as_new)(project, session.services.language(project.customer.language))
            self.began.emit()
            session.open(with_number(made, random_number(session.services.today())), None, saved=False)
            self.opened.emit(StepId.CUSTOMER)

    def take(self, paths: list[Path], *, anew: bool) -> None:
        """Open a project file or import an inventory, optionally into a new project."""
        if what_happens(paths, at_start=anew).action == "project":
            self.open_path(paths[0])
        elif paths and (not anew or self.may_leave()):
            self.read_inventory(paths, anew=anew)

    def open(self) -> None:
        """Ask for a project file and open it."""
        if self.may_leave() and (path := self._dialogs.open_project(self._window)) is not None:
            self.read(path)

    def open_path(self, path: Path) -> None:
        """Open a project by path, such as a recent one, after asking about unsaved changes."""
        if self.may_leave():
            self.read(path)

    def read(self, path: Path) -> None:
        """Load a project; the current one is replaced only if loading succeeds."""
        from wizard.flow.offer.customer_view import answers_alone

        read_project = self._session.services.read_project

        def read() -> tuple[str, Project]:
            # Get the version first, so that a save by someone else in between is detected as a conflict later.
            return version_of(path), read_project(path)

        def opened(found: tuple[str, Project]) -> None:
            version, project = found
            # A project extracted from an offer PDF has no file yet: saving must not overwrite the PDF.
            self._begin(project, None if path.suffix.casefold() == PDF_SUFFIX else path, version)
            self._session.services.recent.remember(path)
            if answers_alone(project) != project:
                # The project contains offer data, which plain mode does not show.
                self._session.set_plain(plain=False)
            self.opened.emit(None)

        self.ask(tr("{name} cannot be opened.", name=path.name), tr("Reading …"), read, opened)

    def save(self) -> bool:
        """Save the project and return whether it was saved. If the user chose the other version, open that."""
        saved = self.saving.save()
        self._open_taken()
        return saved

    def save_as(self) -> bool:
        """Ask for a path and save there; return whether the project was saved."""
        saved = self.saving.save_as()
        self._open_taken()
        return saved

    def settle(self) -> bool:
        """Resolve an external change to the file; return whether the current project may be saved to it."""
        settled = self.saving.settle()
        taken = self.saving.taken is not None
        self._open_taken()
        return settled and not taken

    def _open_taken(self) -> None:
        taken, self.saving.taken = self.saving.taken, None
        if taken is not None:
            self.read(taken)

    def may_leave(self) -> bool:
        """Ask about unsaved changes and return whether the project may be closed."""
        self.saving.look()
        if not self._session.dirty:
            return True
        drafts = self._session.drafts.values()
        match self._dialogs.unsaved(self._window, [f"{shown(draft.name)}: {draft.text[:80]}" for draft in drafts]):
            case Unsaved.SAVE:
                return self.saving.save()
            case Unsaved.DISCARD:
                return True
        return False

    def _begin(self, project: Project, path: Path | None, version: str | None = None) -> None:
        self.began.emit()
        self._session.open(project, path, version=version)

    # --- inventories -------------------------------------------------------------------------------------------------

    def import_inventory(self, *, anew: bool = False) -> None:
        """Ask for inventory files and import their guests as the workload."""
        paths = self._dialogs.inventories(self._window)
        if paths:
            self.take(paths, anew=anew)

    def read_inventory(self, paths: list[Path], *, anew: bool = False) -> None:
        """Import an inventory, asking the user first if it is ambiguous or the project already has guests."""
        from wizard.flow.inventory.importing import Reading
        from wizard.flow.inventory.machine_lists import read_machines

        def begin() -> None:
            self._begin(new_project(i18n.current().code), None)
            # A user with a hypervisor inventory continues in expert mode, as the start page announces.
            self._session.set_plain(plain=False)

        def take(found: MachineList, kept: tuple[GuestGroup, ...]) -> None:
            title = tr("The inventory cannot be read.")
            self._count(found, Reading(), title, begin if anew else None, lambda: kept)

        def read(found: MachineList) -> None:
            groups = () if anew else self._session.project.workload.groups
            # A file that lists only servers replaces no VMs.
            if found.is_certain and not (groups and found.inventory and found.inventory.totals.guests):
                take(found, groups)
                return
            dialog = self.show_list(found, sum(group.count for group in groups))
            dialog.accepted.connect(lambda: take(dialog.found, () if dialog.replaces else groups))

        read_inventory, language = self._session.services.read_inventory, i18n.current()
        names = ", ".join(path.name for path in paths)

        def work() -> MachineList:
            return read_machines(names, lambda given: read_inventory(paths, language, given))

        self.ask(tr("The inventory cannot be read."), tr("Reading …"), with_progress(self._window, work), read)

    def show_columns(self, imported: Imported) -> None:
        """Show the column mapping of an import, and re-import if the user changes it."""

        def take() -> None:
            if dialog.found is not imported.found:
                self._count_again(imported, dialog.found, imported.reading)

        dialog = self.show_list(imported.found, again=True)
        dialog.accepted.connect(take)

    def show_pasted(self, found: MachineList, take: Callable[[MachineList], None], again: bool) -> None:
        """Show how a pasted list is interpreted, and pass the confirmed result to ``on_accepted``."""
        dialog = self.show_list(found, again=again)
        dialog.accepted.connect(lambda: take(dialog.found))

    def read_again(self, imported: Imported, reading: Reading) -> None:
        """Re-import an inventory's guests with different options; undoable."""
        self._count_again(imported, imported.found, reading)

    def show_list(self, found: MachineList, there: int = 0, *, again: bool = False) -> ListDialog:
        """Open the import review dialog; accepted answers are saved for later lists from the same sender."""
        from wizard.ui.files.list_dialog import ListDialog

        dialog = ListDialog(found, there, self._window, again=again)

        def read(said: Said) -> MachineList | FileFault:
            try:
                return found.again(said)
            except FileFault as fault:
                return fault

        def show(answer: MachineList | FileFault) -> None:
            if isinstance(answer, FileFault):
                dialog.refuse(tr("The list cannot be imported like this: each VM needs a name and a size."))
            else:
                dialog.show_found(answer)

        def on_said(said: Said) -> None:
            self.cancel()
            self.ask(tr("The inventory cannot be read."), tr("Reading …"), lambda: read(said), show)

        dialog.said.connect(on_said)
        dialog.accepted.connect(lambda: self._remember(dialog.found))
        dialog.rejected.connect(self.cancel)
        dialog.finished.connect(dialog.deleteLater)
        dialog.open()
        return dialog

    def _remember(self, found: MachineList) -> None:
        # Failing to save the mapping only means reviewing the next list again; it must not block the import.
        with suppress(*self._session.services.faults):
            found.remember()

    def _count_again(self, imported: Imported, found: MachineList, reading: Reading) -> None:
        title = tr("The inventory cannot be evaluated with these settings.")
        self._count(found, reading, title, None, lambda: imported.others(self._session.project.workload.groups))

    def _count(
        self,
        found: MachineList,
        reading: Reading,
        title: str,
        begin: Callable[[], None] | None,
        kept: Callable[[], tuple[GuestGroup, ...]],
    ) -> None:
        """Convert an inventory to guest groups, asking the user for any figure that no guest specifies."""
        from wizard.flow.inventory.importing import UnstatedProblem

        services, language, inventory = self._session.services, i18n.current(), found.inventory
        if inventory is None:
            return

        def count() -> Any:
            try:
                return services.draft(inventory, language, reading)
            except UnstatedProblem as problem:
                return problem

        def counted(draft: Any) -> None:
            if isinstance(draft, UnstatedProblem):
                answer = self._ask_unstated(draft)
                if answer is not None:
                    assumed = replace(reading.assumed, **{draft.field: answer})
                    self._count(found, replace(reading, assumed=assumed), title, begin, kept)
                return
            if begin is not None:
                begin()
            self._take(found, inventory, draft, reading, kept())
            if begin is not None:
                self.opened.emit(StepId.WORKLOAD)

        self.ask(title, tr("Reading …"), count, counted)

    def _ask_unstated(self, problem: UnstatedProblem) -> int | None:
        """Ask for a per-guest figure that the inventory lacks; return None if the user cancels."""
        entry: Entry = NumberEntry(whole=True) if problem.field == "vcpus" else GUEST_SIZE
        question = tr("Roughly how much does each VM have? You can change this later for each row.")
        lines = [*problem.lines_in(i18n.current()), question]
        while (text := self._dialogs.figure(self._window, lines)) is not None:
            try:
                if answer := entry.parse(text, i18n.current()):
                    return int(answer)
            except InputFault as error:
                lines = [lines[0], question, refusal(error)]
        return None

    def _take(
        self, found: MachineList, inventory: Inventory, draft: Any, reading: Reading, joined: tuple[GuestGroup, ...]
    ) -> None:
        from wizard.flow.inventory.importing import with_inventory
        from wizard.flow.inventory.migration_obstacles import together

        session, imported = self._session, draft.project
        project = session.project
        found_before = project.workload.obstacles if joined else ()
        workload = changed(
            project.workload,
            groups=(*joined, *imported.workload.groups),
            obstacles=together(found_before, imported.workload.obstacles),
        )
        title = {} if project.title else {"title": imported.title}
        # Record the project's own row objects: the import is later looked up by their identity.
        existing = with_inventory(project.existing, inventory, added=bool(joined))
        made = changed(project, workload=workload, existing=existing, **title)
        audit = (*inventory.audit, *draft.audit)
        session.imports.append(Imported(found, inventory, reading, audit, made.workload.groups, joined))
        names = ", ".join(file.name for file in inventory.files)
        session.change(made, Text("Import of {names}", names=names))

    # --- background work --------------------------------------------------------------------------------------------

    def ask(
        self, title: str, words: str, function: Callable[[], Any], then: Callable[[Any], None], *, reading: bool = True
    ) -> None:
        """Run ``function`` on the worker and pass its result on, or show its error under ``error_title``."""
        if self.busy:
            return
        self._title, self._then, self._reading = title, then, reading
        self.busy_changed.emit(words)
        self._worker.ask(function)

    def _on_answered(self, answer: Answer) -> None:
        then, self._then = self._then, None
        self._reading = False
        self.busy_changed.emit("")
        if answer.report is not None:
            self._dialogs.report(self._window, answer.report)
        elif answer.stopped:
            self.cancelled.emit()
        elif answer.fault is not None:
            self._dialogs.faults(self._window, self._title, fault_lines(answer.fault, i18n.current(), self._title))
        elif then is not None:
            then(answer.value)
