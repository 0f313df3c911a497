"""What holds for the table of conditions. A fact is told if the table changes when that fact alone is changed."""

import re
from dataclasses import replace

from tests.support.days import DAY
from wizard.documents.blocks import Table
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.summary.conditions import condition_blocks
from wizard.flow.offers import make_offer
from wizard.model.results.licence_notes import transfer_note
from wizard.model.sales.conditions import KEPT_KEY, SAVING_KEY, SUBJECT_LABELS, WARNING_SUBJECTS
from wizard.model.stored.sent_result import sent_result

MOST_SUBJECTS = 6


def table_of(offer, language):
    blocks = condition_blocks(offer_source(offer, language, edition="offer"))
    return [" ".join(row.cells[1].split()) for block in blocks if isinstance(block, Table) for row in block.rows]


def _is_told(deal, language, change):
    def table(assessment):
        return table_of(make_offer(deal.project, assessment, on=DAY), language)

    return table(deal.assessment.with_designs(change)) != table(deal.assessment)


def every_trade_off_is_told(deal, offer, language, files):
    warnings = {str(warning.text) for warning in offer.design.warnings}
    for deviation in offer.design.deviations:

        def without(design, deviation=deviation):
            return replace(
                design, deviations=tuple(other for other in design.deviations if other.text != deviation.text)
            )

        # A warning in the same words takes the trade-off's place.
        if str(deviation.text) not in warnings and not _is_told(deal, language, without):
            yield str(deviation.text)


def the_licences_at_risk_are_told(deal, offer, language, files):
    def doubled(design):
        moved = design.licence_transfer
        if moved is None:
            return design
        all_lines = (*moved.all_lines, *moved.all_lines)
        moved = replace(moved, if_none_moves_net=2 * moved.if_none_moves_net, all_lines=all_lines)
        return replace(design, licence_transfer=moved)

    if transfer_note(offer.design) is not None and not _is_told(deal, language, doubled):
        yield "the cost of new licences"


def every_file_has_the_same_conditions(deal, offer, language, files):
    for name, passages in files.items():
        text = " ".join(f"{passage.label} {passage.text}" for passage in passages)
        yield from (f"{name} lacks “{row}”" for row in table_of(offer, language) if row not in text)


def the_table_is_short_and_does_not_argue(deal, offer, language, files):
    subjects = {condition.subject for condition in offer.conditions}
    if len(subjects) > MOST_SUBJECTS:
        yield f"{len(subjects)} subjects"
    for condition in offer.conditions:
        text = " ".join(map(str, condition.sentences(shows_amounts=True))).casefold()
        if condition.subject not in WARNING_SUBJECTS and ("recommend" in text or "budget" in text):
            yield text


def a_revision_lists_each_changed_condition(deal, offer, language, files):
    if offer.revision_changes is None:
        return

    def stated(version):
        compared = (found for found in version.conditions if found.key not in (SAVING_KEY, KEPT_KEY))
        return {(found.subject, str(found.statement), str(found.amount)) for found in compared}

    rows = [row for row in offer.revision_changes.details if row.label in SUBJECT_LABELS.values()]
    listed = " ".join(f"{row.before} {row.after}" for row in rows)
    for _, statement, _ in stated(sent_result(deal.project.revisions[-1])) ^ stated(offer):
        if statement not in listed:
            yield statement


def migration_needs_are_told(deal, offer, language, files):
    table = " ".join(table_of(offer, language))
    for finding in deal.offer.findings:
        for cause in finding.causes:
            text = " ".join(cause.text.render(language).split())
            if cause.rule == "existing.reinstallation" and not cause.seller_only and text not in table:
                yield text


def wrong_figures(deal, offer, language, files):
    """Compare each figure of the workload and the backup with the inputs of the design's own calculations."""
    statements = " ".join(" ".join(str(condition.statement).split()) for condition in offer.conditions)
    clusters = [cluster.design for cluster in deal.design.clusters]
    calculations = [*deal.assessment.calculations, *deal.design.calculations]
    calculations += (calculation for cluster in clusters for calculation in cluster.calculations)

    def used(key, name, factor=1):
        found = (entry.inputs[name] for entry in calculations if key in entry.key and name in entry.inputs)
        return {round(float(value * factor), 2) for value in found}

    def stated(pattern):
        return {float(number) for match in re.finditer(pattern, statements) for number in match.groups() if number}

    ratios = used("cores_needed", "ratio")
    default_ratio = used("demand.vcpus_per_core", "ratio") or ratios
    growth = used("demand.", "growth", 100)
    figures = {
        r"gives ([\d.]+)(?: to ([\d.]+))? vCPU": ratios,
        r"assume ([\d.]+) vCPUs? per core(?! for the VMs without a measurement)": ratios,
        r"([\d.]+) vCPUs? per core for the VMs without a measurement": default_ratio,
        r"([\d.]+) % a year": growth,
        r"growth for (\d+) year": used("demand.", "years"),
        r"([\d.]+):1 compression": used("backup.", "compression"),
        r"([\d.]+) % daily change": used("backup.", "change", 100),
    }
    for pattern, values in figures.items():
        if not stated(pattern) <= values:
            yield f"{stated(pattern)} instead of {values} in {pattern}"
    if "covers today’s VMs" in statements and any(growth):
        yield "growth is planned"
    if deal.project.workload.vcpus_per_core is None and "per core" not in statements:
        yield "no ratio"
    backup = deal.design.backup
    kept = stated(r"(\d+) daily and (\d+) weekly")
    if kept and backup and backup.retention and kept != set(map(float, re.findall(r"\d+", str(backup.retention)))):
        yield f"{kept} instead of {backup.retention}"


LAWS = (
    wrong_figures,
    migration_needs_are_told,
    every_trade_off_is_told,
    the_licences_at_risk_are_told,
    every_file_has_the_same_conditions,
    the_table_is_short_and_does_not_argue,
    a_revision_lists_each_changed_condition,
)
