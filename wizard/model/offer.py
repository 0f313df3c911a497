"""An offer: an assessment, what is offered of it, its positions and sums, and what its cover says.

The customer's offer and the vendor's are separate values. Only the vendor's has ``costing``; in the customer's no
purchase price, margin or source of a price stands anywhere, the project and the assessment included.
"""

from __future__ import annotations

import datetime
from dataclasses import dataclass
from decimal import Decimal
from typing import Final, Literal

from wizard.model.article import NO_ARTICLE, Article
from wizard.model.assessment import Assessment, Design
from wizard.model.catalogue import Confidence
from wizard.model.commercial import (
    COUNTED,
    KEPT,
    UNSAID,
    OfferCurrency,
    OfferMode,
    Particulars,
    PositionKind,
    UnitWord,
    VendorContact,
)
from wizard.model.existing import Extension
from wizard.model.findings import Finding
from wizard.model.money import ZERO, to_cents
from wizard.model.names import TOPOLOGIES, joined
from wizard.model.project import Project, Topology
from wizard.model.remedy import Accepted, Remedy
from wizard.model.running import Expansion, YearlyCosts
from wizard.model.survey_answers import cores_to_license
from wizard.model.text import Text

View = Literal["customer", "internal"]
_NOBODY = VendorContact()
RemarkLevel = Literal["blocker", "note"]
EXTENSION: Final = "extension"
PACKAGE: Final = "package"
"""Heading of a package price."""
Solution = Topology | Literal["extension"]
"""What is offered: a new design of a topology, or additions to the servers that are there."""


def usual_solution(assessment: Assessment) -> Solution | None:
    """Return what is offered where nobody names a topology; None where nothing can be."""
    return assessment.recommended if assessment.extension is None else EXTENSION


def sized_as(assessment: Assessment, solution: Solution) -> Design | Extension | None:
    """Return what the sizing made of a solution."""
    return assessment.extension if solution == EXTENSION else assessment.judged(Topology(solution)).design


@dataclass(frozen=True, slots=True)
class OfferLine:
    """One position, as the customer may see it. ``net`` is quantity × ``unit_net``, to the cent."""

    position: str
    key: str
    """Names the position whatever its number is; edits refer to it."""
    kind: PositionKind
    group: str
    part: str
    text: Text
    quantity: Decimal
    unit: UnitWord
    per: Literal["once", "year"]
    unit_net: Decimal
    net: Decimal
    vat_percent: Decimal
    because: Text
    note: str = ""
    list_net: Decimal | None = None
    """Price before the discount, where there is one to show."""
    discount_percent: Decimal | None = None
    base: str | None = None
    """Number of the position that this alternative stands for."""
    difference_net: Decimal | None = None
    """What the total over the years changes by when this option or alternative is taken, after all discounts."""
    support: str = ""
    support_years: int | None = None
    lead_weeks: int | None = None
    own: bool = False
    """Whether it was added by hand; the others come from the sizing."""
    edited: bool = False
    dropped: bool = False
    """Whether a sent revision had it and this one has not."""
    price_date: datetime.date | None = None
    price_valid_until: datetime.date | None = None
    price_source: str = ""
    price_confidence: Confidence | None = None
    price_stale: bool = False
    price_estimated: bool = False
    price_indicative: bool = False
    on_request: bool = False
    """Whether nobody has named its price yet: it stands at nothing, and the sums lack it."""
    article: Article = NO_ARTICLE
    in_package: bool = False
    """Whether a package price covers it: it stands at nothing in the customer's files."""

    @property
    def goods(self) -> bool:
        """Whether it is hardware that is ordered by the piece."""
        hardware = self.group in ("nodes", "network", "quorum", "backup")
        return hardware and self.priced and self.per == "once" and (not self.own or self.unit == "piece")

    @property
    def quoted(self) -> bool:
        """Whether it is sold at a price that somebody has named."""
        return self.priced and not self.on_request and self.group != KEPT

    @property
    def counted(self) -> bool:
        """Whether the sum contains it."""
        return self.kind in COUNTED and not self.dropped

    @property
    def priced(self) -> bool:
        """Whether it has a price at all."""
        return self.kind not in ("text", "subtotal") and not self.dropped


@dataclass(frozen=True, slots=True)
class Discount:
    """A discount on a sum, for one rate of VAT: a line of its own. The amounts are what is taken off."""

    percent: Decimal
    vat_percent: Decimal
    once_net: Decimal
    per_year_net: Decimal


@dataclass(frozen=True, slots=True)
class VatLine:
    """VAT of one rate on the net sum over the years."""

    percent: Decimal | None
    """None for the sum of several rates."""
    net: Decimal
    vat: Decimal
    gross: Decimal
    country: str


@dataclass(frozen=True, slots=True)
class BillGroup:
    """The lines under one heading, with the sums of those that count, less the discount of the heading."""

    number: str
    key: str
    lines: tuple[OfferLine, ...]
    once_net: Decimal
    per_year_net: Decimal
    title: str = ""
    """The heading's own words, where it has some."""
    discounts: tuple[Discount, ...] = ()

    @property
    def beside(self) -> PositionKind | None:
        """The kind of its positions where no sum contains any of them."""
        priced = [line for line in self.lines if line.priced]
        return priced[0].kind if priced and not any(line.counted for line in priced) else None


@dataclass(frozen=True, slots=True)
class LineCost:
    """What one position costs the vendor and what is left of it. Unknown is None."""

    position: str
    text: Text
    quantity: Decimal
    list_net: Decimal | None
    purchase_net: Decimal | None
    """Of one."""
    unit_net: Decimal
    cost_net: Decimal | None
    net: Decimal
    margin_net: Decimal | None
    margin_percent: Decimal | None
    markup_percent: Decimal | None
    counted: bool
    per: Literal["once", "year"]
    below_floor: bool
    paid_net: Decimal = ZERO
    """What the customer pays for it, after the discounts on its heading and on the offer."""


@dataclass(frozen=True, slots=True)
class Costing:
    """The vendor's side of an offer, over its years. ``unknown`` counts positions without a purchase price."""

    lines: tuple[LineCost, ...]
    cost_net: Decimal
    net: Decimal
    """Selling price of the positions whose purchase price is known, less all discounts."""
    margin_net: Decimal
    margin_percent: Decimal | None
    floor_percent: Decimal | None
    unknown: int


@dataclass(frozen=True, slots=True)
class Remark:
    """Something that the vendor has to know before the offer goes out. A ``blocker`` means: not sendable as it is."""

    level: RemarkLevel
    text: Text
    key: str | None = None
    """Key of the position that is meant."""


@dataclass(frozen=True, slots=True)
class OfferChange:
    """One cause of a change since the revision before: what it brought, and how the total over the years moved."""

    cause: Text
    effect: Text
    net: Decimal


@dataclass(frozen=True, slots=True)
class Offer:
    """What a document is made of. ``total_net`` covers everything once and ``years`` years of what recurs."""

    number: str
    vendor: str
    project: Project
    assessment: Assessment
    topology: Solution
    sized: Design | Extension
    """Both have a bill, a price, machines, backup, power, findings and calculations."""
    view: View
    date: datetime.date
    valid_until: datetime.date
    validity_limited_by: str | None
    """The part whose price ends first, if that shortened the validity."""
    groups: tuple[BillGroup, ...]
    once_net: Decimal
    per_year_net: Decimal
    years: int
    total_net: Decimal
    vat: VatLine
    """VAT of all rates together."""
    stale: bool
    """Whether a price of the bill has run out on the day of the offer."""
    estimated: bool
    program_version: str
    currency: str = "EUR"
    exchange: OfferCurrency | None = None
    """Where the catalogue has another currency."""
    mode: OfferMode = "indication"
    self_assessment: bool = False
    revision: str = "A"
    changes_since: str = ""
    """Letter of the revision that ``changes`` compare with."""
    changes: tuple[OfferChange, ...] = ()
    vat_lines: tuple[VatLine, ...] = ()
    reverse_charge: bool = False
    discounts: tuple[Discount, ...] = ()
    """Discount on the whole offer, one for each rate of VAT."""
    optional_once_net: Decimal = ZERO
    optional_per_year_net: Decimal = ZERO
    """What the two sums change by when every option is taken, after all discounts."""
    costs: YearlyCosts | None = None
    """Costs over the years; None only in offers made by hand."""
    expansion: Expansion | None = None
    """When it is full and what comes next, where it was worked out."""
    as_sized: bool = True
    """Whether the sums are the sizing's own, without a position, quantity or discount set by hand."""
    remarks: tuple[Remark, ...] = ()
    """For the vendor's screen; no document of the customer prints them. Those of cost are in the internal view only."""
    sendable: bool = True
    """Whether nothing stands against sending it as what it is."""
    at_cost: bool = False
    """Whether a price of it is no more than what a part costs the vendor, for nobody has said another."""
    costing: Costing | None = None
    contact: VendorContact = _NOBODY
    """Whom the customer asks at the vendor's."""
    particulars: Particulars = UNSAID
    """The project's own, else those of the branding; of a sent revision, as they were sent."""
    remedies: tuple[Remedy, ...] = ()
    """For the warnings that money can mend, where they were worked out."""
    accepted: tuple[Accepted, ...] = ()
    matches_design: bool = True
    """False if hardware quantities were edited so that the design's figures no longer apply."""

    @property
    def findings(self) -> tuple[Finding, ...]:
        """What has to be said about what is offered, without the warnings that were set aside."""
        aside = [one.finding for one in self.accepted]
        return tuple(one for one in self.sized.findings if one not in aside)

    @property
    def extension(self) -> Extension | None:
        """What is added to the customer's servers, where no new design is offered."""
        return self.sized if isinstance(self.sized, Extension) else None

    @property
    def design(self) -> Design:
        """The new design; to be asked only of an offer without an ``extension``."""
        assert isinstance(self.sized, Design)
        return self.sized

    @property
    def title(self) -> Text:
        """What is offered, in a few words."""
        return TOPOLOGIES[self.topology] if self.extension is None else self.extension.title

    @property
    def packaged(self) -> bool:
        """Whether a package price stands in the place of the prices of its positions."""
        return bool(self.groups) and self.groups[0].key == PACKAGE

    @property
    def check_only(self) -> bool:
        """Whether it is a verdict on the customer's servers with nothing to order."""
        return self.extension is not None and not self.groups

    @property
    def lacking(self) -> Text | None:
        """What has to stand beside a sum that lacks prices."""
        count = sum(line.on_request and line.counted for line in self.lines)
        return Text("Totals exclude {n:item|items} priced on request.", n=count) if count else None

    @property
    def caveat(self) -> Text | None:
        """The notice printed beside the total if prices are missing or the bill differs from the design."""
        if self.matches_design:
            return self.lacking
        mismatch = Text(
            "Draft: hardware quantities differ from the design. The capacity and failover figures do not apply to "
            "this bill of materials."
        )
        return joined(filter(None, (mismatch, self.lacking)), " ")

    @property
    def licensable_cores(self) -> int:
        """The physical cores of all machines that carry guests, as far as they are known."""
        if self.extension is None:
            return cores_to_license(self.design)
        return sum(one.count * one.cores for one in (*self.extension.kept, *self.extension.added))

    @property
    def lines(self) -> tuple[OfferLine, ...]:
        """All positions in order."""
        return tuple(line for group in self.groups for line in group.lines)

    def shared(self, per: Literal["once", "year"]) -> dict[str, Decimal]:
        """Return the sums of the headings, less their share of the discount on the offer, adding up to the cent."""
        sums = {group.key: group.once_net if per == "once" else group.per_year_net for group in self.groups}
        target = self.once_net if per == "once" else self.per_year_net
        before = sum(sums.values(), ZERO)
        if before == target or not before:
            return sums
        shared = {key: to_cents(amount * target / before) for key, amount in sums.items()}
        largest = max(shared, key=lambda key: abs(shared[key]))
        shared[largest] += target - sum(shared.values(), ZERO)
        return shared

    @property
    def indicative(self) -> bool:
        """Whether a price of it shows no more than the order of magnitude."""
        return self.assessment.catalogue_indicative or any(line.price_indicative for line in self.lines if line.priced)

    @property
    def with_options_net(self) -> Decimal:
        """Total over the years if every option is taken."""
        return self.total_net + self.optional_once_net + self.years * self.optional_per_year_net
