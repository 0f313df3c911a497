"""The open project with its undo history and signals, which all parts of the session share."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from wizard.flow.steps import new_project
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.project.history import UndoHistory
from wizard.ui.state.navigation import Navigation
from wizard.ui.state.services import Services
from wizard.ui.state.undo import Undoable
from wizard.ui.text import i18n

if TYPE_CHECKING:
    from wizard.model.results.assessment import Assessment
    from wizard.model.sales.offer import Offer, OfferView


class OpenProject(Undoable[Project, str], QObject):
    """What the parts of :class:`wizard.ui.state.session.Session` see of it."""

    replaced = Signal()
    """Another project replaced the open one; views must clear everything from the old one."""
    project_changed = Signal()
    assessed = Signal()
    result_outdated = Signal()
    """The last result is still shown although the project has changed; ``assessed`` ends this state."""
    sizing_progressed = Signal(int)
    """The percentage done of a sizing that has already taken noticeably long."""
    busy_changed = Signal(bool)
    state_changed = Signal()
    language_changed = Signal()
    mode_changed = Signal()
    costs_toggled = Signal()
    catalogue_saved = Signal(str)
    """Carries a message for the status line, which may be empty."""
    notice = Signal(str)
    """Carries a message for the status line, such as why a click had no effect."""
    bug_found = Signal(str)

    def __init__(self, services: Services, parent: QObject | None) -> None:
        super().__init__(parent)
        self.services = services
        self.path: Path | None = None
        self.plain = services.preferences.get("mode") == "plain"
        self.navigation = Navigation(self)
        self._history = UndoHistory(new_project(i18n.current_language().code))

    @property
    def project(self) -> Project:
        """The current project."""
        return self._history.value

    @property
    def history(self) -> UndoHistory[Project]:
        """The project's undo steps. Only the session's own parts may change them."""
        return self._history

    def end_edit(self) -> None:
        """End the current edit, so that the next one is a separate undo step."""
        self._history.seal_step()

    def amend(self, update: Callable[[Project], Project]) -> None:
        """Change the project and all its undo steps, so that undo does not take the change back."""
        self._history.rewrite(update)
        self.announce_change()

    def build_offer(self, project: Project, assessment: Assessment, view: OfferView, *, renew: bool = False) -> Offer:
        """Return the offer of any assessed project; a worker may call this."""
        services = self.services
        return services.make_offer(project, assessment, on=services.today(), view=view, renew=renew)

    def apply_change(self, project: Project, name: Text, key: str | None = None, *, is_priced: bool = False) -> None:
        """Make ``project`` the current one; consecutive edits with the same ``key`` form one undo step."""
        raise NotImplementedError

    def announce_change(self, *, affects_figures: bool = True) -> None:
        """Tell the views that the project has changed, and size it."""
        raise NotImplementedError

    def request_sizing(self) -> None:
        """Size the project again, after parts or prices have changed."""
        raise NotImplementedError
