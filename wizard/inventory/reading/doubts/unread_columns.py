"""Account for the columns that are not read: each is either asked about or named in the audit."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import pairwise
from typing import Final, Literal

from wizard.inventory.reading.columns.cpu_columns import possible_cpu_fields
from wizard.inventory.reading.columns.detected_columns import MARKED_FIELDS, SIZING_FIELDS, ColumnDetection, parse_count
from wizard.inventory.reading.columns.disk_columns import is_system_disk, sample_sizes
from wizard.inventory.reading.columns.os_columns import unread_windows_columns
from wizard.inventory.reading.guests import MachineRow, describe_totals
from wizard.inventory.reading.merging import ImportAudit
from wizard.model.imported.column_meanings import HEADING_SEPARATOR, IGNORED_COLUMN, Choice, Question
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.values.name_lists import join_first
from wizard.model.values.text import Text
from wizard.tables.columns.byte_sizes import SizeParser, infer_unit, unitless_numbers
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import (
    GUEST_HEADINGS,
    HEADING_KEYWORDS,
    IGNORED_HEADINGS,
    heading_words,
    split_unit,
)
from wizard.tables.columns.numbers import Number

_MAX_OPTIONAL_QUESTIONS: Final = 3
_MAX_HEADINGS_SHOWN: Final = 30
_MAX_USUAL_VCPUS: Final = 256
_MAX_USUAL_COUNT: Final = 1000
_MIN_LARGEST_DISK: Final = 16
"""A column of smaller numbers without a unit counts something else."""
_Likelihood = Literal["likely", "possible"] | None
"""How likely a column is to hold a needed figure; only a likely one stops the import."""
_CHOICE_TEXTS: Final = {
    "vcpus": Text("vCPUs"),
    "sockets": Text("Sockets"),
    "cores_per_socket": Text("Cores per socket"),
    "memory": Text("Memory"),
    "disk": Text("Disk size"),
}
_MAY_BE_RESOURCE: Final = Text("“{heading}” is not read, although it may contain resources of the VMs")


def ask_about_unread_columns(
    columns: ColumnDetection, known_fields: Collection[str], audit: ImportAudit, machines: Sequence[MachineRow] = ()
) -> list[int]:
    """Ask about each unread column that may hold a VM's resources, and return the other columns of numbers.

    ``known_fields`` are the figures that the machines have, possibly from other sheets. With ``machines``, a warning
    states their totals with and without the column.
    """
    known = {*known_fields, *(["disk"] if "provisioned" in known_fields else [])}
    missing = [name for name in SIZING_FIELDS if name not in known and not columns.may_have_field(name)]
    in_question = {choice.answer for question in columns.questions for choice in question.choices}
    free = set(columns.free_columns())
    left_out = []
    optional_count = 0
    for column in unread_number_columns(columns):
        heading = columns.heading(column)
        if heading in in_question:
            continue
        if column in free and _has_several_threads(columns, column):
            audit.add("warning", columns.table.name, _MAY_BE_RESOURCE.filled(heading=heading))
            continue
        if column in free and machines and (name := _unmappable_addition(columns, column)):
            audit.add("warning", columns.table.name, _describe_effect(columns, column, name, machines))
            continue
        question = _build_question(columns, column, missing) if column in free else None
        is_slight = question is not None and not (
            question.is_blocking or question.field == "count" or columns.has_size_unit(column)
        )
        if question is None or (is_slight and optional_count >= _MAX_OPTIONAL_QUESTIONS):
            left_out.append(column)
            continue
        columns.questions.append(question)
        if not question.is_blocking:
            optional_count += 1
            audit.add(
                "warning",
                columns.table.name,
                _describe_effect(columns, column, question.field, machines),
                question=question,
            )
    return left_out


def _describe_effect(columns: ColumnDetection, column: int, name: str, machines: Sequence[MachineRow]) -> Text:
    """Return the warning about an unread column, with the totals if it were read as the field ``name``."""
    heading = columns.heading(column)
    warning = _MAY_BE_RESOURCE.filled(heading=heading or f"#{column + 1}")
    if not machines:
        return warning
    is_added = name == "disk" or bool(heading_words(heading) & HEADING_KEYWORDS["additional"])
    amounts = _parse_amounts(columns, column, name)
    if name == "disk" and columns.columns_for("provisioned") and not columns.columns_for("disk"):
        name = "provisioned"

    def with_column(machine: MachineRow) -> MachineRow:
        amount = amounts.get(machine.row)
        if amount is None:
            return machine
        if name == "vcpus" and not columns.columns_for("vcpus"):  # the column is then one of two factors
            amount *= machine.amounts.get("cores_per_socket") or machine.amounts.get("sockets") or 1
        return machine.with_amount(name, amount + (machine.amounts.get(name) or 0) if is_added else amount)

    return Text(
        "{warning}. Without it: {totals}. With it: {other_totals}",
        warning=warning,
        totals=describe_totals(machines),
        other_totals=describe_totals(list(map(with_column, machines))),
    )


def _parse_amounts(columns: ColumnDetection, column: int, name: str) -> dict[int, Number | None]:
    """Return the figures of an unread column by row number."""
    cells = columns.column_cells(column)
    unit = split_unit(columns.heading(column)).unit or infer_unit(name, columns.sample_numbers(column)) or "GB"
    parse = parse_count if name in ("count", "vcpus") else SizeParser(cells, unit).parse_bytes
    return {row: parse(cell) for (row, _), cell in zip(columns.table.rows, cells, strict=True)}


def _unmappable_addition(columns: ColumnDetection, column: int) -> str | None:
    """Return the figure that a column may add to if no answer could map it: it has no heading, or is “Extra RAM”."""
    heading = columns.heading(column)
    if not heading:
        is_size = columns.has_size_unit(column) or _has_round_numbers(columns, column)
        return "disk" if is_size and _may_hold(columns, column, "disk") else None
    words = heading_words(heading)
    if not words & HEADING_KEYWORDS["additional"] or _is_unrelated(columns, column):
        return None
    return next((name for name in ("vcpus", "memory") if words & HEADING_KEYWORDS[name]), None)


def ask_about_unread_systems(columns: ColumnDetection, machines: Sequence[MachineRow], audit: ImportAudit) -> None:
    """Ask about each unread column that names Windows Server for a VM that is not counted as one."""
    others = {machine.row for machine in machines if not is_windows_server(machine.texts.get("os", ""))}
    for column in unread_windows_columns(columns, others):
        heading = columns.heading(column)
        choices = (
            Choice(heading, Text("Operating system"), "os"),
            Choice(heading, Text("Leave it out"), IGNORED_COLUMN),
        )
        text = Text("does “{heading}” contain the operating system of the VMs?", heading=heading)
        question = Question("os", text, choices, is_blocking=False)
        columns.questions.append(question)
        warning = Text("“{heading}” names Windows Server but is not read, so licences may be missing", heading=heading)
        audit.add("warning", columns.table.name, warning, question=question)


def note_unread_text_columns(columns: ColumnDetection, audit: ImportAudit) -> None:
    """Name the other filled columns that are left out, unless a tool chose them."""
    if columns.has_fixed_layout:
        return
    unread = [
        column
        for column in columns.free_columns()
        if columns.sample_cells(column) and not _has_numbers(columns, column)
    ]
    headings = [columns.heading(column) or f"#{column + 1}" for column in unread]
    for heading in headings:
        if normalise_heading(heading) in GUEST_HEADINGS["count"]:
            audit.add(
                "warning", columns.table.name, Text("“{heading}”: not a number, treated as unknown", heading=heading)
            )
    if headings:
        text = Text("other columns left out: {headings}", headings=join_first(headings, _MAX_HEADINGS_SHOWN))
        audit.add("info", columns.table.name, text)


def note_unread_columns(columns: ColumnDetection, audit: ImportAudit, unread: Sequence[int]) -> None:
    """Name the columns of numbers that are left out, sizes first."""
    ordered = sorted(unread, key=lambda column: not columns.has_size_unit(column))
    if ordered:
        headings = join_first([columns.heading(column) or f"#{column + 1}" for column in ordered])
        audit.add("info", columns.table.name, Text("columns of numbers left out: {headings}", headings=headings))


def unread_size_columns(columns: ColumnDetection) -> list[int]:
    """Return the columns with a unit of size that are not read, although their headings do not rule them out."""
    return [
        column
        for column in columns.free_columns()
        if split_unit(columns.heading(column)).unit
        and columns.sample_cells(column)
        and not _is_unrelated(columns, column)
        and columns.accepts_field("disk", column)
    ]


def unread_number_columns(columns: ColumnDetection) -> list[int]:
    """Return the columns that hold numbers but no field that is imported."""
    unused = (IGNORED_COLUMN, *(("sockets", "cores", "cores_per_socket") if columns.columns_for("vcpus") else ()))
    return [
        column
        for column in range(len(columns.table.header))
        if (column not in columns.assignments or columns.assignments[column].field in unused)
        and _has_numbers(columns, column)
    ]


def _has_numbers(columns: ColumnDetection, column: int) -> bool:
    cells = [cell for cell in columns.sample_cells(column) if cell not in (0, "0")]
    if not any(char.isdigit() for cell in cells for char in str(cell)[:3]):
        return False
    return (
        2 * len(unitless_numbers(cells)) >= len(cells)
        or columns.has_size_unit(column)
        or columns.accepts_field("disk", column)
    )


def _is_unrelated(columns: ColumnDetection, column: int) -> bool:
    heading = columns.heading(column)
    words = heading_words(heading)
    if not (columns.tool_headings or columns.has_fixed_layout) and columns.has_size_unit(column):
        has_system_disk = any(is_system_disk(columns.heading(disk)) for disk in columns.columns_for("disk"))
        words -= HEADING_KEYWORDS["doubtful"] if has_system_disk else {"shares"}
    if not heading or words & HEADING_KEYWORDS["unrelated"]:
        return True
    if columns.has_rate_heading(column) or columns.rate_unit(column) is not None:
        return True
    return not columns.has_size_unit(column) and normalise_heading(heading) in IGNORED_HEADINGS


def _has_several_threads(columns: ColumnDetection, column: int) -> bool:
    """Whether a plain list gives its machines more than one thread per core, which would multiply their vCPUs."""
    words = heading_words(columns.heading(column))
    is_about_threads = words & HEADING_KEYWORDS["threads"] and words & HEADING_KEYWORDS["cores"]
    return bool(is_about_threads) and not columns.tool_headings and max(columns.sample_numbers(column), default=0) > 1


def _build_question(columns: ColumnDetection, column: int, missing: Sequence[str]) -> Question | None:
    """Return the question about an unread column, or None if it cannot hold a figure that is needed."""
    heading = columns.heading(column)
    if "vcpus" not in missing and _may_count_vms(columns, column):
        return _ask_for_content(columns, column, [Choice(heading, Text("Number of VMs"), "count")])
    if _is_unrelated(columns, column) or _repeats_read_sizes(columns, column):
        return None
    named = [name for name in SIZING_FIELDS if heading_words(heading) & HEADING_KEYWORDS[name]]
    fields = [name for name in named or SIZING_FIELDS if _may_hold(columns, column, name)]
    answers: list[str] = [name for name in fields if name in missing]
    if "vcpus" in fields and ("vcpus" in missing or _has_only_sockets(columns)):
        answers = [*possible_cpu_fields(columns, column), *(name for name in answers if name != "vcpus")]
    choices = [Choice(heading, _CHOICE_TEXTS[name], name) for name in answers]
    if choices:
        likelihood = _rate_as_missing_figure(columns, column, is_named=bool(named))
    elif len(named) == 1 and fields and _may_replace_figure(columns, column, named[0]):
        return _ask_for_content(columns, column, [Choice(heading, _CHOICE_TEXTS[named[0]], named[0])])
    else:
        is_disk = "disk" in fields and _may_be_further_disk(columns, column, is_named=bool(named))
        likelihood = "possible" if is_disk else None
    if likelihood is None:
        return None
    if "disk" in fields and "disk" not in missing:
        choices += _disk_choices(columns, heading)
    return _ask_for_content(columns, column, choices, is_blocking=likelihood == "likely")


def _ask_for_content(
    columns: ColumnDetection, column: int, choices: Sequence[Choice], *, is_blocking: bool = False
) -> Question:
    heading = columns.heading(column)
    leave_out = Choice(heading, Text("Leave it out"), IGNORED_COLUMN)
    cells = ", ".join(map(str, columns.sample_cells(column)[:3]))
    text = Text("what does the column “{heading}” ({cells}) contain?", heading=heading, cells=cells)
    name = choices[0].field or "disk"
    return Question(MARKED_FIELDS.get(name, name), text, (*choices, leave_out), is_blocking)


def _has_only_sockets(columns: ColumnDetection) -> bool:
    """Whether the vCPUs are just the sockets, so that a further column may multiply them."""
    has_cores = columns.columns_for("vcpus") or columns.columns_for("cores_per_socket")
    return bool(columns.columns_for("sockets")) and not has_cores


def _may_count_vms(columns: ColumnDetection, column: int) -> bool:
    """Whether a column of a plain list may be the number of VMs in each row."""
    if columns.tool_headings or columns.columns_for("count") or columns.has_size_unit(column):
        return False
    words = heading_words(columns.heading(column))
    others = words - HEADING_KEYWORDS["quantity"]
    if others == words and columns.heading(column) != "#":
        return False
    if (
        words - others <= HEADING_KEYWORDS["counts"]
        and others - HEADING_KEYWORDS["filler"] - HEADING_KEYWORDS["total"] - HEADING_KEYWORDS["in_scope"]
    ):
        return False  # “HD count” names what it counts
    if any(others & HEADING_KEYWORDS[kind] for kind in (*SIZING_FIELDS, "unrelated", "cores", "socket", "threads")):
        return False
    numbers = columns.sample_numbers(column)
    steps = [second - first for first, second in pairwise(numbers)]
    # “No.” and “#” can number the rows. Under “Nodes”, 3 and 4 are counts that happen to rise by one.
    may_number_rows = words - others <= HEADING_KEYWORDS["counts"] | {"n"}
    numbers_the_rows = may_number_rows and 2 * sum(step == 1 for step in steps) > len(steps)
    return (
        not numbers_the_rows
        and 1 < max(numbers, default=0) <= _MAX_USUAL_COUNT
        and columns.accepts_field("count", column)
    )


def _may_replace_figure(columns: ColumnDetection, column: int, name: str) -> bool:
    """Whether a column such as “RAM new” may be the one to plan with instead of the one that is read."""
    if name == "disk" or columns.tool_headings or columns.is_mapped_by_user(name):
        return False
    is_different = any(columns.sample_cells(column) != columns.sample_cells(read) for read in columns.columns_for(name))
    return is_different and not heading_words(columns.heading(column)) & HEADING_KEYWORDS["not"]


def _rate_as_missing_figure(columns: ColumnDetection, column: int, *, is_named: bool) -> _Likelihood:
    if columns.has_size_unit(column):
        return "likely"
    if columns.has_fixed_layout:
        return None
    if is_named or heading_words(columns.heading(column)) & HEADING_KEYWORDS["figure"]:
        return "likely"
    if possible_cpu_fields(columns, column) == ["sockets"] and columns.columns_for("cores_per_socket"):
        return "likely"  # the cores per socket alone give no vCPUs
    return "possible" if _has_round_numbers(columns, column) else None


def _has_round_numbers(columns: ColumnDetection, column: int) -> bool:
    """Whether a column of a plain list has mostly round numbers, as resources do, unlike years and serial numbers."""
    numbers = columns.sample_numbers(column)
    round_count = sum(number <= 2 or number % 4 == 0 or number % 10 == 0 for number in numbers)
    return 3 * round_count > 2 * len(numbers) and not columns.tool_headings


def _may_be_further_disk(columns: ColumnDetection, column: int, *, is_named: bool) -> bool:
    heading = columns.heading(column)
    is_size = is_named or columns.has_size_unit(column) or _has_round_numbers(columns, column)
    if columns.has_fixed_layout or not is_size or "provisioned" in heading_words(heading):
        return False
    return not (columns.is_mapped_by_user("disk") and split_unit(heading).stem in GUEST_HEADINGS["disk"])


def _disk_choices(columns: ColumnDetection, heading: str) -> list[Choice]:
    """Return the answers for a column of disk sizes in a list that already has some."""
    meanings = [
        columns.assignments[column] for column in columns.columns_for("disk") or columns.columns_for("provisioned")
    ]
    disks = [
        meaning.heading if split_unit(meaning.heading).unit == meaning.unit else f"{meaning.heading} {meaning.unit}"
        for meaning in meanings
    ]
    total = Choice(heading, Text("Total disk size"), "disk")
    if not disks:
        return [total]
    return [Choice(HEADING_SEPARATOR.join((*disks, heading)), Text("A further disk"), "disk"), total]


def _may_hold(columns: ColumnDetection, column: int, name: str) -> bool:
    """Whether the values of a column are plausible for a figure."""
    if columns.has_size_unit(column):
        return name != "vcpus"
    largest = max(columns.sample_numbers(column), default=0)
    if name == "vcpus":
        return largest <= _MAX_USUAL_VCPUS and columns.accepts_field(name, column)
    if heading_words(columns.heading(column)) & HEADING_KEYWORDS["counts"]:
        return False
    return name == "memory" or largest > _MIN_LARGEST_DISK


def _repeats_read_sizes(columns: ColumnDetection, column: int) -> bool:
    """Whether a column repeats what is read: under the same heading, in another unit, or as a total or its part."""
    if any(meaning.heading == columns.heading(column) for meaning in columns.assignments.values()):
        return True
    parts = [
        other
        for other in columns.free_columns()
        if columns.has_size_unit(other) and not _is_unrelated(columns, other) and _has_numbers(columns, other)
    ]
    return any(
        _have_equal_sums(columns, read, unread)
        for name in ("disk", "provisioned", "used", "memory")
        if (read := columns.columns_for(name))
        for unread in ([column], parts)
    )


def _have_equal_sums(columns: ColumnDetection, first: Sequence[int], second: Sequence[int]) -> bool:
    """Whether two sets of columns have about the same sum in every row."""
    if not second:
        return False
    pairs = zip(_row_sums(columns, first), _row_sums(columns, second), strict=True)
    return all(is_about_equal(first_sum, second_sum) for first_sum, second_sum in pairs)


def _row_sums(columns: ColumnDetection, group: Sequence[int]) -> list[Number]:
    """Return the bytes that some columns add up to in each of the first rows."""
    sizes_by_column = [sample_sizes(columns, column) for column in group]
    return [sum(sizes) for sizes in zip(*sizes_by_column, strict=True)]


def is_about_equal(size: Number, other: Number) -> bool:
    """Whether two sizes are within 3 %, which allows for rounding and decimal units."""
    return 33 * (max(size, other) - min(size, other)) <= size
