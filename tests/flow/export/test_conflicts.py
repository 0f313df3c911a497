"""Two versions of one project file: what is said to whoever has to choose."""

from __future__ import annotations

import os
import re
from pathlib import Path

from tests.documents import sample
from wizard.flow.export import conflicts
from wizard.flow.export.conflicts import describe_conflict
from wizard.model.project import Project
from wizard.model.text import Text

MINE = sample.project()  # 40 + 41 + … + 45 guests


def said(path: Path, theirs: Project | None) -> list[str]:
    found = describe_conflict(path, MINE, lambda _: theirs, lambda one: Text("5 EUR") if one is MINE else None)
    assert (found.path, found.project) == (path, theirs)
    return [str(fact) for fact in found.details]


def test_what_differs_is_said_from_there_to_here(tmp_path: Path) -> None:
    workload = MINE.workload.model_copy(update={"years": 5, "groups": MINE.workload.groups[:1]})
    theirs = MINE.model_copy(update={"title": "Other", "workload": workload})
    assert said(tmp_path / "gone", theirs) == [
        "Other version: 40 VMs, no price yet",
        "Your version: 255 VMs, 5 EUR",
        "Title of the other version: Other",
        "Changed in your version: VMs changed",
        "Changed in your version: planning period in years from 5 to 3",
    ]
    assert said(tmp_path / "gone", MINE.model_copy()) == [
        "Other version: 255 VMs, no price yet",
        "Your version: 255 VMs, 5 EUR",
    ]


def test_of_many_differences_eight_are_named(tmp_path: Path) -> None:
    changes = {
        "node_failures": 2,
        "disk_failures": 2,
        "survive_site_loss": True,
        "rpo_minutes": 5,
        "rto_minutes": 5,
        "ha": False,
    }
    theirs = MINE.model_copy(
        update={
            "availability": MINE.availability.model_copy(update=changes),
            "workload": MINE.workload.model_copy(update={"years": 5, "vcpus_per_core": 2}),
            "air_gapped": True,
        }
    )
    found = said(tmp_path / "gone", theirs)
    assert len([line for line in found if line.startswith("Changed in your version: ")]) == 8
    assert found[-1] == "and 1 more answer"


def test_who_saved_it_and_when(tmp_path: Path, monkeypatch) -> None:  # type: ignore[no-untyped-def]
    path = tmp_path / "p.json"
    path.write_text("{}")
    os.utime(path, (1_790_000_000, 1_790_000_000))  # 21 September 2026
    monkeypatch.setattr(Path, "owner", lambda self: "eva", raising=False)
    monkeypatch.setattr(conflicts, "getuser", lambda: "eva")
    first, last = said(path, None)
    assert re.fullmatch(r"It was saved on 2[12] September 2026 at \d\d:\d\d:20\.", first)
    assert last == "It is not a project that this version of Rackwright can open."
    monkeypatch.setattr(conflicts, "getuser", lambda: "max")
    assert said(path, None)[0].startswith("It was saved by eva on 2")
