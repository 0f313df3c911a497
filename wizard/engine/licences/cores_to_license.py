"""The cores to license and their cost, for both the search and the evaluation.

A host licence is tied to the machine, and may be reassigned only every 90 days. HA and live migration can put any VM on
any node, so each node is counted with all licensed VMs of its cluster.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple

from wizard.engine.calculation.formula import BoundFormula, Formula
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.guests import LicensedGuests
from wizard.model.inputs.licences import Software
from wizard.model.parts.catalogue import Catalogue, Licence
from wizard.model.parts.node_group import NodeGroup
from wizard.model.parts.servers import ASSUMED_SOCKETS
from wizard.model.results.conversion import rule_price
from wizard.model.values.money import integer_cents, to_cents
from wizard.model.values.units import ceil_div


class Edition(NamedTuple):
    """A product that is sold in packs of cores. For those in ``EDITIONS``, ``key`` is a field of the owned licences."""

    key: str
    software: Software
    name: str
    price_rule: str
    pack_rule: str
    counts_packs: bool = False

    @property
    def in_packs(self) -> Edition:
        """The same edition, counted in the vendor's packs instead of cores. No such pack is split between nodes."""
        return self._replace(key=f"{self.key}_packs", counts_packs=True)


WINDOWS_STANDARD = Edition(
    key="windows_standard",
    software="windows-server",
    name="Windows Server Standard",
    price_rule="windows.standard_price",
    pack_rule="windows.pack_cores",
)
WINDOWS_DATACENTER = Edition(
    key="windows_datacenter",
    software="windows-server",
    name="Windows Server Datacenter",
    price_rule="windows.datacenter_price",
    pack_rule="windows.pack_cores",
)
SQL_STANDARD = Edition(
    key="sql_standard",
    software="sql-server-standard",
    name="SQL Server Standard",
    price_rule="sql.standard_price",
    pack_rule="sql.pack_cores",
)
SQL_ENTERPRISE = Edition(
    key="sql_enterprise",
    software="sql-server-enterprise",
    name="SQL Server Enterprise",
    price_rule="sql.enterprise_price",
    pack_rule="sql.pack_cores",
)
EDITIONS = (WINDOWS_STANDARD, WINDOWS_DATACENTER, SQL_STANDARD, SQL_ENTERPRISE)
WINDOWS_PER_VM = WINDOWS_STANDARD._replace(key="windows_per_vm")
"""The same product as Standard per host, but counted by vCPU and with Software Assurance."""
CHOSEN_EDITIONS: Mapping[str, Edition] = {"datacenter": WINDOWS_DATACENTER, "standard": WINDOWS_STANDARD}
"""The methods that license per host with one edition, whatever the other costs."""
WINDOWS_METHODS: Mapping[str, tuple[Edition, ...]] = {
    **{method: (edition,) for method, edition in CHOSEN_EDITIONS.items()},
    "per-host": (WINDOWS_DATACENTER, WINDOWS_STANDARD),
    "per-vm": (WINDOWS_PER_VM,),
    "cheapest": (WINDOWS_DATACENTER, WINDOWS_STANDARD, WINDOWS_PER_VM),
}
"""What each method chooses from. At equal cost the first wins, which needs no Software Assurance."""

_SOCKET_CORES_TERM = "ceil(sockets * max(socket_least, cores) / pack) * pack"
DATACENTER_FORMULA = Formula(f"nodes * max(host_least, {_SOCKET_CORES_TERM})")
STANDARD_FORMULA = Formula(f"nodes * ceil(guests / per_set) * max(host_least, {_SOCKET_CORES_TERM})")
_SPREAD_FORMULA = Formula(f"nodes * ceil(ceil(guests / survivors) / per_set) * max(host_least, {_SOCKET_CORES_TERM})")
SQL_HOST_FORMULA = Formula(f"nodes * {_SOCKET_CORES_TERM}")
PER_VM_FORMULA = Formula("guests * ceil(max(least, vcpus) / pack) * pack")
PACKS_FORMULA = Formula("ceil(max(0, sum(cores) - owned) / pack)")
_NODE_PACKS_FORMULA = Formula("nodes * ceil(cores / pack)")
_UNOWNED_PACKS_FORMULA = Formula("ceil(sum(node_packs) * max(0, sum(cores) - owned) / sum(cores))")
"""Owned cores lower the packs by their share of all cores. Deducting them from the full packs would buy too many."""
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
        return cls(group.count, sockets, ceil_div(group.cores, sockets))


ClusterCores = Mapping[Edition, int]
"""The cores that one cluster needs of each edition that it can choose; under ``in_packs``, the vendor's packs."""
RequiredCores = dict[Edition, list[int]]
"""The cores to license of each chosen edition: per cluster, or per VM size."""


class Purchase(NamedTuple):
    """The packs of an edition to buy, and those of them that need Software Assurance, if any do."""

    edition: Edition
    packs: BoundFormula
    assured_packs: BoundFormula | None
    """In packs of the rulebook's size, since Software Assurance is always an estimate."""
    part: Licence | None = None
    """The vendor's pack; None for one of the rulebook's size and price."""


class _PackCents(NamedTuple):
    """The price of one pack, and that of its Software Assurance over the offer's years [cents]."""

    licence: int
    assurance: int


class LicenceCalculator:
    """Counts and prices the licences of a project's VMs, without their growth."""

    def __init__(self, context: Context) -> None:
        self._rules = context.rules
        self._answers = context.answers
        self._guests = context.demand.licensed
        self._catalogue = context.catalogue
        terms = context.answers.licences
        used = [edition for edition in EDITIONS if self.guest_count(edition)]
        self.has_windows = WINDOWS_STANDARD in used
        sql = [edition for edition in used if edition.software != "windows-server"]
        self.sql_host_editions = tuple(
            edition for edition in sql if edition is SQL_ENTERPRISE and terms.sql_enterprise == "per-host"
        )
        self.sql_vm_editions = tuple(edition for edition in sql if edition not in self.sql_host_editions)
        windows_host_editions: tuple[Edition, ...] = ()
        if self.has_windows and terms.windows != "per-vm":
            windows_host_editions = WINDOWS_METHODS["per-host"]
        self.host_editions = windows_host_editions + self.sql_host_editions
        """The editions that make the cost depend on the nodes' cores."""
        self._own_parts = own_licences(context.catalogue)
        self._vm_cores: RequiredCores = {}
        for edition in (*self.sql_vm_editions, WINDOWS_PER_VM):
            self._vm_cores[edition] = [amount.value(self._rules) for amount in self.vm_formulas(edition)]
        self._pack_cents = {edition: self._term_cents(edition) for edition in used}
        self._cluster_cents: dict[tuple[tuple[Hosts, ...], int], int] = {}

    def guest_count(self, edition: Edition) -> int:
        """Return the number of VMs that run an edition's software."""
        return sum(guests.number for guests in self._guests if guests.software == edition.software)

    def host_formula(self, edition: Edition, hosts: Hosts, survivors: int) -> BoundFormula:
        """Return the cores to license on some nodes of a cluster.

        ``survivors``, the nodes left after the planned failure, matter only to the count of an earlier release.
        """
        given = {
            "nodes": (hosts.nodes, "nodes"),
            "sockets": (hosts.sockets, "sockets"),
            "cores": (hosts.cores, "cores"),
        }
        if edition is SQL_ENTERPRISE:
            return BoundFormula(SQL_HOST_FORMULA, given, socket_least="sql.socket_cores", pack="sql.pack_cores")
        if edition is WINDOWS_DATACENTER:
            return BoundFormula(DATACENTER_FORMULA, given, **_WINDOWS_HOST_RULES)
        given["guests"] = (self.guest_count(edition), "guests")
        formula = STANDARD_FORMULA
        if self._answers.spreads_windows_vms:
            given["survivors"] = (max(1, survivors), "nodes")
            formula = _SPREAD_FORMULA
        return BoundFormula(formula, given, per_set="windows.guests_per_set", **_WINDOWS_HOST_RULES)

    def has_own_part(self, edition: Edition) -> bool:
        """Return whether the vendor's pack takes the place of an edition's example."""
        return edition in self._own_parts

    def host_packs_formula(self, edition: Edition, hosts: Hosts, survivors: int) -> BoundFormula:
        """Return the vendor's packs for some nodes of a cluster, rounded up for each node."""
        node_cores = self.host_formula(edition, hosts._replace(nodes=1), survivors).value(self._rules)
        given = {
            "nodes": (hosts.nodes, "nodes"),
            "cores": (node_cores, "cores"),
            "pack": (self._own_parts[edition].cores, "cores"),
        }
        return BoundFormula(_NODE_PACKS_FORMULA, given)

    def vm_formulas(self, edition: Edition) -> list[BoundFormula]:
        """Return the cores to license per VM, for each number of vCPUs."""
        return per_vm_formulas(edition, self._guests)

    def owned_cores(self, edition: Edition) -> int:
        """Return the core licences of an edition that the customer has."""
        cores: int = getattr(self._answers.licences.owned, edition.key)
        return cores

    def purchases(self, required: RequiredCores) -> Iterator[Purchase]:
        """Yield what to buy of each edition. Owned licences go first to the hosts, where they need no assurance."""
        for edition in EDITIONS:
            unassured, assured = _cores_by_assurance(edition, required)
            if not unassured and not assured:
                continue
            owned = self.owned_cores(edition)
            if self.has_own_part(edition) and edition in required:
                yield self._own_purchase(edition, required)
                if edition is not WINDOWS_STANDARD or not assured:
                    continue
                # Windows per VM needs volume licences with Software Assurance, so it remains an estimate.
                owned = max(0, owned - sum(unassured))
                unassured = []
            packs = _packs_formula(edition, [*unassured, *assured], owned)
            if not assured:
                assured_packs = None
            elif not unassured:
                assured_packs = packs
            else:
                owned_left = max(0, owned - sum(unassured))
                assured_packs = _packs_formula(edition, assured, owned_left)
            yield Purchase(edition, packs, assured_packs)

    def _own_purchase(self, edition: Edition, required: RequiredCores) -> Purchase:
        part = self._own_parts[edition]
        cores = required[edition]
        owned = self.owned_cores(edition)
        given = {"cores": (list(cores), "cores"), "owned": (owned, "cores")}
        if node_packs := required.get(edition.in_packs):
            packs = BoundFormula(_UNOWNED_PACKS_FORMULA, {"node_packs": (list(node_packs), ""), **given})
        else:
            packs = BoundFormula(PACKS_FORMULA, {**given, "pack": (part.cores, "cores")})
        assured_packs = None if edition.software == "windows-server" else _packs_formula(edition, cores, owned)
        return Purchase(edition, packs, assured_packs, part)

    def pack_prices(self, edition: Edition) -> tuple[Decimal, Decimal]:
        """Return the example price of one pack, and that of its Software Assurance per year."""
        price = Fraction(rule_price(self._rules[edition.price_rule], self._catalogue).net)
        return to_cents(price), to_cents(price * self._rules("licence.assurance_share"))

    def _term_cents(self, edition: Edition) -> _PackCents:
        once, yearly = self.pack_prices(edition)
        return _PackCents(integer_cents(once), integer_cents(self._answers.subscription_years * yearly))

    def required_cores(self, clusters: Sequence[ClusterCores]) -> RequiredCores:
        """Return the cheapest way to license some clusters by the project's methods."""
        required = self.windows_cores(clusters, self._answers.licences.windows)
        required |= {edition: self._vm_cores[edition] for edition in self.sql_vm_editions}
        for edition in self.sql_host_editions:
            licensed = [cores for cores in clusters if edition in cores]
            required[edition] = []
            required |= _by_edition([edition] * len(licensed), licensed)
        return required

    def windows_cores(self, clusters: Sequence[ClusterCores], method: str) -> RequiredCores:
        """Return the cheapest way to license Windows Server by a method, with one edition in each cluster."""
        if not self.has_windows:
            return {}
        editions = WINDOWS_METHODS[method]
        windows = [cores for cores in clusters if WINDOWS_PER_VM in cores]
        per_host = [edition for edition in editions if edition is not WINDOWS_PER_VM]
        # Owned licences can make one edition for all clusters cheaper than the cheaper edition of each.
        choices = [_by_edition([edition] * len(windows), windows) for edition in per_host]
        if per_host and len(windows) > 1:
            choices.insert(0, self._cheapest_of_each(windows, per_host))
        if WINDOWS_PER_VM in editions:
            choices.append({WINDOWS_PER_VM: self._vm_cores[WINDOWS_PER_VM]})
            # A VM that can fail over to another cluster is counted in both, which must then share one method.
            is_separable = sum(cores[WINDOWS_PER_VM] for cores in windows) == sum(self._vm_cores[WINDOWS_PER_VM])
            if per_host and len(windows) > 1 and is_separable:
                choices += (self._cheapest_of_each(windows, (edition, WINDOWS_PER_VM)) for edition in per_host)
                choices.append(self._cheapest_of_each(windows, editions))
        return min(choices, key=self.cents)

    def _cheapest_of_each(self, clusters: Sequence[ClusterCores], editions: Sequence[Edition]) -> RequiredCores:
        per_pack = {edition: self._pack_cents[edition].licence for edition in WINDOWS_METHODS["per-host"]}
        standard = self._pack_cents[WINDOWS_STANDARD]
        per_pack[WINDOWS_PER_VM] = standard.licence + standard.assurance

        def cents_of(edition: Edition, cores: ClusterCores) -> Fraction:
            if edition.in_packs in cores:
                return Fraction(cores[edition.in_packs] * self._own_parts[edition].cents)
            return Fraction(cores[edition] * per_pack[edition], self._rules.whole(edition.pack_rule))

        def cheapest_edition(cores: ClusterCores) -> Edition:
            return min(editions, key=lambda edition: cents_of(edition, cores))

        return _by_edition([cheapest_edition(cores) for cores in clusters], clusters)

    def cents(self, required: RequiredCores) -> int:
        """Return the cost of the licences to buy, with Software Assurance over the offer's years [cents]."""
        total = 0
        for edition, packs, assured_packs, part in self.purchases(required):
            licence, assurance = self._pack_cents[edition]
            if part is not None:
                licence = part.cents
            total += packs.value(self._rules) * licence
            if assured_packs is not None:
                total += assured_packs.value(self._rules) * assurance
        return total

    def cluster_cents(self, hosts: tuple[Hosts, ...], survivors: int) -> int:
        """Return the licence cost of one cluster [cents]. More cores or VMs never cost less."""
        key = (hosts, survivors)
        if key not in self._cluster_cents:
            cores = {}
            for edition in self.host_editions:
                cores[edition] = sum(self.host_formula(edition, nodes, survivors).value(self._rules) for nodes in hosts)
                if self.has_own_part(edition):
                    packs = (self.host_packs_formula(edition, nodes, survivors) for nodes in hosts)
                    cores[edition.in_packs] = sum(amount.value(self._rules) for amount in packs)
            cores[WINDOWS_PER_VM] = sum(self._vm_cores[WINDOWS_PER_VM])
            self._cluster_cents[key] = self.cents(self.required_cores([cores]))
        return self._cluster_cents[key]


def own_licences(catalogue: Catalogue) -> dict[Edition, Licence]:
    """Return the vendor's pack of each edition that has one: the cheapest per core, and then the smallest."""
    own = {}
    for edition in EDITIONS:
        parts = [part for part in catalogue.licences if part.available and part.edition == edition.key]
        if parts:
            own[edition] = min(parts, key=lambda part: (Fraction(part.cents, part.cores), part.cores, part.id))
    return own


def _cores_by_assurance(edition: Edition, required: RequiredCores) -> tuple[list[int], list[int]]:
    """Return the cores of an edition that need no Software Assurance, and those that need it."""
    cores = required.get(edition, [])
    if edition is WINDOWS_STANDARD:
        return cores, required.get(WINDOWS_PER_VM, [])
    if edition is WINDOWS_DATACENTER:
        return cores, []
    return [], cores  # SQL Server


def _packs_formula(edition: Edition, cores: Sequence[int], owned: int) -> BoundFormula:
    given = {"cores": (list(cores), "cores"), "owned": (owned, "cores")}
    return BoundFormula(PACKS_FORMULA, given, pack=edition.pack_rule)


def _by_edition(editions: Iterable[Edition], clusters: Iterable[ClusterCores]) -> RequiredCores:
    required: RequiredCores = {}
    for edition, cores in zip(editions, clusters, strict=True):
        required.setdefault(edition, []).append(cores[edition])
        if edition.in_packs in cores:
            required.setdefault(edition.in_packs, []).append(cores[edition.in_packs])
    return required


def per_vm_formulas(edition: Edition, licensed: Iterable[LicensedGuests]) -> list[BoundFormula]:
    """Return the cores of an edition that some guests need, for each number of vCPUs."""
    least = "windows.guest_cores" if edition is WINDOWS_PER_VM else "sql.guest_cores"
    return [
        BoundFormula(
            PER_VM_FORMULA,
            {"guests": (guests.number, "guests"), "vcpus": (guests.vcpus, "vcpus")},
            least=least,
            pack=edition.pack_rule,
        )
        for guests in licensed
        if guests.software == edition.software
    ]
