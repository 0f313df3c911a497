"""Projects with rooms or a standby site, and their handover files."""

from functools import cache

from tests.support.engine import sites
from tests.support.handover.designs import HOSTILE_NAME, size_and_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.values.text import ENGLISH

_TWO_SITES = [sites.servers(30), sites.servers(30, site="B")]
_SOME = [sites.servers(10), sites.servers(5, name="Test", standby=False)]
PROJECTS = {
    "zfs": sites.two_rooms,
    "san": sites.mirrored_san,
    "ceph": lambda: sites.three_rooms(preferences={"nodes_per_site": 2}),
    "rbd-snapshot": lambda: sites.standby(60, {"site_rpo_minutes": 20}),
    "rbd-journal": lambda: sites.standby(60, {"site_rpo_minutes": 2}, gbps=10),
    "zsync": lambda: sites.standby(availability={"site_rpo_minutes": 20, "rpo_minutes": 15}, groups=_SOME),
    "backup-sync": lambda: sites.standby(
        availability={"site_rpo_minutes": 180}, groups=_SOME, backup={"offsite": "none"}
    ),
    "two-sources": lambda: sites.project_with_sites(
        {HOSTILE_NAME[:12]: "data", "B": "data", "C": "standby"}, _TWO_SITES, {"site_rpo_minutes": 30}, 20, 1
    ),
    "mutual": lambda: sites.project_with_sites(
        {"A": "data", "B": "data"}, _TWO_SITES, {"survive_site_loss": True}, 20, 1
    ),
}


@cache
def plan(name):
    return build_handover_plan(size_and_offer(PROJECTS[name]()), {}, bundled_sizer())


@cache
def files(name):
    return handover_text_files(plan(name), ENGLISH)
