"""A pseudonymised project contains no names and is sized exactly like the original."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.support.days import DAY
from wizard.cli import main
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.persistence.projects import read_project
from wizard.sending.pseudonyms import pseudonymise_project, restore_names

EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
SECRET = "Geheim"
PROJECT_WITH_NAMES: dict[str, Any] = {
    "format": "rackwright-project/1",
    "title": f"{SECRET} title",
    "customer": {"name": f"{SECRET} GmbH", "contact": f"{SECRET} Muster", "language": "de", "country": "AT"},
    "workload": {
        "groups": [
            {"name": f"{SECRET}-SQL01", "vcpus": 8, "memory": "64 GiB", "disk": "1 TiB", "apart": f"{SECRET} pair"},
            {"name": f"{SECRET}-SQL02", "vcpus": 8, "memory": "64 GiB", "disk": "1 TiB", "apart": f"{SECRET} pair"},
            {"name": f"{SECRET}-DC", "vcpus": 2, "memory": "8 GiB", "disk": "80 GiB", "site": f"{SECRET} Graz"},
            {"name": "4 vCPU, 16 GiB", "count": 9, "vcpus": 4, "memory": "16 GiB", "disk": "80 GiB"},
        ],
        "obstacles": [{"kind": "snapshot", "guests": [f"{SECRET}-SQL01", f"{SECRET}-web"]}],
    },
    "existing": {"servers": [{"name": f"{SECRET}-esx", "count": 3, "cores": 32, "memory": "256 GiB"}]},
    "sites": [{"name": f"{SECRET} Wien"}, {"name": f"{SECRET} Graz"}],
    "site_links": [{"between": [f"{SECRET} Wien", f"{SECRET} Graz"], "rtt_ms": 2, "gbps": 10}],
    "offer": {
        "vendor": SECRET,
        "contact": {"name": SECRET},
        "positions": [{"id": "own", "text": SECRET, "note": SECRET}],
        "validity_reason": SECRET,
    },
    "tender": [],
}


def test_pseudonyms_preserve_roles_sizes_and_relations() -> None:
    project = Project.model_validate(PROJECT_WITH_NAMES)
    pseudonymised, key = pseudonymise_project(project)
    assert SECRET not in pseudonymised.model_dump_json()
    groups = pseudonymised.workload.groups
    assert [group.name for group in groups] == ["db-1", "db-2", "dc-1", "vm-1"]
    assert groups[0].apart == groups[1].apart == "apart-1"
    assert (
        [site.name for site in pseudonymised.sites] == list(pseudonymised.site_links[0].between) == ["site-2", "site-1"]
    )
    assert groups[2].site == "site-1"
    assert pseudonymised.workload.obstacles[0].guests == ("db-1", "web-1")
    assert (pseudonymised.customer.country, pseudonymised.customer.language) == ("AT", "de")
    restored = restore_names(pseudonymised, key)
    assert (restored.workload, restored.sites, restored.site_links) == (
        project.workload,
        project.sites,
        project.site_links,
    )
    assert restored.existing == project.existing


@pytest.mark.slow
@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_pseudonymised_project_gives_the_same_assessment(path: Path) -> None:
    project = read_project(path)
    pseudonymised, key = pseudonymise_project(project)
    size = bundled_sizer().size
    dumps = [
        json.dumps(ASSESSMENT_ADAPTER.dump_python(size(version, DAY), mode="json"))
        for version in (pseudonymised, project)
    ]
    pattern = re.compile(rf"\b({'|'.join(map(re.escape, key.names))})\b")
    restored = json.loads(pattern.sub(lambda match: json.dumps(key.names[match[0]])[1:-1], dumps[0]))
    assert list(differing_paths(restored, json.loads(dumps[1]))) == ["fingerprint"]


def differing_paths(left: Any, right: Any, path: str = "") -> Iterator[str]:
    """Yield the paths at which two JSON values differ."""
    if isinstance(left, dict) and isinstance(right, dict) and left.keys() == right.keys():
        for name in left:
            yield from differing_paths(left[name], right[name], f"{path}.{name}".strip("."))
    elif isinstance(left, list) and isinstance(right, list) and len(left) == len(right):
        for index, (left_item, right_item) in enumerate(zip(left, right, strict=True)):
            yield from differing_paths(left_item, right_item, f"{path}.{index}")
    elif left != right:
        yield path


@pytest.mark.posix
def test_names_command_writes_a_key_and_restores_the_names(tmp_path: Path) -> None:
    original, pseudonymised, key, restored = (
        tmp_path / name for name in ("here.json", "away.json", "key.json", "back.json")
    )
    original.write_text(json.dumps(PROJECT_WITH_NAMES), encoding="utf-8")
    assert main(["names", str(original), "--out", str(pseudonymised), "--key", str(key)]) == 0
    assert SECRET not in pseudonymised.read_text(encoding="utf-8")
    assert key.stat().st_mode & 0o077 == 0, "the key is for its owner alone"
    assert main(["names", str(pseudonymised), "--out", str(restored), "--key", str(key), "--back"]) == 0
    assert read_project(restored).workload == read_project(original).workload
    assert main(["names", str(original), "--out", str(original), "--key", str(key)]) == 2
    assert main(["names", str(pseudonymised), "--out", str(restored), "--key", str(original), "--back"]) == 2
