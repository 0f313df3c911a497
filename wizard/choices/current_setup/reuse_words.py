"""What the rows of Hardware reuse say about their answers and about the resulting design."""

from __future__ import annotations

from wizard.choices.current_setup.reuse_questions import ReuseAnswer, ReusePrice
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.results.design import Design
from wizard.model.results.hand_changes import describe_resting
from wizard.model.results.spare_server import used_spare_role
from wizard.model.values.text import Text


def answer_title(answer: ReuseAnswer, price: ReusePrice | None) -> Text:
    """Return the name of an answer. It says so if the price relies on storage that nobody has entered."""
    design = None if price is None else price.way.design
    if design is not None and answer.key.startswith("nodes-") and not design.storage.specified:
        return Text("{answer} with storage", answer=answer.title)
    return answer.title


def describe_unpriced(answer: ReuseAnswer, price: ReusePrice) -> Text | None:
    """Return the words that take the place of an answer's amount, if it has none."""
    design = price.way.design
    if design is None:
        return Text("costs more") if price.way.loses_on_price else Text("does not fit")
    if answer.key == "spare-witness" and used_spare_role(price.change.project, design) is None:
        return Text("not needed")
    return None


def describe_spare_server(project: Project, design: Design) -> Text | None:
    """Return what the spare server does in a design, and what it gets for that."""
    role = used_spare_role(project, design)
    if role == "witness":
        return Text("A spare server as the witness")
    backup = design.outside_backup
    if role != "backup" or backup is None:
        return None
    if not backup.spare_server_drives:
        return Text("Backups on a spare server, with its own drives")
    return Text("Backups on a spare server, with {drives}", drives=join_with_and(backup.spare_server_drives))


def describe_spare_answer(price: ReusePrice) -> Text | None:
    """Return what an answer on the spare server buys and changes, or why it has no design."""
    project = price.change.project
    design = price.way.design
    if design is None:
        return price.way.obstacle
    lines = [describe_spare_server(project, design), price.change.describe_side_changes()]
    backup = design.outside_backup
    if backup is not None and backup.spare_server_drives and not project.existing.spare_large_bays:
        lines.append(Text("If it has 3.5-inch bays, you can then choose the cheaper hard disks."))
    return join_texts(filter(None, lines), "\n") if any(lines) else None


def describe_gaps(project: Project, design: Design) -> Text | None:
    """Return what a design lacks or takes for granted."""
    gaps = [describe_resting(project, design, design.configuration.parts())]
    if design.keeps_servers and not design.storage.specified:
        text = Text("The storage is not entered, so it is not checked. The VMs need {size:size} on it.")
        if design.storage.existing:
            text = Text(
                "The storage is not entered. The price assumes a shared storage system with {size:size} for the VMs."
            )
        gaps.append(text.filled(size=design.storage.needed_bytes))
    sentences = [gap for gap in gaps if gap is not None]
    return join_texts(sentences, " ") if sentences else None
