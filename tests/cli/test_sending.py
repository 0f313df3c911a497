"""``quote --send``: atomic saving of a revision and its files, archived files, and the branding's company."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from wizard import cli
from wizard.flow.export.branding import BrandingService
from wizard.flow.offer.revision_labels import is_unchanged_since_sent
from wizard.flow.project.answers import validated_copy
from wizard.flow.project.opening import open_project
from wizard.model.brand import Brand
from wizard.model.project import Project
from wizard.persistence import sent_files
from wizard.persistence.faults import SaveFault
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.settings import FOLDER_VARIABLE

SHOP = Path("templates/examples/branch-shop.json")


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "settings"))
    (tmp_path / "work").mkdir()
    path = tmp_path / "work" / "p.json"
    write_project(project_with_vendor("Muster IT KG"), path)
    return path


def project_with_vendor(company: str) -> Project:
    shop = read_project(SHOP)
    return validated_copy(shop, offer=validated_copy(shop.offer, vendor=company))


def run_quote(project: Path, out: Path, *options: str) -> int:
    return cli.main(["quote", str(project), "--out", str(out), "--on", "2026-11-22", "--formats", "json", *options])


def folder_contents(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()} if folder.is_dir() else {}


def modify_project(project: Path, title: str) -> None:
    data = json.loads(project.read_text(encoding="utf-8"))
    project.write_text(json.dumps(data | {"mail_gateways": len(title)}), encoding="utf-8")


@pytest.mark.slow
def test_every_revision_keeps_its_files(project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    out = tmp_path / "out"
    assert run_quote(project, out, "--send") == 0
    first = folder_contents(out)
    modify_project(project, "x")
    assert run_quote(project, out, "--send") == 0
    both = folder_contents(out)
    assert len(both) == 2
    assert first.items() <= both.items()
    assert [name.split("_")[1] for name in sorted(both)] == ["RevA", "RevB"]
    assert all(name.endswith("_Angebot.json") for name in both), "it is a German offer"
    shutil.rmtree(out)
    capsys.readouterr()
    assert run_quote(project, out, "--revision", "a") == 0
    assert folder_contents(out) == first
    assert capsys.readouterr().out.splitlines() == [str(out / name) for name in first]
    assert run_quote(project, out, "--revision", "C") == 2
    assert "sent revisions: A, B" in capsys.readouterr().err


@pytest.mark.slow
def test_revision_without_archived_files_gives_an_error(
    project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run_quote(project, tmp_path / "out", "--send") == 0
    data = json.loads(project.read_text(encoding="utf-8"))
    del data["revisions"][0]["files"]
    project.write_text(json.dumps(data), encoding="utf-8")
    assert run_quote(project, tmp_path / "again", "--revision", "A") == 2
    assert "revision A: no files were kept when it was sent" in capsys.readouterr().err


@pytest.mark.slow
def test_no_revision_is_saved_if_writing_the_files_fails(project: Path, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("no folder", encoding="utf-8")
    assert run_quote(project, tmp_path / "file" / "out", "--send") == 2
    assert read_project(project) == project_with_vendor("Muster IT KG")
    assert [path.name for path in project.parent.iterdir()] == ["p.json"]


def test_no_files_remain_if_saving_the_revision_fails(
    project: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def raise_disk_full(*_: object) -> None:
        raise SaveFault(project, "No space left on device")

    monkeypatch.setattr(sent_files, "write_project", raise_disk_full)
    assert run_quote(project, tmp_path / "out", "--send") == 2
    assert folder_contents(tmp_path / "out") == {}
    assert [path.name for path in project.parent.iterdir()] == ["p.json"]


@pytest.mark.slow
def test_branding_company_is_the_default_vendor(project: Path, tmp_path: Path) -> None:
    BrandingService().save_brand(Brand(name="Systemhaus Beispiel GmbH"), None, activate=True)

    def quoted_vendor(name: str, *options: str) -> str:
        assert run_quote(project, tmp_path / name, *options) == 0
        (bill,) = folder_contents(tmp_path / name).values()
        return str(json.loads(bill)["vendor"])

    assert quoted_vendor("own") == "Muster IT KG"
    write_project(project_with_vendor(""), project)
    assert quoted_vendor("usual") == "Systemhaus Beispiel GmbH"
    assert quoted_vendor("plain", "--plain") == ""


@pytest.mark.slow
def test_project_opened_from_a_sent_pdf_includes_its_revision(project: Path, tmp_path: Path) -> None:
    assert run_quote(project, tmp_path, "--send", "--formats", "pdf") == 0
    (pdf_path,) = tmp_path.glob("*_RevA_*.pdf")
    opened = open_project(pdf_path)
    assert [revision.label for revision in opened.revisions] == ["A"]
    assert is_unchanged_since_sent(opened)
    assert opened.offer.number == read_project(project).offer.number
    assert opened.revisions[0].files == (), "they are kept where it was sent"


@pytest.mark.slow
def test_expired_revision_keeps_its_dates_until_it_is_renewed(project: Path, tmp_path: Path) -> None:
    assert run_quote(project, tmp_path / "sent", "--send") == 0
    assert run_quote(project, tmp_path / "later", "--on", "2029-03-01") == 0
    assert list(folder_contents(tmp_path / "later").values()) == list(folder_contents(tmp_path / "sent").values())
    assert run_quote(project, tmp_path / "renewed", "--on", "2029-03-01", "--send") == 0
    revisions = [(revision.label, str(revision.date)) for revision in read_project(project).revisions]
    assert revisions == [("A", "2026-11-22"), ("B", "2029-03-01")]
    assert run_quote(project, tmp_path / "refused", "--on", "2029-03-02", "--send") == 2
