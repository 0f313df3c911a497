"""The basis of the sizing: the VMs, the values that were left open, and the rules that the project changes."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Column, Heading, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.requirements import workload_table
from wizard.model.results.assessment import Assumption
from wizard.model.values.text import VM_ALIAS, Text

_STATED_ELSEWHERE = frozenset(
    (
        "availability.node_failures",
        "backup.keep",
        "backup.offsite",
        "backup.wanted",
        "budget.net",
        "budget.subscription_years",
        "existing.quorum_host",
        "existing.storage",
        "existing.switch_gbps",
        "preferences.subscription",
        "sites",
        "subscription_years",  # as the customer's view names it
        "workload.growth_percent_per_year",
        "workload.vcpus_per_core",
        "workload.years",
    )
)
"""The keys of the assumptions that the parts, the sizing or the prerequisites of an annex show."""


def assumptions_chapter(source: DocumentSource) -> Iterator[Block]:
    render = source.formatter.render
    blocks: list[Block] = []
    project = source.offer.project
    # Imported VMs have no names in a customer's file, and the sizing has their totals.
    has_named_vms = any(group.name and not VM_ALIAS.fullmatch(group.name) for group in project.workload.groups)
    if source.is_annex and has_named_vms and not source.has_chapter("request"):
        blocks.append(workload_table(source))
    if rows := tuple(Row((source.format_sentence(assumption.text),)) for assumption in _unstated(source)):
        blocks.append(Table((Column(render(Text("Assumptions"))),), rows, dense=True))
    if not source.is_bid and (deviations := source.offer.sized.deviations):
        rows = tuple(Row((source.format_sentence(deviation.text),)) for deviation in deviations)
        blocks.append(Table((Column(render(Text("Deviations from the design standard"))),), rows, dense=True))
    if changed := source.offer.assessment.rules_changed:
        columns = (Column(render(Text("Rule")), weight=3), Column(render(Text("ID")), muted=True))
        blocks.append(Heading(2, render(Text("Changed rules")), "changed-rules"))
        blocks.append(Table(columns, tuple(Row((source.format_sentence(rule.text), rule.key)) for rule in changed)))
    if blocks:
        yield Heading(1, render(Text("Basis of the sizing")), "assumptions")
        yield from blocks


def _unstated(source: DocumentSource) -> list[Assumption]:
    if not (source.is_annex and source.has_chapter("glance")):
        return list(source.assumptions)
    stated = _STATED_ELSEWHERE
    if source.offer.assessment.demand.reserve_percent is not None:
        stated |= {"workload.size_by"}
    return [assumption for assumption in source.assumptions if assumption.key not in stated]
