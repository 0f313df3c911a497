"""The dialog that compares options side by side, and in which they are chosen, renamed and removed."""

from __future__ import annotations

from itertools import pairwise
from typing import Final, cast

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QCheckBox, QGridLayout, QHBoxLayout, QSizePolicy, QWidget

from wizard.documents.offer.option_comparison import COMPARISON_LEGEND
from wizard.flow.results.comparison import (
    compare_options,
    design_title,
    has_comparison,
    keep_offered,
    offer_column,
    with_compared,
)
from wizard.flow.results.options import remove_option, rename_option
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import MAX_COMPARED, ComparedDesign, Project
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.sales.option_comparison import OptionComparison
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.ui.configurator.compare_table import LABEL_WIDTH, ColumnActions, ComparisonTable, PriceTable
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.tools.tool import ToolDialog
from wizard.ui.widgets.base import clear_layout, create_button, create_label

_CHOICES_PER_LINE: Final = 8
_CHECK_BOX_WIDTH: Final = 50
"""Width of a check box with its spacing, without the name [px]."""


class ComparisonTool(ToolDialog):
    """Shows the comparison of the open project, and follows its changes."""

    guide_page = "design"
    preferred_size = (1480, 800)
    export_requested = Signal()

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Compare options"))
        self.setAcceptDrops(False)
        self.comparison: OptionComparison | None = None
        self._job = self.create_job()
        self._choices: dict[ComparedDesign, QCheckBox] = {}
        self._change_count = 0
        """Number of changes made here that can still be undone."""

    def build(self) -> WorkSteps:
        """Build the choice of columns, the table and the buttons."""
        self._choice_grid = QGridLayout()
        self.table = ComparisonTable(tr("Designs compared"))
        self.prices = PriceTable()
        self._column.setSpacing(8)
        self._choice_grid.setHorizontalSpacing(16)
        self._choice_grid.setColumnStretch(_CHOICES_PER_LINE + 1, 1)
        self.add_section(self._choice_grid)
        self.add_section(self.table, 1)
        self.add_section(self.prices)
        yield
        self.add_section(self._build_column_actions())
        self._problems = create_label(role="error", wrap=True)
        self._problems.hide()
        self.add_section(self._problems)
        self.add_section(self._build_footer())
        self.add_shortcut(QKeySequence.StandardKey.Undo, self._undo)
        self.add_shortcut("Ctrl+Shift+K", self._keep_button.click)
        self.add_shortcut("Ctrl+E", self._export_button.click)
        self.session.project_changed.connect(self._refresh)
        self._refresh()

    @property
    def initial_focus(self) -> QWidget:
        """The table."""
        return self.table

    def _build_column_actions(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(0)
        row.addSpacing(LABEL_WIDTH)
        self._column_actions = [ColumnActions(number) for number in range(MAX_COMPARED)]
        for actions in self._column_actions:
            actions.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
            actions.offer_requested.connect(self._offer)
            actions.rename_requested.connect(self._rename)
            actions.remove_requested.connect(self._remove)
            row.addWidget(actions, 1)
        return row

    def _build_footer(self) -> QHBoxLayout:
        self._keep_button = create_button(tr("Keep as option"), name="keep-option")
        self._keep_button.clicked.connect(self._keep)
        self._undo_button = create_button(tr("Undo"), name="undo-comparison")
        self._export_button = create_button(tr("Export"), "primary", name="export-comparison")
        close_button = create_button(tr("Close"), name="close-comparison")
        self._undo_button.clicked.connect(self._undo)
        self._export_button.clicked.connect(self._export)
        close_button.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(create_label(localise(COMPARISON_LEGEND), "caption", wrap=True), 1)
        for button in (self._keep_button, self._undo_button, close_button, self._export_button):
            row.addWidget(button)
        return row

    # --- display ------------------------------------------------------------------------------------------------------

    def _refresh(self) -> None:
        if not self.isVisible():
            return
        project = self.session.project
        unedited = self.session.project_before_edits
        size = self.session.services.size
        today = self.session.services.today()
        self._job.run(
            tr("Comparing …"),
            tr("The options cannot be compared."),
            lambda: compare_options(project, size, today, unedited=unedited),
            self._show_comparison,
            self.reject,
        )

    def cancel(self) -> None:
        """Close the dialog, whose table would no longer match the project."""
        self.reject()

    def _show_comparison(self, comparison: OptionComparison) -> None:
        self.comparison, focused = comparison, cast("QWidget | None", self.focusWidget())
        self._show_choices(comparison)
        self.table.show_comparison(comparison)
        self.prices.show_prices(comparison)
        for number, actions in enumerate(self._column_actions):
            actions.setVisible(number < len(comparison.columns))
            if number < len(comparison.columns):
                actions.show_column(comparison.columns[number], is_offered=number == 0)
        self._show_problems([localise(problem) for problem in comparison.problems])
        self._keep_button.setEnabled(self._with_offered_kept() is not self.session.project)
        self._undo_button.setEnabled(self._change_count > 0)
        self._export_button.setEnabled(comparison.columns[0].is_available)
        if not self.is_ready:
            self.mark_ready()
            return
        if focused is None or not (focused.isVisible() and focused.isEnabled()):
            self.table.setFocus()
        names = ", ".join(localise(column.title) for column in comparison.columns)
        announce(tr("Compared, the offered design first: {names}", names=names), "comparison")

    def _show_problems(self, lines: list[str]) -> None:
        self._problems.setText("\n".join(lines))
        self._problems.setVisible(bool(lines))

    def _show_choices(self, comparison: OptionComparison) -> None:
        designs = [ComparedDesign(option=option.name) for option in self.session.project.options]
        designs += (ComparedDesign(standard=standard) for standard in DESIGN_STANDARDS)
        if designs != list(self._choices):
            self._build_choices(designs)
        offered, *others = comparison.columns
        # The design before the edits gives way to a chosen column.
        shown = [offered.design, *(column.design for column in others if column.design is not None)]
        for design, box in self._choices.items():
            box.blockSignals(True)
            box.setChecked(design in shown)
            box.blockSignals(False)
            box.setEnabled(design in shown[1:] or (design not in shown and len(shown) < MAX_COMPARED))

    def _build_choices(self, designs: list[ComparedDesign]) -> None:
        clear_layout(self._choice_grid)
        self._choice_grid.addWidget(create_label(tr("Columns (up to {n}):", n=MAX_COMPARED), "label"), 0, 0)
        self._choices = {}
        width = (self.width() - LABEL_WIDTH) // min(len(designs), _CHOICES_PER_LINE) - _CHECK_BOX_WIDTH
        for index, design in enumerate(designs):
            name = localise(design_title(design))
            label = self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideRight, width)
            box = self._choices[design] = QCheckBox(label.replace("&", "&&"))
            box.setObjectName(f"compare-{design.standard or index}")
            box.setAccessibleName(tr("Compare {name}", name=name))
            box.toggled.connect(self._store_choice)
            self._choice_grid.addWidget(box, index // _CHOICES_PER_LINE, 1 + index % _CHOICES_PER_LINE)
        # The new boxes come first in the tab order, as on the screen.
        for before, after in pairwise((self._export_button, *self._choices.values(), self.table)):
            self.setTabOrder(before, after)

    # --- changes ------------------------------------------------------------------------------------------------------

    def _apply(self, project: Project, name: Text) -> None:
        if project != self.session.project:
            self._change_count += 1
            self.session.apply_change(project, name)

    def _undo(self) -> None:
        if self._change_count:
            self._change_count -= 1
            self.session.undo()

    def _store_choice(self) -> None:
        chosen = tuple(design for design, box in self._choices.items() if box.isChecked())[:MAX_COMPARED]
        self._apply(with_answer(self.session.project, "comparison", chosen), Text("Choose the compared designs"))

    def _offer(self, design: ComparedDesign) -> None:
        if self.comparison is None or self._job.busy:
            return
        session = self.session
        language = session.services.language(session.project.customer.language)
        project = offer_column(session.project, self.comparison, design, language)
        self._apply(project, Text("Offer “{name}”", name=design_title(design)))

    def _with_offered_kept(self) -> Project:
        project = self.session.project
        language = self.session.services.language(project.customer.language)
        return project if self.comparison is None else keep_offered(project, self.comparison, language)

    def _keep(self) -> None:
        if not self._job.busy:
            self._apply(self._with_offered_kept(), Text("Keep as option"))

    def _rename(self, name: str, new_name: str) -> None:
        try:
            project = rename_option(self.session.project, name, new_name)
        except InputFault as fault:
            lines = list(error_lines(fault, i18n.current_language()))
            self._show_problems(lines)
            announce(" ".join(lines))
        else:
            self._apply(project, Text("Rename option “{name}”", name=name))

    def _remove(self, name: str) -> None:
        self._apply(remove_option(self.session.project, name), Text("Remove option “{name}”", name=name))

    def _export(self) -> None:
        """Close the dialog and export the offer, with the table as it is shown."""
        project = self.session.project
        if self.comparison is not None and project.comparison is None and not has_comparison(project):
            self._apply(with_compared(project, self.comparison), Text("Choose the compared designs"))
        self.reject()
        self.export_requested.emit()
