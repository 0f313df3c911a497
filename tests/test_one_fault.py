"""Input errors name their source and reason in the user's language, regardless of where they are raised."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from wizard.cli import main
from wizard.documents.offer.branding import BrandError
from wizard.model.values.faults import Fault, FileFault, InputFault, with_fault_source
from wizard.model.values.text import ENGLISH, Language, Text
from wizard.persistence.faults import FileFault as FileFaultOfOld
from wizard.persistence.faults import OtherVersionFault, SaveFault
from wizard.persistence.languages import language
from wizard.ui.state.services import error_lines
from wizard.ui.text import i18n
from wizard.ui.text.parsers import NumberCodec, describe_input_error

GROUP = {"name": "a", "count": 1, "vcpus": 1, "memory": "1 GiB", "disk": "1 GiB"}
GERMAN = Language("de", {"is too large": "ist zu groß", "cannot be read": "ist nicht lesbar"})


def write_project_file(path: Path, **fields: Any) -> Path:
    path.write_text(
        json.dumps({"format": "rackwright-project/1", "workload": {"groups": [GROUP]}, **fields}), encoding="utf-8"
    )
    return path


def cli_error_lines(capsys: pytest.CaptureFixture[str], *args: str | Path) -> list[str]:
    assert main([str(arg) for arg in args]) == 2
    return capsys.readouterr().err.splitlines()


def test_each_reason_is_a_translated_line_prefixed_with_the_source() -> None:
    fault = FileFault("offers/brand.toml", [Text("is too large"), Text("cannot be read")])
    assert fault.lines == ("offers/brand.toml: is too large", "offers/brand.toml: cannot be read")
    assert fault.lines_in(GERMAN) == ("offers/brand.toml: ist zu groß", "offers/brand.toml: ist nicht lesbar")
    assert fault.lines_in(GERMAN, "brand.toml cannot be opened.") == ("ist zu groß", "ist nicht lesbar")


def test_innermost_fault_source_wins() -> None:
    with pytest.raises(InputFault) as caught, with_fault_source("project.json"), with_fault_source("price list"):
        raise InputFault(Text("is too large"))
    assert str(caught.value) == "price list: is too large"


def test_fault_hierarchy_is_backwards_compatible() -> None:
    assert FileFaultOfOld is FileFault
    assert issubclass(InputFault, ValueError)
    assert issubclass(BrandError, ValueError)
    assert issubclass(OtherVersionFault, SaveFault)
    for kind in (InputFault, FileFault, SaveFault, BrandError):
        assert issubclass(kind, Fault)


def test_every_invalid_rule_override_is_reported(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = write_project_file(tmp_path / "p.json", rules={"default.years": "4", "no.such": 1})
    size, unknown = cli_error_lines(capsys, "size", path)
    assert size.startswith(f'{path}: rules.default.years: "4" is not a valid size')
    assert unknown == f"{path}: rules.no.such: no such rule"


def test_missing_file_is_reported_in_the_requested_language(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    missing = tmp_path / "p.json"
    project = f"{missing}: kann nicht gelesen werden: Datei oder Ordner nicht gefunden"
    assert cli_error_lines(capsys, "size", missing, "--language", "de") == [project]
    assert cli_error_lines(capsys, "import", missing, "--language", "de") == [
        "p.json: nicht gefunden: Namen und Ordner prüfen"
    ]


def test_impossible_layout_is_rejected_in_german(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "layout.json"
    layout = {"format": "rackwright-layout/1", "storage": "zfs", "layout": "raidz2", "disks": 1, "disk": "3.84 TB"}
    path.write_text(json.dumps(layout), encoding="utf-8")
    expected = f"{path}: disks: raidz2 hat 2-fache Parität und benötigt mehr als 1 Laufwerk"
    assert cli_error_lines(capsys, "capacity", path, "--language", "de") == [expected]


def test_invalid_argument_is_named_in_the_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    prices = tmp_path / "list.csv"
    prices.write_text("part;price\n", encoding="utf-8")
    lines = cli_error_lines(capsys, "prices", prices, "--out", tmp_path / "c.json", "--markup", "much")
    assert lines == ['prices: markup_percent: "much" is not a number']


def test_error_lines_name_the_file_unless_the_heading_does(tmp_path: Path) -> None:
    template = tmp_path / "own.xlsx"
    fault = FileFault(template, [Text("is too large for a template")])
    assert error_lines(fault, ENGLISH, "The files cannot be written.") == (f"{template}: is too large for a template",)
    assert error_lines(fault, ENGLISH, "own.xlsx cannot be opened.") == ("is too large for a template",)


def test_error_lines_show_field_paths_as_readable_labels() -> None:
    fault = FileFault("p.json", [Text("{place}: {message}", place="workload.groups.0.memory", message="is missing")])
    assert error_lines(fault, ENGLISH) == ("p.json: Workload, VMs, row 1, Memory / VM: is missing",)
    assert error_lines(fault, language("de"), exact=True) == ("p.json: workload.groups.0.memory: is missing",)


def test_os_error_is_formatted_like_other_faults() -> None:
    error = FileNotFoundError(2, "No such file or directory", "logo.png")
    assert error_lines(error, ENGLISH) == ("logo.png: No such file or directory",)


def test_input_error_is_translated_when_displayed(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(InputFault) as caught:
        NumberCodec().parse("soon", ENGLISH)
    monkeypatch.setattr(i18n, "_current", [language("de")])
    assert describe_input_error(caught.value) == "„soon“ ist keine Zahl"
