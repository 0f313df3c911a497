"""The data source shared by all chapters of a document."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from wizard.documents.blocks import UNKNOWN_MARK, Fact, calculation_anchor
from wizard.documents.drawings.scene import TextMeasurer
from wizard.documents.offer.editions import (
    OFFER_EDITIONS,
    DocumentKind,
    Edition,
    default_chapters,
    document_of,
    is_bill,
    shows_amounts,
)
from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.documents.offer.phrases.site_names import truncate_cluster_label
from wizard.documents.offer.same_sites import find_representative_sites, split_site_key
from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH, Formatter, truncate_line
from wizard.documents.wording.ups import locations_with_ups
from wizard.model.inputs.project import Keep
from wizard.model.labels.names import BILL_GROUP_LABELS, describe_retention
from wizard.model.parts.catalogue import Part
from wizard.model.parts.standby import standby_site_label
from wizard.model.results.assessment import Assumption, JudgedTopology
from wizard.model.results.deal_facts import DealFacts
from wizard.model.results.design import SiteDesign
from wizard.model.results.existing import ExistingAssessment, Extension
from wizard.model.results.failures import Downtime, Failure
from wizard.model.results.sizing_basis import states_retention
from wizard.model.sales.offer import Offer, solution_title
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.calculation import Calculation, TracedNumber, calculation_of, rename_provenance
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text

_RETENTION = re.compile(r"(\d+) daily, (\d+) weekly")
"""The value of the assumption ``backup.keep``, which programs read, such as ``7 daily, 4 weekly``."""


@dataclass(frozen=True)
class DocumentSource:
    """An offer with the formatter, text measurement and edition needed to render it."""

    offer: Offer
    formatter: Formatter
    measure: TextMeasurer
    edition: Edition = "complete"
    merge_identical_sites: bool = False
    """Whether identical sites share one calculation. In a workbook each site has its own, editable one."""
    pages_flow: bool = False
    """Whether a word processor breaks the pages, so that no text can refer to one."""
    site: int | None = None
    """Number of the fleet site being described; figures link to that site's calculations."""
    chapters: frozenset[str] | None = None
    """The selected chapters, or ``None`` for the edition's defaults."""

    def __post_init__(self) -> None:
        # Every file with prices is written from a DocumentSource, so these guards cover them all.
        if self.offer.at_cost and self.offer.view == "customer":
            reason = Text(
                "for some parts only the purchase price is known, which customers must not see; enter a markup or "
                "margin in the offer or for the price list"
            )
            raise InputFault(Text("offer: {reason}", reason=reason))
        language = replace(self.formatter.language, tax_name=self.offer.tax_name)
        aliases = self.offer.assessment.vm_aliases
        if aliases and self.offer.view == "customer" and not self.offer.project.offer.attach_vm_list:
            language = replace(language, vm_aliases=aliases)
        object.__setattr__(self, "formatter", replace(self.formatter, language=language))

    @cached_property
    def facts(self) -> DealFacts:
        """The record from which the chapters choose their sentences."""
        return offer_facts(self.offer)

    def has_chapter(self, chapter: str) -> bool:
        """Return whether a chapter is selected."""
        if chapter == "topologies" and self.is_bid:
            return False
        if self.chapters is None:
            return chapter in default_chapters(self.edition, self.offer.mode)
        return chapter in self.chapters

    @property
    def document(self) -> DocumentKind:
        """The document that the edition stands for."""
        return document_of(self.edition)

    @property
    def is_bill(self) -> bool:
        """Whether the document is the bill of materials alone."""
        return is_bill(self.edition)

    @property
    def is_annex(self) -> bool:
        return self.edition == "annex"

    @property
    def is_server_check(self) -> bool:
        """Whether the document is a report on existing servers in place of an offer, since nothing is sold."""
        return self.document == "offer" and self.offer.check_only

    @property
    def numbers_chapters(self) -> bool:
        """Whether the document is long enough for its chapters to be numbered."""
        return self.has_chapter("contents") or not (self.is_bill or self.has_decision_pages)

    @property
    def shows_amounts(self) -> bool:
        """Whether the document may state any amount."""
        return shows_amounts(self.edition, self.chapters)

    @property
    def is_request(self) -> bool:
        """Whether the document goes to a supplier, who must learn nothing about the customer."""
        return self.edition == "request"

    @property
    def is_brief(self) -> bool:
        """Whether the document lacks the chapters on the design in detail."""
        return not self.has_chapter("design")

    @property
    def assumptions(self) -> tuple[Assumption, ...]:
        """The assumptions that the document may show. Import notes are for the vendor, unless they are included."""
        # The assumption on sizing by usage has each resource's own reserve.
        omitted = {"workload.reserve_percent"}
        if not (self.is_internal or self.has_chapter("imports")):
            omitted.add("inventory")
        if self.offer.design.recovery.site_rpo_minutes is None:  # No backup is known to survive the site.
            omitted.add("availability.survive_site_loss")
        if not states_retention(self.offer.project, self.offer.sized):
            omitted.add("backup.keep")
        return tuple(assumption for assumption in self.offer.assessment.assumptions if assumption.key not in omitted)

    @cached_property
    def parts(self) -> Mapping[str, Part]:
        """The parts of the offered hardware, by id."""
        design = self.offer.design
        supplies = {ups.units.part.id: ups.units.part for _, ups in locations_with_ups(design)}
        return design.configuration.parts() | supplies

    @cached_property
    def part_models(self) -> Mapping[str, str]:
        """The name of each part in the bill, without its kind, by id."""
        return {line.part: self.bill_titles.item(line).model for line in self.offer.lines}

    @property
    def is_bid(self) -> bool:
        """Whether the document answers a tender, and so names no solution but the offered one."""
        return self.offer.mode == "tender"

    @property
    def has_decision_pages(self) -> bool:
        """Whether the document opens with the two decision pages; a bid follows the buyer's forms instead."""
        if self.edition == "self-assessment":
            return True
        return self.edition in OFFER_EDITIONS and not (self.is_self_assessment or self.offer.check_only or self.is_bid)

    def money_cell(self, value: Decimal | None) -> Decimal | str | None:
        """Return an amount for a money column: exact, or as rounded text in an approximate document."""
        if value is not None and self.formatter.approximate:
            return self.formatter.money(value)
        return value

    @cached_property
    def marks_examples(self) -> bool:
        """Whether the items at example prices are marked, because others have the vendor's own."""
        return self.shows_amounts and not self.offer.packaged and self.offer.example_items.needs_marks

    @property
    def is_self_assessment(self) -> bool:
        """Whether this is a non-binding report that the customer created."""
        return self.edition == "self-assessment" or self.offer.self_assessment

    @property
    def has_sellers_language(self) -> bool:
        """Whether the document is in the language in which the seller wrote the introduction."""
        return self.formatter.language.code == self.offer.project.customer.language

    @property
    def is_report(self) -> bool:
        """Whether this is the customer's own report, in plain language."""
        return self.edition == "self-assessment"

    @property
    def has_workload(self) -> bool:
        """Whether any VMs or data are known. Otherwise, a figure that is calculated from them means nothing."""
        return self.offer.assessment.demand.has_workload

    @cached_property
    def calculations(self) -> tuple[Calculation, ...]:
        """The calculations that the document shows. Without a workload, those that come to zero are left out."""
        return tuple(figure for figure in self.all_calculations if self.has_workload or figure.result != 0)

    @cached_property
    def all_calculations(self) -> tuple[Calculation, ...]:
        """All calculations: demand, offered design, downtime, costs, expansion and alternatives."""
        offer = self.offer
        calculations = [*offer.assessment.calculations, *self._sizing_calculations()]
        if self.downtime is not None:
            calculations += self.downtime.calculations
        if offer.costs is not None:
            calculations += offer.costs.calculations
        if offer.expansion is not None:
            calculations += offer.expansion.calculations
        calculations += self._alternative_price_calculations()
        exploration = offer.assessment.exploration
        if exploration is not None and not self.is_bid:
            calculations += exploration.calculations
        if not self.shows_amounts:
            return tuple(figure for figure in calculations if not _has_amounts(figure, offer.currency))
        return tuple(calculations)

    @property
    def failures(self) -> tuple[Failure, ...]:
        """The simulated failures; omitted with blockers, as the hardware may not run at all, and without VMs."""
        return () if self.has_blockers or not self.has_workload else self.offer.design.failures

    @property
    def downtime(self) -> Downtime | None:
        """The expected downtime; omitted from a bid, where it would be read as a commitment, and with blockers."""
        return None if self.is_bid or self.has_blockers else self.offer.design.downtime

    def _sizing_calculations(self) -> Iterator[Calculation]:
        """Yield the calculations of the unchanged existing servers, then those of the offered design."""
        if self.existing_verdict is not None:
            for calculation in self.existing_verdict.calculations:
                title = Text("Existing servers, unchanged · {figure}", figure=calculation.title)
                yield replace(calculation, title=title)
        yield from self.offer.design.calculations

    def _alternative_price_calculations(self) -> Iterator[Calculation]:
        """Yield the price calculations of the other topologies and extension options."""
        if self.offer.check_only or not self.has_chapter("topologies"):
            return
        for option in self.extension_options:
            if option.chosen:
                continue
            calculation = calculation_of(option.price.total_net, option.calculations)
            if calculation is not None:
                title = Text("{topology}: full-term total", topology=option.title)
                yield replace(calculation.renamed(_key_prefixer(option.way)), title=title)
        for judged in self._compared_topologies():
            if judged.design is None or judged.id == self.offer.topology:
                continue
            calculation = calculation_of(judged.design.price.total_net, judged.design.calculations)
            if calculation is not None:
                title = Text("{topology}: full-term total", topology=solution_title(self.offer.assessment, judged.id))
                yield replace(calculation.renamed(_key_prefixer(judged.id)), title=title)

    def _compared_topologies(self) -> tuple[JudgedTopology, ...]:
        """Return the all-new designs in the comparison. An extension is compared only with the best of them."""
        assessment = self.offer.assessment
        if self.is_search_result:
            return assessment.topologies
        if self.extension_options and assessment.best:
            return (assessment.best,)
        return ()

    def topology_total(self, judged: JudgedTopology) -> Decimal | None:
        """Return a topology's total over the term, as a figure linked to its calculation in this document."""
        if judged.design is None:
            return None
        if judged.id == self.offer.topology:
            return judged.design.price.total_net
        total: Decimal = rename_provenance(judged.design.price.total_net, _key_prefixer(judged.id))
        return total

    def extension_total(self, option: Extension) -> Decimal:
        """Return an extension option's total over the term, linked to its calculation."""
        if option.chosen:
            return option.price.total_net
        total: Decimal = rename_provenance(option.price.total_net, _key_prefixer(option.way))
        return total

    @property
    def existing_verdict(self) -> ExistingAssessment | None:
        """The assessment of the customer's unchanged servers, if the design retains some."""
        return self.offer.assessment.existing if self.offer.design.retained_nodes else None

    @property
    def extension_options(self) -> tuple[Extension, ...]:
        """All options for extending the existing servers, if one of them is offered at today's prices."""
        existing = self.offer.assessment.existing
        if existing is None or self.offer.extension is None or self.offer.is_configured:
            return ()
        return existing.ways

    @property
    def is_search_result(self) -> bool:
        """Whether the design is one of the all-new proposals that the assessment compares."""
        return not (self.offer.is_configured or self.offer.design.keeps_servers)

    @property
    def has_blockers(self) -> bool:
        """Whether the design has blockers; nothing is then promised about failover, recovery or headroom."""
        return bool(self.offer.design.blockers)

    def link_to(self, figure: object) -> str | None:
        """Return the anchor of the calculation that produced a figure, if there is one."""
        return self.calculation_link(figure.key) if isinstance(figure, TracedNumber) else None

    def linked_fact(self, title: Text, value: str, figure: object) -> Fact:
        """Return a labelled value that links to the calculation of ``figure``."""
        traced_figure = figure if isinstance(figure, TracedNumber) else None
        return Fact(self.formatter.render(title), value, link=self.link_to(figure), figure=traced_figure)

    def calculation_link(self, key: str) -> str:
        """Return the anchor of a calculation; identical sites share one."""
        if self.site is not None:
            return calculation_anchor(f"{self.site}.{key}")
        number, rest = split_site_key(key)
        if number is None:
            return calculation_anchor(key)
        representative = self.representative_sites.get(number, number)
        return calculation_anchor(f"{representative}.{rest}")

    @cached_property
    def representative_sites(self) -> dict[int, int]:
        """Maps each site number to the site whose calculations and cables represent it."""
        design = self.offer.design
        if self.merge_identical_sites:
            return find_representative_sites(design)
        return {number: number for number in range(1, len(design.per_site) + 1)}

    def for_site(self, number: int) -> DocumentSource:
        """Return a copy restricted to one site of a fleet."""
        design = self.offer.design.per_site[number - 1].design
        representative = self.representative_sites.get(number, number)
        return replace(self, offer=replace(self.offer, sized=design), site=representative)

    def identical_sites(self, representative: int) -> list[SiteDesign]:
        """Return the sites that ``representative`` stands for, including itself."""
        sites = self.offer.design.per_site
        return [sites[number - 1] for number, first in self.representative_sites.items() if first == representative]

    def site_label(self, site: SiteDesign, max_length: int) -> str:
        """Return the shortened name of a fleet's cluster, marked if it is at the standby site."""
        short = truncate_cluster_label(site, max_length)
        is_standby = self.offer.design.is_standby_site(site.site)
        return self.formatter.render(standby_site_label(short)) if is_standby else short

    def identical_sites_note(self, names: list[str]) -> str:
        """Return a sentence that lists identical sites."""
        sites = truncate_line(", ".join(names), MAX_SENTENCE_LENGTH)
        return self.formatter.render(Text("Identical in each of these clusters: {sites}.", sites=sites))

    @property
    def plans_failure(self) -> bool:
        """Whether the design must keep guests running after a node failure."""
        return self.offer.design.compute.plans_failure

    @property
    def is_internal(self) -> bool:
        """Whether this is the vendor's view rather than the customer's."""
        return self.offer.view == "internal"

    def format_validity(self) -> str:
        """Format the last day of the offer, to follow “until”."""
        day = self.offer.stated_validity
        return self.formatter.render(Text("the date in the tender documents")) if day is None else self.format_date(day)

    def format_date(self, value: date | None) -> str:
        """Format a date for the document's language, or a dash if it is unknown."""
        return UNKNOWN_MARK if value is None else self.formatter.language.day(value)

    def format_sentence(self, text: Text) -> str:
        """Translate and truncate an assessment text, which may contain user-supplied names of any length."""
        return truncate_line(self.formatter.render(text), MAX_SENTENCE_LENGTH)

    def format_assumed_value(self, value: str) -> str:
        """Translate the value of an assumption."""
        if retention := _RETENTION.fullmatch(value):
            keep = Keep(daily=int(retention[1]), weekly=int(retention[2]))
            return self.formatter.render(describe_retention(keep))
        labels = {"true": Text("yes"), "false": Text("no"), "unknown": Text("not known"), "none": Text("not known")}
        return self.formatter.render(labels[value]) if value in labels else value

    def topology_title(self) -> str:
        """Return the title of the offered topology or extension."""
        return self.format_sentence(self.offer.title)

    @cached_property
    def bill_titles(self) -> BillTitles:
        """The titles of the bill's sections and blocks."""
        return BillTitles(self.offer, self.formatter)

    def group_title(self, key: str) -> str:
        """Return the default title of a bill group."""
        return self.formatter.label_for(BILL_GROUP_LABELS, key)

    @cached_property
    def default_vat_rate(self) -> Decimal | None:
        """The most common VAT rate among the bill lines."""
        rates = Counter(line.vat_percent for line in self.offer.lines if line.priced)
        if not rates:
            return None
        rate, _ = rates.most_common(1)[0]
        return rate

    @cached_property
    def has_mixed_vat_rates(self) -> bool:
        """Whether the bill lines have different VAT rates."""
        return len({line.vat_percent for line in self.offer.lines if line.priced}) > 1

    @cached_property
    def shared_response(self) -> Text | None:
        """The response time of Proxmox support, if several locations would each state the same."""
        lines = [line for line in self.offer.lines if line.article.response]
        promises = {line.article.promise for line in lines}
        is_repeated = len(promises) == 1 and len({line.location for line in lines}) > 1
        return promises.pop() if is_repeated else None


def _key_prefixer(prefix: str) -> Callable[[str], str]:
    """Return a function that prefixes the calculation keys of an alternative topology or extension."""
    return lambda key: f"{prefix}.{key}"


def _has_amounts(calculation: Calculation, currency: str) -> bool:
    return any(currency in unit for unit in (calculation.unit, *calculation.units.values()))
