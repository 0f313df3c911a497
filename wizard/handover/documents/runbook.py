"""The runbook: all steps in order, as document blocks and as Markdown."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from wizard.documents.blocks import (
    CHECKBOX,
    Block,
    CodeBlock,
    Column,
    ContentsBlock,
    Document,
    Fact,
    FactList,
    Heading,
    NoteBlock,
    PageBreak,
    Paragraph,
    Row,
    Table,
)
from wizard.documents.offer.source_urls import source_url
from wizard.documents.wording.formatting import Formatter, truncate_line
from wizard.handover.documents.backup import backup_steps, cluster_backup_steps
from wizard.handover.documents.cluster import join_steps, qdevice_step, quorum_steps, redistribution_steps
from wizard.handover.documents.drives import bought_drives
from wizard.handover.documents.existing_servers import (
    backup_server_parts_steps,
    check_cluster_step,
    conversion_steps,
    erase_drives_steps,
    finish_migration_step,
    maintenance_steps,
    retirement_steps,
)
from wizard.handover.documents.failover import failover_steps, failover_test_steps
from wizard.handover.documents.final_steps import acceptance_steps, failure_test_step, operation_steps
from wizard.handover.documents.graphics_cards import gpu_guest_steps, gpu_mapping_steps
from wizard.handover.documents.ha_operation import ha_operation_steps
from wizard.handover.documents.installation import (
    copy_to_running_step,
    installation_steps,
    preparation_steps,
    storage_network_steps,
)
from wizard.handover.documents.mail_gateways import mail_gateway_steps
from wizard.handover.documents.maintenance import routine_steps
from wizard.handover.documents.manual_restart import manual_restart_step
from wizard.handover.documents.migration import changed_vms_steps, migration_steps
from wizard.handover.documents.outside_backup import outside_backup_steps, outside_cluster_steps
from wizard.handover.documents.readiness import readiness_steps
from wizard.handover.documents.rooms import room_loss_steps, room_test_step
from wizard.handover.documents.standby import standby_steps
from wizard.handover.documents.steps import (
    Checklist,
    GuideLink,
    RunbookStep,
    RunbookTable,
    ShellCommands,
    StepAction,
    StepWarning,
    cell_text,
    join_machine_names,
)
from wizard.handover.documents.storage import boot_storage_steps, storage_steps
from wizard.handover.documents.storage_growth import backup_growth_steps, storage_growth_steps
from wizard.handover.documents.ups import ups_steps
from wizard.handover.documents.variables import example_files
from wizard.model.delivery.handover import HandoverPlan, Installation
from wizard.model.results.design_names import design_label
from wizard.model.values.faults import sanitise_line
from wizard.model.values.proxmox_release import PVE_VERSION
from wizard.model.values.text import Text

_MAX_LINE_LENGTH = 100
"""The number of command characters that fit on a line of the page."""
_MAX_NAMES_IN_LABEL = 100
"""More machines are listed in paragraphs, as a label cannot span pages."""
_SHELL_WORD = re.compile(r"""(?:--\S+ (?!-))?(?:'[^']*'|"[^"]*"|\$\{[^}]*\}|\S)+""")
"""An unbreakable unit: a shell word with any option that precedes it, such as ``--schedule 'sat 13:00'``."""
_MARKUP = re.compile(r"[\\`*_\[\]<>|&#~$]")
_CHECKED = Text("Checked")
_INTRODUCTION = Text(
    "Work from top to bottom, and continue only when each check passes. Run the commands as root in bash; copy them "
    "one at a time from runbook.md. “read” prompts for values that only you know: this folder contains no passwords. "
    "free-drives selects empty drives by type and size; wipe used drives first."
)
_EXISTING_INTRODUCTION = Text(
    "This work involves servers that are in use. Work from top to bottom, and continue only when each check passes. "
    "Run the commands as root in bash, only on the machines named above them; copy them one at a time from "
    "runbook.md. “read” prompts for values that only you know: this folder contains no passwords. free-drives selects "
    "only empty drives. Every step that erases existing data starts with a warning."
)
_CHECKED_PVE_VERSION = "9.2"
_BACKUP_SERVER_VERSION = "4.2"
_MANAGER_VERSION = "1.1"


def runbook_chapters(plan: HandoverPlan, formatter: Formatter) -> Iterator[tuple[Text, list[RunbookStep]]]:
    """Yield the heading and steps of each chapter that has any."""
    early, late = _split_at_migration(plan)
    backup = [*backup_server_parts_steps(plan), *backup_growth_steps(plan), *backup_steps(plan, early.installations)]
    backup += outside_backup_steps(plan, early.installations)
    chapters = [
        (Text("Preparation"), [*changed_vms_steps(plan), *preparation_steps(plan, formatter), *_copy_steps(plan)]),
        (Text("Base installation"), list(installation_steps(early))),
    ]
    if plan.offer.design.topology is not None:
        for cluster in early.installations:
            chapters.append((_cluster_heading(cluster, plan), _cluster_steps(cluster, plan)))
    chapters += [
        (Text("Backup"), backup),
        (Text("Management and first tests"), [*operation_steps(early), *readiness_steps(early), *ups_steps(plan)]),
        (Text("Migration"), [*migration_steps(plan), *gpu_guest_steps(plan), *mail_gateway_steps(plan)]),
    ]
    for cluster in late.installations:
        chapters.append((_cluster_heading(cluster, plan), list(_late_cluster_steps(cluster, late, plan))))
    chapters += [
        (Text("Replication to the other site"), list(standby_steps(plan))),
        (Text("Testing and acceptance"), [*failover_test_steps(plan), *acceptance_steps(plan)]),
        (Text("Routine operation"), [*routine_steps(plan), *ha_operation_steps(plan)]),
        *_emergency_chapters(plan),
    ]
    return ((heading, steps) for heading, steps in chapters if steps)


def _cluster_heading(cluster: Installation, plan: HandoverPlan) -> Text:
    about = truncate_line(cluster.label, 60) or design_label(plan.offer.design)
    return Text("{name}: {about}", name=cluster.name, about=about)


def _split_at_migration(plan: HandoverPlan) -> tuple[HandoverPlan, HandoverPlan]:
    """Return the parts of a plan that are built before and after the migration.

    Old servers that become the standby site are reinstalled afterwards, as the VMs may still run on them.
    """
    late = tuple(
        cluster
        for cluster in plan.installations
        if cluster.is_standby and cluster.running is None and not cluster.guests
        if any(node.owned for node in cluster.nodes) and plan.guests
    )
    hosts = tuple(host for cluster in late for host in cluster.hosts)
    early = replace(
        plan,
        installations=tuple(cluster for cluster in plan.installations if cluster not in late),
        machines=tuple(machine for machine in plan.machines if machine not in hosts),
    )
    return early, replace(plan, installations=late, machines=hosts)


def _late_cluster_steps(cluster: Installation, late: HandoverPlan, plan: HandoverPlan) -> Iterator[RunbookStep]:
    yield from (finish_migration_step(cluster), *installation_steps(late), *_cluster_steps(cluster, plan))
    yield from (*cluster_backup_steps(plan, [cluster]), *outside_cluster_steps(plan, [cluster]))
    yield from (*operation_steps(late), *readiness_steps(late))


def _emergency_chapters(plan: HandoverPlan) -> Iterator[tuple[Text, list[RunbookStep]]]:
    for cluster in (cluster for cluster in plan.installations if cluster.rooms):
        yield Text("Loss of a room"), list(room_loss_steps(cluster))
    for cluster in (cluster for cluster in plan.installations if cluster.design.recovery.manual_restart):
        yield Text("{name}: loss of a node", name=cluster.name), [manual_restart_step(cluster)]
    if (standby := plan.offer.design.standby) is not None:
        for failover in plan.failovers:
            title = Text(
                "Failover from {source} to {standby}", source=failover.source.name, standby=failover.target.name
            )
            yield title, list(failover_steps(failover, standby))


def _copy_steps(plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the step that copies free-drives to running machines, if any of them may need it."""
    groups = [machine.group for machine in plan.machines if machine.running and machine.group]
    pools = [pool for group in groups for pool in group.pools]
    rebuilds = any(cluster.running and not cluster.keeps_storage for cluster in plan.installations)
    takes_over = any(failover.target.running for failover in plan.failovers)
    if takes_over or any(rebuilds or bought_drives(pool).components for pool in pools):
        yield copy_to_running_step(plan)


def _cluster_steps(cluster: Installation, plan: HandoverPlan) -> list[RunbookStep]:
    if cluster.running is None:
        return [*_new_cluster_steps(cluster, plan), *gpu_mapping_steps(cluster)]
    steps = [*_extension_steps(cluster, plan), *gpu_mapping_steps(cluster)]
    return [check_cluster_step(cluster), *steps] if steps else []


def _new_cluster_steps(cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    yield from (*quorum_steps(cluster), *erase_drives_steps(cluster), *storage_steps(cluster, plan))
    yield from boot_storage_steps(cluster)
    if len(cluster.nodes) > 1 and cluster.pools:
        yield failure_test_step(cluster)
    if cluster.rooms:
        yield room_test_step(cluster)


def _extension_steps(cluster: Installation, plan: HandoverPlan) -> Iterator[RunbookStep]:
    """Yield the steps for a running cluster. The QDevice returns as soon as the number of nodes is final."""
    joining = list(join_steps(cluster))
    retirement = list(retirement_steps(cluster))
    qdevice = [] if cluster.qdevice is None else [qdevice_step(cluster, cluster.qdevice)]
    yield from () if joining else qdevice
    yield from (*maintenance_steps(cluster), *joining)
    yield from qdevice if joining and not retirement else ()
    if cluster.keeps_storage:
        yield from (*conversion_steps(cluster), *storage_growth_steps(cluster, plan))
    else:
        yield from (*storage_network_steps(cluster), *erase_drives_steps(cluster), *storage_steps(cluster, plan))
    yield from (*redistribution_steps(cluster), *retirement)
    yield from qdevice if retirement else ()
    if cluster.rooms and (joining or not cluster.keeps_storage):
        yield room_test_step(cluster)


def _introduction(plan: HandoverPlan) -> Iterator[Text]:
    versions = [f"Proxmox VE {PVE_VERSION}"]
    if release := plan.values.get("ceph-release"):
        versions.append(f"Ceph {release.capitalize()}")
    if plan.having("backup"):
        versions.append(f"Backup Server {_BACKUP_SERVER_VERSION}")
    if plan.having("manager"):
        versions.append(f"Datacenter Manager {_MANAGER_VERSION}")
    yield Text(
        "Written for {versions}. Update older installations first; for newer ones, read the release notes.",
        versions=", ".join(versions),
    )
    yield Text("The commands were checked against the source of Proxmox VE {version}.", version=_CHECKED_PVE_VERSION)
    uses_existing = plan.offer.design.keeps_servers or any(machine.owned for machine in plan.machines)
    yield _EXISTING_INTRODUCTION if uses_existing else _INTRODUCTION
    if examples := example_files(plan):
        yield Text(
            "inventory.ini and inventory.tfvars.json contain the same values for Ansible and OpenTofu. Optional "
            "examples that use them: {files}.",
            files=", ".join(examples),
        )


def build_runbook(plan: HandoverPlan, formatter: Formatter) -> Document:
    """Build the runbook document, which contains no prices."""
    render = formatter.render
    offer = plan.offer
    title = render(Text("Runbook"))
    number = render(Text("Offer {number}", number=truncate_line(offer.number, 60)))
    subtitle = " · ".join(
        filter(None, (number, truncate_line(offer.project.customer.name, 80), truncate_line(offer.project.title, 80)))
    )
    blocks: list[Block] = [
        Heading(1, title, "runbook", front_matter=True),
        Paragraph(subtitle, "strong"),
        *(Paragraph(render(text)) for text in _introduction(plan)),
    ]
    blocks.append(ContentsBlock(render(Text("Contents"))))
    for major, (heading, steps) in enumerate(runbook_chapters(plan, formatter), 1):
        blocks.append(PageBreak(soft=True))
        blocks.append(Heading(1, f"{major} {render(heading)}", f"step-{major}"))
        for minor, step in enumerate(steps, 1):
            blocks.append(Heading(2, f"{major}.{minor} {render(step.title)}", f"step-{major}-{minor}"))
            blocks += (block for action in step.actions for block in _action_blocks(action, formatter))
            blocks += (block for check in step.checks for block in _command_blocks(check, formatter, is_check=True))
            blocks.append(NoteBlock("advice", f"{CHECKBOX} {render(_CHECKED)}", render(step.expected)))
    pages = formatter.language.translate("Page {page} of {pages}")
    return Document(
        f"{title} · {subtitle}",
        offer.vendor,
        subtitle,
        f"{title} · {subtitle}",
        pages,
        offer.date,
        formatter.language,
        tuple(blocks),
        paper_size=offer.paper_size,
    )


def listing_rows(listing: RunbookTable, formatter: Formatter) -> Iterator[list[str]]:
    """Yield the header row of a listing, then its rows, as strings."""
    for row in ([title for title, _ in listing.columns], *listing.rows):
        yield [cell_text(cell, formatter) for cell in row]


def _action_blocks(action: StepAction, formatter: Formatter) -> list[Block]:
    if isinstance(action, Checklist):
        return [Paragraph(f"{CHECKBOX} {formatter.render(task)}") for task in action.tasks]
    if isinstance(action, ShellCommands):
        return list(_command_blocks(action, formatter))
    return [_action_block(action, formatter)]


def _action_block(action: Text | StepWarning | GuideLink | RunbookTable, formatter: Formatter) -> Block:
    if isinstance(action, StepWarning):
        return NoteBlock("warning", formatter.render(Text("Warning")), formatter.render(action.text))
    if isinstance(action, GuideLink):
        url = source_url(action.source)
        return FactList((Fact(formatter.render(Text("Proxmox guide")), url or action.source, url),))
    if isinstance(action, Text):
        return Paragraph(formatter.render(action))
    titles, *rows = listing_rows(action, formatter)
    columns = (Column(title, weight=weight) for title, (_, weight) in zip(titles, action.columns, strict=True))
    return Table(tuple(columns), tuple(Row(tuple(row)) for row in rows), heading_column=0)


def _host_label(commands: ShellCommands) -> Text:
    if not commands.machines:
        return commands.label or Text("On your computer, in this folder")
    if not commands.machines[0].name:
        return Text("On a node of the existing cluster")
    if commands.in_turn and len(commands.machines) > 1:
        return Text("On ONE node at a time: {names}", names=join_machine_names(commands.machines, ", "))
    return Text("On {names}", names=join_machine_names(commands.machines, ", "))


def _command_blocks(commands: ShellCommands, formatter: Formatter, *, is_check: bool = False) -> Iterator[Block]:
    label = _host_label(commands)
    machines = commands.machines
    if len(machines) > _MAX_NAMES_IN_LABEL and not commands.in_turn:
        label = Text("On the {n:machine|machines} listed above", n=len(machines))
        for first in range(0, len(machines), _MAX_NAMES_IN_LABEL):
            yield Paragraph(join_machine_names(machines[first : first + _MAX_NAMES_IN_LABEL], ", "), "small")
    lines = tuple(part for line in commands.lines for part in wrap_command(line))
    yield CodeBlock(formatter.render(Text("Check: {where}", where=label) if is_check else label), lines)


def wrap_command(command: str) -> Iterator[str]:
    """Wrap a command into lines joined by shell continuations."""
    line, *words = _SHELL_WORD.findall(command)
    for word in words:
        if len(line) + len(word) >= _MAX_LINE_LENGTH:
            yield f"{line} \\"
            line = " "
        line += f" {word}"
    yield line


def markdown_lines(document: Document) -> Iterator[str]:
    """Yield a runbook as Markdown lines, escaping any markup in its text."""
    for block in document.blocks:
        match block:
            case Heading():
                yield f"{'#' * (1 if block.front_matter else block.level + 1)} {_escape_markdown(block.text)}"
            case Paragraph() if block.text.startswith(CHECKBOX):
                yield f"- [ ]{_escape_markdown(block.text.removeprefix(CHECKBOX))}"
            case Paragraph():
                yield _escape_markdown(block.text)
            case FactList():
                yield from (f"{_escape_markdown(fact.label)}: <{fact.link}>" for fact in block.facts)
            case CodeBlock():
                yield from (f"**{_escape_markdown(block.label)}**", "", "```bash", *block.lines, "```")
            case NoteBlock() if not block.label.startswith(CHECKBOX):
                yield f"> **{block.label}:** {_escape_markdown(block.text)}"
            case NoteBlock():
                yield f"- [ ] **{block.label.removeprefix(CHECKBOX).strip()}:** {_escape_markdown(block.text)}"
            case Table():
                rows = (
                    [column.title for column in block.columns],
                    ["---"] * len(block.columns),
                    *(row.cells for row in block.rows),
                )
                yield from (f"| {' | '.join(_escape_markdown(str(cell)) for cell in row)} |" for row in rows)
            case _:
                continue
        yield ""


def _escape_markdown(text: str) -> str:
    return _MARKUP.sub(r"\\\g<0>", sanitise_line(text))
