"""Choose the action for files dropped on the window, based on their detected type."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from wizard.model.text import Text

Action = Literal["inventory", "project", "prices", "tender"]
_NAMED = 60


@dataclass(frozen=True, slots=True)
class Dropped:
    """The action for dragged files, and the message shown before they are dropped."""

    action: Action
    title: Text
    text: Text
    fits: bool = True
    """Whether the files appear to be readable."""


def what_happens(paths: Sequence[Path], *, at_start: bool, guests: int = 0) -> Dropped:
    """Return the action for dropped files; unrecognised files go to the inventory import, which reports errors.

    ``guests`` is the number of guests in the open project.
    """
    # Imported lazily: it is slow to import and drag and drop is rarely used.
    from wizard.importers.formats import understood
    from wizard.importers.sniffing import kind_of

    kinds = {path: kind_of(path) for path in paths}
    only = kinds[paths[0]] if len(paths) == 1 else None
    name = paths[0].name[:_NAMED] if paths else ""
    if only == "project":
        words = Text("{name}. You will be asked about unsaved changes first.", name=name)
        return Dropped("project", Text("Open this project"), words)
    if only == "offer":
        words = Text("{name} contains the project it was created from. The PDF itself is not changed.", name=name)
        return Dropped("project", Text("Open the project in this PDF"), words)
    if only == "prices":
        words = Text(
            "{name} will be compared with the catalogue row by row. Nothing is saved until you confirm.", name=name
        )
        return Dropped("prices", Text("Import this price list"), words)
    if only == "requirements" and at_start:
        words = Text("{name} is a buyer’s requirements list. It is answered from a project’s design.", name=name)
        return Dropped("tender", Text("Open the project first"), words, fits=False)
    if only == "requirements":
        words = Text("{name} will be answered from this project’s design. The file itself is not changed.", name=name)
        return Dropped("tender", Text("Answer this requirements list"), words)
    if paths and "inventory" in kinds.values() and not {"project", "offer"} & set(kinds.values()):
        return Dropped("inventory", *_inventory(len(paths), name, guests, at_start=at_start))
    return Dropped(
        "inventory",
        Text("This cannot be imported"),
        Text(
            "You can drop {formats}, a project, an offer PDF, a supplier’s price list or a buyer’s requirements list "
            "(xlsx, csv). Drop projects, price lists and requirements lists one at a time.",
            formats=understood(),
        ),
        fits=False,
    )


def _inventory(count: int, name: str, guests: int, *, at_start: bool) -> tuple[Text, Text]:
    title = Text("Import this inventory") if count == 1 else Text("Import {n:file|files} as one inventory", n=count)
    if at_start:
        return title, Text("Starts a new project with the VMs from {name}.", name=name)
    if guests:
        question = Text(
            "You will be asked whether the VMs from {name} should replace the {n:number} in this project or be added "
            "to them.",
            name=name,
            n=guests,
        )
        return title, question
    return title, Text("The VMs from {name} will be added to this project. You can undo this.", name=name)
