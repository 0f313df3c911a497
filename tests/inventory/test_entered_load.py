"""A load that the user enters for the hosts sizes their VMs, or its field says that it is unused."""

from fractions import Fraction
from itertools import product

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER
from tests.support.estates import estate_of_clusters, hosts, inventory_of, vm
from tests.support.inventory.imported_projects import draft_project
from wizard import api
from wizard.choices.current_setup.host_load import describe_server_load
from wizard.cli import main
from wizard.inventory.entered_load import cluster_load, with_cluster_load
from wizard.inventory.regrouping import with_choices
from wizard.inventory.updating import update_from_import
from wizard.model.imported.host_loads import measured_use_of
from wizard.model.inputs.stored_inventory import Location
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.projects import plain_project, project_from_plain

MONTH = {"cpu_percent": 50, "statistic": "peak", "days": 30}
PROD = Location("HQ", "Prod")


def as_used(inventory):
    return api.change_project(draft_project(inventory), {"workload.size_by": "measured"})


def estate(server=None, percents=(None,), **measurement):
    """Forty VMs with 160 vCPUs, on hosts with 128 cores."""
    loads = [percents[number % len(percents)] for number in range(40)]
    guests = [vm(f"vm{n}", cpu_percent=load and Fraction(load), **measurement) for n, load in enumerate(loads)]
    return inventory_of(guests, server)


def typed(project, **load):
    return api.change_project(project, {f"existing.servers.0.load.{key}": value for key, value in load.items()})


def load_inputs(project):
    """Return the busy cores and their reserve in percent."""
    calculations = SIZER.size(project, DAY, depth="design").calculations
    inputs = next(found for found in calculations if found.key == "demand.load_cores").inputs
    return round(inputs["busy"]), 100 * inputs["reserve"]


def without_key(value, keys):
    if isinstance(value, dict):
        return {key: without_key(inner, keys) for key, inner in value.items() if key not in keys}
    return [without_key(inner, keys) for inner in value] if isinstance(value, list) else value


@pytest.mark.parametrize("percents", [(None,), (10, 20), (1, 1, 1, 90)])
def test_the_vms_carry_the_whole_entered_load_and_return_to_the_imported_one(percents):
    project = as_used(estate(percents=percents, statistic=percents[0] and "snapshot"))
    changed = typed(project, **MONTH)
    assert load_inputs(project) == (round(128 * 0.17), 100)
    assert load_inputs(changed) == (64, 30)
    assert load_inputs(with_choices(changed, ENGLISH, storage="used")) == (64, 30)
    assert load_inputs(typed(changed, cpu_percent=17, statistic="snapshot", days=None)) == load_inputs(project)


def test_a_project_that_was_stored_with_copies_keeps_them_until_the_load_is_edited():
    project = as_used(estate(hosts(30, statistic="peak", days=30)))
    stored = project_from_plain(without_key(plain_project(project), {"from_hosts", "own_percent"}))
    assert load_inputs(stored) == load_inputs(project) == (38, 30)
    assert load_inputs(typed(stored, cpu_percent=50)) == (64, 30)


def test_each_cluster_gets_the_reserve_of_its_own_measurement():
    project = with_cluster_load(as_used(estate_of_clusters()), PROD, ENGLISH, **MONTH)
    assert cluster_load(project, PROD).model_dump(include=MONTH.keys()) == MONTH
    assert cluster_load(project, Location("HQ", "Test")).cpu_percent == 17
    # Production has 48 busy cores with 30 %. The samples of the others fill 10.88, 8 and 4 vCPUs, with 100 %.
    assert load_inputs(project) == (71, 53)
    assert "over 30 days for some VMs, and at a single point" in str(measured_use_of(project).text)


def test_a_newer_export_keeps_the_load_of_a_period():
    project = typed(as_used(estate()), **MONTH)
    updated = update_from_import(project, estate(hosts(5)), project.inventory.choices, ENGLISH)
    assert load_inputs(updated) == (64, 30)
    sampled = update_from_import(as_used(estate()), estate(hosts(25)), project.inventory.choices, ENGLISH)
    assert (load_inputs(sampled), sampled.existing.servers[0].load.cpu_percent) == ((32, 100), 25)


def test_the_period_of_percentiles_is_asked_for_and_lowers_the_reserve():
    project = as_used(estate(percents=(25,), statistic="p95"))
    findings = SIZER.size(project, DAY, depth="design").chosen.findings
    assert any("Enter the days" in str(finding.text) for finding in findings)
    assert load_inputs(project) == (40, 100)
    assert load_inputs(api.change_project(project, {"workload.measured_days": 29})) == (40, 100)
    assert load_inputs(api.change_project(project, {"workload.measured_days": 30})) == (40, 30)


def without_single_vms(project):
    return project.model_copy(update={"inventory": project.inventory.without_names(project.workload.groups)})


@pytest.mark.parametrize(("own", "has_names"), list(product((None, "snapshot", "average", "p95"), (True, False))))
def test_every_change_of_the_load_changes_the_demand_or_is_said_to_be_unused(own, has_names):
    project = as_used(estate(percents=(own and 25,), statistic=own, measured_days=30 if own == "p95" else None))
    project = project if has_names else without_single_vms(project)
    for change, remark in (
        ({"cpu_percent": 60}, "CPU load is not used"),
        ({"days": 30}, "days are not used"),
        ({"statistic": "peak"}, "CPU load is not used"),
        ({"cpu_percent": 70}, "CPU load is not used"),
        ({"cpu_percent": 10}, "CPU load is not used"),
        ({"memory_percent": 90}, "does not size"),
    ):
        changed = typed(project, **change)
        remarks = " ".join(map(str, describe_server_load(changed, changed.existing.servers[0])))
        assert load_inputs(changed) != load_inputs(project) or remark in remarks, change
        if "cpu_percent" in change and load_inputs(changed) != load_inputs(project):
            assert remark not in remarks, change
        project = changed


@pytest.mark.parametrize(("edit", "busy"), [({"name": "Corrected"}, 77), ({"cores": 48}, 115)])
def test_a_corrected_row_still_sizes_its_vms(edit, busy):
    project = api.change_project(as_used(estate()), {f"existing.servers.0.{key}": value for key, value in edit.items()})
    changed = typed(project, cpu_percent=60)
    assert load_inputs(changed)[0] == busy
    assert not any("CPU load" in str(text) for text in describe_server_load(changed, changed.existing.servers[0]))


_ROW = "workload.groups.0."
_HOSTS = "existing.servers.0."
CHANGES = {
    "workload.vcpus_per_core": 2,
    "workload.growth_percent_per_year": 10,
    "workload.data_growth_percent_per_year": 10,
    "workload.years": 5,
    "workload.reserve_percent": 50,
    "workload.size_by": "allocated",
    f"{_ROW}count": 50,
    f"{_ROW}vcpus": 16,
    f"{_ROW}memory": "64 GiB",
    f"{_ROW}disk": "140 GiB",
    f"{_ROW}disk_used": "10 GiB",
    f"{_ROW}iops": 5000,
    f"{_ROW}vcpus_per_core": 1,
    f"{_HOSTS}count": 8,
    f"{_HOSTS}cores": 64,
    f"{_HOSTS}memory": "128 GiB",
    f"{_HOSTS}cpu": "Xeon E5-2620 v3",
    f"{_HOSTS}load.cpu_percent": 60,
}


@pytest.mark.slow
def test_a_changed_field_changes_the_demand_or_the_verdict_or_says_that_it_is_not_used():
    def outcome(project):
        assessment = SIZER.size(project, DAY, depth="offered")
        return assessment.demand, assessment.existing.lasting

    project = api.change_project(as_used(estate(hosts(40))), {"workload.growth_percent_per_year": 5})
    before = outcome(project)
    without_effect = [
        path for path, value in CHANGES.items() if outcome(api.change_project(project, {path: value})) == before
    ]
    assert without_effect == ["workload.vcpus_per_core"]
    assert "Not used" in str(FIELDS["workload.vcpus_per_core"].hint)


def test_the_terminal_asks_for_the_period_of_percentiles(tmp_path, capsys):
    path = tmp_path / "vms.csv"
    path.write_text(
        "Name,vCPU,RAM GB,Disk GB,CPU usage 95th percentile %\nweb,4,8,50,20\ndb,8,32,90,40\n", encoding="utf-8"
    )
    assert main(["import", str(path)]) == 0
    assert "--measured-days" in capsys.readouterr().out
    assert main(["import", str(path), "--measured-days", "30", "--out", str(tmp_path / "deal.rackwright")]) == 0
    assert "--measured-days" not in capsys.readouterr().out
    assert measured_use_of(api.read_project(tmp_path / "deal.rackwright")).days == 30


@pytest.mark.slow
def test_a_node_that_is_added_for_a_high_load_has_memory_for_the_vms_that_need_its_cores():
    guests = [vm(f"vm{number}", memory=(4, 8, 32)[number % 3]) for number in range(36)]
    project = as_used(inventory_of(guests, hosts(42, count=3, cpu="Unknown", statistic="peak", days=7)))
    kept = {"existing.keep_nodes": True, "existing.storage": [{"kind": "iscsi", "usable": "30 TiB"}]}
    design = SIZER.size(api.change_project(project, kept), DAY, depth="design").chosen
    (added,) = [nodes for nodes in design.cluster_nodes if not nodes.owned]
    assert added.memory_bytes > 64 * GIB
    assert not [finding for finding in design.findings if finding.key == "meeting.unusable_share"]
