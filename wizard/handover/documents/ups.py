"""The runbook step for the UPS. Source: Proxmox VE Administration Guide, "Shutdown Proxmox VE + Ceph HCI Cluster"."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.wording.locations import LOCATION_TITLE
from wizard.documents.wording.ups import describe_connection, describe_units, locations_with_ups
from wizard.handover.documents.steps import (
    HANDOVER_DIR,
    RunbookStep,
    RunbookTable,
    StepAction,
    StepWarning,
    run_on,
)
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.results.location import location_label
from wizard.model.values.text import Text

_COLUMNS = (
    (LOCATION_TITLE, 1.2),
    (Text("UPS"), 1.0),
    (Text("Estimated load"), 1.0),
    (Text("Start the shutdown after"), 1.2),
    (Text("Estimated runtime"), 1.0),
)
_SET_UP = Text(
    "Set up Network UPS Tools (NUT) with the network card of each UPS: as the primary on the first node of each "
    "cluster, and as a secondary on each backup server. Let upssched run “upsmon -c fsd” after the time in the "
    "table. The UPS must switch off after the shutdown and on when power returns, so that the machines start "
    "again."
)
_SCRIPT = Text(
    "The script power-cut stops all VMs, disarms HA, sets Ceph’s noout, and powers off the nodes. At the next start, "
    "it undoes all this, and names any VM that does not start. It runs only while this node is up."
)
_SCRIPT_COMMANDS = (
    f"install -m 755 {HANDOVER_DIR}/power-cut /usr/local/sbin/ && apt install nut",
    "sed -i '/^SHUTDOWNCMD/d' /etc/nut/upsmon.conf",
    """echo 'SHUTDOWNCMD "/usr/local/sbin/power-cut down"' >> /etc/nut/upsmon.conf""",
    "echo '@reboot root /usr/local/sbin/power-cut up' > /etc/cron.d/power-cut",
)
_SHARED_LOAD = Text("Divide the machines evenly among the units, and start the shutdown when any has lost mains power.")
_TWO_SETS = Text(
    "Connect one power supply of each machine to each set of units, and start the shutdown only when neither set has "
    "mains power."
)
_ROOMS = Text(
    "The script stops the whole cluster: run it only if all rooms lose power. If one does, migrate its VMs to another "
    "room and power off only its own machines."
)
_TEST = Text("The test shuts down all VMs at the location. Agree on a time with the customer.")


def ups_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that sets up and tests the shutdown on battery."""
    if not (supplies := locations_with_ups(plan.offer.design)):
        return
    minutes = Text("{n:minute|minutes}")
    rows = [
        (
            location_label(ups.units.location, location.count),
            describe_units(ups),
            Text("{watts} W", watts=ups.typical_watts),
            minutes.filled(n=ups.wait_minutes),
            minutes.filled(n=ups.runtime_minutes),
        )
        for location, ups in supplies
    ]
    actions: list[StepAction] = [RunbookTable(_COLUMNS, rows), _SET_UP]
    if any(ups.units.sharing > 1 for _, ups in supplies):
        actions.append(_SHARED_LOAD)
    if any(ups.units.count > ups.units.sharing for _, ups in supplies):
        actions.append(_TWO_SETS)
    if plan.offer.design.has_nodes:
        actions += (_SCRIPT, run_on((cluster.first_node for cluster in plan.installations), *_SCRIPT_COMMANDS))
    if any(cluster.design.rooms for cluster in plan.installations):
        actions.append(_ROOMS)
    actions += (StepWarning(_TEST), Text("Switch off the mains supply of the UPS, time the shutdown, and restore it."))
    expected = Text(
        "Every machine is off before the battery is empty. With the power back, the VMs that were running start by "
        "themselves. Repeat the test with the real VMs."
    )
    yield RunbookStep(Text("Set up the shutdown on power failure"), actions, expected)


def ups_installation_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that installs the UPS, before any machine is powered."""
    if not (supplies := locations_with_ups(plan.offer.design)):
        return
    rows = [
        (location_label(ups.units.location, location.count), describe_connection(ups)) for location, ups in supplies
    ]
    actions: list[StepAction] = [
        RunbookTable(((LOCATION_TITLE, 1), (Text("UPS"), 3)), rows),
        Text(
            "Mount the UPS and any battery packs at the bottom of the rack, and connect its network card to the "
            "management network. Power the machines, the storage system and the switches from it."
        ),
    ]
    if any(ups.needs_fixed_wiring for _, ups in supplies):
        actions.insert(
            0, StepWarning(Text("Book an electrician first: nothing can be powered before the UPS is wired."))
        )
    yield RunbookStep(Text("Install the UPS"), actions, Text("The UPS passes its self-test."))
