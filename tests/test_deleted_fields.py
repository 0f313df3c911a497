"""A field that has left a published schema is named in the changelog's table for scripts."""

import re

import pytest

from tests.support.paths import ROOT
from tests.support.schema_fields import FILE_NAME, published_fields, recorded_fields

RELEASES = sorted(path.parent for path in (ROOT / "tests/data/releases").glob(f"*/{FILE_NAME}"))


def names_in_upgrade_tables():
    """Return the words in code style of each row's first cell, under every heading “Upgrading scripts”."""
    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    rows = []
    for table in re.findall(r"^### Upgrading scripts$(.*?)^##", changelog, re.MULTILINE | re.DOTALL):
        for cell in re.findall(r"^\|([^|]*)", table, re.MULTILINE):
            rows.append(set(re.findall(r"\w+", " ".join(re.findall(r"`([^`]*)`", cell)))))
    return rows


def unnamed_fields(earlier, current, rows):
    """Return the deleted fields that no row names. The fields of a deleted parent need no row of their own."""
    deleted = earlier - current
    parents = {field.partition(".")[0] for field in current}
    unnamed = []
    for field in sorted(deleted):
        parent, _, name = field.partition(".")
        if parent in parents and not any(name in row for row in rows):
            unnamed.append(field)
    return unnamed


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES, ids=lambda path: path.name)
def test_every_deleted_field_has_a_row(release):
    assert unnamed_fields(recorded_fields(release), published_fields(), names_in_upgrade_tables()) == []


def test_a_deleted_field_without_a_row_is_found():
    earlier = {"project:project.budget", "project:budget.net", "project:budget.limit", "project:limit.amount"}
    current = {"project:project.budget", "project:budget.net"}
    assert unnamed_fields(earlier, current, names_in_upgrade_tables()) == ["project:budget.limit"]
    assert unnamed_fields(earlier, current, [{"budget", "limit"}]) == []
