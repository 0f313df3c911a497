"""The project inside a PDF lacks what no page prints, and still opens with the same hardware and total."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import (
    SIZER,
    Deal,
    deal_of,
    deal_with_partial_standby,
    deal_with_replicating_branches,
    machines,
    own_price_sizer,
    with_budget,
)
from wizard.choices.results.comparison import compare_options
from wizard.choices.results.options import keep_option
from wizard.documents.pdf.attachment import embedded_project, has_project
from wizard.documents.pdf.document import pdf
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content, order_contents, project_attachment
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.accepted_warnings import accept_warning
from wizard.offer.items.position_edits import change_group, change_position
from wizard.persistence.projects import project_text, read_project
from wizard.sending.preparing import build_full_offer

FALLBACK_PRICE = Decimal(14_731)
FALLBACK_PART_PRICE = Decimal(1_873)
DEALS = {
    "ample": lambda: with_budget(deal_of(12), 130),
    "short": lambda: with_budget(deal_of(30), 85),
    "unreachable": lambda: with_budget(deal_of(12), 20),
    "performance": lambda: with_budget(deal_of(30, preferences__standard="performance"), 80),
    "never saved by the window": lambda: with_budget(deal_of(30, stores_trade_offs=False), 80),
    "two sites": lambda: with_budget(deal_with_partial_standby(), 80),
    "branches": deal_with_replicating_branches,
    "changed by hand": lambda: with_budget(deal_of(30), 85).plus("memory_per_node"),
    "no budget, changed by hand": lambda: deal_of(12).plus("memory_per_node").choose_manufacturer("Dell"),
    "fallback": lambda: with_budget(deal_with_fallback(), 130),
    "own prices": lambda: with_budget(deal_of(30), 85).type_server_price(15_000).terms(margin_percent=Decimal(12)),
}
STAGES = {
    "draft": lambda deal: deal,
    "sent": lambda deal: deal.send(),
    "second draft": lambda deal: deal.send().terms(discount_percent=Decimal(2)),
    "second budget": lambda deal: with_budget(deal.send(), 110).send(),
}


def embedded(deal, **options):
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    return read_project("embedded", project_attachment(offer, ENGLISH, **options).content)


def deal_with_fallback():
    """Return a deal whose cheaper design is an option with typed prices, which the offer does not show."""
    deal = deal_of(30, preferences__standard="economy")
    deal.apply(change_position(deal.project, deal.line("nodes", "cpus"), unit_net=FALLBACK_PART_PRICE, note="Remnant"))
    deal.type_server_price(FALLBACK_PRICE)
    deal.apply(keep_option(deal.project, deal.design, "Fallback"))
    deal.answer({"comparison": (), "preferences.standard": "standard", "preferences.platform": "as-1115cs"})
    return deal.type_server_price(41_000)


def attached(deal, edition="offer"):
    """Return the text of the project inside a document's PDF."""
    offer = build_full_offer(deal.project, deal.assessment, SIZER.size, on=DAY)
    return embedded_project(file_content(offer, "pdf", ENGLISH, paper=Paper(edition))).decode()


def amounts(project):
    budgets = [project.budget, *(revision.asked.budget for revision in project.revisions)]
    return {record.net for budget in budgets for record in (budget, budget.concessions) if record} - {None}


@pytest.mark.slow
@pytest.mark.parametrize("stage", STAGES)
@pytest.mark.parametrize("name", DEALS)
def test_it_opens_as_it_was_offered_without_the_amount(name, stage):
    deal = STAGES[stage](DEALS[name]().answer({"budget.subscription_years": 4, "title": "New cluster"}))
    project = embedded(deal)
    assert (amounts(project), project.budget.subscription_years) == (set(), 4)
    opened = Deal(project)
    assert (machines(opened.hardware), opened.total) == (machines(deal.hardware), deal.total)
    assert (opened.offer.draft, opened.offer.revision) == (deal.offer.draft, deal.offer.revision)
    assert opened.offer.number == deal.offer.number
    assert [blocker.rule for blocker in opened.design.blockers] == [blocker.rule for blocker in deal.design.blockers]


@pytest.mark.slow
def test_a_sent_offer_with_derived_prices_opens_as_sent():
    deal = deal_of(12).type_server_price(15_000).terms(margin_percent=Decimal(12)).send()
    opened = Deal(embedded(deal))
    assert (opened.offer.draft, opened.total) == (False, deal.total)


@pytest.mark.slow
def test_the_trade_offs_outlast_a_change_of_the_workload():
    deal = deal_with_replicating_branches()
    assert deal.design.replicates_for_budget
    more = {"workload.groups.1.count": 4}
    assert Deal(embedded(deal)).answer(more).total == deal.answer(more).total


@pytest.mark.slow
def test_only_the_printed_budget_stays():
    deal = deal_of(12, budget__net=200_000).terms(show_budget=True).send().answer({"budget.net": 150_000})
    assert amounts(embedded(deal)) == {150_000}
    assert amounts(embedded(deal, is_annex=True)) == set()
    assert amounts(embedded(deal.terms(show_budget=False), is_report=True)) == {150_000}


@pytest.mark.slow
def test_a_bid_that_was_archived_with_its_project_is_written_again_without(tmp_path):
    deal = deal_of(12).send()
    offer = make_offer(deal.project, SIZER.size(deal.project, DAY), on=DAY)
    bid = replace(offer, mode="tender")
    (name,) = order_contents(bid, ENGLISH, Order(("pdf",)))
    (tmp_path / name).write_bytes(file_content(offer, "pdf", ENGLISH))
    assert has_project((tmp_path / name).read_bytes())
    (content,) = order_contents(bid, ENGLISH, Order(("pdf",), sent_files=(tmp_path / name,))).values()
    assert not has_project(content)


@pytest.mark.slow
@pytest.mark.parametrize("stage", ["draft", "sent", "second draft"])
def test_an_unshown_option_and_its_prices_stay_with_the_seller(stage):
    deal = STAGES[stage](deal_with_fallback())
    secrets = ("Fallback", f"{FALLBACK_PRICE}.00", f"{FALLBACK_PART_PRICE}.00", "Remnant")
    assert all(secret in project_text(deal.project) for secret in secrets)
    text = project_text(embedded(deal))
    assert [secret for secret in secrets if secret in text] == []
    assert deal.project.options[0].configuration.clusters[0].groups[0].chassis.part.id not in text


@pytest.mark.slow
def test_a_printed_option_opens_at_its_printed_total_but_the_bill_lacks_it():
    deal = deal_with_fallback()
    deal.apply(keep_option(deal.project, deal.design, "Offered"))
    deal.apply(keep_option(deal.project, deal_of(12).design, "Last resort"))
    deal.answer({"comparison": ({"option": "Fallback"},)})
    opened = read_project("embedded", attached(deal).encode())
    assert [option.name for option in opened.options] == ["Fallback", "Offered"]
    assert compare_options(opened, SIZER.size, DAY).rows == compare_options(deal.project, SIZER.size, DAY).rows
    assert f"{FALLBACK_PART_PRICE}.00" not in project_text(opened)
    in_bill = attached(deal, "bill")
    assert "Fallback" not in in_bill
    assert f"{FALLBACK_PRICE}.00" not in in_bill


@pytest.mark.slow
def test_a_self_assessment_keeps_its_options():
    deal = deal_with_fallback()
    project = embedded(deal, is_report=True)
    assert project.options == deal.project.options
    assert FALLBACK_PRICE in {price.unit_net for price in project.offer.server_prices}


def test_removed_idle_and_replaced_prices_are_left_out():
    deal = deal_of(12, backup__wanted=False)
    cable = deal.line("network", "cables")
    deal.apply(change_position(deal.project, cable, unit_net=Decimal(7_001), note="Given up", removed=True))
    deal.apply(change_position(deal.project, deal.line("nodes", "cpus"), unit_net=2_500, list_net=Decimal(7_002)))
    deal.apply(change_group(deal.project, "backup", discount_percent=Decimal("70.03")))
    project = embedded(deal)
    assert [secret for secret in ("7001", "Given up", "7002", "70.03") if secret in project_text(project)] == []
    assert Deal(project).total == deal.total


def test_an_item_that_counts_nothing_is_left_out():
    care_pack = {"id": "own-1", "text": "Care pack", "unit_net": 900, "follows": {"basis": "new-node"}}
    servers = [{"count": 3, "cores": 48, "memory": "512 GiB", "drives": [{"count": 4, "size": "3.84 TB"}]}]
    deal = deal_of(12, existing__servers=servers, existing__keep_nodes=True, offer__positions=[care_pack])
    assert [line.counts_nothing for line in deal.offer.lines if line.own] == [True]
    assert "Care pack" not in project_text(embedded(deal))
    assert "Care pack" not in project_text(embedded(deal.send().terms(discount_percent=Decimal(2))))


def test_it_does_not_tell_what_was_sized_before_a_change_by_hand():
    deal = deal_of(12, preferences__only_own_parts=True).plus("memory_per_node")
    assert deal.project.hand_changes
    project = embedded(deal.send().terms(discount_percent=Decimal(2)))
    for state in (project, project.revisions[0].asked):
        assert (state.hand_changes, state.preferences.only_own_parts) == ((), False)


def test_only_the_reasons_of_printed_warnings_stay():
    deal = deal_of(12, backup__wanted=False)
    warning = next(finding for finding in deal.design.findings if finding.level == "warning")
    deal.answer({"offer.set_aside": [{"warning": "no/longer", "reason": "They will not notice"}]})
    deal.apply(accept_warning(deal.project, warning, "Agreed by phone"))
    assert {waiver.reason for waiver in embedded(deal).offer.set_aside} == {"Agreed by phone"}


def test_an_earlier_package_price_keeps_its_items_hidden():
    deal = deal_of(12).type_server_price(15_432).terms(package_price=True).send()
    project = embedded(deal.terms(package_price=False).type_server_price(16_000))
    assert "15432" not in project_text(project)
    assert project.revisions[0].total_net == deal.project.revisions[0].total_net


@pytest.mark.slow
def test_an_offer_that_was_archived_with_an_unshown_option_is_written_again_without(tmp_path):
    deal = deal_with_fallback().send()
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    ((name, content),) = order_contents(offer, ENGLISH, Order(("pdf",))).items()
    archived = Order(("pdf",), sent_files=(tmp_path / name,))
    (tmp_path / name).write_bytes(content)
    assert order_contents(offer, ENGLISH, archived) == {name: content}
    complete = replace(project_attachment(offer, ENGLISH), content=project_text(offer.project).encode())
    (tmp_path / name).write_bytes(pdf(offer, ENGLISH, complete))
    (content,) = order_contents(offer, ENGLISH, archived).values()
    assert b"Fallback" not in embedded_project(content)


def test_a_draft_at_the_sellers_prices_opens_alike_without_their_catalogue():
    deal = deal_of(12, sizer=own_price_sizer(1))
    deal.apply(change_position(deal.project, deal.line("nodes", "cpus"), kind="lump-sum"))
    opened = Deal(embedded(deal))
    assert (machines(opened.hardware), opened.total) == (machines(deal.hardware), deal.total)
    assert opened.total != deal_of(12).total


@pytest.mark.parametrize("stage", ["draft", "sent"])
def test_a_part_that_the_reader_lacks_is_not_on_request_and_an_edit_reprices_nothing(stage):
    sizer = own_price_sizer(1)
    boot_devices = tuple(part.model_copy(update={"id": f"own-{part.id}"}) for part in sizer.catalogue.boot_devices)
    sizer = replace(sizer, catalogue=sizer.catalogue.replaced({"boot_devices": boot_devices}))
    deal = STAGES[stage](deal_of(12, sizer=sizer).type_server_price(15_000))
    opened = Deal(embedded(deal))
    assert (opened.total, opened.offer.draft) == (deal.total, deal.offer.draft)
    assert [line.part for line in opened.design.bill if line.on_request] == []
    assert opened.terms(valid_days=20).total == deal.total


def test_a_part_inside_a_priced_server_keeps_its_note_but_not_its_price():
    deal = deal_of(12)
    deal.apply(change_position(deal.project, deal.line("nodes", "cpus"), unit_net=Decimal(7_003), note="Tray"))
    deal.type_server_price(15_000)
    assert [edit.unit_net for edit in deal.project.offer.edits] == [7_003]
    assert [(edit.note, edit.unit_net) for edit in embedded(deal).offer.edits] == [("Tray", None)]


def test_an_earlier_revision_keeps_the_prices_that_it_printed():
    deal = deal_of(12).type_server_price(15_000)
    deal.apply(change_position(deal.project, deal.line("backup", "cpus"), unit_net=Decimal(444)))
    deal.apply(change_position(deal.project, deal.line("network", "cables"), unit_net=Decimal(0)))
    deal.apply(change_group(deal.project, "backup", discount_percent=Decimal(5)))
    (revision,) = embedded(deal.send().terms(discount_percent=Decimal(2))).revisions
    terms = revision.asked.offer
    assert [price.unit_net for price in terms.server_prices] == [15_000]
    assert sorted(edit.unit_net for edit in terms.edits) == [0, 444]
    assert [(group.group, group.discount_percent) for group in terms.groups] == [("backup", 5)]
