"""The one description of an item: its kind, size and model, and its purpose where that matters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH, Formatter, truncate_line
from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.labels.names import listed_part_name
from wizard.model.labels.part_kinds import describe_part_kind
from wizard.model.parts.catalogue import (
    Adapter,
    ArrayDrive,
    BootDevice,
    Cable,
    Drive,
    Part,
    Subscription,
    Switch,
    TapeDrive,
    TapeMedia,
)
from wizard.model.results.bill import ServerType
from wizard.model.sales.offer import OfferLine
from wizard.model.values.text import Text

WITNESS_PURPOSE: Final = Text("Casts the deciding cluster vote; runs no VMs")
_SELF_EVIDENT: Final = (Cable, Subscription, Switch, TapeDrive)
"""The parts outside a machine whose purpose goes without saying."""


class PartWords(NamedTuple):
    """What a line's part is, its model if that is something else, and its purpose."""

    kind: str
    model: str
    purpose: str

    @property
    def description(self) -> str:
        if self.kind.casefold() in self.model.casefold():
            return self.model
        return ", ".join(filter(None, (self.kind, self.model)))


def is_witness(server: ServerType | None) -> bool:
    return server is not None and server.role in ("tie-breaker", "qdevice")


def part_words(
    line: OfferLine, neighbours: Sequence[OfferLine], parts: Mapping[str, Part], formatter: Formatter
) -> PartWords:
    """Return the words for a line among those of its block. A text that the partner typed stays as it is."""
    part = None if line.own else parts.get(line.part)
    purpose = ""
    if line.priced and _purpose_matters(line, part, [parts.get(other.part) for other in neighbours]):
        purpose = truncate_line(formatter.render(_own_purpose(line)), MAX_SENTENCE_LENGTH)
    name = "" if part is None else _catalogue_name(line, part)
    own_name = "" if line.article.short_name else name
    kind = None if part is None else describe_part_kind(part, own_name)
    if kind is None or not name:
        return PartWords(truncate_line(formatter.render(line.text), MAX_SENTENCE_LENGTH), "", purpose)
    model = Text("{name:part}", name=line.article.short_name or name)
    if isinstance(part, BootDevice) and not part.mirrored and line.per_server is not None:
        model = (
            Text("{model}, mirrored", model=model)
            if line.per_server > 1
            else Text("{model}, not mirrored", model=model)
        )
    kind = _with_spare_mark(line, kind)
    return PartWords(formatter.render(kind), truncate_line(formatter.render(model), MAX_SENTENCE_LENGTH), purpose)


def _catalogue_name(line: OfferLine, part: Part) -> str:
    """Return the name of a line's part; empty if the line has another text."""
    # A revision that an earlier release sent still says that its server comes without processors.
    names = (listed_part_name(part, with_vendor=True), part.full_name)
    return next((name for name in names if line.text == _with_spare_mark(line, Text("{name:part}", name=name))), "")


def _with_spare_mark(line: OfferLine, name: Text) -> Text:
    return Text("Spare: {part}", part=name) if line.is_spare else name


def _own_purpose(line: OfferLine) -> Text:
    """Return what a line is for, without the existing servers that the title of its block names."""
    values = dict(line.because.values)
    purpose = values.get("purpose")
    return purpose if "servers" in values and isinstance(purpose, Text) else line.because


def _purpose_matters(line: OfferLine, part: Part | None, neighbours: Sequence[Part | None]) -> bool:
    if line.renewal is not None:
        return True
    if line.is_upgrade or line.is_spare or line.quantity_rule is not None or isinstance(part, ArrayDrive):
        return True
    if line.own or line.completes_server or line.group == KEPT_HEADING:
        return False
    is_cleaning_cartridge = isinstance(part, TapeMedia) and part.use == "cleaning"
    if is_cleaning_cartridge:
        return False
    if isinstance(part, Drive | Switch) and sum(isinstance(other, type(part)) for other in neighbours) > 1:
        return True
    if line.server is None:
        return not isinstance(part, _SELF_EVIDENT)
    # A card that runs two speeds at once must not be replaced by one that cannot.
    return isinstance(part, Adapter) and "slowest" in dict(line.because.values)
