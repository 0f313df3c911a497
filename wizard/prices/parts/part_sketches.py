"""The technical data of a part while it is entered, and what is still wrong with it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from fractions import Fraction
from typing import Any, Final, get_args, get_type_hints

from pydantic import TypeAdapter, ValidationError

from wizard.model.parts.article import EAN_PATTERN, is_valid_ean
from wizard.model.parts.catalogue import Catalogue, Cpu, Drive, Part
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.model.values.units import GB, TB

Values = Mapping[str, Any]

PART_MODELS: Final[Mapping[str, type[Part]]] = {
    name: get_args(hint)[0]
    for name, hint in get_type_hints(Catalogue).items()
    if name in Catalogue.model_fields and get_args(hint)[-1:] == (...,)
}
"""The model of the parts in each list of a catalogue."""
_DERIVED_FIELDS: Final = ("id", "label")
_SLOT_FIELDS: Final = ("slots", "sata_ports", "pcie_slots", "ocp_slots", "pcie_slots_one_cpu", "ocp_slots_one_cpu")
_MAY_BE_ZERO: Final = (*_SLOT_FIELDS, "rack_units", "typical_watts", "maximum_watts", "native_bytes", "dwpd")
_MAY_BE_EMPTY: Final = (
    "includes",
    "supply_watts",
    "server_models",
    "assumed",
    "entered",
    "gpu_limits",
    "profiles_gib",
    "onboard_ports",
    "module_sizes",
    "estimated",
)
_MAY_BE_UNSET: Final = ("cpus", "cpu_watts")
_SIZE_FIELDS: Final = ("maximum_memory", "largest_module", "module_sizes", "size", "bytes", "native_bytes")
_MAX_NUMBER: Final = 10**7
_MAX_TEXT_LENGTH: Final = 300


@dataclass(frozen=True, slots=True)
class PartSketch:
    """The known values of a part in one of the catalogue's lists."""

    group: str
    values: Values = field(default_factory=dict)
    doubtful: tuple[str, ...] = ()
    """Fields to ask for although they have a value or a default."""

    @property
    def model(self) -> type[Part]:
        return PART_MODELS[self.group]

    def with_answers(self, answers: Values) -> PartSketch:
        """Return the sketch with values that the user has entered, which are no longer assumed."""
        assumed = tuple(name for name in self.values.get("assumed", ()) if answers.get(name) is None)
        entered = tuple(dict.fromkeys((*self.values.get("entered", ()), *answers)))
        return self.with_values({**answers, "assumed": assumed, "entered": entered})

    @property
    def missing(self) -> tuple[str, ...]:
        """The fields to ask for."""
        return tuple(dict.fromkeys((*self.errors(), *self.doubtful)))

    def with_values(self, values: Values) -> PartSketch:
        """Return the sketch with further values; None removes one."""
        merged = {**self.values, **values}
        if merged.get("bytes") != self.values.get("bytes"):
            merged.pop("label", None)
        return replace(self, values={name: value for name, value in merged.items() if value is not None})

    def errors(self) -> dict[str, Text]:
        """Return what is wrong with each field; a part can be built if nothing is."""
        found = {}
        for name, info in self.model.model_fields.items():
            value = self.values.get(name)
            if value is None or (isinstance(value, str) and not value.strip()):
                if (info.is_required() and name not in _DERIVED_FIELDS) or name in self.doubtful:
                    found[name] = Text("a value is required")
            elif (error := _value_error(name, value)) is not None:
                found[name] = error
        return found or dict(_contradictions(self.values)) or dict(self._model_errors())

    def _model_errors(self) -> Iterator[tuple[str, Text]]:
        try:
            self.build("-")
        except ValidationError as error:
            yield from ((str(detail["loc"][0]), Text("this value is not possible")) for detail in error.errors())

    def build(self, part_id: str) -> Part:
        """Return the part; the sketch must have no errors."""
        values = {**self.values, "id": part_id}
        if issubclass(self.model, Drive):
            size = values["bytes"]
            values.setdefault("label", f"{size / TB:.4g} TB" if size >= TB else f"{size / GB:.0f} GB")
        return self.model.model_validate(values)


def sketch_of(part: Part, group: str) -> PartSketch:
    """Return all values of an existing part."""
    values = {name: _plain(getattr(part, name)) for name in PART_MODELS[group].model_fields if name != "price"}
    values["server_maker"] = part.server_maker or None
    return PartSketch(group, {name: value for name, value in values.items() if value is not None})


def parse_answers(model: type[Part], answers: Values, row_name: str) -> dict[str, Any]:
    """Return the data that the user has entered for a row; a text is read as its field requires.

    Raises
    ------
    InputFault
        If a text is no value of its field.
    """
    try:
        return {
            name: parse_field(model, name, value) if isinstance(value, str) else value
            for name, value in answers.items()
        }
    except InputFault as fault:
        raise InputFault(Text("{part}: {fault}", part=row_name, fault=fault.faults[0])) from None


def _plain(value: Any) -> Any:
    if isinstance(value, tuple):
        return tuple(map(_plain, value))
    return dict(value) if hasattr(type(value), "model_fields") else value


def _value_error(name: str, value: Any) -> Text | None:
    match value:
        case bool():
            return None
        case None:
            return None if name in _MAY_BE_UNSET else Text("a value is required")
        case dict():
            return next(filter(None, (_value_error(*item) for item in value.items())), None)
        case tuple() if not value:
            return None if name in _MAY_BE_EMPTY else Text("at least one entry is required")
        case tuple():
            return next(filter(None, (_value_error(name, item) for item in value)), None)
        case str() if name == "ean" and not (re.fullmatch(EAN_PATTERN, value) and is_valid_ean(value)):
            return Text("this is not a valid EAN: check the digits")
        case str() if len(value) > _MAX_TEXT_LENGTH and name != "note":
            return Text("at most {limit:character|characters}", limit=_MAX_TEXT_LENGTH)
        case int() | Fraction() if value < 0 or (value == 0 and name not in _MAY_BE_ZERO):
            text = Text("at least {limit:number}") if name in _MAY_BE_ZERO else Text("more than {limit:number}")
            return text.filled(limit=0)
        case int() | Fraction() if name not in _SIZE_FIELDS:
            limit = 1 if name == "core_share" else _MAX_NUMBER
            return Text("at most {limit:number}", limit=limit) if value > limit else None
    return None


def _contradictions(values: Values) -> Iterator[tuple[str, Text]]:
    if "threads" in values and values["threads"] < values["cores"]:
        yield "threads", Text("a processor has at least one thread per core")
    if "dimm_slots" in values and values["dimm_slots"] % values["sockets"]:
        yield "dimm_slots", Text("each socket must have the same number of memory slots")
    if values.get("full_load_minutes", 0) > values.get("half_load_minutes", 0):
        yield "full_load_minutes", Text("the runtime cannot be longer than at half load")
    if "chips" in values and not values.get("maximum_watts"):
        yield "maximum_watts", Text("a value is required")
    if values.get("typical_watts", 0) > values.get("maximum_watts", 0):
        yield "maximum_watts", Text("the maximum cannot be below the typical power draw")


def cpu_families(catalogue: Catalogue) -> list[str]:
    """Return the processor families that a catalogue knows."""
    of_servers = (family for server in catalogue.platforms for family in server.cpu_families)
    return sorted({*of_servers, *(cpu.family for cpu in catalogue.cpus)})


def known_values(model: type, name: str, catalogue: Catalogue) -> list[str]:
    """Return the values in use for a field that must match those of other parts; empty for other fields."""
    if name == "family" and model is not Cpu:
        return sorted({array.family for array in catalogue.arrays})
    if name in ("family", "cpu_families"):
        return cpu_families(catalogue)
    if name == "server_maker":
        return ["", *sorted({maker for server in catalogue.platforms for maker in server.makers})]
    if name in ("type", "memory_type"):
        return sorted({module.type for module in catalogue.memory})
    return sorted({tape.generation for tape in catalogue.tape_media}) if name == "generation" else []


def parse_field(model: type[Part], name: str, text: str) -> Any:
    """Return the value of a part's field from a command line: JSON, or else text that commas divide into a list.

    Raises
    ------
    InputFault
        If the part has no such field, or the value is not possible.

    Examples
    --------
    >>> parse_field(PART_MODELS["platforms"], "cpu_families", "SP5-9004,SP5-9005")
    ('SP5-9004', 'SP5-9005')
    """
    if name not in model.model_fields or name in (*_DERIVED_FIELDS, "price"):
        raise InputFault(Text("this kind of part has no field “{name}”", name=name[:60]))
    adapter: TypeAdapter[Any] = TypeAdapter(model.model_fields[name].rebuild_annotation())
    with suppress(ValidationError):
        return _plain(adapter.validate_json(text))
    for value in (text, text.split(",")):
        with suppress(ValidationError):
            return _plain(adapter.validate_python(value))
    raise InputFault(Text("{name}: this value is not possible", name=name))
