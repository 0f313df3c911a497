"""Read ``resources/rulebook.toml`` and the processor scores that its rules use."""

import tomllib
from collections import Counter
from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction
from functools import cache
from pathlib import Path
from typing import Any

from wizard.assets import AssetKind, asset_folder
from wizard.model.values.faults import InputFault, with_fault_source
from wizard.model.values.processors import ProcessorScore, ProcessorScores
from wizard.model.values.rulebook import Rule, Rulebook, RuleKind, parse_rule_value
from wizard.model.values.text import Text
from wizard.persistence.faults import describe_toml_error, format_json_value, quote_names, with_location


def read_rulebook(path: Path) -> Rulebook:
    """Read a rulebook.

    Raises
    ------
    InputFault
        If a rule lacks a field, has an unknown kind or an invalid value, or is duplicated; each such rule is named.
    """
    with with_fault_source(path), path.open("rb") as file:
        try:
            data = tomllib.load(file, parse_float=Decimal)
        except tomllib.TOMLDecodeError as error:
            raise InputFault(describe_toml_error(error)) from None
        return _parse_rulebook(data["rule"])


def _parse_rulebook(entries: list[Mapping[str, Any]]) -> Rulebook:
    rules: list[Rule] = []
    faults: list[Text] = []
    for number, entry in enumerate(entries):
        name = entry.get("id", f"rule.{number}")
        try:
            rules += map(_parse_rule, _for_each_standard(entry))
        except KeyError as missing:
            faults.append(with_location((name, missing.args[0]), Text("is missing")))
        except InputFault as error:
            faults.append(with_location((name,), error.fault))
    id_counts = Counter(rule.id for rule in rules)
    faults += [Text('"{id}" occurs {n:time|times}', id=id, n=n) for id, n in id_counts.items() if n > 1]
    if faults:
        raise InputFault(*faults)
    return Rulebook(rules, _bundled_processor_scores())


def _bundled_processor_scores() -> ProcessorScores:
    text = (asset_folder(AssetKind.RESOURCES) / "processors.toml").read_text(encoding="utf-8")
    return ProcessorScores(
        ProcessorScore(name, Fraction(points) / cores, is_old=period == "until_2018")
        for period, models in tomllib.loads(text, parse_float=Decimal).items()
        for name, (cores, points) in models.items()
    )


def _for_each_standard(entry: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return one entry for each design standard that an entry has a value for, or else the entry itself."""
    if "standards" not in entry:
        return [entry]
    return [{**entry, "id": f"{entry['id']}.{name}", "value": value} for name, value in entry["standards"].items()]


def _parse_rule(entry: Mapping[str, Any]) -> Rule:
    return Rule(
        id=entry["id"],
        value=parse_rule_value(entry["value"]),
        unit=entry["unit"],
        kind=_parse_kind(entry["kind"]),
        text=entry["text"],
        source=entry["source"],
    )


def _parse_kind(name: Any) -> RuleKind:
    if name not in list(RuleKind):
        allowed = quote_names(RuleKind)
        raise InputFault(Text("{value} is not one of {allowed}", value=format_json_value(name), allowed=allowed))
    return RuleKind(name)


@cache
def bundled_rulebook() -> Rulebook:
    """Return the rulebook bundled with the program."""
    return read_rulebook(asset_folder(AssetKind.RESOURCES) / "rulebook.toml")
