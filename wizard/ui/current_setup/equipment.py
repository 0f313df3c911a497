"""The card in which the customer's equipment is entered, with one row for each kind."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.current_setup.equipment import SERVERS_PATH, STORAGE_PATH
from wizard.choices.current_setup.follow_up import continues_sale
from wizard.choices.current_setup.subscriptions import SUBSCRIPTIONS_PATH, asks_for_subscriptions
from wizard.choices.current_setup.switches import SPEED_PATH
from wizard.documents.drawings.equipment import array_scene, equipment_scene, subscription_scene, switch_scene
from wizard.documents.drawings.scene import Scene
from wizard.model.results.installed import describe_installed_hardware
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.equipment_kinds import STORAGE_KIND, server_kind
from wizard.ui.current_setup.equipment_list import EquipmentList
from wizard.ui.current_setup.storage import ImportedDatastores
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_PADDING, Card, create_label, create_separator, show_text
from wizard.ui.widgets.collapsible import LinkedSection
from wizard.ui.widgets.fields.project_fields import ConditionalFields, create_field
from wizard.ui.widgets.graphics.drawing import Pictogram

_PROXMOX_PATHS: Final = ("existing.topology", "existing.version", "existing.replication")
_HYPERVISOR_WIDTH: Final = 170
_PICTURE_WIDTH: Final = 90
_BUTTON_WIDTH: Final = 80


class KindSection(LinkedSection):
    """A row for a kind of equipment. Add replaces it with the form in its body."""

    def __init__(self, title: str, picture: Scene, name: str) -> None:
        super().__init__(tr("Add"), name=f"open-{name}")
        self.button.setProperty("role", "")
        self.button.setMinimumWidth(_BUTTON_WIDTH)
        self.button.setAccessibleDescription(title)
        self.note = create_label("", "caption", wrap=True)
        pictogram = Pictogram(picture)
        pictogram.setFixedWidth(_PICTURE_WIDTH)
        self._row = QWidget()
        row = QHBoxLayout(self._row)
        row.setContentsMargins(0, 2, 0, 2)
        row.setSpacing(GAP)
        row.addWidget(pictogram)
        row.addWidget(create_label(title, "label"))
        row.addWidget(self.note, 1)
        row.addWidget(self.button, 0, Qt.AlignmentFlag.AlignVCenter)
        self.separator = create_separator()
        self.column.insertWidget(0, self.separator)
        self.column.insertWidget(1, self._row)
        self.column.setSpacing(8)
        self.body.setSpacing(8)
        self.toggled.connect(self._row.setHidden)


class EquipmentCard(Card):
    """A kind stays open once it has had data, so that its form never closes under the user's hands."""

    rearranged = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.body.setContentsMargins(CARD_PADDING, GAP, CARD_PADDING, GAP)
        self.body.setSpacing(8)
        self.invitation = QWidget()
        lines = QVBoxLayout(self.invitation)
        lines.setContentsMargins(0, 4, 0, 2)
        lines.setSpacing(2)
        lines.addWidget(create_label(tr("No existing equipment"), "heading"))
        hint = tr("Everything is offered new. Add what the customer could reuse, or click Next.")
        lines.addWidget(create_label(hint, "quiet", wrap=True))
        self.add(self.invitation)
        self.kinds = {
            SERVERS_PATH: KindSection(tr("Servers"), equipment_scene(0, 3, keeps_array=False), "servers"),
            STORAGE_PATH: KindSection(tr("Storage array or NAS"), array_scene(), "storage"),
            SPEED_PATH: KindSection(tr("Switches"), switch_scene(), "switches"),
            SUBSCRIPTIONS_PATH: KindSection(tr("Proxmox subscriptions"), subscription_scene(), "subscriptions"),
        }
        """The page adds the switches, and shows the subscriptions in a card of their own."""
        self._add_servers(self.kinds[SERVERS_PATH].body)
        self.storage = EquipmentList(session, STORAGE_KIND)
        self._datastores = ImportedDatastores(session)
        self.storage.column.insertWidget(1, self._datastores)
        self.kinds[STORAGE_PATH].body.addWidget(self.storage)
        self.lists = (self.servers, self.storage)
        for section in self.kinds.values():
            section.toggled.connect(self.rearranged)
            self.add(section)
        for rows, path in ((self.servers, SERVERS_PATH), (self.storage, STORAGE_PATH)):
            rows.rearranged.connect(self.rearranged)
            self.kinds[path].button.clicked.connect(rows.add_row)
        subscriptions = self.kinds[SUBSCRIPTIONS_PATH]
        subscriptions.toggled.connect(subscriptions.setHidden)
        session.replaced.connect(self._close_kinds)

    def _add_servers(self, column: QVBoxLayout) -> None:
        session = self._session
        self.servers = EquipmentList(session, server_kind(session.services.today().year))
        self.installed = create_label("", wrap=True)
        self.servers.column.insertWidget(1, self.installed)
        self._hypervisor = create_field(session, "existing.hypervisor").without_label()
        self._hypervisor.setFixedWidth(_HYPERVISOR_WIDTH)
        self._hypervisor_label = create_label(localise(self._hypervisor.name), "caption")
        self.servers.foot.addWidget(self._hypervisor_label)
        self.servers.foot.addWidget(self._hypervisor)
        fields = [create_field(session, path).with_caption() for path in _PROXMOX_PATHS]
        self._proxmox = ConditionalFields(session, *fields, columns=len(fields))
        column.addWidget(self.servers)
        column.addWidget(self._proxmox)

    def open_kinds_with_data(self) -> None:
        """Open each kind that has an entry or invalid input."""
        project = self._session.project
        existing = project.existing
        has_servers = bool(existing.servers) or any(field.is_set() for field in self._proxmox.fields.values())
        if not continues_sale(project):  # Its first card has these.
            has_servers |= self._hypervisor.is_set() or describe_installed_hardware(project) is not None
        has_data = {
            SERVERS_PATH: has_servers,
            STORAGE_PATH: bool(existing.storage or existing.datastores),
            SPEED_PATH: existing.switch_gbps is not None,
            SUBSCRIPTIONS_PATH: asks_for_subscriptions(project),
        }
        for path, section in self.kinds.items():
            if has_data[path] or any(rejected.startswith(path) for rejected in self._session.rejected_inputs):
                section.button.setChecked(True)
        is_empty = not any(has_data.values())
        self.invitation.setVisible(is_empty)
        self.kinds[SERVERS_PATH].separator.setVisible(is_empty)

    def refresh(self) -> None:
        """Show the project's equipment. A field that does not apply stays while it holds a value."""
        project = self._session.project
        existing = project.existing
        has_own_card = continues_sale(project)
        installed = None if has_own_card else describe_installed_hardware(project)
        show_text(self.installed, localise(installed))
        self.servers.starts_with_empty_row = installed is None
        for widget in (self.servers, self._hypervisor, self._datastores, self.storage):
            widget.refresh()
        for part in (self._hypervisor_label, self._hypervisor):
            part.setVisible(not has_own_card and (bool(existing.servers) or self._hypervisor.is_set()))
        has_value = any(field.is_set() for field in self._proxmox.fields.values())
        self._proxmox.setVisible(has_value or (existing.runs_proxmox and bool(existing.servers)))
        self._proxmox.refresh()

    def _close_kinds(self) -> None:
        for section in self.kinds.values():
            section.button.setChecked(False)
        self.open_kinds_with_data()
