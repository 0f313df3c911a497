"""What leaves the customer has no names in it, and is sized like the project that it was made of."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from wizard.cli import main
from wizard.flow.project.pseudonyms import pseudonymise_project, restore_names
from wizard.flow.sizing import bundled_sizer
from wizard.model.assessment import ASSESSMENT_ADAPTER
from wizard.model.project import Project
from wizard.persistence.projects import read_project

DAY = date(2026, 11, 22)
EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
SECRET = "Geheim"
NAMED: dict[str, Any] = {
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


def test_roles_sizes_and_relations_stay() -> None:
    project = Project.model_validate(NAMED)
    made, key = pseudonymise_project(project)
    assert SECRET not in made.model_dump_json()
    groups = made.workload.groups
    assert [one.name for one in groups] == ["db-1", "db-2", "dc-1", "vm-1"]
    assert groups[0].apart == groups[1].apart == "apart-1"
    assert [site.name for site in made.sites] == list(made.site_links[0].between) == ["site-2", "site-1"]
    assert groups[2].site == "site-1"
    assert made.workload.obstacles[0].guests == ("db-1", "web-1")
    assert (made.customer.country, made.customer.language) == ("AT", "de")
    back = restore_names(made, key)
    assert (back.workload, back.sites, back.site_links) == (project.workload, project.sites, project.site_links)
    assert back.existing == project.existing


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_the_plan_comes_out_the_same(path: Path) -> None:
    project = read_project(path)
    made, key = pseudonymise_project(project)
    size = bundled_sizer().size
    written = [json.dumps(ASSESSMENT_ADAPTER.dump_python(size(one, DAY), mode="json")) for one in (made, project)]
    pattern = re.compile(rf"\b({'|'.join(map(re.escape, key.names))})\b")
    named = json.loads(pattern.sub(lambda found: json.dumps(key.names[found[0]])[1:-1], written[0]))
    assert list(different(named, json.loads(written[1]))) == ["fingerprint"]


def different(one: Any, other: Any, place: str = "") -> Iterator[str]:
    """Yield where two values differ."""
    if isinstance(one, dict) and isinstance(other, dict) and one.keys() == other.keys():
        for name in one:
            yield from different(one[name], other[name], f"{place}.{name}".strip("."))
    elif isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        for number, (mine, theirs) in enumerate(zip(one, other, strict=True)):
            yield from different(mine, theirs, f"{place}.{number}")
    elif one != other:
        yield place


@pytest.mark.posix
def test_the_command_writes_a_key_and_puts_the_names_back(tmp_path: Path) -> None:
    here, away, key, back = (tmp_path / name for name in ("here.json", "away.json", "key.json", "back.json"))
    here.write_text(json.dumps(NAMED), encoding="utf-8")
    assert main(["names", str(here), "--out", str(away), "--key", str(key)]) == 0
    assert SECRET not in away.read_text(encoding="utf-8")
    assert key.stat().st_mode & 0o077 == 0, "the key is for its owner alone"
    assert main(["names", str(away), "--out", str(back), "--key", str(key), "--back"]) == 0
    assert read_project(back).workload == read_project(here).workload
    assert main(["names", str(here), "--out", str(here), "--key", str(key)]) == 2
    assert main(["names", str(away), "--out", str(back), "--key", str(here), "--back"]) == 2
