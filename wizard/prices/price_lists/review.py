"""The rows of a price list as the user reviews them: with their outcome and its reason."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import IntEnum

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.price_list import PriceList, PriceReport, PriceRow, ProposedMatch, TakenFor
from wizard.model.parts.catalogue import Catalogue, Part, Platform
from wizard.model.parts.part_description import DescribedKind
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import Text
from wizard.prices.parts.articles import row_key
from wizard.prices.parts.new_parts import NEW_PART
from wizard.prices.parts.part_matching import specification_of
from wizard.prices.parts.products import ACCESSORY_CLASSES, class_contradictions, product_classes, stated_fields
from wizard.prices.price_lists.price_list_import import with_accepted, with_assigned
from wizard.prices.price_lists.report import (
    PriceReportRow,
    PriceRowKind,
    describe_row_remark,
    price_report_rows,
    with_assumed,
    with_row_remark,
)
from wizard.prices.price_lists.selection import doubt_about_price, listed_price, price_so_far, query_price
from wizard.prices.reading.licences_and_ups import describe_licence
from wizard.prices.reading.part_descriptions import describe_part


class RowGroup(IntEnum):
    """The groups of rows, in the order in which the user should look at them."""

    DOUBTFUL = 0
    UNUSABLE = 1
    ORDINARY = 2
    NO_SERVER_PART = 3


@dataclass(frozen=True, slots=True)
class ReviewedRow:
    """A row with its outcome. ``part_id`` is the part that it prices or is proposed for, if any."""

    row: PriceRow
    kind: PriceRowKind
    reason: Text
    part_id: str = ""
    is_best: bool = False
    """Whether the proposal is accepted unless the user decides otherwise."""
    is_queried: bool = False
    described_kind: DescribedKind | None = None
    """The kind of server part that an unmatched row describes."""
    doubt: Text | None = None
    """Why the user should look at the row. Assumed technical data is no doubt about its price."""
    price_so_far: Decimal | None = None
    """The price of the row's part before the import, in the row's currency."""
    is_converted: bool = False
    """Whether the catalogue has that price in another currency."""
    taken_for: TakenFor | None = None

    @property
    def group(self) -> RowGroup:
        """Where the row stands in the review."""
        if self.doubt is None:
            return RowGroup.NO_SERVER_PART if self.kind == "unknown-part" else RowGroup.ORDINARY
        return RowGroup.DOUBTFUL if self.needs_confirmation or self.part_id else RowGroup.UNUSABLE

    @property
    def needs_confirmation(self) -> bool:
        """Whether the row is imported only if the user confirms it."""
        return self.kind in ("proposed", "queried")


def review_rows(prices: PriceList, report: PriceReport, catalogue: Catalogue) -> tuple[ReviewedRow, ...]:
    """Return the rows in list order; ``catalogue`` is the one before the import."""
    rows = {row.number: row for row in prices.rows}
    proposals = {proposal.row.number: proposal for proposal in report.proposals}
    outcomes = {outcome.row: outcome for outcome in reversed(price_report_rows(report))}
    classes = product_classes(catalogue)
    parts = {**classes.parts, **catalogue.parts}
    reviewed = []
    for number in with_checkpoints(sorted(outcomes)):
        if number in proposals:
            row = _review_proposal(proposals[number], outcomes[number], classes)
        else:
            row = _review_outcome(rows[number], outcomes[number])
        if row.part_id in parts:
            row = _with_price_so_far(row, parts[row.part_id], catalogue)
        reviewed.append(replace(row, taken_for=report.taken_for.get(number)))
    return tuple(reviewed)


def _with_price_so_far(row: ReviewedRow, part: Part, catalogue: Catalogue) -> ReviewedRow:
    listed_in = row.row.currency or catalogue.currency
    earlier_in = catalogue.currency_of(part.price)
    if catalogue.rates.factor(earlier_in, listed_in) is None:  # Only a rate gives a figure in the row's currency.
        return row
    return replace(row, price_so_far=price_so_far(part, row.row, catalogue), is_converted=earlier_in != listed_in)


def _review_proposal(proposal: ProposedMatch, outcome: PriceReportRow, catalogue: Catalogue) -> ReviewedRow:
    row = proposal.row
    if proposal.id == NEW_PART:
        # The reason shows the doubt about a price, so a tick answers it.
        kind = describe_part(row.text).kind
        doubt = outcome.text if proposal.is_doubtful or not proposal.is_best else describe_row_remark(row)
        return ReviewedRow(row, "proposed", outcome.text, NEW_PART, proposal.is_best, not proposal.is_best, kind, doubt)
    part = catalogue.parts[proposal.id]
    price = listed_price(row)
    query = query_price(part, row, price, catalogue) if price else None
    if query is None and (selling := row.selling_net or row.list_net) and not proposal.is_best:
        query = query_price(part, row, selling, catalogue)
    doubt = query or doubt_about_price(part, row, catalogue)
    if doubt is None and not proposal.is_best:
        doubt = Text("no usable price")
    reason = with_row_remark(doubt or _describe_fit(part, row), row)
    doubt = describe_row_remark(row) if doubt is None else reason
    return ReviewedRow(row, "proposed", reason, proposal.id, proposal.is_best, not proposal.is_best, doubt=doubt)


def _describe_fit(part: Part, row: PriceRow) -> Text:
    fields = stated_fields(part, row, narrows_slots=True)
    fits = Text("the description fits")
    if fields.get("server_maker") and not isinstance(part, Platform):
        fits = Text("for {servers}", servers=Text("servers from {value}", value=fields["server_maker"]))
    return with_assumed(fits, fields.get("assumed", ()))


def _review_outcome(row: PriceRow, outcome: PriceReportRow) -> ReviewedRow:
    if outcome.kind in ("unknown-part", "incomplete"):
        described = describe_part(row.text)
        # A server's description may call it a workstation or name its mainboard, so the user has to decide.
        may_be_server = described.kind == "server" and described.unsuitable == "device"
        kind = None if described.unsuitable and not may_be_server else described.kind
        reason = outcome.text if outcome.kind == "incomplete" else Text("no part of the catalogue matches")
        if described.is_configured:
            reason = outcome.text
        is_server_part = kind is not None or outcome.kind == "incomplete"
        return ReviewedRow(row, outcome.kind, reason, described_kind=kind, doubt=reason if is_server_part else None)
    doubt = None if outcome.kind == "taken" else outcome.text
    return ReviewedRow(row, outcome.kind, outcome.text, outcome.id, is_queried=outcome.kind == "queried", doubt=doubt)


def with_confirmed_rows(mapping: PriceMapping, rows: Sequence[ReviewedRow]) -> PriceMapping:
    """Return a mapping that imports these rows: proposals are accepted, and the queries shown are answered."""
    accepted = (ProposedMatch(row.row, row.part_id, row.is_best) for row in rows if row.kind == "proposed")
    confirmed = (*mapping.confirmed, *(row_key(row.row) for row in rows if row.is_queried))
    return with_accepted(mapping, accepted).model_copy(update={"confirmed": confirmed})


def with_row_assigned(mapping: PriceMapping, row: PriceRow, part: Part) -> PriceMapping:
    """Return a mapping in which a row is a product of a class, whatever its description says."""
    key = row_key(row)
    overruled = [other for other in mapping.overruled if other != key]
    if class_contradictions(part, row):
        overruled.append(key)
    kinds = {other: group for other, group in mapping.kinds.items() if other != key}
    part_data = {other: values for other, values in mapping.part_data.items() if other != key}
    changes = {"overruled": tuple(overruled), "kinds": kinds, "part_data": part_data}
    return with_assigned(mapping, {key: part.id}).model_copy(update=changes)


def with_row_as_new_part(mapping: PriceMapping, row: PriceRow, group: str) -> PriceMapping:
    """Return a mapping in which a row is a new part in one of the catalogue's lists."""
    key = row_key(row)
    part_data = {other: values for other, values in mapping.part_data.items() if other != key}
    changes = {"kinds": {**mapping.kinds, key: group}, "part_data": part_data}
    return with_assigned(mapping, {key: NEW_PART}).model_copy(update=changes)


def group_for_row(row: ReviewedRow, catalogue: Catalogue) -> str | None:
    """Return the name of the catalogue list in which a row's part is most likely found."""
    if row.taken_for is not None and row.taken_for.server is not None:
        return "platforms"
    if describe_licence(row.row.text) is not None:
        return "licences"
    if row.part_id in ACCESSORY_CLASSES or describe_part(row.row.text).accessory:
        return "accessories"
    for name, parts in catalogue.groups.items():
        for part in parts:
            if part.id == row.part_id or (row.described_kind and specification_of(part).kind == row.described_kind):
                return name
    return None
