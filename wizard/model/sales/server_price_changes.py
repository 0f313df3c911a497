"""Tell the seller what a change of hardware has done to the cells that they entered in a server's row."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from wizard.model.inputs.offer_terms import OfferTerms, ServerPrice, SizedEdit
from wizard.model.labels.names import BILL_GROUP_LABELS, join_texts, join_with_and
from wizard.model.results.bill import BillLine
from wizard.model.results.line_keys import split_key
from wizard.model.results.location import location_label
from wizard.model.sales.offer import OfferLine
from wizard.model.sales.priced_servers import find_builds, price_servers, server_selling_price
from wizard.model.values.text import Text

_CELL_NAMES: Final = {
    "unit_net": Text("your price"),
    "purchase_net": Text("your cost"),
    "margin_percent": Text("your margin"),
    "selling_discount_percent": Text("your discount"),
}


def server_name(line: BillLine | OfferLine) -> Text:
    """Return what Prices calls the server of a line."""
    assert line.server is not None
    name = Text("{name:title}", name=line.server.role_name)
    if line.location is None:
        return name
    return Text("{role} ({cluster})", role=name, cluster=location_label(line.location))


def _entered_cells(terms: OfferTerms) -> dict[tuple[str, str], set[str]]:
    """Return the fields that were entered in the row of each server model, by heading and model."""
    rows: list[tuple[tuple[str, str], ServerPrice | SizedEdit]] = []
    rows += (((price.group, price.model), price) for price in terms.server_prices if price.rows)
    rows += ((split_key(edit.key), edit) for edit in terms.edits if edit.for_whole_server)
    cells: dict[tuple[str, str], set[str]] = {}
    for model, row in rows:
        cells.setdefault(model, set()).update(name for name in _CELL_NAMES if getattr(row, name) is not None)
    return cells


def describe_unused_price(terms: OfferTerms, bill: Sequence[BillLine]) -> Text | None:
    """Name each server whose model has changed, with the entries that have ended."""
    entered = _entered_cells(terms)
    sold = {(line.group, line.part) for line in bill}
    sentences = []
    for (heading, model), cells in entered.items():
        if (heading, model) in sold or not cells:
            continue
        servers = (line for line in bill if line.group == heading and line.server and line.article.machine)
        successors = dict.fromkeys(server_name(line) for line in servers if (heading, line.part) not in entered)
        if not successors:  # The server has left the design, or its new model has entries of its own.
            continue
        text = Text("{server}: the server model has changed, so {entries} no longer applies.")
        if len(cells) > 1:
            text = Text("{server}: the server model has changed, so {entries} no longer apply.")
        entries = join_with_and([name for cell, name in _CELL_NAMES.items() if cell in cells])
        sentences.append(text.filled(server=join_texts(successors), entries=entries))
    return join_texts(sentences, " ") if sentences else None


def describe_changed_price(terms: OfferTerms, bill: Sequence[BillLine]) -> Text | None:
    """Say which servers are no longer sold at their typed price, because their model or their parts have changed."""
    unused = describe_unused_price(terms, bill)
    if not terms.server_prices:
        return unused
    changes: dict[tuple[object, ...], Text] = {}
    for server in price_servers(find_builds(bill, terms), terms):
        typed = server_selling_price(server.source, terms).listed_net
        if server.origin == "changed" and typed not in (None, server.price.unit_net):
            text = Text("{old:number} has become {new:number} ({group})", old=typed, new=server.price.unit_net)
            heading = server.build.heading
            # Equal servers at several sites are named once.
            changes[heading, typed, server.price.unit_net] = text.filled(group=BILL_GROUP_LABELS[heading])
    sentences = [] if unused is None else [unused]
    if changes:
        listed = join_texts(changes.values(), "; ")
        sentences.append(Text("Your price follows the server’s parts: {changes}.", changes=listed))
    return join_texts(sentences, " ") if sentences else None
