"""The summary's rows on the example prices in a design from a seller's price list."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.choices.design.example_line import example_lines
from wizard.cli.field_values import set_flags
from wizard.flow.sizing import Sizer
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.money import ZERO
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Text


def describe_example_line(pricer: ChangePricer, sizer: Sizer) -> Iterator[Text]:
    """Yield what the Design step says about example prices, and then the command or flag for each of its buttons."""
    *_, line = example_lines(pricer, sizer)
    if not line:
        return
    sentences = [text for text in (line.server and line.server.text, line.examples) if text]
    options = [change for change in (line.only_own, line.with_examples) if change is not None]
    for change in options:
        text = Text("{title}: {amount:+number} {currency}.", title=change.title, currency=pricer.assessment.currency)
        sentences.append(text.filled(amount=round_to_whole(change.difference_net or ZERO)))
    yield join_texts(sentences, " ")
    if line.examples is not None:
        yield Text("Request prices: {command}", command="quote --no-prices")
    if line.server is not None and line.server.change is not None:
        options.insert(0, line.server.change)
    for change in options:
        # A change that stores other hardware has no flags that anyone would type.
        if change.project.configuration == pricer.project.configuration:
            yield Text("{title}: {flags}", title=change.title, flags=set_flags(pricer.project, change.project))
