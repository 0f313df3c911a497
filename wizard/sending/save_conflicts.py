"""Describe a save conflict: who saved the other version of a project file, and how it differs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from getpass import getuser
from pathlib import Path

from wizard.flow.steps import workload_totals
from wizard.model.inputs.project import Project
from wizard.model.values.text import Text
from wizard.sending.changes.answer_changes import describe_project_changes

_MAX_CAUSES = 8
PriceDescriber = Callable[[Project], Text | None]


@dataclass(frozen=True)
class SaveConflict:
    """The file found at a project's save path; ``project`` is None if it is not a readable project."""

    path: Path
    project: Project | None
    details: tuple[Text, ...]


def describe_conflict(
    path: Path, local: Project, load: Callable[[Path], Project | None], describe_price: PriceDescriber
) -> SaveConflict:
    """Compare the file at ``path`` with the project that was about to be saved there."""
    on_disk = load(path)
    return SaveConflict(
        path, on_disk, (*_describe_last_save(path), *_describe_differences(local, on_disk, describe_price))
    )


def _describe_last_save(path: Path) -> Iterator[Text]:
    with suppress(OSError):
        modified = datetime.fromtimestamp(path.stat().st_mtime).astimezone()
        when = {"day": modified.date(), "time": f"{modified:%H:%M:%S}"}
        owner = _foreign_owner(path)
        if owner:
            yield Text("It was saved by {who} on {day} at {time}.", who=owner, **when)
        else:
            yield Text("It was saved on {day} at {time}.", **when)


def _foreign_owner(path: Path) -> str:
    """Return the file's owner, or an empty string if that is unknown or the current user."""
    with suppress(OSError, KeyError, NotImplementedError):
        owner = path.owner()
        return "" if owner == getuser() else owner
    return ""


def _summary_values(project: Project, describe_price: PriceDescriber) -> dict[str, object]:
    return {"guests": workload_totals(project)["guests"] or 0, "price": describe_price(project) or Text("no price yet")}


def _describe_differences(local: Project, on_disk: Project | None, describe_price: PriceDescriber) -> Iterator[Text]:
    if on_disk is None:
        yield Text("It is not a project that this version of Rackwright can open.")
        return
    yield Text("Other version: {guests:VM|VMs}, {price}", **_summary_values(on_disk, describe_price))
    yield Text("Your version: {guests:VM|VMs}, {price}", **_summary_values(local, describe_price))
    differences = describe_project_changes(on_disk, local)
    if on_disk.title != local.title:
        yield Text("Title of the other version: {title}", title=on_disk.title or "–")
    for cause in differences[:_MAX_CAUSES]:
        yield Text("Changed in your version: {cause}", cause=cause)
    if len(differences) > _MAX_CAUSES:
        yield Text("and {n:more answer|more answers}", n=len(differences) - _MAX_CAUSES)
