"""Builders for projects with existing servers."""

from tests.support.days import DAY
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project


def flash_drives(count=8, size="3.84 TB", kind="flash"):
    return [{"count": count, "size": size, "kind": kind}]


def existing_server(count=3, **overrides):
    """Return servers that each provide 22 cores and 173.6 GiB under Ceph.

    The host reserves 2 + 8 × 2 + 2 threads and 2 + 8 × 8 + 8 GiB; kernel and firmware keep 8.4 GiB.
    """
    defaults = {
        "cores": 32,
        "threads": 64,
        "memory": "256 GiB",
        "drives": flash_drives(),
        "ports": [{"count": 2, "gbps": 25}],
    }
    return {"count": count, **defaults, **overrides}


def vm_group(count=40, vcpus=4, memory=8, disk=100, **overrides):
    return {"count": count, "vcpus": vcpus, "memory": f"{memory} GiB", "disk": f"{disk} GiB", **overrides}


def assess_with_servers(servers, *groups, growth=0, there=None, **parts):
    workload = {"groups": groups or [vm_group()], "growth_percent_per_year": growth, "years": 3}
    project = {
        "format": "rackwright-project/1",
        "workload": workload,
        "existing": {"servers": servers, **(there or {})},
    }
    return bundled_sizer().size(Project.model_validate(project | parts), DAY, depth="offered")


def existing_assessment(*args, **kwargs):
    return assess_with_servers(*args, **kwargs).existing


def purchased_quantities(extension):
    return {line.part: line.quantity for line in extension.bill if line.group != "kept"}
