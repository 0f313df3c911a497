"""Designs of every topology and their handover files, each built once."""

import json
import re
from functools import cache

from tests.support.days import DAY
from tests.support.paths import DEALS
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

EXAMPLES = DEALS
HOSTILE_NAME = "EVIL'\"; $(x) `x` {{ 1 }} <b>|\n```\n# é"
_VMS = {"name": f"={HOSTILE_NAME}", "count": 12, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
_CONTAINER_PAIR = {**_VMS, "count": 2, "apart": HOSTILE_NAME, "kind": "container"}
_FILE_SERVER = {**_VMS, "count": 1, "disk": "120 TiB", "storage": "disk", "ha": False}
_NO_HA = {"ha": False}
_NO_HEADROOM = {"waived": ["capacity", "bays"]}
"""For designs that are tested with an extension, which some growth must make necessary."""
_SITES = [{"name": HOSTILE_NAME}, {"name": "B"}]


def _project_data(topology, *groups, prefer=(), **fields):
    return {
        "format": "rackwright-project/1",
        "title": HOSTILE_NAME,
        "customer": {"name": HOSTILE_NAME},
        "workload": {"groups": groups or [_VMS]},
        "preferences": {"topology": topology, **dict(prefer)},
        **fields,
    }


def _existing_storage(kind):
    return {"storage": [{"kind": kind, "usable": "20 TiB", "redundant": True}]}


PROJECT_DATA = {
    **{
        name: json.loads((EXAMPLES / f"{name}.json").read_bytes())
        for name in ("branch-office", "branch-shop", "fleet", "san-reuse", "two-sites", "vmware-replacement")
    },
    "disk": _project_data("single-disk", availability={**_NO_HA, "disk_failures": 0}, backup={"wanted": False}),
    "lvm": _project_data(
        "single-disk",
        availability={**_NO_HA, "disk_failures": 0},
        backup={"wanted": False},
        prefer={"single_drive": "lvm-thin"},
    ),
    "raid": _project_data("single-raid", availability=_NO_HA),
    "zfs": _project_data("single-zfs", _VMS, _FILE_SERVER, availability=_NO_HA, backup={"offsite": "hosted"}),
    "nfs": _project_data(
        "single-external",
        availability=_NO_HA,
        existing=_existing_storage("nfs"),
        prefer={"array": "none"},
        backup={"tape": True, "removable": True, "s3": True},
        handover={"realm": "openid"},
    ),
    "straight": _project_data("two-node-shared", prefer={"array": "iscsi"}, backup={"qdevice": True}, air_gapped=True),
    "iscsi": _project_data(
        "cluster-shared",
        prefer={"array": "iscsi", "nodes_per_site": 5},
        handover={"storage-a.mtu": "9000", "realm": "ad"},
    ),
    "replicas": _project_data(
        "cluster-replicated",
        _VMS,
        _CONTAINER_PAIR,
        availability={"rpo_minutes": 10},
        prefer=_NO_HEADROOM,
        backup={"offsite": "one-way", "sync": "push", "domains": 2, "encrypted": True},
    ),
    "erasure": _project_data("hci-ceph", _VMS, {**_VMS, "count": 2, "disk": "4 TiB", "protection": "erasure"}),
    "mesh": _project_data("hci-ceph-mesh", prefer={"nodes_per_site": 4}),
    "racks": _project_data(
        "hci-ceph",
        _VMS,
        _FILE_SERVER,
        availability={"survive_rack_loss": True},
        prefer={"management_network": True, "nodes_per_site": 6, **_NO_HEADROOM},
        backup={"own_network": True},
        handover={"ceph.mtu": "9000"},
    ),
    "far": _project_data(
        "stretch-ceph",
        {**_VMS, "site": "B"},
        _CONTAINER_PAIR,
        sites=[*_SITES, {"name": "C", "role": "witness"}],
        site_links=[{"between": ["B", "C"], "rtt_ms": 30}],
        prefer={"management_network": True},
    ),
    "sites": _project_data(
        "fleet", _VMS, {**_VMS, "site": "B"}, sites=_SITES, backup={"own_network": True, "offsite": "two-way"}
    ),
}


def load_project(name):
    return Project.model_validate(PROJECT_DATA[name])


def size_and_offer(project):
    return make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)


@cache
def cached_plan(name):
    return build_handover_plan(size_and_offer(load_project(name)), load_project(name).handover, bundled_sizer())


@cache
def handover_files(name):
    return handover_text_files(cached_plan(name), ENGLISH)


def command_blocks(name):
    """Return the runbook's command blocks as printed, each with the line that states where it runs."""
    return re.findall(
        r"^\*\*([^\n]*)\*\*\n\n```bash\n(.*?)^```", handover_files(name)["runbook.md"], re.DOTALL | re.MULTILINE
    )


def runbook_commands(name, machine=""):
    return "".join(text for where, text in command_blocks(name) if machine in where).replace(" \\\n  ", " ")
