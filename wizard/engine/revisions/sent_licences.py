"""The licensing of Windows Server with which a sent revision keeps its figures and items."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.evaluation.checks import sort_by_severity
from wizard.engine.licences.cores_to_license import WINDOWS_METHODS, WINDOWS_STANDARD
from wizard.engine.licences.findings import WINDOWS_RULE
from wizard.engine.licences.items import ASSURANCE_SUFFIX, billed_id, part_id
from wizard.engine.requirements.context import Context
from wizard.engine.revisions.earlier_rules import predates_locations
from wizard.engine.revisions.positions import sold_parts
from wizard.model.inputs.offer_terms import LICENCE_HEADING
from wizard.model.inputs.project import Project, Revision
from wizard.model.results.design import Design
from wizard.model.values.text import Text

_WINDOWS_PARTS = tuple(map(part_id, WINDOWS_METHODS["per-host"]))
"""The beginnings of the ids of all packs of Windows Server, and of their Software Assurance."""
_PACKS = part_id(WINDOWS_STANDARD)
_ASSURANCE = part_id(WINDOWS_STANDARD) + ASSURANCE_SUFFIX


def with_sent_licensing(context: Context, project: Project, *, is_unchanged: bool) -> Context:
    """Return the context that licenses Windows Server as the last revision did; the same object if nothing differs.

    Release 0.2.0 licensed per host by default, and assumed evenly spread VMs. A new offer for the same hardware keeps
    the method and the count only if the licences were items.
    """
    is_stated = project.licences.windows_moves or project.licences.sql_moves
    if is_unchanged and context.answers.licensed_today and not is_stated:  # it was sent without that assumption
        context = replace(context, answers=replace(context.answers, licensed_today=()))
    answers = context.answers
    revision = project.revisions[-1]
    sold = _windows_items(revision)
    if not any(guests.software == "windows-server" for guests in context.demand.licensed) or not (sold or is_unchanged):
        return context
    same_items = [revision]
    if sold:
        same_items = [sent for sent in project.revisions if _windows_items(sent) == sold]
    is_earlier = any(map(predates_locations, same_items))
    method = answers.licences.windows
    if method == "cheapest" and (is_earlier or (sold and _ASSURANCE not in sold)):
        method = "per-host"
    elif method == "cheapest" and sold and sold == dict.fromkeys((_PACKS, _ASSURANCE), sold.get(_PACKS)):
        method = "per-vm"
    if method == answers.licences.windows and not is_earlier:
        return context
    licences = answers.licences.model_copy(update={"windows": method})
    return replace(context, answers=replace(answers, licences=licences, spreads_windows_vms=is_earlier))


def with_sent_packs(context: Context, revision: Revision, *, is_unchanged: bool) -> Context:
    """Return a context without the vendor's licences that would replace those of a revision; the same if none would."""
    sold = {part for heading, part, _ in sold_parts(revision) if heading == LICENCE_HEADING}
    predates_own_licences = not revision.result
    if not sold and not (is_unchanged and predates_own_licences):
        return context
    licences = tuple(licence for licence in context.catalogue.licences if billed_id(licence) in sold)
    if licences == context.catalogue.licences:
        return context
    return replace(context, catalogue=context.catalogue.model_copy(update={"licences": licences}))


def with_count_warning(design: Design, context: Context) -> Design:
    """Return a design with a warning if its licences suffice only for evenly spread VMs."""
    if not context.answers.spreads_windows_vms or context.answers.licences.windows != "per-host":
        return design
    has_standard = any(line.part == _PACKS for line in (*design.bill, *design.separate_licences))
    survivors = (
        sum(nodes.count for nodes in cluster.design.active_nodes) - cluster.design.compute.failures_tolerated
        for cluster in design.clusters
    )
    if not has_standard or max(survivors, default=0) <= 1:
        return design
    text = Text(
        "The sent count of Windows Server Standard assumes that the VMs stay evenly spread over the nodes, which HA "
        "does not enforce. “Size again” (--size-again) gives a count that holds on every node."
    )
    return replace(
        design,
        findings=sort_by_severity((*design.findings, context.seller_warning(f"{WINDOWS_RULE}/sent-count", text))),
    )


def _windows_items(revision: Revision) -> dict[str, int]:
    return {
        part: quantity
        for heading, part, quantity in sold_parts(revision)
        if heading == LICENCE_HEADING and part.startswith(_WINDOWS_PARTS)
    }
