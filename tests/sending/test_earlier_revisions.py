"""Revisions of 0.1.0 and 0.2.0 store no result. They keep the hardware and the figures that those releases gave."""

import json
import re
import shutil
from collections import Counter
from datetime import date
from pathlib import Path

import pytest

from tests.support.offers.sent_examples import RELEASES, SIZER, handover_of, offer_of
from tests.support.offers.sent_results import full_offer
from tests.support.release_figures import figures_of, recorded_figures
from wizard import cli
from wizard.documents.blocks import FactList, Heading
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.editions import OFFER_EDITIONS
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.results.line_keys import base_key
from wizard.model.values.text import ENGLISH
from wizard.offer.revision_labels import with_next_revision
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow

DAY = date(2026, 12, 20)
FIRST = RELEASES / "76cffc3"
RECORDED = [f"{folder.name}/{name}" for folder in sorted(RELEASES.iterdir()) for name in recorded_figures(folder)]
CORRECTED_TIMES = {
    # Parity disks counted as speed.
    "029217c1/sent-rooms.rackwright": {"backup.backup_window_minutes": 15},
    # A branch's backup is complete only after its transfer: 24 hours plus the link's window of 8.
    "76cffc3/sent-equal-shops.rackwright": {"recovery.rpo_minutes": (24 + 8) * 60},
    "76cffc3/sent-unequal-shops.rackwright": {"recovery.rpo_minutes": (24 + 8) * 60},
}
"""Times that a revision does not store, and that were too short."""
FLEETS = {"sent-equal-shops": False, "sent-fleet-with-array": False, "sent-unequal-shops": True}
"""Whether each fleet of 0.1.0 also has room for the memory overhead and the Ceph reserve that later versions count."""


def run(command, path, *options):
    return cli.main([command, str(path), "--on", str(DAY), "--bundled-catalogue", *map(str, options)])


def size_as_json(path, capsys):
    assert run("size", path, "--json") == 0
    return json.loads(capsys.readouterr().out)


def test_every_project_of_the_second_release_has_recorded_figures():
    folder = RELEASES / "029217c1"
    assert set(recorded_figures(folder)) == {path.name for path in folder.glob("*.rackwright")}


@pytest.mark.parametrize("name", RECORDED)
def test_figures_are_those_that_the_release_gave(name, capsys):
    path = RELEASES / name
    expected = recorded_figures(path.parent)[path.name] | CORRECTED_TIMES.get(name, {})
    figures = figures_of(size_as_json(path, capsys))
    for recorded in (expected, figures):  # the QDevice of a fleet had no location
        recorded["machines"] = [re.sub(r"^.*: (?=1 qdevice)", "", machine) for machine in recorded["machines"]]
    assert {key: figures[key] for key in expected} == expected


def test_unknown_switches_limit_the_restore_of_the_first_release_until_it_is_sized_again():
    project = read_project(FIRST / "sent-unknown-switches.rackwright")
    assert project.existing.switch_gbps is None
    offer = full_offer(project, on=DAY)
    assert (str(offer.revision_label), offer.sized.backup.restore_all_minutes) == ("Rev. A, copy", 1733)
    assert (offer.expansion.parts, offer.remedies, offer.costs) == ((), (), None)
    assert offer_of(with_next_revision(project, "size-again"), on=DAY).sized.backup.restore_all_minutes < 1000


@pytest.mark.parametrize("name", FLEETS)
def test_fleet_of_the_first_release_is_handed_over(name):
    project = read_project(FIRST / f"{name}.rackwright")
    goods, files = handover_of(project, SIZER)
    sold = [(item.number, item.quantity) for item in project.revisions[0].positions if item.per == "once"]
    assert [(item.number, item.quantity) for item in goods] == sold
    assert [site.name for site in project.sites if site.name not in files["runbook.md"].decode()] == []


def sold_at_all_sites(project):
    quantities = Counter()
    for item in project.revisions[-1].positions:
        quantities[base_key(item.key), item.unit_net] += item.quantity
    return quantities


@pytest.mark.thinned
@pytest.mark.parametrize("options", [["--reprice"], ["--on", "2027-01-15"]], ids=["repriced", "renewed"])
@pytest.mark.parametrize(("name", "is_sufficient"), FLEETS.items())
def test_fleet_of_the_first_release_keeps_its_items_or_is_refused(name, is_sufficient, options, tmp_path, capsys):
    path = Path(shutil.copy(FIRST / f"{name}.rackwright", tmp_path))
    before = read_project(path)
    send = ("--send", "--formats", "csv", "--out", tmp_path)
    status = run("quote", path, *send, *options)
    if is_sufficient:
        after = read_project(path)
        assert (status, after.revisions[-1].label, sold_at_all_sites(after)) == (0, "B", sold_at_all_sites(before))
    else:
        error = capsys.readouterr().err
        assert (status, read_project(path)) == (2, before)
        assert "memory overhead of each VM. Choose “Size again” (--size-again)." in error
        assert run("quote", path, *send, "--size-again") == 0


@pytest.fixture
def unknown_hardware(tmp_path):
    """Return the file of a revision with a processor that no catalogue has."""
    path = tmp_path / "unknown.rackwright"
    path.write_bytes((FIRST / "sent-unknown-switches.rackwright").read_bytes().replace(b"epyc-8224p", b"discontinued"))
    return path


def test_figures_of_unknown_hardware_are_null(unknown_hardware, capsys):
    design = size_as_json(unknown_hardware, capsys)["chosen"]
    assert design["price"]["total_net"] == "86468.00"
    records = ASSESSMENT_ADAPTER.json_schema(mode="serialization")["$defs"]
    for part, names in {
        "compute": ("cores_available", "cores_after_failure", "memory_available_bytes", "memory_after_failure_bytes"),
        "storage": ("raw_bytes", "usable_bytes"),
        "power": ("typical_watts", "rack_units"),
    }.items():
        assert [design[part][name] for name in names] == [None] * len(names)
        assert records["Design"]["properties"][part] == {"$ref": f"#/$defs/{part.title()}"}
        for name in (name for name, value in design[part].items() if value is None):
            assert {"type": "null"} in records[part.title()]["properties"][name]["anyOf"], name


@pytest.mark.parametrize("edition", OFFER_EDITIONS)
def test_offer_for_unknown_hardware_has_no_empty_heading_and_no_power(unknown_hardware, edition):
    document = offer_document(full_offer(read_project(unknown_hardware), on=DAY), ENGLISH, edition=edition)
    blocks = [block for block in document.blocks if block != FactList(())]
    for heading, following in zip(blocks, (*blocks[1:], Heading(1, "", "")), strict=True):
        if isinstance(heading, Heading) and isinstance(following, Heading):
            assert following.level > heading.level, heading
    assert " 0 W" not in str(blocks)


def test_unknown_hardware_is_not_replaced_when_it_is_repriced(unknown_hardware, tmp_path, capsys):
    assert run("quote", unknown_hardware, "--send", "--reprice", "--out", tmp_path) == 2
    assert "cannot be rebuilt from its items. Choose “Size again”" in capsys.readouterr().err
