"""Choose the action for files dropped on the window, based on their detected type."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from wizard.model.values.text import Text

DropAction = Literal["inventory", "questionnaire", "project", "prices", "tender"]
_MAX_NAME_LENGTH = 60


@dataclass(frozen=True, slots=True)
class DropPreview:
    """The action for dragged files, and the message shown before they are dropped."""

    action: DropAction
    title: Text
    text: Text
    acceptable: bool = True
    """Whether the files appear to be readable."""


def preview_drop(paths: Sequence[Path], *, at_start: bool, guests: int = 0) -> DropPreview:
    """Return the action for dropped files; unrecognised files go to the inventory import, which reports errors.

    ``guests`` is the number of guests in the open project.
    """
    # Imported lazily: it is slow to import and drag and drop is rarely used.
    from wizard.inventory.formats import describe_formats
    from wizard.inventory.sniffing import sniff_kind

    kinds = {path: sniff_kind(path) for path in paths}
    single_kind = kinds[paths[0]] if len(paths) == 1 else None
    name = paths[0].name[:_MAX_NAME_LENGTH] if paths else ""
    if single_kind == "project":
        text = Text("{name}. You will be asked about unsaved changes first.", name=name)
        return DropPreview("project", Text("Open this project"), text)
    if single_kind == "offer":
        text = Text("{name} contains the project it was created from. The PDF itself is not changed.", name=name)
        return DropPreview("project", Text("Open the project in this PDF"), text)
    if "questionnaire" in kinds.values() and not {"project", "offer"} & set(kinds.values()):
        text = Text("The customer’s answers start a new project. You will be asked about unsaved changes first.")
        return DropPreview("questionnaire", Text("Open this questionnaire"), text)
    if single_kind == "prices":
        text = Text("{name} will be shown row by row. Nothing is saved until you confirm.", name=name)
        return DropPreview("prices", Text("Import this price list or quote"), text)
    if single_kind == "requirements" and at_start:
        text = Text("{name} is a buyer’s requirements list. It is answered from a project’s design.", name=name)
        return DropPreview("tender", Text("Open the project first"), text, acceptable=False)
    if single_kind == "requirements":
        text = Text("{name} will be answered from this project’s design. The file itself is not changed.", name=name)
        return DropPreview("tender", Text("Answer this requirements list"), text)
    if paths and "inventory" in kinds.values() and not {"project", "offer"} & set(kinds.values()):
        return DropPreview("inventory", *_inventory_messages(len(paths), name, guests, at_start=at_start))
    return DropPreview(
        "inventory",
        Text("This cannot be imported"),
        Text(
            "You can drop {formats}, a project, an offer PDF, a supplier’s price list or a buyer’s requirements list "
            "(xlsx, csv, docx). Drop projects, price lists and requirements lists one at a time.",
            formats=describe_formats(),
        ),
        acceptable=False,
    )


def _inventory_messages(count: int, name: str, guests: int, *, at_start: bool) -> tuple[Text, Text]:
    title = Text("Import this VM list") if count == 1 else Text("Import {n:file|files} as one VM list", n=count)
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
