"""An offer for a customer who keeps a backup product sells no backup and promises nothing about it."""

from pathlib import Path

import pytest

from tests.support.documents.reading import pdf_text
from tests.support.offers.services import MESH, days_for, offer_for, project_with
from wizard.cli import main
from wizard.documents.offer.technical.failure_table import failure_scenarios
from wizard.documents.proofs.collect import collect_proofs
from wizard.persistence.projects import project_text

pytestmark = pytest.mark.slow


def test_no_backup_is_sold_or_missed_and_its_setup_is_a_service() -> None:
    project = project_with(10, preferences=MESH, backup={"wanted": True, "product": " Acme\nSafe "})
    offer = offer_for(project)
    assert (offer.design.backup, offer.design.backup_product) == (None, "Acme Safe")
    assert not [line for line in offer.lines if line.group == "backup"]
    assert {finding.rule for finding in offer.findings if "backup" in finding.rule} == {"backup.product"}
    outcomes = {str(scenario.consequences[0]): str(scenario.outcome) for scenario in failure_scenarios(offer)}
    assert outcomes["Recovery depends on your backup with Acme Safe, which we have not checked."] == "Not checked"
    assert "Fire or theft" not in outcomes
    assert not [proof for proof in collect_proofs(offer) if proof.chapter == "backup"]
    without = project_with(10, preferences=MESH, backup={"wanted": False})
    assert days_for(project)["installation"] == days_for(without)["installation"] + 1


def test_fixed_backup_server_takes_the_place_of_the_product() -> None:
    hardware = offer_for(project_with(10, preferences=MESH)).design.configuration
    design = offer_for(project_with(10, configuration=hardware, backup={"product": "Veeam"})).design
    assert (design.backup is not None, design.backup_product) == (True, "")


def test_documents_name_the_product_and_its_prerequisites(tmp_path: Path) -> None:
    path = tmp_path / "project.json"
    project = project_with(4, availability={"ha": False}, backup={"product": "Veeam"})
    path.write_text(project_text(project), encoding="utf-8")
    assert (
        main(["quote", str(path), "--out", str(tmp_path)])
        == main(["handover", str(path), "--out", str(tmp_path / "h")])
        == 0
    )
    text = " ".join(pdf_text(next(tmp_path.glob("*.pdf")).read_bytes()).split())
    assert "Backup by Veeam, provided by the customer" in text
    assert "Veeam needs a worker VM" in text
    assert "no backup" not in text.lower()
    assert "add the nodes to Veeam" in next(tmp_path.rglob("runbook.md")).read_text(encoding="utf-8")
