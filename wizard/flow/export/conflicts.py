"""Describe a save conflict: who saved the other version of a project file, and how it differs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from getpass import getuser
from pathlib import Path

from wizard.flow.export.revisions import causes
from wizard.flow.guided.steps import workload_totals
from wizard.model.project import Project
from wizard.model.text import Text

_CAUSES = 8
Price = Callable[[Project], Text | None]


@dataclass(frozen=True)
class OtherVersion:
    """The file found at a project's save path; ``project`` is None if it is not a readable project."""

    path: Path
    project: Project | None
    facts: tuple[Text, ...]


def other_version(path: Path, mine: Project, read: Callable[[Path], Project | None], price: Price) -> OtherVersion:
    """Compare the file at ``path`` with the project that was about to be saved there."""
    theirs = read(path)
    return OtherVersion(path, theirs, (*_saved(path), *_compared(mine, theirs, price)))


def _saved(path: Path) -> Iterator[Text]:
    with suppress(OSError):
        at = datetime.fromtimestamp(path.stat().st_mtime).astimezone()
        when = {"day": at.date(), "time": f"{at:%H:%M:%S}"}
        who = _owner(path)
        if who:
            yield Text("It was saved by {who} on {day} at {time}.", who=who, **when)
        else:
            yield Text("It was saved on {day} at {time}.", **when)


def _owner(path: Path) -> str:
    """Return the file's owner, or an empty string if that is unknown or the current user."""
    with suppress(OSError, KeyError, NotImplementedError):
        owner = path.owner()
        return "" if owner == getuser() else owner
    return ""


def _figures(project: Project, price: Price) -> dict[str, object]:
    return {"guests": workload_totals(project)["guests"] or 0, "price": price(project) or Text("no price yet")}


def _compared(mine: Project, theirs: Project | None, price: Price) -> Iterator[Text]:
    if theirs is None:
        yield Text("It is not a project that this version of Rackwright can open.")
        return
    yield Text("Other version: {guests:VM|VMs}, {price}", **_figures(theirs, price))
    yield Text("Your version: {guests:VM|VMs}, {price}", **_figures(mine, price))
    found = causes(theirs, mine)
    if theirs.title != mine.title:
        yield Text("Title of the other version: {title}", title=theirs.title or "–")
    for cause in found[:_CAUSES]:
        yield Text("Changed in your version: {cause}", cause=cause)
    if len(found) > _CAUSES:
        yield Text("and {n:more answer|more answers}", n=len(found) - _CAUSES)
