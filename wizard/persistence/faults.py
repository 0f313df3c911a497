"""Format validation errors in the application's files: one line each with location, value and remedy."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from fractions import Fraction
from functools import cache, partial
from pathlib import Path
from tomllib import TOMLDecodeError
from typing import Any

from pydantic import ValidationError
from pydantic_core import ErrorDetails

from wizard.model.values.faults import AMBIGUOUS_VALUE, Fault, FieldFault, sanitise_line
from wizard.model.values.faults import FileFault as FileFault  # re-exported
from wizard.model.values.numerals import parse_numbers
from wizard.model.values.text import Language, Text
from wizard.model.values.units import parse_size_input
from wizard.model.values.validation import describe_rejection
from wizard.paths import check_path
from wizard.persistence.model_fields import (
    JsonPath,
    field_annotations,
    field_paths,
    find_overlong_lists,
    resolve_error_location,
    types_at,
)

MAX_SHOWN_CHARACTERS = 40
MAX_SHOWN_FAULTS = 100
UNSTORABLE_VALUE = Text("a number is too long, or a text has an invalid character")
INVALID_FILE_NAME = Text("the name has an invalid character")

_NOT_INTEGER = Text("{value} is not a whole number")
_NOT_NUMBER = Text("{value} is not a number")
_NOT_FINITE = Text("{value} is not a finite number")
_NOT_LIST = Text("{value} is not a list")
_NOT_OBJECT = Text("{value} is not an object with named fields")
_NOT_DATE = Text('{value} is not a valid date: use the format "2026-11-22"')
_MESSAGES = {
    "missing": Text("is missing"),
    "int_type": _NOT_INTEGER,
    "int_parsing": _NOT_INTEGER,
    "int_from_float": _NOT_INTEGER,
    "int_parsing_size": _NOT_INTEGER,
    "float_type": _NOT_NUMBER,
    "float_parsing": _NOT_NUMBER,
    "fraction_type": _NOT_NUMBER,
    "fraction_parsing": _NOT_NUMBER,
    "decimal_type": _NOT_NUMBER,
    "decimal_parsing": _NOT_NUMBER,
    "finite_number": _NOT_FINITE,
    "bool_type": Text("{value} is neither true nor false"),
    "bool_parsing": Text("{value} is neither true nor false"),
    "string_type": Text("{value} is not a string"),
    "string_unicode": Text("is not valid Unicode text"),
    "tuple_type": _NOT_LIST,
    "list_type": _NOT_LIST,
    "dict_type": _NOT_OBJECT,
    "model_type": _NOT_OBJECT,
    "model_attributes_type": _NOT_OBJECT,
    "dataclass_type": _NOT_OBJECT,
    "greater_than": Text("{value} is too small: it must be greater than {gt}"),
    "greater_than_equal": Text("{value} is too small: the minimum is {ge}"),
    "less_than": Text("{value} is too large: it must be less than {lt}"),
    "less_than_equal": Text("{value} is too large: the maximum is {le}"),
    "too_long": Text("has {actual_length:entry|entries}: the maximum is {max_length}"),
    "too_short": Text("has {actual_length:entry|entries}: the minimum is {min_length}"),
    "string_too_long": Text("is longer than {max_length:character|characters}"),
    "string_too_short": Text("is shorter than {min_length:character|characters}"),
    "datetime_type": _NOT_DATE,
    "datetime_parsing": _NOT_DATE,
    "datetime_from_date_parsing": _NOT_DATE,
    "date_type": _NOT_DATE,
    "date_parsing": _NOT_DATE,
    "date_from_datetime_parsing": _NOT_DATE,
    "date_from_datetime_inexact": _NOT_DATE,
}
_KEY_SYNONYMS = {
    "memory": ("ram", "vram", "ram_gb", "ram_mb", "arbeitsspeicher"),
    "memory_per_node": ("ram", "memory", "ram_per_node"),
    "vcpus": ("cpu", "cores", "processors", "kerne"),
    "disk": ("hdd", "ssd", "size", "capacity", "space", "storage_gb", "festplatte"),
    "count": ("qty", "quantity", "number", "instances", "vms", "anzahl"),
    "groups": ("vms", "guests", "machines", "servers"),
    "growth_percent_per_year": ("growth", "wachstum"),
    "net": ("amount", "total", "limit"),
}
"""Words that people write for a key although they do not resemble it."""
_SIMILARITY_CUTOFF = 0.8  # minimum similarity for suggesting a key at another level
_LETTER_CODE_PATTERN = re.compile(r"\^\[A-Z\]\{(\d+)\}\$")
_DIGIT = re.compile(r"\d")
_HUGE_EXPONENT = re.compile(r"\s*[+-]?[\d._]+[eE][+-]?\d{4,}\s*")


class SaveFault(Fault):
    """A file could not be written. Any existing file is unchanged; the message states whether there is one."""

    def __init__(self, path: Path | str, reason: str | Text) -> None:
        detail = sanitise_line(reason) if isinstance(reason, str) else reason
        if check_path(path).is_missing:
            fault = Text("could not be saved ({reason}); no file with this name exists now", reason=detail)
        else:
            fault = Text(
                "could not be saved ({reason}); any existing file is unchanged. Try another name or folder.",
                reason=detail,
            )
        super().__init__(path, [fault])
        self._reason = detail

    def lines_in(self, language: Language, heading: str = "", said: Callable[[str], str] = str) -> tuple[str, ...]:
        """Return the message; below a heading that has announced the failure, only the path and the reason."""
        if not heading:
            return super().lines_in(language, heading, said)
        line = Text("{place}: {message}", place=sanitise_line(self.source), message=self._reason)
        return (line.render(language),)


class OtherVersionFault(SaveFault):
    """A file was not replaced because another version has been saved in the meantime."""

    def __init__(self, path: Path | str) -> None:
        super().__init__(path, Text("another window or program has changed it since you opened it"))


def format_json_value(value: object) -> str | Text:
    """Format a value as it appears in the file, truncated to fit on a line."""
    match value:
        case None:
            return "null"
        case bool():
            return "true" if value else "false"
        case str():
            return f'"{sanitise_line(value, MAX_SHOWN_CHARACTERS)}"'
        case float() if not math.isfinite(value):
            return "NaN" if math.isnan(value) else "Infinity"
        case Mapping():
            return Text("an object")
        case list() | tuple():
            return Text("a list")
        case int() if value.bit_length() > 4 * MAX_SHOWN_CHARACTERS:
            return Text("a very large number")  # Python refuses to format thousands of digits
    return sanitise_line(str(value), MAX_SHOWN_CHARACTERS)


def describe_toml_error(error: TOMLDecodeError) -> Text:
    """Return where a TOML file is invalid."""
    if error.pos >= len(error.doc):
        return Text("is not valid TOML: its last entry is incomplete")
    return Text(
        "is not valid TOML: check line {line}, column {column}", line=str(error.lineno), column=str(error.colno)
    )


def quote_names(names: Iterable[object]) -> str:
    """Return names in quotation marks, separated by commas."""
    return ", ".join(f'"{name}"' for name in names)


def describe_validation_errors(error: ValidationError, schema: Any, data: Any = None) -> tuple[Text, ...]:
    """Return one message for each pydantic validation error.

    Parameters
    ----------
    error
        The error raised by pydantic.
    schema
        The model or annotation that the data was validated against; used to suggest the closest known key.
    data
        The complete data, searched for values that pydantic accepts: ``true`` for a number, and huge numbers.
    """
    details = error.errors(include_url=False)
    locations = [resolve_error_location(schema, detail["loc"]) for detail in details]
    faults: dict[JsonPath, dict[str, Text]] = {}
    # Finding the closest key is slow, so only the first errors are described; 100,000 errors are still quick.
    for detail, (location, plain_union) in zip(details[:MAX_SHOWN_FAULTS], locations, strict=False):
        if detail["type"] == "too_short" and _has_fault_inside(location, [other for other, _ in locations]):
            continue  # pydantic does not count invalid entries
        # Each member of a plain union reports its own error; show only one.
        kind = "union" if plain_union else detail["type"]
        faults.setdefault(location, {}).setdefault(kind, _describe_error(kind, detail, location, schema))
    for location, fault in check_lax_values(data, schema).items():
        faults.setdefault(location, {"odd": fault})
    messages = [fault for by_kind in faults.values() for fault in by_kind.values()]
    return truncate_faults(messages, more=max(0, len(details) - MAX_SHOWN_FAULTS))


def check_list_lengths(data: Any, schema: Any) -> tuple[Text, ...]:
    """Return one message for each list that is too long; run before any entry is validated."""
    return truncate_faults(
        [
            with_location(location, _MESSAGES["too_long"].filled(actual_length=length, max_length=limit))
            for location, length, limit in find_overlong_lists(data, schema)
        ]
    )


def truncate_faults(faults: Sequence[Text], more: int = 0) -> tuple[Text, ...]:
    """Return the first messages, followed by a count of the rest."""
    more += max(0, len(faults) - MAX_SHOWN_FAULTS)
    rest = (Text("and {n:more error|more errors}", n=more),) if more else ()
    return (*faults[:MAX_SHOWN_FAULTS], *rest)


def with_location(location: Sequence[int | str], message: Text) -> Text:
    """Prefix a message with its location, such as ``workload.groups.3.memory``."""
    if not location:
        return message
    dotted = ".".join(sanitise_line(str(part), MAX_SHOWN_CHARACTERS) for part in location)
    return Text("{place}: {message}", place=dotted, message=message)


def _has_fault_inside(location: JsonPath, others: Sequence[JsonPath]) -> bool:
    return any(len(other) > len(location) and other[: len(location)] == location for other in others)


def _describe_error(kind: str, detail: ErrorDetails, location: JsonPath, schema: Any) -> Text:
    context: dict[str, Any] = detail.get("ctx") or {}
    value = format_json_value(detail["input"])
    if isinstance(detail["input"], float) and not math.isfinite(detail["input"]):
        return with_location(location, _NOT_FINITE.filled(value=value))
    match kind:
        case "union":
            return with_location(location, Text("{value} is neither a number nor a string", value=value))
        case "extra_forbidden":
            return with_location(location, _describe_unknown_key(location, schema))
        case "literal_error" if location[-1:] == ("storage",) and parse_size_input(str(detail["input"])):
            return with_location(location, Text('{value} is a size; did you mean the key "disk"?', value=value))
        case "literal_error" | "enum":
            return with_location(location, _describe_invalid_choice(value, context["expected"]))
        case "union_tag_not_found":
            return with_location((*location, context["discriminator"].strip("'")), _MESSAGES["missing"])
        case "union_tag_invalid":
            tag = format_json_value(context["tag"])
            return with_location(
                (*location, context["discriminator"].strip("'")),
                _describe_invalid_choice(tag, context["expected_tags"]),
            )
        case "string_pattern_mismatch":
            return with_location(location, _describe_pattern_mismatch(value, context["pattern"]))
        case "value_error" if isinstance(fault := context["error"], FieldFault):
            return with_location((*location, *fault.field.split(".")), fault.reason)
    if kind in _MESSAGES:
        return with_location(location, _MESSAGES[kind].filled(**{**_format_limits(context), "value": value}))
    return with_location(location, describe_rejection(detail))


def _format_limits(context: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: limit if name.endswith("_length") else re.sub(r"^(?:Decimal|Fraction)\('?(.*?)'?\)$", r"\1", str(limit))
        for name, limit in context.items()
    }


def _describe_unknown_key(location: JsonPath, schema: Any) -> Text:
    parents = types_at(schema, location[:-1])
    known = {name: None for kind in parents for name in field_annotations(kind) or ()}
    key = str(location[-1]).casefold()
    if synonym := next((name for name in known if key in _KEY_SYNONYMS.get(name, ())), None):
        return Text('unknown; did you mean "{near}"?', near=synonym)
    if similar := get_close_matches(key, known, n=1):
        return Text('unknown; did you mean "{near}"?', near=similar[0])
    # The other common mistake is a key that is one level too high or too low.
    paths = sorted(field_paths(schema), key=lambda path: path.startswith("sites."))  # these override another field
    elsewhere = {path.rpartition(".")[2]: path for path in reversed(paths)}
    if similar := get_close_matches(key, elsewhere, n=1, cutoff=_SIMILARITY_CUTOFF):
        return Text('unknown; did you mean "{near}"?', near=elsewhere[similar[0]])
    return Text("unknown; expected one of {known}; a newer version may support it", known=quote_names(known))


def _describe_invalid_choice(value: str | Text, expected: str) -> Text:
    allowed = re.findall(r"'([^']*)'", expected)
    if not allowed:  # numbers
        return Text("{value} is not one of {allowed}", value=value, allowed=", ".join(re.findall(r"\d+", expected)))
    if similar := get_close_matches(str(value).strip('"'), allowed, n=1):
        return Text(
            '{value} is not one of {allowed}; did you mean "{near}"?',
            value=value,
            allowed=quote_names(allowed),
            near=similar[0],
        )
    return Text("{value} is not one of {allowed}", value=value, allowed=quote_names(allowed))


def _describe_pattern_mismatch(value: str | Text, pattern: str) -> Text:
    if letters := _LETTER_CODE_PATTERN.fullmatch(pattern):
        return Text("{value} is not a code of {n:capital letter|capital letters}", value=value, n=int(letters[1]))
    return Text("{value} does not match the pattern {pattern}", value=value, pattern=pattern)


def check_lax_values(data: Any, schema: Any) -> dict[JsonPath, Text]:
    """Find values that pydantic wrongly accepts, by location: ``true`` for a number, or ``1e999999``.

    Decimal accepts such a string, and the first sum with it would exhaust the memory.
    """

    allowed_types = cache(partial(types_at, schema))
    faults = {}
    for location, value in _iter_leaves(data):
        if not isinstance(value, bool) and not (isinstance(value, str) and _DIGIT.search(value)):
            continue
        allowed = allowed_types(tuple([0 if isinstance(part, int) else part for part in location]))
        if Any in allowed:
            continue
        if isinstance(value, bool):
            if bool not in allowed:
                faults[location] = with_location(
                    location, Text("{value} is not allowed here", value=format_json_value(value))
                )
        elif str not in allowed and _HUGE_EXPONENT.fullmatch(value):
            faults[location] = with_location(location, Text("{value} is out of range", value=format_json_value(value)))
        elif (int in allowed or Fraction in allowed) and len(candidates := parse_numbers(value)) > 1:
            faults[location] = with_location(
                location,
                AMBIGUOUS_VALUE.filled(
                    value=format_json_value(value),
                    first=f"{float(candidates[0]):g}",
                    second=f"{float(candidates[1]):g}",
                ),
            )
    return faults


def _iter_leaves(data: Any) -> Iterator[tuple[JsonPath, Any]]:
    """Yield every scalar in nested lists and objects with its location, in file order."""
    stack: list[tuple[JsonPath, Any]] = [((), data)]
    while stack:
        location, value = stack.pop()
        if isinstance(value, dict):
            stack.extend(((*location, key), inner) for key, inner in reversed(value.items()))
        elif isinstance(value, list):
            stack.extend(((*location, number), value[number]) for number in range(len(value) - 1, -1, -1))
        else:
            yield location, value
