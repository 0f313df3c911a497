"""Field paths of a project, converted to readable labels."""

from __future__ import annotations

import pytest

from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.ui.text.field_paths import describe_field_error


@pytest.mark.parametrize(
    ("line", "english", "german"),
    [
        (
            "workload.groups.0.memory: is missing",
            "Workload, VMs, row 1, Memory / VM: is missing",
            "Workload, VMs, Zeile 1, RAM / VM: is missing",
        ),
        ("sites.11.name: a: b", "Sites, row 12, Name: a: b", "Standorte, Zeile 12, Name: a: b"),
        (
            "workload.groups.0.vcpu: unknown",
            "Workload, VMs, row 1, “vcpu”: unknown",
            "Workload, VMs, Zeile 1, „vcpu“: unknown",
        ),
        # For other file types, only the row numbers are converted to count from one.
        ("cpus.0.cores: 0", "“cpus”, row 1, “cores”: 0", "„cpus“, Zeile 1, „cores“: 0"),
        ("line 3, column 4: is not valid JSON", *["line 3, column 4: is not valid JSON"] * 2),
        ("prices.csv: is empty", *["prices.csv: is empty"] * 2),
        ("nothing to offer", *["nothing to offer"] * 2),
    ],
)
def test_path_becomes_labels_and_rows_count_from_one(line: str, english: str, german: str) -> None:
    assert describe_field_error(line, ENGLISH) == english
    assert describe_field_error(line, language("de")) == german
