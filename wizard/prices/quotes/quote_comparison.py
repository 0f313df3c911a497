"""Compare each block of a supplier's quote with what the design asked for, and all with the quote's total."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.labels.part_kinds import summarise_machine, summarise_ports
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.catalogue import Cable, Switch
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.server_quote import adds_up
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.prices.quotes.configured_server import node_group
from wizard.prices.quotes.supplier_quote import QuoteBlock, network_part

_NOTHING: Final = Text("nothing")
_FIGURES: Final[dict[Text, Callable[[NodeGroup], float]]] = {
    Text("servers"): lambda machines: machines.count,
    Text("cores"): lambda machines: machines.count * machines.cores,
    Text("memory"): lambda machines: machines.count * machines.memory_bytes,
    # Makers round the same nominal size differently.
    Text("raw capacity"): lambda machines: float(
        f"{machines.count * sum(pool.raw_bytes for pool in machines.pools):.2g}"
    ),
}


class BlockComparison(NamedTuple):
    """What was asked for a role, what is quoted, and the totals in which the quote is smaller."""

    asked: Text | None
    quoted: Text | None
    less: tuple[Text, ...] = ()


class TotalCheck(NamedTuple):
    """Whether the blocks add up to the quote's net total, and the sentence that says so."""

    is_met: bool
    text: Text


def check_total(blocks: Sequence[QuoteBlock]) -> TotalCheck:
    """Compare the blocks with the quote's net total. Taking an option or leaving a block out is no misreading."""
    total = blocks[0].server.quote.quote_net
    as_quoted = [block.server.quote for block in blocks if not block.server.quote.is_optional]
    as_offered = [block.server.quote for block in blocks if block.role != "unused"]
    for quotes in (as_quoted, as_offered):
        amount = sum(((quote.unit_net or ZERO) * quote.count for quote in quotes), ZERO)
        if adds_up(amount, total, sum(quote.count for quote in quotes)):
            if terms := blocks[0].server.quote.further_terms:
                text = Text("The rows add up to {total:money}. Check whether that includes this: “{terms}”")
                return TotalCheck(False, text.filled(total=total, terms=" ".join(terms)))
            return TotalCheck(True, Text("✓ The rows add up to the quote’s net total, {total:money}.", total=total))
    if total is None:
        text = Text("The rows add up to {sum:money}. No net total was found to check this: compare it with the quote.")
        return TotalCheck(False, text.filled(sum=amount))
    text = Text("The rows add up to {sum:money}, but the quote’s net total is {total:money}: {difference:money} apart.")
    return TotalCheck(False, text.filled(sum=amount, total=total, difference=abs(amount - total)))


def compare_block(block: QuoteBlock, design: Design | None) -> BlockComparison:
    """Compare a block with the design; a side that cannot be stated is None."""
    with suppress(InputFault):
        if block.role in ("nodes", "backup"):
            quoted = node_group(block.server)
            if design is None or (asked := _asked_machines(block, design)) is None:
                return BlockComparison(_NOTHING, _describe(quoted))
            less = tuple(name for name, figure in _FIGURES.items() if figure(quoted) < figure(asked))
            return BlockComparison(_describe(asked), _describe(quoted), less)
        if block.role in ("switches", "cables"):
            return _compare_network_part(network_part(block), block.server.quote.count, design)
    return BlockComparison(None, None)


def _asked_machines(block: QuoteBlock, design: Design) -> NodeGroup | None:
    hardware = design.configuration
    if block.role == "backup":
        return None if hardware.backup is None else hardware.backup.servers
    if not hardware.clusters:
        return None
    cluster = design.main_configuration
    return main_nodes(cluster).changed(
        count=sum(group.count for group in cluster.groups if not group.owned) or cluster.nodes
    )


def _describe(machines: NodeGroup) -> Text:
    parts = [(component.part, component.count) for component in machines.components()]
    contents = join_texts(filter(None, (summarise_machine(parts), summarise_ports(parts))))
    return Text("{n} × {part}", n=machines.count, part=contents)


def _compare_network_part(part: Switch | Cable, count: int, design: Design | None) -> BlockComparison:
    quoted = Text("{n} × {part}", n=count, part=_ports_of(part))
    asked = dict[Text, int]()
    if design is not None:
        for other, quantity in _bought_like(part, design):
            ports = _ports_of(other)
            asked[ports] = asked.get(ports, 0) + quantity
    names = join_texts(Text("{n} × {part}", n=number, part=name) for name, number in asked.items())
    shortfalls = (Text("quantity"),) if count < sum(asked.values()) else ()
    return BlockComparison(names if asked else _NOTHING, quoted, shortfalls)


def _bought_like(part: Switch | Cable, design: Design) -> Iterator[tuple[Switch | Cable, int]]:
    parts = design.configuration.parts()
    for line in design.bill:
        other = parts.get(line.part)
        if isinstance(other, Switch | Cable) and type(other) is type(part) and _connector(other) == _connector(part):
            yield other, line.quantity


def _connector(part: Switch | Cable) -> str | None:
    if isinstance(part, Cable):
        return part.connector
    return None if part.main_ports is None else part.main_ports.connector


def _ports_of(part: Switch | Cable) -> Text:
    if isinstance(part, Cable):
        return Text("{gbps} Gbit/s, {metres:number} m", gbps=part.gbps, metres=part.metres)
    return join_texts(Text("{n:port|ports} of {gbps} Gbit/s", n=ports.count, gbps=ports.gbps) for ports in part.ports)
