"""The requirements chapter: workload, sites, availability, existing equipment, backup and budget."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import NamedTuple

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Cell,
    Column,
    Fact,
    FactList,
    Heading,
    NoteBlock,
    Paragraph,
    Row,
    Table,
)
from wizard.documents.offer.same_sites import MIN_BRANCHES_TO_MERGE
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH, truncate_line
from wizard.model.imported.host_loads import measured_use_of
from wizard.model.inputs.answers import get_answer
from wizard.model.inputs.mail_gateways import mail_gateway_vms
from wizard.model.inputs.project import Availability, Backup, ExternalStorage, Site, SiteLink
from wizard.model.inputs.site_settings import branch_count
from wizard.model.inputs.standard import STANDARD_LABELS
from wizard.model.inputs.workload import GuestGroup, Measured
from wizard.model.labels.field_table import FIELDS
from wizard.model.labels.names import (
    BACKUP_TARGET_LABELS,
    OFFSITE_LABELS,
    ROLE_LABELS,
    abbreviate_names,
    abbreviate_vm_groups,
    describe_retention,
    join_texts,
    protocol_label,
    site_label,
)
from wizard.model.labels.pin_table import PINS, describe_pin, describe_pinned_properties
from wizard.model.parts.catalogue import Part
from wizard.model.results.backup_coverage import can_take_over
from wizard.model.results.gpu import describe_gpu
from wizard.model.values.text import VM_ALIAS, Text

MAX_GROUP_ROWS = 40
_MAX_STORAGE_ROWS = 6
_MAX_NAME_LENGTH = 80

_POWERED_OFF_NAME = re.compile(r"(?P<size>\d+ vCPU, .*), (?:powered off|ausgeschaltet)")


def requirements_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the chapter on the customer's requirements."""
    render = source.formatter.render
    yield Heading(1, render(Text("Your requirements")), "request")
    yield Heading(2, render(Text("Workload")), "workload")
    yield workload_table(source)
    yield _demand_paragraph(source)
    if gateways := mail_gateway_vms(source.offer.project):
        yield Paragraph(render(Text("These totals include {n:new VM|new VMs} for Mail Gateway.", n=gateways)))
    yield from measured_use_blocks(source)
    yield from _hard_disk_note(source)
    yield from _vcpu_ratio_notes(source)
    yield from _sites_section(source)
    if facts := tuple(availability_facts(source)):
        yield Heading(2, render(Text("Availability and backup")), "availability")
        yield FactList(facts)


class _ExtraColumns(NamedTuple):
    """The columns that the workload table has only if some group has a value for them."""

    iops: bool
    traffic: bool
    usage: bool
    gpu: bool
    site: bool
    standby: bool
    backup: bool


def _is_taken_over(group: GuestGroup, source: DocumentSource) -> bool:
    return can_take_over(group, source.offer.design.standby)


def _has_ambiguous_coverage(source: DocumentSource) -> bool:
    """Return whether names cannot tell the reader which VMs another site takes over, as after an import."""
    groups = source.offer.project.workload.groups
    covered = {group.name for group in groups if _is_taken_over(group, source) and group.name}
    return any(group.members or group.name in covered for group in groups if not _is_taken_over(group, source))


def workload_table(source: DocumentSource) -> Table:
    """Return the table of guest groups; those beyond the row limit are summed in one row."""
    render = source.formatter.render
    groups = source.offer.project.workload.groups
    extra = _ExtraColumns(
        iops=any(group.iops is not None for group in groups),
        traffic=any(group.network_mbps is not None for group in groups),
        usage=any(group.measured or group.disk_used for group in groups),
        gpu=any(group.gpu for group in groups),
        site=any(group.site or group.cluster for group in groups),
        standby=source.offer.design.standby is not None and _has_ambiguous_coverage(source),
        backup=bool(source.offer.design.vms_without_backup),
    )
    merged = _merge_identical_groups(groups)
    columns = [
        Column(render(Text("Group")), weight=3),
        Column(render(Text("VMs")), "number"),
        Column(render(Text("vCPUs per VM")), "number"),
        Column(render(Text("Memory per VM")), "size"),
        Column(render(Text("Disk size per VM")), "size"),
    ]
    if extra.iops:
        columns.append(Column(render(Text("IOPS per VM")), "number"))
    if extra.traffic:
        columns.append(Column(render(Text("Traffic per VM, Mbit/s")), "number"))
    if extra.usage:
        columns.append(Column(render(Text("Usage per VM")), weight=2.4))
    if extra.gpu:
        columns.append(Column(render(Text("GPU per VM"))))
    if extra.site:
        lists_several_sites = len(merged) < len(groups)
        columns.append(Column(render(Text("Site")), weight=2 if lists_several_sites else 1))
    if extra.standby:
        columns.append(Column(render(Text("Standby"))))
    if extra.backup:
        columns.append(Column(render(Text("Backup"))))
    rows = [_group_row(members, extra, source) for members in merged[:MAX_GROUP_ROWS]]
    rest: list[GuestGroup] = []
    for members in merged[MAX_GROUP_ROWS:]:
        rest += members
    if rest:
        rows.append(_combined_row(rest, len(columns), source))
    return Table(tuple(columns), tuple(rows))


def _group_row(members: Sequence[GuestGroup], extra: _ExtraColumns, source: DocumentSource) -> Row:
    """Return the row for guest groups that differ only in their site."""
    group = members[0]
    vcpus = None if group.disks_only else group.vcpus
    memory = None if group.disks_only else group.memory
    name = truncate_line(_name_in_language(group, source), _MAX_NAME_LENGTH) or "–"
    if VM_ALIAS.fullmatch(name):
        name = "–"
    cells: list[Cell] = [name, group.count, vcpus, memory, group.disk]
    if extra.iops:
        cells.append(group.iops)
    if extra.traffic:
        cells.append(group.network_mbps)
    if extra.usage:
        cells.append(_format_measured_use(group, source))
    if extra.gpu:
        gpu = group.gpu
        cells.append(None if gpu is None else source.formatter.render(describe_gpu(gpu.cards, gpu.memory)))
    if extra.site:
        cells.append(_format_sites(members, source))
    if extra.standby:
        is_covered = _is_taken_over(group, source) and not source.offer.design.is_standby_site(group.site)
        cells.append(source.formatter.yes_no(is_covered))
    if extra.backup:
        cells.append(source.formatter.yes_no(group.backup))
    return Row(tuple(cells))


def _name_in_language(group: GuestGroup, source: DocumentSource) -> str:
    """Translate the state in a name that an import made up, possibly in another language than the customer's."""
    if generated := _POWERED_OFF_NAME.fullmatch(group.name):
        return source.formatter.render(Text("{size}, powered off", size=generated["size"]))
    return group.name


def _combined_row(groups: Sequence[GuestGroup], column_count: int, source: DocumentSource) -> Row:
    """Return one row with the totals of some guest groups, over all identical branches."""
    vms = 0
    vcpus = 0
    memory = 0
    disk = 0
    for group in groups:
        count = group.count * branch_count(source.offer.project, group.site)
        vms += count
        disk += count * group.disk
        if not group.disks_only:
            vcpus += count * group.vcpus
            memory += count * group.memory
    label = source.formatter.render(Text("and {n:more group|more groups}, combined", n=len(groups)))
    cells = (label, vms, vcpus, memory, disk)
    empty_cells = [""] * (column_count - len(cells))
    return Row((*cells, *empty_cells), "subtotal")


def _format_measured_use(group: GuestGroup, source: DocumentSource) -> str:
    """Format a guest's measured CPU load, memory use and used disk space."""
    measured = group.measured or Measured()
    parts = []
    if measured.cpu_percent is not None:
        parts.append(f"CPU\u00a0{round(measured.cpu_percent)}\u00a0%")
    if measured.memory:
        parts.append(f"RAM\u00a0{source.formatter.size(measured.memory)}")
    if group.disk_used:
        parts.append(source.formatter.render(Text("disk {size:size}", size=group.disk_used)))
    return ", ".join(parts) or "–"


def _merge_identical_groups(groups: Sequence[GuestGroup]) -> list[list[GuestGroup]]:
    """Merge guest groups that differ only in their site, as the branches of a fleet do."""
    merged: dict[tuple[object, ...], list[GuestGroup]] = {}
    seen: Counter[tuple[object, ...]] = Counter()
    for group in groups:
        key = (
            group.name,
            group.count,
            group.vcpus,
            group.memory,
            group.disk,
            group.iops,
            group.network_mbps,
            group.measured,
            group.disks_only,
            group.gpu,
            group.cluster,
            group.standby,
            group.backup,
        )
        site_key = (*key, group.site, group.cluster)
        merged.setdefault((*key, seen[site_key]), []).append(group)  # A duplicate at the same site gets its own row.
        seen[site_key] += 1
    return list(merged.values())


def _format_sites(members: Sequence[GuestGroup], source: DocumentSource) -> str:
    """Return a group's site, or the number and names of its sites."""
    places = (" / ".join(filter(None, (group.site, group.cluster))) for group in members)
    names = [truncate_line(place or "–", _MAX_NAME_LENGTH) for place in places]
    count = sum(branch_count(source.offer.project, group.site) for group in members)
    if count == 1:
        return names[0]
    render = source.formatter.render
    return render(Text("at each of {n:site|sites}: {sites}", n=count, sites=abbreviate_names(names)))


def _demand_paragraph(source: DocumentSource) -> Block:
    demand = source.offer.assessment.demand
    text = Text(
        "{guests:VM today; at the end of the planning period it needs|VMs today; at the end of the "
        "planning period they need} {vcpus:vCPU|vCPUs}, {memory:size} of memory and {disk:size} of "
        "storage in total. The largest VM has {largest_vcpus:vCPU|vCPUs} and {largest_memory:size} of "
        "memory.",
        guests=demand.guests,
        vcpus=demand.vcpus,
        memory=demand.memory_bytes,
        disk=demand.disk_bytes,
        largest_vcpus=demand.largest_guest.vcpus,
        largest_memory=demand.largest_guest.memory_bytes,
    )
    return Paragraph(source.formatter.render(text))


def measured_use_blocks(source: DocumentSource) -> Iterable[Block]:
    """Yield the measured use of the VMs, and whether they are sized by use or by allocation."""
    use = measured_use_of(source.offer.project)
    reserve = source.offer.assessment.demand.reserve_percent
    render = source.formatter.render
    if reserve is not None:
        sentences = []
        if use is not None:
            sentences.append(f"{render(use.text)}.")
        assumptions = source.offer.assessment.assumptions
        sentences += (render(assumption.text) for assumption in assumptions if assumption.key == "workload.size_by")
        yield NoteBlock("warning", render(Text("Sized by measured usage")), " ".join(sentences))
    elif use is not None:
        text = Text("{use}. The VMs are sized by their allocated resources, not by this usage.", use=use.text)
        yield Paragraph(render(text))


def _hard_disk_note(source: DocumentSource) -> Iterator[Block]:
    """List the guests explicitly allowed on hard disks; assumed ones are listed elsewhere."""
    groups = [group for group in source.offer.project.workload.groups if group.storage == "disk"]
    if groups:
        text = Text("Hard disks are fast enough for the data of: {names}.", names=abbreviate_vm_groups(groups))
        yield Paragraph(source.format_sentence(text))


def _vcpu_ratio_notes(source: DocumentSource) -> Iterator[Block]:
    """List the guests that have their own vCPU-to-core ratio."""
    ratios: dict[Fraction, list[GuestGroup]] = {}
    for group in source.offer.project.workload.groups:
        if group.vcpus_per_core is not None:
            ratios.setdefault(group.vcpus_per_core, []).append(group)
    for ratio, groups in sorted(ratios.items()):
        text = Text("vCPUs per core: {ratio} for {names}.", ratio=ratio, names=abbreviate_vm_groups(groups))
        yield Paragraph(source.format_sentence(text))


def _sites_section(source: DocumentSource) -> Iterable[Block]:
    project = source.offer.project
    render = source.formatter.render
    if not project.sites:
        return
    yield Heading(2, render(Text("Sites")), "sites")
    yield _sites_table(source)
    if project.site_links:
        links = tuple(_link_rows(source))
        columns = (
            Column(render(Text("Link between")), weight=2),
            Column(render(Text("Latency (ms)")), "number"),
            Column(render(Text("Bandwidth (Gbit/s)")), "number"),
        )
        yield Table(columns, links[:MAX_GROUP_ROWS])
        if len(links) > MAX_GROUP_ROWS:
            yield Paragraph(render(Text("and {n:more row|more rows}", n=len(links) - MAX_GROUP_ROWS)), "small")


def _sites_table(source: DocumentSource) -> Table:
    """Return the sites and their settings, without the columns that are empty for all."""
    render = source.formatter.render
    columns = (
        Column(render(Text("Site")), weight=2),
        Column(render(Text("Role")), weight=1),
        Column(render(Text("High availability")), weight=1),
        Column(render(Text("Data loss (RPO)")), weight=1),
        Column(render(Text("Specified hardware")), weight=2),
    )
    parts = source.offer.design.configuration.parts()
    site_cells = [_site_cells(sites, parts, source) for sites in _sites_by_row(source.offer.project.sites)]
    shown_indexes = [index for index in range(len(columns)) if any(cells[index] for cells in site_cells)]
    rows = []
    for cells in site_cells:
        shown_cells = tuple(cells[index] or UNKNOWN_MARK for index in shown_indexes)
        rows.append(Row(shown_cells))
    return Table(tuple(columns[index] for index in shown_indexes), tuple(rows))


def _sites_by_row(sites: Iterable[Site]) -> Iterator[list[Site]]:
    """Yield the sites of each row; many branches with the same settings share one."""
    by_settings: dict[Site, list[Site]] = {}
    for site in sites:
        settings = site.model_copy(update={"name": "", "count": 1}) if site.role == "branch" else site
        by_settings.setdefault(settings, []).append(site)
    for alike in by_settings.values():
        if len(alike) >= MIN_BRANCHES_TO_MERGE:
            yield alike
        else:
            yield from ([site] for site in alike)


def _site_cells(sites: Sequence[Site], parts: Mapping[str, Part], source: DocumentSource) -> tuple[str, ...]:
    """Return the names, role, HA setting, RPO and pins of sites with the same settings."""
    formatter = source.formatter
    first = sites[0]
    count = sum(site.count for site in sites)
    names = ", ".join(truncate_line(site.name, _MAX_NAME_LENGTH) for site in sites)
    pinned_names = first.preferences.pinned(tuple(PINS))
    pins = [describe_pin(name, getattr(first.preferences, name), parts) for name in pinned_names]
    return (
        truncate_line(names, MAX_SENTENCE_LENGTH),
        site_label(formatter.label_for(ROLE_LABELS, first.role), count),
        "" if first.ha is None else formatter.yes_no(first.ha),
        "" if first.rpo_minutes is None else formatter.minutes(first.rpo_minutes),
        source.format_sentence(join_texts(pins)),
    )


def _link_rows(source: DocumentSource) -> Iterator[Row]:
    """Yield a row per site link, merging identical links from one site, such as those to branches."""
    ends_by_link: dict[SiteLink, list[str]] = {}
    for link in source.offer.project.site_links:
        start, end = link.between
        without_end = link.model_copy(update={"between": (start, "")})
        ends_by_link.setdefault(without_end, []).append(truncate_line(end, _MAX_NAME_LENGTH))
    for link, ends in ends_by_link.items():
        start = truncate_line(link.between[0], _MAX_NAME_LENGTH)
        if len(ends) >= MIN_BRANCHES_TO_MERGE:
            ends = [", ".join(ends)]
        for end in ends:
            yield Row((f"{start} – {truncate_line(end, MAX_SENTENCE_LENGTH)}", link.rtt_ms, link.gbps))


def _field_fact(source: DocumentSource, path: str, value: str) -> Fact:
    return Fact(source.formatter.render(FIELDS[path].label), value)


def availability_facts(source: DocumentSource) -> Iterable[Fact]:
    """Yield what the customer has asked for, apart from VMs and sites."""
    project = source.offer.project
    render = source.formatter.render
    if project.availability is not None:
        yield from _failure_target_facts(source, project.availability)
        yield from _time_target_facts(source, project.availability)
    excluded = [group for group in project.workload.groups if not _is_taken_over(group, source)]
    if excluded:
        vms = abbreviate_vm_groups(excluded)
        if _has_ambiguous_coverage(source):
            count = sum(group.count * branch_count(project, group.site) for group in excluded)
            vms = Text("{n:VM|VMs}", n=count)
        yield Fact(render(Text("Not replicated to another site")), source.format_sentence(vms))
    for store in project.existing.kept_storage[:_MAX_STORAGE_ROWS]:
        yield _field_fact(source, "existing.storage", describe_existing_storage(source, store))
    yield from _backup_facts(source)
    yield from _extra_requirement_facts(source)
    if source.shows_amounts and project.budget.net is not None and source.offer.assessment.budget_net is not None:
        yield _field_fact(source, "budget.net", _format_budget(source))


def _failure_target_facts(source: DocumentSource, availability: Availability) -> Iterator[Fact]:
    formatter = source.formatter
    render = source.formatter.render
    if availability.ha is not None:
        yield _field_fact(source, "availability.ha", formatter.yes_no(availability.ha))
    if availability.node_failures is not None:
        yield Fact(render(Text("Node failures tolerated")), formatter.number(availability.node_failures))
    if availability.disk_failures is not None:
        yield Fact(render(Text("Drive failures tolerated per node")), formatter.number(availability.disk_failures))
    if availability.survive_site_loss is not None:
        yield _field_fact(source, "availability.survive_site_loss", formatter.yes_no(availability.survive_site_loss))
    if availability.survive_rack_loss:
        yield _field_fact(source, "availability.survive_rack_loss", formatter.yes_no(True))


def _time_target_facts(source: DocumentSource, availability: Availability) -> Iterator[Fact]:
    for title, minutes in (
        (Text("Acceptable data loss (RPO)"), availability.rpo_minutes),
        (Text("Recovery time"), availability.rto_minutes),
        (Text("Acceptable data loss if a site is lost"), availability.site_rpo_minutes),
        (Text("Recovery time if a site is lost"), availability.site_rto_minutes),
    ):
        if minutes is not None:
            yield Fact(source.formatter.render(title), source.formatter.minutes(minutes))


def describe_existing_storage(source: DocumentSource, store: ExternalStorage) -> str:
    """Return the kind and size of a storage system of the customer, and whether it is mirrored."""
    formatter = source.formatter
    protocol = protocol_label(store.kind, is_assumed=store.is_kind_assumed)
    parts = [formatter.render(protocol), formatter.size(store.usable)]
    if store.mirrored:
        parts.append(formatter.render(Text("mirrored across two rooms")))
    return ", ".join(parts)


def _format_budget(source: DocumentSource) -> str:
    """Format the budget as entered, and also in the offer's currency if that differs."""
    budget = source.offer.project.budget
    formatter = source.formatter
    converted = source.offer.assessment.budget_net
    assert budget.net is not None
    entered = formatter.exact_money(budget.net, budget.currency)
    if budget.currency == formatter.currency or converted is None:
        return entered
    return f"{entered} ({formatter.exact_money(converted)})"


def _backup_facts(source: DocumentSource) -> Iterable[Fact]:
    backup = source.offer.project.backup
    formatter = source.formatter
    render = source.formatter.render
    if backup is None:
        return
    if product := source.offer.project.backup_product:
        yield _field_fact(source, "backup.product", product)
        return
    if backup.wanted is not None:
        yield Fact(render(Text("Backup required")), formatter.yes_no(backup.wanted))
    if backup.wanted is False:
        return
    if backup.target != "server":
        yield _field_fact(source, "backup.target", render(BACKUP_TARGET_LABELS[backup.target]))
    if backup.keep is not None:
        yield _field_fact(source, "backup.keep", source.formatter.render(describe_retention(backup.keep)) or "–")
    if backup.daily_change_percent is not None:
        yield _field_fact(
            source, "backup.daily_change_percent", f"{formatter.number(backup.daily_change_percent)}\u00a0%"
        )
    if source.offer.design.backup_copy != "assumed":  # the assumptions name that copy
        yield Fact(render(Text("Off-site copy")), formatter.label_for(OFFSITE_LABELS, backup.offsite or "none"))
    yield from _backup_copy_facts(backup, source)


def _backup_copy_facts(backup: Backup, source: DocumentSource) -> Iterable[Fact]:
    formatter = source.formatter
    if backup.offsite_mbps is not None:
        yield _field_fact(source, "backup.offsite_mbps", f"{formatter.number(backup.offsite_mbps)}\u00a0Mbit/s")
    yield _field_fact(source, "backup.tape", formatter.yes_no(backup.tape))
    for path in ("backup.removable", "backup.s3", "backup.qdevice", "backup.own_network"):
        if get_answer(source.offer.project, path):
            yield _field_fact(source, path, formatter.yes_no(True))
    if backup.encrypted is not None:
        yield _field_fact(source, "backup.encrypted", formatter.yes_no(backup.encrypted))


def _extra_requirement_facts(source: DocumentSource) -> Iterable[Fact]:
    project = source.offer.project
    formatter = source.formatter
    render = source.formatter.render
    pins = describe_pinned_properties(project.preferences, source.offer.design.configuration.parts())
    if pins:
        yield Fact(render(Text("Specified hardware")), render(pins))
    standard = source.offer.assessment.standard
    if standard is not None and project.workload.groups:
        yield _field_fact(source, "preferences.standard", render(STANDARD_LABELS[standard]))
    if project.preferences.new_switches:
        yield _field_fact(source, "preferences.new_switches", formatter.yes_no(True))
    if project.preferences.two_cards:
        yield _field_fact(source, "preferences.two_cards", formatter.yes_no(True))
    if project.preferences.management_network:
        yield _field_fact(source, "preferences.management_network", formatter.yes_no(True))
    if project.existing.qdevice_on_storage:
        yield _field_fact(source, "existing.qdevice_on_storage", formatter.yes_no(True))
    for path in ("preferences.ups", "existing.ups"):
        if get_answer(project, path):
            yield _field_fact(source, path, formatter.yes_no(True))
    if project.air_gapped:
        yield _field_fact(source, "air_gapped", formatter.yes_no(True))
    if project.mail_gateways:
        yield _field_fact(source, "mail_gateways", formatter.number(project.mail_gateways))
    if project.mail_gateways and project.own_mail_gateway_hosts:
        yield _field_fact(source, "own_mail_gateway_hosts", formatter.yes_no(True))
