"""Cable selection: the cheapest cable for a class of ports, and that of the QDevice host."""

from __future__ import annotations

from wizard.engine.cluster.network import PortClass
from wizard.engine.requirements.context import Context
from wizard.model.parts.catalogue import Cable, Catalogue


def cheapest_cable(kind: PortClass, catalogue: Catalogue) -> Cable | None:
    """Return the cheapest cable that fits a port type and supports its speed."""
    matching = [cable for cable in catalogue.cables if cable.connector == kind.connector and cable.gbps >= kind.gbps]
    return min(matching, key=lambda cable: (cable.cents, cable.id), default=None)


def qdevice_port(context: Context) -> PortClass:
    """Return the port type of the QDevice host, which reaches the nodes over the customer's network."""
    return PortClass(context.rules.whole("network.corosync_gbps"), "RJ45")


def qdevice_cable(context: Context) -> Cable | None:
    """Return the cable for the QDevice host."""
    return cheapest_cable(qdevice_port(context), context.catalogue)
