"""The script that protects migrated VMs, run against mock commands that keep state."""

import csv
import io
import sys

import pytest

from tests.support.handover.migration import ARCHIVE, DC1, DC2, DC3, DONGLE, ERP, OLD_COPY, WEB
from tests.support.handover.mock_cluster import MockCluster, files_of

pytestmark = [pytest.mark.slow, pytest.mark.posix, pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")]


@pytest.fixture
def mock(tmp_path):
    return MockCluster(tmp_path)


@pytest.fixture(scope="module")
def complete(tmp_path_factory):
    mock = MockCluster(tmp_path_factory.mktemp("complete"))
    mock.migrate(*mock.guests)
    assert mock.run("all") == 0
    return mock


def test_every_vm_gets_its_pool_and_replica_and_ha_stays_on_these_nodes(complete):
    for guest in complete.guests.values():
        state = complete.state
        (_, replica) = guest.nodes
        assert (state[f"pools/{guest.id}"], state[f"jobs/{guest.id}-0"]) == (guest.target, replica.name)
        allowed = ",".join(sorted(node.name for node in guest.nodes))
        assert [nodes for nodes, _ in complete.rules_of(guest.id, "node-affinity")] == [allowed] * guest.ha
    assert complete.rules_of(DC1, "resource-affinity") == [("-", f"vm:{DC1},vm:{DC2},vm:{DC3}")]
    assert complete.names("onboot") == [str(DONGLE)]


def test_a_vm_that_was_off_is_never_started(complete):
    for guest_id in (OLD_COPY, ARCHIVE):
        assert {key.partition("/")[0] for key in complete.state if str(guest_id) in key} == {"guests", "pools", "jobs"}


def test_a_second_run_changes_nothing(complete):
    assert (complete.run(), complete.changes) == (0, [])
    assert complete.output.endswith("ok: 9, skipped: 0, failed: 0\n")


@pytest.mark.parametrize("reverse", [False, True])
def test_waves_in_any_order_end_in_the_same_state(mock, complete, reverse):
    for wave in sorted({guest.wave for guest in mock.guests.values()}, reverse=reverse):
        mock.migrate(*(guest.id for guest in mock.guests.values() if guest.wave == wave))
        assert mock.run("wave", wave) == 0
        assert "skipped: 0" in mock.output
    assert mock.state == complete.state


def test_absent_and_stopped_vms_are_skipped_and_the_others_keep_their_rules(mock):
    mock.migrate(DC1, DC3)
    mock.migrate(ERP, DONGLE, running=False)
    assert mock.run("all") == 0
    assert mock.output.endswith("ok: 2, skipped: 7, failed: 0\n")
    assert (mock.names("running"), mock.names("onboot")) == ([str(DC1), str(DC3)], [])
    assert mock.rules_of(DC1, "resource-affinity") == [("-", f"vm:{DC1},vm:{DC3}")]
    assert all(mock.rules_of(guest_id, "node-affinity") for guest_id in (DC1, DC3))


def test_a_retired_vm_that_is_still_in_a_rule_does_not_block_it(mock):
    mock.migrate(DC1, DC2)
    mock.run(DC1, DC2)
    for name in (f"guests/{DC2}", f"ha/vm:{DC2}"):
        (mock.root / "state" / name).unlink()
    mock.migrate(DC3)
    assert mock.run(DC2, DC3) == 0
    assert mock.rules_of(DC1, "resource-affinity") == [("-", f"vm:{DC1},vm:{DC3}")]


@pytest.mark.parametrize(
    ("broken", "in_ha"),
    [
        ("pvesh get /cluster/ha/rules", False),
        ("pvesh get /nodes", False),
        ("pvesh create", False),
        ("ha-manager add", False),
        ("ha-manager rules add node-affinity", False),
        ("ha-manager rules add resource-affinity", True),
        ("pveum", True),
    ],
)
def test_a_failing_command_is_reported_and_the_next_run_completes_the_work(mock, broken, in_ha):
    mock.migrate(DC1, DC2)
    assert mock.run(DC1, DC2, broken=broken) == 1
    assert len(mock.names("ha")) == 2 * in_ha
    assert mock.run(DC1, DC2) == 0
    assert [len(mock.names(kind)) for kind in ("pools", "jobs", "ha")] == [2, 2, 2]
    assert mock.rules_of(DC1, "node-affinity")
    assert mock.rules_of(DC1, "resource-affinity")


def test_a_vm_on_its_replica_node_replicates_back_and_one_elsewhere_is_refused(mock):
    home, replica = (node.name for node in mock.guests[ERP].nodes)
    mock.migrate(ERP, node=replica)
    mock.migrate(WEB, node=next(node.name for node in mock.cluster.nodes if node not in mock.guests[WEB].nodes))
    assert mock.run(WEB, ERP) == 1
    assert (mock.state[f"jobs/{ERP}-0"], mock.names("ha")) == (home, [f"vm:{ERP}"])
    assert "migrate it to one of" in mock.output


@pytest.mark.parametrize(("code", "heading", "delimiter"), [("en", "Wave", ","), ("de", "Welle", ";")])
def test_the_script_follows_a_wave_that_was_edited_in_a_spreadsheet(tmp_path, code, heading, delimiter):
    mock = MockCluster(tmp_path, code=code)
    mock.migrate(*mock.guests)
    header, *rows = csv.reader(io.StringIO((tmp_path / "guests.csv").read_text("utf-8-sig")), delimiter=delimiter)
    rows[WEB - ERP][header.index(heading)] = "77"
    with (tmp_path / "guests.csv").open("w", encoding="cp1252", errors="replace", newline="") as file:
        table = [["A title"], *(["my\nnote", *row] for row in (header, *reversed(rows))), [""]]
        csv.writer(file, delimiter="\t").writerows(table)
    assert (mock.run("wave", 77), mock.names("ha")) == (0, [f"vm:{WEB}"])
    text = (tmp_path / "guests.csv").read_bytes()
    (tmp_path / "guests.csv").write_bytes(text.replace(b"\t77\t", b"\tlater\t"))
    assert (mock.run("wave", 1), mock.changes) == (1, [])


@pytest.mark.parametrize("arguments", [("wave",), ("wave", 99), ("100;x",), (999,)])
def test_wrong_arguments_fail_and_change_nothing(mock, arguments):
    mock.migrate(*mock.guests)
    assert (mock.run(*arguments), mock.changes) == (1, [])


def test_ha_keeps_vms_off_the_tie_breaker(tmp_path):
    mock = MockCluster(tmp_path, "two-sites")
    mock.migrate(100, 101)
    assert mock.run("all") == 0
    assert mock.rules_of(100, "node-affinity") == [("pve-01,pve-02,pve-03,pve-04", "vm:100,vm:101")]


def test_the_datacenter_manager_is_protected_like_other_vms(tmp_path):
    mock = MockCluster(tmp_path, "sites")
    manager = mock.cluster.manager
    mock.migrate(manager.id)
    assert f"guests.sh {manager.id}\n" in files_of("sites", "en")["runbook.md"]
    assert (mock.run(manager.id), mock.names("ha")) == (0, [f"vm:{manager.id}"])
    assert len(mock.names("jobs")) == len(manager.nodes) - 1


@pytest.mark.parametrize("code", ["en", "de"])
def test_home_moves_each_vm_back_and_a_partner_out_of_the_way_first(tmp_path, code):
    mock = MockCluster(tmp_path, code=code)
    home = {guest.id: guest.nodes[0].name for guest in mock.cluster.guests}
    first, second = DC1, DC2
    third_node = next(node.name for node in mock.cluster.nodes if node.name not in (home[first], home[second]))
    mock.migrate(first, node=third_node)
    mock.migrate(second, node=home[first])
    mock.migrate(ERP)
    assert mock.run("home") == 0
    assert mock.output.splitlines() == [
        f"{second}: moved to {home[second]}",
        f"{first}: moved to {home[first]}",
        "moved: 2, failed: 0",
    ]
    assert (mock.run("home"), mock.changes) == (0, [])


def test_home_reports_partners_that_have_swapped_their_nodes(tmp_path):
    mock = MockCluster(tmp_path)
    mock.migrate(DC1, node=mock.guests[DC2].nodes[0].name)
    mock.migrate(DC2, node=mock.guests[DC1].nodes[0].name)
    assert (mock.run("home"), mock.changes) == (1, [])
    assert "move that one to another node first" in mock.output
