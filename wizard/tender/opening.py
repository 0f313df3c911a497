"""Read a buyer's files: the requirement list and the price schedule, which may be in the same file or in another."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from wizard.model.inputs.tender import RequirementList
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.files.tables import RawTable
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule.form import ScheduleForm
from wizard.tender.schedule.reader import read_schedule


def with_schedule(
    path: Path,
    sheets: list[RawTable],
    listed: RequirementList | None,
    schedule_path: Path | None,
    columns: Mapping[str, str],
) -> tuple[RequirementList | None, ScheduleForm]:
    """Return a file's list and the tender's schedule. A file that has only a schedule gives a list without rows.

    Parameters
    ----------
    path, sheets, listed
        The buyer's file, its sheets, and the list that was read from it.
    schedule_path
        The file of the schedule, if it is another.
    columns
        The corrected columns of the schedule.

    Raises
    ------
    FileFault
        If a file cannot be read.
    """
    if schedule_path is not None and schedule_path != path:
        return listed, read_schedule(schedule_path, file_sheets(schedule_path), columns)
    lists = () if listed is None or listed.is_guessed else [sheet.sheet for sheet in listed.sheets]
    form = read_schedule(path, sheets, columns, lists)
    if listed is None or (listed.is_guessed and listed.sheet in form.sheets):
        if not form.sheets:
            return None, form
        names = tuple(sheet.name for sheet in sheets if sheet.header)
        listed = RequirementList(path.name, "", {}, {}, (), is_fillable=False, unread_sheets=names)
    return replace(listed, unread_sheets=tuple(name for name in listed.unread_sheets if name not in form.sheets)), form


def missing_schedule_fault(path: Path) -> FileFault:
    reason = Text(
        "has no price schedule: it must be a workbook or CSV file with a column of descriptions and empty price cells"
    )
    return FileFault(path.name, [reason])
