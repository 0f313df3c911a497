"""Change a project from a script, with the checks and messages of a project file."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, get_origin

from pydantic import BaseModel

from wizard.model.inputs.project import Project
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.text import Text
from wizard.persistence.faults import with_location
from wizard.persistence.model_fields import field_annotations, types_at
from wizard.persistence.projects import plain_project, plain_value, project_from_plain


def change_project(project: Project, changes: Mapping[str, object]) -> Project:
    """Return a validated copy of the project with new values by dotted path, and nothing else changed."""
    fields = plain_project(project)
    # An answer closes the open question about it.
    fields["unknown"] = [path for path in project.unknown if path not in changes]
    for path, value in changes.items():
        _set_value(fields, _split_path(path), plain_value(value))
    try:
        return project_from_plain(fields)
    except FileFault as fault:
        raise InputFault(*fault.faults) from None


def check_project(project: Project) -> None:
    """Raise InputFault if the project has a value that bypassed validation, as one set with ``model_copy`` does."""
    validated = change_project(project, {})
    if location := _find_plain_section(project, validated):
        raise InputFault(with_location(location, Text("was set without validation; use change_project")))


def types_of_path(path: str) -> list[Any]:
    """Return the types that a path of :func:`change_project` takes; ``Any`` if it is unknown."""
    return _types_of(_split_path(path))


def _types_of(names: list[str]) -> list[Any]:
    return types_at(Project, [int(name) if name.isdecimal() else name for name in names])


def _split_path(path: str) -> list[str]:
    """Return the names in a path. The key of a mapping may have dots itself, as in ``rules.ceph.copies``."""
    section, _, key = path.partition(".")
    if key and any(get_origin(kind) is dict for kind in _types_of([section])):
        return [section, key]
    return path.split(".")


def _set_value(fields: dict[str, Any], names: list[str], value: object) -> None:
    # An unknown key is set even to None, so that validation reports it.
    restores_default = value is None and _is_known_key(names)
    parent: Any = fields
    for depth in range(1, len(names)):
        key = _key_in(parent, names[:depth])
        if isinstance(parent, dict) and parent.get(key) is None:
            if restores_default and not any(name.isdecimal() for name in names[depth:]):
                return
            # A file omits empty sections and lists.
            parent[key] = [] if names[depth].isdecimal() else {}
        parent = parent[key]
    key = _key_in(parent, names)
    if value is None and isinstance(parent, list):
        del parent[int(key)]
    elif restores_default:
        parent.pop(key, None)
    else:
        parent[key] = value


def _is_known_key(names: list[str]) -> bool:
    """Return whether a path ends in a field of a record, or in an entry of a mapping such as ``survey``."""
    parents = _types_of(names[:-1])
    return any(get_origin(parent) is dict or names[-1] in (field_annotations(parent) or ()) for parent in parents)


def _key_in(parent: object, names: list[str]) -> str | int:
    """Return the last name of a path as a key of ``parent``, the object or list at the rest of the path."""
    name = names[-1]
    if isinstance(parent, dict):
        return name
    if not isinstance(parent, list):
        raise InputFault(with_location(names[:-1], Text("is a single value and has no fields")))
    rows = [str(row) for row in range(len(parent))]
    if name not in rows:
        fault = Text("does not exist; the list has {rows:entry|entries}, numbered from 0", rows=len(parent))
        raise InputFault(with_location(names, fault))
    return int(name)


def _find_plain_section(given: object, validated: object) -> list[str]:
    """Return the path of the first value that should be a model and is not, or an empty list."""
    children: list[tuple[str, object, object]] = []
    if isinstance(validated, BaseModel):
        children = [(name, getattr(given, name), value) for name, value in validated]
    elif isinstance(validated, tuple) and isinstance(given, tuple | list):
        children = [(str(row), *pair) for row, pair in enumerate(zip(given, validated, strict=False))]
    for name, given_child, validated_child in children:
        if isinstance(validated_child, BaseModel) and not isinstance(given_child, BaseModel):
            return [name]
        if location := _find_plain_section(given_child, validated_child):
            return [name, *location]
    return []
