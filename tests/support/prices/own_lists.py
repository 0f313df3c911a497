"""Sellers' catalogues from one own price to a whole range, and deals to size with them."""

import random
from dataclasses import replace
from decimal import Decimal
from functools import cache

from tests.support.days import DAY
from tests.support.deals import SIZER, vm_groups
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import OPTION_TYPES, Price
from wizard.model.values.money import to_cents
from wizard.persistence.catalogues import with_price_levels
from wizard.prices.currencies import with_rate
from wizard.prices.price_lists.price_list_import import with_prices

BUNDLED = SIZER.catalogue
CHF_PER_EUR = Decimal("0.9")
DEAL_KINDS = ("new", "extension", "two-sites")
_OPTION_LISTS = ("cpus", "memory", "drives", "boot_devices", "adapters", "switches", "cables")
_CLUSTERS = (
    {"name": "PowerEdge R750", "cpu": "Xeon Gold 6326", "sockets": 2, "year": 2022, "slots": 32},
    {"name": "ProLiant DL380 Gen11", "cpu": "Xeon Gold 6426Y", "sockets": 2, "year": 2024, "slots": 32},
    {"name": "PowerEdge R7615", "cpu": "EPYC 9354P", "sockets": 1, "year": 2024, "slots": 12},
)


@cache
def sizer_listing(part_ids, level="0.9", currency="EUR"):
    """Return a sizer with own prices for these parts, at a multiple of their example prices."""
    catalogue = BUNDLED
    factor = Decimal(level)
    if currency == "CHF":
        factor *= CHF_PER_EUR
        in_euros = catalogue.with_each_price(lambda price: price.model_copy(update={"currency": "EUR"}))
        catalogue = with_rate(in_euros.model_copy(update={"currency": currency}), "EUR", CHF_PER_EUR, DAY)
    terms = {"source": "list", "date": DAY, "valid_until": DAY.replace(year=DAY.year + 1), "confidence": "A"}
    prices = {part: Price(net=to_cents(BUNDLED.parts[part].price.net * factor), **terms) for part in part_ids}
    return replace(SIZER, catalogue=with_price_levels(with_prices(catalogue, prices, "list")))


def some_options(seed):
    """Return between one part and a third of the parts other than servers."""
    dice = random.Random(seed)
    options = [part.id for name in _OPTION_LISTS for part in BUNDLED.groups[name]]
    count = dice.choice((1, 3, 8, 20, len(options) // 3))
    return tuple(dice.sample(options, count))


def some_servers(seed):
    """Return one or two servers, whatever their role."""
    dice = random.Random(seed)
    return tuple(server.id for server in dice.sample(BUNDLED.platforms, dice.randint(1, 2)))


def whole_range(seed):
    """Return a few nodes with a share of every kind of option."""
    dice = random.Random(seed)
    nodes = [server.id for server in BUNDLED.platforms if server.is_node]
    parts = dice.sample(nodes, 3)
    for name in _OPTION_LISTS:
        ids = [part.id for part in BUNDLED.groups[name]]
        parts += dice.sample(ids, max(1, len(ids) // 2))
    return tuple(parts)


class Supplier:
    """Has a price for every part, at 0.8 to 1.6 times the examples, and has sent a list with only some of them."""

    def __init__(self, seed, level=None):
        self._dice = dice = random.Random(f"supplier-{seed}")
        level = level or Decimal(dice.choice(("0.8", "1", "1.3", "1.6")))
        self._nets = {}
        for name in ("platforms", "controllers", *_OPTION_LISTS):
            for part in BUNDLED.groups[name]:
                self._nets[part.id] = to_cents(part.price.net * level * dice.randint(94, 106) / 100)
        self._level = level
        maker = dice.choice(("Dell", "HPE", "Lenovo", "Supermicro"))
        self._servers = [server.id for server in BUNDLED.platforms if server.is_made_by(maker)]
        rows = dice.sample(self._servers, dice.choice((0, 1, 2, 3)))
        for name in dice.sample(_OPTION_LISTS, dice.randint(3, len(_OPTION_LISTS))):
            ids = [part.id for part in BUNDLED.groups[name]]
            rows += dice.sample(ids, max(1, len(ids) // dice.choice((2, 3, 6))))
        self.rows = tuple(rows)

    def further_rows(self):
        """Return a server and two other parts that the list lacks."""
        servers = [server for server in self._servers if server not in self.rows]
        rows = self._dice.sample(servers, 1)
        for name in self._dice.sample(("cpus", "memory", "drives", "boot_devices", "switches", "adapters"), 2):
            rows += self._dice.sample([part.id for part in BUNDLED.groups[name] if part.id not in self.rows], 1)
        return rows

    def sizer(self, rows):
        """Return the sizer with these rows. As in an import, an option becomes a product beside its example."""
        terms = {"source": "list", "date": DAY, "valid_until": DAY.replace(year=DAY.year + 1), "confidence": "A"}
        prices = {row: Price(net=self._nets[row], **terms) for row in rows}
        options = {row for row in rows if isinstance(BUNDLED.parts[row], OPTION_TYPES)}
        others = {row: price for row, price in prices.items() if row not in options}
        catalogue = with_prices(BUNDLED, others | {"pve-basic-1": Price(net=Decimal(370), **terms)}, "list")
        groups = {}
        for name, parts in catalogue.groups.items():
            groups[name] = (*parts, *(_product_of(part, prices[part.id]) for part in parts if part.id in options))
        return replace(SIZER, catalogue=with_price_levels(catalogue.replaced(groups)))

    def priced_total(self, assessment):
        """Return the total after the supplier has answered a request for the parts with example prices."""
        total = assessment.chosen.price.total_net
        for line in assessment.chosen.bill:
            if line.price_indicative and line.part in BUNDLED.parts and line.group != "subscriptions":
                asked = self._nets.get(line.part, line.unit_net * self._level)
                total += line.quantity * (asked - line.unit_net)
        return total


def _product_of(part, price):
    return part.model_copy(update={"id": f"{part.id}-own", "class_id": part.id, "price": price})


def project_with(groups, **fields):
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}, **fields})


def running_cluster(model, *, nodes, modules, module_gib):
    """Return a Ceph cluster that the customer wants to extend."""
    server = {name: value for name, value in model.items() if name != "slots"}
    server |= {"count": nodes, "cores": 32, "memory": f"{modules * module_gib} GiB", "memory_modules": modules}
    server |= {"free_memory_slots": model["slots"] - modules, "free_bays": 4, "ports": [{"count": 4, "gbps": 25}]}
    server["drives"] = [{"count": 4, "size": "3.84 TB", "kind": "flash", "nvme": True}]
    cluster = {"hypervisor": "proxmox", "topology": "hci-ceph", "switch_gbps": 25, "keep_nodes": True}
    return cluster | {"servers": [server]}


def some_project(kind, seed):
    """Return a project of one of ``DEAL_KINDS``. An extension needs somewhat more memory than its cluster has."""
    dice = random.Random(f"{kind}-{seed}")
    if kind == "extension":
        model = dice.choice(_CLUSTERS)
        nodes = dice.randint(3, 4)
        modules = dice.choice((model["slots"] // 2, model["slots"]))
        module_gib = dice.choice((16, 32))
        needed_gib = (nodes - 1) * modules * module_gib * dice.uniform(1, 1.4)
        existing = running_cluster(model, nodes=nodes, modules=modules, module_gib=module_gib)
        return project_with(vm_groups((int(needed_gib / 16), 2, 16, 80)), existing=existing)
    count = dice.choice((4, 9, 25, 60))
    (vms,) = vm_groups((count, dice.choice((2, 4)), dice.choice((6, 16)), dice.choice((80, 250))))
    if kind == "new":
        return project_with([vms])
    (tills,) = vm_groups((3, 2, 8, 100))
    sites = [{"name": "Kassel", "role": "data"}, {"name": "Shop", "role": "branch"}]
    return project_with([vms, {**tills, "site": "Shop"}], sites=sites)
