"""Rulebook errors name the affected rule."""

from __future__ import annotations

from pathlib import Path

import pytest

from wizard.model.values.faults import InputFault
from wizard.persistence.rulebook import read_rulebook

_RULE_TEMPLATE = """
[[rule]]
id = "{id}"
value = {value}
unit = "bytes"
kind = "{kind}"
text = "A rule."
source = "Somebody"
"""


def test_each_invalid_rule_is_reported(tmp_path: Path) -> None:
    path = tmp_path / "rulebook.toml"
    rules = (("a.size", '"4"', "practice"), ("a.good", "4", "practice"), ("a.kind", "4", "hearsay"))
    incomplete = '[[rule]]\nid = "a.short"\nvalue = 4\n'
    path.write_text(
        "".join(_RULE_TEMPLATE.format(id=id, value=value, kind=kind) for id, value, kind in rules) + incomplete,
        encoding="utf-8",
    )
    with pytest.raises(InputFault) as caught:
        read_rulebook(path)
    size, kind, short = caught.value.lines
    assert size.startswith(f'{path}: a.size: "4" is not a valid size')
    assert kind == f'{path}: a.kind: "hearsay" is not one of "vendor", "upstream", "derived", "practice"'
    assert short == f"{path}: a.short.unit: is missing"


def test_duplicate_rule_is_reported(tmp_path: Path) -> None:
    path = tmp_path / "rulebook.toml"
    path.write_text(_RULE_TEMPLATE.format(id="a.b", value=4, kind="practice") * 2, encoding="utf-8")
    with pytest.raises(ValueError, match='rulebook\\.toml: "a\\.b" occurs 2 times'):
        read_rulebook(path)


def test_invalid_toml_is_reported(tmp_path: Path) -> None:
    path = tmp_path / "rulebook.toml"
    path.write_text("[[rule]\n", encoding="utf-8")
    with pytest.raises(ValueError, match=r"rulebook\.toml: is not valid TOML: .*line 1"):
        read_rulebook(path)
