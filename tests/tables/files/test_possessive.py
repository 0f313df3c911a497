"""Possessive groups, which Debian 12's Python matches wrongly when they are written directly."""

import re
from pathlib import Path

import wizard
from wizard.tables.files.possessive import repeated


def test_a_group_that_fails_halfway_consumes_nothing():
    assert re.match(repeated("<(?:Z|AA)1"), "<AB1").group() == ""
    assert re.fullmatch(repeated("ab?c"), "a") is None


def test_a_group_never_backtracks():
    assert re.match(repeated("ab"), "ababa").group() == "abab"
    assert re.match(repeated("ab") + "ab", "abab") is None


def test_no_other_module_writes_a_possessive_group():
    sources = Path(wizard.__file__).parent.rglob("*.py")
    names = [path.name for path in sources if re.search(rb"\)[*?+]\+", path.read_bytes())]
    assert names == ["possessive.py"]
