"""Commands that write where something lies already, and what they print of it."""

from __future__ import annotations

import json
import stat
from pathlib import Path

import pytest

from wizard import cli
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


def imported(name: str, out: Path) -> int:
    Path("RVTools_tabvInfo.csv").write_text(INVENTORY.format(name=name), encoding="utf-8")
    return cli.main(["import", "RVTools_tabvInfo.csv", "--out", str(out)])


def test_an_import_keeps_every_project_that_was_there(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    project = folder / "mill.json"
    project.write_text('{"worked on": "for a day"}', encoding="utf-8")
    assert imported("first", project) == 0
    said = capsys.readouterr().err
    (kept,) = folder.glob("mill-*.json.bak")
    assert str(kept) in said
    assert imported("second", project) == 0
    assert imported("third", project) == 0
    texts = [file.read_text(encoding="utf-8") for file in folder.glob("mill*")]
    for words in ("for a day", "first", "second", "third"):
        assert any(words in text for text in texts), words
    assert [file.name for file in folder.glob("*.json")] == ["mill.json"], "a script finds one project"
    capsys.readouterr()
    before = sorted(folder.iterdir())
    assert imported("third", project) == 0
    assert capsys.readouterr().err == "", "nothing was replaced by the same"
    assert sorted(folder.iterdir()) == before


@pytest.mark.posix
def test_a_price_list_keeps_the_catalogue_that_was_there(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "list.csv").write_text("Part,Price,Currency\nnic-1g-4,100,EUR\n", encoding="utf-8")
    words = ["prices", "list.csv", "--map", "part=Part", "--map", "selling=Price", "--out"]
    assert cli.main([*words, "new.json"]) == 0, capsys.readouterr()
    assert stat.S_IMODE((folder / "new.json").stat().st_mode) == 0o600
    (folder / "shared.json").write_text("of a colleague", encoding="utf-8")
    (folder / "shared.json").chmod(0o644)
    assert cli.main([*words, "shared.json"]) == 0
    (kept,) = folder.glob("shared-*.bak")
    assert kept.read_text(encoding="utf-8") == "of a colleague"
    assert kept.name in capsys.readouterr().err
    assert stat.S_IMODE((folder / "shared.json").stat().st_mode) == 0o644, "who may read it has been decided"


def test_a_schema_keeps_what_was_there(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "rackwright-layout-1.schema.json").write_text("with own remarks", encoding="utf-8")
    assert cli.main(["schema", "layout", "--out", "."]) == 0
    out, said = capsys.readouterr()
    assert out.splitlines() == ["rackwright-layout-1.schema.json"]
    (kept,) = folder.glob("*.bak")
    assert kept.name in said


def test_a_title_cannot_steer_the_terminal(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    title = "Mill\u001b[2J\u009b31m\u0000\nRecommended: nothing"
    (folder / "p.json").write_text(json.dumps({**PROJECT, "title": title}), encoding="utf-8")
    assert cli.main(["size", "p.json"]) == 0
    out = capsys.readouterr().out
    assert out.splitlines()[0] == "Mill[2J31mRecommended: nothing"
    assert not any(letter in out for letter in "\u001b\u009b\u0000")
    assert cli.main(["size", "p.json", "--json"]) == 0
    assert "\u009b" not in capsys.readouterr().out


def test_a_lost_catalogue_is_named(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "p.json").write_text(json.dumps(PROJECT), encoding="utf-8")
    write_settings(Settings(catalogue="/gone/own.json"))
    assert cli.main(["size", "p.json", "--json", "--language", "de"]) == 0
    out, said = capsys.readouterr()
    assert json.loads(out)["recommended"]
    assert said == "/gone/own.json: dieser Katalog aus den Einstellungen fehlt; gerechnet wird mit dem mitgelieferten\n"


def test_examples_are_listed_and_copied_as_projects(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert cli.main(["examples"]) == 0
    assert "vmware-replacement: VMware replacement. 100 VMs migrate" in capsys.readouterr().out
    (folder / "mine").mkdir()
    own = folder / "mine" / "fleet.rackwright"
    own.write_text("worked on for a day", encoding="utf-8")
    assert cli.main(["examples", "--out", "mine"]) == 0
    said = capsys.readouterr()
    assert str(Path("mine/vmware-replacement.rackwright")) in said.out
    assert len(list(Path("mine").glob("*.rackwright"))) == 9
    assert json.loads(own.read_text(encoding="utf-8"))["format"] == "rackwright-project/1"
    (kept,) = Path("mine").glob("fleet-*.bak")
    assert kept.name in said.err
    assert kept.read_text(encoding="utf-8") == "worked on for a day"
    assert cli.main(["capacity", "mine/three-hosts-ceph.json"]) == 0
