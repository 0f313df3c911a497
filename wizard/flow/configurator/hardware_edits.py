"""Change the hardware from the bill. Each result is a project with ``configuration`` set, and one undo step."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from wizard.engine.assess import evaluation_context
from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.demand.context import Context
from wizard.engine.edits.quantity import is_server_line, mark_owned, set_quantity
from wizard.engine.edits.reductions import apply_reductions, evaluate_with_keys
from wizard.engine.evaluation.evaluate import evaluate
from wizard.flow.offer.positions import change_edit, change_position, replace_offer_lists
from wizard.flow.sizing import Sizer
from wizard.model.answers import validated_copy
from wizard.model.assessment import BillLine, Design
from wizard.model.catalogue import Part
from wizard.model.commercial import SizedEdit
from wizard.model.configuration import NO_HARDWARE, map_components
from wizard.model.node_group import Component
from wizard.model.offer import OfferLine
from wizard.model.project import Project
from wizard.model.selling import NO_EDIT, SPARES_SUFFIX, edited_lines, line_keys, sold_quantity, surplus_quantity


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
    as_edit = change_position(project, line, quantity=quantity)
    if quantity is None or not is_hardware_line(line) or (fixed := _fix_hardware(project, line.key, sizer, on)) is None:
        return QuantityChange(as_edit)
    changed = fixed.with_quantity(int(quantity))
    after = _line_of(changed, line.key)
    if after is None or not 0 < after.quantity <= quantity:
        return QuantityChange(as_edit)
    spares, more = quantity - after.quantity, quantity - fixed.line.quantity
    as_spares = fixed.with_spares(fixed.design, fixed.spares + max(more, Decimal(0)))
    if changed.configuration == fixed.design.configuration:
        return QuantityChange(as_spares, after.quantity, spares)
    result = fixed.with_spares(changed, fixed.spares + spares)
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
    return fixed.with_spares(changed, total - after.quantity)


def mark_line_owned(project: Project, line: OfferLine, sizer: Sizer, on: date) -> Project:
    """Keep the parts of a hardware position in the design, but take them off the bill."""
    if (fixed := _fix_hardware(project, line.key, sizer, on)) is None:
        return project
    configuration = mark_owned(fixed.design.configuration, fixed.line)
    return fixed.with_spares(evaluate_with_keys(configuration, fixed.design, fixed.context), fixed.spares)


def parts_marked_owned(project: Project) -> list[Part]:
    """Return the parts of the fixed hardware that are owned, other than those of the existing systems."""
    delivered, found = (project.existing.configuration or NO_HARDWARE).parts(), dict[str, Part]()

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

    def with_quantity(self, quantity: int) -> Design:
        configuration = set_quantity(self.design.configuration, self.line, quantity, self.context)
        return evaluate_with_keys(configuration, self.design, self.context)

    def with_spares(self, design: Design, spares: Decimal) -> Project:
        """Return the project with a design's hardware and this many spares for the line."""
        project = change_edit(self.project, self.key, spares=spares or None)
        project = _with_renamed_keys(project, _plain_keys(design, self.context))
        return validated_copy(project, configuration=design.configuration)


def _fix_hardware(project: Project, key: str, sizer: Sizer, on: date) -> _FixedHardware | None:
    """Return the chosen hardware with the stored quantities made part of it; None if it has no such line.

    Other lines of which nothing is installed remain edits, so that they can be restored.
    """
    design, context = sizer.size(project, on).chosen, evaluation_context(project, sizer.catalogue, sizer.rulebook, on)
    if design is None:
        return None
    absorbed = [
        (line, edit)
        for line, edit in edited_lines(design.bill, project.offer)
        if line.sources and line.per == "once" and edit.is_counted and edit.quantity is not None
        if line.quantity <= sold_quantity(line, edit) and line.quantity
    ]
    terms = project.offer.model_copy(update={"edits": tuple(edit for _, edit in absorbed)})
    unedited = evaluate(design.unedited or design.configuration, context)
    design = apply_reductions(unedited, context, OfferPrices(terms, context.catalogue.currency))
    for line, edit in absorbed:
        spares = (edit.spares or 0) + surplus_quantity(line, edit)
        project = change_edit(project, edit.key, quantity=None, sized_quantity=None, spares=spares or None)
    if (target := _line_of(design, key)) is None or not target.sources:
        return None
    project = change_edit(project, key, quantity=None, sized_quantity=None)
    edit = next((edit for edit in project.offer.edits if edit.key == key), NO_EDIT)
    return _FixedHardware(project, design, key, target, edit.spares or Decimal(0), context)


def _plain_keys(design: Design, context: Context) -> dict[str, str]:
    """Return for each line of a changed design the key that it has once its configuration is evaluated on its own."""
    bill = evaluate(design.configuration, context).bill
    keys = {
        (line.part, source.path): key
        for key, line in zip(line_keys(bill), bill, strict=True)
        for source in line.sources
    }
    return {
        key: keys[line.part, line.sources[0].path]
        for key, line in zip(line_keys(design.bill), design.bill, strict=True)
        if line.sources
    }


def _with_renamed_keys(project: Project, names: dict[str, str]) -> Project:
    """Return the project with edits that follow their lines; lines that merge add up their spares."""
    names = names | {old + SPARES_SUFFIX: new + SPARES_SUFFIX for old, new in names.items()}
    if all(old == new for old, new in names.items()):
        return project
    edits: dict[str, SizedEdit] = {}
    for edit in project.offer.edits:
        key = names.get(edit.key, edit.key)
        if edit.key not in names and key in names.values():
            continue  # its line is gone, and another one now has its key
        if (first := edits.get(key)) is None:
            edits[key] = validated_copy(edit, key=key)
        elif edit.spares:
            edits[key] = validated_copy(first, spares=(first.spares or 0) + edit.spares)
    return replace_offer_lists(project, edits=tuple(edits.values()))
