"""Drawings: labels stay within bounds and boxes do not overlap, for any design and any names."""

from dataclasses import replace

import pytest

from tests.support.documents import sample
from tests.support.documents.scenes import FORMATTER, assert_valid_layout
from wizard.documents import fonts
from wizard.documents.drawings.cables import cable_scene
from wizard.documents.drawings.capacity import capacity_scene, capacity_segments
from wizard.documents.drawings.lines import SMALL_FONT_SIZE
from wizard.documents.drawings.rack import (
    MAX_RACK_UNITS,
    MountedDevice,
    RackElevation,
    build_rack_elevations,
    rack_scene,
)
from wizard.documents.drawings.scene import Label, Line, Rect
from wizard.documents.drawings.system.canvas import QUIET, Canvas
from wizard.documents.wording.formatting import Formatter
from wizard.model.results.cabling import CableRun, PortEnd
from wizard.model.values.text import Text
from wizard.persistence.languages import language


@pytest.mark.parametrize("count", [4, 21, 60])
def test_a_site_has_as_many_racks_as_its_machines_fill(count: int) -> None:
    design = sample.design(count)
    racks = build_rack_elevations(design, FORMATTER)
    mounted = [machine for rack in racks for machine in rack.machines]
    assert sum(machine.units for machine in mounted) == 2 * count + 2 + 2
    assert all(rack.units <= MAX_RACK_UNITS for rack in racks)
    assert len(racks) == -(-(2 * count + 4) // MAX_RACK_UNITS)
    scene = rack_scene(racks, FORMATTER, fonts.measure_label, 480)
    assert_valid_layout(scene)
    assert min(shape.size for shape in scene.shapes if isinstance(shape, Label)) >= SMALL_FONT_SIZE


@pytest.mark.parametrize("code", ["en", "de"])
def test_the_capacity_bar_is_true_to_scale(code: str) -> None:
    storage = sample.design().storage
    formatter = Formatter(language(code), "EUR")
    scene = capacity_scene(storage, formatter, fonts.measure_label)
    assert_valid_layout(scene)
    bars = [
        shape for shape in scene.shapes if isinstance(shape, Rect) and shape.height == 20 and shape.fill != "surface"
    ]
    assert [bar.width for bar in bars] == pytest.approx(
        [480 * size / storage.raw_bytes for _, size, _, _ in capacity_segments(storage, formatter)]
    )
    assert sum(size for _, size, _, _ in capacity_segments(storage, formatter)) == storage.raw_bytes


@pytest.mark.parametrize("width", [170.0, 260.0, 480.0])
def test_capacity_legend_fits_the_bar_width(width: float) -> None:
    assert_valid_layout(capacity_scene(sample.design().storage, FORMATTER, fonts.measure_label, width))


def test_external_storage_is_drawn_without_raw_capacity() -> None:
    storage = replace(sample.design().storage, kind="external", raw_bytes=0, nominal_bytes=0)
    assert_valid_layout(capacity_scene(storage, FORMATTER, fonts.measure_label))
    assert_valid_layout(
        capacity_scene(replace(storage, usable_bytes=0, needed_bytes=0), FORMATTER, fonts.measure_label)
    )


def test_each_pool_has_a_bar_of_its_own() -> None:
    storage = sample.design().storage
    pools = (replace(storage, medium="flash"), replace(storage, medium="disk", needed_bytes=storage.usable_bytes // 2))
    scene = capacity_scene(replace(storage, pools=pools), FORMATTER, fonts.measure_label)
    assert_valid_layout(scene)
    marks = list(dict.fromkeys(shape.points[0][0] for shape in scene.shapes if isinstance(shape, Line)))
    assert marks == [pytest.approx(480 * pool.needed_bytes / storage.raw_bytes) for pool in pools]
    assert scene.height > 2 * capacity_scene(storage, FORMATTER, fonts.measure_label).height


def test_adjacent_names_wrap_instead_of_being_truncated() -> None:
    formatter = Formatter(language("de"), "EUR")
    ends = ["network", "site", *(f"sw-25g-48-{n}" for n in range(1, 6))]
    runs = [
        CableRun(n, "uplink", 25, "dac", Text("cable"), PortEnd("node-1", 1, n), PortEnd(end, port=n))
        for n, end in enumerate(ends, start=1)
    ]
    scene = cable_scene(
        runs,
        lambda key: {"network": "Vorhandenes Netz", "site": "Anderer Standort"}.get(key, key),
        formatter,
        fonts.measure_label,
        440.0,
    )
    assert scene is not None
    assert_valid_layout(scene)
    labels = [shape.text for shape in scene.shapes if isinstance(shape, Label)]
    assert {"Anderer", "Standort", "Vorhandenes", "Netz"} <= set(labels)
    assert not any("…" in text for text in labels)


def test_a_long_place_name_breaks_at_its_hyphen() -> None:
    canvas = Canvas(FORMATTER, lambda text, _size, _weight: len(text))
    lines = canvas.wrap(Text("{name}", name="Branch Villingen-Schwenningen"), QUIET, 15)
    assert list(map(str, lines)) == ["Branch", "Villingen-", "Schwenningen"]


def test_a_narrow_rack_names_a_ups_by_its_rating() -> None:
    rack = RackElevation("", (MountedDevice("UPS 1500 VA / 1000 W with network card", 2, "copies"),))
    scene = rack_scene([rack] * 3, FORMATTER, lambda text, _size, _weight: 4 * len(text))
    assert "UPS 1500 VA" in {shape.text for shape in scene.shapes if isinstance(shape, Label)}
