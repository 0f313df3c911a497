"""A renewal or a follow-up keeps every recurring cost of the sale, and each quantity follows its printed rule."""

import json
import random
from collections import Counter
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.contracts import (
    A_YEAR_LATER,
    END_OF_TERM,
    MANAGED,
    MONITORING,
    ONLY_RENEWAL,
    SOLD_ON,
    follow_up,
    offer_of,
    sent,
)
from tests.support.deals import SIZER, vm_groups
from tests.support.documents.passages import offer_passages
from tests.support.features import project_with as project_with_features
from tests.support.prices.own_lists import project_with
from wizard import api
from wizard.choices.current_setup.subscriptions import with_contract_due, with_contract_renewed
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.persistence.projects import project_text

RELEASE_0_13 = Path(__file__).parents[1] / "data" / "releases" / "e61b7aa7"


def item(name, basis, **fields):
    return {
        "id": name,
        "text": name,
        "group": "other",
        "per": "year",
        "unit_net": 48,
        "follows": {"basis": basis},
    } | fields


def quantities(offer):
    return {line.key: line.count for line in offer.lines if line.own and line.counted}


def remarks(offer):
    return " ".join(str(remark.text) for remark in offer.remarks).replace("\xa0", " ")


def printed(project, on):
    offer = api.make_offer(project, SIZER.size(project, on, depth="offered"), on=on)
    return " ".join(passage.text for passage in offer_passages(offer, ENGLISH)).replace("\xa0", " ")


@pytest.mark.parametrize(
    ("on", "answers", "expected"),
    [
        pytest.param(
            A_YEAR_LATER,
            {"workload.groups.0.count": 90},
            ("98044.00", "5222.88", "142.74", "113712.64"),
            marks=pytest.mark.slow,
        ),
        (END_OF_TERM, {}, ("0", "6948.48", "142.74", "20845.44")),
        (END_OF_TERM, ONLY_RENEWAL, ("0", "6948.48", "142.74", "6948.48")),
    ],
    ids=["90 VMs", "end of the term", "renewal alone"],
)
def test_the_worked_example(on, answers, expected):
    offer = offer_of(follow_up(on, answers), on)
    assert (offer.once_net, offer.per_year_net, offer.per_month_net, offer.total_net) == tuple(map(Decimal, expected))


def recurring(offer):
    """Return the yearly quantities by item or part, and the amount of those that do not have to be asked for."""
    counts = Counter()
    net = 0
    for line in offer.lines:
        if line.counted and line.per == "year" and line.quantity:
            is_support = line.is_array_support or line.part.startswith("support-for-")
            name = "array support" if is_support else line.part or line.key
            counts[name] += line.quantity
            net += 0 if is_support else line.net
    return counts, net


TWO_ROOMS = [{"name": "A", "role": "data"}, {"name": "B", "role": "data"}, {"name": "C", "role": "witness"}]
DEALS = {
    "single server": {"availability.ha": False, "backup.offsite": "hosted"},
    "replicated pair": {"preferences.topology": "two-node-replicated"},
    "mesh": {"preferences.topology": "hci-ceph-mesh", "backup.offsite": "hosted"},
    "Ceph with licences": {"preferences.topology": "hci-ceph", "workload.groups.0.software": ["sql-server-standard"]}
    | {"licences.in_offer": True, "licences.sql_moves": "no"},
    "array": {"preferences.topology": "cluster-shared"},
    "pair with an array": {"preferences.topology": "two-node-shared"},
    "replicated cluster": {"preferences.topology": "cluster-replicated"},
    "stretch cluster": {
        "sites": TWO_ROOMS,
        "availability.survive_site_loss": True,
        "preferences.topology": "stretch-ceph",
    },
    "standby site": {"sites": [{"name": "A"}, {"name": "B", "role": "standby"}], "availability.site_rpo_minutes": 180},
}


def some_sale(name):
    dice = random.Random(name)
    bases = dice.sample(("node", "socket", "core", "vm", "site"), 2)
    items = [item(basis, basis, per=dice.choice(("month", "year"))) for basis in (*bases, "new-node")]
    items.append({"id": "lump", "text": "Care", "per": "year", "kind": "lump-sum", "quantity": 3, "unit_net": 100})
    project = project_with(vm_groups((dice.randint(4, 14), 2, 8, 100)), offer={"vendor": "Example", "positions": items})
    return with_answers(project, DEALS[name])


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALS)
def test_a_follow_up_at_the_end_of_the_term_has_the_recurring_lines_of_the_sale(name):
    sale = some_sale(name)
    sold = recurring(offer_of(sale, SOLD_ON))
    first = follow_up(END_OF_TERM, sale=sale)
    for answers, next_end in (({}, date(2032, 12, 1)), (ONLY_RENEWAL, date(2030, 12, 1))):
        renewed = api.change_project(first, answers)
        assert recurring(offer_of(renewed, END_OF_TERM)) == sold
        second = api.follow_up(sent(renewed, END_OF_TERM), next_end)
        assert recurring(offer_of(second, next_end)) == sold


@pytest.mark.slow
def test_rented_space_is_named_by_its_size():
    renewal = printed(follow_up(END_OF_TERM, ONLY_RENEWAL), END_OF_TERM)
    assert "Renewal: Hosted backup, 1 TB for a month (5 TB for 12 months)" in renewal
    assert "Hardware prices" not in renewal
    extension = printed(follow_up(A_YEAR_LATER, {"workload.groups.0.count": 70}), A_YEAR_LATER)
    assert "at the provider, in addition to 5 TB under contract" in extension
    assert "More backup space at the provider" in extension


@pytest.mark.slow
@pytest.mark.parametrize("on", [A_YEAR_LATER, END_OF_TERM])
def test_new_hardware_charges_rented_space_only_once(on):
    def months_of_rent(answers):
        offer = offer_of(follow_up(on, {"workload.groups.0.count": 70} | answers), on)
        return [line.quantity for line in offer.lines if line.counted and line.part.startswith("hosted")]

    assert months_of_rent({"existing.keep_nodes": None}) == months_of_rent({}) != []


@pytest.mark.slow
def test_new_hardware_names_the_running_subscriptions_that_it_replaces():
    assert "A credit for" not in printed(follow_up(A_YEAR_LATER, {"workload.groups.0.count": 70}), A_YEAR_LATER)
    text = printed(follow_up(A_YEAR_LATER, {"existing.keep_nodes": None}), A_YEAR_LATER)
    assert "A credit for 4 running subscriptions that new ones replace" in text


@pytest.mark.slow
def test_a_renewal_for_more_vms_says_what_it_adds_and_what_not():
    sale = with_answers(MANAGED, {"offer.positions": [item("agent", "vm")]})
    text = printed(follow_up(END_OF_TERM, ONLY_RENEWAL | {"workload.groups.0.count": 70}, sale), END_OF_TERM)
    assert "adds 40 from the order" in text
    assert "40 VMs were added since offer" in text
    assert "This renewal adds no hardware and no backup space for them." in text


@pytest.mark.slow
def test_a_custom_licence_is_not_called_microsofts():
    text = printed(with_answers(MANAGED, {"offer.positions": [item("agent", "vm", group="licences")]}), SOLD_ON)
    assert "Microsoft licences" not in text


@pytest.mark.slow
def test_a_contract_is_renewed_once_for_all_sites():
    sale = project_with_features("branch", "air gap")
    sale = with_answers(sale, {"backup.offsite": "hosted", "offer.positions": [MONITORING]})
    sold = offer_of(sale, SOLD_ON)
    assert sold.sized.is_fleet
    assert recurring(offer_of(follow_up(END_OF_TERM, sale=sale), END_OF_TERM)) == recurring(sold)


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALS)
def test_a_quantity_is_its_rule_times_its_count_in_every_kind_of_offer(name):
    bases = ("node", "socket", "core", "vm", "site")
    sale = with_answers(some_sale(name), {"offer.positions": [item(basis, basis) for basis in bases]})
    design = offer_of(sale, SOLD_ON).sized
    groups = [group for cluster in design.configuration.clusters for group in cluster.groups]
    expected = {
        "node": sum(group.count for group in groups),
        "socket": sum(group.count * group.sockets for group in groups),
        "core": sum(group.count * group.cores for group in groups),
        "vm": sale.workload.groups[0].count,
        "site": 2 if "sites" in DEALS[name] else 1,
    }
    assert quantities(offer_of(sale, SOLD_ON)) == expected
    for answers in ({}, ONLY_RENEWAL):
        assert quantities(offer_of(follow_up(END_OF_TERM, answers, sale), END_OF_TERM)) == expected
    assert not any(quantities(offer_of(follow_up(A_YEAR_LATER, sale=sale), A_YEAR_LATER)).values())


def typed_renewal(*items, groups=()):
    keys = [{"level": "basic", "count": 4, "sockets": 2, "due": "2027-03-01"}]
    existing = {"subscriptions": keys, "renewal_only": True}
    return project_with(groups, existing=existing, offer={"vendor": "Example", "positions": items})


def test_a_renewal_counts_the_customers_vms_nodes_and_sockets():
    items = (item(basis, basis) for basis in ("vm", "node", "socket", "new-node"))
    offer = offer_of(typed_renewal(*items, groups=vm_groups((60, 2, 4, 50))), SOLD_ON)
    assert quantities(offer) == {"vm": 60, "node": 4, "socket": 8, "new-node": 0}


@pytest.mark.parametrize("basis", ["vm", "core", "site"])
def test_a_renewal_asks_for_a_number_that_it_cannot_know(basis):
    offer = offer_of(typed_renewal(item("Agent", basis)), SOLD_ON)
    assert "but this renewal does not know that number. Enter its quantity." in remarks(offer)
    assert not offer.sendable
    assert offer_of(typed_renewal(item("Agent", "node")), SOLD_ON).sendable


@pytest.mark.slow
def test_proposed_services_rest_in_a_renewal_and_return_with_the_hardware():
    extension = follow_up(END_OF_TERM, {"workload.groups.0.count": 70})
    days = estimate_service_days(extension, offer_of(extension, END_OF_TERM).sized.configuration, SIZER.rulebook)
    extension = propose_services(extension, days, Decimal(1000), ENGLISH).project
    with_hardware = offer_of(extension, END_OF_TERM).once_net
    renewal = sent(api.change_project(extension, ONLY_RENEWAL), END_OF_TERM)
    assert offer_of(renewal, END_OF_TERM).once_net == 0
    again = api.change_project(renewal, {"existing.renewal_only": None})
    assert offer_of(again, END_OF_TERM).once_net == with_hardware


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "field"),
    [
        ({"backup.offsite": "hosted"}, "hosted"),
        ({"backup.tape": True}, "tape"),
        ({"backup.removable": True}, "removable"),
    ],
)
def test_a_sold_backup_server_can_get_a_further_copy(answers, field):
    sale = project_with(vm_groups((30, 4, 16, 150)), offer={"vendor": "Example"})
    offer = offer_of(follow_up(A_YEAR_LATER, answers, sale), A_YEAR_LATER)
    assert not offer.sized.blockers
    backup = offer.sized.configuration.backup
    assert (backup.servers.owned, bool(getattr(backup, field))) == (True, True)
    assert offer.total_net > 0


@pytest.mark.slow
def test_a_contract_that_is_not_ticked_is_named_and_not_promised():
    project = follow_up(END_OF_TERM)
    rent = next(number for number, row in enumerate(project.existing.contracts) if row.part)
    unticked = with_contract_renewed(project, False, rent)
    offer = offer_of(unticked, END_OF_TERM)
    assert offer.per_year_net == Decimal("6948.48") - 1200
    assert "is due on 9 January 2030, but is not renewed." in remarks(offer)
    text = printed(unticked, END_OF_TERM)
    assert "The renewal of: Hosted backup, 1 TB for a month (5 TB for 12 months)" in text
    assert "Backups, with a copy at a provider" not in text
    postponed = with_contract_due(project, date(2030, 6, 1), rent, END_OF_TERM).existing.contracts[rent]
    assert (postponed.assumed, postponed.renew) == (False, False)


@pytest.mark.slow
def test_nothing_is_reduced_in_silence_if_fewer_vms_remain():
    sale = with_answers(MANAGED, {"offer.positions": [item("Agent", "vm")]})
    offer = offer_of(follow_up(END_OF_TERM, {"workload.groups.0.count": 10}, sale), END_OF_TERM)
    assert recurring(offer)[0]["hosted-pbs-1tb"] == recurring(offer_of(sale, SOLD_ON))[0]["hosted-pbs-1tb"]
    assert "now has 10 VMs instead of 30. These items are renewed in full" in remarks(offer)
    assert "“Agent” is renewed for 10, although 30 are under contract." in remarks(offer)


@pytest.mark.slow
def test_page_one_of_a_follow_up_names_the_earlier_offer_and_the_added_vms():
    project = follow_up(A_YEAR_LATER, {"workload.groups.0.count": 70})
    assert f"40 VMs were added since offer {project.existing.sold_with.number}." in printed(project, A_YEAR_LATER)


def test_a_contract_has_no_price():
    stored = json.loads(project_text(follow_up(A_YEAR_LATER)))["existing"]["contracts"]
    assert {name for row in stored for name in row} <= {"key", "text", "quantity", "per", "due", "assumed", "renew"}
    assert [row["quantity"] for row in stored] == ["60.00", "3.00", "1.00"]


@pytest.mark.slow
def test_a_follow_up_of_release_0_13_names_its_rented_space_as_not_included():
    project = api.read_project(RELEASE_0_13 / "follow-up.rackwright")
    (contract,) = project.existing.contracts
    assert (contract.key, contract.renew, contract.assumed) == ("backup/hosted-pbs-1tb", False, True)
    assert contract.text.startswith("Hosted Proxmox Backup Server")
    assert "The renewal of: Hosted Proxmox Backup Server" in printed(project, A_YEAR_LATER)
