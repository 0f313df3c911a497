"""The titles of a bill's sections and blocks, as the window and every document show them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property

from wizard.documents.formatting import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH, Formatter, truncate_line
from wizard.documents.locations import location_name
from wizard.documents.package_price import PACKAGE_TITLE
from wizard.model.labels.names import BILL_GROUP_LABELS
from wizard.model.labels.part_kinds import summarise_machine
from wizard.model.parts.catalogue import Part
from wizard.model.results.bill import ServerType
from wizard.model.sales.bill_sections import BillBlock, BillSection
from wizard.model.sales.offer import PACKAGE_HEADING, Offer, OfferLine
from wizard.model.values.text import Text


@dataclass(frozen=True)
class BillTitles:
    """Words the titles of an offer's bill."""

    offer: Offer
    formatter: Formatter

    @cached_property
    def _parts(self) -> Mapping[str, Part]:
        return self.offer.design.configuration.parts()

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
        """Return the machines of a block, or else its heading; with its location, unless its section names that."""
        if block.server is not None:
            title = truncate_line(self.formatter.render(block.server.title), MAX_SENTENCE_LENGTH)
        elif block.location is None and self._shares_heading_section_with_servers(block.lines[0]):
            title = self.formatter.render(Text("Other items"))
        else:
            title = self.heading(block.heading)
        if block.location is None:
            return title
        return f"{self.location(block.lines[0])} · {title}"

    def machine(self, server: ServerType) -> str:
        """Return what some machines are for, without their number."""
        text = Text("For the existing {servers}", servers=server.label) if server.is_existing else server.role_name
        return truncate_line(self.formatter.render(Text("{name:title}", name=text)), MAX_SENTENCE_LENGTH)

    def contents(self, block: BillBlock, *, with_ports: bool = False) -> str:
        """Return the cores, memory and drives that a block sells for each machine; empty if it lists none."""
        parts = self._parts
        sold = [(parts[line.part], int(line.per_server or 0)) for line in block.lines_per_server if line.part in parts]
        return self.formatter.render(summarise_machine(sold, with_ports=with_ports))

    def _shares_heading_section_with_servers(self, line: OfferLine) -> bool:
        if line.in_location_section:
            return False
        return any(other.server is not None and other.section == line.section for other in self.offer.lines)

    def price_per_server(self, block: BillBlock) -> str:
        """Return the labelled price of one of a block's machines; empty if it has none."""
        price = block.net_per_server
        if not price:
            return ""
        return self.formatter.render(Text("Price per server: {amount}", amount=self.formatter.language.money(price)))

    def heading(self, key: str) -> str:
        """Return the custom title of a heading, or else its default."""
        custom = next(group.title for group in self.offer.groups if group.key == key)
        return truncate_line(custom, MAX_NAME_LENGTH) or self.default_heading(key)

    def default_heading(self, key: str) -> str:
        """Return the title of a heading that has no custom one."""
        if key == PACKAGE_HEADING:
            return self.formatter.render(PACKAGE_TITLE)
        return self.formatter.label_for(BILL_GROUP_LABELS, key)

    def location(self, line: OfferLine) -> str:
        """Return the location of a line, with the number of identical branches; empty if it has none."""
        if line.location is not None and line.merged_sections:  # The location is a text that names them all.
            return truncate_line(line.location, 2 * MAX_NAME_LENGTH)
        name = location_name(line.location, self.formatter)
        if name and line.location_count > 1:
            return self.formatter.render(Text("{name}, {n:site|sites}", name=name, n=line.location_count))
        return name
