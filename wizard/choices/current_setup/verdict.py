"""Text for the verdict on the existing servers and their upgrade options, shared by the GUI and terminal."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from wizard.model.inputs.project import ExtensionKind, Project
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import TOPOLOGY_LABELS
from wizard.model.results.assessment import Assessment
from wizard.model.results.bill import BillLine, DesignPrice
from wizard.model.results.design import Design
from wizard.model.results.existing import ExistingAssessment, Extension, has_ended
from wizard.model.results.findings import Finding
from wizard.model.results.runway import ResourceRunway, describe_end
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class UpgradeOption:
    """An upgrade option with its comparison rows. ``way`` is None if everything is bought new."""

    way: ExtensionKind | None
    title: Text
    price: DesignPrice
    bill: tuple[BillLine, ...]
    lines: tuple[tuple[Text, Text], ...]
    chosen: bool
    design: Design | None


def verdict_question(project: Project) -> Text:
    """Return the question that the verdict answers."""
    count = sum(server.count * branch_count(project, server.site) for server in project.existing.servers)
    if not count:
        return Text("What happens to your servers?")
    return (
        Text("Is your server sufficient?") if count == 1 else Text("Are your {n:server|servers} sufficient?", n=count)
    )


def describe_verdict(assessment: Assessment) -> Text | None:
    """Return how long the existing servers last as they are; None if no servers were assessed."""
    existing = assessment.existing
    if existing is None:
        return None
    until = existing.lasts_until
    if until is not None and not has_ended(until, assessment.priced_on):
        return Text("As they are, the existing servers last until {day:month}.", day=until)
    if existing.verdict == "enough":
        return Text("The existing servers are sufficient.")
    return Text("As they are, the existing servers are not sufficient.")


def describe_conditions(existing: ExistingAssessment) -> Text | None:
    """Return what the verdict on the existing servers takes for granted."""
    return existing.conditions and Text("This assumes that {conditions}.", conditions=existing.conditions)


def failure_case_label(failures: int) -> Text:
    """Return the label for the case in which ``failures`` servers are down."""
    return Text("{n:server|servers} down", n=failures) if failures else Text("No failure")


def describe_runway_end(runway: ResourceRunway) -> Text:
    """Describe when a resource runs out."""
    return describe_end([runway])


def verdict_findings(assessment: Assessment) -> list[tuple[Text, list[Finding]]]:
    """Return the findings on the unchanged servers and on the chosen extension, each under its own heading."""
    groups = []
    if assessment.existing is not None:
        groups.append((Text("Existing servers, unchanged"), assessment.existing.findings))
    if assessment.extension is not None:
        if groups and groups[0][1] == assessment.extension.findings:
            groups.clear()
        groups.append((assessment.extension.title, assessment.extension.findings))
    return [
        (title, sorted(findings, key=lambda finding: list(Level).index(finding.level)))
        for title, findings in groups
        if findings
    ]


def unpriced_items_note(bill: Sequence[BillLine]) -> Text | None:
    """Return a note on the bill lines priced on request, which the total omits; None if there are none."""
    count = sum(line.on_request for line in bill)
    return Text("Plus {n:item|items} priced on request", n=count) if count else None


def describe_line_price(line: BillLine, currency: str) -> Text:
    """Describe a bill line's price and whether it is an estimate."""
    if line.on_request:
        return Text("price on request")
    text = Text("{net:money} {currency}", net=line.net, currency=currency)
    if line.per == "year":
        text = Text("{price} per year", price=text)
    return Text("estimated: {price}", price=text) if line.price_estimated else text


def upgrade_options(assessment: Assessment) -> list[UpgradeOption]:
    """Return the extensions, cheapest first, then the option to buy everything new; none for fixed hardware."""
    extensions = () if assessment.existing is None or assessment.is_specified else assessment.existing.ways
    options = [
        UpgradeOption(
            extension.way,
            extension.title,
            extension.price,
            extension.bill,
            _extension_rows(extension),
            extension.chosen and assessment.extension is not None,
            extension.design,
        )
        for extension in extensions
    ]
    design = None if assessment.best is None else assessment.best.design
    if design is not None and options:
        end = describe_end(design.runway)
        lines = _comparison_rows(end, Text("starts afresh"), design, Text("All VMs migrate to new servers"))
        chosen = assessment.chosen is None or not assessment.chosen.keeps_servers
        options.append(
            UpgradeOption(None, Text("Buy all new hardware"), design.price, design.bill, lines, chosen, design)
        )
    return options


def _extension_rows(extension: Extension) -> tuple[tuple[Text, Text], ...]:
    if not extension.kept:
        return ((Text("Effort"), extension.work),)
    ends = [server.support_until for server in extension.kept if server.support_until is not None]
    warranty = Text("until {day:month}", day=min(ends)) if ends else Text("unknown")
    return _comparison_rows(describe_end(extension.lasting), warranty, extension, extension.work)


def _comparison_rows(
    end: Text, warranty: Text, solution: Extension | Design, work: Text
) -> tuple[tuple[Text, Text], ...]:
    design = solution if isinstance(solution, Design) else solution.design
    net = solution.licence_cost_net if design is None else design.licences_to_buy_net
    licences = Text("{net:estimate} {currency}", net=net, currency=solution.price.currency)
    topology = Text("unknown") if solution.topology is None else TOPOLOGY_LABELS[solution.topology]
    return (
        (Text("Topology"), topology),
        *([(Text("Plus licences"), licences)] if design is not None and design.licences_to_buy else []),
        (Text("Sufficient until"), end),
        (Text("Warranty"), warranty),
        (Text("Backup"), Text("included") if design is not None and design.includes_backup else Text("not included")),
        (Text("Effort"), work),
    )
