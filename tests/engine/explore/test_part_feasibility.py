"""Feasibility of each catalogue part for a project, with the reason for an unusable part."""

import pytest

from tests.support.days import DAY
from tests.support.engine.handful import minimal_catalogue
from tests.support.engine.projects import group, make_project
from wizard.engine.assess import assess
from wizard.engine.explore.part_feasibility import PartKind, evaluate_parts
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook

PARTS = {
    "cpu": ("epyc-4245p", "epyc-8534p"),
    "platform": ("backup-2u-12lff", "st650-v3"),
    "drive": ("hdd-20tb", "ssd-sata-ri-3.84tb"),
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "reasons"),
    [
        # 6 cores have 12 threads, 64 have 128.
        ("cpu", ["The largest VM (database) has 48 vCPUs; the largest available node has 12 threads.", None]),
        (
            "platform",
            [
                "is built for hard disks; these VMs need flash storage.",
                None,
            ],
        ),
        ("drive", ["is not one of the flash drives with power-loss protection used for VMs (18 ", None]),
    ],
)
def test_part_has_a_reason_exactly_when_pinning_it_fails(kind: PartKind, reasons: list[str | None]) -> None:
    catalogue = bundled_catalogue()
    rulebook = bundled_rulebook()
    guests = [{"name": "database", "count": 1, "vcpus": 48, "memory": "64 GiB", "disk": "200 GiB"}]
    project = Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": guests},
            "availability": {"ha": False},
            "backup": {"wanted": False},
        }
    )
    results = dict(evaluate_parts(project, catalogue, rulebook, DAY, kind))
    for id, reason in zip(PARTS[kind], reasons, strict=True):
        actual = results[id]
        assert (actual is None) == (reason is None), (id, str(actual))
        assert reason is None or reason in str(actual)
        pinned = project.model_copy(update={"preferences": project.preferences.model_copy(update={kind: id})})
        best = assess(pinned, catalogue, rulebook, DAY).best
        assert (best is None) == (actual is not None)


def test_project_without_vms_is_rejected() -> None:
    project = Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": []}})
    with pytest.raises(InputFault, match="no VMs"):
        list(evaluate_parts(project, bundled_catalogue(), bundled_rulebook(), DAY, "cpu"))


@pytest.mark.slow
def test_parts_are_evaluated_in_the_pinned_topology():
    """Ten drives of 0.96 TB cannot hold 12 TiB locally; with existing storage no drives are needed."""
    catalogue = minimal_catalogue(platforms=("sp6-1u-10n",), drives=("ssd-sata-ri-3.84tb", "ssd-nvme-ri-0.96tb"))
    parts = {
        "workload": {"groups": [group(count=1, disk="12 TiB")], "years": 0},
        "availability": {"ha": False},
        "existing": {"storage": [{"kind": "nfs", "usable": "60 TiB", "redundant": True}]},
    }
    results = {}
    for topology in (None, "single-zfs"):
        project = make_project(**parts, preferences={"topology": topology})
        results[topology] = dict(evaluate_parts(project, catalogue, bundled_rulebook(), DAY, "drive"))
    assert results[None] == {"ssd-sata-ri-3.84tb": None, "ssd-nvme-ri-0.96tb": None}
    assert "has 10 bays for them" in str(results["single-zfs"].pop("ssd-nvme-ri-0.96tb"))
    assert results["single-zfs"] == {"ssd-sata-ri-3.84tb": None}
