"""Designs of every topology with their files, each made once."""

import json
import re
from datetime import date
from functools import cache
from pathlib import Path

from wizard.documents.handover.folder import handover_text_files
from wizard.flow.handover.plan import build_handover_plan
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.project import Project
from wizard.model.text import ENGLISH

DAY = date(2026, 11, 22)
EXAMPLES = Path(__file__).parents[2] / "templates" / "examples"
EVIL = "EVIL'\"; $(x) `x` {{ 1 }} <b>|\n```\n# é"
_VMS = {"name": f"={EVIL}", "count": 12, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
_PAIR = {**_VMS, "count": 2, "apart": EVIL, "kind": "container"}
_FILES = {**_VMS, "count": 1, "disk": "120 TiB", "storage": "disk", "ha": False}
_ALONE = {"ha": False}
_SITES = [{"name": EVIL}, {"name": "B"}]


def _asked(topology, *groups, prefer=(), **more):
    return {
        "format": "rackwright-project/1",
        "title": EVIL,
        "customer": {"name": EVIL},
        "workload": {"groups": groups or [_VMS]},
        "preferences": {"topology": topology, **dict(prefer)},
        **more,
    }


def _kept(kind):
    return {"storage": [{"kind": kind, "usable": "20 TiB", "redundant": True}]}


ASKED = {
    **{
        name: json.loads((EXAMPLES / f"{name}.json").read_bytes())
        for name in ("branch-office", "branch-shop", "fleet", "san-reuse", "two-sites", "vmware-replacement")
    },
    "disk": _asked("single-disk", availability={**_ALONE, "disk_failures": 0}, backup={"wanted": False}),
    "zfs": _asked("single-zfs", _VMS, _FILES, availability=_ALONE, backup={"offsite": "hosted"}),
    "nfs": _asked(
        "single-external",
        availability=_ALONE,
        existing=_kept("nfs"),
        prefer={"array": "none"},
        backup={"tape": True, "removable": True, "s3": True},
        handover={"realm": "openid"},
    ),
    "straight": _asked("two-node-shared", prefer={"array": "iscsi"}, backup={"qdevice": True}, air_gapped=True),
    "iscsi": _asked(
        "cluster-shared",
        prefer={"array": "iscsi", "nodes_per_site": 5},
        handover={"storage-a.mtu": "9000", "realm": "ad"},
    ),
    "replicas": _asked(
        "cluster-replicated",
        _VMS,
        _PAIR,
        availability={"rpo_minutes": 10},
        backup={"offsite": "one-way", "sync": "push", "domains": 2, "encrypted": True},
    ),
    "racks": _asked(
        "hci-ceph",
        _VMS,
        _FILES,
        availability={"survive_rack_loss": True},
        prefer={"management_network": True, "nodes_per_site": 6},
        backup={"own_network": True},
        handover={"ceph.mtu": "9000"},
    ),
    "far": _asked(
        "stretch-ceph",
        {**_VMS, "site": "B"},
        _PAIR,
        sites=[*_SITES, {"name": "C", "role": "witness"}],
        site_links=[{"between": ["B", "C"], "rtt_ms": 30}],
        prefer={"management_network": True},
    ),
    "sites": _asked(
        "fleet", _VMS, {**_VMS, "site": "B"}, sites=_SITES, backup={"own_network": True, "offsite": "two-way"}
    ),
}


def project(name):
    return Project.model_validate(ASKED[name])


def offered(asked):
    return make_offer(asked, bundled_sizer().size(asked, DAY), on=DAY)


@cache
def plan(name):
    return build_handover_plan(offered(project(name)), project(name).handover, bundled_sizer())


@cache
def files(name):
    return handover_text_files(plan(name), ENGLISH)


def blocks(name):
    """Return the commands of the runbook as they are printed, with the line that says where they run."""
    return re.findall(r"^\*\*([^\n]*)\*\*\n\n```bash\n(.*?)^```", files(name)["runbook.md"], re.DOTALL | re.MULTILINE)


def commands(name, machine=""):
    return "".join(text for where, text in blocks(name) if machine in where).replace(" \\\n  ", " ")
