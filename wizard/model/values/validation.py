"""Say why a model rejected a value, for a place that shows the value and its field itself."""

from __future__ import annotations

from fractions import Fraction
from typing import TYPE_CHECKING, Any, Final

from wizard.model.values.faults import FieldFault, InputFault
from wizard.model.values.text import Text

if TYPE_CHECKING:
    from pydantic_core import ErrorDetails

_LIMIT_TEXTS: Final = {
    "greater_than_equal": ("ge", Text("at least {limit:number}")),
    "greater_than": ("gt", Text("more than {limit:number}")),
    "less_than_equal": ("le", Text("at most {limit:number}")),
    "less_than": ("lt", Text("less than {limit:number}")),
    "string_too_long": ("max_length", Text("at most {limit:character|characters}")),
    "too_long": ("max_length", Text("at most {limit:entry|entries}")),
    "decimal_max_places": ("decimal_places", Text("at most {limit:decimal place|decimal places}")),
}
"""For each kind of error about a limit, pydantic's name for that limit, and our sentence."""


def describe_rejection(detail: ErrorDetails) -> Text:
    """Return the reason for one of pydantic's errors, without the name of the field."""
    context = detail.get("ctx", {})
    kind = detail["type"]
    if kind in _LIMIT_TEXTS:
        name, text = _LIMIT_TEXTS[kind]
        return text.filled(limit=_parse_limit(context[name]))
    match kind:
        case "decimal_max_digits" | "decimal_whole_digits":
            return Text("too many digits")
        case "missing" | "string_too_short" | "int_type" | "is_instance_of" | "fraction_type" | "decimal_type":
            return Text("a value is required")
        case "string_pattern_mismatch":
            return Text("capital letters only, such as AT or EUR")
        case "value_error" if isinstance(context["error"], FieldFault):
            return context["error"].reason
        case "value_error" if isinstance(context["error"], InputFault):
            return context["error"].fault
    return Text("this value is not possible")


def _parse_limit(value: Any) -> Fraction:
    # The limit of an amount comes as the text "Decimal('0')".
    return Fraction(str(value).removeprefix("Decimal('").removesuffix("')"))
