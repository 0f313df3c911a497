"""Unequal deals that are sized in a few hundredths of a second, and their offers.

Unless a deal says otherwise, the office runs six small VMs on three Ceph nodes without switches, and has a backup
server. Each shop runs two tills on a single server.
"""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from functools import cache

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import all_rows, enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_position, change_terms
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.sending.revisions import freeze_revision

SIZER = bundled_sizer()
DAY_RATE = Decimal(1000)

VMS = {"name": "Applications", "count": 6, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
TILLS = {"name": "Tills", "count": 2, "vcpus": 2, "memory": "4 GiB", "disk": "50 GiB", "site": "Shop"}
OFFICE = {"name": "Office"}
SHOPS = {"name": "Shop", "role": "branch", "count": 3, "ha": False}
DEPOT = {"name": "Depot", "role": "standby"}
HOSTS = {
    "count": 3,
    "cores": 32,
    "memory": "256 GiB",
    "drives": [{"count": 4, "size": "3.84 TB"}],
    "ports": [{"count": 4, "gbps": 25}, {"count": 2, "gbps": 10}],
}
HOSTS_WITH_FREE_SLOTS = {**HOSTS, "sockets": 2, "memory_type": "DDR4", "free_memory_slots": 16}
TOO_MUCH_FOR_HOSTS = {"groups": [{**VMS, "count": 30, "memory": "20 GiB"}], "years": 0}
TOO_MUCH_FOR_ONE_MORE = {"groups": [{**VMS, "count": 34, "memory": "20 GiB"}], "years": 0}
RUNNING = {"servers": [HOSTS], "keep_nodes": True, "topology": "hci-ceph"}
ROOMS = {
    "sites": [OFFICE, {"name": "Annex"}, {"name": "Gate", "role": "witness"}],
    "site_links": [{"between": ["Office", "Annex"], "rtt_ms": 0.3, "gbps": 25}],
    "availability": {"survive_site_loss": True},
}

DEALS = {
    # The management network takes more ports than the board has, so this server has a card.
    "server": {"availability": {"ha": False}, "backup": {"wanted": False}, "preferences": {"management_network": True}},
    "cluster": {},
    "tape": {"backup": {"tape": True}},
    "provider": {"availability": {"ha": False}, "backup": {"target": "hosted"}},
    "switches": {"preferences": {"topology": "hci-ceph"}},
    "array": {"preferences": {"topology": "cluster-shared"}},
    "two nodes": {"preferences": {"topology": "two-node-replicated"}, "availability": {"rpo_minutes": 15}},
    "branches": {"sites": [OFFICE, SHOPS], "workload": {"groups": [VMS, TILLS]}},
    "standby": {"sites": [OFFICE, DEPOT]},
    "rooms": ROOMS,
    "vmware": {"existing": {"servers": [HOSTS], "keep_nodes": True, "hypervisor": "vmware"}},
    "running": {"existing": RUNNING},
    "more memory": {"existing": {**RUNNING, "servers": [HOSTS_WITH_FREE_SLOTS]}, "workload": TOO_MUCH_FOR_HOSTS},
    "two more nodes": {"existing": {**RUNNING, "way": "nodes"}, "workload": TOO_MUCH_FOR_ONE_MORE},
    "conversion": {
        "existing": {**RUNNING, "topology": "cluster-replicated", "switch_gbps": 25},
        "preferences": {"topology": "hci-ceph"},
    },
    "running with branches": {"sites": [OFFICE, SHOPS], "workload": {"groups": [VMS, TILLS]}, "existing": RUNNING},
}

# The items of the single server. The last two are not part of it.
CHASSIS = "nodes/tower-entry-1s"
PROCESSOR = "nodes/xeon-6353p"
MEMORY = "nodes/ram-udimm-48"
DRIVES = "nodes/ssd-sata-ri-1.92tb"
BOOT_DRIVES = "nodes/boot-m2-480gb"
CARD = "nodes/nic-1g-4"
ESTIMATE = "nodes/estimate-for-tower-entry-1s"
CABLES = "network/cable-cat6a-10g-3m"
SUBSCRIPTION = "subscriptions/pve-basic-1"
SERVER = f"server:{CHASSIS}"
"""The row of the whole server."""

PART_PRICES = {CHASSIS: 2000, PROCESSOR: 500, MEMORY: 1000, DRIVES: 500, BOOT_DRIVES: 100, CARD: 300}
"""With two modules, drives and boot drives, they add up to 6,000."""


def tiny_project(name="cluster", **sections):
    """Return one of ``DEALS``; the keywords replace whole sections of the project."""
    data = {
        "format": "rackwright-project/1",
        "customer": {"name": "Imaginary Instruments Ltd"},
        "offer": {"vendor": "Example Systems Ltd"},
        "workload": {"groups": [VMS]},
    }
    return Project.model_validate(data | DEALS[name] | sections)


def priced_server(*, with_costs=False, **terms):
    """Return the single server with typed prices: 6,000 for its parts, and 1,000 for its accessories and warranty.

    With costs, each item costs 80 % of its price.
    """
    edits = []
    for key, price in {**PART_PRICES, ESTIMATE: 1000}.items():
        cost = price * 8 // 10 if with_costs else None
        edits.append({"key": key, "unit_net": price, "purchase_net": cost, "price_date": DAY})
    return change_terms(tiny_project("server"), edits=edits, **terms)


@cache
def own_list_sizer(*, has_only_costs=False, end_assumed=False, factor=1):
    """Return a sizer with a multiple of the bundled amounts as the seller's own list, which holds for 20 days."""

    def own(price):
        net = price.net * factor
        origin = {"confidence": "A", "indicative": False, "source": "Example Distribution"}
        days = {"date": DAY, "valid_until": after_days(20), "end_assumed": end_assumed}
        return price.model_copy(update={"net": net, "purchase_net": net if has_only_costs else None, **origin, **days})

    return replace(SIZER, catalogue=SIZER.catalogue.with_each_price(own).model_copy(update={"indicative": False}))


def offer_of(project, view="internal", on=DAY, sizer=SIZER):
    return make_offer(project, sizer.size(project, on, depth="design"), on=on, view=view)


def line_of(project, key, **options):
    (line,) = (line for line in offer_of(project, **options).lines if line.key == key)
    return line


def row_of(project, key, **options):
    """Return a row of the Prices tab."""
    return _row_with_key(grid_rows(offer_of(project, **options)), key)


def _row_with_key(rows, key):
    (row,) = (row for row in all_rows(rows) if row.key == key)
    return row


def entered(project, key, on=DAY, sizer=SIZER, **cells):
    """Return the project after typing into the cells of a row of the Prices tab, one after the other."""
    for field, value in cells.items():
        rows = grid_rows(offer_of(project, on=on, sizer=sizer))
        typed = Decimal(value) if isinstance(value, int) else value
        project = enter_in_row(project, _row_with_key(rows, key), rows, field, typed, on)
    return project


def changed(project, key, **changes):
    """Return the project after changing the details of an item."""
    return change_position(project, line_of(project, key), **changes)


def sent(project, **options):
    """Return the project after sending its offer, whatever would block that."""
    return freeze_revision(project, replace(offer_of(project, **options), sendable=True), ENGLISH)


def days_of(project):
    return estimate_service_days(project, offer_of(project).design.configuration, SIZER.rulebook)


def with_services(project, rate=DAY_RATE):
    """Return the project after a click on “Propose services”."""
    return propose_services(project, days_of(project), rate, ENGLISH).project


def after_days(days):
    return DAY + timedelta(days=days)
