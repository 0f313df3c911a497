"""Print how far the predicted Ceph capacity is from Ceph's own placements; ``docs/measurements.md`` quotes it."""

import json
from statistics import median

from tests.support.paths import DATA
from wizard.choices.configurator.layout_capacity import layout_capacity
from wizard.model.results.layout import CephLayout
from wizard.model.values.units import TIB


def accuracy_report_lines():
    rows = json.loads((DATA / "ceph-placements.json").read_bytes())["rows"]
    deviations = {"Equal capacity": [], "Unequal hosts or sites": []}
    usable = []
    for _, hosts, sites, pool, lost, _, _, reference in rows:
        if "chunks_per_host" in pool:
            continue
        sites = sites or [None] * len(hosts)
        layout = {
            "format": "rackwright-layout/1",
            "storage": "ceph",
            "lost": lost,
            "pool": {"kind": "erasure" if "data" in pool else "replicated", **pool},
            "hosts": [
                {"name": f"h{index}", "site": site, "osds": [round(size * TIB) for size in osds]}
                for index, (site, osds) in enumerate(zip(sites, hosts, strict=True))
            ],
        }
        capacity = layout_capacity(CephLayout.model_validate(layout))
        equal = len({round(sum(osds), 6) for osds in hosts}) == len({sites.count(site) for site in sites}) == 1
        group = "Equal capacity" if equal else "Unequal hosts or sites"
        deviations[group].append(round(100 * (capacity.balanced_bytes / TIB / reference - 1), 2))
        usable.append(100 * capacity.usable_bytes / TIB / reference)
    for group, values in deviations.items():
        cells = (f"{median(map(abs, values)):.2f} %", f"{min(values):+.2f} %", f"{max(values):+.2f} %")
        yield " | ".join((group, str(len(values)), *cells, str(sum(value > 0 for value in values)))).replace("-", "−")
    yield f"at most {max(usable):.1f} % of the reference"


if __name__ == "__main__":
    print(*accuracy_report_lines(), sep="\n")
