"""``quote --send``: atomic saving of a revision and its files, archived files, and the branding's company."""

from __future__ import annotations

import json
import shutil
from collections import Counter
from datetime import date
from decimal import Decimal
from fnmatch import fnmatchcase
from pathlib import Path
from typing import get_args

import pytest

from tests.support.offers.sent_results import with_other_prices
from tests.support.prices.costs import COST_ONLY, sizer_with_costs
from wizard import cli
from wizard.flow.opening import open_project
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.project import Project
from wizard.model.parts.article import Accessory
from wizard.model.parts.catalogue import Catalogue
from wizard.offer.currency import change_currency
from wizard.offer.items.position_edits import add_position
from wizard.offer.revision_labels import is_unchanged_since_sent
from wizard.persistence import sent_files
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.faults import SaveFault
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.settings import FOLDER_VARIABLE
from wizard.project.answers import validated_copy
from wizard.sending.branding import BrandingService

SHOP = Path("tests/data/deals/branch-shop.json")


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


@pytest.mark.slow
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
    BrandingService().save_edits(Brand(name="Systemhaus Beispiel GmbH"), None)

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


def change_project(path: Path, answers: dict[str, object]) -> None:
    write_project(with_answers(read_project(path), answers), path)


def catalogue_file(folder: Path, catalogue: Catalogue) -> str:
    write_catalogue(catalogue, folder / "catalogue.json")
    return str(folder / "catalogue.json")


@pytest.mark.slow
def test_unchanged_revision_is_exported_from_its_archive(
    project: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    formats = ("--formats", "pdf,xlsx,csv,json,docx")
    assert run_quote(project, tmp_path / "sent", "--send", *formats) == 0
    monkeypatch.setattr("wizard.flow.quoting.file_content", lambda *_, **__: b"a later version's layout")
    assert run_quote(project, tmp_path / "again", "--on", "2027-06-01", *formats) == 0
    assert len(folder_contents(tmp_path / "sent")) == 5
    assert folder_contents(tmp_path / "again") == folder_contents(tmp_path / "sent")


@pytest.mark.slow
def test_another_language_or_view_is_rendered_from_the_stored_result(project: Path, tmp_path: Path) -> None:
    english = ("--language", "en", "--formats", "docx,json")
    twin = Path(shutil.copy(project, tmp_path / "twin.json"))
    assert run_quote(twin, tmp_path / "expected", "--send", *english) == 0
    assert run_quote(project, tmp_path / "sent", "--send", "--formats", "docx,json") == 0
    later = ("--on", "2027-06-01", "--catalogue", catalogue_file(tmp_path, with_other_prices(1).catalogue))
    assert run_quote(project, tmp_path / "english", *english, *later) == 0
    assert folder_contents(tmp_path / "english") == folder_contents(tmp_path / "expected")
    assert run_quote(project, tmp_path / "internal", "--view", "internal", *later) == 0
    ((name, bill),) = folder_contents(tmp_path / "internal").items()
    assert fnmatchcase(name, "*_RevA_*_intern.json")
    assert str(read_project(project).revisions[0].total_net) in bill.decode()


@pytest.mark.slow
def test_archived_file_that_was_edited_is_not_exported(project: Path, tmp_path: Path) -> None:
    assert run_quote(project, tmp_path / "sent", "--send") == 0
    (archived,) = project.parent.glob("sent-offers/*/*.json")
    archived.write_bytes(b"edited")
    assert run_quote(project, tmp_path / "again") == 0
    assert folder_contents(tmp_path / "again") == folder_contents(tmp_path / "sent")


@pytest.mark.slow
def test_second_draft_keeps_the_first_and_says_so(
    project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    out = tmp_path / "out"
    change_project(project, {"offer.number": "AN-1", "customer.country": "DE"})
    assert [run_quote(project, out, "--language", "en") for _ in range(2)] == [0, 0]
    ((name, first),) = folder_contents(out).items()
    assert (name.startswith("AN-1_RevA-draft_"), capsys.readouterr().err) == (True, "")
    change_project(project, {"offer.discount_percent": Decimal(5)})
    assert run_quote(project, out, "--language", "en") == 0
    (kept,) = out.glob("*.bak")
    assert kept.read_bytes() == first != (out / name).read_bytes()
    assert f"{kept}: the file of this name had other content" in capsys.readouterr().err


@pytest.mark.slow
def test_offer_is_exported_and_sent_after_a_change_of_currency(project: Path, tmp_path: Path) -> None:
    out = tmp_path / "out"
    formats = ("--formats", "pdf,xlsx,json", "--language", "en")
    write_project(add_position(read_project(project), "Installation", unit_net=Decimal(900)), project)
    assert run_quote(project, out, "--send", *formats) == 0
    sent = folder_contents(out)
    kronor = OfferCurrency(code="SEK", rate=Decimal(11), date=date(2026, 11, 22))
    write_project(change_currency(read_project(project), kronor, "EUR"), project)
    assert [run_quote(project, out, *formats, *send) for send in ((), ("--send",))] == [0, 0]
    assert sent.items() <= folder_contents(out).items()
    assert Counter(name.split("_")[1] for name in folder_contents(out)) == {"RevA": 3, "RevB-draft": 3, "RevB": 3}
    first, second = read_project(project).revisions
    assert (second.currency, second.total_net, second.configuration) == (
        "SEK",
        first.total_net * 11,
        first.configuration,
    )


@pytest.mark.slow
def test_margin_below_the_floor_names_the_way_forward(
    project: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def send(cost_tenths: int, *options: str) -> str:
        catalogue = catalogue_file(tmp_path, orderable_catalogue(cost_tenths))
        status = run_quote(project, tmp_path / "out", "--send", "--language", "en", "--catalogue", catalogue, *options)
        return capsys.readouterr().err if status else ""

    terms = {"offer.mode": "binding", "offer.markup_percent": Decimal(25), "offer.margin_floor_percent": Decimal(15)}
    change_project(project, terms)
    assert send(5) == ""
    assert "(--reprice)" in send(8), "the sent prices are now below the floor"
    assert send(8, "--reprice") == ""
    change_project(project, {"offer.discount_percent": Decimal(12)})
    assert fnmatchcase(send(8), "*(--view internal) shows why. Change the prices, or *(offer.margin_reason).*")
    change_project(project, {"offer.margin_reason": "New customer"})
    assert send(8) == ""


def orderable_catalogue(cost_tenths: int) -> Catalogue:
    """Return a catalogue with valid purchase prices and all details that a binding offer needs."""
    catalogue = sizer_with_costs(cost_tenths, COST_ONLY).catalogue
    details = {"number": "EX-1", "sold_as": "Example", "warranty": "3 years", "includes": get_args(Accessory)}
    lists = {name: tuple(part.model_copy(update=details) for part in parts) for name, parts in catalogue.groups.items()}
    return catalogue.model_copy(update={**lists, "indicative": False})
