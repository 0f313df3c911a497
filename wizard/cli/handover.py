"""The ``handover`` command: write the installation files, or compare the built cluster with the design."""

from __future__ import annotations

import argparse
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli.arguments import add_draft_arguments
from wizard.cli.terminal import AddCommonArguments, CliCommand, print_lines, print_warnings, report_kept_files
from wizard.model.values.text import Language, Text
from wizard.persistence.languages import language

if TYPE_CHECKING:
    from wizard.cli.drafts import Draft
    from wizard.flow.sizing import Sizer
    from wizard.model.delivery.handover import HandoverPlan
    from wizard.model.inputs.project import Project


def _parse_override(argument: str) -> tuple[str, str]:
    key, separator, value = argument.rpartition("=")
    if not separator:
        raise argparse.ArgumentTypeError(f"{argument} is not in the format KEY=VALUE")
    return key, value


def _add_handover_parser(commands: Any, add_common: AddCommonArguments) -> None:
    handover = commands.add_parser(
        "handover",
        help="write the installation runbook and configuration files",
        description="Write a runbook, installer answer files, network configuration, a VM list for the migration, and "
        "variables for Ansible and OpenTofu. They are based on the accepted revision, else the last one sent, else "
        "the current design; the VM list has the project's current VMs. "
        "Without --out, list the planned names, addresses and migration waves.",
    )
    handover.set_defaults(subject=attrgetter("project"))
    handover.add_argument("project", type=Path, help="project file")
    handover.add_argument("--out", type=Path, metavar="DIR", help="output folder")
    exclusive = handover.add_mutually_exclusive_group()
    exclusive.add_argument(
        "--set",
        type=_parse_override,
        action="append",
        default=[],
        metavar="KEY=VALUE",
        help="override an entry, such as prefix=10.20.0.0/16 or wave.erp01=3, and save it in the project; "
        "KEY= resets it",
    )
    exclusive.add_argument(
        "--built",
        type=Path,
        nargs="+",
        metavar="FILE",
        help="compare files from the installed cluster with the offer; with --out, write an acceptance report",
    )
    handover.add_argument("--site", metavar="NAME", help="for a fleet: the site that the --built files come from")
    add_draft_arguments(handover)
    add_common(handover, default_language=None)


def _run_handover(options: argparse.Namespace) -> int:
    from wizard.cli.drafts import Draft, continued_draft
    from wizard.flow.opening import open_project_file
    from wizard.flow.sizing import bundled_sizer
    from wizard.handover.writing import handover_warnings, write_handover
    from wizard.model.values.faults import InputFault, sanitise_line

    stored = open_project_file(options.project)
    sizer = bundled_sizer(options.catalogue)
    locale = language(options.language or stored.project.customer.language)
    draft = Draft(*stored)
    if not stored.project.revisions:  # Otherwise the files are those of a sent offer, whatever the draft shows.
        draft = continued_draft(stored, stored.project, sizer, options)
        draft.report_question(options, locale)
    if options.built:
        return _run_comparison(draft.project, sizer, options, locale)
    plan = _plan_with_overrides(draft, sizer, options, locale)
    if options.out is None:
        print_lines(sanitise_line(f"{entry.key}={entry.value}") for entry in plan.all_entries)
        if plan.faults:
            raise InputFault(*plan.faults)
        return 0
    with report_kept_files(options.out, locale, ("", "machines/*/", "clusters/*/")):
        print_lines(map(str, write_handover(plan, options.out, locale)))
    print_warnings(text.render(locale) for text in handover_warnings(plan, options.out))
    return 0


def _plan_with_overrides(draft: Draft, sizer: Sizer, options: argparse.Namespace, locale: Language) -> HandoverPlan:
    """Return the plan with the ``--set`` overrides applied, and save them if there are no conflicts."""
    from wizard.handover.installation.plan import with_handover_override
    from wizard.handover.sold_design import find_sold_offer
    from wizard.model.values.faults import InputFault, with_fault_source
    from wizard.persistence.projects import read_project, write_project
    from wizard.persistence.versions import file_version

    project = draft.project
    version = file_version(options.project)
    sale = find_sold_offer(project, sizer, options.on)
    plan = sale.plan_handover(project.handover, sizer)
    if options.set:
        read_project(options.project)  # only a project file may be overwritten, never a PDF or inventory
        for key, value in options.set:
            with with_fault_source(f"--set {key}"):
                project = with_handover_override(project, plan, key, value)
        plan = sale.plan_handover(project.handover, sizer)
        if plan.faults:
            raise InputFault(*plan.faults)
        saved = draft.file_with(project)
        write_project(saved.project, options.project, version, saved.shown)
    print_warnings(text.render(locale) for text in (Text("Based on: {basis}", basis=sale.basis), *sale.notes))
    if sale.seller_warning is not None:
        print_warnings([sale.seller_warning.render(locale)])
    if changes := plan.changes:
        print_warnings(text.render(locale) for text in (changes.summary, changes.verdict, *changes.details()))
    return plan


def _run_comparison(project: Project, sizer: Sizer, options: argparse.Namespace, locale: Language) -> int:
    from wizard.handover.as_built import compare_as_built, write_acceptance_report
    from wizard.persistence.brands import configured_brand

    report = compare_as_built(project, options.built, sizer, options.on, options.site)
    print_lines(
        text.render(locale) for text in (report.summary, *(point.said for point in report.differences), *report.notes)
    )
    if options.out is not None:
        with report_kept_files(options.out, locale):
            print_lines([str(write_acceptance_report(report, options.out, locale, configured_brand()))])
    return 0


COMMANDS = {"handover": CliCommand(_add_handover_parser, _run_handover)}
