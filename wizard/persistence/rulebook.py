"""Read ``resources/rulebook.toml``."""

import tomllib
from collections import Counter
from collections.abc import Mapping
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

from wizard.assets import Assets, folder
from wizard.model.faults import InputFault, naming
from wizard.model.rulebook import Rule, Rulebook, RuleKind, rule_value
from wizard.model.text import Text
from wizard.persistence.faults import at


def read_rulebook(path: Path) -> Rulebook:
    """Read a rulebook.

    Raises
    ------
    InputFault
        If a rule lacks a field, has an unknown kind or an invalid value, or is duplicated; each such rule is named.
    """
    with naming(path), path.open("rb") as file:
        try:
            data = tomllib.load(file, parse_float=Decimal)
        except tomllib.TOMLDecodeError as error:
            raise InputFault(Text("is not valid TOML: {reason}", reason=str(error))) from None
        return _rulebook(data["rule"])


def _rulebook(entries: list[Mapping[str, Any]]) -> Rulebook:
    rules: list[Rule] = []
    faults: list[Text] = []
    for number, entry in enumerate(entries):
        name = entry.get("id", f"rule.{number}")
        try:
            rules.append(_rule(entry))
        except KeyError as missing:
            faults.append(at((name, missing.args[0]), Text("is missing")))
        except ValueError as error:
            faults.append(at((name,), Text("{message}", message=str(error))))
    times = Counter(rule.id for rule in rules)
    faults += [Text('"{id}" occurs {n:time|times}', id=id, n=n) for id, n in times.items() if n > 1]
    if faults:
        raise InputFault(*faults)
    return Rulebook(rules)


def _rule(entry: Mapping[str, Any]) -> Rule:
    return Rule(
        id=entry["id"],
        value=rule_value(entry["value"]),
        unit=entry["unit"],
        kind=RuleKind(entry["kind"]),
        text=entry["text"],
        source=entry["source"],
    )


@cache
def bundled_rulebook() -> Rulebook:
    """Return the rulebook bundled with the program."""
    return read_rulebook(folder(Assets.RESOURCES) / "rulebook.toml")
