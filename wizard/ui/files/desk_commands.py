"""The commands of the seller's desk: the offers folder, the customer's decision, the orders and the renewal."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from wizard.model.values.faults import describe_os_error
from wizard.persistence.home import PROJECT_FOLDER_SETTING
from wizard.persistence.offer_numbers import start_register
from wizard.ui.files.dialogs import SAVE_FOLDER_SETTING, Dialogs
from wizard.ui.runtime.worker import run_and_wait
from wizard.ui.state.services import error_lines
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr

if TYPE_CHECKING:
    from wizard.model.inputs.offer_terms import OfferOutcome
    from wizard.model.inputs.project import Project
    from wizard.persistence.outcomes import WrittenOutcome
    from wizard.persistence.project_folders import ProjectSummary
    from wizard.ui.files.commands import FileCommands
    from wizard.ui.state.session import Session


class DeskCommands(QObject):
    """They work on project files that need not be open."""

    orders_saved = Signal(object)
    """Carries the written files."""

    def __init__(self, session: Session, dialogs: Dialogs, files: FileCommands, window: QWidget) -> None:
        super().__init__(window)
        self.session = session
        self.files = files
        self._dialogs = dialogs
        self._window = window
        session.navigation.offers_folder_requested.connect(self.choose_folder)
        session.navigation.orders_requested.connect(self._save_orders_of_open_project)

    def choose_folder(self) -> None:
        """Ask for the offers folder, and switch on running numbers in it."""
        preferences = self.session.services.preferences
        title = tr("Choose your offers folder. This switches on running offer numbers.")
        chosen = self._dialogs.ask_folder(self._window, title, preferences.get(PROJECT_FOLDER_SETTING) or "")
        if chosen is None:
            return
        folder = chosen.absolute()
        for setting in (PROJECT_FOLDER_SETTING, SAVE_FOLDER_SETTING):
            preferences.set(setting, str(folder))
        fault = run_and_wait(partial(start_register, folder), (OSError,)).fault
        message = tr("Running offer numbers are switched on for the projects in this folder.")
        if isinstance(fault, OSError):
            message = tr("Running offer numbers could not be switched on: {reason}", reason=describe_os_error(fault))
        self.session.offer_files.folder_chosen.emit()
        self.session.notice.emit(message)

    def ask_won_revision(self, summary: ProjectSummary) -> str | None:
        """Return the letter of the revision that the customer has accepted; None if the user cancels."""
        language = i18n.current_language()
        choices = {
            sent.label: tr(
                "Revision {label} of {day}: {amount}",
                label=sent.label,
                day=sent.date,
                amount=f"{language.money(sent.total_net)} {sent.currency}",
            )
            for sent in reversed(summary.revisions)
        }
        if len(choices) == 1:
            return summary.revisions[-1].label
        return self._dialogs.ask_choice(
            self._window, tr("Won"), tr("Which revision has the customer accepted?"), choices
        )

    def record_outcome(self, summary: ProjectSummary, label: str, outcome: OfferOutcome | None) -> bool:
        """Store a decision in a project file, and return whether that worked."""
        from wizard.persistence.outcomes import write_outcome

        title = tr("{name} cannot be saved.", name=summary.path.name)
        written: WrittenOutcome | None = self._run(title, partial(write_outcome, summary, label, outcome))
        if written is None:
            self.session.offer_files.reload()
            return False
        self.session.offer_files.update(written.summary)
        self._update_open_project(written, label, outcome)
        return True

    def _update_open_project(self, written: WrittenOutcome, label: str, outcome: OfferOutcome | None) -> None:
        """Give the decision to the project behind the start page too, so that saving it is no conflict."""
        from wizard.sending.status import with_revision_outcome

        session = self.session
        path = session.path
        if path is None or path.absolute() != written.summary.path or session.version != written.earlier_version:
            return
        was_saved = not session.dirty
        session.amend(lambda project: with_revision_outcome(project, label, outcome))
        session.mark_saved(path, written.version)
        if not was_saved:
            session.mark_unsaved()

    def _run(self, error_title: str, function: Callable[[], Any]) -> Any:
        """Return a function's result, or show why there is none."""
        result = run_and_wait(function, self.session.services.faults)
        if result.bug_trace is not None:
            self._dialogs.show_bug_report(self._window, result.bug_trace)
        elif result.fault is not None:
            lines = error_lines(result.fault, i18n.current_language(), error_title)
            self._dialogs.show_errors(self._window, error_title, lines)
        return result.value

    def save_orders(self, path: Path) -> None:
        """Ask for a folder, and write the orders for a won deal there."""
        self._save_orders(partial(self.session.services.read_project, path), path)

    def _save_orders_of_open_project(self) -> None:
        project = self.session.project
        self._save_orders(lambda: project, self.session.path)

    def _save_orders(self, read: Callable[[], Project], path: Path | None) -> None:
        from wizard.sending.orders import write_orders

        title = tr("Folder for the orders, which have your costs")
        folder = self._dialogs.ask_folder(self._window, title, "" if path is None else str(path.parent))
        if folder is None:
            return
        language = i18n.current_language()
        self.files.run_in_background(
            tr("The files cannot be written."),
            tr("Writing …"),
            lambda: write_orders(read(), folder, language),
            self.orders_saved.emit,
            cancellable=False,
        )

    def offer_renewal(self, path: Path) -> None:
        """Open the follow-up of a won deal, with only the renewal."""
        from wizard.choices.current_setup.follow_up import renewal_change
        from wizard.sending.copies import CopyChoice
        from wizard.sending.follow_up import follow_up

        services = self.session.services
        today = services.today()

        def read() -> Project:
            return renewal_change(today).apply(follow_up(services.read_project(path), today, services.sizer()))

        if self.files.confirm_leave():
            open_draft = partial(self.files.open_copy, choice=CopyChoice(after_sale=True))
            self.files.run_in_background(tr("An offer cannot be created yet."), tr("Reading …"), read, open_draft)
