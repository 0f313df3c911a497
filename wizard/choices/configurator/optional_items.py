"""Remove an optional item from the bill: backup, a copy of it, or the UPS. That withdraws the request for it."""

from __future__ import annotations

from datetime import date

from wizard.engine.bill_edits.quantity import is_server_line, with_backup
from wizard.engine.evaluation.backup_requests import without_items
from wizard.engine.pipeline.inputs import change_context
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import AnswerChanges, with_answers
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.pins import BACKUP_PINS
from wizard.model.inputs.project import Project
from wizard.model.parts.ups import UPS_HEADING
from wizard.model.results.design import Design
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.offer import OfferLine
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware

_WITHDRAWN: dict[str, AnswerChanges] = {
    "backup": {
        "backup.wanted": False,
        **{f"preferences.{pin}": None for pin in BACKUP_PINS},
        "backup.own_network": None,
        **dict.fromkeys(f"backup.{copy}" for copy in ("offsite", "s3", "tape", "removable")),
    },
    "offsite": {"backup.offsite": "none"},
    "hosted": {"backup.offsite": "none"},
    "tape": {"backup.tape": None},
    "removable": {"backup.removable": None},
    "ups": {"preferences.ups": None, "preferences.ups_model": None},
}


def optional_item_of(line: OfferLine, design: Design) -> str | None:
    """Return the optional item that would be gone without a position; None if it is any other."""
    sized = dict(zip(line_keys(design.bill), design.bill, strict=True)).get(line.key)
    if sized is None or not line.counted:
        return None
    if sized.group == UPS_HEADING:
        is_only_unit = sum(other.group == UPS_HEADING and other.part == sized.part for other in design.bill) == 1
        return (
            "ups"
            if is_only_unit and sized.part in {place.ups.units.part.id for place in design.locations if place.ups}
            else None
        )
    backup = design.configuration.backup
    paths = {source.path for source in sized.sources}
    if backup is None or not paths or any(path[0] != "backup" for path in paths):
        return None
    by_path = {
        ("backup", "hosted"): "hosted",
        ("backup", "removable"): "removable",
        ("backup", "tape", "device"): "tape",
    }
    if item := next((item for path, item in by_path.items() if path in paths), None):
        return item
    if not is_server_line(sized) or backup.servers.owned:
        return None
    first = next(other for other in design.bill if other.group == sized.group and is_server_line(other))
    return "backup" if first is sized else "offsite"


def without_optional_item(project: Project, line: OfferLine, sizer: Sizer, on: date) -> Project | None:
    """Return the project that no longer asks for a position's item, with all other hardware; None if it is no such."""
    if line.group not in ("backup", UPS_HEADING, "subscriptions") or line.own:
        return None
    design = sizer.size(project, on, depth="design").chosen
    if design is None or (item := optional_item_of(line, design)) is None:
        return None
    hardware = offered_hardware(design)
    if item != "ups" and hardware.backup is not None:
        context = change_context(project, sizer.catalogue, sizer.rulebook, on)
        hardware = with_backup(hardware, without_items(hardware.backup, {item}), context)
    trade_offs = budget_trade_offs_of(design)
    withdrawn = with_answers(project, _WITHDRAWN[item])
    # A second site may need the item whatever the answer says. It stays removed, and the design says what is missed.
    kept = with_kept_hardware(withdrawn, hardware, trade_offs)
    result = sizer.size(kept, on, depth="design").chosen
    if result is not None and offered_hardware(result).backup != hardware.backup:
        return with_kept_hardware(withdrawn, hardware, trade_offs, [BACKUP_PART])
    return kept
