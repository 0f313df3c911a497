"""Work out the vCPUs of a list that has two columns about them, such as processors and cores."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final, Literal, NamedTuple

from wizard.inventory.reading.columns.detected_columns import ColumnDetection, parse_count
from wizard.model.imported.column_meanings import (
    IGNORED_COLUMN,
    REASON_CELLS,
    REASON_HEADING,
    Choice,
    ColumnCertainty,
    Question,
)
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import HEADING_KEYWORDS, heading_words, split_words

_Reading = Literal["cpus", "cores", "product"]
"""The vCPUs are the figure of the CPU column, that of the core column, or the product of both."""
_FIGURES: Final[tuple[Literal["cpus", "cores"], ...]] = ("cpus", "cores")
_PER_CPU_FIELDS: Final = ("cores_per_vcpu", "cores_per_socket")
_CMDB_CORE_HEADING: Final = "cpucorecount"
"""ServiceNow defines it as the cores per CPU, but some of its sources fill in the total."""
_MAX_USUAL_SOCKETS: Final = 4
_PLAIN_WORDS: Final = frozenset[str]().union(
    *(HEADING_KEYWORDS[kind] for kind in ("vcpus", "cores", "counts", "per", "total", "virtual", "socket", "filler"))
)
_DOUBT: Final = Text("the list has both CPUs and cores")


class _Counts(NamedTuple):
    """The two figures of one row."""

    cpus: int
    cores: int


def interpret_cpu_columns(columns: ColumnDetection) -> None:
    """Use a column of cores beside that of the CPUs, and ask if the figures allow several readings."""
    if any(map(columns.is_mapped_by_user, _PER_CPU_FIELDS)) or (pair := _find_pair(columns)) is None:
        return
    cpus, cores = pair
    parsed = (tuple(map(parse_count, row)) for row in columns.sample_rows(cpus, cores))
    rows = [_Counts(first, second) for first, second in parsed if first and second]
    readings = _possible_readings(columns, cpus, cores, rows)
    if columns.is_mapped_by_user("vcpus") and not _is_per_cpu(columns, cores):
        if cores in columns.columns_for("vcpus"):
            return
        readings = ["cpus", *(reading for reading in readings if reading != "cpus")]
    _apply_reading(columns, cpus, cores, readings[0], is_certain=len(readings) == 1)
    if len(readings) > 1:
        columns.questions.append(_build_question(columns, cpus, cores, readings))


def choose_cpu_column(columns: ColumnDetection, candidates: Sequence[int]) -> list[int]:
    """Narrow the candidates for the vCPUs to the processors if the others count their cores."""
    processors = [column for column in candidates if not _has_word(columns, column, "cores", "total")]
    is_pair = len(processors) == 1 and all(_is_plain(columns, column) for column in candidates)
    return processors if is_pair else list(candidates)


def possible_cpu_fields(columns: ColumnDetection, column: int) -> list[str]:
    """Return what an unread column of counts may be in a list without vCPUs, the most likely first."""
    names_sockets = _has_word(columns, column, "socket")
    if names_sockets and not _is_per_cpu(columns, column) and not columns.columns_for("sockets"):
        return ["sockets"]
    if columns.columns_for("cores_per_socket"):
        return ["sockets", "vcpus"]
    if names_sockets:
        return ["cores_per_socket", "vcpus"]
    has_sockets = any(_has_word(columns, other, "socket") for other in range(len(columns.table.header)))
    return ["vcpus", "cores_per_socket"] if has_sockets else ["vcpus"]


def _is_plain(columns: ColumnDetection, column: int) -> bool:
    """Whether a heading is only about CPUs and cores, unlike “Target cores”."""
    return _PLAIN_WORDS.issuperset(split_words(columns.heading(column)))


def _has_word(columns: ColumnDetection, column: int, *kinds: str) -> bool:
    words = heading_words(columns.heading(column))
    return any(words & HEADING_KEYWORDS[kind] for kind in kinds)


def _find_pair(columns: ColumnDetection) -> tuple[int, int] | None:
    """Return the column of CPUs or sockets, and that of cores."""
    vcpus = next(iter(columns.columns_for("vcpus")), None)
    sockets = next(iter(columns.columns_for("sockets")), None)
    free = _free_cpu_columns(columns)
    plain = [column for column in free if _is_plain(columns, column)]
    cores = [column for name in _PER_CPU_FIELDS for column in columns.columns_for(name)]
    if vcpus is not None and _has_word(columns, vcpus, "cores") and not cores:
        processors = (column for column in plain if not _has_word(columns, column, "cores", "total"))
        cpus = next(processors, None) if sockets is None else sockets
        return None if cpus is None else (cpus, vcpus)
    totals = [column for column in plain if _has_word(columns, column, "total")]
    named_cores = [column for column in (*plain, *free) if _has_word(columns, column, "cores")]
    per_socket = [
        column for column in free if _has_word(columns, column, "per") and _has_word(columns, column, "socket")
    ]
    candidates = [*totals, *cores, *named_cores, *per_socket]
    cpus = sockets if vcpus is None else vcpus
    if cpus is None or not candidates:
        return None
    return cpus, candidates[0]


def _free_cpu_columns(columns: ColumnDetection) -> list[int]:
    """Return the unassigned columns that count CPUs or cores."""
    if columns.has_fixed_layout:
        return []
    return [
        column
        for column in columns.free_columns()
        if _has_word(columns, column, "vcpus", "cores")
        and not _has_word(columns, column, "unrelated", "threads")
        and columns.sample_cells(column)
        and columns.accepts_field("vcpus", column)
    ]


def _is_per_cpu(columns: ColumnDetection, cores: int) -> bool:
    meaning = columns.assignments.get(cores)
    is_known = meaning is not None and meaning.field in _PER_CPU_FIELDS
    return is_known or _has_word(columns, cores, "per") or "/" in columns.heading(cores)


def _possible_readings(columns: ColumnDetection, cpus: int, cores: int, rows: Sequence[_Counts]) -> list[_Reading]:
    """Return the readings that fit the headings and give different results, the most likely first."""
    results: dict[tuple[int, ...], _Reading] = {}
    for reading in _fitting_readings(columns, cpus, cores, rows):
        vcpus = (row.cpus * row.cores if reading == "product" else getattr(row, reading) for row in rows)
        results.setdefault(tuple(vcpus), reading)
    return list(results.values())


def _fitting_readings(columns: ColumnDetection, cpus: int, cores: int, rows: Sequence[_Counts]) -> list[_Reading]:
    if cpus in columns.columns_for("sockets"):
        if _is_per_cpu(columns, cores):
            return ["product"]
        if _has_word(columns, cores, "total"):
            return ["cores"]
        return ["cores", "product"] if _may_be_total(rows, "cores") else ["product", "cores"]
    if columns.columns_for("sockets") or _has_word(columns, cpus, "total", "cores"):
        return ["cpus"]
    if cores not in columns.assignments and not _is_plain(columns, cores):
        return ["cpus", "product"] if _is_per_cpu(columns, cores) else ["cpus", "cores"]
    looks_like_sockets = not _has_word(columns, cpus, "virtual") and all(row.cpus <= _MAX_USUAL_SOCKETS for row in rows)
    if _is_per_cpu(columns, cores):
        return _readings_per_cpu(columns, cores, rows, looks_like_sockets=looks_like_sockets)
    if all(row.cpus == row.cores for row in rows):
        return ["cpus"]
    if _has_word(columns, cores, "total"):
        if columns.columns_for("count"):  # the total of a row's VMs
            return ["cpus"]
        return ["cores"] if looks_like_sockets and _may_be_total(rows, "cores") else ["cpus", "cores"]
    return _readings_of_bare_cores(columns, cores, rows, looks_like_sockets=looks_like_sockets)


def _may_be_total(rows: Sequence[_Counts], figure: Literal["cpus", "cores"]) -> bool:
    """Whether a figure is a multiple of the other in every row, as a total is of sockets and of cores per socket."""
    return all(row.cpus % row.cores == 0 if figure == "cpus" else row.cores % row.cpus == 0 for row in rows)


def _readings_per_cpu(
    columns: ColumnDetection, cores: int, rows: Sequence[_Counts], *, looks_like_sockets: bool
) -> list[_Reading]:
    if cores in columns.columns_for("cores_per_vcpu"):
        return ["product"]
    if not _has_word(columns, cores, "socket"):
        if not _may_be_total(rows, "cpus"):
            return ["product"]
        return ["product", "cpus"] if looks_like_sockets else ["cpus", "product"]
    # Hypervisors list the total beside the cores per socket.
    if _may_be_total(rows, "cpus") or columns.has_fixed_layout:
        return ["cpus"]
    fewer = [row.cpus < row.cores for row in rows if row.cores > 1]
    return ["product"] if 2 * sum(fewer) >= len(fewer) else ["cpus", "product"]


def _readings_of_bare_cores(
    columns: ColumnDetection, cores: int, rows: Sequence[_Counts], *, looks_like_sockets: bool
) -> list[_Reading]:
    """Return the readings for a heading that does not say whether the cores are those of one CPU or of all."""
    totals: list[_Reading] = [figure for figure in _FIGURES if _may_be_total(rows, figure)]
    if normalise_heading(columns.heading(cores)) == _CMDB_CORE_HEADING:
        return ["product", *totals]
    if totals:
        return [*totals, "product"] if looks_like_sockets else ["cpus", *totals, "product"]
    return ["product", "cpus", "cores"] if looks_like_sockets else ["cpus", "product", "cores"]


def _apply_reading(columns: ColumnDetection, cpus: int, cores: int, reading: _Reading, *, is_certain: bool) -> None:
    is_sockets = cpus in columns.columns_for("sockets")
    if reading == "cpus":
        fields = {cpus: "vcpus", cores: "cores_per_socket" if _is_per_cpu(columns, cores) else "cores"}
    elif reading == "cores":
        fields = {cores: "vcpus", cpus: "sockets"}
    else:
        fields = {cores: "cores_per_socket"} if is_sockets else {cores: "cores_per_vcpu", cpus: "vcpus"}
    for column, name in fields.items():
        if column not in columns.assignments or name == "sockets":
            reason = REASON_HEADING if _is_per_cpu(columns, column) else REASON_CELLS
            columns.assign(column, name, reason, ColumnCertainty.CERTAIN)
        columns.assignments[column] = replace(columns.assignments[column], field=name)
    if reading == "cores":  # the total already includes the cores of each CPU
        for column in columns.columns_for("cores_per_vcpu"):
            columns.assignments[column] = replace(columns.assignments[column], field="cores_per_socket")
    deciding = next(iter(fields))
    if not is_certain and not (fields[deciding] == "vcpus" and columns.is_mapped_by_user("vcpus")):
        columns.assign(deciding, fields[deciding], _DOUBT, ColumnCertainty.LIKELY)


def _build_question(columns: ColumnDetection, cpus: int, cores: int, readings: Sequence[_Reading]) -> Question:
    headings = {"cpus": columns.heading(cpus), "cores": columns.heading(cores)}
    has_sockets = _has_word(columns, cpus, "socket")
    choices = {
        "cpus": Choice(headings["cores"], Text("Only “{heading}”", heading=headings["cpus"]), IGNORED_COLUMN),
        "cores": Choice(headings["cores"], Text("Only “{heading}”", heading=headings["cores"]), "vcpus"),
        "product": Choice(
            headings["cores"], Text("Multiply them"), "cores_per_socket" if has_sockets else "cores_per_vcpu"
        ),
    }
    text = Text("“{cpus}” and “{cores}”: which gives the vCPUs of a VM?", **headings)
    return Question("vcpus", text, tuple(choices[reading] for reading in readings), is_blocking=False)
