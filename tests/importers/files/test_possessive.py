"""Possessive groups, which Debian 12's Python matches wrongly when they are written directly."""

import re
from pathlib import Path

import pytest

import wizard
from wizard.importers.files.possessive import optional, repeated


@pytest.mark.parametrize("group", [optional, repeated])
def test_a_group_that_fails_halfway_consumes_nothing(group):
    assert re.match(group("<(?:Z|AA)1"), "<AB1").group() == ""
    assert re.fullmatch(group("ab?c"), "a") is None


@pytest.mark.parametrize(("group", "matched"), [(optional, "ab"), (repeated, "abab")])
def test_a_group_never_backtracks(group, matched):
    assert re.match(group("ab"), "ababa").group() == matched
    assert re.match(group("ab") + "ab", matched) is None


def test_no_other_module_writes_a_possessive_group():
    sources = Path(wizard.__file__).parent.rglob("*.py")
    names = [path.name for path in sources if re.search(rb"\)[*?+]\+", path.read_bytes())]
    assert names == ["possessive.py"]
