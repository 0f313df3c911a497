"""Build the files of a handover folder, by name."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Iterator

from wizard.documents.data_files.bill_files import escape_formula
from wizard.documents.pdf.document import render_pdf
from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.ups import locations_with_ups
from wizard.handover.documents import config_files, tables
from wizard.handover.documents.ceph import stretch_rule_lines
from wizard.handover.documents.guest_list import guest_listing, guest_workbook
from wizard.handover.documents.guest_script import guest_script_lines
from wizard.handover.documents.host_backup import backed_up_hosts
from wizard.handover.documents.runbook import build_runbook, listing_rows, markdown_lines
from wizard.handover.documents.standby import standby_list_lines, standby_script_lines
from wizard.handover.documents.steps import RunbookTable, template_lines
from wizard.handover.documents.variables import ansible_inventory_lines, example_files, tfvars_lines
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.values.text import Language


def handover_files(plan: HandoverPlan, language: Language) -> dict[str, bytes]:
    """Return all files, the PDF first; the same plan gives the same bytes."""
    formatter = Formatter(language, plan.offer.currency)
    files = {"runbook.pdf": render_pdf(build_runbook(plan, formatter))}
    if plan.guests or plan.changes:
        files["guests.xlsx"] = guest_workbook(plan, formatter)
    return files | {name: text.encode() for name, text in handover_text_files(plan, language).items()}


def handover_text_files(plan: HandoverPlan, language: Language) -> dict[str, str]:
    """Return the text files, with Linux line endings on every platform."""
    return {
        name: "\n".join(lines) + "\n"
        for name, lines in _iter_text_files(plan, Formatter(language, plan.offer.currency))
    }


def _iter_text_files(plan: HandoverPlan, formatter: Formatter) -> Iterator[tuple[str, Iterable[str]]]:
    yield "runbook.md", markdown_lines(build_runbook(plan, formatter))
    if machines := plan.to_install():
        yield "hosts", (f"{machine.address} {plan.fqdn(machine)} {machine.name}" for machine in machines)
        yield "inventory.ini", ansible_inventory_lines(plan)
        yield "inventory.tfvars.json", tfvars_lines(plan)
    yield "cables.csv", _csv_lines(tables.cable_listing(plan, formatter), formatter)
    yield "subscriptions.csv", _csv_lines(tables.subscription_listing(plan), formatter)
    new_machines = [machine for machine in machines if machine.role != "qdevice" and not machine.owned]
    yield from ((name, template_lines(name)) for name in _script_names(plan, installs=bool(new_machines)))
    for machine in new_machines:
        yield f"machines/{machine.name}/answer.toml", config_files.answer_file_lines(machine, plan)
        if machine.ports:
            yield f"machines/{machine.name}/interfaces", config_files.interfaces_lines(machine, plan.routes)
    for cluster in plan.installations:
        cluster_dir = f"clusters/{cluster.name}"
        if cluster.has_guest_list:
            yield f"{cluster_dir}/guests.csv", _csv_lines(guest_listing(cluster, plan, formatter), formatter)
            yield f"{cluster_dir}/guests.sh", guest_script_lines(cluster, formatter)
        if cluster.running is None and len(cluster.members) > 1:
            yield f"{cluster_dir}/corosync.conf", config_files.corosync_conf_lines(cluster)
        if cluster.tie_breaker is not None and not cluster.keeps_storage and cluster.pools:
            yield f"{cluster_dir}/crush-rules.txt", stretch_rule_lines(cluster)
    if (standby := plan.offer.design.standby) is not None:
        for failover in plan.failovers:
            yield f"clusters/{failover.source.name}/standby.txt", standby_list_lines(failover)
            yield f"clusters/{failover.source.name}/standby.sh", standby_script_lines(failover, standby, plan)


def _script_names(plan: HandoverPlan, *, installs: bool) -> Iterator[str]:
    """Yield the bundled scripts and examples that a plan needs."""
    if installs:
        yield "make-iso"
    yield from ("free-drives", *example_files(plan))
    if any(map(backed_up_hosts, plan.installations)):
        yield "backup-host"
    if locations_with_ups(plan.offer.design) and plan.offer.design.has_nodes:
        yield "power-cut"


def _csv_lines(listing: RunbookTable, formatter: Formatter) -> list[str]:
    """Return a table as CSV in the dialect of the reader's locale."""
    output = io.StringIO()
    writer = csv.writer(output, delimiter=";" if formatter.language.usage.decimal == "," else ",")
    writer.writerows(map(escape_formula, row) for row in listing_rows(listing, formatter))
    return f"\ufeff{output.getvalue()}".splitlines()
