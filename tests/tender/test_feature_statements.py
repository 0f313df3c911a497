"""Statements on Proxmox have a source, and are shown beside the requirements that name their feature."""

import pytest

from wizard.documents.offer.source_urls import source_url
from wizard.model.inputs.tender import Requirement
from wizard.tender.answers import propose_answer
from wizard.tender.feature_statements import bundled_statements, find_statement


def test_every_statement_has_a_source_with_a_url():
    assert all(source_url(statement.source) for statement in bundled_statements().values())


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("VMs must be moved between hosts without downtime", "live-migration"),
        ("Anti-Affinitätsregeln für VMs", "affinity"),
        ("Wiederherstellung einzelner Dateien aus der Sicherung", "file-restore"),
        ("Support for VXLAN and a firewall", "overlay"),
        ("Each server has a TPM 2.0 module", None),
        ("Hot-plug power supplies", None),
    ],
)
def test_a_statement_is_found_but_answers_nothing(text, key):
    requirement = Requirement(1, "1", text, "exclusion")
    assert getattr(find_statement(requirement), "key", None) == key
    assert propose_answer(requirement, ()).status is None
