"""Assessments and inventories as lines of text for a terminal."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from wizard.choices.current_setup import verdict
from wizard.cli.priced_choices import PricedChoices
from wizard.cli.sizing_lines import sizing_lines
from wizard.cli.summary import build_summary, describe_flags, describe_offer_total, finding_label
from wizard.flow.outcome import topology_verdict
from wizard.model.imported.host_loads import measured_use_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import STANDARD_LABELS
from wizard.model.labels.names import POOL_LABELS, ROLE_LABELS, VERDICT_LABELS, join_texts
from wizard.model.results.assessment import Assessment, JudgedTopology
from wizard.model.results.bill import DesignPrice
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_label
from wizard.model.results.existing import ExistingAssessment
from wizard.model.results.findings import Finding
from wizard.model.results.licence_notes import separate_licence_note, transfer_note, windows_method_note
from wizard.model.results.location import location_label
from wizard.model.results.pools import Storage, describe_ceph_settings, stated_pools
from wizard.model.results.runway import runway_label
from wizard.model.values.text import Language, Text

if TYPE_CHECKING:
    from wizard.model.imported.inventory import AuditEntry, Inventory
    from wizard.model.inputs.stored_inventory import StoredInventory


def assessment_lines(
    project: Project,
    assessment: Assessment,
    language: Language,
    choices: PricedChoices,
    *,
    brief: bool = False,
) -> Iterator[str]:
    """Yield the summary and, unless ``brief``, the details that it does not state."""
    summary = build_summary(project, assessment, language, choices)
    yield from summary.lines
    if not brief and not project.existing.renewal_only:
        stated = {finding_line(finding, language) for finding in summary.findings}
        yield ""
        for way in choices.cheaper_ways:
            yield from _saving_lines(way, choices, language)
        details = _detail_lines(project, assessment, choices, language)
        yield from (line for line in details if line.lstrip() not in stated)


def _saving_lines(saving: Text, choices: PricedChoices, language: Language) -> Iterator[str]:
    yield saving.render(language)
    if saving in choices.flags:
        yield f"  {describe_flags(choices.flags[saving]).render(language)}"


def _detail_lines(
    project: Project, assessment: Assessment, choices: PricedChoices, language: Language
) -> Iterator[str]:
    """Yield the demand, the chosen design, the other topologies and the assumptions."""

    def render(text: Text) -> str:
        return text.render(language)

    chosen = assessment.chosen
    best = assessment.best
    is_recommended = chosen is (best and best.design)
    if chosen is not None and assessment.configured is not None:
        yield from _configured_lines(chosen, assessment, language)
    if project.workload.groups:
        yield from (render(text) for text in _describe_demand(project, assessment))
        yield ""
    if chosen is not None:
        yield from sizing_lines(chosen, assessment, language)
    if assessment.existing is not None:
        yield f"{render(Text('Existing servers'))}:"
        yield from (f"  {line}" for line in _existing_server_lines(assessment, assessment.existing, language))
        yield ""
        yield from _upgrade_option_lines(assessment, choices, language)
    if is_recommended:
        yield from _recommendation_lines(assessment, language)
    if is_recommended or assessment.configured is not None:
        yield from _topology_lines(assessment, choices, language)
    yield render(Text("Assumptions:"))
    for assumption in (*assessment.assumptions, *assessment.rules_changed):
        yield f"  {assumption.text.render(language)}"
        if assumption.saves is not None and is_recommended:
            yield from (f"    {line}" for line in _saving_lines(assumption.saves, choices, language))
    yield ""
    yield language.translate(assessment.catalogue_label)
    yield from (render(rate.describe()) for rate in assessment.exchange_rates)
    yield render(Text("Fingerprint: {print}", print=assessment.fingerprint))


def _describe_demand(project: Project, assessment: Assessment) -> Iterator[Text]:
    demand = assessment.demand
    yield Text(
        "Current VMs: {guests}. Required at the end of the planning period: {vcpus:vCPU|vCPUs}, {memory:size} "
        "memory, {disk:size} of disk space",
        guests=demand.guests,
        vcpus=demand.vcpus,
        memory=demand.memory_bytes,
        disk=demand.disk_bytes,
    )
    if demand.reserve_percent is not None:
        yield Text("Sized on measured usage, with {reserve} % headroom", reserve=demand.reserve_percent)
    if usage := measured_use_of(project):
        yield usage.text


def _configured_lines(design: Design, assessment: Assessment, language: Language) -> Iterator[str]:
    yield Text("Specified hardware: {topology}", topology=design.topology or "–").render(language)
    yield from (f"  {line}" for line in _design_lines(design, assessment, language))
    if assessment.best is not None:
        yield Text("Recommended: {topology}", topology=_recommended_name(assessment)).render(language)
    yield ""


def _existing_server_lines(assessment: Assessment, existing: ExistingAssessment, language: Language) -> Iterator[str]:
    yield Text("Are the existing servers sufficient as they are? {answer}.", answer=existing.answer).render(language)
    yield existing.because.render(language)
    if existing.lasting:
        yield f"{Text('Sufficient until').render(language)}:"
    for runway in (pool for total in existing.lasting for pool in total.stated_pools):
        cells = (
            runway_label(runway),
            verdict.failure_case_label(runway.failures),
            verdict.describe_runway_end(runway),
        )
        yield "  {:<20} {:<20} {}".format(*(cell.render(language) for cell in cells))
    for title, findings in verdict.verdict_findings(assessment):
        yield f"{title.render(language)}:"
        yield from (finding_line(finding, language) for finding in findings)
    if existing.tried:
        yield f"{Text('Each topology on these servers').render(language)}:"
    for trial in existing.tried:
        reasons = [reason.text for reason in trial.reasons] or [Text("The servers are sufficient.")]
        yield f"  {trial.id:<20} {' '.join(reason.render(language) for reason in reasons)}"


def _upgrade_option_lines(assessment: Assessment, choices: PricedChoices, language: Language) -> Iterator[str]:
    for option, total in choices.upgrades:
        title = option.title.render(language)
        yield f"{Text('Selected').render(language)}: {title}" if option.chosen else title
        yield f"  {_price_line(option.price, language)}"
        if total is not None and total != option.price.total_net:
            yield f"  {describe_offer_total(total, assessment.currency).render(language)}"
        yield from (f"  {name.render(language)}: {value.render(language)}" for name, value in option.lines)
        if option.way:
            for line in option.bill:
                if line.group != "kept":
                    price = verdict.describe_line_price(line, assessment.currency)
                    yield f"  {line.quantity} × {line.text.render(language)} ({price.render(language)})"
        yield ""


def _recommended_name(assessment: Assessment) -> Text | str:
    """Return the design's name, and the id under which the list of topologies shows it."""
    best = assessment.best
    if best is None or best.design is None:
        return "–"
    return Text("{label} ({id})", label=design_label(best.design), id=best.id)


def _recommendation_lines(assessment: Assessment, language: Language) -> Iterator[str]:
    best = assessment.best
    yield Text("Recommended: {topology}", topology=_recommended_name(assessment)).render(language)
    if best is not None and best.design is not None:
        yield f"  {assessment.recommendation.render(language)}"
        if assessment.standard is not None and assessment.demand.guests:
            yield "  " + Text("Design standard: {name}", name=STANDARD_LABELS[assessment.standard]).render(language)
        yield from (f"  {line}" for line in _design_lines(best.design, assessment, language))
    yield ""


def _topology_lines(assessment: Assessment, choices: PricedChoices, language: Language) -> Iterator[str]:
    yield Text("All topologies:").render(language)
    for judged in assessment.topologies:
        yield f"  {_topology_line(judged, choices.topologies.get(judged.id), assessment, language)}"
    yield ""


def _price_line(price: DesignPrice, language: Language) -> str:
    return Text(
        "Price: {total:money} {currency} net over {years:year|years} ({once:money} one-off, {yearly:money} per year)",
        total=price.total_net,
        currency=price.currency,
        years=price.years,
        once=price.once_net,
        yearly=price.per_year_net,
    ).render(language)


def _licence_lines(design: Design, language: Language) -> Iterator[str]:
    note = separate_licence_note(design, lambda amount: f"{language.estimate(amount)} {design.price.currency}")
    if note is not None:
        yield note.render(language)


def _design_lines(design: Design, assessment: Assessment, language: Language) -> Iterator[str]:
    yield from _node_lines(design, language)
    has_guests = bool(assessment.demand.guests)
    if design.storage.specified:
        for pool in stated_pools(design.storage):
            yield _capacity_line(pool).render(language)
    if (settings := describe_ceph_settings(design.storage)) is not None:
        yield settings.render(language)
    if not has_guests:
        yield from (text.render(language) for text in _describe_hardware(design))
    yield Text(
        "Prices: {n:line|lines}, {estimated} estimated",
        n=len(design.bill),
        estimated=sum(line.price_estimated for line in design.bill),
    ).render(language)
    method = windows_method_note(design, lambda amount: f"{language.estimate(amount)} {design.price.currency}")
    for note in (transfer_note(design), None if design.licence_transfer else method):
        if note is not None:
            yield note.render(language)
    yield from (Text("Deviation: {text}", text=missed.text).render(language) for missed in design.deviations)
    yield from (finding_line(finding, language) for finding in design.findings)


def _describe_hardware(design: Design) -> Iterator[Text]:
    """Yield what the hardware provides, for a project without guests."""
    if design.topology is not None:
        yield Text(
            "Available to VMs: {cores:core|cores} and {memory:size} of memory",
            cores=design.compute.cores_available,
            memory=design.compute.memory_available_bytes,
        )
    power = design.power
    yield Text("Power: {typical} W typical, {most} W maximum", typical=power.typical_watts, most=power.maximum_watts)


def _node_lines(design: Design, language: Language) -> Iterator[str]:
    for nodes in design.nodes:
        site = location_label(nodes.site).render(language) if nodes.site else ""
        role = Text("Standby node") if nodes in design.standby_nodes else ROLE_LABELS[nodes.role]
        location = f" ({site})" if site else ""
        if not nodes.sockets:  # a small machine sold as a complete unit
            yield Text(
                "{count} × {role}{place}: {platform}",
                count=nodes.count,
                role=role,
                place=location,
                platform=nodes.platform_name,
            ).render(language)
            continue
        yield Text(
            "{count} × {role}{place}: {platform}, {sockets} × {cpu}, {memory:size}",
            count=nodes.count,
            role=role,
            place=location,
            platform=nodes.platform_name,
            sockets=nodes.sockets,
            cpu=nodes.cpu_text or "–",
            memory=nodes.memory_bytes,
        ).render(language)


def _capacity_line(pool: Storage) -> Text:
    return Text(
        "{pool}: {raw:size} raw, {usable:size} usable; {limit}",
        pool=POOL_LABELS[pool.medium] if pool.medium else Text("Storage"),
        raw=pool.raw_bytes,
        usable=pool.usable_bytes,
        limit=pool.limited_by,
    )


def finding_line(finding: Finding, language: Language) -> str:
    """Return a finding with its level."""
    return f"{finding_label(finding).render(language)}: {finding.text.render(language)}"


def _topology_line(
    judged: JudgedTopology, priced: PricedChange | None, assessment: Assessment, language: Language
) -> str:
    verdict = VERDICT_LABELS[topology_verdict(judged, assessment, priced)]
    if judged.design is not None and judged.design.missed_requirements:
        verdict = Text("closest match")
    cells = []
    if judged.design is None and priced is None:
        cells.append(" ".join(reason.text.render(language) for reason in judged.reasons))
    if priced is not None and priced.design is not None and priced.total_net is not None:
        cells.append(f"{language.estimate(priced.total_net)} {assessment.currency}")
        cells.extend(_licence_lines(priced.design, language))
    if priced is not None and priced.details is not None:
        cells.append(priced.details.render(language))
    return f"{judged.id:<20} {verdict.render(language):<14} {'  '.join(cells) or '–'}"


def inventory_lines(inventory: Inventory, stored: StoredInventory, language: Language) -> Iterator[str]:
    """Yield an import's totals, its excluded entries and its audit log."""
    from wizard.inventory.migration_obstacles import migration_summary

    totals = inventory.totals
    excluded = inventory.excluded
    hosts = inventory.hosts
    yield ", ".join(file.name for file in inventory.files)
    yield from (text.render(language) for text in describe_inventory_totals(inventory))
    yield Text(
        "Excluded: {template:template|templates}, {placeholder:placeholder|placeholders}, {vcls} vCLS, {ft:FT "
        "secondary|FT secondaries}, {unnamed} unnamed",
        template=excluded.template,
        placeholder=excluded.placeholder,
        vcls=excluded.vcls,
        ft=excluded.ft_secondary,
        unnamed=excluded.unnamed,
    ).render(language)
    yield Text(
        "Hosts: {count}, {sockets:socket|sockets}, {cores:core|cores}, {memory:size}",
        count=hosts.count,
        sockets=hosts.sockets,
        cores=hosts.cores,
        memory=hosts.memory_bytes,
    ).render(language)
    if totals.measured is not None:
        yield totals.measured.text.render(language)
    yield from (text.render(language) for text in migration_summary(stored.vms))
    yield from _source_cluster_lines(stored, language)
    yield from map(audit_line, inventory.audit)


def audit_line(entry: AuditEntry) -> str:
    """Format a note on an import."""
    return f"{entry.level}: {entry.text} [{entry.where}]"


def describe_inventory_totals(inventory: Inventory) -> Iterator[Text]:
    """Yield the number of imported VMs, then their resources."""
    totals = inventory.totals
    count = Text("{guests:VM|VMs} from {rows:row|rows}", guests=totals.guests, rows=totals.rows)
    states = _known_amounts(
        (Text("{amount} on"), totals.powered_on),
        (Text("{amount} off"), totals.powered_off),
        (Text("{amount} suspended"), totals.suspended),
    )
    yield Text("{place}: {message}", place=count, message=join_texts(states)) if states else count
    resources = _known_amounts(
        (Text("{amount:vCPU|vCPUs}"), totals.vcpus),
        (Text("{amount:size} memory"), totals.memory_bytes),
        (Text("{amount:size} provisioned"), totals.provisioned_bytes),
        (Text("{amount:size} used"), totals.used_bytes),
    )
    if resources:
        yield join_texts(resources)


def _known_amounts(*amounts: tuple[Text, int | None]) -> list[Text]:
    return [text.filled(amount=amount) for text, amount in amounts if amount is not None]


def _source_cluster_lines(stored: StoredInventory, language: Language) -> Iterator[str]:
    from wizard.model.imported.source_clusters import source_clusters, source_label, vm_count

    clusters = source_clusters(stored)
    if len(clusters) <= 1:
        return
    for cluster in clusters:
        text = Text(
            "{place}: {vms:VM|VMs}, {vcpus:vCPU|vCPUs}, {memory:size} memory, {disks:size} of disks",
            place=source_label(cluster.location),
            vms=vm_count(cluster),
            vcpus=sum(group.count * group.vcpus for group in cluster.groups),
            memory=sum(group.count * group.memory for group in cluster.groups),
            disks=sum(group.count * group.disk for group in cluster.groups),
        )
        if cluster.target == "exclude":
            text = Text("{totals} (left out)", totals=text)
        yield "  " + text.render(language)
