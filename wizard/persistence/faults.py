"""Format validation errors in the application's files: one line each with location, value and remedy."""

from __future__ import annotations

import math
import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from fractions import Fraction
from functools import cache, partial
from pathlib import Path
from typing import Any

from pydantic import ValidationError
from pydantic_core import ErrorDetails

from wizard.model.faults import Fault, cleaned
from wizard.model.faults import FileFault as FileFault  # re-exported
from wizard.model.numerals import readings
from wizard.model.text import Text
from wizard.persistence.model_fields import Place, fields_of, kinds_at, overlong_lists, paths_of, place_of

SHOWN_CHARACTERS = 40
SHOWN_FAULTS = 100

_WHOLE = Text("{value} is not a whole number")
_NUMBER = Text("{value} is not a number")
_FINITE = Text("{value} is not a finite number")
_LIST = Text("{value} is not a list")
_OBJECT = Text("{value} is not an object with named fields")
_DATE = Text('{value} is not a valid date: use the format "2026-11-22"')
_MESSAGES = {
    "missing": Text("is missing"),
    "int_type": _WHOLE,
    "int_parsing": _WHOLE,
    "int_from_float": _WHOLE,
    "int_parsing_size": _WHOLE,
    "float_type": _NUMBER,
    "float_parsing": _NUMBER,
    "fraction_type": _NUMBER,
    "fraction_parsing": _NUMBER,
    "decimal_type": _NUMBER,
    "decimal_parsing": _NUMBER,
    "finite_number": _FINITE,
    "bool_type": Text("{value} is neither true nor false"),
    "bool_parsing": Text("{value} is neither true nor false"),
    "string_type": Text("{value} is not a string"),
    "string_unicode": Text("is not valid Unicode text"),
    "tuple_type": _LIST,
    "list_type": _LIST,
    "dict_type": _OBJECT,
    "model_type": _OBJECT,
    "model_attributes_type": _OBJECT,
    "dataclass_type": _OBJECT,
    "greater_than": Text("{value} is too small: it must be greater than {gt}"),
    "greater_than_equal": Text("{value} is too small: the minimum is {ge}"),
    "less_than": Text("{value} is too large: it must be less than {lt}"),
    "less_than_equal": Text("{value} is too large: the maximum is {le}"),
    "too_long": Text("has {actual_length:entry|entries}: the maximum is {max_length}"),
    "too_short": Text("has {actual_length:entry|entries}: the minimum is {min_length}"),
    "string_too_long": Text("is longer than {max_length:character|characters}"),
    "string_too_short": Text("is shorter than {min_length:character|characters}"),
    "date_type": _DATE,
    "date_parsing": _DATE,
    "date_from_datetime_parsing": _DATE,
    "date_from_datetime_inexact": _DATE,
}
_SURE = 0.8  # minimum similarity for suggesting a key at another level
_LETTERS = re.compile(r"\^\[A-Z\]\{(\d+)\}\$")
_DIGIT = re.compile(r"\d")
_HUGE_EXPONENT = re.compile(r"\s*[+-]?[\d._]+[eE][+-]?\d{4,}\s*")


class SaveFault(Fault):
    """A file could not be written. Any existing file is unchanged; the message states whether there is one."""

    def __init__(self, path: Path | str, reason: str | Text) -> None:
        said = cleaned(reason) if isinstance(reason, str) else reason
        fault = (
            Text(
                "could not be saved ({reason}); any existing file is unchanged. Try another name or folder.",
                reason=said,
            )
            if os.path.lexists(path)
            else Text("could not be saved ({reason}); no file with this name exists now", reason=said)
        )
        super().__init__(path, [fault])


class OtherVersionFault(SaveFault):
    """A file was not replaced because another version has been saved in the meantime."""

    def __init__(self, path: Path | str) -> None:
        super().__init__(path, Text("it has since been saved elsewhere"))


def shown(value: object) -> str:
    """Format a value as it appears in the file, truncated to fit on a line."""
    match value:
        case None:
            return "null"
        case bool():
            return "true" if value else "false"
        case str():
            return f'"{cleaned(value, SHOWN_CHARACTERS)}"'
        case float() if not math.isfinite(value):
            return "NaN" if math.isnan(value) else "Infinity"
        case Mapping():
            return "an object"
        case list() | tuple():
            return "a list"
        case int() if value.bit_length() > 4 * SHOWN_CHARACTERS:
            return "a very large number"  # Python refuses to format thousands of digits
    return cleaned(str(value), SHOWN_CHARACTERS)


def listed(names: Iterable[object]) -> str:
    """Return names in quotation marks, separated by commas."""
    return ", ".join(f'"{name}"' for name in names)


def faults_of(error: ValidationError, shape: Any, data: Any = None) -> tuple[Text, ...]:
    """Return one message for each pydantic validation error.

    Parameters
    ----------
    error
        The error raised by pydantic.
    shape
        The model or annotation that the data was validated against; used to suggest the closest known key.
    data
        The complete data, searched for values that pydantic accepts: ``true`` for a number, and huge numbers.
    """
    details = error.errors(include_url=False)
    places = [place_of(shape, detail["loc"]) for detail in details]
    faults: dict[Place, dict[str, Text]] = {}
    # Finding the closest key is slow, so only the first errors are described; 100,000 errors are still quick.
    for detail, (place, plain_union) in zip(details[:SHOWN_FAULTS], places, strict=False):
        if detail["type"] == "too_short" and _has_fault_inside(place, [other for other, _ in places]):
            continue  # pydantic does not count invalid entries
        # Each member of a plain union reports its own error; show only one.
        kind = "union" if plain_union else detail["type"]
        faults.setdefault(place, {}).setdefault(kind, _fault(kind, detail, place, shape))
    for place, fault in odd_values(data, shape).items():
        faults.setdefault(place, {"odd": fault})
    listed_faults = [fault for at_place in faults.values() for fault in at_place.values()]
    return cut(listed_faults, more=max(0, len(details) - SHOWN_FAULTS))


def overlong(data: Any, shape: Any) -> tuple[Text, ...]:
    """Return one message for each list that is too long; run before any entry is validated."""
    return cut(
        [
            at(place, _MESSAGES["too_long"].filled(actual_length=there, max_length=most))
            for place, there, most in overlong_lists(data, shape)
        ]
    )


def cut(faults: Sequence[Text], more: int = 0) -> tuple[Text, ...]:
    """Return the first messages, followed by a count of the rest."""
    more += max(0, len(faults) - SHOWN_FAULTS)
    rest = (Text("and {n:more error|more errors}", n=more),) if more else ()
    return (*faults[:SHOWN_FAULTS], *rest)


def at(place: Sequence[int | str], message: Text) -> Text:
    """Prefix a message with its location, such as ``workload.groups.3.memory``."""
    if not place:
        return message
    dotted = ".".join(cleaned(str(part), SHOWN_CHARACTERS) for part in place)
    return Text("{place}: {message}", place=dotted, message=message)


def _has_fault_inside(place: Place, others: Sequence[Place]) -> bool:
    return any(len(other) > len(place) and other[: len(place)] == place for other in others)


def _fault(kind: str, detail: ErrorDetails, place: Place, shape: Any) -> Text:
    context: dict[str, Any] = detail.get("ctx") or {}
    value = shown(detail["input"])
    if isinstance(detail["input"], float) and not math.isfinite(detail["input"]):
        return at(place, _FINITE.filled(value=value))
    match kind:
        case "union":
            return at(place, Text("{value} is neither a number nor a string", value=value))
        case "extra_forbidden":
            return at(place, _unknown(place, shape))
        case "literal_error" | "enum":
            return at(place, _not_allowed(value, context["expected"]))
        case "union_tag_not_found":
            return at((*place, context["discriminator"].strip("'")), _MESSAGES["missing"])
        case "union_tag_invalid":
            tag = shown(context["tag"])
            return at((*place, context["discriminator"].strip("'")), _not_allowed(tag, context["expected_tags"]))
        case "string_pattern_mismatch":
            return at(place, _not_the_form(value, context["pattern"]))
        case "value_error":
            return at(place, Text("{message}", message=cleaned(str(context["error"]))))
    if kind in _MESSAGES:
        return at(place, _MESSAGES[kind].filled(**{**_limits(context), "value": value}))
    return at(place, Text("{message}", message=cleaned(detail["msg"])))


def _limits(context: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: limit if name.endswith("_length") else re.sub(r"^(?:Decimal|Fraction)\('?(.*?)'?\)$", r"\1", str(limit))
        for name, limit in context.items()
    }


def _unknown(place: Place, shape: Any) -> Text:
    parents = kinds_at(shape, place[:-1])
    known = {name: None for kind in parents for name in fields_of(kind) or ()}
    typed = str(place[-1]).casefold()
    if near := get_close_matches(typed, known, n=1):
        return Text('unknown; did you mean "{near}"?', near=near[0])
    # The other common mistake is a key that is one level too high or too low.
    elsewhere = {path.rpartition(".")[2]: path for path in reversed(paths_of(shape))}
    if near := get_close_matches(typed, elsewhere, n=1, cutoff=_SURE):
        return Text('unknown; did you mean "{near}"?', near=elsewhere[near[0]])
    return Text("unknown; expected one of {known}; a newer version may support it", known=listed(known))


def _not_allowed(value: str, expected: str) -> Text:
    allowed = re.findall(r"'([^']*)'", expected)
    if not allowed:  # numbers
        return Text("{value} is not one of {allowed}", value=value, allowed=", ".join(re.findall(r"\d+", expected)))
    if near := get_close_matches(value.strip('"'), allowed, n=1):
        return Text(
            '{value} is not one of {allowed}; did you mean "{near}"?',
            value=value,
            allowed=listed(allowed),
            near=near[0],
        )
    return Text("{value} is not one of {allowed}", value=value, allowed=listed(allowed))


def _not_the_form(value: str, pattern: str) -> Text:
    if letters := _LETTERS.fullmatch(pattern):
        return Text("{value} is not a code of {n:capital letter|capital letters}", value=value, n=int(letters[1]))
    return Text("{value} does not match the pattern {pattern}", value=value, pattern=pattern)


def odd_values(data: Any, shape: Any) -> dict[Place, Text]:
    """Find values that pydantic wrongly accepts, by location: ``true`` for a number, or ``1e999999``.

    Decimal accepts such a string, and the first sum with it would exhaust the memory.
    """

    kinds = cache(partial(kinds_at, shape))
    faults = {}
    for place, value in _leaves(data):
        if not isinstance(value, bool) and not (isinstance(value, str) and _DIGIT.search(value)):
            continue
        allowed = kinds(tuple([0 if isinstance(part, int) else part for part in place]))
        if Any in allowed:
            continue
        if isinstance(value, bool):
            if bool not in allowed:
                faults[place] = at(place, Text("{value} is not allowed here", value=shown(value)))
        elif str not in allowed and _HUGE_EXPONENT.fullmatch(value):
            faults[place] = at(place, Text("{value} is out of range", value=shown(value)))
        elif (int in allowed or Fraction in allowed) and len(found := readings(value)) > 1:
            faults[place] = at(
                place,
                Text(
                    "{value} could mean {first} or {second}: enter one of them",
                    value=shown(value),
                    first=f"{float(found[0]):g}",
                    second=f"{float(found[1]):g}",
                ),
            )
    return faults


def _leaves(data: Any) -> Iterator[tuple[Place, Any]]:
    """Yield every scalar in nested lists and objects with its location, in file order."""
    waiting: list[tuple[Place, Any]] = [((), data)]
    while waiting:
        place, value = waiting.pop()
        if isinstance(value, dict):
            waiting.extend(((*place, key), inner) for key, inner in reversed(value.items()))
        elif isinstance(value, list):
            waiting.extend(((*place, number), value[number]) for number in range(len(value) - 1, -1, -1))
        else:
            yield place, value
