"""The notations for the drives and ports of existing servers, and their site."""

from __future__ import annotations

import pytest

from tests.support.documents import sample
from wizard.model.parts.servers import Server
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.languages import language
from wizard.project.answers import remove_sites, rename_site, with_answer
from wizard.ui.text.equipment import DrivesCodec, PortsCodec
from wizard.ui.text.parsers import INPUT_ERRORS, FieldCodec

SERVERS_PATH = "existing.servers"


@pytest.mark.parametrize(
    ("entry", "typed", "written"),
    [
        (DrivesCodec(), "8x3,84TB NVMe SSDs, 2 * 12 TB SATA hdd", "8 × 3.84 TB NVMe + 2 × 12 TB HDD"),
        (DrivesCodec(), "960 GB +", "1 × 960 GB"),
        (DrivesCodec(), "?", ""),
        (PortsCodec(), "2x25GbE,4 x 2,5 Gbit/s", "2 × 25 + 4 × 2.5"),
    ],
)
def test_drives_and_ports_are_parsed_from_common_notations(entry: FieldCodec, typed: str, written: str) -> None:
    value = entry.parse(typed, ENGLISH)
    german = language("de")
    assert entry.to_text(value, ENGLISH) == written
    assert entry.parse(entry.to_text(value, german), german) == value


@pytest.mark.parametrize("entry", [DrivesCodec(), PortsCodec()])
@pytest.mark.parametrize("typed", ["8 x", "8 x SSD", "0 x 1 GB", "2 x 0 GB", "2 x ?", "2 x 1 TB SSD HDD"])
def test_incomplete_or_invalid_equipment_is_rejected(entry: FieldCodec, typed: str) -> None:
    with pytest.raises(INPUT_ERRORS):
        entry.parse(typed, ENGLISH)


def test_servers_follow_their_site() -> None:
    project = sample.project()
    project = with_answer(project, SERVERS_PATH, (Server(count=1, cores=8, memory=GIB, site=project.sites[0].name),))
    assert rename_site(project, 0, "Cellar").existing.servers[0].site == "Cellar"
    assert remove_sites(project, {0}).existing.servers[0].site is None
