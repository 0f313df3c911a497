"""Recommended Ceph designs, built from their runbooks with Ceph's own tools and filled to the quoted capacity."""

import re
import sys
from collections import Counter

import pytest

from tests.support.engine.projects import group
from tests.support.handover.crush_model import Osd, PlacedPool, read_pools
from tests.support.handover.designs import size_and_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.ceph import device_class_of
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = [pytest.mark.slow, pytest.mark.posix, pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")]

BACKFILLFULL = 0.9
SITES = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}]
SITE_LOSS = {"survive_site_loss": True}


def vms(count):
    return group(count=count, disk="200 GiB")


def files(count, **parts):
    return group(**{"name": "files", "count": count, "disk": "8000 GiB", "storage": "flash", **parts})


def ceph(*groups, **pins):
    return {"workload": {"groups": list(groups)}, "preferences": {"topology": "hci-ceph", **pins}}


CASES = {
    "3 nodes": ceph(vms(40), nodes_per_site=3),
    "4 nodes": ceph(vms(100), nodes_per_site=4),
    "5 nodes": ceph(vms(150), nodes_per_site=5),
    "8 nodes": ceph(vms(400), nodes_per_site=8),
    "14 nodes": ceph(vms(900), nodes_per_site=14),
    "two failures": {**ceph(vms(150), nodes_per_site=6), "availability": {"node_failures": 2}},
    "racks": {**ceph(vms(150), nodes_per_site=6), "availability": {"survive_rack_loss": True}},
    "rooms": {**ceph(vms(150), nodes_per_site=2), "sites": [*SITES, {"name": "C"}], "availability": SITE_LOSS},
    "stretch": {
        **ceph(vms(150), topology="stretch-ceph", nodes_per_site=3),
        "sites": [*SITES, {"name": "C", "role": "witness"}],
        "availability": SITE_LOSS,
    },
    "two pools": ceph(vms(60), files(12, storage="disk"), erasure="none", nodes_per_site=5),
    "2+2": ceph(vms(60), files(8, protection="erasure"), erasure="2+2", nodes_per_site=5),
    "4+2": ceph(vms(100), files(20, protection="erasure"), erasure="4+2", nodes_per_site=7),
    "4+2, 10 nodes": ceph(vms(100), files(40, protection="erasure"), erasure="4+2", nodes_per_site=10),
    "4+2, hard disks": ceph(vms(60), files(30, storage="disk", protection="erasure"), erasure="4+2", nodes_per_site=7),
}


class BuiltCluster:
    def __init__(self, case, folder, edit=lambda commands: commands):
        project = Project.model_validate({"format": "rackwright-project/1", "title": "Case", **CASES[case]})
        plan = build_handover_plan(size_and_offer(project), {}, bundled_sizer())
        (self.cluster,) = plan.installations
        texts = handover_text_files(plan, ENGLISH)
        self.commands = edit(texts["runbook.md"].replace(" \\\n  ", " "))
        self.failures = project.availability.node_failures or 1 if project.availability else 1
        self.osds = [
            Osd(node.name, device_class_of(pool, self.cluster), size)
            for node in self.cluster.nodes
            for pool in self.cluster.pools
            if not pool.held.shares_drives
            for _, layout in pool.on([node])
            for size in layout.sizes
        ]
        stretch_rule = texts.get(f"clusters/{self.cluster.name}/crush-rules.txt", "")
        quoted = {pool.name: pool.held.usable_bytes for pool in self.cluster.pools}
        pools = read_pools(self.commands, stretch_rule)
        self._pools = [(PlacedPool(pool, self.osds, self.commands, folder), quoted.pop(pool.storage)) for pool in pools]
        assert not quoted

    def fullest(self, lost=()):
        stored = Counter()
        for pool, usable in self._pools:
            stored.update({osd: share * usable for osd, share in pool.shares(lost).items()})
        return max(amount / self.osds[osd].size for osd, amount in stored.items())

    def fullest_after_failures(self):
        """Return the worst of losing each of the first five hosts, with its neighbours if planned, or one OSD.

        With three hosts, a lost OSD refills its own host, so every one is tried.
        """
        names = [node.name for node in self.cluster.nodes]
        fills = []
        for first in range(min(5, len(names))):
            hosts = (names * 2)[first : first + self.failures]
            lost = [number for number, osd in enumerate(self.osds) if osd.host in hosts]
            single_osds = lost if len(names) == 3 else lost[:1]
            fills += (self.fullest(lost), *(self.fullest([osd]) for osd in single_osds))
        return max(fills)


@pytest.mark.parametrize("case", CASES)
def test_ceph_can_rebuild_at_the_quoted_capacity(case, tmp_path):
    built = BuiltCluster(case, tmp_path)
    healthy = built.fullest()
    worst = built.fullest_after_failures()
    alert = float(re.search(r"set-nearfull-ratio (\S+)", built.commands)[1])
    print(f"{case}: {len(built.osds)} OSDs, healthy {healthy:.1%}, alert {alert:.0%}, after a failure {worst:.1%}")
    assert worst < BACKFILLFULL
    if len({osd.device_class for osd in built.osds}) == 1:
        assert healthy - 0.01 <= alert <= healthy + 0.03


def test_too_few_placement_groups_and_the_default_balancer_would_stop_the_rebuild(tmp_path):
    def with_defaults(commands):
        return re.sub(r"--pg_num \d+|upmap_max_deviation", "", commands)

    assert BuiltCluster("4+2", tmp_path, with_defaults).fullest_after_failures() > BACKFILLFULL
