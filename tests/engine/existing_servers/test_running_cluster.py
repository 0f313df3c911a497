"""A running Proxmox cluster grows with parts like its own."""

from __future__ import annotations

import pytest

from tests.support.deals import Deal
from tests.support.inventory.imported_projects import draft_project
from wizard.choices.design.main_findings import open_findings
from wizard.documents.offer.document import offer_document
from wizard.inventory.importing import read_inventory
from wizard.model.inputs.project import PROJECT_FORMAT, Project
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TIB

NODES = {"count": 3, "cores": 32, "threads": 64, "sockets": 1, "memory": "256 GiB", "name": "pve1, pve2, pve3"}
NVME = [{"count": 4, "size": "3.84 TB", "kind": "flash", "nvme": True}]
RUNNING = {"hypervisor": "proxmox", "topology": "hci-ceph", "keep_nodes": True}
REPORT = """==== general system info ====
# hostname
pve1
# pvesh get /cluster/resources --type node --output-format=yaml
{nodes}
# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 web                  running    4096              32.00 1234

# cat /etc/pve/qemu-server/100.conf
cores: 2
memory: 4096
scsi0: vms:vm-100-disk-0,size=32G

==== info about volumes ====
# ceph df
--- POOLS ---
POOL  ID  PGS   STORED  OBJECTS    USED  %USED  MAX AVAIL
vms    2  512  1.5 TiB    2.27M  26 TiB  66.00    4.3 TiB

# ceph osd df tree
ID  CLASS  WEIGHT    REWEIGHT  SIZE     RAW USE  DATA     OMAP    META     AVAIL    %USE   VAR   PGS  STATUS  TYPE NAME
{osds}
"""


def growing(servers, existing=RUNNING, *, vcpus=5, memory="16 GiB", disk="320 GiB"):
    group = {"name": "vm", "count": 28, "vcpus": vcpus, "memory": memory, "disk": disk}
    answers = {
        "format": PROJECT_FORMAT,
        "workload": {"groups": [group], "growth_percent_per_year": 20},
        "existing": existing | {"servers": [servers]},
        "backup": {"wanted": False},
    }
    return Deal(Project.model_validate(answers))


@pytest.mark.slow
def test_new_drives_and_nodes_resemble_the_existing_ones():
    deal = growing(NODES | {"drives": NVME})
    kept, new = deal.hardware.clusters[0].groups
    drives = {(drives.part.kind, drives.part.label) for group in (kept, new) for drives in group.pools[0].drives}
    assert drives == {("nvme", "3.84 TB")}
    assert (new.cores, new.memory_bytes, new.pools[0].drive_count) == (32, kept.memory_bytes, kept.pools[0].drive_count)
    offer = str(offer_document(deal.offer, ENGLISH).blocks)
    assert ("Slower than the recommended" in offer, "3 × pve1" in offer) == (False, False)
    assert not any("3 are planned" in str(finding.text) for finding in open_findings(deal.project, deal.assessment))


@pytest.mark.slow
def test_modules_come_before_nodes_without_drives():
    servers = NODES | {"drives": NVME, "memory": "160 GiB", "free_memory_slots": 14}
    deal = growing(servers, {"keep_nodes": True}, vcpus=1, memory="10 GiB", disk="50 GiB")
    groups = [group for way in deal.assessment.existing.ways for group in way.design.configuration.clusters[0].groups]
    assert all(group.pools for group in groups)


@pytest.mark.slow
def test_without_known_drives_the_offer_asks_for_them_and_promises_no_date():
    deal = growing(NODES, RUNNING | {"storage_fill_percent": 67})
    offer = str(offer_document(deal.offer, ENGLISH).blocks)
    assert ("sufficient until" in offer, "lasts until" in offer) == (False, False)
    assert all(text in offer for text in ("tell us which drives", "would take it to 116"))


@pytest.mark.parametrize(("weight", "size"), [("3.49309", 3.49309 * TIB), ("1.00000", 3.5 * TIB)])
def test_the_ceph_sections_of_a_report_are_read(tmp_path, weight, size):
    nodes = "".join(f"- node: pve{n}\n  maxcpu: 64\n  maxmem: {256 * GIB}\n  status: online\n" for n in (1, 2, 3))
    use = "3.5 TiB  2.2 TiB  2.2 TiB  1 MiB  5 GiB  1.3 TiB  62.00  1.00"
    osds = "\n".join(
        f"-{n}  3.49  -  {use}  -   host pve{n}\n {n}  nvme  {weight}  1.00000  {use}  128  up   osd.{n}"
        for n in (1, 2, 3)
    )
    path = tmp_path / "report.txt"
    path.write_text(REPORT.format(nodes=nodes, osds=osds), encoding="utf-8")
    existing = draft_project(read_inventory([path], ENGLISH)).existing
    [drives] = existing.servers[0].drives
    assert (existing.topology, existing.storage_used) == ("hci-ceph", 3 * TIB // 2)
    assert (drives.nvme, drives.size) == (True, pytest.approx(size))
