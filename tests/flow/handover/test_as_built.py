"""A finished cluster against what was sold."""

from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path

import pypdfium2
import pytest

from tests.flow.handover.built_files import printed, saved
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.export.status import with_revision_outcome
from wizard.flow.handover.as_built import compare_as_built, write_acceptance_report
from wizard.flow.handover.sold import find_sold_offer
from wizard.flow.project.answers import with_answer
from wizard.flow.sizing import bundled_sizer
from wizard.model.faults import FileFault, InputFault
from wizard.model.text import ENGLISH
from wizard.model.units import GIB
from wizard.persistence.projects import read_project

ON, SIZER = date(2026, 12, 1), bundled_sizer()


@cache
def example(name="two-sites"):
    project = read_project(Path(f"templates/examples/{name}.json"))
    return project, find_sold_offer(project, SIZER, ON).offer


def sent():
    project, offer = example()
    return freeze_revision(project, replace(offer, sendable=True), ENGLISH)


@pytest.mark.parametrize("name", ["two-sites", "small-company-ha", "branch-shop", "san-reuse", "vmware-replacement"])
def test_what_is_built_as_sold_agrees_and_without_files_nothing_does(name, tmp_path):
    project, offer = example(name)
    saved(printed(offer.design), tmp_path)
    protocol = compare_as_built(project, [tmp_path], SIZER, ON)
    assert {one.result for one in protocol.points} == {"agrees"}
    assert not protocol.notes
    assert {one.result for one in compare_as_built(project, [], SIZER, ON).points} == {"unseen"}


@pytest.mark.parametrize(
    ("mistake", "title"),
    [
        (lambda f: f["resources"][0].update(maxmem=f["resources"][0]["maxmem"] * 31 // 32), "Memory (pve1)"),
        (lambda f: f["resources"][0].update(level=""), "Subscription (pve1)"),
        (lambda f: f["resources"][0].update(status="offline"), "Nodes online"),
        (lambda f: f["resources"].append({**f["resources"][0], "node": "pve9", "maxmem": GIB}), "Nodes online"),
        (lambda f: f["resources"].pop(1), "VM storage (pve1)"),
        (lambda f: f["pve2"]["cpuinfo"].update(model="AMD EPYC 7643"), "Processor (pve2)"),
        (lambda f: f["osds"]["nodes"][1].update(status="down"), "OSDs up and in (pve1)"),
        (lambda f: f["osds"]["nodes"][1].update(kb=10**9), "OSDs up and in (pve1)"),
        (lambda f: f["pools"][1].update(min_size=1), "Pool flash"),
        (lambda f: f["pools"].pop(), "VM pool"),
        (lambda f: f["health"]["quorum"].pop(), "Monitors in quorum"),
        (lambda f: f["health"]["health"].update(status="HEALTH_WARN"), "Ceph health"),
    ],
)
def test_a_mistake_is_the_one_difference(mistake, title, tmp_path):
    project, offer = example()
    files = printed(offer.design)
    mistake(files)
    assert [str(one.title) for one in compare_as_built(project, saved(files, tmp_path), SIZER, ON).differences] == [
        title
    ]


def test_the_later_file_counts_and_the_paper_says_so(tmp_path):
    project, offer = example()
    files = printed(offer.design)
    files["later"] = {"nodes": [one for one in files["osds"]["nodes"] if one["id"] != 0]}
    protocol = compare_as_built(project, saved(files, tmp_path), SIZER, ON)
    with pypdfium2.PdfDocument(write_acceptance_report(protocol, tmp_path / "out", ENGLISH)) as pages:
        words = " ".join(" ".join(page.get_textpage().get_text_range() for page in pages).split())
    for said in (
        "1 item differs",
        "later.json takes precedence",
        str(protocol.differences[0].found),
        "For the customer",
    ):
        assert said in words


def test_the_accepted_revision_counts_whatever_came_later():
    later = with_answer(sent(), "workload.groups", sent().workload.groups[:1])
    other = find_sold_offer(with_answer(later, "revisions", None), SIZER, ON).offer
    both = freeze_revision(later, replace(other, sendable=True, revision="B"), ENGLISH)
    assert find_sold_offer(both, SIZER, ON).offer.design.nodes == other.design.nodes != example()[1].design.nodes
    for project in (with_revision_outcome(both, "A", "accepted"), with_revision_outcome(both, "B", "declined")):
        assert find_sold_offer(project, SIZER, ON).offer.design.nodes == example()[1].design.nodes


def test_other_prices_do_not_change_what_was_sold():
    project, offer = example()
    cpu = SIZER.catalogue.parts[offer.design.nodes[0].cpu]
    others = tuple(one for one in SIZER.catalogue.cpus if one is not cpu)
    dear = type(cpu)(**cpu.model_dump() | {"price": cpu.price.model_dump() | {"net": 5 * cpu.price.net}})
    sizer = replace(SIZER, catalogue=SIZER.catalogue.replaced({"cpus": (*others, dear)}))
    assert find_sold_offer(project, sizer, ON).offer.design.nodes[0] != offer.design.nodes[0]
    assert find_sold_offer(sent(), sizer, ON).offer.design.nodes[0] == offer.design.nodes[0]
    with pytest.raises(InputFault, match="nodes of revision A"):
        find_sold_offer(sent(), replace(SIZER, catalogue=SIZER.catalogue.replaced({"cpus": others})), ON)


def test_a_fleet_is_compared_site_by_site(tmp_path):
    project, offer = example("fleet")
    site = offer.design.per_site[1]
    files = saved(printed(site.design), tmp_path)
    assert {one.result for one in compare_as_built(project, files, SIZER, ON, site.site).points} == {"agrees"}
    with pytest.raises(InputFault, match=site.site):
        compare_as_built(project, files, SIZER, ON)


def test_an_extension_misses_the_memory_that_was_not_put_in(tmp_path):
    project, offer = example("server-check")
    sizes = (project.existing.servers[0].memory, *2 * [offer.extension.kept[0].memory])
    rows = [{"node": f"n{n}", "maxcpu": 64, "maxmem": size - GIB} for n, size in enumerate(sizes)]
    titles = [str(one.title) for one in compare_as_built(project, saved({"r": rows}, tmp_path), SIZER, ON).differences]
    assert [one for one in titles if "Memory" in one] == ["Memory (n0)"]


def test_a_list_of_vms_is_refused(tmp_path):
    with pytest.raises(FileFault, match="contains no node or Ceph data"):
        compare_as_built(example()[0], saved({"vms": [{"vmid": 1, "maxmem": GIB}]}, tmp_path), SIZER, ON)
