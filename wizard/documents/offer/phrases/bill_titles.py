"""The titles of a bill's sections, blocks and items, as the window and every document show them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from wizard.documents.offer.phrases.part_words import PartWords, part_words
from wizard.documents.package_price import PACKAGE_TITLE
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH, Formatter, truncate_line
from wizard.documents.wording.locations import location_name
from wizard.model.labels.names import BILL_GROUP_LABELS
from wizard.model.labels.part_kinds import summarise_machine
from wizard.model.parts.catalogue import Part, Switch
from wizard.model.results.bill import ServerType
from wizard.model.sales.bill_sections import SPARES_HEADING, BillBlock, BillSection, bill_sections
from wizard.model.sales.offer import PACKAGE_HEADING, BillGroup, Offer, OfferLine
from wizard.model.values.text import Text

_SERVICES = ("services", "training")


@dataclass(frozen=True)
class BillTitles:
    """Words the titles of an offer's bill."""

    offer: Offer
    formatter: Formatter

    @cached_property
    def _parts(self) -> Mapping[str, Part]:
        return self.offer.design.configuration.parts()

    @cached_property
    def sections(self) -> tuple[BillSection, ...]:
        """The sections as they are shown. Training follows the services under their title and in their sum."""
        sections: list[BillSection] = []
        for section in bill_sections(self.offer):
            if self._merges_training and sections and (sections[-1].heading, section.heading) == _SERVICES:
                *blocks, last = sections[-1].blocks
                merged = replace(last, lines=(*last.lines, *section.lines))
                sections[-1] = replace(sections[-1], blocks=(*blocks, merged))
            else:
                sections.append(section)
        return tuple(sections)

    @cached_property
    def _merges_training(self) -> bool:
        groups = [group for group in self.offer.groups if group.key in _SERVICES]
        return len(groups) == len(_SERVICES) and not any(map(self._has_own_terms, groups))

    def summed_heading(self, key: str) -> str:
        """Return the title of the sum that a bill group counts towards."""
        return self.heading(_SERVICES[0] if self._merges_training and key in _SERVICES else key)

    def _has_own_terms(self, group: BillGroup) -> bool:
        is_renamed = self.heading(group.key) != self.default_heading(group.key)
        return is_renamed or bool(group.discounts or self.shared_support.get(group.key))

    @cached_property
    def shared_support(self) -> dict[str, str]:
        """The support terms shared by all lines of a bill group, by group key."""
        shared = {}
        for group in self.offer.groups:
            priced_lines = [line for line in group.lines if line.priced]
            terms = {" · ".join(self.support_terms(line)) for line in priced_lines}
            if len(terms) == 1 and len(priced_lines) > 1:
                shared[group.key] = terms.pop()
        return shared

    def support_terms(self, line: OfferLine) -> Iterator[str]:
        """Yield a bill line's support level, support period and lead time."""
        render = self.formatter.render
        if line.support:
            yield render(Text("Support: {support}", support=truncate_line(line.support, MAX_NAME_LENGTH)))
        if line.support_years:
            yield render(Text("{years} of support", years=self.formatter.quantity(line.support_years, "years")))
        if line.lead_weeks:
            yield render(Text("Lead time {weeks}", weeks=self.formatter.quantity(line.lead_weeks, "weeks")))

    def section(self, section: BillSection) -> str:
        """Return a section's number and its location or heading."""
        title = self._section_location(section) if section.heading is None else self.heading(section.heading)
        return f"{section.label}  {title}"

    def _section_location(self, section: BillSection) -> str:
        located = [line for line in section.lines if section.location and line.location == section.location]
        if not located:  # It was sent as one of several locations, and is now the only one.
            return self.formatter.render(Text("Equipment"))
        return self.location(max(located, key=lambda line: line.location_count))

    def block(self, block: BillBlock) -> str:
        """Return the machines of a block, or else what it holds; with its location, unless its section names that."""
        title = self.heading(block.heading)
        is_default = title == self.default_heading(block.heading)
        sold = [line for line in block.lines if line.counted and line.priced]
        switches = sum(line.quantity for line in sold if isinstance(self._parts.get(line.part), Switch))
        if block.server is not None:
            title = truncate_line(self.formatter.render(block.server.title), MAX_SENTENCE_LENGTH)
        elif is_default and switches and block.heading != SPARES_HEADING:
            title = self.formatter.render(Text("{n:switch|switches}", n=switches))
        elif is_default and block.heading == "backup" and self.offer.design.backup is not None:
            title = self.formatter.render(Text("Backup copies"))
        if block.location is None:
            return title
        return f"{self.location(block.lines[0])} · {title}"

    def machine(self, server: ServerType) -> str:
        """Return what some machines are for, without their number."""
        text = server.title if server.is_existing else server.role_name
        return truncate_line(self.formatter.render(Text("{name:title}", name=text)), MAX_SENTENCE_LENGTH)

    def contents(self, block: BillBlock) -> str:
        """Return the cores, memory and drives that a block sells for each machine; empty if it lists none."""
        return self.formatter.render(summarise_machine(self.parts_per_server(block)))

    def parts_per_server(self, block: BillBlock) -> list[tuple[Part, int]]:
        """Return the parts that a block sells for each machine, with their quantities."""
        lines = [line for line in block.lines_per_server if line.part in self._parts]
        return [(self._parts[line.part], int(line.per_server or 0)) for line in lines]

    def item(self, line: OfferLine) -> PartWords:
        """Return the words for a line."""
        neighbours = self._lines_by_block.get((line.section, line.group, line.server), ())
        return part_words(line, neighbours, self._parts, self.formatter)

    @cached_property
    def _lines_by_block(self) -> Mapping[tuple[str, str, ServerType | None], list[OfferLine]]:
        blocks = defaultdict(list)
        for line in self.offer.lines:
            blocks[line.section, line.group, line.server].append(line)
        return blocks

    def heading(self, key: str) -> str:
        """Return the custom title of a heading, or else its default."""
        custom = next((group.title for group in self.offer.groups if group.key == key), "")
        return truncate_line(custom, MAX_NAME_LENGTH) or self.default_heading(key)

    def default_heading(self, key: str) -> str:
        """Return the title of a heading that has no custom one."""
        if key == PACKAGE_HEADING:
            return self.formatter.render(PACKAGE_TITLE)
        if key == SPARES_HEADING:
            return self.formatter.render(Text("Spare parts"))
        return self.formatter.label_for(BILL_GROUP_LABELS, key)

    def location(self, line: OfferLine) -> str:
        """Return the location of a line, with the number of identical branches; empty if it has none."""
        if line.location is not None and line.merged_sections:  # The location is a text that names them all.
            return truncate_line(line.location, 2 * MAX_NAME_LENGTH)
        name = location_name(line.location, self.formatter)
        if name and line.location_count > 1:
            return self.formatter.render(Text("{name}, {n:site|sites}", name=name, n=line.location_count))
        return name
