"""What the customer provides: space, power, cooling and ports at each site, and the links between sites."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Block, Fact, FactList, Heading, Paragraph
from wizard.documents.offer.choices import list_choices
from wizard.documents.offer.source import DocumentSource
from wizard.model.cabling import CableRun
from wizard.model.judgement import Level
from wizard.model.names import STORAGE_LABELS, customer_backup_label
from wizard.model.survey_answers import has_core_licences, lacks_linux_skills
from wizard.model.text import Text

PREREQUISITES_TITLE = Text("Customer prerequisites")
_LAN, _ARRAY = "lan", "array"
"""Device keys of the customer's network and storage in the cabling."""
_MAX_STORAGE_ROWS = 6
_MAX_CHOICES_ON_SECOND_PAGE = 4


def has_prerequisites_on_second_page(source: DocumentSource) -> bool:
    """Return whether the second page has room for the prerequisites, because it has no order form and few extras."""
    design = source.offer.design
    is_long = design.per_site or design.backup_product or len(list_choices(source)) > _MAX_CHOICES_ON_SECOND_PAGE
    return source.offer.mode == "indication" and not is_long and not source.has_chapter("contents")


def prerequisite_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the prerequisites, without a heading."""
    offer, render = source.offer, source.formatter.render
    yield FactList(tuple(_customer_obligations(source)))
    yield from _backup_prerequisites(source)
    if has_core_licences(offer.project) and offer.licensable_cores:
        cores = Text("Per-core licences must cover {n:core|cores} in the nodes.", n=offer.licensable_cores)
        yield Paragraph(render(cores))
    if lacks_linux_skills(offer.project) and not any(line.counted and line.group == "training" for line in offer.lines):
        yield Paragraph(render(Text("The staff who run the servers need Linux skills or training.")))


def _backup_prerequisites(source: DocumentSource) -> Iterator[Block]:
    design = source.offer.design
    if design.backup_product:
        yield Heading(2, source.formatter.render(customer_backup_label(design.backup_product)), "customer-backup")
        for finding in design.findings:
            if (finding.rule, finding.level) == ("backup.product", Level.ADVICE):
                yield Paragraph(source.format_sentence(finding.text))


def _customer_obligations(source: DocumentSource) -> Iterator[Fact]:
    power, formatter, render = source.offer.sized.power, source.formatter, source.formatter.render
    if source.offer.design.keeps_servers:
        condition = Text("in working order and as described; their space, power and cooling are not included here")
        yield Fact(render(Text("Servers retained")), render(condition))
    if power.rack_units:
        yield Fact(
            render(Text("Space in the rack")),
            formatter.quantity(power.rack_units, "U"),
            source.link_to(power.rack_units),
        )
    if power.maximum_watts:
        watts = render(Text("up to {n:number} W", n=power.maximum_watts))
        yield Fact(render(Text("Power")), watts, source.link_to(power.maximum_watts))
        heat = formatter.heat(power.maximum_watts, power.heat_btu_per_hour)
        yield Fact(render(Text("Cooling")), heat, source.link_to(power.heat_btu_per_hour))
    yield from _connection_facts(source)


def _connection_facts(source: DocumentSource) -> Iterator[Fact]:
    design, project, formatter, render = (
        source.offer.design,
        source.offer.project,
        source.formatter,
        source.formatter.render,
    )
    runs = [*design.cabling, *(run for site in design.per_site for run in site.design.cabling)]
    buys_array = any(part.storage.array for part in (design, *(site.design for site in design.per_site)))
    for title, device in (
        (Text("Free ports in the existing network"), _LAN),
        (Text("Free ports on the existing storage"), _ARRAY),
    ):
        if (ports := _count_required_ports(runs, device)) and not (buys_array and device == _ARRAY):
            value = ", ".join(
                f"{formatter.number(count)} × {formatter.number(gbps)}\u00a0Gbit/s" for gbps, count in ports
            )
            yield Fact(render(title), value, "cabling")
    for store in project.existing.storage[:_MAX_STORAGE_ROWS] if design.storage.existing else ():
        yield Fact(
            render(Text("Existing storage")),
            f"{formatter.label_for(STORAGE_LABELS, store.kind)}, {formatter.size(store.usable)}",
            "request",
        )
    if project.existing.quorum_host and design.quorum.qdevice:
        yield Fact(render(Text("Witness (QDevice)")), render(Text("a machine outside the cluster for the third vote")))
    if project.site_links:
        yield Fact(render(Text("Inter-site links")), render(Text("as specified, including latency")))


def _count_required_ports(runs: Iterable[CableRun], device: str) -> list[tuple[int, int]]:
    """Return (speed, count) of the cables that end at an existing device, fastest first."""
    counts = Counter(run.gbps for run in runs for end in (run.start, run.end) if end.device == device)
    return sorted(counts.items(), reverse=True)
