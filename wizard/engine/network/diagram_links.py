"""Links of the topology diagram: a design's cables, counted per pair of devices."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from wizard.model.results.cabling import CableRun, DiagramLink

_QDEVICE = "qdevice"


def diagram_links(runs: Sequence[CableRun], qdevice: bool = False) -> tuple[DiagramLink, ...]:
    """Return the number of cables between each pair of devices, by network.

    Nodes are named ``node-1`` …, new switches by part id and number, existing equipment ``lan`` and ``array``, and the
    other machines ``qdevice``, ``tie-breaker`` and ``backup``. A QDevice on an existing machine gets a link although it
    has no cable on the bill.
    """
    counts = Counter(((run.start.device, run.end.device), run.network, run.gbps) for run in runs)
    links = [DiagramLink(ends, network, count, gbps) for (ends, network, gbps), count in counts.items()]
    if qdevice and not any(_QDEVICE in link.ends for link in links):
        links.append(DiagramLink(ends=(_QDEVICE, "lan"), network=_QDEVICE, count=1, gbps=1))
    return tuple(links)
