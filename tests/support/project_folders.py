"""Folders of project files for the start page's list."""

from __future__ import annotations

import json
from datetime import date
from functools import cache
from pathlib import Path

from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import project_text, read_project
from wizard.sending.revisions import freeze_revision

SENT_ON = date(2026, 10, 1)


@cache
def sent_project() -> Project:
    project = change_terms(read_project(Path("tests/data/deals/small-company-ha.json")), vendor="Example IT")
    return freeze_revision(
        project, make_offer(project, bundled_sizer().size(project, SENT_ON, depth="offered"), on=SENT_ON), ENGLISH
    )


@cache
def _sent_text() -> str:
    return project_text(sent_project())


def write_offer(path: Path, customer: str, *, draft: bool = False, title: str = "", **revision: str) -> Path:
    """Write a sent offer with some fields of its revision replaced, or a draft."""
    data = json.loads(_sent_text())
    data["customer"]["name"] = customer
    data["title"] = title or data["title"]
    data["revisions"][0].update(revision)
    if draft:
        del data["revisions"]
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(data), encoding="utf-8")
    return path


def fill_folder(folder: Path, count: int) -> Path:
    """Write sent offers into subfolders of a hundred."""
    for number in range(count):
        path = folder / str(number // 100) / f"{number}.rackwright"
        write_offer(path, f"Example {number} Ltd", number=f"AN-{number}", valid_until="2099-12-31")
    return folder
