"""What a distributor's ordinary rows say about boot drives, servers and subscriptions."""

from decimal import Decimal

import pytest

from tests.support.prices.makers import import_rows

R760 = 'PowerEdge R760 2U, 2x LGA4677, 32x DDR5, 16x 2,5" NVMe, 2x 1400W'
SUBSCRIPTION = "Proxmox VE Standard Subscription {} CPU, 1 Jahr"


def imported(text, price, maker="Exempla"):
    result = import_rows([(maker, "EX-1", text, price)])
    return result.report, next((part for part in result.catalogue.parts.values() if part.number == "EX-1"), None)


@pytest.mark.parametrize(
    ("text", "is_imported"),
    [
        ("7450 PRO 480GB M.2 2280 NVMe SSD", True),
        ("DC2000B 480GB M.2 NVMe SSD", True),
        ("480 GB M.2 NVMe SSD with PLP", True),
        ("NM620 512GB M.2 2280 NVMe SSD", False),
        ("XT 960GB M.2 NVMe SSD, QLC", False),
        ("XT 512GB M.2 NVMe SSD, 0.3 DWPD, no PLP", False),
    ],
)
def test_a_boot_drive_must_show_that_it_is_made_for_servers(text, is_imported):
    report, drive = imported(text, 200)
    assert (drive is not None) == is_imported
    assert is_imported or "check that it is made for servers" in str(report.problems[0].text)


def test_qlc_alone_does_not_give_a_data_drive_power_loss_protection():
    report, drive = imported("2TB 2.5in SATA SSD QLC", 400)
    assert (drive, report.questions[0].fields) == (None, ("power_loss_protection",))


def test_a_known_model_has_the_power_supplies_of_its_row():
    _, server = imported('ThinkSystem SR635 V3 1U, 1x SP5, 10x 2,5" NVMe, 2x 1100W, ohne CPU/RAM', 3290, "Lenovo")
    assert (server.includes, server.supply_watts) == (("supplies",), (1100,))


@pytest.mark.parametrize(
    ("words", "slots", "is_assumed"), [("", 1, True), (", 2x OCP", 2, False), (", no OCP", 0, False)]
)
def test_ocp_slots_are_assumed_unless_the_row_states_them(words, slots, is_assumed):
    _, server = imported(R760 + words, 4890, "Dell")
    assert (server.ocp_slots, "ocp_slots" in server.assumed) == (slots, is_assumed)


def test_a_server_with_a_processor_and_memory_stays_a_question():
    report, server = imported('ThinkSystem SR250 V3 1U, Xeon E-2436 6C, 32GB, 4x 3,5" SATA, 2x 800W', 1490, "Lenovo")
    assert server is None
    assert "load it as a supplier’s quote" in str(report.problems[0].text)


def import_subscriptions(costs, catalogue=None):
    rows = [("Proxmox", f"PVE-{sockets}", SUBSCRIPTION.format(sockets), cost) for sockets, cost in costs.items()]
    return import_rows(rows, catalogue)


def costs_of(result):
    return [result.catalogue.parts[f"pve-standard-{sockets}"].price.purchase_net for sockets in (1, 2, 4)]


def test_a_subscription_for_one_socket_gives_the_cost_for_more():
    first = import_subscriptions({1: 460})
    assert (costs_of(first), first.report.taken) == ([460, 920, 1840], 1)
    assert first.catalogue.parts["pve-standard-2"].price.net == 920 * Decimal("1.25")
    assert costs_of(import_subscriptions({1: 500}, first.catalogue)) == [500, 1000, 2000]


def test_a_row_for_two_sockets_keeps_its_own_cost():
    assert costs_of(import_subscriptions({1: 460, 2: 900})) == [460, 900, 1840]
    doubled = import_subscriptions({1: 460, 2: 920})
    assert costs_of(import_subscriptions({1: 500}, doubled.catalogue)) == [500, 920, 2000]
