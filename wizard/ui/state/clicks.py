"""Apply priced choices in the order in which they were clicked, also if their price is not known yet."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from wizard.choices.configurator.keeping import pricer_of
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.ui.runtime.worker import Worker, WorkResult
from wizard.ui.state.services import error_lines
from wizard.ui.text.i18n import current_language, localise, tr

if TYPE_CHECKING:
    from wizard.ui.state.open_project import OpenProject
    from wizard.ui.state.sizing import BackgroundSizing

Click = Callable[[ChangePricer], PricedChange]


class ClickQueue(QObject):
    """The clicks that wait for their price."""

    def __init__(self, session: OpenProject, sizing: BackgroundSizing) -> None:
        super().__init__(session)
        self._sizing = sizing
        self._session = session
        self._clicks: deque[Click] = deque()
        self._worker = Worker(session.services.faults, self)
        self._worker.result_ready.connect(self._on_priced)
        self._worker.busy_changed.connect(session.busy_changed)

    @property
    def busy(self) -> bool:
        """Whether a click is being priced."""
        return self._worker.busy

    @property
    def are_pending(self) -> bool:
        """Whether a choice was clicked that the project does not have yet."""
        return bool(self._clicks)

    def apply_priced(self, change: PricedChange) -> None:
        """Make the result of a priced change the current project, as one undo step; refuse an outdated one."""
        if self._is_current(change):
            self._apply(change)
        else:
            self._report_refusal(tr("The project has changed since it was priced. Check the price, and click again."))

    def choose(self, price: Click, known: PricedChange | None = None) -> None:
        """Apply a click after all earlier ones. It is priced in the background, unless its ``known`` price holds."""
        if known is not None and self._is_current(known) and not self._clicks:
            self._apply(known)
            return
        self._clicks.append(price)
        if len(self._clicks) == 1:
            self._price_first()
        self._session.state_changed.emit()

    def take_back_last(self) -> None:
        """Forget the last click, which has not been applied yet."""
        self._clicks.pop()
        if not self._clicks:
            self._worker.cancel()
            self._session.assessed.emit()
        self._session.state_changed.emit()

    def clear(self) -> None:
        """Forget all clicks."""
        self._clicks.clear()
        self._worker.cancel()

    def _apply(self, change: PricedChange) -> None:
        if change.fault is not None and change.basis is not None and change.project is change.basis.project:
            self._report_refusal(localise(change.fault.faults[0]))
        self._session.end_edit()
        self._session.apply_change(change.project, change.title, is_priced=True)

    def _report_refusal(self, reason: str) -> None:
        self._session.notice.emit(tr("Your choice was not applied: {reason}", reason=reason))

    def _is_current(self, change: PricedChange) -> bool:
        basis = change.basis
        if basis is None:
            return True
        # The window's pricer may hold the project in the form in which an edit stores it.
        stored = pricer_of(self._sizing.project_to_edit, basis.assessment, basis.size, basis.on).project
        return basis.project in (self._session.project, stored)

    def _price_first(self) -> None:
        session = self._session
        price = self._clicks[0]
        project = session.project
        size = session.services.size
        today = session.services.today()
        project_to_edit = self._sizing.project_to_edit_task()

        def price_change() -> tuple[Project, PricedChange]:
            basis = project_to_edit()
            return project, price(pricer_of(basis, size(basis, today, depth="design"), size, today))

        self._worker.submit(price_change)

    def _on_priced(self, result: WorkResult) -> None:
        session = self._session
        if result.bug_trace is not None:
            session.bug_found.emit(result.bug_trace)
        if result.fault is not None:
            self._report_refusal(" ".join(error_lines(result.fault, current_language())))
        if result.value is None:
            self._clicks.popleft()
        elif result.value[0] is session.project:  # after an edit made meanwhile, the same click is priced again
            self._clicks.popleft()
            project, change = result.value
            if change.basis.project.budget == project.budget:  # Otherwise it was sized with other trade-offs.
                self._sizing.remember(project, change.basis.assessment)
            self._apply(change)
        if self._clicks:
            self._price_first()
        elif not self._sizing.is_due:  # nothing has changed, so the control must show the old state again
            session.assessed.emit()
            session.state_changed.emit()
