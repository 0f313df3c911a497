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
    if (installed := installed_cards(cluster, context)) is None:
        return None, None
    hardware = cluster.hardware
    card = installed.card
    plan = installed.plan
    in_groups = [group.count * cards.count for group in hardware.groups for cards in group.gpus]
    counts = {"equal_cards": (sum(in_groups), ""), "dedicated_cards": (sum(installed.dedicated), "")}
    cards = ledger.record_figure("gpu.cards", Text("Graphics cards"), "equal_cards + dedicated_cards", "", counts)
    inputs: FormulaInputs = {"cards": cards, "card_watts": (card.maximum_watts, "watts")}
    title = Text("Power draw of the graphics cards, maximum")
    watts = ledger.record_figure("gpu.maximum_watts", title, "ceil(cards * card_watts)", "watts", inputs)
    cards_needed = _record_cards_needed(plan, cluster.shape, ledger) if plan else 0
    uses = tuple(_record_uses(installed, plan, cluster.shape, ledger)) if plan else ()
    runway = _record_load(plan, uses, cluster.shape, ledger) if plan else None
    needed, available = (runway.needed, runway.available) if runway else (0, 0)
    figures = GpuFigures(
        card.id,
        card.full_name,
        cards,
        installed.per_node,
        cards_needed,
        installed.dedicated,
        watts,
        uses,
        needed,
        available,
    )
    return figures, runway


def planned_quotas(installed: InstalledCards, shape: Shape, context: Context) -> tuple[GpuQuota, ...]:
    """Return the quotas that some cards give the guests at the end of the planning period."""
    uses = _record_uses(installed, installed.plan, shape, Ledger(context.rules)) if installed.plan else ()
    return tuple(quota for use in uses for quota in quotas_of(use, use.ha_guests, use.guests - use.ha_guests))


def _allot_gpus(installed: InstalledCards, plan: CardPlan) -> list[int]:
    """Return each profile's part of a node's GPUs. Those left over go to the one that needs most."""
    left = installed.per_node * plan.card.chips
    allotted = []
    for needed in plan.gpus:
        allotted.append(min(left, needed))
        left -= allotted[-1]
    for_dedicated = max(needed - there for needed, there in zip(plan.dedicated, installed.dedicated, strict=True))
    allotted[plan.gpus.index(max(plan.gpus))] += max(0, left - max(0, for_dedicated))
    return allotted


def _record_uses(installed: InstalledCards, plan: CardPlan, shape: Shape, ledger: Ledger) -> Iterator[GpuUse]:
    allotted = _allot_gpus(installed, plan)
    free = [installed.per_node - ceil_div(sum(allotted), plan.card.chips) + cards for cards in installed.dedicated]
    for number, (profile, gpus, guests) in enumerate(
        zip(plan.profiles, allotted, plan.dedicated_guests, strict=True), 1
    ):
        own = [min(wanted, cards // (profile.cards or 1)) for wanted, cards in zip(guests, free, strict=True)]
        free = [cards - served * profile.cards for cards, served in zip(free, own, strict=True)]
        yield _UseRecorder(f"gpu.{number}", profile, ledger).record_use(gpus, own, shape)


def _record_cards_needed(plan: CardPlan, shape: Shape, ledger: Ledger) -> int:
    needed = [
        _UseRecorder(f"gpu.{n}", profile, ledger).record_need(shape) for n, profile in enumerate(plan.profiles, 1)
    ]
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
        numbers = [guests.number for guests in self.profile.members if guests.ha or not only_ha] or [0]
        inputs = {"gpu_guests": (numbers, "guests")}
        return self.ledger.record_figure(f"{self.key}.{name}", self._title(figure), "sum(gpu_guests)", "guests", inputs)

    def record_use(self, gpus: int, dedicated: Sequence[int], shape: Shape) -> GpuUse:
        profile = self.profile
        record = self.ledger.record_figure
        formula = "gpus * per_gpu"
        each = {"per_gpu": (profile.per_gpu, "guests")}
        if profile.cards:
            formula = "floor(gpus / cards_per_vm)"
            each = {"cards_per_vm": (profile.cards, "")}
        title = self._title(Text("VMs that a node can run"))
        per_node = record(f"{self.key}.per_node", title, formula, "guests", {"gpus": (gpus, ""), **each})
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
    each = use.memory_bytes * (use.cards or 1)
    if shape.failures and use.ha_guests:
        today = sum(guests.today for guests in profile.members if guests.ha)
        yield _Load(shape.failures, each, today, use.ha_guests, use.available_after_failure)
    yield _Load(0, each, sum(guests.today for guests in profile.members), use.guests, use.available)


def _record_load(plan: CardPlan, uses: Sequence[GpuUse], shape: Shape, ledger: Ledger) -> ResourceRunway:
    loads = (load for profile, use in zip(plan.profiles, uses, strict=True) for load in _loads(profile, use, shape))
    load = max(loads, key=lambda load: load.share)
    needed, available = (
        ledger.record_figure(
            key,
            title,
            "guests * gpu_memory",
            "bytes",
            {"guests": (n, "guests"), "gpu_memory": (load.bytes_each, "bytes")},
        )
        for key, title, n in (
            ("gpu.needed_bytes", Text("Graphics memory required, for the most loaded profile"), load.guests),
            ("gpu.available_bytes", Text("Graphics memory available, for the most loaded profile"), load.room),
        )
    )
    return ResourceRunway("gpu", load.failures, load.today * load.bytes_each, needed, available, None, None)
