"""A form field that pins a catalogue part or leaves the choice to the sizing, which takes the cheapest."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent

from wizard.documents.words import Voice
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.ui.runtime.worker import Answer
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Combo, button
from wizard.ui.widgets.fields.form import Field
from wizard.ui.widgets.fields.part_list import PartList

if TYPE_CHECKING:
    from wizard.engine.explore.fitting import PartKind

_LOOK_MS: Final = 200
_OPEN: Final = (Qt.Key.Key_Down, Qt.Key.Key_Up, Qt.Key.Key_Space, Qt.Key.Key_F4)


class PartCombo(Combo):
    """Displays the selected part. Typing starts a search in the part picker and does not change the selection."""

    opened = Signal(str)

    def showPopup(self) -> None:
        """Request the part picker instead of the standard popup."""
        self.opened.emit("")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Request the part picker, passing on a typed character as the search text."""
        typed = event.text().strip()
        shortcut = event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.MetaModifier)
        if event.key() in _OPEN:
            self.opened.emit("")
        elif typed and typed.isprintable() and not shortcut:
            self.opened.emit(typed)
        else:
            event.ignore()


class PartField(Field):
    """Shows the pinned part, with a button that returns to automatic selection."""

    def __init__(self, session: Session, kind: PartKind, name: Text) -> None:
        super().__init__(session, f"preferences.{kind}", name)
        self._kind = kind
        self._names = session.services.parts()[kind]
        self._list: PartList | None = None
        self._about: Project | None = None
        self._against: dict[str, Text | None] = {}
        """Filled by the worker thread that checks the parts; the picker shows the results so far."""
        self.combo = PartCombo()
        self.combo.addItem("")
        self.combo.opened.connect(self.open_list)
        self.build(self.combo)
        self.automatic = button(tr("Automatic"), "link", name=f"automatic-{kind}")
        self.automatic.setAccessibleName(tr("Automatic: {name}", name=shown(name)))
        self.automatic.clicked.connect(self._on_automatic)
        self._row.addWidget(self.automatic)
        self._look = QTimer(self, interval=_LOOK_MS)
        self._look.timeout.connect(self._tell)
        session.parts_worker.answered.connect(self._on_answered)

    def refresh(self) -> None:
        """Show the pinned part."""
        self.say("")
        pinned = self.value()
        self.combo.setItemText(0, tr("cheapest option") if pinned is None else self._names.get(pinned, pinned))
        self.automatic.setVisible(pinned is not None)

    def open_list(self, typed: str = "") -> None:
        """Open the part picker and start checking which parts fit the project."""
        session = self.session
        if self._list is None:
            self._list = PartList(self, shown(self.name))
            self._list.chosen.connect(self.choose)
            self._list.closed.connect(self._on_closed)
        currency = session.assessment.currency if session.assessment is not None else session.services.currency()
        parts = session.services.offered(session.project, self._kind)
        self._list.open_at(self.combo, parts, self.value(), Voice(i18n.current(), currency), typed)
        if self._about is not session.project:
            self._try()
        self._tell()

    def _try(self) -> None:
        session, kind, against = self.session, self._kind, dict[str, Text | None]()
        project, today, unfit = session.project, session.services.today(), session.services.unfit
        self._about, self._against = project, against

        def work() -> dict[str, Text | None]:
            for id, reason in unfit(project, today, kind):
                against[id] = reason
            return against

        session.parts_worker.ask(work)
        self._look.start()

    def _tell(self) -> None:
        if self._list is not None and self._list.isVisible():
            self._list.tell(dict(self._against), done=not self._look.isActive())

    def _on_answered(self, answer: Answer) -> None:
        if self._look.isActive():
            self._look.stop()
            self._tell()
            if answer.report is not None:
                self.session.bug_found.emit(answer.report)

    def _on_closed(self) -> None:
        if self._look.isActive():
            # The check is incomplete, so it runs again when the picker is reopened.
            self._look.stop()
            self._about = None
            self.session.parts_worker.cancel()

    def _on_automatic(self) -> None:
        self.combo.setFocus(Qt.FocusReason.OtherFocusReason)
        self.choose(None)
