"""The ``handover`` command: write the installation files, or compare the built cluster with the design."""

from __future__ import annotations

import argparse
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

from wizard.cli.terminal import Command, Common, naming_kept, say, warn
from wizard.model.text import Language, Text
from wizard.persistence.languages import language

if TYPE_CHECKING:
    from wizard.flow.sizing import Sizer
    from wizard.model.handover import Plan
    from wizard.model.project import Project


def _change(word: str) -> tuple[str, str]:
    key, sign, value = word.rpartition("=")
    if not sign:
        raise argparse.ArgumentTypeError(f"{word} is not of the form KEY=VALUE")
    return key, value


def _add(commands: Any, common: Common) -> None:
    handover = commands.add_parser(
        "handover",
        help="write the runbook and the files for those who build it",
        description="Write runbook, installer answers, network files and an Ansible inventory for the accepted "
        "revision, else the last one sent, else the present design. Without --out, list its names and addresses.",
    )
    handover.set_defaults(subject=attrgetter("project"))
    handover.add_argument("project", type=Path, help="project file")
    handover.add_argument("--out", type=Path, metavar="DIR", help="folder for the files")
    either = handover.add_mutually_exclusive_group()
    either.add_argument(
        "--set",
        type=_change,
        action="append",
        default=[],
        metavar="KEY=VALUE",
        help="change an entry and save it in the project, such as prefix=10.20.0.0/16; KEY= takes a change back",
    )
    either.add_argument(
        "--built",
        type=Path,
        nargs="+",
        metavar="FILE",
        help="instead, compare the finished cluster's files with the offer; --out gets the protocol",
    )
    handover.add_argument("--site", metavar="NAME", help="the site of a fleet that the files of --built are of")
    common(handover, default_language=None)


def _handover(options: argparse.Namespace) -> int:
    from wizard.flow.handover.plan import remarks, write_handover
    from wizard.flow.project.opening import open_project
    from wizard.flow.sizing import bundled_sizer
    from wizard.model.faults import InputFault

    project, sizer = open_project(options.project), bundled_sizer(options.catalogue)
    chosen = language(options.language or project.customer.language)
    if options.built:
        return _compare(project, sizer, options, chosen)
    plan = _plan(project, sizer, options, chosen)
    if options.out is None:
        say(f"{one.key}={one.value}" for one in plan.entries)
        if plan.faults:
            raise InputFault(*plan.faults)
        return 0
    with naming_kept(options.out, chosen, ("", "machines/*/", "clusters/*/")):
        say(map(str, write_handover(plan, options.out, chosen)))
    warn(one.render(chosen) for one in remarks(plan, options.out))
    return 0


def _plan(project: Project, sizer: Sizer, options: argparse.Namespace, chosen: Language) -> Plan:
    """Return the plan with the ``--set`` overrides applied, and save them if there are no conflicts."""
    from wizard.flow.handover.plan import plan_of, with_value
    from wizard.flow.handover.sold import sold
    from wizard.model.faults import InputFault, naming
    from wizard.persistence.projects import read_project, write_project
    from wizard.persistence.versions import version_of

    version, found = version_of(options.project), sold(project, sizer, options.on)
    plan = plan_of(found.offer, project.handover, sizer)
    if options.set:
        project = read_project(options.project)  # only a project file may be overwritten, never a PDF or inventory
        for key, value in options.set:
            with naming(f"--set {key}"):
                project = with_value(project, plan, key, value)
        plan = plan_of(found.offer, project.handover, sizer)
        if plan.faults:
            raise InputFault(*plan.faults)
        write_project(project, options.project, version)
    warn(one.render(chosen) for one in (Text("Based on: {basis}", basis=found.basis), *found.notes))
    return plan


def _compare(project: Project, sizer: Sizer, options: argparse.Namespace, chosen: Language) -> int:
    from wizard.flow.handover.as_built import compare, write_protocol
    from wizard.persistence.brands import own_brand

    protocol = compare(project, options.built, sizer, options.on, options.site)
    say(one.render(chosen) for one in (protocol.summary, *(one.said for one in protocol.differences), *protocol.notes))
    if options.out is not None:
        with naming_kept(options.out, chosen):
            say([str(write_protocol(protocol, options.out, chosen, own_brand()))])
    return 0


COMMANDS = {"handover": Command(_add, _handover)}
