"""What a line of the bill is, and what it is for, in a few words each."""

from __future__ import annotations

from typing import Final, NamedTuple

from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.part_kinds import describe_part_kind
from wizard.model.parts.catalogue import (
    Adapter,
    Array,
    ArrayDrive,
    BootDevice,
    Cable,
    Controller,
    Cpu,
    Drive,
    MemoryModule,
    Part,
    Platform,
    QuorumHost,
    Subscription,
)
from wizard.model.results.bill import ServerRole
from wizard.model.sales.offer import OfferLine
from wizard.model.values.text import Text

_PURPOSES: Final[dict[tuple[ServerRole, type[Part]], Text]] = {
    ("compute", Drive): Text("VM data"),
    ("tie-breaker", Platform): Text("Extra vote for the cluster"),
    ("qdevice", QuorumHost): Text("Extra vote for the cluster"),
    ("storage", ArrayDrive): Text("VM data"),
}
"""The purposes that are shorter or more exact than the line's own reason."""
_SELF_EVIDENT: Final = (Platform, Cpu, MemoryModule, Controller, Cable, Subscription, Array)
"""The kinds of part whose purpose goes without saying."""


class PartWords(NamedTuple):
    """What a line's part is, its model if that is something else, and its purpose."""

    kind: str
    model: str
    purpose: str


def part_words(source: DocumentSource, line: OfferLine) -> PartWords:
    """Return the words for a line. A custom item has only its own text."""
    render = source.formatter.render
    text = source.format_sentence(line.text)
    if line.is_estimate:
        return PartWords(kind=render(Text("Accessories and warranty")), model=render(Text("estimate")), purpose="")
    part = None if line.own else source.parts.get(line.part)
    reason = _purpose(line, part) if line.priced else None
    purpose = "" if reason is None else source.format_sentence(reason)
    kind = None if part is None else describe_part_kind(part)
    if part is None or kind is None:
        return PartWords(kind=text, model="", purpose=purpose)
    # A class of parts lists several makers, of which none is meant.
    is_class = "/" in part.vendor and text == source.formatter.part_name(part.full_name)
    model = source.formatter.part_name(part.name) if is_class else text
    if is_class and isinstance(part, BootDevice) and not part.mirrored:
        model = model.partition(" (")[0]  # "(single drive)" would contradict a mirror of two.
    return PartWords(render(kind), model, purpose)


def _purpose(line: OfferLine, part: Part | None) -> Text | None:
    if line.is_upgrade or line.is_spare:
        return line.because
    role = None if line.server is None else line.server.role
    for (server_role, part_type), purpose in _PURPOSES.items():
        if role == server_role and isinstance(part, part_type):
            return purpose
    if isinstance(part, BootDevice):
        is_mirrored = part.mirrored or (line.per_server or 0) > 1
        return Text("Mirrored for the system") if is_mirrored else Text("Not mirrored")
    if isinstance(part, _SELF_EVIDENT) or line.own:
        return None
    if isinstance(part, Adapter) and role != "compute":
        return None
    return line.because
