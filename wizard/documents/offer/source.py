"""What every chapter of a document is written from."""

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
    """An offer, the voice that tells it, and the measure of its drawings."""

    offer: Offer
    voice: Voice
    measure: Measure
    edition: Edition = "complete"
    says_once: bool = False
    """Whether sites that are built alike share one calculation; in a workbook each has its own, to be changed."""
    site: int | None = None
    """Number of the site of a fleet that this is about, and whose calculations its figures lead to."""
    chapters: frozenset[str] | None = None
    """Unset are the usual ones of the edition."""

    def __post_init__(self) -> None:
        # Every file with prices is written from a Source, so this guard covers them all.
        if self.offer.at_cost and self.offer.view == "customer":
            reason = Text(
                "for some parts only the purchase price is known, which customers must not see; enter a markup or "
                "margin in the offer or for the price list"
            )
            raise InputFault(Text("offer: {reason}", reason=reason))

    def has(self, chapter: str) -> bool:
        """Tell whether a chapter was chosen."""
        if chapter == "topologies" and self.bid:
            return False
        return chapter in (USUAL_CHAPTERS[self.edition] if self.chapters is None else self.chapters)

    @property
    def bid(self) -> bool:
        """Whether it answers a tender: then it names no other solution than the one offered."""
        return self.offer.mode == "tender"

    @property
    def decides(self) -> bool:
        """Whether it begins with the two pages to order from: a bid follows the buyer's forms instead."""
        return self.edition in OFFERS and not (self.self_assessed or self.offer.check_only or self.bid)

    def amount(self, value: Decimal | None) -> Decimal | str | None:
        """Return an amount for a column of money: exact, or about, as the document promises."""
        return self.voice.money(value) if value is not None and self.voice.coarse else value

    @property
    def self_assessed(self) -> bool:
        """Whether this is a report that the customer made himself: it promises nothing."""
        return self.edition == "self-assessment" or self.offer.self_assessment

    @cached_property
    def calculations(self) -> tuple[Calculation, ...]:
        """The calculations of the demand, of the design that is offered, and of what the offer says beside it."""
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
        """The minutes without service; a bid has none, for they would be read as a promise."""
        return None if self.bid or self.offer.extension else self.offer.design.downtime

    def _sizing(self) -> Iterable[Calculation]:
        """Return those of what is offered; an extension has the same figures before and after it."""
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
        """Yield how the prices of the other topologies and of the other ways to extend came about."""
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
        """Return what a topology costs over the years, as a figure that leads to its own calculation here."""
        if judged.design is None or judged.id == self.offer.topology:
            return None if judged.design is None else judged.design.price.total_net
        total: Decimal = renamed(judged.design.price.total_net, _of(judged.id))
        return total

    def total_by(self, way: Extension) -> Decimal:
        """Return the same of a way to extend."""
        total: Decimal = way.price.total_net if way.chosen else renamed(way.price.total_net, _of(way.way))
        return total

    @property
    def standing(self) -> Standing:
        """The verdict on the customer's servers, which every offer of an extension has."""
        assert self.offer.assessment.existing is not None
        return self.offer.assessment.existing

    def link(self, figure: object) -> str | None:
        """Return where the calculation of a figure stands, if it is the result of one."""
        return self.calculation(figure.key) if isinstance(figure, Known) else None

    def fact(self, title: Text, value: str, figure: object) -> Fact:
        """Return a label with the words that say a figure, which lead to its calculation."""
        return Fact(self.voice.say(title), value, self.link(figure), figure if isinstance(figure, Known) else None)

    def calculation(self, key: str) -> str:
        """Return where a calculation stands; sites that are alike share one."""
        if self.site is not None:
            return calculation_anchor(f"{self.site}.{key}")
        number, rest = site_key(key)
        return calculation_anchor(key if number is None else f"{self.alike.get(number, number)}.{rest}")

    @cached_property
    def alike(self) -> dict[int, int]:
        """For each site, by number, the one whose calculations and cables stand for its own."""
        if self.offer.extension is not None:
            return {}
        design = self.offer.design
        return first_alike(design) if self.says_once else {n: n for n in range(1, len(design.per_site) + 1)}

    def at(self, number: int) -> Source:
        """Return what is written from about one site of a fleet."""
        design = self.offer.design.per_site[number - 1].design
        return replace(self, offer=replace(self.offer, sized=design), site=self.alike.get(number, number))

    def alike_names(self, first: int) -> list[str]:
        """Return the names of the sites that one stands for."""
        return members(self.alike, first, [site.site for site in self.offer.design.per_site])

    def alike_words(self, names: list[str]) -> str:
        """List sites that are the same."""
        return self.voice.say(Text("Identical at each of these sites: {sites}.", sites=cut(", ".join(names), SENTENCE)))

    @property
    def plans_failure(self) -> bool:
        """Whether the design has to carry guests after a node has failed."""
        return self.offer.design.compute.plans_failure

    @property
    def internal(self) -> bool:
        """Whether the vendor reads this, and not the customer."""
        return self.offer.view == "internal"

    def day(self, value: date | None) -> str:
        """Write a date as the language does; unknown is a dash."""
        return UNKNOWN if value is None else self.voice.language.day(value)

    def sentence(self, text: Text) -> str:
        """Write a sentence of the assessment, which may hold foreign names of any length."""
        return cut(self.voice.say(text), SENTENCE)

    def assumed(self, value: str) -> str:
        """Write the value of an assumption in the reader's language."""
        words = {"true": Text("yes"), "false": Text("no"), "unknown": Text("not known"), "none": Text("not known")}
        return self.voice.say(words[value]) if value in words else value

    def topology_title(self) -> str:
        """Name the topology or the extension that is offered."""
        return self.sentence(self.offer.title)

    def group_title(self, key: str) -> str:
        """Name a group of the bill."""
        return self.voice.name(BILL_GROUPS, key)

    def marks(self, line: OfferLine) -> str:
        """Return the marks of a price: estimated, run out."""
        return (ESTIMATED if line.price_estimated else "") + (STALE if line.price_stale else "")

    @cached_property
    def usual_rate(self) -> Decimal | None:
        """The rate of VAT that most positions have."""
        rates = Counter(line.vat_percent for line in self.offer.lines if line.priced)
        return rates.most_common(1)[0][0] if rates else None

    @cached_property
    def several_rates(self) -> bool:
        """Whether positions have different rates of VAT."""
        return len({line.vat_percent for line in self.offer.lines if line.priced}) > 1

    @cached_property
    def shared_support(self) -> dict[str, str]:
        """What is promised for every position of a heading alike, by the heading's key."""
        shared = {}
        for group in self.offer.groups:
            members = [line for line in group.lines if line.priced]
            said = {" · ".join(self.support_words(line)) for line in members}
            if len(said) == 1 and len(members) > 1:
                shared[group.key] = said.pop()
        return shared

    def support_words(self, line: OfferLine) -> Iterator[str]:
        """Say what is promised for a position: support, its years, when it comes."""
        say = self.voice.say
        if line.support:
            yield say(Text("Support: {support}", support=cut(line.support, NAME)))
        if line.support_years:
            yield say(Text("{years} of support", years=self.voice.counted(line.support_years, "years")))
        if line.lead_weeks:
            yield say(Text("Lead time {weeks}", weeks=self.voice.counted(line.lead_weeks, "weeks")))


def _of(other: str) -> Callable[[str], str]:
    """Return what names the calculations of a topology or a way that is not the one offered."""
    return f"{other}.{{}}".format
