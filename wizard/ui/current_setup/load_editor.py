"""The fields for the CPU load of one source cluster, or of all hosts."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QFrame, QVBoxLayout

from wizard.choices.current_setup.host_load import describe_unused_load
from wizard.inventory.entered_load import cluster_load, with_cluster_load
from wizard.model.imported.measured import STATISTIC_LABELS
from wizard.model.imported.source_clusters import source_label
from wizard.model.inputs.stored_inventory import Location
from wizard.model.labels.names import join_texts
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.text.parsers import NumberCodec
from wizard.ui.widgets.base import create_label, show_text
from wizard.ui.widgets.fields.form import ChoiceField, LineField, ValueAccessor
from wizard.ui.widgets.fields.project_fields import ProjectFields

_PATH: Final = "inventory.hosts.load"


class LoadEditor(QFrame):
    """Opens below the bar of a CPU load."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.source: Location | None = None
        self.setObjectName("load-editor")
        self.setProperty("role", "inset")
        self._title = create_label("", "label", wrap=True)
        hint = tr("vCenter shows this figure in the cluster’s CPU chart for the last month.")
        self.percent = LineField(
            session,
            f"{_PATH}.cpu_percent",
            Text("CPU load, %"),
            NumberCodec("%"),
            accessor=self._accessor("cpu_percent"),
        )
        self.statistic = ChoiceField(
            session,
            f"{_PATH}.statistic",
            Text("Load measured as"),
            list(STATISTIC_LABELS.items()),
            accessor=self._accessor("statistic"),
        )
        self.days = LineField(
            session, f"{_PATH}.days", Text("Days measured"), NumberCodec(whole=True), accessor=self._accessor("days")
        )
        fields = (field.with_caption() for field in (self.percent, self.statistic, self.days))
        self._fields = ProjectFields(session, *fields, columns=3)
        self.remark = create_label("", "caption", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(12, 8, 12, 8)
        for widget in (self._title, self._fields, create_label(hint, "caption", wrap=True), self.remark):
            column.addWidget(widget)
        self.hide()

    def _accessor(self, field: str) -> ValueAccessor:
        return ValueAccessor(
            lambda project: getattr(cluster_load(project, self.source), field, None),
            lambda project, value: with_cluster_load(project, self.source, current_language(), **{field: value}),
        )

    def toggle(self, source: Location | None) -> None:
        """Open the fields for a source cluster or for all hosts, or close them if they are open for these."""
        is_closing = not self.isHidden() and source == self.source
        self.close_fields()
        if is_closing:
            return
        self.source = source
        self.show()
        self.refresh()
        self.percent.edit.setFocus()
        self.percent.edit.selectAll()

    def close_fields(self) -> None:
        """Hide the fields. Unreadable input must not pass to another cluster."""
        for path in self._fields.fields:
            self._session.rejected_inputs.drop(path)
        self.hide()

    def refresh(self) -> None:
        """Show the load, and what is not used of it."""
        if self.isHidden():
            return
        project = self._session.project
        title = tr("CPU load of the hosts")
        if self.source is not None:
            title = tr("CPU load of {cluster}", cluster=source_label(self.source))
        self._title.setText(title)
        self._fields.refresh()
        remarks = describe_unused_load(
            project, cluster_load(project, self.source), project.existing.servers, self.source
        )
        show_text(self.remark, localise(join_texts(remarks, " ")))
