"""Check the columns of a price schedule that the ``tender`` command was given."""

from __future__ import annotations

from collections.abc import Mapping

from wizard.model.inputs.tender import SHEET_SEPARATOR
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tender.opening import missing_schedule_fault
from wizard.tender.reading.schedule_columns import find_heading
from wizard.tender.schedule.form import ScheduleForm


def check_schedule_columns(form: ScheduleForm, named: Mapping[str, str], *, is_required: bool) -> None:
    """Check the headings of ``--map``, and that a file which must have a schedule has one.

    Raises
    ------
    FileFault
        If a heading or the schedule is missing.
    """
    for key, heading in named.items():
        sheet = key.rpartition(SHEET_SEPARATOR)[0]
        headings = [column.heading for table in form.tables if sheet in ("", table.name) for column in table.columns]
        if heading and find_heading(headings, heading) is None:
            reason = Text("has no column “{heading}” for --map {field}", heading=heading, field=key)
            raise FileFault(form.path.name, [reason])
    if not is_required or form.sheets:
        return
    if not form.tables:
        raise missing_schedule_fault(form.path)
    reason = Text(
        "has no price schedule with known headings and empty price cells: name its columns with --map, "
        "such as --map description=HEADING --map quantity=HEADING --map unit_price=HEADING"
    )
    raise FileFault(form.path.name, [reason])
