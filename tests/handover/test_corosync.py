"""Who keeps quorum in real Corosync with the handover's own configuration, compared with the drill."""

import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.engine.projects import group
from tests.support.handover import corosync_cluster
from tests.support.handover.designs import size_and_offer
from tests.support.heavy_tools import need_checkers, need_file
from wizard.engine.drill.cluster_model import cable_device
from wizard.flow.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH

pytestmark = [pytest.mark.slow, pytest.mark.posix]

SITES = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}, {"name": "C", "role": "witness"}]
DESIGNS = {
    "two nodes": {"preferences": {"topology": "two-node-replicated"}, "availability": {"rpo_minutes": 15}},
    "three nodes": {"preferences": {"topology": "hci-ceph", "nodes_per_site": 3}},
    "two sites": {
        "preferences": {"topology": "stretch-ceph", "nodes_per_site": 2},
        "availability": {"survive_site_loss": True},
        "sites": SITES,
    },
}
# The design, the machines that lose power, the cut links of the first node, and how many VM nodes keep running.
CASES = {
    "one of two nodes": ("two nodes", ["node-1"], [], 1),
    "one of two nodes and the QDevice": ("two nodes", ["node-1", "qdevice"], [], 0),
    "one of three nodes": ("three nodes", ["node-2"], [], 2),
    "two of three nodes": ("three nodes", ["node-1", "node-2"], [], 0),
    "the first link": ("three nodes", [], [0], 3),
    "both links of a node": ("three nodes", [], [0, 1], 2),
    "a site": ("two sites", ["node-1", "node-2"], [], 2),
}


def prepare(design, off, links):
    """Return the case for real Corosync, with the nodes that keep their VMs running according to the drill."""
    data = {"format": "rackwright-project/1", "workload": {"groups": [group(count=20)]}, **DESIGNS[design]}
    project = Project.model_validate(data)
    offer = size_and_offer(project)
    plan = build_handover_plan(offer, {}, bundled_sizer())
    (cluster,) = plan.installations
    networks = [("corosync", "production")[link] for link in links]
    own = [run for run in offer.design.cabling if "node-1" in (run.start.device, run.end.device)]
    cables = [cable_device(run).key for run in own if run.network in networks]
    assert len(cables) >= len(links)
    failure = build_drill(project, offer.design).simulate([*off, *cables])
    names = {node.device: node.name for node in cluster.nodes} | {"qdevice": corosync_cluster.QNETD}
    running = [names[node.device] for node in failure.nodes if node.own.run]
    return running, {
        "conf": handover_text_files(plan, ENGLISH)[f"clusters/{cluster.name}/corosync.conf"],
        "off": [names[device] for device in off],
        "cut": [(names["node-1"], link) for link in links],
        "expected": sorted([*running, *([cluster.tie_breaker.name] if cluster.tie_breaker else [])]),
    }


def real_quorum(case, folder, home):
    folder.mkdir()
    libraries = [path for prefix in ("", "usr/") for path in home.glob(f"{prefix}lib/*-linux-*")]
    environment = {
        "PATH": f"{home}/usr/sbin:{home}/usr/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "LD_LIBRARY_PATH": ":".join(map(str, libraries)),
    }
    isolated = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
    command = [*isolated, sys.executable, corosync_cluster.__file__, folder]
    result = subprocess.run(
        command,
        input=json.dumps(case),
        env=environment,
        capture_output=True,
        encoding="utf-8",
        timeout=400,
        check=False,
    )
    assert result.returncode == 0, result.stderr[-3000:]
    return json.loads(result.stdout)


def test_the_drill_and_corosync_agree_on_who_keeps_quorum(tmp_path):
    home = need_checkers(root=True)
    need_file("/usr/sbin/ip")
    if subprocess.run(["unshare", "--mount", "--net", "--pid", "--fork", "true"], check=False).returncode:
        pytest.skip("this machine allows no namespaces")
    cases = {}
    for name, (design, off, links, survivors) in CASES.items():
        running, cases[name] = prepare(design, off, links)
        assert len(running) == survivors, name
    # The clusters mostly wait for timeouts, so several run at a time.
    with ThreadPoolExecutor(min(4, 2 * os.cpu_count())) as pool:
        results = {name: pool.submit(real_quorum, case, tmp_path / name, home) for name, case in cases.items()}
    assert {name: result.result() for name, result in results.items()} == {
        name: case["expected"] for name, case in cases.items()
    }
