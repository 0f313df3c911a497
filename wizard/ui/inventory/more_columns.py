"""The switch for the further columns of the table of VMs."""

from __future__ import annotations

from operator import attrgetter

from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import Text
from wizard.project.site_layout import branch_sites
from wizard.ui.inventory.guest_columns import MAIN_COLUMNS
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.fields.project_fields import FoldedSection
from wizard.ui.widgets.tables.table import RowsTable


class MoreColumns(FoldedSection):
    """Shows the other columns. While they are folded, it names those in which a row has a value."""

    def __init__(self, table: RowsTable) -> None:
        super().__init__(tr("More columns"), "more-columns", other_answers=self._set_columns)
        self._table = table
        self._further = [column for column in table.model.columns if column.key not in MAIN_COLUMNS]
        self.column.setSpacing(0)
        # The totals take the room beside the button.
        self.summary.setWordWrap(True)
        self.column.insertWidget(1, self.summary)
        self.title_row.addStretch(1)
        self.toggled.connect(self._show_columns)
        table.controller.changed.connect(self.refresh)
        self._show_columns()

    def refresh(self) -> None:
        """Unfold the columns if one of them holds invalid input."""
        keys = {
            path.rpartition(".")[2] for path in self._table.session.rejected_inputs if path.startswith(self._table.path)
        }
        if any(column.key in keys for column in self._further):
            self.button.setChecked(True)
        if self._main_columns() != self._unfolded:
            self._show_columns()
        super().refresh()

    def show_summary(self) -> None:
        super().show_summary()
        self.summary.setVisible(bool(self.summary.text()))

    def _show_columns(self) -> None:
        self._unfolded = self._main_columns()
        self._table.show_only_columns(None if self.is_open else self._unfolded)

    def _main_columns(self) -> tuple[str, ...]:
        # With branches, this table is where VMs are assigned to them.
        return (*MAIN_COLUMNS, "site") if branch_sites(self._table.session.project) else MAIN_COLUMNS

    def _set_columns(self) -> list[Text]:
        project = self._table.session.project
        return [
            Text("{name}", name=localise(column.title).partition(", ")[0])  # without its unit
            for column in self._further
            if column.applies_to(project)
            and column.key not in self._main_columns()
            and set(map(attrgetter(column.key), project.workload.groups))
            - {GuestGroup.model_fields[column.key].default}
        ]
