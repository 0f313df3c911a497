"""Commands that overwrite existing files, and their terminal output."""

from __future__ import annotations

import json
import stat
from pathlib import Path

import pytest

from wizard import cli
from wizard.flow.sizing import own_sizer
from wizard.model.values.faults import FileFault
from wizard.persistence.settings import FOLDER_VARIABLE, Settings, write_settings

INVENTORY = "VM,Powerstate,CPUs,Memory,Total disk capacity MiB\n{name},poweredOn,2,4096,40960\n"
PROJECT = {
    "format": "rackwright-project/1",
    "workload": {"groups": [{"vcpus": 2, "memory": "4 GiB", "disk": "20 GiB"}]},
}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "config"))
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    return tmp_path / "work"


def run_import(vm_name: str, out: Path) -> int:
    Path("RVTools_tabvInfo.csv").write_text(INVENTORY.format(name=vm_name), encoding="utf-8")
    return cli.main(["import", "RVTools_tabvInfo.csv", "--out", str(out)])


def test_import_backs_up_every_project_it_overwrites(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    project = folder / "mill.json"
    project.write_text('{"worked on": "for a day"}', encoding="utf-8")
    assert run_import("first", project) == 0
    errors = capsys.readouterr().err
    (backup,) = folder.glob("mill-*.json.bak")
    assert str(backup) in errors
    assert run_import("second", project) == 0
    assert run_import("third", project) == 0
    texts = [file.read_text(encoding="utf-8") for file in folder.glob("mill*")]
    for marker in ("for a day", "first", "second", "third"):
        assert any(marker in text for text in texts), marker
    assert [file.name for file in folder.glob("*.json")] == ["mill.json"], "a script finds one project"
    capsys.readouterr()
    before = sorted(folder.iterdir())
    assert run_import("third", project) == 0
    assert capsys.readouterr().err == "", "nothing was replaced by the same"
    assert sorted(folder.iterdir()) == before


@pytest.mark.posix
def test_prices_command_backs_up_the_existing_catalogue(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "list.csv").write_text("Part,Price,Currency\nnic-1g-4,100,EUR\n", encoding="utf-8")
    args = ["prices", "list.csv", "--map", "part=Part", "--map", "selling=Price", "--out"]
    assert cli.main([*args, "new.json"]) == 0, capsys.readouterr()
    assert stat.S_IMODE((folder / "new.json").stat().st_mode) == 0o600
    (folder / "shared.json").write_text("of a colleague", encoding="utf-8")
    (folder / "shared.json").chmod(0o644)
    assert cli.main([*args, "shared.json"]) == 0
    (backup,) = folder.glob("shared-*.bak")
    assert backup.read_text(encoding="utf-8") == "of a colleague"
    assert backup.name in capsys.readouterr().err
    assert stat.S_IMODE((folder / "shared.json").stat().st_mode) == 0o644, "who may read it has been decided"


def test_schema_command_backs_up_the_existing_file(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "rackwright-layout-1.schema.json").write_text("with own remarks", encoding="utf-8")
    assert cli.main(["schema", "layout", "--out", "."]) == 0
    out, errors = capsys.readouterr()
    assert out.splitlines() == ["rackwright-layout-1.schema.json"]
    (backup,) = folder.glob("*.bak")
    assert backup.name in errors


@pytest.mark.slow
def test_control_characters_in_a_title_are_not_printed(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    title = "Mill\u001b[2J\u009b31m\u0000\nRecommended: nothing"
    (folder / "p.json").write_text(json.dumps({**PROJECT, "title": title}), encoding="utf-8")
    assert cli.main(["size", "p.json"]) == 0
    out = capsys.readouterr().out
    assert out.splitlines()[0] == "Mill[2J31m Recommended: nothing"
    assert not any(char in out for char in "\u001b\u009b\u0000")
    assert cli.main(["size", "p.json", "--json"]) == 0
    assert "\u009b" not in capsys.readouterr().out


@pytest.mark.slow
def test_a_missing_catalogue_is_reported(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "p.json").write_text(json.dumps(PROJECT), encoding="utf-8")
    write_settings(Settings(catalogue="/gone/own.json"))
    assert cli.main(["size", "p.json", "--json"]) == 2
    out, errors = capsys.readouterr()
    assert (out, errors.startswith("/gone/own.json: "), "--bundled-catalogue" in errors) == ("", True, True)
    assert cli.main(["size", "p.json", "--brief", "--bundled-catalogue"]) == 0
    with pytest.raises(FileFault, match=r"own\.json"):
        own_sizer()


def test_examples_are_listed_and_copied_as_projects(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert cli.main(["examples"]) == 0
    assert "vmware-replacement: VMware replacement. 100 VMs migrate" in capsys.readouterr().out
    (folder / "mine").mkdir()
    existing = folder / "mine" / "fleet.rackwright"
    existing.write_text("worked on for a day", encoding="utf-8")
    assert cli.main(["examples", "--out", "mine"]) == 0
    captured = capsys.readouterr()
    assert str(Path("mine/vmware-replacement.rackwright")) in captured.out
    assert len(list(Path("mine").glob("*.rackwright"))) == 10
    assert json.loads(existing.read_text(encoding="utf-8"))["format"] == "rackwright-project/1"
    (backup,) = Path("mine").glob("fleet-*.bak")
    assert backup.name in captured.err
    assert backup.read_text(encoding="utf-8") == "worked on for a day"
    assert cli.main(["capacity", "mine/three-hosts-ceph.json"]) == 0
