"""Change the hardware from the bill. Each result fixes the part that the item belongs to, and is one undo step."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.bill_edits.quantity import is_server_line, mark_owned, set_quantity
from wizard.engine.bill_edits.reductions import apply_reductions, evaluate_with_keys
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.hardware_changes.change import set_value
from wizard.engine.pipeline.inputs import change_context, evaluation_context
from wizard.engine.requirements.context import Context
from wizard.flow.configurator.keeping import changed_parts, with_hardware
from wizard.flow.configurator.optional_items import without_optional_item
from wizard.flow.configurator.part_summary import parts_of_line
from wizard.flow.configurator.pin_scope import PinScope
from wizard.flow.offer.position_edits import change_edit, change_position, replace_offer_lists
from wizard.flow.project.stored_hardware import offered_hardware, relaxed_rules, with_kept_hardware
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import validated_copy
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import LoweredRules
from wizard.model.parts.catalogue import Part
from wizard.model.parts.configuration import NO_HARDWARE, map_components
from wizard.model.parts.node_group import Component
from wizard.model.results.bill import BillLine
from wizard.model.results.design import Design
from wizard.model.results.line_keys import SPARES_SUFFIX, base_key, line_keys, share_key, without_server_number
from wizard.model.sales.offer import OfferLine
from wizard.model.sales.selling_price import (
    NO_EDIT,
    inherited_amounts,
    line_edits,
    overlay_edit,
    sold_quantities,
    surplus_quantity,
)
from wizard.model.values.faults import InputFault


class QuantityChange(NamedTuple):
    """The result of a new quantity, with an alternative if not all parts can be installed."""

    project: Project
    """As many as possible are installed, and the rest are spares."""
    installed: int = 0
    spares: Decimal = Decimal(0)
    """The number that could not be installed."""
    per_server: int | None = None
    """The number installed in each server, if it is the same in several."""
    all_as_spares: Project | None = None
    """The hardware stays, and all additional parts are spares; None if that is no other choice."""


def is_hardware_line(line: OfferLine) -> bool:
    """Return whether a position sells installed parts of the design."""
    return line.goods and line.counted and not (line.own or line.dropped or is_spares_line(line))


def is_spares_line(line: OfferLine) -> bool:
    """Return whether a position sells the spares of a hardware position."""
    return line.key.endswith(SPARES_SUFFIX) and not line.dropped


def change_quantity(
    project: Project, line: OfferLine, quantity: Decimal | None, sizer: Sizer, on: date
) -> QuantityChange:
    """Change the quantity of a position; for hardware, the configuration follows.

    A quantity too small to give each machine one part is stored as an edit, so that the position can be restored.

    Raises
    ------
    InputFault
        If the quantity is invalid, or the project cannot be sized.
    """
    if quantity == 0 and (withdrawn := without_optional_item(project, line, sizer, on)) is not None:
        return QuantityChange(withdrawn)
    as_edit = change_position(project, line, quantity=quantity)
    if quantity is None or not is_hardware_line(line) or (fixed := _fix_hardware(project, line.key, sizer, on)) is None:
        return QuantityChange(as_edit)
    changed = fixed.with_quantity(int(quantity))
    after = _line_of(changed, line.key)
    if after is None or not 0 < after.quantity <= quantity:
        return QuantityChange(as_edit)
    spares = quantity - after.quantity
    more = quantity - fixed.line.quantity
    as_spares = fixed.with_spares(fixed.design, fixed.spares + max(more, Decimal(0)))
    if changed.configuration == fixed.design.configuration or after.quantity == fixed.line.quantity:
        return QuantityChange(as_spares, after.quantity, spares)
    result = fixed.with_spares(fixed.with_nodes_of(changed), fixed.spares + spares)
    return QuantityChange(
        result, after.quantity, spares, _per_server(after), as_spares if spares and more > 0 else None
    )


def install_spares(project: Project, spares: OfferLine, sizer: Sizer, on: date) -> Project | None:
    """Install as many of a position's spares as divide among the machines; None if that is none of them."""
    key = spares.key.removesuffix(SPARES_SUFFIX)
    if (fixed := _fix_hardware(project, key, sizer, on)) is None:
        return None
    total = fixed.line.quantity + fixed.spares
    changed = fixed.with_quantity(int(total))
    after = _line_of(changed, key)
    if after is None or after.quantity <= fixed.line.quantity:
        return None
    return fixed.with_spares(fixed.with_nodes_of(changed), total - after.quantity)


def mark_line_owned(project: Project, line: OfferLine, sizer: Sizer, on: date) -> Project:
    """Keep the parts of a hardware position in the design, but take them off the bill."""
    if (fixed := _fix_hardware(project, line.key, sizer, on)) is None:
        return project
    configuration = mark_owned(fixed.design.configuration, fixed.line)
    return fixed.with_spares(evaluate_with_keys(configuration, fixed.design, fixed.context), fixed.spares)


def parts_marked_owned(project: Project) -> list[Part]:
    """Return the parts of the fixed hardware that are owned, other than those of the existing systems."""
    delivered = (project.existing.configuration or NO_HARDWARE).parts()
    found = dict[str, Part]()

    def collect(component: Component[Part]) -> Component[Part]:
        if component.owned and component.part.id and component.part.id not in delivered:
            found[component.part.id] = component.part
        return component

    map_components(project.configuration or NO_HARDWARE, collect)
    return list(found.values())


def buy_part_again(project: Project, part: str) -> Project:
    """Put a part that was marked as owned back on the bill."""
    configuration = map_components(
        project.configuration or NO_HARDWARE,
        lambda component: component.changed(owned=False) if component.part.id == part else component,
    )
    return validated_copy(project, configuration=configuration)


def _line_of(design: Design, key: str) -> BillLine | None:
    return dict(zip(line_keys(design.bill), design.bill, strict=True)).get(key)


def _per_server(line: BillLine) -> int | None:
    counts = {source.count for source in line.sources}
    is_in_servers = all({"groups", "servers"} & set(source.path) for source in line.sources)
    return (
        counts.pop()
        if is_in_servers and len(counts) == 1 and line.quantity not in counts and not is_server_line(line)
        else None
    )


@dataclass(frozen=True, slots=True)
class _FixedHardware:
    """The offered hardware as a starting point for changing one line."""

    project: Project
    """Without the quantity edits that ``design`` includes."""
    design: Design
    key: str
    line: BillLine
    spares: Decimal
    context: Context
    relaxed: LoweredRules
    absorbed: list[DesignPart]
    """The parts that the earlier quantity edits had changed."""

    def with_nodes_of(self, changed: Design) -> Design:
        """Return the design with another number of nodes as the plus button builds it, where that is possible."""
        hardware = self.design.configuration
        for index, (old, new) in enumerate(zip(hardware.clusters, changed.configuration.clusters, strict=True)):
            builds = {group.changed(count=1, site=None) for group in old.groups if not group.owned}
            if old.nodes != new.nodes:
                if len(builds) > 1:  # plus would not know which of them is meant
                    return changed
                try:
                    hardware = set_value(
                        hardware, index, "nodes_per_site", new.nodes // old.rooms, self.context
                    ).configuration
                except InputFault:  # the evaluation names what is wrong with that number
                    return changed
        if hardware is self.design.configuration:
            return changed
        return evaluate_with_keys(hardware, self.design, self.context)

    def with_quantity(self, quantity: int) -> Design:
        configuration = set_quantity(self.design.configuration, self.line, quantity, self.context)
        return evaluate_with_keys(configuration, self.design, self.context)

    def with_spares(self, design: Design, spares: Decimal) -> Project:
        """Return the project with a design's hardware and this many spares for the line."""
        project = change_edit(self.project, self.key, spares=spares or None)
        project = _with_renamed_keys(project, _plain_keys(design, self.context))
        hardware = design.configuration
        before = self.design.configuration
        parts = [*self.absorbed, *(() if hardware == before else parts_of_line(self.line, before))]
        return with_hardware(project, before, hardware, PinScope.of(self.design), self.relaxed, parts)


def with_fixed_quantities(project: Project, sizer: Sizer, on: date) -> Project:
    """Return the project with its chosen hardware stored, and the bill's quantities made part of that hardware."""
    design = sizer.size(project, on).chosen
    context = evaluation_context(project, sizer.catalogue, sizer.rulebook, on)
    assert design is not None
    project, absorbed = _absorb_quantities(project, design, context)
    project = _with_renamed_keys(project, _plain_keys(absorbed, context))
    parts = changed_parts(offered_hardware(design), absorbed.configuration)
    return with_kept_hardware(project, absorbed.configuration, relaxed_rules(design), parts)


def _fix_hardware(project: Project, key: str, sizer: Sizer, on: date) -> _FixedHardware | None:
    """Return the chosen hardware with the stored quantities made part of it; None if it has no such line."""
    if (offered := sizer.size(project, on).chosen) is None:
        return None
    context = change_context(project, sizer.catalogue, sizer.rulebook, on)
    project, design = _absorb_quantities(project, offered, context)
    if (target := _line_of(design, key)) is None or not target.sources:
        return None
    project = change_edit(project, key, quantity=None, sized_quantity=None)
    edit = next((edit for edit in project.offer.edits if edit.key == key), NO_EDIT)
    absorbed = changed_parts(offered_hardware(offered), design.configuration)
    relaxed = relaxed_rules(offered)
    return _FixedHardware(project, design, key, target, edit.spares or Decimal(0), context, relaxed, absorbed)


def _absorb_quantities(project: Project, design: Design, context: Context) -> tuple[Project, Design]:
    """Return the project without its quantity edits, and the design that has these quantities.

    Lines of which nothing is installed remain edits, so that they can be restored.
    """
    edits = line_edits(design.bill, project.offer)
    stored = {edit.key: edit for edit in project.offer.edits}
    absorbed = {
        name: stored[name]
        for name, line, sold in sold_quantities(design.bill, project.offer)
        if line.sources and line.per == "once" and 0 < line.quantity <= sold
        if name in stored and stored[name].is_counted and stored[name].quantity is not None
    }
    lines = dict(zip(line_keys(design.bill), design.bill, strict=True))
    for name in inherited_amounts(design.bill, project.offer):
        for total in dict.fromkeys((base_key(name), without_server_number(name))):
            project = change_edit(project, total, quantity=None, sized_quantity=None, spares=None)
        project = change_edit(project, name, quantity=edits[name].quantity, spares=edits[name].spares)
    for name, line in lines.items():
        is_in_total = base_key(name) in absorbed or without_server_number(name) in absorbed
        if name in absorbed or (is_in_total and stored.get(name, NO_EDIT).quantity is None):
            spares = (edits[name].spares or 0) + surplus_quantity(line, edits[name])
            project = change_edit(project, name, quantity=None, sized_quantity=None, spares=spares or None)
    terms = project.offer.model_copy(update={"edits": tuple(absorbed.values())})
    unedited = evaluate(design.unedited or design.configuration, context)
    return project, apply_reductions(unedited, context, OfferPrices(terms, context.catalogue.currency))


def _plain_keys(design: Design, context: Context) -> dict[str, list[str]]:
    """Return for each key that edits a line of a changed design the keys once its hardware is evaluated on its own.

    A base key has several if the shares of its line no longer have the same purpose.
    """
    bill = evaluate(design.configuration, context).bill
    plain = {
        (line.part, source.path, line.location): key
        for key, line in zip(line_keys(bill), bill, strict=True)
        for source in line.sources
    }
    names: dict[str, list[str]] = {}
    for old, line in zip(line_keys(design.bill), design.bill, strict=True):
        for source in line.sources[:1]:
            new = plain.get((line.part, source.path, line.location)) or plain[line.part, source.path, None]
            location = line.location if (line.part, source.path, line.location) in plain else None
            pairs = {base_key(old): base_key(new), old: new}
            if line.location is not None:
                pairs[share_key(old, line.location)] = share_key(new, location)
            for before, after in pairs.items():
                names[before] = list(dict.fromkeys((*names.get(before, ()), after)))
    return names


def _with_renamed_keys(project: Project, names: dict[str, list[str]]) -> Project:
    """Return the project with edits that follow their lines; lines that merge add up their spares."""
    names = names | {old + SPARES_SUFFIX: [key + SPARES_SUFFIX for key in new] for old, new in names.items()}
    if all([old] == new for old, new in names.items()):
        return project
    edits = dict[str, SizedEdit]()
    taken = {key for new in names.values() for key in new}
    for edit in project.offer.edits:
        # An edit is dropped if its line is gone and another one now has its key.
        for key in names.get(edit.key, [] if edit.key in taken else [edit.key]):
            if (first := edits.get(key)) is None:
                edits[key] = validated_copy(edit, key=key)
                continue
            spares = {"spares": (first.spares or 0) + edit.spares} if edit.spares else {}
            if key == base_key(edit.key) != edit.key:  # only one location is left, and its own terms prevail
                first = overlay_edit(first, edit, key=key, spares=first.spares)
            edits[key] = validated_copy(first, **spares)
    return replace_offer_lists(project, edits=tuple(edits.values()))
