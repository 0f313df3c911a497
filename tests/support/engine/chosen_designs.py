"""Projects whose chosen design is not the search's proposal: extensions, a backup server alone and fixed hardware."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

from tests.support.days import DAY
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import MemoryModule
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import NodeGroup
from wizard.model.sales.offer import Offer
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import read_project
from wizard.project.examples import PROJECT_TEMPLATES
from wizard.sending.preparing import build_full_offer

_GUESTS = {"name": "Office", "count": 30, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
_SERVER = {
    "name": "host",
    "count": 3,
    "sockets": 1,
    "cores": 24,
    "threads": 48,
    "memory": "256 GiB",
    "free_pcie_slots": 2,
    "ports": [{"count": 4, "gbps": 10}],
}
_DRIVES = {"free_bays": 0, "drives": [{"count": 4, "size": "3.84 TB", "kind": "flash"}]}


def _project(*groups: dict, **parts: object) -> Project:
    workload = {"groups": [_GUESTS, *groups], "growth_percent_per_year": 10, "years": 3}
    return Project.model_validate({"format": "rackwright-project/1", "workload": workload, **parts})


def _keeping(server: dict, *groups: dict, **parts: object) -> Project:
    return _project(*groups, existing={"servers": [server], "keep_nodes": True}, backup={"wanted": False}, **parts)


def _server_check() -> Project:
    return read_project(next(template.path for template in PROJECT_TEMPLATES if template.id == "server-check"))


def _fixed(change: Callable[[Configuration], Configuration], project: Project | None = None) -> Project:
    project = project or _project(availability={"ha": True}, preferences={"topology": "hci-ceph"})
    configuration = change(bundled_sizer().size(project, DAY, depth="offered").chosen.configuration)
    return Project.model_validate(project.model_copy(update={"configuration": configuration}).model_dump(mode="json"))


def _with_cluster(configuration: Configuration, **fields: object) -> Configuration:
    return configuration.changed(clusters=(configuration.clusters[0].changed(**fields),))


def _with_nodes(change: Callable[[NodeGroup], NodeGroup]) -> Project:
    return _fixed(lambda fixed: _with_cluster(fixed, groups=tuple(map(change, fixed.clusters[0].groups))))


def _with_modules(count: int) -> Project:
    return _with_nodes(lambda group: group.changed(memory=(group.memory[0].changed(count=count),)))


def _is_twice(module: MemoryModule, other: MemoryModule) -> bool:
    return module.size == 2 * other.size and module.type == other.type


def _unequal(configuration: Configuration) -> Configuration:
    (group,) = configuration.clusters[0].groups
    modules = group.memory[0]
    doubled = next(part for part in bundled_catalogue().memory if _is_twice(part, modules.part))
    larger = group.changed(count=1, memory=(modules.changed(part=doubled),))
    return _with_cluster(configuration, groups=(group.changed(count=group.count - 1), larger))


_FILES = {"name": "Files", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": "40 TB", "storage": "disk"}
SOUND: dict[str, Callable[[], Project]] = {
    "server-check": _server_check,
    "array": lambda: _keeping(_SERVER | _DRIVES, _FILES, preferences={"array": "iscsi"}),
    "replication": lambda: _keeping(
        _SERVER | _DRIVES | {"count": 2, "memory": "512 GiB"}, availability={"ha": True, "rpo_minutes": 15}
    ),
    "switches": lambda: _project(
        existing={"servers": [_SERVER | _DRIVES | {"count": 6}], "keep_nodes": True, "switch_gbps": 1},
        preferences={"topology": "hci-ceph"},
    ),
    "unspecified-storage": lambda: _keeping(_SERVER | {"memory": "512 GiB", "count": 4}),
    "backup-only": lambda: _project(existing={"keep_nodes": True}, backup={"wanted": True}),
    "nothing": lambda: _project(existing={"keep_nodes": True}, backup={"wanted": False}),
    "fixed": lambda: _fixed(lambda configuration: configuration),
    "no-guests": lambda: Project.model_validate(
        {"format": "rackwright-project/1", "preferences": {"topology": "hci-ceph", "nodes_per_site": 3}}
    ),
    "fixed-unequal": lambda: _fixed(_unequal),
    "fixed-extension": lambda: _fixed(lambda configuration: configuration, _server_check()),
    "fixed-array": lambda: _fixed(lambda configuration: configuration, SOUND["array"]()),
    "fixed-owned": lambda: _fixed(Configuration.all_owned),
    "fixed-backup": lambda: _fixed(lambda configuration: Configuration(backup=configuration.backup)),
    "fixed-without-backup": lambda: _fixed(lambda configuration: configuration.changed(backup=None)),
}
BLOCKED: dict[str, Callable[[], Project]] = {
    "little-memory": lambda: _with_modules(1),
    "too-many-modules": lambda: _with_modules(64),
    "pinned": lambda: _project(
        availability={"ha": True}, preferences={"nodes_per_site": 3, "memory_per_node": "64 GiB"}
    ),
    "no-drives": lambda: _with_nodes(lambda group: group.changed(pools=())),
    "no-cables": lambda: _fixed(lambda configuration: _with_cluster(configuration, switch_sets=(), cables=())),
}
CASES = SOUND | BLOCKED


@cache
def project_of(case: str) -> Project:
    return CASES[case]()


@cache
def offer_of(case: str, view: str = "customer") -> Offer:
    """Return the complete offer of a case, with its failure drill."""
    project = project_of(case)
    size = bundled_sizer().size
    return offer_with_drill_results(build_full_offer(project, size(project, DAY), size, on=DAY, view=view))
