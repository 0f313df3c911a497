"""Brand folders are written atomically and read back unchanged."""

from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.brands import write_brand
from tests.support.documents import sample
from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.brand import BRAND_TEXT_KINDS, Brand, BrandFile
from wizard.model.values.text import ENGLISH
from wizard.persistence import files
from wizard.persistence.brands import brand_version, configured_brand, read_brand, replace_brand
from wizard.persistence.faults import FileFault, SaveFault
from wizard.persistence.settings import FOLDER_VARIABLE, read_settings
from wizard.sending.branding import BrandingService

EXAMPLE = asset_folder(AssetKind.TEMPLATES) / "brand"
NAMES = st.text(st.characters(blacklist_categories=("Cs",)), max_size=200)


def brand_contents(brand: Brand) -> tuple[object, ...]:
    """Return a brand's comparable values, with files represented by content rather than name."""
    file_contents = [file and file.content for file in (brand.logo, brand.regular, brand.semibold)]
    texts = {key: file.content for key, file in brand.texts.items()}
    return brand.name, brand.accent, brand.ink, brand.quiet, brand.letterhead, file_contents, texts


@pytest.mark.slow
@settings(deadline=None)  # disk access can be slow
@given(NAMES, st.lists(NAMES, max_size=6), st.text(max_size=200))
def test_brand_round_trips(tmp_path_factory: pytest.TempPathFactory, name: str, lines: list[str], words: str) -> None:
    folder = tmp_path_factory.mktemp("brand")
    text = BrandFile("letter", words.encode("utf-8", "replace"))
    brand = Brand(
        name=name,
        accent="#102030",
        quiet="#405060",
        letterhead=tuple(lines),
        logo=BrandFile("Logo <&>.PNG", b"picture"),
        regular=BrandFile("..\\odd name.ttf", b"1"),
        semibold=BrandFile("x", b"2"),
        texts={(code, kind): text for code in ("de", "en") for kind in BRAND_TEXT_KINDS},
    )
    write_brand(brand, folder)
    assert brand_contents(read_brand(folder)) == brand_contents(brand)


def test_example_brand_round_trips(tmp_path: Path) -> None:
    brand = read_brand(EXAMPLE)
    write_brand(brand, tmp_path / "deep" / "own")
    assert brand_contents(read_brand(tmp_path / "deep" / "own")) == brand_contents(brand)


def test_invalid_brand_is_not_written(tmp_path: Path) -> None:
    write_brand(Brand(name="Kept"), tmp_path)
    with pytest.raises(FileFault, match="letterhead"):
        write_brand(Brand(name="New", letterhead=("x",) * 7), tmp_path)
    with pytest.raises(FileFault, match="name"):
        write_brand(Brand(name="x" * 10_000), tmp_path)
    assert read_brand(tmp_path).name == "Kept"


@pytest.mark.parametrize("failing", [1, 2, 3])
def test_a_full_disk_leaves_every_file_as_it_was(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, failing: int) -> None:
    brand = replace(read_brand(EXAMPLE), logo=BrandFile("logo.png", b"old"))
    write_brand(brand, tmp_path)
    before = {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()}
    real_fsync = files.os.fsync
    calls = []

    def failing_fsync(handle: int) -> None:
        calls.append(handle)
        if len(calls) == failing:
            raise OSError(28, "No space left on device")
        real_fsync(handle)

    monkeypatch.setattr(files.os, "fsync", failing_fsync)
    with pytest.raises(SaveFault, match="No space left"):
        write_brand(replace(brand, name="Other", logo=BrandFile("logo.png", b"new")), tmp_path)
    assert {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()} == before


def test_gui_and_cli_share_the_active_brand(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(FOLDER_VARIABLE, str(tmp_path / "settings"))
    service = BrandingService()
    assert configured_brand() is None
    service.save_copy(Brand(name="Seen only"), tmp_path / "other")
    assert configured_brand() is None
    saved_path = service.save_edits(Brand(name="Example & Sons"), None).path
    assert saved_path == service.default_path
    brand = configured_brand()
    assert brand is not None
    assert brand.name == "Example & Sons"
    service.activate_brand(None)
    assert configured_brand() is None
    service.save_edits(Brand(name="Another"), None)
    assert read_brand(saved_path).name == "Example & Sons", "the files stay"
    service.activate_brand(tmp_path / "gone")
    with pytest.raises(FileFault):
        configured_brand()
    assert read_settings().brand == str(tmp_path / "gone")


def test_brand_preview_uses_the_brand_name_as_vendor() -> None:
    vendors: list[str] = []
    service = BrandingService(lambda work, tell=None: vendors.append(work.args[0].vendor) or b"")  # type: ignore[arg-type, attr-defined, func-returns-value]
    service.render_preview(Brand(name="New name"), replace(sample.offer(), vendor="Name in use"), ENGLISH)
    assert vendors == ["New name"]


def test_a_file_that_the_branding_does_not_use_is_kept_as_a_copy(tmp_path):
    write_brand(Brand(name="Example"), tmp_path)
    (tmp_path / "logo.png").write_bytes(b"unused")
    version = replace_brand(Brand(logo=BrandFile("new.png", b"new")), tmp_path, brand_version(tmp_path))
    assert version == brand_version(tmp_path)
    assert [path.read_bytes() for path in tmp_path.glob("*.bak")] == [b"unused"]
