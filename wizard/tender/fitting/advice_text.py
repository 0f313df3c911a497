"""The wording of fixes and missed requirements, shared by the window and the command."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from textwrap import shorten
from typing import cast

from wizard.model.inputs.pins import NODE_PINS
from wizard.model.inputs.standard import STANDARD_LABELS, DesignStandard
from wizard.model.inputs.tender import Answer
from wizard.model.labels.names import TOPOLOGY_LABELS, join_texts, join_with_and, name_requirements, short_part_name
from wizard.model.labels.pin_table import PINS, describe_pin
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import Text
from wizard.tender.fitting.candidates import UPS_RUNTIME_RULE
from wizard.tender.fitting.fit_design import DesignFix, MissedRequirement, TopologyChange

_MAX_QUOTED_ROWS = 2
"""Number of unmet rows that a proposal quotes with the bid's figures. It only names the others."""
_MAX_QUOTE_LENGTH = 90
_PHRASES: Mapping[str, Text] = {
    "subscription_years": Text("subscription for {value:year|years}"),
    "node_failures": Text("{value:node failure|node failures} tolerated"),
    "daily": Text("{value:daily backup|daily backups}"),
    "weekly": Text("{value:weekly backup|weekly backups}"),
    "monthly": Text("{value:monthly backup|monthly backups}"),
    "wanted": Text("backup server"),
    "min_capacity": Text("at least {value:sold} of backup capacity"),
    "encrypted": Text("encrypted backups"),
    "tape": Text("tape backups"),
    "offsite": Text("off-site backup copy"),
    "new_switches": Text("new switches"),
    "ups": Text("UPS"),
    "tape_library": Text("a tape library"),
    "in_offer": Text("Microsoft licences"),
    "windows_moves": Text("new Windows Server licences for all VMs that need them"),
    "sql_moves": Text("new SQL Server licences for all VMs that need them"),
    "windows": Text("Windows Server licensed per host"),
}
_ITEM_NAMES = frozenset(
    (
        "new_switches",
        "ups",
        "rules",
        "offsite",
        "tape",
        "tape_library",
        "in_offer",
        "windows_moves",
        "sql_moves",
        "windows",
    )
)
"""The answers that add something to the bid, and replace nothing."""
_IMPLIED: Mapping[str, str] = {"ups": "rules", "tape": "tape_library", "in_offer": "windows_moves"}
"""The answers that the phrase of another already names."""
_RELEASED: Mapping[str, Text] = {
    "platform": Text("any server model"),
    "vendor": Text("any server manufacturer"),
    "cpu": Text("any processor"),
    "cpu_vendor": Text("any processor manufacturer"),
    "drive": Text("any drive model"),
    "drive_kind": Text("any drive type"),
    "drives_per_node": Text("any number of drives"),
}


def _describe_change(name: str, value: object, parts: Mapping[str, Part]) -> Text:
    if value is None:
        return _RELEASED[name]
    if name in PINS:
        return describe_pin(name, value, parts)
    if name in _PHRASES:
        return _PHRASES[name].filled(value=value)
    if name == "rules":
        return Text("a UPS for at least {n:minute|minutes}", n=cast("Mapping[str, int]", value)[UPS_RUNTIME_RULE])
    if name == "standard":
        return Text("design standard “{name}”", name=STANDARD_LABELS[cast("DesignStandard", value)])
    if name == "subscription":
        return Text("{level} subscription", level=str(value).capitalize())
    if name == "backup_subscription":
        return Text("{level} subscription for the backup servers", level=str(value).capitalize())
    return Text("{name:part}", name=short_part_name(parts[str(value)]))


def _describe_topology_change(change: TopologyChange) -> Text:
    text = Text("The topology changes from “{before}” to “{after}”.")
    if change.site is not None:
        text = Text("At {site}, the topology changes from “{before}” to “{after}”.", site=change.site)
    return text.filled(before=TOPOLOGY_LABELS[change.before], after=TOPOLOGY_LABELS[change.after])


def _describe_effects(fix: DesignFix) -> Iterator[Text]:
    yield from map(_describe_topology_change, fix.topology_changes)
    if fix.topology is not None:
        if not fix.topology_changes:
            yield Text("Topology: {name}.", name=TOPOLOGY_LABELS[fix.topology])
        if fix.switches is None:
            yield Text("No switches are included.")
        else:
            yield Text("Switches: {switches}.", switches=fix.switches)
    if fix.adds_witness:
        yield Text("A small extra server is included as a witness for the quorum.")
    if fix.lowered:
        yield Text("This lowers: {facts}.", facts=join_texts(fix.lowered, "; "))


def _with_cause(change: Text, rows: Sequence[str]) -> Text:
    return Text("{item} for {rows}", item=change, rows=name_requirements(rows)) if rows else change


def _name_every_row(names: Sequence[str]) -> Text:
    if len(names) == 1:
        return name_requirements(names)
    return Text("requirements {names}", names=join_with_and([Text("{name}", name=name) for name in names]))


def _describe_open_rows(fix: DesignFix) -> Iterator[Text]:
    """Yield the rows that a proposal does not meet, and those for which it waits for the bidder's decision."""
    if fix.unmet:
        names = [answer.requirement.name for answer in fix.unmet]
        yield Text("Still not met, so a yes would block the bid: {rows}.", rows=_name_every_row(names))
    for answer in fix.unmet[:_MAX_QUOTED_ROWS]:
        if answer.hint is not None:
            yield Text(
                "Requirement {name} says “{words}”, but the proposal has “{figures}”.",
                name=answer.requirement.name,
                words=shorten(answer.requirement.full_text, _MAX_QUOTE_LENGTH, placeholder=" …").rstrip("."),
                figures=answer.hint,
            )
    if fix.undecided:
        yield Text(
            "Nothing is added for {rows} until you confirm that the buyer asks for an item there.",
            rows=_name_every_row(fix.undecided),
        )


def describe_question(answer: Answer, *, with_figures: bool = True) -> Text:
    """Return the question whether a requirement is per server or in total, with the design's figures."""
    question = Text("Does requirement {name} apply per server or in total?", name=answer.requirement.name)
    if answer.hint is None or not with_figures:
        return question
    return Text("{question} The design provides: {hint}.", question=question, hint=answer.hint)


def describe_fix(fix: DesignFix, parts: Mapping[str, Part], *, with_price: bool = True) -> Text:
    """Return a fix's changes with its price. A proposal also names the row behind each item, and the unmet rows."""
    by_name = {path.rpartition(".")[2]: value for path, value in fix.scenario.changes.items()}
    causes = {path.rpartition(".")[2]: rows for path, rows in fix.causes.items()}
    services = fix.added_services if by_name.pop("positions", None) else {}
    adds_only_items = by_name.keys() <= _ITEM_NAMES
    for implied, by in _IMPLIED.items():
        if by in by_name:
            by_name.pop(implied, None)
    names = (*(pin for pin in NODE_PINS if pin in by_name), *(name for name in by_name if name not in NODE_PINS))
    ordered = sorted(names, key=lambda name: by_name[name] is None)
    described = {name: _describe_change(name, by_name[name], parts) for name in ordered} | dict(services)
    # One of the bidder's items can cover several services.
    rows_of: dict[Text, list[str]] = {}
    for name, change in described.items():
        rows = rows_of.setdefault(change, [])
        rows += [row for row in causes.get(name, ()) if row not in rows]
    changes = join_texts(_with_cause(change, rows) for change, rows in rows_of.items())
    text = Text("{changes}. Total: {amount:money} {currency} net.")
    amount = fix.total_net
    if fix.difference_net is not None:
        text = Text("{changes}. Extra cost: {amount:money} {currency} net.")
        amount = abs(fix.difference_net)
        if fix.difference_net < 0:
            text = Text("{changes}. Saving: {amount:money} {currency} net.")
    if not with_price:
        text = Text("Add: {changes}.") if adds_only_items else Text("Change to {changes}.")
    text = text.filled(changes=changes, amount=amount, currency=fix.currency)
    text = join_texts((text, *_describe_effects(fix)), " ")
    # On a line of their own, these rows are not overlooked behind the hardware.
    if open_rows := list(_describe_open_rows(fix)):
        return join_texts((text, join_texts(open_rows, " ")), "\n")
    return text


def describe_miss(missed: MissedRequirement, parts: Mapping[str, Part]) -> Text:
    """Return that a requirement is not met, with the design's figures and the fix."""
    name = missed.answer.requirement.name
    hint = missed.answer.hint
    verdict = Text("Requirement {name} is not met.", name=name)
    if hint is not None:
        verdict = Text("Requirement {name} is not met ({figures}).", name=name, figures=hint)
    if missed.fix is None and missed.answer.lacking:
        return Text("{verdict} No fix is proposed. Add an item of your own, and name it for this row.", verdict=verdict)
    if missed.fix is None:
        return Text("{verdict} No fix is proposed.", verdict=verdict)
    return Text("{verdict} Fix: {fix}", verdict=verdict, fix=describe_fix(missed.fix, parts))
