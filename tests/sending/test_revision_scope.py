"""A law of documents: if two revisions print different scopes, terms or amounts, the later one has a row for it."""

import random
from dataclasses import replace

import pytest

from tests.support.deals import Deal, deal_of
from tests.support.documents.ordinary_deals import ordinary_deal
from tests.support.documents.passages import offer_passages
from tests.support.documents.reading import pdf_pages
from tests.support.offers.sending import offer_of
from tests.support.offers.sent_examples import RELEASES
from tests.support.property_runs import example_count
from wizard.documents.pdf.document import pdf
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.revision_labels import with_next_revision
from wizard.offer.scope.service_scope import sold_services
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.sending.changes.revision_changes import _slower_restore, with_changes_since_revision

GERMAN = language("de")
MIGRATION = {"id": "service.migration", "text": "VM migration", "unit": "day", "quantity": 5, "unit_net": 1200}
FREIGHT = {"id": "f", "text": "Freight", "group": "other", "unit_net": 300}
CONDITION = {"id": "x", "kind": "text", "text": "The prices require an order by March."}
PILOT = "We migrate five pilot VMs. You migrate the other VMs."
WINDOWS = {"workload__groups__0__software": ["windows-server"]}


def draft_of(deal):
    return with_changes_since_revision(deal.offer, deal.project)


def scope_rows(offer, part="summary", in_language=ENGLISH):
    rows = (row for row in getattr(offer.revision_changes, part) if row.kind == "scope")
    return [tuple(text.render(in_language) for text in (row.label, row.before, row.after)) for row in rows]


def with_item_fields(deal, key, **fields):
    items = [dict(item) | fields if item.id == key else item for item in deal.project.offer.positions]
    return deal.answer({"offer.positions": items})


def with_own_text(deal, key, words, part="we_do"):
    service = next(service for service in sold_services(deal.offer) if service.line.key == key)
    return with_item_fields(deal, key, **{part: service.written_now(words)})


def sent_migration(*items, **answers):
    return deal_of(8, offer__positions=[MIGRATION, *items], **answers).send()


def test_a_narrower_service_text_is_on_page_one():
    offer = draft_of(with_own_text(sent_migration(), MIGRATION["id"], PILOT))
    ((label, before, after),) = scope_rows(offer)
    assert label.endswith(": What we do")
    assert before.startswith("We migrate the VMs, install their drivers")
    assert after == PILOT
    assert PILOT in str(offer.changed_answers[0])
    assert offer.revision_changes.is_summary_complete


@pytest.mark.slow
def test_a_german_revision_quotes_the_german_standard_text():
    offer = draft_of(with_own_text(sent_migration(customer__language="de"), MIGRATION["id"], "Nur fünf VMs."))
    ((_, before, after),) = scope_rows(offer, in_language=GERMAN)
    assert before.startswith("Wir migrieren die VMs")
    assert after == "Nur fünf VMs."


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "then", "expected"),
    [
        ([], [CONDITION], [("Not stated", CONDITION["text"])]),
        ([CONDITION], [], [(CONDITION["text"], "Not stated")]),
        ([CONDITION], [CONDITION | {"text": "By May."}], [(CONDITION["text"], "By May.")]),
        ([CONDITION], [CONDITION | {"id": "y"}], []),
        ([FREIGHT], [FREIGHT | {"note": "To the kerb only."}], [("Not stated", "To the kerb only.")]),
    ],
)
def test_each_changed_text_item_or_note_has_a_row(first, then, expected):
    deal = sent_migration(*first).answer({"offer.positions": [MIGRATION, *then]})
    assert [row[1:] for row in scope_rows(draft_of(deal))] == expected


@pytest.mark.slow
def test_a_changed_estimate_of_licences_has_a_row_outside_the_total():
    deal = deal_of(18, **WINDOWS).send()
    sent_net = deal.total
    before = deal.design.licences_to_buy_net
    offer = draft_of(deal.answer({"workload.groups.0.count": 30}))
    after = deal.design.licences_to_buy_net
    assert after > before
    label = "Microsoft licences: estimated, not included"
    assert scope_rows(offer)[:1] == [(label, f"{before:,.2f} EUR", f"{after:,.2f} EUR")]
    assert scope_rows(offer, in_language=GERMAN)[0][2] == f"{GERMAN.money(after)} EUR"
    assert sum(change.net for change in offer.changes) == deal.total - sent_net


@pytest.mark.slow
def test_a_service_that_becomes_optional_loses_its_promise_and_is_excluded():
    offer = draft_of(with_item_fields(sent_migration(), MIGRATION["id"], kind="optional"))
    promise, exclusions = scope_rows(offer)
    assert promise == ("Work that we take on", "Migration", "Not stated")
    assert "migration" not in exclusions[1]
    assert "The migration of your VMs (see optional items)" in exclusions[2]


@pytest.mark.slow
def test_an_option_among_changed_services_is_not_named_like_a_site():
    training = {"id": "service.training", "text": "Coaching", "unit": "day", "quantity": 2, "unit_net": 900}
    items = [MIGRATION | {"quantity": 6}, training | {"kind": "optional"}]
    offer = draft_of(sent_migration(training).answer({"offer.positions": items}))
    assert str(offer.revision_changes.summary[-1].after) == "VM migration: 6 days; Coaching: Option"


@pytest.mark.slow
def test_a_further_item_at_the_reduced_tax_rate_has_a_row():
    deal = sent_migration(FREIGHT | {"vat_percent": 7})
    (row,) = draft_of(with_item_fields(deal, MIGRATION["id"], vat_percent=7)).revision_changes.summary
    (migration,) = (line for line in deal.offer.lines if line.key == MIGRATION["id"])
    assert migration.position in str(row.after)
    assert migration.position not in str(row.before)


@pytest.mark.slow
def test_the_vms_of_a_migration_are_left_to_the_details():
    offer = draft_of(sent_migration().answer({"workload.groups.0.count": 9}))
    assert scope_rows(offer) == []
    assert [row[1:] for row in scope_rows(offer, "details")] == [("8 VMs", "9 VMs")]
    assert not offer.revision_changes.is_summary_complete


@pytest.mark.slow
def test_the_end_of_a_long_text_is_shown_if_it_has_changed():
    start = "We plan each wave with your application owners. " * 60
    deal = with_own_text(deal_of(8, offer__positions=[MIGRATION]), MIGRATION["id"], start + "Weekends are included.")
    offer = draft_of(with_own_text(deal.send(), MIGRATION["id"], start + "Weekends cost extra."))
    for part in ("summary", "details"):
        ((_, before, after),) = scope_rows(offer, part)
        assert before.endswith("Weekends are included.")
        assert after.endswith("Weekends cost extra.")
    first_page = " ".join(pdf_pages(pdf(offer, ENGLISH, edition="offer"))[0].split())
    assert "extra." in first_page
    assert "One-off, net" in first_page


@pytest.mark.slow
@pytest.mark.thinned(every=5)
@pytest.mark.parametrize(
    "path", sorted(RELEASES.glob("*/sent*.rackwright")), ids=lambda path: "/".join(path.parts[-2:])
)
def test_a_revision_of_an_earlier_release_has_only_the_new_text(path):
    # One revision was sent in dollars, and its next one would ask for a rate.
    project = with_next_revision(read_project(path), "same-hardware").model_copy(update={"catalogue_currency": "EUR"})
    offer = offer_of(with_answers(project, {"offer.positions": [*project.offer.positions, CONDITION]}))
    changed = scope_rows(offer, "details")
    changed.remove(("Text item", "Not stated", CONDITION["text"]))
    if path.name == "sent-provider.rackwright":  # Its copy at the provider was offered unencrypted.
        changed.remove(("Backup", "Not stated", "The backups are encrypted, and you keep the key."))
    if path.name == "sent-as-used.rackwright":  # Its databases get their memory back.
        assert "660 GiB" in changed[0][1]
        assert "888 GiB" in changed[0][2]
        return
    # Earlier releases read promises from the names of custom items, so those offers may really say something else.
    if all(item.id.startswith("service.") for item in project.offer.positions):
        assert changed == []
    terms = {str(row.label) for row in offer.revision_changes.details if row.kind == "term"}
    assert terms <= {"Tax", "Currency"}, "only these have other defaults than in the earlier releases"


def any_service(deal, dice):
    return dice.choice(sold_services(deal.offer)).line.key


def with_sized_edit(deal, dice, **fields):
    key = dice.choice([line.key for line in deal.offer.lines if line.quoted and not line.own])
    return deal.answer({"offer.edits": [{"key": key, **fields}]})


def with_item(deal, item):
    return deal.answer({"offer.positions": [*deal.project.offer.positions, item]})


MARK = "Quokka"
"""Part of every typed text, so that a row must quote it."""
EDITS = {
    "what we do": lambda deal, dice: with_own_text(deal, any_service(deal, dice), MARK),
    "what you do": lambda deal, dice: with_own_text(deal, any_service(deal, dice), MARK, "you_do"),
    "standard text": lambda deal, _: deal.answer(
        {"offer.service_texts": [{"service": "migration", "part": "we_do", "text": MARK}]}
    ),
    "text item": lambda deal, _: with_item(deal, CONDITION | {"text": MARK}),
    "note": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), note=MARK),
    "renamed item": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), text=MARK),
    "optional item": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), kind="optional"),
    "lump sum": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), kind="lump-sum"),
    "unit": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), unit="hour"),
    "tax of an item": lambda deal, dice: with_item_fields(deal, any_service(deal, dice), vat_percent=7),
    "note on a part": lambda deal, dice: with_sized_edit(deal, dice, note=MARK),
    "renamed part": lambda deal, dice: with_sized_edit(deal, dice, text=MARK),
    "spares": lambda deal, dice: with_sized_edit(deal, dice, spares=1),
    "lead time": lambda deal, dice: with_sized_edit(deal, dice, lead_weeks=14),
    "support": lambda deal, dice: with_sized_edit(deal, dice, support=MARK),
    "support period": lambda deal, _: deal.answer({"offer.groups": [{"group": "services", "support_years": 2}]}),
    "delivery address": lambda deal, _: deal.answer({"customer.delivery_address": f"2 {MARK} Road"}),
    "terms": lambda deal, dice: deal.terms(**{dice.choice(["payment", "warranty", "service_terms"]): MARK}),
    "software": lambda deal, _: deal.answer({"workload.groups.0.software": ["windows-server", "sql-server-standard"]}),
    "more VMs": lambda deal, _: deal.answer({"workload.groups.0.count": 2}),
}


def printed(offer):
    """Return the rows and list items of the pages on the scope, the terms and the items."""
    without_changes = replace(offer, changes_since="", revision_changes=None)
    passages = offer_passages(without_changes, ENGLISH)
    return {passage for passage in passages if passage.kind in ("row", "item") or passage.section == "work"}


@pytest.mark.slow
@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(example_count(6)))
def test_whatever_two_revisions_print_differently_has_a_row(seed):
    dice = random.Random(seed)
    sent = ordinary_deal(seed).propose_services().send()
    before = printed(sent.offer)
    faults = []
    for name, edit in EDITS.items():
        offer = draft_of(edit(Deal(sent.project), dice))
        difference = printed(offer) ^ before
        changes = offer.revision_changes
        if difference and not (changes.summary and changes.details):
            faults.append(f"{name} has no row")
        elif MARK in str(difference) and not any(MARK in f"{row.label} {row.after}" for row in changes.details):
            faults.append(f"{name} is not quoted")
        elif changes.details and not difference:
            faults.append(f"{name} has a row, but is not printed")
    assert faults == []


@pytest.mark.parametrize(("minutes", "told"), [(450, []), (451, ["Full restore: 6 h, then 7 h 31 min"])])
def test_a_restore_that_takes_over_a_quarter_longer_has_a_row(minutes, told):
    backup = deal_of(30).design.backup
    rows = _slower_restore(replace(backup, restore_all_minutes=360), replace(backup, restore_all_minutes=minutes))
    assert [" ".join(f"{row.label}: {row.before}, then {row.after}".split()) for row in rows] == told


@pytest.mark.slow
def test_a_slower_restore_is_among_the_details_but_not_on_page_one():
    changes = draft_of(deal_of(12).send().answer({"workload.groups.0.count": 60})).revision_changes
    assert "Full restore" in [str(row.label) for row in changes.details]
    assert "Full restore" not in [str(row.label) for row in changes.summary]
