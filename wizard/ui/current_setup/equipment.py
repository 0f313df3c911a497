"""The card in which the customer's servers and storage are entered."""

from __future__ import annotations

from typing import Final

from wizard.model.results.installed import describe_installed_hardware
from wizard.ui.current_setup.controls import GAP
from wizard.ui.current_setup.equipment_kinds import STORAGE_KIND, server_kind
from wizard.ui.current_setup.equipment_list import EquipmentList
from wizard.ui.current_setup.storage import ImportedDatastores
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise
from wizard.ui.widgets.base import CARD_PADDING, Card, create_label, create_separator, show_text
from wizard.ui.widgets.fields.project_fields import ConditionalFields, create_field

_PROXMOX_PATHS: Final = ("existing.topology", "existing.version", "existing.replication")
_HYPERVISOR_WIDTH: Final = 170


class EquipmentCard(Card):
    """Starts with one empty row of each kind, which stores nothing."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.body.setContentsMargins(CARD_PADDING, GAP, CARD_PADDING, GAP)
        self.body.setSpacing(8)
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
        self.storage = EquipmentList(session, STORAGE_KIND)
        self._datastores = ImportedDatastores(session)
        self.storage.column.insertWidget(1, self._datastores)
        self.lists = (self.servers, self.storage)
        self.last_separator = create_separator()
        """Stands above the switches, which the page adds."""
        for widget in (self.servers, self._proxmox, create_separator(), self.storage, self.last_separator):
            self.add(widget)

    def refresh(self) -> None:
        """Show the project's equipment. A field that does not apply stays while it holds a value."""
        existing = self._session.project.existing
        installed = describe_installed_hardware(self._session.project)
        show_text(self.installed, localise(installed))
        self.servers.starts_with_empty_row = installed is None
        for widget in (self.servers, self._hypervisor, self._datastores, self.storage):
            widget.refresh()
        for part in (self._hypervisor_label, self._hypervisor):
            part.setVisible(bool(existing.servers) or self._hypervisor.is_set())
        has_value = any(field.is_set() for field in self._proxmox.fields.values())
        self._proxmox.setVisible(has_value or (existing.runs_proxmox and bool(existing.servers)))
        self._proxmox.refresh()
