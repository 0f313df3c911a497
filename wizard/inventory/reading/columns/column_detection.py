"""Detect the fields of a machine list's columns from user overrides, headings and cell content.

An uncertain mapping becomes a multiple-choice question. The strongest evidence wins, not the first column.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from wizard.inventory.reading.columns.cpu_columns import choose_cpu_column, interpret_cpu_columns
from wizard.inventory.reading.columns.descriptions import assign_description_columns
from wizard.inventory.reading.columns.detected_columns import (
    FIELD_LABELS,
    LOAD_FIELDS,
    RECLAIMED_FIELDS,
    SAMPLE_ROWS,
    SIZE_FIELDS,
    SIZING_FIELDS,
    ColumnDetection,
    HeadingVocabulary,
    all_distinct,
    is_power_state,
)
from wizard.inventory.reading.columns.disk_columns import (
    assign_disks_beside_system_disk,
    assign_extra_disks,
    detect_disk_lists,
    states_sizes,
)
from wizard.inventory.reading.columns.load_columns import assign_load_columns
from wizard.inventory.reading.columns.os_columns import assign_os_by_content
from wizard.inventory.reading.columns.overrides import apply_overrides
from wizard.inventory.reading.columns.traffic_columns import assign_traffic_columns, assign_traffic_units
from wizard.model.imported.column_meanings import (
    HEADING_SEPARATOR,
    IGNORED_COLUMN,
    REASON_CELLS,
    REASON_HEADING,
    Choice,
    ColumnCertainty,
    Question,
)
from wizard.model.values.text import Text
from wizard.tables.columns.byte_sizes import SizeParser, has_unit, infer_unit
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import (
    BARE_VERSION_HEADINGS,
    GUEST_HEADINGS,
    HEADING_KEYWORDS,
    IGNORED_HEADINGS,
    OS_VERSION_HEADINGS,
    heading_variants,
    heading_words,
    match_headings,
    split_unit,
)
from wizard.tables.columns.rows import has_letter_header, is_total_label
from wizard.tables.files.tables import Cell, RawTable

_TOOL_FALLBACK_HEADINGS: Final = {
    name: headings
    for name, headings in GUEST_HEADINGS.items()
    if name not in ("count", "ha", "identity", "iops", "memory_used")
}
"""The headings of plain lists that mean the same in the export of any tool."""
_USED_OF_TOTAL: Final = re.compile(
    r"(?:used|belegt|genutzt) ?(?:/|of|von) ?(?:total|size|allocated|provisioned|gesamt|größe)", re.IGNORECASE
)
"""As in “Disk (used/total GB)”, whose cells have the size too."""


def detect_columns(
    table: RawTable, overrides: Mapping[str, str], vocabularies: Sequence[HeadingVocabulary] = (GUEST_HEADINGS,)
) -> ColumnDetection:
    """Detect the fields of a list's columns, by default for a list of machines.

    Parameters
    ----------
    table
        The list, starting at its header row.
    overrides
        The user's mapping from field to heading. A heading may be followed by a unit, and several may be joined by
        :data:`HEADING_SEPARATOR`. A column mapped to the empty field name is ignored.
    vocabularies
        Known headings by field, most reliable first; later vocabularies apply to the remaining columns.
    """
    columns = ColumnDetection(table)
    apply_overrides(columns, overrides)
    if GUEST_HEADINGS in vocabularies:
        assign_load_columns(columns)
        assign_traffic_columns(columns)
    for vocabulary in vocabularies:
        assign_by_heading(columns, vocabulary)
    if GUEST_HEADINGS in vocabularies:
        _assign_by_content(columns)
    assign_extra_disks(columns)
    if GUEST_HEADINGS in vocabularies:
        assign_disks_beside_system_disk(columns)
    _assign_by_keyword(columns)
    _use_assigned_memory(columns)
    _assign_name_column(columns)
    _replace_shared_names(columns)
    _interpret_values(columns, overrides)
    assign_description_columns(columns)
    return columns


def complete_tool_columns(columns: ColumnDetection, overrides: Mapping[str, str]) -> None:
    """Detect the fields that a tool's own headings leave open, as in a plain list."""
    assign_load_columns(columns, ("iops",) if columns.has_fixed_layout else LOAD_FIELDS)
    assign_traffic_columns(columns)
    # Beside the provisioned space, a column such as “Disk” may count the disks.
    has_storage = columns.columns_for("provisioned") and not any(
        columns.has_size_unit(column)
        for column in columns.free_columns()
        if has_keyword(columns.heading(column), "disk")
    )
    assign_by_heading(
        columns, {name: words for name, words in _TOOL_FALLBACK_HEADINGS.items() if name != "disk" or not has_storage}
    )
    assign_extra_disks(columns)
    if not columns.has_fixed_layout:
        _assign_by_keyword(columns)
    _interpret_values(columns, overrides)
    assign_description_columns(columns)


def _interpret_values(columns: ColumnDetection, overrides: Mapping[str, str]) -> None:
    interpret_cpu_columns(columns)
    _assign_os_version(columns)
    assign_os_by_content(columns)
    detect_disk_lists(columns, overrides.get("commas"))
    assign_units(columns)


def has_known_heading(headings: Sequence[str], vocabulary: HeadingVocabulary) -> bool:
    """Whether any of the headings is recognised."""
    return any(match_headings(headings, vocabulary)) or any(
        has_keyword(text, name) for text in headings for name in HEADING_KEYWORDS
    )


def assign_by_heading(columns: ColumnDetection, vocabulary: HeadingVocabulary) -> None:
    """Assign the fields that have no column yet to the free columns with a known heading."""
    taken = {meaning.field for meaning in columns.assignments.values()}
    vocabulary = {name: known_headings for name, known_headings in vocabulary.items() if name not in taken}
    free = set(columns.free_columns())
    headings = [text if column in free else "" for column, text in enumerate(columns.table.header)]
    for column, meaning in enumerate(match_headings(headings, vocabulary, columns.accepts_field)):
        if meaning is not None:
            columns.assign(column, meaning.field, REASON_HEADING, ColumnCertainty.CERTAIN, meaning.unit)
    for column, meaning in enumerate(match_headings(headings, vocabulary)):
        if meaning is None or columns.columns_for(meaning.field) or column in columns.assignments:
            continue
        if meaning.field in (*SIZING_FIELDS, "count") and columns.accepts_named_field(meaning.field, column):
            columns.assign(column, meaning.field, REASON_HEADING, ColumnCertainty.CERTAIN, meaning.unit)
        elif meaning.field == "power" and _has_power_states(columns, column):
            columns.assign(column, "power", REASON_HEADING, ColumnCertainty.CERTAIN)
        elif meaning.field in SIZING_FIELDS and columns.sample_cells(column):
            columns.assign(
                column,
                "",
                Text("its cells contain no {what}", what=FIELD_LABELS[meaning.field]),
                ColumnCertainty.LIKELY,
            )


def _has_power_states(columns: ColumnDetection, column: int) -> bool:
    """Whether a column of mostly unknown words is the power state, unlike a “Status” of “Test” or “Planned”."""
    words = [cell for cell in columns.sample_cells(column) if str(cell)[:1].isalpha()]
    if heading_words(columns.heading(column)) & HEADING_KEYWORDS["power"]:
        return bool(words)
    return any(map(is_power_state, words))


def _assign_by_content(columns: ColumnDetection) -> None:
    """Assign the columns of a headerless table by content. Identifying the vCPUs determines the rest."""
    if not has_letter_header(columns.table):
        return
    free = [
        column
        for column in range(len(columns.table.header))
        if column not in columns.assignments and columns.sample_cells(column)
    ]
    with_units = [column for column in free if any(map(has_unit, columns.sample_cells(column)))]
    integral = [column for column in free if column not in with_units and columns.accepts_field("vcpus", column)]
    if integral and not columns.columns_for("vcpus"):
        if len(integral) > 1 or not (with_units or columns.columns_for("memory")):
            _add_column_question(columns, "vcpus", integral)
            return
        columns.assign(integral[0], "vcpus", REASON_CELLS, ColumnCertainty.LIKELY)
    rest = [column for column in free if column not in columns.assignments and columns.accepts_field("disk", column)]
    unassigned = [name for name in ("memory", "disk") if not columns.columns_for(name)]
    if len(rest) == len(unassigned) == 2 and (smaller := _smaller_column(columns, *rest)) is not None:
        rest.sort(key=lambda column: column != smaller)
        for column, name in zip(rest, unassigned, strict=True):
            columns.assign(column, name, REASON_CELLS, ColumnCertainty.LIKELY)
    elif rest:
        for name in unassigned:
            _add_column_question(columns, name, rest)


def _smaller_column(columns: ColumnDetection, first: int, second: int) -> int | None:
    """Return the column with the smaller size in every row, if any: memory never exceeds disk size."""
    first_parser = SizeParser(columns.sample_cells(first), "GB")
    second_parser = SizeParser(columns.sample_cells(second), "GB")
    smaller_columns = set()
    for _, cells in columns.table.rows[:SAMPLE_ROWS]:
        if max(first, second) >= len(cells):
            continue
        first_size = first_parser.parse_bytes(cells[first])
        if first_size is None:
            continue
        second_size = second_parser.parse_bytes(cells[second])
        if second_size is not None and first_size != second_size:
            smaller_columns.add(first if first_size < second_size else second)
    return smaller_columns.pop() if len(smaller_columns) == 1 else None


def _assign_os_version(columns: ColumnDetection) -> None:
    """Add the columns that continue the operating system, such as “Version” after “OS”."""
    for column in columns.free_columns():
        heading = normalise_heading(columns.heading(column))
        if heading in OS_VERSION_HEADINGS or (
            heading in BARE_VERSION_HEADINGS and column - 1 in columns.columns_for("os")
        ):
            columns.assign(column, "os", REASON_HEADING, ColumnCertainty.CERTAIN)


def _use_assigned_memory(columns: ColumnDetection) -> None:
    """Read the memory assigned to running VMs as their size if the list has no other figure."""
    if columns.may_have_field("memory"):
        return
    for column in columns.columns_for("memory_used"):
        meaning = columns.assignments[column]
        if "assigned" in heading_words(meaning.heading):
            columns.assign(column, "memory", Text("the only memory column"), ColumnCertainty.LIKELY, meaning.unit)


def _assign_by_keyword(columns: ColumnDetection) -> None:
    """Assign unmatched fields by a keyword in a longer heading; ask the user if several columns match."""
    for name in SIZING_FIELDS:
        if columns.columns_for(name):
            continue
        candidates = [
            column
            for column in columns.free_columns()
            if (has_keyword(columns.heading(column), name) or (name == "disk" and _lists_disks(columns, column)))
            and columns.accepts_named_field(name, column)
            # A tool has many settings with such words, so there a size must also name its unit.
            and (not columns.tool_headings or (columns.has_size_unit(column) and columns.sample_cells(column)))
        ]
        if name == "vcpus":
            candidates = choose_cpu_column(columns, candidates)
        if len(candidates) > 1 and columns.columns_for("provisioned") and name == "disk":
            continue
        if len(candidates) > 1:
            _add_column_question(columns, name, candidates)
        elif candidates:
            unit = split_unit(columns.table.header[candidates[0]]).unit
            columns.assign(candidates[0], name, Text("keyword in the heading"), ColumnCertainty.LIKELY, unit)


def has_keyword(heading: str, name: str) -> bool:
    """Whether a heading has a keyword of a field, and none that rules the field out."""
    words = heading_words(_USED_OF_TOTAL.sub("", heading))
    if name in SIZE_FIELDS and words & HEADING_KEYWORDS["counts"] and not split_unit(heading).unit:
        return False
    return (
        normalise_heading(heading) not in IGNORED_HEADINGS
        and bool(words & HEADING_KEYWORDS[name])
        and not words & HEADING_KEYWORDS["not"]
    )


def _lists_disks(columns: ColumnDetection, column: int) -> bool:
    """Whether a heading such as “Disks” stands above sizes instead of a count."""
    return normalise_heading(columns.heading(column)) in HEADING_KEYWORDS["disk"] and states_sizes(columns, column)


def _assign_name_column(columns: ColumnDetection) -> None:
    """Find the name column by its unique values when no heading identifies it."""
    if columns.columns_for("name") or not any(columns.may_have_field(name) for name in SIZING_FIELDS):
        return
    free = [
        column
        for column in range(len(columns.table.header))
        if column not in columns.assignments or columns.assignments[column].field == "host"
    ]
    unique = [column for column in free if _names_each_row(columns.sample_cells(column))]
    texts = [column for column in unique if columns.accepts_field("name", column)]
    # Machine names may be plain numbers.
    numbers = [column for column in unique if not split_unit(columns.heading(column)).unit]
    named = [column for column in texts or numbers if _is_name_heading(columns.table.header[column])]
    candidates = named or (texts if has_letter_header(columns.table) else [])
    if not candidates and columns.columns_for("vcpus") and columns.columns_for("memory"):
        candidates = texts[:1]  # The name changes no total, and the table shows its heading.
    if len(candidates) == 1:
        columns.assign(candidates[0], "name", Text("unique in every row"), ColumnCertainty.LIKELY)
    elif texts:
        _add_column_question(columns, "name", texts)


def _names_each_row(cells: Sequence[Cell]) -> bool:
    """Whether the cells differ from each other, apart from labels such as “Subtotal”."""
    return bool(cells) and all_distinct([cell for cell in cells if not is_total_label(str(cell))])


def _replace_shared_names(columns: ColumnDetection) -> None:
    """Prefer a column of distinct names to one whose values, such as a domain, are shared by different machines."""
    current = columns.columns_for("name")
    if not current or columns.is_mapped_by_user("name") or all_distinct(columns.sample_cells(current[0])):
        return
    keys = [*current, *columns.columns_for("site"), *columns.columns_for("cluster")]
    figures = [*columns.columns_for("vcpus"), *columns.columns_for("memory")]
    groups: dict[tuple[Cell, ...], list[tuple[Cell, ...]]] = {}
    for row in columns.sample_rows(*keys, *figures):
        if row[0] != "" and "" not in row[len(keys) :]:
            groups.setdefault(row[: len(keys)], []).append(row[len(keys) :])
    shared = sum(len(sizes) for sizes in groups.values() if len(set(sizes)) > 1)
    if 2 * shared > sum(map(len, groups.values())) and (others := other_name_columns(columns)):
        del columns.assignments[current[0]]
        columns.assign(others[0], "name", Text("unique in every row"), ColumnCertainty.LIKELY)


def other_name_columns(columns: ColumnDetection) -> list[int]:
    """Return the unread columns with a different text in each row, those with the heading of a name first."""
    filled = max((len(columns.sample_cells(column)) for column in columns.columns_for("name")), default=0)
    candidates = [
        column
        for column in (*columns.free_columns(), *columns.columns_for("description"))
        if columns.heading(column)
        and 2 * len(columns.sample_cells(column)) > filled
        and all_distinct(columns.sample_cells(column))
        and columns.accepts_field("name", column)
        and not has_keyword(columns.heading(column), "disk")
    ]
    headings = {column: columns.heading(column) for column in candidates}
    return sorted(
        candidates, key=lambda column: not (_is_name_heading(headings[column]) or "name" in headings[column].casefold())
    )


def _is_name_heading(heading: str) -> bool:
    return has_keyword(heading, "name") or any(form in GUEST_HEADINGS["name"] for form, _ in heading_variants(heading))


def _add_column_question(columns: ColumnDetection, name: str, candidates: Sequence[int]) -> None:
    choices = tuple(
        Choice(heading, Text("{name}", name=heading))
        for column in candidates
        if (heading := columns.table.header[column].strip())
    )
    if name != "name":
        headings = HEADING_SEPARATOR.join(choice.answer for choice in choices)
        choices += (Choice(headings, Text("None of these"), IGNORED_COLUMN),)
    question = Text("which column contains the {what} of a VM?", what=FIELD_LABELS[name])
    columns.questions.append(Question(name, question, choices))


def assign_units(columns: ColumnDetection) -> None:
    """Infer the unit of unitless numbers, or ask the user if it is ambiguous."""
    assign_traffic_units(columns)
    for column, meaning in list(columns.assignments.items()):
        if meaning.field not in SIZE_FIELDS or meaning.unit:
            continue
        is_memory = meaning.field in ("memory", "most_memory", "assigned_memory")
        unit = infer_unit("memory" if is_memory else "disk", columns.sample_numbers(column))
        if unit is None and meaning.field == "most_memory":  # “1024” has the unit of the startup memory
            unit = next((columns.assignments[other].unit for other in columns.columns_for("memory")), None)
        if meaning.field in RECLAIMED_FIELDS:  # only compared with zero
            unit = "KB"
        if unit is not None:
            columns.assignments[column] = replace(meaning, unit=unit)
            continue
        if meaning.field not in FIELD_LABELS:  # sizing can do without it
            continue
        columns.questions.append(build_unit_question(meaning.field, meaning.heading, columns.sample_cells(column)))


def build_unit_question(name: str, heading: str, cells: Sequence[Cell]) -> Question:
    """Build the question that asks for the unit of a column's unitless numbers."""
    units = ("GB", "MB") if name == "memory" else ("GB", "TB", "MB")
    question = Text(
        "“{heading}”: what unit are values such as {cells} in?", heading=heading, cells=", ".join(map(str, cells[:3]))
    )
    return Question(name, question, tuple(Choice(f"{heading} {unit}", Text("{unit}", unit=unit)) for unit in units))
