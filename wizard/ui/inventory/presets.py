"""The button that adds a typical VM or a group of virtual desktops to the table of VMs."""

from __future__ import annotations

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from wizard.model.results.gpu import BROKER_NOTICE
from wizard.project.applications import application_group
from wizard.project.desktops import DESKTOP_LABELS, desktop_group
from wizard.project.presets import load_presets
from wizard.ui.text.i18n import current_language, localise, tr
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.tables.table import RowsTable


class PresetMenu(QMenu):
    """The menu of the presets, with its button, and the notice that appears once desktops have been chosen."""

    def __init__(self, table: RowsTable, parent: QWidget) -> None:
        super().__init__(parent)
        self._table = table
        for application in load_presets().applications:
            sizes = self.addMenu(localise(application.text))
            for size, (label, _) in application.sizes.items():
                sizes.addAction(localise(label)).setData(f"{application.id}/{size}")
        self.addSeparator()
        for preset, label in DESKTOP_LABELS.items():
            self.addAction(localise(label)).setData(preset)
        self.triggered.connect(self._on_chosen)
        self.button = create_button(tr("Add a typical VM"), "menu", name="presets")
        self.button.setMenu(self)
        self.notice = create_label(localise(BROKER_NOTICE), "caption", wrap=True)
        self.notice.hide()

    def _on_chosen(self, action: QAction) -> None:
        preset, _, size = action.data().partition("/")
        if size:
            application = next(known for known in load_presets().applications if known.id == preset)
            group = application_group(application, size, localise(application.text))
        else:
            self.notice.show()
            group = desktop_group(preset, current_language())
        self._table.append_row(group, edited_column=1)
