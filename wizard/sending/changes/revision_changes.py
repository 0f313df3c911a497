"""Compare what a draft prints with what the last sent revision printed."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from dataclasses import replace
from fractions import Fraction
from typing import Final

from wizard.choices.results.fact_changes import worse_facts
from wizard.documents.package_price import PACKAGE_TITLE
from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH
from wizard.documents.wording.locations import POWER_TITLE, SPACE_TITLE
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.flow.spare_growth import with_spare_growth
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import project_as_sent, without_revisions
from wizard.model.labels.names import join_texts
from wizard.model.results.backup import BackupDesign
from wizard.model.results.design import Design
from wizard.model.sales.conditions import SUBJECT_LABELS
from wizard.model.sales.offer import Offer, OfferChange
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.sales.revision_changes import ChangedRow, RevisionChanges
from wizard.model.stored.sent_result import sent_result
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.sending.changes.printed_conditions import condition_pairs, condition_summary
from wizard.sending.changes.printed_facts import fact_rows, term_rows
from wizard.sending.changes.printed_items import item_rows
from wizard.sending.changes.printed_rows import REPRICED, PrintedRows, RowPair, paired_rows
from wizard.sending.changes.printed_scope import dropped_addition_pairs, scope_pairs, service_content_pairs
from wizard.sending.changes.printed_sites import ONLY_SITE, PrintedSites
from wizard.sending.changes.revision_summary import summary_rows

_MAX_SUMMARY_LENGTH: Final = 200
"""More characters of a typed text would push the price off page 1."""
_NOTABLE_SLOWDOWN: Final = Fraction(5, 4)
"""A restore takes a little longer with every added VM, which is not worth a row."""
_SUBJECTS_WITHOUT_ROW: Final = ("attack", "other site")
_GROUP_ORDER: Final = (
    *("nodes", "main site", "hardware", "further site", "branches"),
    *("subscriptions", "licences", "services", "other", "discount", "options"),
)
_GROUP_RANKS: Final[dict[Hashable, int]] = {key: rank for rank, key in enumerate(_GROUP_ORDER)}


def with_changes_since_revision(offer: Offer, project: Project, *, has_remedies: bool = False) -> Offer:
    """Return a draft with its changes since the last revision of the vendor's ``project``.

    The amounts add up to the difference between the two totals. Both views get the same rows, which the customer may
    read. With a package price only the total has an amount, and with another currency nothing has. ``has_remedies``
    says that the draft's optional additions have been calculated, so that they can be compared too.
    """
    if not offer.draft or not project.revisions:
        return offer
    sent = project.revisions[-1]
    changes = _compare(_sent_offer(project, sent), replace(offer, project=project), sent, has_remedies=has_remedies)
    # A warning can follow from the date alone.
    has_same_offer = all(row.label in SUBJECT_LABELS.values() for row in changes.details)
    if has_same_offer and sent.has_expired(offer.date) and without_revisions(project) == sent.asked:
        until = Text("{day}", day=offer.valid_until)
        renewal = (ChangedRow("term", Text("Valid until"), Text("{day}", day=sent.valid_until), until, (until,)),)
        changes = replace(changes, summary=(*renewal, *changes.summary), details=(*renewal, *changes.details))
    amounts = [row for row in changes.details if row.kind == "item"]
    listed = [_as_change(row) for row in amounts]
    summary = [_as_change(row) for row in changes.summary if row.kind == "item"]
    is_package = _has_package_price(project, sent)
    if is_package and sent.currency == offer.currency and offer.total_net != sent.total_net:
        package = OfferChange(PACKAGE_TITLE, Text("new price"), offer.total_net - sent.total_net)
        listed.append(package)
        summary.append(package)
    others = (_as_change(row) for row in changes.summary if row.kind != "item")
    return replace(
        offer,
        revision_changes=changes,
        changes_since=sent.label,
        changes=tuple(listed),
        change_summary=tuple(summary),
        changed_answers=tuple(Text("{label}: {text}", label=change.cause, text=change.effect) for change in others),
    )


def _sent_offer(project: Project, sent: Revision) -> Offer:
    """Return a revision as it was stored, or else rebuilt from its items."""
    if (stored := sent_result(sent)) is not None:
        return stored
    as_sent = project_as_sent(project, sent)
    assessment = bundled_sizer().size(as_sent, sent.date, depth="offered")
    rebuilt = make_offer(as_sent, assessment, on=sent.date, view="internal")
    return replace(rebuilt, sized=replace(rebuilt.sized, is_rebuilt=True))


def _has_package_price(project: Project, sent: Revision) -> bool:
    return bool(project.offer.package_price or sent.asked.offer.package_price)


def _compare(old: Offer, new: Offer, sent: Revision, *, has_remedies: bool) -> RevisionChanges:
    is_package = _has_package_price(new.project, sent)
    hides_amounts = is_package or sent.currency != new.currency
    old_items = item_rows(old, PrintedSites(old.design))
    new_items = item_rows(new, PrintedSites(new.design, old.design))
    if hides_amounts:
        # The amount of a single change would reveal the price of its item, or mix two currencies.
        old_items = _without_amounts(old_items, hides_discount=is_package)
        new_items = _without_amounts(new_items, hides_discount=is_package)
    items = sorted(paired_rows(old_items, new_items), key=_rank)
    statements = [*_fact_pairs(old, new), *scope_pairs(old, new), *paired_rows(term_rows(old), term_rows(new))]
    if has_remedies:
        statements += dropped_addition_pairs(old, new)
    changed_statements = [pair for pair in statements if pair.differing_cells()]
    changed_items = [pair for pair in items if pair.differing_cells() or pair.is_repriced]
    amounts = list(summary_rows(items, changed_items))
    conditions = [pair for pair in condition_pairs(old, new) if pair.differing_cells()]
    contents = [pair for pair in service_content_pairs(old, new) if pair.differing_cells()]
    # A service includes the offer's machines and VMs, so page 1 need not repeat a change of those.
    repeats_other_rows = any(_is_machine_or_workload(pair) for pair in (*changed_statements, *changed_items))
    on_first_page = changed_statements if repeats_other_rows else [*changed_statements, *contents]
    opening = [pair.shortened(_MAX_SUMMARY_LENGTH) for pair in on_first_page]
    changed_statements = [*changed_statements, *contents, *conditions]
    details = [pair.shortened(MAX_SENTENCE_LENGTH).in_full() for pair in changed_statements]
    slower = [] if old.design.is_rebuilt else list(_slower_restore(old.design.backup, new.design.backup))
    details += slower
    if not old.design.is_rebuilt:
        details += _higher_site_needs(old.design, new.design)
    details += (pair.in_full() for pair in changed_items)
    if not hides_amounts and (rest := new.total_net - sent.total_net - sum(pair.net for pair in changed_items)):
        # A rebuilt revision may lack the prices of its items, as in a file that a customer was sent.
        unexplained = ChangedRow("item", Text("Other prices"), Text("As sent"), Text("new prices"), (), rest)
        amounts.append(unexplained)
        details.append(unexplained)
    has_all_items = len(amounts) == len(changed_items) and all(map(_is_complete_in_brief, changed_items))
    return RevisionChanges(
        sent_on=sent.date,
        sent_net=sent.total_net,
        sent_currency=sent.currency,
        summary=(*(pair.in_brief() for pair in opening), *condition_summary(conditions), *amounts),
        details=tuple(details),
        further_losses=() if old.design.is_rebuilt else tuple(_further_losses(old, new)),
        is_summary_complete=has_all_items and opening == changed_statements and not slower,
    )


def _is_machine_or_workload(pair: RowPair) -> bool:
    is_fact_or_hardware = pair.row.kind == "fact" or pair.row.brief is not None
    return is_fact_or_hardware and bool(pair.differing_cells())


def _without_amounts(rows: PrintedRows, *, hides_discount: bool) -> PrintedRows:
    shown = {key: row for key, row in rows.items() if not (hides_discount and key == "discount")}
    return {key: replace(row, net=ZERO, optional_net=ZERO) for key, row in shown.items()}


def _rank(pair: RowPair) -> tuple[int, str]:
    """Return the order of the items: the main site, the further sites, and then what stands nowhere."""
    group = pair.row.group
    assert group is not None
    if group.key in _GROUP_RANKS:
        return _GROUP_RANKS[group.key], str(pair.row.section)
    if group.is_at_main_site:
        return _GROUP_RANKS["main site"], ""
    return _GROUP_RANKS["further site"], str(pair.row.section)


def _fact_pairs(old: Offer, new: Offer) -> list[RowPair]:
    if old.design.is_rebuilt:  # Today's rules would decide what it is said to have promised.
        return []
    same_load = old.assessment.demand == new.assessment.demand and old.design.configuration == new.design.configuration
    if same_load and old.spare_growth_percent:
        new = replace(new, spare_growth_percent=old.spare_growth_percent)
    else:
        old = old if old.spare_growth_percent else with_spare_growth(old)
        new = new if new.spare_growth_percent else with_spare_growth(new)
    old_rows = fact_rows(old)
    new_rows = fact_rows(new)
    # A design with a blocker promises nothing about failures, which is no change of them.
    if new.design.blockers or old.design.blockers:
        old_rows = {key: row for key, row in old_rows.items() if key in new_rows}
        new_rows = {key: row for key, row in new_rows.items() if key in old_rows}
    return paired_rows(old_rows, new_rows)


def _further_losses(old: Offer, new: Offer) -> Iterator[Text]:
    if old.design.blockers or new.design.blockers:
        return
    for loss in worse_facts(offer_facts(old), offer_facts(new)):
        if loss.subject in _SUBJECTS_WITHOUT_ROW:
            yield loss.text


def _slower_restore(old: BackupDesign | None, new: BackupDesign | None) -> Iterator[ChangedRow]:
    if old is None or new is None or not (old.restore_all_minutes and new.restore_all_minutes):
        return
    if new.restore_all_minutes > old.restore_all_minutes * _NOTABLE_SLOWDOWN:
        before = Text("{time:minutes}", time=old.restore_all_minutes)
        after = Text("{time:minutes}", time=new.restore_all_minutes)
        yield ChangedRow("fact", Text("Full restore"), before, after, (after,))


def _higher_site_needs(old: Design, new: Design) -> Iterator[ChangedRow]:
    """Yield the space and the power, where the customer must provide more than the sent revision asked for."""
    if new.power.rack_units > old.power.rack_units or _count_towers(new) > _count_towers(old):
        space = _describe_space(new)
        yield ChangedRow("fact", SPACE_TITLE, _describe_space(old), space, (space,))
    if new.power.maximum_watts > old.power.maximum_watts:
        text = Text("Up to {n:number}\u00a0W")
        watts = text.filled(n=new.power.maximum_watts)
        yield ChangedRow("fact", POWER_TITLE, text.filled(n=old.power.maximum_watts), watts, (watts,))


def _count_towers(design: Design) -> int:
    return sum(location.count * location.towers for location in design.locations)


def _describe_space(design: Design) -> Text:
    units = Text("{n:rack unit|rack units}", n=design.power.rack_units)
    count = _count_towers(design)
    if not count:
        return units
    towers = Text("{n:tower server|tower servers}", n=count)
    return join_texts((units, towers)) if design.power.rack_units else towers


def _is_complete_in_brief(pair: RowPair) -> bool:
    is_new_or_gone = pair.old is None or pair.new is None
    if is_new_or_gone:
        return pair.row.brief is None
    return len(pair.headline_cells()) == len(pair.differing_cells())


def _as_change(row: ChangedRow) -> OfferChange:
    """Return a row in one line, as the window and the JSON have it."""
    label = row.label
    if row.section is not None and row.section != ONLY_SITE and str(row.section) != str(label):
        label = Text("{label}: {text}", label=row.section, text=label)
    effect = Text("{now} (before: {was})", now=row.after, was=row.before)
    if row.after == REPRICED or str(row.after) == str(row.before):
        effect = row.after
    return OfferChange(label, effect, row.net)
