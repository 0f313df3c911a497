"""The menu that adds a failure, also of a device that the picture does not show."""

from __future__ import annotations

from collections.abc import Container, Sequence
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from wizard.choices.results.failure_list import worded_titles
from wizard.model.results.failures import Device, DeviceKind
from wizard.model.values.text import Text
from wizard.ui.text.i18n import localise

_GROUPS: Final[dict[Text, tuple[DeviceKind, ...]]] = {
    Text("Nodes"): ("node",),
    Text("Switches"): ("switch",),
    Text("Power feeds and racks"): ("power-feed",),
    Text("Sites and their links"): ("site", "site-link"),
    Text("Backup and witness"): ("backup-server", "witness"),
    Text("Cables and storage"): ("link",),
}


class DeviceMenu(QMenu):
    """A submenu for each kind of device, in which the failed ones are ticked."""

    device_toggled = Signal(str)

    def __init__(self, parent: QWidget, *, is_plain: bool) -> None:
        super().__init__(parent)
        titles = worded_titles(list(_GROUPS), is_plain=is_plain)
        self._submenus = {kinds: self.addMenu(localise(titles[title])) for title, kinds in _GROUPS.items()}
        for submenu in self._submenus.values():
            submenu.setProperty("role", "ticks")
        self.device_actions: dict[str, QAction] = {}

    def show_devices(self, devices: Sequence[Device], failed: Container[str]) -> None:
        """List the devices, and hide the submenus that have none."""
        self.device_actions = {}
        for kinds, submenu in self._submenus.items():
            submenu.clear()
            for device in (device for device in devices if device.what in kinds):
                action = submenu.addAction(localise(device.title).replace("&", "&&"))
                action.setObjectName(device.key)
                action.setCheckable(True)
                action.setChecked(device.key in failed)
                action.triggered.connect(self._on_triggered)
                self.device_actions[device.key] = action
            submenu.menuAction().setVisible(not submenu.isEmpty())

    def _on_triggered(self) -> None:
        self.device_toggled.emit(self.sender().objectName())
