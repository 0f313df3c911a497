"""Types of arguments that several commands take."""

from __future__ import annotations

import argparse


def parse_name_value(argument: str) -> tuple[str, str]:
    """Parse ``NAME=VALUE``."""
    name, separator, value = argument.partition("=")
    if not separator or not name or not value:
        raise argparse.ArgumentTypeError(f"{argument} is not in the format NAME=VALUE")
    return name, value


def parse_column_mapping(argument: str) -> tuple[str, str]:
    """Parse ``FIELD=HEADING``; an empty heading marks the column as absent."""
    field, separator, heading = argument.partition("=")
    if separator and field and not heading:
        return field, ""
    return parse_name_value(argument)
