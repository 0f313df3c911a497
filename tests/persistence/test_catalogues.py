import json
from pathlib import Path
from typing import Any

import pytest

from wizard.assets import AssetKind, asset_folder
from wizard.persistence.catalogues import (
    BUNDLED_CATALOGUE_FILE,
    bundled_catalogue,
    catalogue_of,
    read_catalogue,
    write_catalogue,
)
from wizard.persistence.faults import FileFault


@pytest.fixture
def raw() -> dict[str, Any]:
    data: dict[str, Any] = json.loads(
        (asset_folder(AssetKind.RESOURCES) / "catalogue" / BUNDLED_CATALOGUE_FILE).read_text(encoding="utf-8")
    )
    return data


def error_lines(tmp_path: Path, data: object) -> list[str]:
    path = tmp_path / "own.json"
    path.write_text(json.dumps(data), encoding="utf-8")
    with pytest.raises(FileFault) as caught:
        read_catalogue(path)
    assert all(line.startswith(f"{path}: ") for line in caught.value.lines)
    return [str(fault) for fault in caught.value.faults]


def test_the_bundled_catalogue_is_read_once() -> None:
    assert bundled_catalogue() is bundled_catalogue()


def test_the_users_own_file_replaces_the_bundled_one(tmp_path: Path, raw: dict[str, Any]) -> None:
    raw["title"], raw["cpus"] = "Our list", raw["cpus"][:1]
    path = tmp_path / "own.json"
    path.write_text(json.dumps(raw), encoding="utf-8")
    assert [cpu.id for cpu in catalogue_of(path).cpus] == ["epyc-4245p"]
    assert catalogue_of(None) is bundled_catalogue()


def test_each_error_is_reported_on_its_own_line(tmp_path: Path, raw: dict[str, Any]) -> None:
    raw["platforms"][0]["bays"][0]["interfaces"] = ["nvmee"]
    raw["cpus"][0]["price"]["net"] = 225.5
    raw["cpus"][1]["price"]["date"] = "soon"
    raw["cpus"][2]["coers"] = 4
    del raw["memory"][0]["size"]
    assert error_lines(tmp_path, raw) == [
        'platforms.0.bays.0.interfaces.0: "nvmee" is not one of "nvme", "sata", "sas"; did you mean "nvme"?',
        'cpus.0.price.net: an amount must be a string such as "1234.50", not a floating-point number',
        'cpus.1.price.date: "soon" is not a valid date: use the format "2026-11-22"',
        'cpus.2.coers: unknown; did you mean "cores"?',
        "memory.0.size: is missing",
    ]


def test_duplicate_id_is_reported(tmp_path: Path, raw: dict[str, Any]) -> None:
    raw["drives"][1]["id"] = raw["cpus"][0]["id"]
    assert error_lines(tmp_path, raw) == [
        'cpus.0.id: "epyc-4245p" occurs 2 times',
        'drives.1.id: "epyc-4245p" occurs 2 times',
    ]


def test_price_expiring_before_its_date_is_rejected(tmp_path: Path, raw: dict[str, Any]) -> None:
    raw["switches"][0]["price"]["valid_until"] = "2026-01-01"
    assert error_lines(tmp_path, raw) == ["switches.0.price.valid_until: is earlier than the price date"]


def test_newer_format_gives_a_single_error(tmp_path: Path) -> None:
    assert error_lines(tmp_path, {"format": "rackwright-catalogue/9", "parts": []}) == [
        'format: is "rackwright-catalogue/9"; this version supports "rackwright-catalogue/1"; the file was written by '
        "a newer version"
    ]


def test_copy_of_a_part_forgets_the_old_price() -> None:
    part = bundled_catalogue().drives[0]
    doubled = part.price.model_copy(update={"net": part.price.net * 2})
    assert part.cents * 2 == part.model_copy(update={"price": doubled}).cents


def earlier_catalogue(tmp_path: Path, raw: dict[str, Any]) -> Path:
    """Write a catalogue from before the manufacturers' servers, which also lacks the processors of the small ones."""
    small = "LGA1700-6300"
    servers = (server for server in raw["platforms"] if not server.get("maker_only"))
    raw["platforms"] = [server for server in servers if small not in server["cpu_families"]]
    raw["cpus"] = [cpu for cpu in raw["cpus"] if cpu["family"] not in (small, "SP6-8004")]
    raw["indicative"] = False
    del raw["server_data_version"]
    path = tmp_path / "own.json"
    path.write_text(json.dumps(raw), encoding="utf-8")
    return path


@pytest.mark.parametrize(("currency", "of_examples"), [("EUR", None), ("CHF", "EUR")])
def test_an_earlier_catalogue_gets_the_manufacturers_servers_as_examples(
    tmp_path: Path, raw: dict[str, Any], currency: str, of_examples: str | None
) -> None:
    path = earlier_catalogue(tmp_path, raw | {"currency": currency})
    stored = read_catalogue(path)
    catalogue = catalogue_of(path)
    added = [part for part in catalogue.parts.values() if part.id not in stored.parts]
    servers = {server.id for server in bundled_catalogue().platforms if server.maker_only}
    # The catalogue's own servers take SP6-8004 too, so these processors could change other designs.
    cpus = {cpu.id for cpu in bundled_catalogue().cpus if cpu.family == "LGA1700-6300"}
    assert {part.id for part in added} == servers | cpus
    assert {(part.price.indicative, part.price.currency) for part in added} == {(True, of_examples)}
    write_catalogue(catalogue, path)
    assert catalogue_of(path) == catalogue
