"""Characters missing from the bundled fonts use an installed font, or the affected field is reported."""

import json
import shutil

import pypdfium2
import pytest

from tests.support.heavy_tools import need_file
from tests.support.paths import DEALS
from wizard.cli import main
from wizard.documents import fonts, system_fonts


@pytest.fixture
def font_folder(tmp_path, monkeypatch):
    """Replace the system's font folders with one that holds only a damaged file."""
    path = tmp_path / "fonts"
    path.mkdir()
    (path / "damaged.ttf").write_bytes(b"no font")
    monkeypatch.setattr(system_fonts, "font_folders", lambda: (path,))
    caches = (system_fonts.installed_fonts, fonts._system_fonts_for, fonts.measure_label)
    for cache in caches:
        cache.cache_clear()
    yield path
    for cache in caches:
        cache.cache_clear()


def quote_first_page(tmp_path, name):
    project = json.loads((DEALS / "branch-shop.json").read_bytes())
    project["customer"] = {"name": name, "language": "en"}
    (tmp_path / "project.json").write_text(json.dumps(project), encoding="utf-8")
    assert main(["quote", str(tmp_path / "project.json"), "--out", str(tmp_path / "out"), "--formats", "pdf"]) == 0
    with pypdfium2.PdfDocument(next((tmp_path / "out").glob("*.pdf"))) as document:
        return document[0].get_textpage().get_text_range()


@pytest.mark.slow
def test_an_installed_font_prints_the_name(tmp_path, font_folder, capsys):
    shutil.copy(need_file("/usr/share/fonts/truetype/wqy/wqy-microhei.ttc"), font_folder)
    assert "示例サンプル Łódź" in quote_first_page(tmp_path, "示例サンプル Łódź")
    assert "font" not in capsys.readouterr().err


@pytest.mark.slow
def test_without_a_font_the_field_is_reported(tmp_path, font_folder, capsys):
    assert "□□ Łódź" in quote_first_page(tmp_path, "示例 Łódź")
    assert "Customer: no installed font contains the characters 示 例," in capsys.readouterr().err
