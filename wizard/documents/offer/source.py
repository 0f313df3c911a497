"""The data source shared by all chapters of a document."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from wizard.documents.blocks import UNKNOWN, Fact, calculation_anchor, cut
from wizard.documents.drawings.scene import Measure
from wizard.documents.offer.editions import OFFERS, USUAL_CHAPTERS, Edition
from wizard.documents.offer.same_sites import first_alike, members, site_key
from wizard.documents.words import NAME, SENTENCE, Voice
from wizard.model.assessment import JudgedTopology
from wizard.model.calculation import Calculation, Known, behind, renamed
from wizard.model.existing import Extension, Standing
from wizard.model.failures import Downtime
from wizard.model.faults import InputFault
from wizard.model.names import BILL_GROUPS, TOPOLOGIES
from wizard.model.offer import Offer, OfferLine
from wizard.model.text import Text

ESTIMATED, STALE = "†", "‡"


@dataclass(frozen=True)
class Source:
    """An offer with the formatter, text measurement and edition needed to render it."""

    offer: Offer
    voice: Voice
    measure: Measure
    edition: Edition = "complete"
    says_once: bool = False
    """Whether identical sites share one calculation. In a workbook each site has its own, editable one."""
    site: int | None = None
    """Number of the fleet site being described; figures link to that site's calculations."""
    chapters: frozenset[str] | None = None
    """The selected chapters, or ``None`` for the edition's defaults."""

    def __post_init__(self) -> None:
        # Every file with prices is written from a Source, so this guard covers them all.
        if self.offer.at_cost and self.offer.view == "customer":
            reason = Text(
                "for some parts only the purchase price is known, which customers must not see; enter a markup or "
                "margin in the offer or for the price list"
            )
            raise InputFault(Text("offer: {reason}", reason=reason))

    def has(self, chapter: str) -> bool:
        """Return whether a chapter is selected."""
        if chapter == "topologies" and self.bid:
            return False
        return chapter in (USUAL_CHAPTERS[self.edition] if self.chapters is None else self.chapters)

    @property
    def bid(self) -> bool:
        """Whether the document answers a tender, and so names no solution but the offered one."""
        return self.offer.mode == "tender"

    @property
    def decides(self) -> bool:
        """Whether the document opens with the two order pages; a bid follows the buyer's forms instead."""
        return self.edition in OFFERS and not (self.self_assessed or self.offer.check_only or self.bid)

    def amount(self, value: Decimal | None) -> Decimal | str | None:
        """Return an amount for a money column: exact, or as rounded text in an approximate document."""
        return self.voice.money(value) if value is not None and self.voice.coarse else value

    @property
    def self_assessed(self) -> bool:
        """Whether this is a non-binding report that the customer created."""
        return self.edition == "self-assessment" or self.offer.self_assessment

    @cached_property
    def calculations(self) -> tuple[Calculation, ...]:
        """All calculations: demand, offered design, downtime, costs, expansion and alternatives."""
        offer = self.offer
        beside = () if offer.costs is None else offer.costs.calculations
        ahead = () if offer.expansion is None else offer.expansion.calculations
        found = offer.assessment.exploration
        around = () if found is None or self.bid else found.calculations
        own = (*offer.assessment.calculations, *self._sizing())
        minutes = () if self.downtime is None else self.downtime.calculations
        return (*own, *minutes, *beside, *ahead, *self._other_prices(), *around)

    @property
    def downtime(self) -> Downtime | None:
        """The expected downtime; omitted from a bid, where it would be read as a commitment."""
        return None if self.bid or self.offer.extension else self.offer.design.downtime

    def _sizing(self) -> Iterable[Calculation]:
        """Return the offered system's calculations; for an extension, those before and after it."""
        way = self.offer.extension
        if way is None:
            return self.offer.sized.calculations
        before = self.standing.calculations
        if not way.bill:
            return before
        return (
            *(replace(one, title=Text("Before the extension · {figure}", figure=one.title)) for one in before),
            *way.calculations,
        )

    def _other_prices(self) -> Iterator[Calculation]:
        """Yield the price calculations of the other topologies and extension options."""
        if self.offer.check_only or self.bid:
            return
        assessment = self.offer.assessment
        for way in self.standing.ways if self.offer.extension else ():
            if not way.chosen and (made := behind(way.price.total_net, way.calculations)):
                title = Text("{topology}: full-term total", topology=way.title)
                yield replace(made.renamed(_of(way.way)), title=title)
        for judged in filter(None, [assessment.best]) if self.offer.extension else assessment.topologies:
            design = None if judged.id == self.offer.topology else judged.design
            made = None if design is None else behind(design.price.total_net, design.calculations)
            if made is not None:
                title = Text("{topology}: full-term total", topology=TOPOLOGIES.get(judged.id, ""))
                yield replace(made.renamed(_of(judged.id)), title=title)

    def total_of(self, judged: JudgedTopology) -> Decimal | None:
        """Return a topology's total over the term, as a figure linked to its calculation in this document."""
        if judged.design is None or judged.id == self.offer.topology:
            return None if judged.design is None else judged.design.price.total_net
        total: Decimal = renamed(judged.design.price.total_net, _of(judged.id))
        return total

    def total_by(self, way: Extension) -> Decimal:
        """Return an extension option's total over the term, linked to its calculation."""
        total: Decimal = way.price.total_net if way.chosen else renamed(way.price.total_net, _of(way.way))
        return total

    @property
    def standing(self) -> Standing:
        """The assessment of the customer's servers, which every extension offer has."""
        assert self.offer.assessment.existing is not None
        return self.offer.assessment.existing

    def link(self, figure: object) -> str | None:
        """Return the anchor of the calculation that produced a figure, if there is one."""
        return self.calculation(figure.key) if isinstance(figure, Known) else None

    def fact(self, title: Text, value: str, figure: object) -> Fact:
        """Return a labelled value that links to the calculation of ``figure``."""
        return Fact(self.voice.say(title), value, self.link(figure), figure if isinstance(figure, Known) else None)

    def calculation(self, key: str) -> str:
        """Return the anchor of a calculation; identical sites share one."""
        if self.site is not None:
            return calculation_anchor(f"{self.site}.{key}")
        number, rest = site_key(key)
        return calculation_anchor(key if number is None else f"{self.alike.get(number, number)}.{rest}")

    @cached_property
    def alike(self) -> dict[int, int]:
        """Maps each site number to the site whose calculations and cables represent it."""
        if self.offer.extension is not None:
            return {}
        design = self.offer.design
        return first_alike(design) if self.says_once else {n: n for n in range(1, len(design.per_site) + 1)}

    def at(self, number: int) -> Source:
        """Return a copy restricted to one site of a fleet."""
        design = self.offer.design.per_site[number - 1].design
        return replace(self, offer=replace(self.offer, sized=design), site=self.alike.get(number, number))

    def alike_names(self, first: int) -> list[str]:
        """Return the names of the sites that ``representative`` stands for."""
        return members(self.alike, first, [site.site for site in self.offer.design.per_site])

    def alike_words(self, names: list[str]) -> str:
        """Return a sentence that lists identical sites."""
        return self.voice.say(Text("Identical at each of these sites: {sites}.", sites=cut(", ".join(names), SENTENCE)))

    @property
    def plans_failure(self) -> bool:
        """Whether the design must keep guests running after a node failure."""
        return self.offer.design.compute.plans_failure

    @property
    def internal(self) -> bool:
        """Whether this is the vendor's view rather than the customer's."""
        return self.offer.view == "internal"

    def day(self, value: date | None) -> str:
        """Format a date for the document's language, or a dash if it is unknown."""
        return UNKNOWN if value is None else self.voice.language.day(value)

    def sentence(self, text: Text) -> str:
        """Translate and truncate an assessment text, which may contain user-supplied names of any length."""
        return cut(self.voice.say(text), SENTENCE)

    def assumed(self, value: str) -> str:
        """Translate the value of an assumption."""
        words = {"true": Text("yes"), "false": Text("no"), "unknown": Text("not known"), "none": Text("not known")}
        return self.voice.say(words[value]) if value in words else value

    def topology_title(self) -> str:
        """Return the title of the offered topology or extension."""
        return self.sentence(self.offer.title)

    def group_title(self, key: str) -> str:
        """Return the default title of a bill group."""
        return self.voice.name(BILL_GROUPS, key)

    def marks(self, line: OfferLine) -> str:
        """Return the marks for an estimated or expired price."""
        return (ESTIMATED if line.price_estimated else "") + (STALE if line.price_stale else "")

    @cached_property
    def usual_rate(self) -> Decimal | None:
        """The most common VAT rate among the bill lines."""
        rates = Counter(line.vat_percent for line in self.offer.lines if line.priced)
        return rates.most_common(1)[0][0] if rates else None

    @cached_property
    def several_rates(self) -> bool:
        """Whether the bill lines have different VAT rates."""
        return len({line.vat_percent for line in self.offer.lines if line.priced}) > 1

    @cached_property
    def shared_support(self) -> dict[str, str]:
        """The support terms shared by all lines of a bill group, by group key."""
        shared = {}
        for group in self.offer.groups:
            members = [line for line in group.lines if line.priced]
            said = {" · ".join(self.support_words(line)) for line in members}
            if len(said) == 1 and len(members) > 1:
                shared[group.key] = said.pop()
        return shared

    def support_words(self, line: OfferLine) -> Iterator[str]:
        """Yield a bill line's support level, support period and lead time."""
        say = self.voice.say
        if line.support:
            yield say(Text("Support: {support}", support=cut(line.support, NAME)))
        if line.support_years:
            yield say(Text("{years} of support", years=self.voice.counted(line.support_years, "years")))
        if line.lead_weeks:
            yield say(Text("Lead time {weeks}", weeks=self.voice.counted(line.lead_weeks, "weeks")))


def _of(other: str) -> Callable[[str], str]:
    """Return a function that prefixes the calculation keys of an alternative topology or extension."""
    return f"{other}.{{}}".format
