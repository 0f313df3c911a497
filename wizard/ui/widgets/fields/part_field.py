"""A form field that pins a catalogue part or leaves the choice to the sizing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent

from wizard.documents.formatting import Formatter
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.runtime.worker import WorkResult
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.fields.form import FormField, ValueAccessor
from wizard.ui.widgets.fields.part_picker import PartPicker

if TYPE_CHECKING:
    from wizard.engine.explore.part_feasibility import PartKind

_POLL_INTERVAL_MS: Final = 200
_OPEN_KEYS: Final = (Qt.Key.Key_Down, Qt.Key.Key_Up, Qt.Key.Key_Space, Qt.Key.Key_F4)


class PartComboBox(ComboBox):
    """Displays the selected part. Typing starts a search in the part picker and does not change the selection."""

    picker_requested = Signal(str)

    def showPopup(self) -> None:
        """Request the part picker instead of the standard popup."""
        self.picker_requested.emit("")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Request the part picker, passing on a typed character as the search text."""
        typed = event.text().strip()
        shortcut = event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.MetaModifier)
        if event.key() in _OPEN_KEYS:
            self.picker_requested.emit("")
        elif typed and typed.isprintable() and not shortcut:
            self.picker_requested.emit(typed)
        else:
            event.ignore()


class PartField(FormField):
    """Shows the pinned part, or else the one that the sizing chose."""

    is_compact = True

    def __init__(self, session: Session, kind: PartKind, name: Text, accessor: ValueAccessor) -> None:
        super().__init__(session, f"preferences.{kind}", name, accessor=accessor)
        self._automatic_text = ""
        self._kind = kind
        self._names = session.services.part_names(i18n.current_language())[kind]
        self._picker: PartPicker | None = None
        self._checked_project: Project | None = None
        self._checked_path = ""
        self._exclusion_reasons: dict[str, Text | None] = {}
        """Filled by the worker thread that checks the parts; the picker shows the results so far."""
        self.combo = PartComboBox()
        self.combo.addItem("")
        self.combo.picker_requested.connect(self.open_picker)
        self.build_layout(self.combo)
        self._poll_timer = QTimer(self, interval=_POLL_INTERVAL_MS)
        self._poll_timer.timeout.connect(self._update_picker)
        session.parts_worker.result_ready.connect(self._on_worker_result)

    def refresh(self) -> None:
        """Show the pinned part."""
        self.show_error("")
        pinned = self.value()
        self.combo.setItemText(0, self._automatic_text if pinned is None else self._names.get(pinned, pinned))
        self.combo.setToolTip(escape_tooltip(self.combo.currentText()))

    def show_automatic(self, part: str | None, text: str = "") -> None:
        """Show the design's part, or the text for one that is in no catalogue, in place of an empty pin."""
        self._automatic_text = self._names.get(part or "", text or part or "–")
        self.refresh()

    def open_picker(self, search_text: str = "") -> None:
        """Open the part picker and start checking which parts fit the project."""
        session = self.session
        if self._picker is None:
            self._picker = PartPicker(self, localise(self.name))
            self._picker.part_chosen.connect(self.apply_value)
            self._picker.closed.connect(self._on_picker_closed)
        currency = session.assessment.currency if session.assessment is not None else session.services.currency()
        parts = session.services.offered_parts(session.project, self._kind)
        self._picker.open_at(self.combo, parts, self.value(), Formatter(i18n.current_language(), currency), search_text)
        if self._checked_project is not session.project or self._checked_path != session.pin_scope.path(
            session.project
        ):
            self._start_fit_check()
        self._update_picker()

    def _start_fit_check(self) -> None:
        session, kind, reasons = self.session, self._kind, dict[str, Text | None]()
        project, today, unfit = session.project, session.services.today(), session.services.unfit_reasons
        self._checked_project, self._exclusion_reasons = project, reasons
        self._checked_path = path = session.pin_scope.path(project)

        def check_parts() -> dict[str, Text | None]:
            for id, reason in unfit(project, today, kind, path):
                reasons[id] = reason
            return reasons

        session.parts_worker.submit(check_parts)
        self._poll_timer.start()

    def _update_picker(self) -> None:
        if self._picker is not None and self._picker.isVisible():
            self._picker.show_exclusions(dict(self._exclusion_reasons), done=not self._poll_timer.isActive())

    def _on_worker_result(self, answer: WorkResult) -> None:
        if self._poll_timer.isActive():
            self._poll_timer.stop()
            self._update_picker()
            if answer.bug_trace is not None:
                self.session.bug_found.emit(answer.bug_trace)

    def _on_picker_closed(self) -> None:
        if self._poll_timer.isActive():
            # The check is incomplete, so it runs again when the picker is reopened.
            self._poll_timer.stop()
            self._checked_project = None
            self.session.parts_worker.cancel()
