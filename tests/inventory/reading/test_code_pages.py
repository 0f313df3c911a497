"""Lists that are not saved in Unicode."""

from __future__ import annotations

import locale
import runpy
import sys
from pathlib import Path

import pytest

from tests.support.inventory.reading import notes
from wizard.inventory.read_inventory import import_files
from wizard.model.values import encoding

LIST = "Name;vCPU;RAM (GB)\nBüro;2;4\n"


@pytest.mark.parametrize("text", [LIST, '[{"vmid": 100, "name": "Büro", "maxmem": 4294967296}]'])
@pytest.mark.parametrize("codec", ["cp1252", "utf-8", "utf-8-sig", "utf-16"])
def test_only_an_assumed_code_page_is_named(tmp_path: Path, text: str, codec: str) -> None:
    path = tmp_path / "list.txt"
    path.write_bytes(text.encode(codec))
    warnings = notes(import_files([path]), "warning")
    assert ("code page Windows-1252 was assumed" in warnings) == (codec == "cp1252")
    assert ("“CSV UTF-8”" in warnings) == (codec == "cp1252" and text == LIST)


def test_windows_also_reads_its_own_code_page(monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as windows:
        windows.setattr(sys, "platform", "win32")
        windows.setattr(locale, "getencoding", lambda: "cp1250")
        encodings = runpy.run_path(encoding.__file__)["_ENCODINGS"]
    monkeypatch.setattr(encoding, "_ENCODINGS", encodings)
    text = "Nazwa;vCPU;RAM\nKsięgowość;2;4\n"
    decoded = encoding.decode(text.encode("cp1250"))
    assert (decoded.text, decoded.code_page) == (text, "Windows-1250")
