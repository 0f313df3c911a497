"""The tool in which a project waives or changes planning rules."""

from __future__ import annotations

from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.ui.files.dialogs import Dialogs
from wizard.ui.rules.standard import HouseStandardButtons, RuleWaivers
from wizard.ui.rules.table import RulesCard
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import Card, create_button
from wizard.ui.widgets.fields.project_fields import create_field
from wizard.ui.widgets.scroll import ScrollPage


class RulesTool(ToolDialog):
    """Each change applies to the project at once."""

    guide_page = "design-standards"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Planning rules"))
        self.setAcceptDrops(False)

    def build(self) -> WorkSteps:
        """Put the standard with its waivers beside the table of rules."""
        session = self.session
        self._standard = create_field(session, "preferences.standard")
        self._waivers = RuleWaivers(session)
        card = Card()
        card.add(self._standard)
        card.add(self._waivers)
        card.body.addStretch(1)
        scroll = ScrollPage()
        scroll.setWidget(card)
        self.rules = RulesCard(session, session.services.rulebook())
        columns = QHBoxLayout()
        columns.addWidget(scroll, 1)
        columns.addWidget(self.rules, 2)
        self.add_section(columns, 1)
        self._house_standard = HouseStandardButtons(session)
        close_button = create_button(tr("Close"), name="close-rules")
        close_button.clicked.connect(self.reject)
        footer = QHBoxLayout()
        footer.addWidget(self._house_standard, 1)
        footer.addWidget(close_button)
        self.add_section(footer)
        yield
        self.add_shortcut(QKeySequence.StandardKey.Undo, session.undo)
        self.add_shortcut(QKeySequence.StandardKey.Redo, session.redo)
        session.project_changed.connect(self._refresh)
        self._refresh()
        self.mark_ready()

    @property
    def initial_focus(self) -> QWidget:
        """The search field."""
        return self.rules.search_edit

    def _refresh(self) -> None:
        for widget in (self._standard, self._waivers, self.rules, self._house_standard):
            widget.refresh()
