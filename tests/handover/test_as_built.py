"""Comparison of a finished cluster with the offer that was sold."""

from dataclasses import replace

import pypdfium2
import pytest

from tests.support.handover.built_files import simulate_cluster_output, write_cluster_output
from tests.support.handover.examples import DAY, SIZER, example_with_offer
from wizard.handover.as_built import compare_as_built, write_acceptance_report
from wizard.handover.sold_design import find_sold_offer
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.project.answers import with_answer
from wizard.sending.revisions import freeze_revision
from wizard.sending.status import with_revision_outcome


def sent_project():
    project, offer = example_with_offer()
    return freeze_revision(project, replace(offer, sendable=True), ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["two-sites", "small-company-ha", "branch-shop", "san-reuse", "vmware-replacement"])
def test_cluster_built_as_sold_agrees_and_is_unverified_without_files(name, tmp_path):
    project, offer = example_with_offer(name)
    write_cluster_output(simulate_cluster_output(offer.design), tmp_path)
    protocol = compare_as_built(project, [tmp_path], SIZER, DAY)
    assert {point.result for point in protocol.points} == {"agrees"}
    assert not protocol.notes
    assert {point.result for point in compare_as_built(project, [], SIZER, DAY).points} == {"unseen"}


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("mistake", "title"),
    [
        (
            lambda files: files["resources"][0].update(maxmem=files["resources"][0]["maxmem"] * 31 // 32),
            "Memory (pve1)",
        ),
        (lambda files: files["resources"][0].update(level=""), "Subscription (pve1)"),
        (lambda files: files["resources"][0].update(status="offline"), "Nodes online"),
        (
            lambda files: files["resources"].append({**files["resources"][0], "node": "pve9", "maxmem": GIB}),
            "Nodes online",
        ),
        (lambda files: files["resources"].pop(1), "VM storage (pve1)"),
        (lambda files: files["pve2"]["cpuinfo"].update(model="AMD EPYC 7643"), "Processor (pve2)"),
        (lambda files: files["osds"]["nodes"][1].update(status="down"), "OSDs up and in (pve1)"),
        (lambda files: files["osds"]["nodes"][1].update(kb=10**9), "OSDs up and in (pve1)"),
        (lambda files: files["pools"][1].update(min_size=1), "Pool flash"),
        (lambda files: files["pools"].pop(), "VM pool"),
        (lambda files: files["health"]["quorum"].pop(), "Monitors in quorum"),
        (lambda files: files["health"]["health"].update(status="HEALTH_WARN"), "Ceph health"),
    ],
)
def test_each_mistake_yields_exactly_one_difference(mistake, title, tmp_path):
    project, offer = example_with_offer()
    files = simulate_cluster_output(offer.design)
    mistake(files)
    assert [
        str(difference.title)
        for difference in compare_as_built(project, write_cluster_output(files, tmp_path), SIZER, DAY).differences
    ] == [title]


def test_something_that_is_missing_reads_found_none(tmp_path):
    project, offer = example_with_offer()
    files = simulate_cluster_output(offer.design)
    files["resources"][0].update(level="")
    (difference,) = compare_as_built(project, write_cluster_output(files, tmp_path), SIZER, DAY).differences
    assert str(difference.found) == "none"


def test_later_file_takes_precedence_and_the_report_states_it(tmp_path):
    project, offer = example_with_offer()
    files = simulate_cluster_output(offer.design)
    files["later"] = {"nodes": [entry for entry in files["osds"]["nodes"] if entry["id"] != 0]}
    protocol = compare_as_built(project, write_cluster_output(files, tmp_path), SIZER, DAY)
    with pypdfium2.PdfDocument(write_acceptance_report(protocol, tmp_path / "out", ENGLISH)) as pages:
        text = " ".join(" ".join(page.get_textpage().get_text_range() for page in pages).split())
    for expected in (
        "1 item differs",
        "later.json takes precedence",
        str(protocol.differences[0].found),
        "For the customer",
    ):
        assert expected in text


@pytest.mark.slow
def test_accepted_revision_takes_precedence_over_later_ones():
    later = with_answer(sent_project(), "workload.groups", sent_project().workload.groups[:1])
    other = find_sold_offer(with_answer(later, "revisions", None), SIZER, DAY).offer
    both = freeze_revision(later, replace(other, sendable=True, revision="B"), ENGLISH)
    assert (
        find_sold_offer(both, SIZER, DAY).offer.design.nodes
        == other.design.nodes
        != example_with_offer()[1].design.nodes
    )
    for project in (with_revision_outcome(both, "A", "accepted"), with_revision_outcome(both, "B", "declined")):
        assert find_sold_offer(project, SIZER, DAY).offer.design.nodes == example_with_offer()[1].design.nodes


@pytest.mark.slow
def test_price_changes_do_not_alter_the_sold_design():
    project, offer = example_with_offer()
    cpu = SIZER.catalogue.parts[offer.design.nodes[0].cpu]
    others = tuple(part for part in SIZER.catalogue.cpus if part is not cpu)
    expensive_cpu = type(cpu)(**cpu.model_dump() | {"price": cpu.price.model_dump() | {"net": 5 * cpu.price.net}})
    sizer = replace(SIZER, catalogue=SIZER.catalogue.replaced({"cpus": (*others, expensive_cpu)}))
    assert find_sold_offer(project, sizer, DAY).offer.design.nodes[0] != offer.design.nodes[0]
    assert find_sold_offer(sent_project(), sizer, DAY).offer.design.nodes[0] == offer.design.nodes[0]
    without_cpu = replace(SIZER, catalogue=SIZER.catalogue.replaced({"cpus": others}))
    assert find_sold_offer(sent_project(), without_cpu, DAY).offer.design.nodes[0] == offer.design.nodes[0]


@pytest.mark.slow
def test_a_fleet_is_compared_site_by_site(tmp_path):
    project, offer = example_with_offer("fleet")
    site = offer.design.per_site[1]
    files = write_cluster_output(simulate_cluster_output(site.design), tmp_path)
    assert {point.result for point in compare_as_built(project, files, SIZER, DAY, site.site).points} == {"agrees"}
    with pytest.raises(InputFault, match=site.site):
        compare_as_built(project, files, SIZER, DAY)


@pytest.mark.slow
def test_extension_reports_memory_that_was_not_installed(tmp_path):
    project, offer = example_with_offer("server-check")
    sizes = (project.existing.servers[0].memory, *2 * [offer.extension.kept[0].memory])
    rows = [{"node": f"n{n}", "maxcpu": 64, "maxmem": size - GIB} for n, size in enumerate(sizes)]
    titles = [
        str(difference.title)
        for difference in compare_as_built(project, write_cluster_output({"r": rows}, tmp_path), SIZER, DAY).differences
    ]
    assert [title for title in titles if "Memory" in title] == ["Memory (n0)"]


def test_a_list_of_vms_is_refused(tmp_path):
    with pytest.raises(FileFault, match="contains no node or Ceph data"):
        compare_as_built(
            example_with_offer()[0], write_cluster_output({"vms": [{"vmid": 1, "maxmem": GIB}]}, tmp_path), SIZER, DAY
        )
