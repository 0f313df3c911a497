"""The cores to license and their cost, for both the search and the evaluation.

A host licence is tied to the machine. VMs can move, so each node is counted with all that it may ever run.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.model.licences import Software
from wizard.model.money import integer_cents, to_cents
from wizard.model.node_group import NodeGroup
from wizard.model.servers import ASSUMED_SOCKETS


class Edition(NamedTuple):
    """A product that is sold in packs of cores. ``key`` is its field in the owned licences."""

    key: str
    software: Software
    name: str
    price_rule: str
    pack_rule: str


WINDOWS_STANDARD = Edition(
    "windows_standard", "windows-server", "Windows Server Standard", "windows.standard_price", "windows.pack_cores"
)
WINDOWS_DATACENTER = Edition(
    "windows_datacenter",
    "windows-server",
    "Windows Server Datacenter",
    "windows.datacenter_price",
    "windows.pack_cores",
)
SQL_STANDARD = Edition(
    "sql_standard", "sql-server-standard", "SQL Server Standard", "sql.standard_price", "sql.pack_cores"
)
SQL_ENTERPRISE = Edition(
    "sql_enterprise", "sql-server-enterprise", "SQL Server Enterprise", "sql.enterprise_price", "sql.pack_cores"
)
EDITIONS = (WINDOWS_STANDARD, WINDOWS_DATACENTER, SQL_STANDARD, SQL_ENTERPRISE)

_SOCKET_CORES_TERM = "ceil(sockets * max(socket_least, cores) / pack) * pack"
DATACENTER_FORMULA = Formula(f"nodes * max(host_least, {_SOCKET_CORES_TERM})")
STANDARD_FORMULA = Formula(f"nodes * ceil(ceil(guests / survivors) / per_set) * max(host_least, {_SOCKET_CORES_TERM})")
SQL_HOST_FORMULA = Formula(f"nodes * {_SOCKET_CORES_TERM}")
PER_VM_FORMULA = Formula("guests * ceil(max(least, vcpus) / pack) * pack")
PACKS_FORMULA = Formula("ceil(max(0, sum(cores) - owned) / pack)")
_WINDOWS_HOST_RULES: Mapping[str, str] = {
    "host_least": "windows.host_cores",
    "socket_least": "windows.socket_cores",
    "pack": "windows.pack_cores",
}


class Hosts(NamedTuple):
    """Identical nodes; ``cores`` are those of one processor."""

    nodes: int
    sockets: int
    cores: int

    @classmethod
    def of(cls, group: NodeGroup) -> Hosts:
        """Return the processors of a node group."""
        sockets = group.sockets or ASSUMED_SOCKETS
        return cls(group.count, sockets, -(-group.cores // sockets))


ClusterCores = Mapping[Edition, int]
"""The cores that one cluster needs of each edition that can be licensed per host."""
RequiredCores = dict[Edition, list[int]]
"""The cores to license of each chosen edition: per cluster, or per VM size."""


class LicenceCalculator:
    """Counts and prices the licences of a project's VMs, without their growth."""

    def __init__(self, context: Context) -> None:
        self._rules, self._answers, self._guests = context.rules, context.answers, context.demand.licensed
        terms = context.answers.licences
        per_host = {WINDOWS_STANDARD: terms.windows, SQL_ENTERPRISE: terms.sql_enterprise}
        per_host[WINDOWS_DATACENTER] = terms.windows
        used = [edition for edition in EDITIONS if self.guest_count(edition)]
        self.host_editions = tuple(edition for edition in used if per_host.get(edition) == "per-host")
        self.vm_editions = tuple(
            edition for edition in used if edition not in (*self.host_editions, WINDOWS_DATACENTER)
        )
        self._vm_cores = {
            edition: [amount.value(self._rules) for amount in self.vm_formulas(edition)] for edition in self.vm_editions
        }
        self._pack_cents = {edition: self._term_cents(edition) for edition in used}
        self._cluster_cents: dict[tuple[tuple[Hosts, ...], int], int] = {}

    def guest_count(self, edition: Edition) -> int:
        """Return the number of VMs that run an edition's software."""
        return sum(guests.number for guests in self._guests if guests.software == edition.software)

    def host_formula(self, edition: Edition, hosts: Hosts, survivors: int) -> BoundFormula:
        """Return the cores to license on some nodes of a cluster that has ``survivors`` after the planned failure."""
        given = {
            "nodes": (hosts.nodes, "nodes"),
            "sockets": (hosts.sockets, "sockets"),
            "cores": (hosts.cores, "cores"),
        }
        if edition is SQL_ENTERPRISE:
            return BoundFormula(SQL_HOST_FORMULA, given, socket_least="sql.socket_cores", pack="sql.pack_cores")
        if edition is WINDOWS_DATACENTER:
            return BoundFormula(DATACENTER_FORMULA, given, **_WINDOWS_HOST_RULES)
        given |= {"guests": (self.guest_count(edition), "guests"), "survivors": (max(1, survivors), "nodes")}
        return BoundFormula(STANDARD_FORMULA, given, per_set="windows.guests_per_set", **_WINDOWS_HOST_RULES)

    def vm_formulas(self, edition: Edition) -> list[BoundFormula]:
        """Return the cores to license per VM, for each number of vCPUs."""
        least = "windows.guest_cores" if edition is WINDOWS_STANDARD else "sql.guest_cores"
        return [
            BoundFormula(
                PER_VM_FORMULA,
                {"guests": (guests.number, "guests"), "vcpus": (guests.vcpus, "vcpus")},
                least=least,
                pack=edition.pack_rule,
            )
            for guests in self._guests
            if guests.software == edition.software
        ]

    def owned_cores(self, edition: Edition) -> int:
        """Return the core licences of an edition that the customer has."""
        cores: int = getattr(self._answers.licences.owned, edition.key)
        return cores

    def packs_formula(self, edition: Edition, cores: Sequence[int]) -> BoundFormula:
        """Return the packs to buy after deducting the owned licences."""
        given = {"cores": (list(cores), "cores"), "owned": (self.owned_cores(edition), "cores")}
        return BoundFormula(PACKS_FORMULA, given, pack=edition.pack_rule)

    def needs_assurance(self, edition: Edition) -> bool:
        """Return whether an edition needs Software Assurance; only Windows Server per host does not."""
        return edition.software != "windows-server" or edition in self.vm_editions

    def pack_prices(self, edition: Edition) -> tuple[Decimal, Decimal]:
        """Return the price of one pack, and that of its Software Assurance per year, which may be zero."""
        price = self._rules(edition.price_rule)
        share = self._rules("licence.assurance_share") if self.needs_assurance(edition) else 0
        return to_cents(price), to_cents(price * share)

    def _term_cents(self, edition: Edition) -> int:
        once, yearly = self.pack_prices(edition)
        return integer_cents(once + self._answers.subscription_years * yearly)

    def required_cores(self, clusters: Sequence[ClusterCores]) -> RequiredCores:
        """Return the cheapest way to license some clusters, each of which has one Windows Server edition."""
        required = dict(self._vm_cores)
        if SQL_ENTERPRISE in self.host_editions:
            required[SQL_ENTERPRISE] = [cores[SQL_ENTERPRISE] for cores in clusters if SQL_ENTERPRISE in cores]
        windows = [cores for cores in clusters if WINDOWS_STANDARD in cores]
        editions = (WINDOWS_DATACENTER, WINDOWS_STANDARD)
        cheaper = [min(editions, key=lambda edition: cores[edition] * self._pack_cents[edition]) for cores in windows]
        # Owned licences can make one edition for all clusters cheaper than the cheaper edition of each.
        choices = (cheaper, *([edition] * len(windows) for edition in editions))
        return min((_by_edition(choice, windows) | required for choice in choices), key=self.cents)

    def cents(self, required: RequiredCores) -> int:
        """Return the cost of the licences to buy, with Software Assurance over the offer's years [cents]."""
        return sum(
            self.packs_formula(edition, cores).value(self._rules) * self._pack_cents[edition]
            for edition, cores in required.items()
        )

    def cluster_cents(self, hosts: tuple[Hosts, ...], survivors: int) -> int:
        """Return the licence cost of one cluster [cents]. More cores never cost less."""
        key = (hosts, survivors)
        if key not in self._cluster_cents:
            cores = {
                edition: sum(self.host_formula(edition, nodes, survivors).value(self._rules) for nodes in hosts)
                for edition in self.host_editions
            }
            self._cluster_cents[key] = self.cents(self.required_cores([cores]))
        return self._cluster_cents[key]

    @property
    def owned_cents(self) -> int:
        """The most that the owned licences can save [cents]."""
        return sum(
            -(-self.owned_cores(edition) // self._rules.whole(edition.pack_rule)) * cents
            for edition, cents in self._pack_cents.items()
        )


def _by_edition(editions: Iterable[Edition], clusters: Iterable[ClusterCores]) -> RequiredCores:
    required: RequiredCores = {}
    for edition, cores in zip(editions, clusters, strict=True):
        required.setdefault(edition, []).append(cores[edition])
    return required
