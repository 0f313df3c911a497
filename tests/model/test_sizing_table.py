"""Each row of the table from installed to required can be recomputed from the printed figures."""

from fractions import Fraction
from itertools import product

import pytest

from tests.support.days import DAY
from tests.support.documents.sizing_table import check_printed_table
from tests.support.examples import EXAMPLES, FURTHER_PROJECTS, assess_example
from tests.support.features import FEATURES, SIZER, project_with
from wizard.choices.configurator.layout_capacity import layout_capacity, layout_table
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.results.layout import LAYOUT_ADAPTER
from wizard.model.results.pools import stated_pools
from wizard.model.results.sizing_basis import sizing_basis
from wizard.model.results.sizing_steps import sizing_tables
from wizard.model.results.sizing_table import SizingColumn, SizingTable, StepList
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import read_project

PROJECTS = {path.stem: path for path in (*EXAMPLES, *FURTHER_PROJECTS)}


def printed(table):
    return [[cell for cell in table.format_row(row, ENGLISH) if cell] for row in table.rows]


def figure(column, key):
    return next((step.value for step in column.steps if step.key == key), 0)


def check_assessment(assessment):
    for cluster in (cluster.design for cluster in assessment.chosen.clusters):
        tables = sizing_tables(cluster, assessment)
        for table in tables:
            check_printed_table(table)
        cores, memory, *pools = (column for table in tables for column in table.columns)
        compute = cluster.compute
        failed = compute.plans_failure
        assert figure(cores, "available") == (compute.cores_after_failure if failed else compute.cores_available)
        assert figure(cores, "required") == (compute.cores_needed_after_failure if failed else compute.cores_needed)
        available = compute.memory_after_failure_bytes if failed else compute.memory_available_bytes
        assert figure(memory, "available") == available
        stated = stated_pools(cluster.storage) if cluster.storage.raw_bytes else ()
        assert [figure(pool, "available") for pool in pools] == [pool.usable_bytes for pool in stated]
        for pool in pools:  # What no other row explains must not hide a deduction.
            software = next((step.operand for step in pool.steps if step.key == "storage software"), 1)
            assert Fraction(3, 5) < software <= 1


@pytest.mark.slow
def test_the_worked_example():
    pins = {"preferences.drive": "ssd-nvme-ri-7.68tb", "preferences.nodes_per_site": 4}
    assessment = bundled_sizer().size(
        with_answers(read_project(PROJECTS["vmware-replacement"]), pins), DAY, depth="offered"
    )
    (table,) = sizing_tables(assessment.chosen, assessment)
    assert printed(table) == [
        ["Installed", "4 × 64", "256", "4 × 640", "2,560", "20 × 7.68 TB", "139.72"],
        ["3 copies", "÷ 3", "46.57"],
        ["Proxmox VE overhead", "− 4 × 1", "252", "− 4 × 20", "2,480"],
        ["Ceph overhead", "− 4 × 11", "208", "− 4 × 48", "2,288", "× 0.99", "46.10"],
        ["1 node fails", "× 3/4", "156", "× 3/4", "1,716", "× 3/4", "34.58"],
        ["Uneven data distribution", "× 0.85", "29.39"],
        ["Fill limit for a rebuild", "× 0.9", "26.45"],
        ["Available", "156", "1,716", "26.45"],
        ["VMs today", "416 ÷ 4", "104", "1,128", "16.90"],
        ["Growth: 10 %, 3 years", "× 1.331", "138.4", "× 1.331", "1,502", "× 1.331", "22.50"],
        ["Overhead of the VMs", "+ 32.7", "1,535"],
        ["Required", "rounded up", "139", "1,535", "22.50"],
        ["Utilisation: required ÷ available", "89 %", "89 %", "85 %"],
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", PROJECTS)
def test_every_row_follows_from_the_printed_figures(name):
    check_assessment(assess_example(PROJECTS[name])[1])


@pytest.mark.slow
@pytest.mark.parametrize("feature", FEATURES)
def test_every_row_follows_with_each_feature(feature):
    check_assessment(SIZER.size(project_with(feature), DAY, depth="offered"))


def test_a_wrong_figure_is_noticed():
    steps = StepList()
    steps.start("installed", Text("Installed"), 100)
    steps.conclude("available", Text("Available"), 99)
    with pytest.raises(AssertionError):
        check_printed_table(SizingTable((SizingColumn("cores", Text("Cores"), tuple(steps.steps)),)))


def ceph(sizes, **pool):
    hosts = [{"name": f"n{number}", "osds": [f"{size} TB"] * 4} for number, size in enumerate(sizes)]
    return {"storage": "ceph", "hosts": hosts, **pool}


LAYOUTS = [
    *(ceph([4] * hosts) for hosts in (2, 3, 4, 9, 30)),
    ceph([4, 4, 4, 8]),
    ceph([4] * 4, lost={"hosts": ["n0"]}),
    ceph([4] * 7, pool={"kind": "erasure", "data": 4, "coding": 2}),
    *(
        {"storage": "zfs", "layout": layout, "disks": disks, "vdevs": vdevs, "disk": "3.84 TB"}
        for (layout, disks), vdevs in product((("mirror", 2), ("raidz2", 8), ("draid2:8d:24c:2s", 24)), (1, 3))
    ),
]


@pytest.mark.parametrize("data", LAYOUTS)
def test_a_layout_leads_from_its_drives_to_its_usable_capacity(data):
    layout = LAYOUT_ADAPTER.validate_python({"format": "rackwright-layout/1", **data})
    capacity = layout_capacity(layout)
    table = layout_table(layout, capacity)
    check_printed_table(table)
    assert (table.columns[0].steps[0].value, table.columns[0].steps[-1].value) == (
        capacity.raw_bytes,
        capacity.usable_bytes,
    )


def basis_of(name):
    project, assessment = assess_example(PROJECTS[name])
    return {str(fact.label): str(fact.text) for fact in sizing_basis(project, assessment, assessment.chosen)}


@pytest.mark.slow
def test_the_basis_marks_what_nobody_stated():
    stated = basis_of("vmware-replacement")
    assumed = basis_of("vmware")
    assert (stated["Growth"], assumed["Growth"]) == ("10 % a year", "0 % a year (assumed)")
    assert (stated["vCPU ratio"], assumed["vCPU ratio"]) == ("4 vCPUs per core", "4 vCPUs per core (assumed)")
    assert stated["Backup retention"] == "14 daily, 8 weekly, 12 monthly"
    assert assumed["Backup retention"] == "7 daily, 4 weekly (assumed)"
    assert assumed["Tolerated failure"] == "1 node (assumed)"


def test_the_basis_promises_no_failover_that_a_design_lacks():
    assert basis_of("branch-shop")["Tolerated failure"].startswith("none")
    assert basis_of("fleet")["Tolerated failure"].startswith("1 node at sites with HA, none elsewhere")
