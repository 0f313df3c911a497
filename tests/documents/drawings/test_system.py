"""The picture of a design agrees with its configuration, its cabling plan and its failure drill."""

import re
from dataclasses import replace
from itertools import pairwise

import pytest

from tests.support.deals import deal_of
from tests.support.documents import sample
from tests.support.documents.scenes import assert_valid_layout, labels_of, picture_of
from tests.support.engine.equal_vms import plain_project, size
from tests.support.engine.two_pools import two_pool_project
from tests.support.examples import EXAMPLES, FURTHER_PROJECTS, assess_example
from wizard.api import change_project
from wizard.documents import fonts
from wizard.documents.drawings.scene import Label, Line, Rect
from wizard.documents.drawings.system.backup import ADD_COPY_KEY
from wizard.documents.drawings.system.picture import View, main_devices, site_number, small_picture
from wizard.documents.wording.formatting import Formatter
from wizard.documents.wording.switch_names import named_switches
from wizard.flow.drill import build_drill, can_drill, normal_operation
from wizard.model.inputs.project import Project
from wizard.model.results.pools import stated_pools
from wizard.model.values.text import Text
from wizard.persistence.languages import language

PATHS = {path.stem: path for path in (*EXAMPLES, *FURTHER_PROJECTS)}
each_example = pytest.mark.parametrize("name", PATHS)


def tiles(scene, role):
    return sum(isinstance(shape, Rect) and shape.fill == role for shape in scene.shapes)


def assert_no_line_behind_a_box(scene):
    for index, line in enumerate(scene.shapes):
        if not isinstance(line, Line):
            continue
        boxes = [shape for shape in scene.shapes[index:] if isinstance(shape, Rect) and shape.fill and shape.width > 20]
        for (x1, y1), (x2, y2) in pairwise(line.points):
            for box in boxes:
                across = min(x1, x2) < box.x + box.width - 2 and max(x1, x2) > box.x + 2
                down = min(y1, y2) < box.y + box.height - 2 and max(y1, y2) > box.y + 2
                assert not (across and down), (line, box)


def assert_clean(scene):
    assert_valid_layout(scene)
    assert_no_line_behind_a_box(scene)
    assert [text for text in labels_of(scene) if "…" in text] == []


@pytest.mark.slow
@pytest.mark.thinned
@each_example
@pytest.mark.parametrize("code", ["en", "de"])
def test_no_text_is_cut_or_overlaps_and_no_line_is_behind_a_box(name, code):
    project, assessment = assess_example(PATHS[name])
    formatter = Formatter(language(code), "EUR")
    for design in filter(None, (judged.design for judged in assessment.topologies)):
        state = normal_operation(project, design) if design is assessment.chosen else None
        for detail in ("page", "overview"):
            assert_clean(picture_of(design, View(detail, state), formatter).scene)
        assert_clean(small_picture(design, formatter, fonts.measure_label, 240, assessment.demand.guests).scene)


@pytest.mark.slow
@each_example
def test_the_picture_has_the_counts_of_the_design(name):
    project, assessment = assess_example(PATHS[name])
    design = assessment.chosen
    picture = picture_of(design, View(state=normal_operation(project, design), can_add_copy=True))
    cluster = design.clusters[0].design
    text = " ".join(labels_of(picture.scene))
    for nodes in cluster.cluster_nodes:
        assert nodes.role != "compute" or f"{nodes.cores} cores" in text
    for pool in stated_pools(cluster.storage) if cluster.storage.specified else ():
        assert str(Text("{size:capacity}", size=pool.usable_bytes)).replace("\xa0", " ") in text
    if can_drill(design) and design.cabling:
        assert {device.key for device in picture.devices} - {ADD_COPY_KEY} <= set(build_drill(project, design).devices)


@pytest.mark.slow
@each_example
def test_the_drill_offers_every_device_of_a_small_cluster(name):
    project, assessment = assess_example(PATHS[name])
    design = assessment.chosen
    devices = build_drill(project, design).devices
    picture = picture_of(design, View("drill", normal_operation(project, design), devices=devices))
    assert_clean(picture.scene)
    missing = {key for key in devices if site_number(key) in (None, 1)} - {device.key for device in picture.devices}
    missing -= {device.key for device in main_devices(design, devices, 0)}
    assert not missing or design.clusters[0].design.node_count > 4
    assert [key for key in missing if "drive" not in key and "cable" not in key] == []


def test_each_vm_is_a_tile_on_its_node_and_moves_when_that_fails():
    deal = deal_of(25)
    drill = build_drill(deal.project, deal.design)
    before = picture_of(deal.design, View(state=drill.simulate(()))).scene
    assert sorted(text for text in labels_of(before) if text.endswith(" VMs")) == ["8 VMs", "8 VMs", "9 VMs"]
    assert (tiles(before, "vm"), tiles(before, "blue")) == (25, 0)
    failure = drill.simulate(("node-1",))
    after = picture_of(deal.design, View(state=failure, shows_failure=True)).scene
    assert (tiles(after, "vm"), tiles(after, "blue")) == (25 - failure.guests.restart, failure.guests.restart)
    assert {"has failed", "Ceph runs on 2 of 3 copies"} <= set(labels_of(after))
    assert_clean(after)


def test_no_vms_are_drawn_without_their_placement():
    scene = picture_of(deal_of(25).design).scene
    assert tiles(scene, "vm") == 0


@pytest.mark.parametrize("count", [*range(2, 10), 30, 200])
def test_any_number_of_nodes_fits_and_the_last_is_named(count):
    scene = picture_of(sample.design(count)).scene
    assert_clean(scene)
    assert any(text.endswith(f"Node {count}") for text in labels_of(scene))
    assert min(shape.size for shape in scene.shapes if isinstance(shape, Label)) >= 11


def test_many_branches_stay_on_one_screen():
    picture = picture_of(sample.fleet(200))
    assert_clean(picture.scene)
    assert picture.scene.height < 700
    assert "199 × Branch" in " ".join(labels_of(picture.scene))


@pytest.mark.parametrize("name", sample.HOSTILE.values(), ids=sample.HOSTILE)
def test_any_site_name_fits(name):
    fleet = sample.fleet(3)
    sites = tuple(replace(site, site=f"{name} {site.site}") for site in fleet.per_site)
    assert_valid_layout(picture_of(replace(fleet, per_site=sites)).scene)


@pytest.mark.parametrize(
    ("backup", "words"),
    [
        ({}, "No off-site copy"),
        ({"offsite": "hosted"}, "at a provider"),
        ({"target": "hosted"}, "at a provider"),
        ({"target": "existing"}, "on your machine"),
    ],
    ids=str,
)
def test_a_backup_outside_the_offer_is_named(backup, words):
    scene = picture_of(size(change_project(plain_project(12), {"backup": backup})).chosen).scene
    assert_clean(scene)
    assert words in " ".join(labels_of(scene))


@pytest.mark.slow
def test_the_small_picture_does_not_add_flash_and_hard_disks():
    design = size(two_pool_project()).chosen
    english = language("en")
    scene = small_picture(design, Formatter(english, "EUR"), fonts.measure_label, 240, 10).scene
    flash, disks = (english.capacity(pool.usable_bytes) for pool in design.storage.pools)
    assert f"{flash} + {disks}" in " ".join(labels_of(scene))


@pytest.mark.slow
@pytest.mark.parametrize(("guests", "answers"), [(8, {"availability__rpo_minutes": 15}), (200, {})])
def test_only_the_names_of_sites_are_shortened(guests, answers):
    name = "Serverraum im Verwaltungsgebäude der Beispielwerke"
    stored = deal_of(guests, "standby", **answers).project.model_dump_json().replace("Depot", name)
    design = size(Project.model_validate_json(stored)).chosen
    labels = labels_of(picture_of(design, View(), Formatter(language("de"), "EUR")).scene)
    (shortened,) = [text for text in labels if "…" in text]
    kept, _, own_words = shortened.partition("…")
    assert name.startswith(kept)
    assert own_words == " (Standby)"


@pytest.mark.slow
def test_each_switch_has_its_own_name_in_picture_drill_and_cabling():
    project = plain_project(60, topology="hci-ceph", storage_gbps=100, vm_gbps=10, new_switches=True)
    design = size(project).chosen
    in_cabling = {switch.key: switch.title for switch in named_switches(design, Formatter(language("en"), "EUR"))}
    drawn = {device.key: device.name for device in picture_of(design).devices if device.key in in_cabling}
    assert len({key.rpartition("-")[0] for key in drawn}) == 2, "two models"
    assert len(set(drawn.values())) == 4
    in_drill = build_drill(project, design).devices
    for key, name in drawn.items():
        assert name == in_cabling[key] == str(in_drill[key].title).partition(" (")[0]


@pytest.mark.slow
@pytest.mark.parametrize("nodes", [4, 9, 14, 30])
def test_no_number_stands_without_a_unit_or_a_label(nodes):
    deal = deal_of(20 * nodes, preferences__topology="hci-ceph", preferences__nodes_per_site=nodes)
    for detail in ("page", "overview"):
        view = View(detail, normal_operation(deal.project, deal.design))
        labels = labels_of(picture_of(deal.design, view).scene)
        assert [text for text in labels if re.fullmatch(r"[\d+×, ]+", text)] == []


@pytest.mark.slow
@pytest.mark.parametrize("bandwidth", [10, 40])
def test_the_link_between_rooms_has_the_needed_bandwidth_whatever_its_ports(bandwidth):
    sites = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]
    link = {"between": ["A", "B"], "gbps": bandwidth, "rtt_ms": 1}
    design = deal_of(
        40, sites=sites, site_links=[link], availability__survive_site_loss=True, availability__rpo_minutes=0
    ).design
    labels = labels_of(picture_of(design).scene)
    assert labels[labels.index("2 paths") + 1] == "min. 10 Gbit/s"
