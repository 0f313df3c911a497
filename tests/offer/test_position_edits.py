"""Offer positions: edits that survive resizing, position kinds, prices, discounts and margins."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.offer_terms import OFFER_GROUPS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items import position_edits
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project, write_project
from wizard.project.history import UndoHistory

PROJECT = read_project(Path("tests/data/deals/small-company-ha.json"))
SIZER = bundled_sizer()
ASSESSMENT = SIZER.size(PROJECT, DAY, depth="offered")
D = Decimal


def build_offer_for(project, view="internal", assessment=ASSESSMENT):
    return make_offer(project, assessment, on=DAY, view=view)


def line_by_key(offer, key):
    return next(line for line in offer.lines if line.key == key)


PLAIN_OFFER = build_offer_for(PROJECT)
MEMORY_LINE = next(line for line in PLAIN_OFFER.lines if line.key.startswith("nodes/") and line.quantity > 1)


def test_without_edits_the_offer_is_the_sized_bill():
    assert PLAIN_OFFER.as_sized
    assert [line.position for line in PLAIN_OFFER.lines] == [line.position for line in PLAIN_OFFER.design.bill]
    assert [line.net for line in PLAIN_OFFER.lines] == [line.net for line in PLAIN_OFFER.design.bill]
    assert (PLAIN_OFFER.once_net, PLAIN_OFFER.per_year_net, PLAIN_OFFER.total_net) == (
        PLAIN_OFFER.design.price.once_net,
        PLAIN_OFFER.design.price.per_year_net,
        PLAIN_OFFER.design.price.total_net,
    )
    assert len({line.key for line in PLAIN_OFFER.lines}) == len(PLAIN_OFFER.lines)


def test_offer_groups_begin_with_the_bill_groups():
    from wizard.engine.bill.lines import BILL_GROUP_ORDER

    hardware = BILL_GROUP_ORDER[: BILL_GROUP_ORDER.index("kept")]
    assert OFFER_GROUPS[: len(hardware)] == hardware


def test_an_edit_changes_the_offer_and_is_undone_as_a_step():
    history = UndoHistory(PROJECT)
    changed = position_edits.change_position(
        PROJECT, MEMORY_LINE, quantity=D(5), text="Vorgabe <des> Kunden & Co", discount_percent=D(10)
    )
    history.record_change(changed, Text("Position"))
    after = line_by_key(build_offer_for(history.value), MEMORY_LINE.key)
    spares = line_by_key(build_offer_for(history.value), f"{MEMORY_LINE.key}#spares")
    assert (after.quantity, spares.quantity) == (MEMORY_LINE.quantity, 5 - MEMORY_LINE.quantity)
    assert str(after.text) == "Vorgabe <des> Kunden & Co"
    assert after.unit_net == (MEMORY_LINE.unit_net * D("0.9")).quantize(D("0.01"))
    assert after.list_net == MEMORY_LINE.unit_net
    assert after.net + spares.net == 5 * after.unit_net
    history.undo()
    assert build_offer_for(history.value) == PLAIN_OFFER


def test_clearing_all_changes_of_a_line_removes_its_edit():
    changed = position_edits.change_position(PROJECT, MEMORY_LINE, quantity=D(5), kind="optional")
    changed = position_edits.change_position(
        changed, line_by_key(build_offer_for(changed), MEMORY_LINE.key), quantity=None, kind=None
    )
    assert changed.offer.edits == ()
    assert changed.offer == PROJECT.offer


def test_clearing_all_changes_of_a_group_removes_its_edit():
    changed = position_edits.change_group(PROJECT, "nodes", discount_percent=D(5), title="Machines")
    changed = position_edits.change_group(changed, "nodes", discount_percent=None)
    assert [(group.group, group.title, group.discount_percent) for group in changed.offer.groups] == [
        ("nodes", "Machines", None)
    ]
    assert position_edits.change_group(changed, "nodes", title=None).offer == PROJECT.offer


def test_resizing_keeps_the_edit_and_reports_the_mismatch(tmp_path):
    changed = position_edits.change_position(PROJECT, MEMORY_LINE, quantity=D(99))
    write_project(changed, tmp_path / "p.json")
    changed = read_project(tmp_path / "p.json")
    bigger = changed.model_copy(
        update={
            "workload": changed.workload.model_copy(
                update={
                    "groups": tuple(
                        group.model_copy(update={"count": group.count * 6}) for group in changed.workload.groups
                    )
                }
            )
        }
    )
    resized_offer = build_offer_for(bigger, assessment=SIZER.size(bigger, DAY, depth="offered"))
    texts = [str(remark.text) for remark in resized_offer.remarks]
    if any(line.key == MEMORY_LINE.key for line in resized_offer.lines):
        assert line_by_key(resized_offer, MEMORY_LINE.key).quantity == 99
        assert any(f"The sizing required {MEMORY_LINE.quantity} at the time" in text for text in texts)
    else:
        assert any("are no longer offered" in text for text in texts)


def test_position_kind_determines_whether_it_counts_towards_the_total():
    project = position_edits.add_position(PROJECT, "Installation", unit="day", quantity=D("2.5"), unit_net=D("980.00"))
    project = position_edits.add_position(
        project, "Training", group="training", kind="optional", unit="day", quantity=D(1), unit_net=D("1200.00")
    )
    project = position_edits.add_position(
        project, "Night shift", kind="on-demand", unit="hour", quantity=D(1), unit_net=D("180.00")
    )
    project = position_edits.add_position(
        project,
        "Remote installation",
        kind="alternative",
        base="own-1",
        unit="day",
        quantity=D(2),
        unit_net=D("980.00"),
    )
    project = position_edits.add_position(project, "Please note", kind="text")
    project = position_edits.add_position(project, "Travel", kind="lump-sum", quantity=D(3), unit_net=D("100.00"))
    project = position_edits.add_position(project, "Sum of the services", kind="subtotal")
    offer = build_offer_for(project)
    assert offer.once_net == PLAIN_OFFER.once_net + D("2450.00") + D("300.00")
    assert offer.optional_once_net == D("1200.00")
    assert offer.with_options_net == offer.total_net + D("1200.00")
    assert [line.position for line in offer.lines if line.group == "services"] == [
        "05.0010",
        "05.0020",
        "05.0030",
        "05.0040",
        "05.0050",
        "05.0060",
    ]
    assert line_by_key(offer, "own-4").base == "05.0010"
    assert line_by_key(offer, "own-4").difference_net == D("-490.00")
    assert (line_by_key(offer, "own-6").quantity, line_by_key(offer, "own-6").unit) == (D(1), "lump")
    assert line_by_key(offer, "own-7").net == D("2750.00")
    assert not offer.as_sized


def test_offer_terms_do_not_affect_the_sizing():
    changed = position_edits.change_terms(PROJECT, discount_percent=D(5), vendor="Other")
    assert SIZER.size(changed, DAY, depth="offered").fingerprint == ASSESSMENT.fingerprint


def test_position_is_inserted_after_the_given_line():
    project = position_edits.add_position(PROJECT, "Second", unit_net=D(1))
    project = position_edits.add_position(project, "First", unit_net=D(1), group="nodes", after=MEMORY_LINE.key)
    keys = [line.key for line in build_offer_for(project).lines]
    assert keys.index("own-2") == keys.index(MEMORY_LINE.key) + 1


def test_line_group_and_overall_discounts_with_two_vat_rates():
    project = position_edits.add_position(
        PROJECT, "Book", group="other", unit_net=D("33.33"), quantity=D(3), vat_percent=D(10), discount_percent=D(5)
    )
    project = position_edits.change_group(project, "nodes", discount_percent=D("7.5"))
    project = position_edits.change_terms(project, discount_percent=D(3))
    offer = build_offer_for(project)
    nodes = next(group for group in offer.groups if group.key == "nodes")
    before = sum(line.net for line in nodes.lines)
    assert nodes.once_net == before - (before * D("0.075")).quantize(D("0.01"), rounding="ROUND_HALF_UP")
    assert line_by_key(offer, "own-1").unit_net == D("31.66")
    assert [vat.percent for vat in offer.vat_lines] == [D(10), offer.vat_lines[1].percent]
    assert offer.vat_lines[0].net == D("94.98") - D("2.85")
    assert offer.total_net == sum(vat.net for vat in offer.vat_lines) == offer.vat.net
    assert offer.vat.gross == offer.total_net + sum(vat.vat for vat in offer.vat_lines)
    assert offer.vat.percent is None


def test_cost_plus_pricing_and_minimum_margin():
    cost = D("1000.00")
    project = position_edits.change_position(PROJECT, MEMORY_LINE, purchase_net=cost, markup_percent=D(25))
    assert line_by_key(build_offer_for(project), MEMORY_LINE.key).unit_net == D("1250.00")
    project = position_edits.change_position(project, MEMORY_LINE, markup_percent=None, margin_percent=D(20))
    assert line_by_key(build_offer_for(project), MEMORY_LINE.key).unit_net == D("1250.00")
    project = position_edits.change_terms(project, mode="binding", margin_floor_percent=D(30))
    offer = build_offer_for(project)
    assert offer.costing.margin_percent == D("20.00")
    assert offer.costing.unknown == len(PLAIN_OFFER.lines) - 1
    assert any(remark.level == "blocker" and "below the minimum" in str(remark.text) for remark in offer.remarks)
    justified = position_edits.change_terms(project, margin_reason="Zielkunde, genehmigt von der Geschäftsführung")
    assert all(
        "below the minimum" not in str(remark.text)
        for remark in build_offer_for(justified).remarks
        if remark.level == "blocker"
    )


def test_customer_offer_contains_no_vendor_secrets():
    project = position_edits.change_position(
        PROJECT, MEMORY_LINE, purchase_net=D("7351.19"), markup_percent=D("17.31"), price_source="SecretDistributor"
    )
    project = position_edits.change_terms(project, margin_floor_percent=D("13.37"), margin_reason="secret reason")
    customer_offer = build_offer_for(project, "customer")
    internal_offer = build_offer_for(project, "internal")
    assert customer_offer.total_net == internal_offer.total_net
    assert customer_offer.costing is None
    customer_repr = repr(customer_offer)
    for secret in ("7351.19", "17.31", "SecretDistributor", "13.37", "secret reason"):
        assert secret in repr(internal_offer)
        assert secret not in customer_repr
    assert all(not line.price_source for line in customer_offer.lines)
    rebuilt = make_offer(customer_offer.project, ASSESSMENT, on=DAY, view="customer")
    assert rebuilt.total_net == customer_offer.total_net


def test_discounts_can_be_hidden_from_the_customer():
    project = position_edits.change_position(PROJECT, MEMORY_LINE, discount_percent=D("12.34"))
    project = position_edits.change_terms(project, show_discounts=False)
    customer_offer = build_offer_for(project, "customer")
    assert line_by_key(customer_offer, MEMORY_LINE.key).discount_percent is None
    assert "12.34" not in repr(customer_offer)
    assert make_offer(customer_offer.project, ASSESSMENT, on=DAY).total_net == customer_offer.total_net


def test_a_self_assessment_cannot_be_binding():
    with pytest.raises(InputFault, match="only be a budgetary quote"):
        position_edits.change_terms(PROJECT, self_assessment=True, mode="binding")


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"quantity": D("-1")}, "quantity"),
        ({"quantity": D("1.234")}, "two decimals"),
        ({"discount_percent": D(101)}, "discount_percent"),
        ({"markup_percent": D(1), "margin_percent": D(1)}, "either a markup or a margin, not both"),
        ({"colour": "red"}, "colour"),
    ],
)
def test_invalid_values_are_rejected_with_a_specific_message(changes, words):
    with pytest.raises(InputFault, match=words):
        position_edits.change_position(PROJECT, MEMORY_LINE, **changes)


@pytest.mark.parametrize("name", ["<b>&</b>", '=1+1"', "🚀" * 50, "x" * 10_000])
def test_arbitrary_position_text_survives_saving(name, tmp_path):
    project = position_edits.add_position(PROJECT, name, unit_net=D(5), note=name)
    write_project(project, tmp_path / "p.json")
    assert read_project(tmp_path / "p.json") == project
    assert str(line_by_key(build_offer_for(project), "own-1").text) == name


def test_services_come_in_the_customers_language():
    project = position_edits.add_service(PROJECT, "migration", language("de"), quantity=D(3), unit_net=D("1100.00"))
    assert project.offer.positions[0].text == "Migration der VMs"


def test_offer_is_converted_at_the_given_exchange_rate():
    project = position_edits.change_terms(
        PROJECT, currency={"code": "CHF", "rate": "0.9312", "date": "2026-11-20"}, mode="indication"
    )
    offer = build_offer_for(project)
    assert offer.currency == offer.assessment.currency == offer.design.price.currency == "CHF"
    original = line_by_key(PLAIN_OFFER, MEMORY_LINE.key)
    assert line_by_key(offer, MEMORY_LINE.key).unit_net == (original.unit_net * D("0.9312")).quantize(
        D("0.01"), "ROUND_HALF_UP"
    )
    assert offer.total_net == offer.design.price.total_net


def test_reverse_charge_has_no_vat():
    offer = build_offer_for(position_edits.change_terms(PROJECT, reverse_charge=True))
    assert offer.vat.vat == 0
    assert offer.vat.gross == offer.total_net


def test_a_binding_offer_with_stale_or_indicative_prices_is_not_sendable():
    project = position_edits.change_terms(PROJECT, vendor="Haus & Co")
    assert not build_offer_for(position_edits.change_terms(project, mode="binding")).sendable
    assert build_offer_for(project).sendable
    late = make_offer(project, SIZER.size(project, date(2030, 1, 1), depth="offered"), on=date(2030, 1, 1))
    assert late.stale
    assert late.sendable, "an indication may be sent"
    assert not any("prices have expired" in str(remark.text) for remark in late.remarks), "they are examples"


def test_validity_ends_with_the_earliest_price_unless_a_reason_is_given():
    project = position_edits.change_position(PROJECT, MEMORY_LINE, valid_until=date(2026, 11, 25))
    assert build_offer_for(project).valid_until == date(2026, 11, 25)
    project = position_edits.change_terms(project, validity_reason="Rahmenvertrag 4711", valid_days=60)
    offer = build_offer_for(project)
    assert offer.valid_until == date(2027, 1, 21)
    assert any("Rahmenvertrag 4711" in str(remark.text) for remark in offer.remarks)
    assert "Rahmenvertrag" not in repr(build_offer_for(project, "customer"))


def test_a_thousand_custom_positions_are_summed_and_numbered():
    custom = [
        {"id": f"own-{n}", "text": f"Position {n}", "unit_net": "1.11", "quantity": 3, "group": "services"}
        for n in range(1000)
    ]
    offer = build_offer_for(position_edits.replace_offer_lists(PROJECT, positions=tuple(custom)))
    assert offer.once_net == PLAIN_OFFER.once_net + D("3330.00")
    assert offer.lines[-1].position == "05.10000"


def test_inserted_position_inherits_group_and_billing_period():
    yearly_line = next(line for line in PLAIN_OFFER.lines if line.per == "year")
    for kind, base, quantity in (("optional", None, None), ("alternative", yearly_line.key, yearly_line.quantity)):
        added = position_edits.add_position_after(PROJECT, yearly_line, kind, language("de")).offer.positions[0]
        assert (added.group, added.per, added.after, added.base, added.quantity) == (
            yearly_line.group,
            "year",
            yearly_line.key,
            base,
            quantity,
        )
    standalone = position_edits.add_position_after(PROJECT, None, "alternative", language("de")).offer.positions[0]
    assert (standalone.text, standalone.group, standalone.per, standalone.after, standalone.base) == (
        "Neue Alternative",
        "services",
        "once",
        None,
        None,
    )
