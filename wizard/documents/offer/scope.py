"""The scope of supply: inclusions, exclusions and the customer's obligations."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from wizard.documents.blocks import Block, Fact, FactList, Heading, Paragraph, SideBySideLists, truncate_line
from wizard.documents.formatting import MAX_NAME_LENGTH
from wizard.documents.offer.source import DocumentSource
from wizard.model.cabling import CableRun
from wizard.model.commercial import KEPT_HEADING, LICENCE_HEADING
from wizard.model.judgement import Level
from wizard.model.names import STORAGE_LABELS, customer_backup_label
from wizard.model.offer import PACKAGE_HEADING, OfferLine
from wizard.model.revisions import existing_as_sized
from wizard.model.survey_answers import has_core_licences, lacks_linux_skills
from wizard.model.text import Text

_SERVICE_GROUPS = ("services", "training", "support", "other")
_MAX_BULLETS = 4
_LAN, _ARRAY = "lan", "array"
"""Device keys of the customer's network and storage in the cabling."""
_MAX_STORAGE_ROWS = 6


def scope_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the customer's obligations, preceded by the scope lists unless the second page shows them."""
    offer, render = source.offer, source.formatter.render
    if source.has_decision_pages:
        yield Heading(1, render(Text("Customer prerequisites")), "scope")
    else:
        yield Heading(1, render(Text("Scope of supply and customer prerequisites")), "scope")
        yield scope_lists(source)
        yield Heading(2, render(Text("Customer prerequisites")), "provided")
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


def scope_lists(source: DocumentSource) -> SideBySideLists:
    """Return the side-by-side lists of included and excluded items."""
    render = source.formatter.render
    lists = (
        (render(Text("Included in the price")), tuple(_included_items(source))),
        (render(Text("Not included")), tuple(map(render, _excluded_items(source)))),
    )
    return SideBySideLists(tuple((title, items) for title, items in lists if items))


def _included_items(source: DocumentSource) -> Iterator[str]:
    render = source.formatter.render
    lines = source.offer.lines
    counted = [
        line
        for line in lines
        if line.counted and not line.on_request and line.group not in (KEPT_HEADING, PACKAGE_HEADING)
    ]
    if any(line.per == "once" and line.group not in _SERVICE_GROUPS for line in counted):
        yield render(Text("The machines and parts in the bill of materials"))
    yield from _shared_service_level(source, [line for line in counted if line.article.machine])
    if subscriptions := [line for line in counted if line.group == "subscriptions"]:
        yield render(Text("Per year: tested updates from Proxmox"))
        if not _has_forum_support_only(source):
            yield from _shared_service_level(source, subscriptions)
    if any(line.group == LICENCE_HEADING for line in counted):
        yield render(Text("The Microsoft licences in the bill of materials"))
    items = [
        truncate_line(source.format_sentence(line.text), MAX_NAME_LENGTH)
        for line in counted
        if line.group in _SERVICE_GROUPS
    ]
    items += (f"{source.group_title(key)} · {support}" for key, support in source.shared_support.items() if support)
    yield from items[:_MAX_BULLETS]
    if len(items) > _MAX_BULLETS:
        yield render(Text("and {n:more|more}", n=len(items) - _MAX_BULLETS))


def _has_forum_support_only(source: DocumentSource) -> bool:
    return {line.article.response for line in source.offer.lines if line.counted} - {""} == {"forum only"}


def _shared_service_level(source: DocumentSource, lines: Iterable[OfferLine]) -> Iterator[str]:
    """Yield the warranty or response time if all lines share it; the bill shows it per line."""
    levels = {source.format_sentence(line.article.promise) if line.article.promise else "" for line in lines}
    if len(levels) == 1 and all(levels):
        yield levels.pop()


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


def _excluded_items(source: DocumentSource) -> Iterator[Text]:
    lines = [line for line in source.offer.lines if line.priced]
    if any(line.counted and line.group == LICENCE_HEADING for line in lines):
        yield Text("Other licences, including CALs")
    else:
        yield Text("Licences for operating systems and applications")
    yield Text("Changes to your network")
    for group, label in (
        (
            "services",
            Text("Installation")
            if source.offer.design.keeps_servers and not existing_as_sized(source.offer.project).needs_reinstallation
            else Text("Installation and migration of your applications"),
        ),
        ("training", Text("Training")),
        ("other", Text("Server rack, power distribution, UPS")),
    ):
        group_lines = [line for line in lines if line.group == group]
        if not any(line.counted for line in group_lines):
            yield Text("{what} (see options)", what=label) if group_lines and group != "other" else label
    if _has_forum_support_only(source):
        yield Text("Proxmox support, other than the forum")
    if product := source.offer.design.backup_product:
        yield customer_backup_label(product)
    elif source.offer.design.backup is None and not source.offer.design.has_items_only:
        yield Text("Backup")
