"""A folder that refuses access or has gone is an ordinary event for every command."""

import ast
import errno

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.paths import ROOT
from tests.support.shares import bound_by_permissions, hanging, refusing
from wizard import cli
from wizard.flow.sizing import own_sizer
from wizard.model.inputs.brand import Brand
from wizard.model.values.faults import FileFault
from wizard.paths import check_path
from wizard.persistence.brands import replace_brand
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.projects import write_project
from wizard.prices.catalogue.service import CatalogueService
from wizard.sending.branding import BrandingService

OWN_FILES_ONLY = {"assets.py", "persistence/languages.py", "ui/help/guide.py"}
DIRECTORY_ENTRIES = {"persistence/project_folders.py"}


def test_no_other_code_asks_whether_a_path_exists():
    checks = {"exists", "lexists", "is_file", "is_dir", "isfile", "isdir"}
    askers = {
        path.relative_to(ROOT / "wizard").as_posix()
        for path in (ROOT / "wizard").rglob("*.py")
        if any(f".{name}(" in path.read_text(encoding="utf-8") for name in checks)
        for node in ast.walk(ast.parse(path.read_bytes()))
        if isinstance(node, ast.Call) and getattr(node.func, "attr", None) in checks
    }
    assert askers == OWN_FILES_ONLY | DIRECTORY_ENTRIES


@pytest.mark.posix
def test_a_refused_path_is_told_from_a_missing_one(tmp_path):
    share = tmp_path / "share"
    share.mkdir()
    (share / "deal").touch()
    (share / "loop").symlink_to("loop")
    names = ("", "deal", "gone", "deal/below", "x" * 300, "null\0", "loop")
    kinds = [check_path(share / name).kind for name in names]
    assert kinds == ["folder", "file", "missing", "missing", "missing", "missing", "unreadable"]
    with bound_by_permissions(), refusing(share):
        statuses = [check_path(share / name) for name in names[:3]]
    assert {(status.kind, status.error.errno) for status in statuses} == {("unreadable", errno.EACCES)}


def test_a_path_that_does_not_answer_in_time_is_unreadable(tmp_path):
    with hanging(tmp_path):
        status = check_path(tmp_path, timeout_seconds=0.01)
    assert (status.kind, status.error.errno) == ("unreadable", errno.ETIMEDOUT)


@pytest.fixture
def office(tmp_path, monkeypatch):
    """Work in a folder with a project, and a share that holds a project, a list, a catalogue and a branding."""
    monkeypatch.chdir(tmp_path)
    share = tmp_path / "share"
    share.mkdir()
    for folder in (tmp_path, share):
        write_project(deal_of(4).project, folder / "deal.rackwright")
    (share / "list.csv").write_text("Name,vCPUs,RAM (GiB),Disk (GiB)\nweb,2,4,50\n", encoding="utf-8")
    CatalogueService().save_as(bundled_catalogue(), share / "own.json")
    CatalogueService().activate_catalogue(None)
    replace_brand(Brand(name="Imaginary Ltd"), share / "brand", None)
    return share


@pytest.mark.posix
@pytest.mark.sweep
@pytest.mark.parametrize(
    "command",
    [
        "size share/deal.rackwright",
        "import share/list.csv",
        "import share",
        "size share/list.csv",
        "size deal.rackwright --catalogue share/own.json",
        "quote deal.rackwright --document bill --formats csv --out share",
        "quote deal.rackwright --document bill --formats csv --out share/new",
        "quote deal.rackwright --document bill --brand share/brand --out out",
        "handover deal.rackwright --out share",
        "prices share/list.csv --out own.json",
        "prices --set ram-rdimm-64.net=500 --out share/own.json",
        "tender deal.rackwright --requirements share/list.csv --out out",
        "examples --out share",
    ],
)
def test_a_command_names_the_refusal(office, capsys, command):
    with bound_by_permissions(), refusing(office):
        status = cli.main(command.split())
    message = capsys.readouterr().err
    assert (status, "Permission denied" in message) == (2, True), message
    assert "no file with this name exists" not in message


@pytest.mark.posix
def test_example_prices_never_replace_a_refused_catalogue(office, capsys):
    CatalogueService().activate_catalogue(office / "own.json")
    with bound_by_permissions(), refusing(office):
        assert cli.main(["size", "deal.rackwright", "--on", str(DAY)]) == 2
        with pytest.raises(FileFault, match="Permission denied"):
            own_sizer()
    assert "own.json: cannot be read: Permission denied" in capsys.readouterr().err


@pytest.mark.posix
def test_a_refused_catalogue_or_branding_is_not_called_missing_when_saved(office):
    catalogue, catalogue_version = CatalogueService().activate_catalogue(office / "own.json")
    BrandingService().activate_brand(office / "brand")
    brand, brand_version = BrandingService().read_active()
    with bound_by_permissions(), refusing(office):
        with pytest.raises(PermissionError):
            CatalogueService().save_edits(catalogue, catalogue_version)
        with pytest.raises(PermissionError):
            BrandingService().save_edits(brand, brand_version)
