"""The runbook: all steps in order, as document blocks and as Markdown."""

from __future__ import annotations

import re
from collections.abc import Iterator

from wizard.documents.blocks import (
    BOX,
    Block,
    Code,
    Column,
    Contents,
    Document,
    Heading,
    Note,
    PageBreak,
    Paragraph,
    Row,
    Table,
    cut,
)
from wizard.documents.handover.backup import backup
from wizard.documents.handover.cluster import guests, quorum
from wizard.documents.handover.machines import installation, preparation
from wizard.documents.handover.operation import acceptance, failures, operation
from wizard.documents.handover.steps import Listing, Part, Run, Step, names
from wizard.documents.handover.storage import storage
from wizard.documents.words import Voice
from wizard.model.faults import cleaned
from wizard.model.handover import Plan
from wizard.model.names import TOPOLOGIES
from wizard.model.text import Text

_LINE = 100
"""The number of command characters that fit on a line of the page."""
_WORD = re.compile(r"""(?:--\S+ (?!-))?(?:'[^']*'|"[^"]*"|\$\{[^}]*\}|\S)+""")
"""An unbreakable unit: a shell word with any option that precedes it."""
_MARKUP = re.compile(r"[\\`*_\[\]<>|&#~$]")
_CHECKED = Text("Checked")
_HOW = Text(
    "For Proxmox VE 9.1 and Backup Server 4.2 or later. Work from top to bottom, and continue only when each check "
    "passes. Run the commands as root in bash; copy them one at a time from runbook.md. “read” prompts for values "
    "that only you know: this folder contains no passwords. free-drives selects empty drives by type and size; wipe "
    "used drives first. inventory.ini contains the same values for Ansible."
)


def chapters(plan: Plan, voice: Voice) -> Iterator[tuple[Text, list[Step]]]:
    """Yield each chapter's heading and steps."""
    yield Text("Preparation"), list(preparation(plan, voice))
    yield Text("Base installation"), list(installation(plan))
    for one in plan.installations:
        trial = [failures(one)] if len(one.nodes) > 1 else []
        about = cut(one.site or "", 60) or TOPOLOGIES[plan.offer.topology]
        yield Text("{name}: {about}", name=one.name, about=about), [*quorum(one), *storage(one, plan), *trial]
    if steps := list(backup(plan)):
        yield Text("Backup"), steps
    yield Text("VMs"), [step for one in plan.installations for step in guests(one)]
    yield Text("Operations"), list(operation(plan))
    yield Text("Testing and acceptance"), list(acceptance(plan))


def runbook(plan: Plan, voice: Voice) -> Document:
    """Build the runbook document, which contains no prices."""
    say, offer = voice.say, plan.offer
    title, number = say(Text("Runbook")), say(Text("Offer {number}", number=cut(offer.number, 60)))
    about = " · ".join(filter(None, (number, cut(offer.project.customer.name, 80), cut(offer.project.title, 80))))
    blocks: list[Block] = [Heading(1, title, "runbook", front=True), Paragraph(about, "strong"), Paragraph(say(_HOW))]
    blocks.append(Contents(say(Text("Contents"))))
    for major, (heading, steps) in enumerate(chapters(plan, voice), 1):
        blocks.append(PageBreak(soft=True))
        blocks.append(Heading(1, f"{major} {say(heading)}", f"step-{major}"))
        for minor, step in enumerate(steps, 1):
            blocks.append(Heading(2, f"{major}.{minor} {say(step.title)}", f"step-{major}-{minor}"))
            blocks += (_block(part, voice) for part in step.work)
            blocks += (_code(one, Text("Check: {where}", where=_where(one)), voice) for one in step.check)
            blocks.append(Note("advice", f"{BOX} {say(_CHECKED)}", say(step.expected)))
    pages = voice.language.translate("Page {page} of {pages}")
    return Document(
        f"{title} · {about}", offer.vendor, about, title, about, pages, offer.date, voice.language, tuple(blocks)
    )


def cells(listing: Listing, voice: Voice) -> Iterator[list[str]]:
    """Yield the header row of a listing, then its rows, as strings."""
    for row in ([title for title, _ in listing.columns], *listing.rows):
        yield [cleaned(cut(voice.say(one) if isinstance(one, Text) else one, 1000)) for one in row]


def _block(part: Part, voice: Voice) -> Block:
    if isinstance(part, Run):
        return _code(part, _where(part), voice)
    if isinstance(part, Text):
        return Paragraph(voice.say(part))
    titles, *rows = cells(part, voice)
    columns = (Column(title, weight=weight) for title, (_, weight) in zip(titles, part.columns, strict=True))
    return Table(tuple(columns), tuple(Row(tuple(row)) for row in rows), heading_column=0)


def _where(commands: Run) -> Text:
    if not commands.on:
        return Text("On your computer, in this folder")
    return Text("On {names}", names=names(commands.on, ", "))


def _code(commands: Run, label: Text, voice: Voice) -> Code:
    return Code(voice.say(label), tuple(part for line in commands.lines for part in folded(line)))


def folded(command: str) -> Iterator[str]:
    """Wrap a command into lines joined by shell continuations."""
    line, *words = _WORD.findall(command)
    for word in words:
        if len(line) + len(word) >= _LINE:
            yield f"{line} \\"
            line = " "
        line += f" {word}"
    yield line


def markdown(document: Document) -> Iterator[str]:
    """Yield a runbook as Markdown lines, escaping any markup in its text."""
    for block in document.blocks:
        match block:
            case Heading():
                yield f"{'#' * (1 if block.front else block.level + 1)} {_plain(block.text)}"
            case Paragraph():
                yield _plain(block.text)
            case Code():
                yield from (f"**{_plain(block.label)}**", "", "```bash", *block.lines, "```")
            case Note():
                yield f"- [ ] **{block.label.removeprefix(BOX).strip()}:** {_plain(block.text)}"
            case Table():
                rows = (
                    [one.title for one in block.columns],
                    ["---"] * len(block.columns),
                    *(row.cells for row in block.rows),
                )
                yield from (f"| {' | '.join(_plain(str(cell)) for cell in row)} |" for row in rows)
            case _:
                continue
        yield ""


def _plain(words: str) -> str:
    return _MARKUP.sub(r"\\\g<0>", cleaned(words))
