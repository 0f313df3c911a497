"""Inspect a model to find the known fields and allowed types at a location in a file."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin, get_type_hints

from annotated_types import MaxLen
from pydantic import BaseModel

Place = tuple[int | str, ...]


@cache
def fields_of(kind: Any) -> Mapping[str, Any] | None:
    """Return the annotations of a model's or dataclass's fields, or None for any other type."""
    if isinstance(kind, type) and issubclass(kind, BaseModel):
        return {field.alias or name: field.annotation for name, field in kind.model_fields.items()}
    if isinstance(kind, type) and dataclasses.is_dataclass(kind):
        return get_type_hints(kind, include_extras=True)
    return None


def kinds_at(shape: Any, place: Sequence[int | str]) -> list[Any]:
    """Return the types allowed at a location in the data; ``Any`` if the location is unknown."""
    kinds = _options(shape)
    for key in place:
        kinds = [inner for kind in kinds for inner in _options(_inside(kind, key))]
    return kinds


def place_of(shape: Any, loc: Sequence[int | str]) -> tuple[Place, bool]:
    """Convert a pydantic location to a path in the file, and report whether it ends in a plain union.

    A pydantic location also names the union member that was tried, which is not a key in the file.
    """
    place: list[int | str] = []
    kind, plain = shape, False
    for key in loc:
        options = _options(kind)
        plain = False
        if len(options) > 1:
            kind, plain = _member(options, key)
            continue
        kind = _inside(options[0], key)
        if key != "[key]":
            place.append(key)
    return tuple(place), plain


def paths_of(shape: Any, within: tuple[Any, ...] = ()) -> list[str]:
    """Return the dotted path of every field, such as ``workload.groups.count``, without list indices.

    A model already in ``ancestors`` (the project of a revision) is not entered again.
    """
    paths = []
    for kind in _options(shape):
        fields = fields_of(kind)
        if fields is not None and kind not in within:
            for name, annotation in fields.items():
                paths += [name, *(f"{name}.{inner}" for inner in paths_of(annotation, (*within, kind)))]
        elif get_origin(kind) in (tuple, list):
            paths += [path for entry in get_args(kind) if entry is not Ellipsis for path in paths_of(entry, within)]
    return paths


def overlong_lists(data: Any, shape: Any, place: Place = ()) -> Iterator[tuple[Place, int, int]]:
    """Yield the location, length and limit of each list that is too long, including in nested objects."""
    if not isinstance(data, dict):
        return
    for kind in _options(shape):
        for name, field in getattr(kind, "model_fields", {}).items():
            value = data.get(field.alias or name)
            if isinstance(value, list):
                most = next((limit.max_length for limit in field.metadata if isinstance(limit, MaxLen)), len(value))
                if len(value) > most:
                    yield (*place, name), len(value), most
            else:
                yield from overlong_lists(value, field.annotation, (*place, name))


def _options(annotation: Any) -> list[Any]:
    """Return the members of a union, or the annotation itself, without ``Annotated`` and null."""
    if get_origin(annotation) is Annotated:
        return _options(get_args(annotation)[0])
    if get_origin(annotation) in (Union, UnionType):
        return [option for member in get_args(annotation) if member is not NoneType for option in _options(member)]
    return [annotation]


def _member(options: Sequence[Any], tag: int | str) -> tuple[Any, bool]:
    """Return the member of a union that a tag names, and whether the union has no discriminator."""
    for option in options:
        for annotation in (fields_of(option) or {}).values():
            if get_origin(annotation) is Literal and tag in get_args(annotation):
                return option, False
    named = [option for option in options if getattr(option, "__name__", None) == tag]
    return (named[0] if named else Any), True


def _inside(kind: Any, key: int | str) -> Any:
    if (fields := fields_of(kind)) is not None:
        return fields.get(str(key), Any)
    arguments = get_args(kind)
    match get_origin(kind):
        case origin if origin is tuple and arguments:
            if arguments[-1] is Ellipsis:
                return arguments[0]
            return arguments[key] if isinstance(key, int) and key < len(arguments) else Any
        case origin if origin is list and arguments:
            return arguments[0]
        case origin if origin is dict and arguments:
            return arguments[1]
    return Any
