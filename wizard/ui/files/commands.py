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
from wizard.flow.inventory.file_drop import preview_drop
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.house_standard import HOUSE_STANDARD_SETTING, read_house_standard, with_house_standard
from wizard.model.answers import AnswerChanges, with_answers
from wizard.model.faults import FileFault, InputFault
from wizard.model.text import Text
from wizard.persistence.versions import file_version
from wizard.ui.files.dialogs import PDF_SUFFIX, Dialogs, UnsavedChoice
from wizard.ui.files.saving import ProjectSaver
from wizard.ui.runtime.worker import Worker, WorkResult
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import InventoryImport, Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import GUEST_SIZE_CODEC, FieldCodec, NumberCodec, describe_input_error
from wizard.ui.widgets.busy import with_busy_bar_progress
from wizard.ui.widgets.commit import commit_cell_editor

if TYPE_CHECKING:
    from wizard.flow.inventory.importing import ImportOptions, MissingFigureFault
    from wizard.flow.inventory.machine_lists import ColumnAnswers, MachineList
    from wizard.model.inventory import Inventory
    from wizard.model.project import GuestGroup, Project
    from wizard.ui.files.list_dialog import ImportReviewDialog


class FileCommands(QObject):
    """The commands of the file menu. On an error, its details are shown and the open project is unchanged."""

    busy_changed = Signal(str)
    cancelled = Signal()
    """The background task was stopped before it finished."""
    about_to_open = Signal()
    """The open project is about to be replaced."""
    opened = Signal(object)
    """A project was opened; carries the step to start at, or None."""

    def __init__(self, session: Session, dialogs: Dialogs, window: QWidget) -> None:
        super().__init__(window)
        self._session, self._dialogs, self._window = session, dialogs, window
        self.saver = ProjectSaver(session, dialogs, window)
        self._on_success: Callable[[Any], None] | None = None
        self._error_title = ""
        self._cancellable = False
        self._worker = Worker(session.services.faults, self)
        self._worker.result_ready.connect(self._on_result)

    @property
    def busy(self) -> bool:
        """Whether a file is being read or written."""
        return self._on_success is not None

    @property
    def can_cancel(self) -> bool:
        """Whether the current task can be cancelled: reading can, writing cannot."""
        return self._cancellable

    def cancel(self) -> None:
        """Cancel reading and discard its result; the open project is unchanged."""
        if self._cancellable:
            self._worker.cancel()
            self._on_success, self._cancellable = None, False
            self.busy_changed.emit("")

    def stop_writing(self) -> None:
        """Stop writing at the next checkpoint; ``cancelled`` is emitted if it stopped early."""
        self._worker.stop()

    def shut_down(self) -> None:
        """Cancel reading and wait for writing to finish, before the window closes."""
        if self._cancellable:
            self._worker.cancel()
        self._worker.wait()

    # --- projects ----------------------------------------------------------------------------------------------------

    def create_project(self, project: Project | None = None, step: StepId = StepId.CUSTOMER) -> None:
        """Start a new project, empty or from a template."""
        if self.confirm_leave():
            self._replace_project(project or self._new_project(), None)
            self.opened.emit(step)

    def create_pinned_project(self, answers: AnswerChanges) -> None:
        """Start a project whose answers describe the hardware, at its recommendation in expert mode."""
        if self.confirm_leave():
            self._session.set_plain(plain=False)
            self._replace_project(with_answers(self._new_project(), answers), None)
            self.opened.emit(StepId.RECOMMENDATION)

    def _new_project(self) -> Project:
        house = read_house_standard(self._session.services.preferences.get(HOUSE_STANDARD_SETTING))
        return with_house_standard(new_project(i18n.current_language().code), house)

    def copy_project(self, *, variant: bool) -> None:
        """Continue with an unsaved copy of the project, as a variant or a new offer."""
        from wizard.flow.export.status import copy_as_variant, copy_for_new_customer
        from wizard.flow.offer.offer_number import random_offer_number, with_offer_number

        commit_cell_editor()
        if not self.busy and self.confirm_leave():
            session, project = self._session, self._session.project
            duplicate = (copy_as_variant if variant else copy_for_new_customer)(
                project, session.services.language(project.customer.language)
            )
            self.about_to_open.emit()
            session.open(with_offer_number(duplicate, random_offer_number(session.services.today())), None, saved=False)
            self.opened.emit(StepId.CUSTOMER)

    def handle_files(self, paths: list[Path], *, as_new_project: bool) -> None:
        """Open a project file or import an inventory, optionally into a new project."""
        if preview_drop(paths, at_start=as_new_project).action == "project":
            self.open_path(paths[0])
        elif paths and (not as_new_project or self.confirm_leave()):
            self.read_inventory(paths, as_new_project=as_new_project)

    def browse_and_open(self) -> None:
        """Ask for a project file and open it."""
        if self.confirm_leave() and (path := self._dialogs.ask_project_to_open(self._window)) is not None:
            self.load_project(path)

    def open_path(self, path: Path) -> None:
        """Open a project by path, such as a recent one, after asking about unsaved changes."""
        if self.confirm_leave():
            self.load_project(path)

    def load_project(self, path: Path) -> None:
        """Load a project; the current one is replaced only if loading succeeds."""
        from wizard.flow.offer.customer_view import requirements_only

        read_project = self._session.services.read_project

        def read() -> tuple[str, Project]:
            # Get the version first, so that a save by someone else in between is detected as a conflict later.
            return file_version(path), read_project(path)

        def on_loaded(result: tuple[str, Project]) -> None:
            version, project = result
            # A project extracted from an offer PDF has no file yet: saving must not overwrite the PDF.
            self._replace_project(project, None if path.suffix.casefold() == PDF_SUFFIX else path, version)
            self._session.services.recent.remember(path)
            if requirements_only(project) != project:
                # The project contains offer data, which plain mode does not show.
                self._session.set_plain(plain=False)
            self.opened.emit(None)

        self.run_in_background(tr("{name} cannot be opened.", name=path.name), tr("Reading …"), read, on_loaded)

    def save(self) -> bool:
        """Save the project and return whether it was saved. If the user chose the other version, open that."""
        saved = self.saver.save()
        self._open_chosen_version()
        return saved

    def save_as(self) -> bool:
        """Ask for a path and save there; return whether the project was saved."""
        saved = self.saver.save_as()
        self._open_chosen_version()
        return saved

    def resolve_conflict(self) -> bool:
        """Resolve an external change to the file; return whether the current project may be saved to it."""
        resolved = self.saver.resolve_conflict()
        switching = self.saver.version_to_open is not None
        self._open_chosen_version()
        return resolved and not switching

    def _open_chosen_version(self) -> None:
        path, self.saver.version_to_open = self.saver.version_to_open, None
        if path is not None:
            self.load_project(path)

    def confirm_leave(self) -> bool:
        """Ask about unsaved changes and return whether the project may be closed."""
        self.saver.check_file()
        if not self._session.dirty:
            return True
        drafts = self._session.drafts.values()
        match self._dialogs.ask_unsaved_changes(
            self._window, [f"{localise(draft.name)}: {draft.text[:80]}" for draft in drafts]
        ):
            case UnsavedChoice.SAVE:
                return self.saver.save()
            case UnsavedChoice.DISCARD:
                return True
        return False

    def _replace_project(self, project: Project, path: Path | None, version: str | None = None) -> None:
        self.about_to_open.emit()
        self._session.open(project, path, version=version)

    # --- inventories -------------------------------------------------------------------------------------------------

    def import_inventory(self, *, as_new_project: bool = False) -> None:
        """Ask for inventory files and import their guests as the workload."""
        paths = self._dialogs.ask_inventory_files(self._window)
        if paths:
            self.handle_files(paths, as_new_project=as_new_project)

    def read_inventory(self, paths: list[Path], *, as_new_project: bool = False) -> None:
        """Import an inventory, asking the user first if it is ambiguous or the project already has guests."""
        from wizard.flow.inventory.importing import ImportOptions
        from wizard.flow.inventory.machine_lists import read_machine_list

        def start_project() -> None:
            self._replace_project(self._new_project(), None)
            # A user with a hypervisor inventory continues in expert mode, as the start page announces.
            self._session.set_plain(plain=False)

        def import_guests(machines: MachineList, kept: tuple[GuestGroup, ...]) -> None:
            title = tr("The inventory cannot be read.")
            self._import_guests(
                machines, ImportOptions(), title, start_project if as_new_project else None, lambda: kept
            )

        def on_read(machines: MachineList) -> None:
            groups = () if as_new_project else self._session.project.workload.groups
            # A file that lists only servers replaces no VMs.
            if machines.is_certain and not (groups and machines.inventory and machines.inventory.totals.guests):
                import_guests(machines, groups)
                return
            dialog = self.open_review_dialog(machines, sum(group.count for group in groups))
            dialog.accepted.connect(lambda: import_guests(dialog.machines, () if dialog.replaces else groups))

        read_inventory, language = self._session.services.read_inventory, i18n.current_language()
        names = ", ".join(path.name for path in paths)

        def read() -> MachineList:
            return read_machine_list(names, lambda overrides: read_inventory(paths, language, overrides))

        self.run_in_background(
            tr("The inventory cannot be read."), tr("Reading …"), with_busy_bar_progress(self._window, read), on_read
        )

    def review_columns(self, imported: InventoryImport) -> None:
        """Show the column mapping of an import, and re-import if the user changes it."""

        def on_accepted() -> None:
            if dialog.machines is not imported.machines:
                self._reimport(imported, dialog.machines, imported.options)

        dialog = self.open_review_dialog(imported.machines, is_review=True)
        dialog.accepted.connect(on_accepted)

    def review_pasted_list(
        self, machines: MachineList, on_accepted: Callable[[MachineList], None], is_review: bool
    ) -> None:
        """Show how a pasted list is interpreted, and pass the confirmed result to ``on_accepted``."""
        dialog = self.open_review_dialog(machines, is_review=is_review)
        dialog.accepted.connect(lambda: on_accepted(dialog.machines))

    def reimport_with_options(self, imported: InventoryImport, options: ImportOptions) -> None:
        """Re-import an inventory's guests with different options; undoable."""
        self._reimport(imported, imported.machines, options)

    def open_review_dialog(
        self, machines: MachineList, existing_guests: int = 0, *, is_review: bool = False
    ) -> ImportReviewDialog:
        """Open the import review dialog; accepted answers are saved for later lists from the same sender."""
        from wizard.ui.files.list_dialog import ImportReviewDialog

        dialog = ImportReviewDialog(machines, existing_guests, self._window, is_review=is_review)

        def reread(answers: ColumnAnswers) -> MachineList | FileFault:
            try:
                return machines.reread(answers)
            except FileFault as fault:
                return fault

        def show_result(result: MachineList | FileFault) -> None:
            if isinstance(result, FileFault):
                dialog.show_error(tr("The list cannot be imported like this: each VM needs a name and a size."))
            else:
                dialog.show_machines(result)

        def on_answers_changed(answers: ColumnAnswers) -> None:
            self.cancel()
            self.run_in_background(
                tr("The inventory cannot be read."), tr("Reading …"), lambda: reread(answers), show_result
            )

        dialog.answers_changed.connect(on_answers_changed)
        dialog.accepted.connect(lambda: self._save_mapping(dialog.machines))
        dialog.rejected.connect(self.cancel)
        dialog.finished.connect(dialog.deleteLater)
        dialog.open()
        return dialog

    def _save_mapping(self, machines: MachineList) -> None:
        # Failing to save the mapping only means reviewing the next list again; it must not block the import.
        with suppress(*self._session.services.faults):
            machines.save_mapping()

    def _reimport(self, imported: InventoryImport, machines: MachineList, options: ImportOptions) -> None:
        title = tr("The inventory cannot be evaluated with these settings.")
        self._import_guests(
            machines,
            options,
            title,
            None,
            lambda: imported.non_imported_groups(self._session.project.workload.groups),
            is_reimport=True,
        )

    def _import_guests(
        self,
        machines: MachineList,
        options: ImportOptions,
        error_title: str,
        start_project: Callable[[], None] | None,
        kept_groups: Callable[[], tuple[GuestGroup, ...]],
        *,
        is_reimport: bool = False,
    ) -> None:
        """Convert an inventory to guest groups, asking the user for any figure that no guest specifies."""
        from wizard.flow.inventory.importing import MissingFigureFault

        services, language, inventory = self._session.services, i18n.current_language(), machines.inventory
        if inventory is None:
            return

        def build_draft() -> Any:
            try:
                return services.draft_project(inventory, language, options)
            except MissingFigureFault as problem:
                return problem

        def on_drafted(draft: Any) -> None:
            if isinstance(draft, MissingFigureFault):
                answer = self._ask_missing_figure(draft)
                if answer is not None:
                    assumed = replace(options.assumed, **{draft.field: answer})
                    self._import_guests(
                        machines,
                        replace(options, assumed=assumed),
                        error_title,
                        start_project,
                        kept_groups,
                        is_reimport=is_reimport,
                    )
                return
            if start_project is not None:
                start_project()
            self._apply_import(machines, inventory, draft, options, kept_groups(), is_reimport=is_reimport)
            if start_project is not None:
                self.opened.emit(StepId.WORKLOAD)

        self.run_in_background(error_title, tr("Reading …"), build_draft, on_drafted)

    def _ask_missing_figure(self, problem: MissingFigureFault) -> int | None:
        """Ask for a per-guest figure that the inventory lacks; return None if the user cancels."""
        codec: FieldCodec = NumberCodec(whole=True) if problem.field == "vcpus" else GUEST_SIZE_CODEC
        question = tr("Roughly how much does each VM have? You can change this later for each row.")
        lines = [*problem.lines_in(i18n.current_language()), question]
        while (text := self._dialogs.ask_missing_figure(self._window, lines)) is not None:
            try:
                if answer := codec.parse(text, i18n.current_language()):
                    return int(answer)
            except InputFault as error:
                lines = [lines[0], question, describe_input_error(error)]
        return None

    def _apply_import(
        self,
        machines: MachineList,
        inventory: Inventory,
        draft: Any,
        options: ImportOptions,
        kept_groups: tuple[GuestGroup, ...],
        *,
        is_reimport: bool,
    ) -> None:
        from wizard.flow.inventory.importing import merge_existing_servers
        from wizard.flow.inventory.migration_obstacles import merge_obstacles

        session, imported = self._session, draft.project
        project = session.project
        earlier_obstacles = project.workload.obstacles if kept_groups else ()
        # Added rows, and the same files read with other settings, keep the date of the figures.
        is_update = bool(kept_groups) or is_reimport
        workload = validated_copy(
            project.workload,
            as_of=(project.workload_date if is_update else None) or session.services.today(),
            groups=(*kept_groups, *imported.workload.groups),
            obstacles=merge_obstacles(earlier_obstacles, imported.workload.obstacles),
        )
        title = {} if project.title else {"title": imported.title}
        # Record the project's own row objects: the import is later looked up by their identity.
        existing = merge_existing_servers(project.existing, inventory, append=bool(kept_groups))
        updated = validated_copy(project, workload=workload, existing=existing, **title)
        audit = (*inventory.audit, *draft.audit)
        session.imports.append(
            InventoryImport(machines, inventory, options, audit, updated.workload.groups, kept_groups)
        )
        names = ", ".join(file.name for file in inventory.files)
        session.apply_change(updated, Text("Import of {names}", names=names))

    # --- background work --------------------------------------------------------------------------------------------

    def run_in_background(
        self,
        error_title: str,
        busy_text: str,
        function: Callable[[], Any],
        on_success: Callable[[Any], None],
        *,
        cancellable: bool = True,
    ) -> None:
        """Run ``function`` on the worker and pass its result on, or show its error under ``error_title``."""
        if self.busy:
            return
        self._error_title, self._on_success, self._cancellable = error_title, on_success, cancellable
        self.busy_changed.emit(busy_text)
        self._worker.submit(function)

    def _on_result(self, result: WorkResult) -> None:
        on_success, self._on_success = self._on_success, None
        self._cancellable = False
        self.busy_changed.emit("")
        if result.bug_trace is not None:
            self._dialogs.show_bug_report(self._window, result.bug_trace)
        elif result.stopped:
            self.cancelled.emit()
        elif result.fault is not None:
            self._dialogs.show_errors(
                self._window, self._error_title, error_lines(result.fault, i18n.current_language(), self._error_title)
            )
        elif on_success is not None:
            on_success(result.value)
