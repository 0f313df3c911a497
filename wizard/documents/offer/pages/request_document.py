"""The request to a supplier as a document."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Paragraph
from wizard.documents.offer.commercial.bill import items_table
from wizard.documents.offer.pages.head import head_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_with_and
from wizard.model.parts.article import ACCESSORIES
from wizard.model.results.findings import SERVER_CHECK_KEYS
from wizard.model.values.text import Text

COMPLETE_SERVERS = Text(
    "Each server must come with the backplane, drive trays, risers and internal cables that its parts need."
)


def request_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the terms and the items alone: a finding on the design may name the customer's sites and VMs."""
    yield from head_blocks(source)
    yield Paragraph(describe_request_terms(source), "lead")
    yield items_table(source)


def describe_request_terms(source: DocumentSource) -> str:
    """Return what the supplier's prices must include because the offer promises it, and ask for their last day."""
    checks = [finding.text for finding in source.offer.sized.findings if finding.key in SERVER_CHECK_KEYS]
    texts = [*_device_terms(source), *checks, Text("Please state until when your prices are valid.")]
    return " ".join(map(source.formatter.render, texts))


def _device_terms(source: DocumentSource) -> list[Text]:
    devices = [line for line in source.offer.lines if line.article.machine]
    if not devices:
        return []
    needed = set[str]()
    for line in devices:
        # The line no longer lacks what an estimate covers, so its part is asked.
        if line.part in source.parts:
            needed.update(source.parts[line.part].needs)
        needed.update(line.article.includes, line.article.lacks)
    texts = []
    if accessories := [label for accessory, label in ACCESSORIES.items() if accessory in needed]:
        text = Text("Please include these accessories wherever a device needs them: {things}.")
        texts.append(text.filled(things=join_with_and(accessories)))
    if "supplies" in needed:
        texts.append(Text("Power supplies must be redundant wherever the model allows it."))
        texts.append(COMPLETE_SERVERS)
    if warranty := source.offer.particulars.warranty.strip().removesuffix("."):
        texts.append(Text("Please quote each device with at least this warranty: {warranty}.", warranty=warranty))
    else:
        texts.append(Text("Please quote each device with a warranty, and state its period and response time."))
    return texts
