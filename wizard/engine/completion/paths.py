"""Read and replace the value at a path in a configuration."""

from __future__ import annotations

from typing import Any

from wizard.model.inputs.answers import validated_copy
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import PoolLayout
from wizard.model.results.bill import ConfigurationPath


def _index_of(items: tuple[Any, ...], key: str | int) -> int | None:
    if isinstance(key, int):
        return key if key < len(items) else None
    names = [item.medium if isinstance(item, PoolLayout) else item.networks[0] for item in items]
    return names.index(key) if key in names else None


def value_at(configuration: Configuration, path: ConfigurationPath) -> Any:
    """Return the value at a path; None if the path no longer exists."""
    value: Any = configuration
    for key in path:
        if isinstance(value, tuple):
            value = None if (index := _index_of(value, key)) is None else value[index]
        elif value is not None:
            value = getattr(value, str(key))
    return value


def with_value(configuration: Configuration, path: ConfigurationPath, value: object) -> Configuration:
    """Return a configuration with another value at a path; None removes an element of a list.

    Raises
    ------
    pydantic.ValidationError
        If no configuration can have that value.
    """
    if not path:
        assert isinstance(value, Configuration)
        return value
    parent = value_at(configuration, path[:-1])
    if not isinstance(parent, tuple):
        return with_value(configuration, path[:-1], validated_copy(parent, **{str(path[-1]): value}))
    index = _index_of(parent, path[-1])
    assert index is not None
    replacement = () if value is None else (value,)
    return with_value(configuration, path[:-1], (*parent[:index], *replacement, *parent[index + 1 :]))
