"""Get, set and clear a project's answers by dotted path."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Annotated, Any, get_args, get_origin

from pydantic import BaseModel

from wizard.model.inputs.offer_terms import RunningCosts
from wizard.model.inputs.project import Availability, Backup, Keep, Project, Site
from wizard.model.parts.servers import HostLoad

AnswerChanges = Mapping[str, object]
"""New answers by dotted path; None clears an answer."""

_OPTIONAL_SECTIONS: dict[str, Callable[[], BaseModel]] = {
    "availability": Availability,
    "backup": Backup,
    "keep": Keep,
    "load": HostLoad,
    "costs": RunningCosts,
}


def validated_copy[Model: BaseModel](model: Model, **changes: Any) -> Model:
    """Return a revalidated copy of a frozen model with some fields changed.

    Raises
    ------
    pydantic.ValidationError
        If a new value is invalid.
    """
    fields = {name: getattr(model, name) for name in model.model_fields_set}
    return type(model).model_validate(fields | changes)


def get_answer(project: Project, path: str) -> Any:
    """Return the answer at a dotted path, such as ``availability.rpo_minutes`` or ``sites.0.name``."""
    value: Any = project
    for name in path.split("."):
        if value is None:
            return None
        value = value[int(name)] if isinstance(value, tuple) else getattr(value, name)
    return value


def is_answered(project: Project, path: str) -> bool:
    """Return whether the field at ``path`` is set explicitly rather than left at its default."""
    parent_path, _, name = path.rpartition(".")
    parent = get_answer(project, parent_path) if parent_path else project
    return parent is not None and name in parent.model_fields_set


def differs_from_default(project: Project, path: str) -> bool:
    """Return whether the value at ``path`` is other than the model's default."""
    parent_path, _, name = path.rpartition(".")
    parent = get_answer(project, parent_path) if parent_path else project
    return parent is not None and getattr(parent, name) != type(parent).model_fields[name].default


def answer_types(path: str) -> set[Any]:
    """Return the types that the field at ``path`` accepts, including that of None if it is optional."""
    types: set[Any] = {Project}
    for name in path.split("."):
        model = next(member for member in types if member is not type(None))
        types = set(_plain_types(model.model_fields[name].annotation))
    return types


def _plain_types(annotation: Any) -> Iterator[Any]:
    members = get_args(annotation)
    if not members:
        yield annotation
    if get_origin(annotation) is Annotated:
        members = members[:1]  # the others are metadata
    for member in members:
        yield from _plain_types(member)


def with_answer(project: Project, path: str, value: Any) -> Project:
    """Return the project with the answer at ``path`` replaced; None clears it.

    Raises
    ------
    pydantic.ValidationError
        If the answer is invalid.
    """
    result = _set_path(project, path.split("."), value)
    assert isinstance(result, Project)
    if path in result.unknown:
        # Setting an answer closes the open question.
        result = validated_copy(result, unknown=tuple(other for other in result.unknown if other != path))
    return result


def with_answers(project: Project, changes: AnswerChanges) -> Project:
    """Return the project with several answers replaced in the given order; see :func:`with_answer`."""
    for path, value in changes.items():
        project = with_answer(project, path, value)
    return project


def _set_path(parent: Any, names: list[str], value: Any) -> Any:
    name, *rest = names
    if isinstance(parent, tuple):
        row = int(name)
        return (*parent[:row], _set_path(parent[row], rest, value) if rest else value, *parent[row + 1 :])
    if not rest:
        return _unset_field(parent, name) if value is None else validated_copy(parent, **{name: value})
    child = getattr(parent, name)
    if child is None:
        child = _OPTIONAL_SECTIONS[name]()
    child = _set_path(child, rest, value)
    is_optional = name in _OPTIONAL_SECTIONS or (name == "preferences" and isinstance(parent, Site))
    if is_optional and not child.model_fields_set:
        # The section's last answer was cleared, so unset the section too.
        return _unset_field(parent, name)
    return validated_copy(parent, **{name: child})


def _unset_field(model: BaseModel, name: str) -> BaseModel:
    fields = {field: getattr(model, field) for field in model.model_fields_set if field != name}
    return type(model).model_validate(fields)
