"""The figures of a cluster's graphics cards, with their calculations."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from math import inf
from typing import Any, NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import Shape
from wizard.engine.gpu.installed import InstalledCards, installed_cards
from wizard.engine.gpu.quotas import GpuQuota, quotas_of
from wizard.engine.gpu.sizing import CARDS_FORMULA, CardPlan, GpuProfile
from wizard.engine.requirements.context import Context
from wizard.model.parts.node_group import total_count
from wizard.model.results.gpu import GpuFigures, GpuUse, describe_gpu
from wizard.model.results.runway import ResourceRunway
from wizard.model.values.calculation import FormulaInputs
from wizard.model.values.text import Text
from wizard.model.values.units import ceil_div


class _Load(NamedTuple):
    """The guests of one use and the room for them while some nodes are down."""

    failures: int
    bytes_each: int
    today: int
    guests: int
    room: int

    @property
    def share(self) -> Fraction | float:
        return Fraction(self.guests, self.room) if self.room else inf


def build_gpu_figures(
    cluster: ResolvedCluster, context: Context, ledger: Ledger
) -> tuple[GpuFigures | None, ResourceRunway | None]:
    """Return the figures of a cluster's cards, and the undated runway of their most loaded use."""
    installed = installed_cards(cluster, context)
    if installed is None:
        return None, None
    hardware = cluster.hardware
    card = installed.card
    plan = installed.plan
    equal_cards = sum(group.count * total_count(group.gpus) for group in hardware.groups)
    counts = {"equal_cards": (equal_cards, ""), "dedicated_cards": (sum(installed.dedicated), "")}
    cards = ledger.record_figure("gpu.cards", Text("Graphics cards"), "equal_cards + dedicated_cards", "", counts)
    inputs: FormulaInputs = {"cards": cards, "card_watts": (card.maximum_watts, "watts")}
    title = Text("Power draw of the graphics cards, maximum")
    watts = ledger.record_figure("gpu.maximum_watts", title, "ceil(cards * card_watts)", "watts", inputs)
    cards_needed = 0
    uses: tuple[GpuUse, ...] = ()
    runway = None
    if plan is not None:
        cards_needed = _record_cards_needed(plan, cluster.shape, ledger)
        uses = tuple(_record_uses(installed, plan, cluster.shape, ledger))
        runway = _record_load(plan, uses, cluster.shape, ledger)
    figures = GpuFigures(
        part=card.id,
        text=card.full_name,
        cards=cards,
        cards_per_node=installed.per_node,
        cards_needed=cards_needed,
        dedicated_by_node=installed.dedicated,
        maximum_watts=watts,
        uses=uses,
        needed_bytes=runway.needed if runway else 0,
        available_bytes=runway.available if runway else 0,
    )
    return figures, runway


def planned_quotas(installed: InstalledCards, shape: Shape, context: Context) -> tuple[GpuQuota, ...]:
    """Return the quotas that some cards give the guests at the end of the planning period."""
    if installed.plan is None:
        return ()
    quotas: list[GpuQuota] = []
    for use in _record_uses(installed, installed.plan, shape, Ledger(context.rules)):
        quotas += quotas_of(use, with_ha=use.ha_guests, without_ha=use.guests - use.ha_guests)
    return tuple(quotas)


def _allot_gpus(installed: InstalledCards, plan: CardPlan) -> list[int]:
    """Return each profile's part of a node's GPUs. Those left over go to the one that needs most."""
    left = installed.per_node * plan.card.chips
    allotted = []
    for needed in plan.gpus:
        gpus = min(left, needed)
        allotted.append(gpus)
        left -= gpus
    # Spare cards first make up for missing dedicated ones.
    shortfalls = [needed - present for needed, present in zip(plan.dedicated, installed.dedicated, strict=True)]
    kept_for_dedicated = max(0, *shortfalls)
    neediest = plan.gpus.index(max(plan.gpus))
    allotted[neediest] += max(0, left - kept_for_dedicated)
    return allotted


def _record_uses(installed: InstalledCards, plan: CardPlan, shape: Shape, ledger: Ledger) -> Iterator[GpuUse]:
    allotted = _allot_gpus(installed, plan)
    unallotted_cards = installed.per_node - ceil_div(sum(allotted), plan.card.chips)
    free_cards = [unallotted_cards + cards for cards in installed.dedicated]
    demands = zip(plan.profiles, allotted, plan.dedicated_guests, strict=True)
    for number, (profile, gpus, wanted_by_node) in enumerate(demands, start=1):
        dedicated_guests = []
        for node, wanted in enumerate(wanted_by_node):
            served = min(wanted, free_cards[node] // (profile.cards or 1))
            dedicated_guests.append(served)
            free_cards[node] -= served * profile.cards
        yield _UseRecorder(f"gpu.{number}", profile, ledger).record_use(gpus, dedicated_guests, shape)


def _record_cards_needed(plan: CardPlan, shape: Shape, ledger: Ledger) -> int:
    needed = []
    for number, profile in enumerate(plan.profiles, start=1):
        needed.append(_UseRecorder(f"gpu.{number}", profile, ledger).record_need(shape))
    inputs = {"gpus": (needed, ""), "per_card": (plan.card.chips, "")}
    return ledger.record_figure(
        "gpu.cards_needed", Text("Graphics cards that every node needs"), CARDS_FORMULA, "", inputs
    )


class _UseRecorder(NamedTuple):
    key: str
    profile: GpuProfile
    ledger: Ledger

    def _title(self, figure: Text) -> Text:
        return Text("{name}: {about}", name=describe_gpu(self.profile.cards, self.profile.memory_bytes), about=figure)

    def record_need(self, shape: Shape) -> int:
        title = self._title(Text("GPUs required per node"))
        formula = self.profile.gpus_per_node(shape)
        gpus: int = self.ledger.record_amount(f"{self.key}.gpus_needed", title, formula, "")
        return gpus

    def _record_guests(self, name: str, figure: Text, *, only_ha: bool) -> int:
        numbers = [guests.number for guests in self.profile.members if guests.ha or not only_ha]
        inputs = {"gpu_guests": (numbers or [0], "guests")}
        return self.ledger.record_figure(f"{self.key}.{name}", self._title(figure), "sum(gpu_guests)", "guests", inputs)

    def record_use(self, gpus: int, dedicated: Sequence[int], shape: Shape) -> GpuUse:
        profile = self.profile
        record = self.ledger.record_figure
        if profile.cards:
            formula = "floor(gpus / cards_per_vm)"
            inputs = {"gpus": (gpus, ""), "cards_per_vm": (profile.cards, "")}
        else:
            formula = "gpus * per_gpu"
            inputs = {"gpus": (gpus, ""), "per_gpu": (profile.per_gpu, "guests")}
        title = self._title(Text("VMs that a node can run"))
        per_node = record(f"{self.key}.per_node", title, formula, "guests", inputs)
        nodes: dict[str, Any] = {"nodes": (shape.nodes, "nodes"), "each": per_node}
        title = self._title(Text("VMs that all nodes can run"))
        inputs = {"dedicated_guests": (sum(dedicated), "guests")}
        available = record(f"{self.key}.available", title, "nodes * each + dedicated_guests", "guests", nodes | inputs)
        title = self._title(Text("VMs after the planned failure"))
        inputs = {"failures": (shape.failures, "nodes")}
        surviving = record(f"{self.key}.after_failure", title, "(nodes - failures) * each", "guests", nodes | inputs)
        return GpuUse(
            cards=profile.cards,
            memory_bytes=profile.memory_bytes,
            needs=tuple(dict.fromkeys(guests.need for guests in profile.members)),
            guests=self._record_guests("guests", Text("VMs at the end of the planning period"), only_ha=False),
            ha_guests=self._record_guests("ha_guests", Text("VMs that restart after a failure"), only_ha=True),
            available=available,
            available_after_failure=surviving,
            gpus_per_node=gpus,
            guests_per_node=per_node,
            dedicated_by_node=tuple(dedicated),
        )


def _loads(profile: GpuProfile, use: GpuUse, shape: Shape) -> Iterator[_Load]:
    bytes_each = use.memory_bytes * (use.cards or 1)
    if shape.failures and use.ha_guests:
        today = sum(guests.today for guests in profile.members if guests.ha)
        yield _Load(shape.failures, bytes_each, today, guests=use.ha_guests, room=use.available_after_failure)
    today = sum(guests.today for guests in profile.members)
    yield _Load(failures=0, bytes_each=bytes_each, today=today, guests=use.guests, room=use.available)


def _record_load(plan: CardPlan, uses: Sequence[GpuUse], shape: Shape, ledger: Ledger) -> ResourceRunway:
    loads: list[_Load] = []
    for profile, use in zip(plan.profiles, uses, strict=True):
        loads += _loads(profile, use, shape)
    highest = max(loads, key=lambda load: load.share)

    def record_memory(key: str, title: Text, guests: int) -> int:
        inputs = {"guests": (guests, "guests"), "gpu_memory": (highest.bytes_each, "bytes")}
        return ledger.record_figure(key, title, "guests * gpu_memory", "bytes", inputs)

    title = Text("Graphics memory required, for the most loaded profile")
    needed = record_memory("gpu.needed_bytes", title, highest.guests)
    title = Text("Graphics memory available, for the most loaded profile")
    available = record_memory("gpu.available_bytes", title, highest.room)
    return ResourceRunway(
        resource="gpu",
        failures=highest.failures,
        today=highest.today * highest.bytes_each,
        needed=needed,
        available=available,
        months=None,
        until=None,
    )
