"""The names of the purchased switches, as the cabling table and the handover use them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from wizard.documents.wording.formatting import MAX_NAME_LENGTH, Formatter
from wizard.model.results.design import Design
from wizard.model.results.switch_numbers import switch_numbers, without_number
from wizard.model.values.text import Text


class NamedSwitch(NamedTuple):
    """A switch with its key in the cabling."""

    key: str
    title: str
    model: str


def named_switches(design: Design, formatter: Formatter) -> Iterator[NamedSwitch]:
    """Yield the purchased switches in the order of the cabling."""
    linked = {end for link in design.links for end in link.ends}
    for key, number in switch_numbers(design).items():
        if key not in linked:
            continue
        line = next((line for line in design.bill if line.part in (key, without_number(key))), None)
        model = "" if line is None else formatter.render(line.text)[:MAX_NAME_LENGTH]
        yield NamedSwitch(key, f"{formatter.render(Text('Switch'))} {number}", model)
