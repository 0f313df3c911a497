"""The fold of the Current setup step."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.choices.current_setup.follow_up import continues_sale
from wizard.choices.current_setup.hardware_ways import PlannedCluster, has_reuse_rows, reusable_clusters
from wizard.choices.current_setup.overview import has_imported_hosts
from wizard.choices.current_setup.reuse_questions import MAX_COUNTS, RETIRE_PATH, count_servers
from wizard.choices.current_setup.subscriptions import SUBSCRIPTIONS_PATH, asks_for_subscriptions
from wizard.choices.current_setup.switches import CONNECTOR_PATH
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.ui.current_setup.witness import WitnessField
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.fields.project_fields import ConditionalFields, MoreSection, create_field

_SPEED_PATH: Final = "existing.switch_gbps"
_IMPORTED_PATHS: Final = (
    "existing.servers.",
    "existing.storage.",
    "existing.keep_nodes",
    "existing.hypervisor",
    "existing.topology",
    "existing.replication",
    "existing.version",
)


class RareEquipment(MoreSection):
    """The witness, an unusual switch speed and what to retire. The page may add the rows of equipment."""

    def __init__(self, session: Session) -> None:
        card = Card()
        super().__init__("", card)
        self._session = session
        self.unnamed_paths = (SUBSCRIPTIONS_PATH,)
        self.witness = WitnessField(session)
        speed = create_field(session, _SPEED_PATH, Text("Exact switch speed"))
        self._fields = ConditionalFields(session, self.witness, speed, RETIRE_PATH, columns=3)
        self._keep = create_field(session, "existing.keep_nodes")
        card.add(self._fields)
        card.add(self._keep)

    def refresh(self) -> None:
        """Show the fields that apply, and name them beside the closed fold."""
        project = self._session.project
        clusters = reusable_clusters(project)
        asks_to_retire = _asks_to_retire(project, clusters)
        shown = set(self._fields.fields)
        if not asks_to_retire:
            shown.remove(RETIRE_PATH)
        self._fields.show_only(shown)
        # As soon as there are servers and VMs, the priced cards ask this.
        asks_to_keep = not any(cluster.allows("keep") for cluster in clusters)
        self._keep.setVisible(asks_to_keep)
        self._keep.refresh()
        self.unnamed_paths = () if _SPEED_PATH in self._session.rejected_inputs else (_SPEED_PATH,)
        self.unnamed_paths += (CONNECTOR_PATH, SUBSCRIPTIONS_PATH)
        if continues_sale(project):
            self.unnamed_paths += _IMPORTED_PATHS
            self.topics = tr("Further equipment, witness")
        elif has_imported_hosts(project):
            self.unnamed_paths += _IMPORTED_PATHS
            self.topics = tr("Details of servers and storage, witness, other switch speeds")
        elif asks_to_retire:
            self.topics = tr("Witness, other switch speeds, servers to retire")
        elif asks_to_keep:
            self.topics = tr("Witness, other switch speeds, an offer for backup only")
        else:
            self.topics = tr("Witness, other switch speeds")
        if has_imported_hosts(project) and not asks_for_subscriptions(project):
            self.topics = tr("{topics}, Proxmox subscriptions", topics=self.topics)
        super().refresh()


def _asks_to_retire(project: Project, clusters: Sequence[PlannedCluster]) -> bool:
    """Return whether a field must ask for the number, because Hardware reuse has no segment for each."""
    existing = project.existing
    if not has_reuse_rows(clusters):
        return bool(existing.servers or existing.retire)
    if not existing.keep_nodes:
        return bool(existing.retire)
    return count_servers(clusters[0]) >= MAX_COUNTS
