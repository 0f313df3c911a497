"""The details shown to a user who must choose between two versions of a project file."""

from __future__ import annotations

import os
import re
from pathlib import Path

from tests.support.documents import sample
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.sending import save_conflicts as conflicts
from wizard.sending.save_conflicts import describe_conflict

LOCAL_PROJECT = sample.project()  # 40 + 41 + … + 45 guests


def conflict_details(path: Path, other_version: Project | None) -> list[str]:
    conflict = describe_conflict(
        path,
        LOCAL_PROJECT,
        lambda _: other_version,
        lambda project: Text("5 EUR") if project is LOCAL_PROJECT else None,
    )
    assert (conflict.path, conflict.project) == (path, other_version)
    return [str(detail) for detail in conflict.details]


def test_differences_are_listed_from_the_other_version_to_the_local_one(tmp_path: Path) -> None:
    workload = LOCAL_PROJECT.workload.model_copy(update={"years": 5, "groups": LOCAL_PROJECT.workload.groups[:1]})
    other_version = LOCAL_PROJECT.model_copy(update={"title": "Other", "workload": workload})
    assert conflict_details(tmp_path / "gone", other_version) == [
        "Other version: 40 VMs, no price yet",
        "Your version: 255 VMs, 5 EUR",
        "Title of the other version: Other",
        "Changed in your version: 255 VMs instead of 40",
        "Changed in your version: Planning period from 5 years to 3 years",
    ]
    assert conflict_details(tmp_path / "gone", LOCAL_PROJECT.model_copy()) == [
        "Other version: 255 VMs, no price yet",
        "Your version: 255 VMs, 5 EUR",
    ]


def test_at_most_eight_differences_are_listed(tmp_path: Path) -> None:
    changes = {
        "node_failures": 2,
        "disk_failures": 2,
        "survive_site_loss": True,
        "rpo_minutes": 5,
        "rto_minutes": 5,
        "ha": False,
    }
    other_version = LOCAL_PROJECT.model_copy(
        update={
            "availability": LOCAL_PROJECT.availability.model_copy(update=changes),
            "workload": LOCAL_PROJECT.workload.model_copy(update={"years": 5, "vcpus_per_core": 2}),
            "air_gapped": True,
        }
    )
    details = conflict_details(tmp_path / "gone", other_version)
    assert len([line for line in details if line.startswith("Changed in your version: ")]) == 8
    assert details[-1] == "and 1 more answer"


def test_details_state_who_saved_the_file_and_when(tmp_path: Path, monkeypatch) -> None:  # type: ignore[no-untyped-def]
    path = tmp_path / "p.json"
    path.write_text("{}", encoding="utf-8")
    os.utime(path, (1_790_000_000, 1_790_000_000))  # 21 September 2026
    monkeypatch.setattr(Path, "owner", lambda self: "eva", raising=False)
    monkeypatch.setattr(conflicts, "getuser", lambda: "eva")
    first, last = conflict_details(path, None)
    assert re.fullmatch(r"It was saved on 2[12] September 2026 at \d\d:\d\d:20\.", first)
    assert last == "It is not a project that this version of Rackwright can open."
    monkeypatch.setattr(conflicts, "getuser", lambda: "max")
    assert conflict_details(path, None)[0].startswith("It was saved by eva on 2")
