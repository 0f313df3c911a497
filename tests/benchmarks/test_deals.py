"""CPU time of an edit and of the commands for ordinary deals, in this checkout and in the baseline, in turns."""

import json

import pytest

from tests.benchmarks.checkouts import ROOT, command_seconds, print_ratios, start_script, start_shared_script
from tests.benchmarks.commands import measure_command, needs_peak_memory, run_command
from tests.benchmarks.deal_files import fastest, vm_rows, write_deal
from tests.benchmarks.runs import RUNS, print_runs
from tests.benchmarks.scale import scaled
from tests.support.deals import Deal
from tests.support.prices.server_range import write_server_range
from tests.support.renewals import CEPH_NODES, renewal_project
from wizard.api import write_project
from wizard.persistence.projects import read_project

SAMPLE_EXPORT = ROOT / "templates" / "samples" / "sample-rvtools.xlsx"


def write_kept_ceph_nodes(path, nodes):
    """Write a deal whose running Ceph cluster needs more memory and drives for a new application."""
    server = CEPH_NODES | {"count": nodes, "year": None}
    rows = [
        {"name": "Running", "count": 22 * nodes, "vcpus": 4, "memory": "12 GiB", "disk": "200 GiB"},
        {"name": "New", "count": 8 * nodes, "vcpus": 4, "memory": "24 GiB", "disk": "250 GiB"},
    ]
    running = {"hypervisor": "proxmox", "topology": "hci-ceph", "switch_gbps": 25}
    return write_deal(path, rows, existing={"servers": [server], "keep_nodes": True, **running})


def write_edited_deal(checkout, folder, case):
    """Write the deal of a case, and its catalogue. Each checkout imports with its own code, as its users would."""
    folder.mkdir()
    path = folder / "deal.rackwright"
    if "seller's list" in case:
        price_list = write_server_range(folder / "prices.csv")
        options = ("--accept", "--markup", "15", "--out", folder / "own.json", "--use")
        command_seconds(checkout, folder, "prices", price_list, *options)
    if "imported hosts" in case:
        command_seconds(checkout, folder, "import", SAMPLE_EXPORT, "--accept-proposals", "--out", path)
    elif case == "20 kept Ceph nodes":
        write_kept_ceph_nodes(path, scaled(20, 3))
    elif "kept Ceph nodes" in case:
        write_kept_ceph_nodes(path, 4)
    elif case == "2,000 VMs with a budget":
        write_deal(path, vm_rows(2_000, 3), budget={"net": 1_500_000})
    elif case == "typed list with a budget":
        write_deal(path, vm_rows(60, 1), budget={"net": 80_000})
    else:
        write_deal(path, vm_rows(60, 1))
    return path


EDITED_DEALS = [
    "imported hosts with a seller's list",
    "20 kept Ceph nodes",
    "4 kept Ceph nodes with a seller's list",
    "imported hosts that are not kept",
    "seller's list",
    "typed list",
    "typed list with a budget",
    "2,000 VMs with a budget",
]


@pytest.mark.parametrize("case", scaled(EDITED_DEALS, ["20 kept Ceph nodes"]))
def test_edit_against_the_baseline(baseline, tmp_path, case):
    folders = {ROOT: tmp_path / "now", baseline: tmp_path / "earlier"}
    paths = {checkout: write_edited_deal(checkout, folder, case) for checkout, folder in folders.items()}

    def usage(checkout):
        path = paths[checkout]
        with start_script(checkout, path.parent, "edit_deal.py", path, scaled("5", "1")) as script:
            return json.loads(script.stdout.read())

    here, there = zip(*((usage(ROOT), usage(baseline)) for _ in range(RUNS)), strict=True)
    current = fastest([run["seconds"] for run in here])
    earlier = fastest([run["seconds"] for run in there])
    for name in current:
        print_runs(name, [run["seconds"][name] for run in here], [run["MB"] for run in here])
    print_ratios(f"Edit, {case}, now and in {baseline.name}", current, earlier)
    print(f"Peak memory: {here[0]['MB']:.0f} and {there[0]['MB']:.0f} MB")
    assert current.keys() == earlier.keys()


@pytest.mark.parametrize("case", scaled(["imported hosts that are not kept", "seller's list"], ["typed list"]))
def test_next_step_against_the_baseline(baseline, tmp_path, case):
    def usage(checkout, name):
        path = write_edited_deal(checkout, tmp_path / name, case)
        with start_shared_script(checkout, path.parent, "next_step.py", path, scaled("5", "1")) as script:
            return json.loads(script.stdout.read())

    current = usage(ROOT, "now")
    earlier = usage(baseline, "earlier")
    print_ratios(f"Next, {case}, now and in {baseline.name}", current["seconds"], earlier["seconds"])
    print(f"Peak memory: {current['MB']:.0f} and {earlier['MB']:.0f} MB")
    assert current["seconds"].keys() == earlier["seconds"].keys()


@pytest.mark.parametrize(("vms", "branches", "steps"), scaled([(60, 0, 100), (60, 49, 100)], [(5, 0, 1)]))
def test_opening_a_draft_against_the_baseline(baseline, tmp_path, vms, branches, steps):
    names = [f"Shop {number}" for number in range(branches)]
    sites = [{"name": "Main"}, *({"name": name, "role": "branch"} for name in names)]
    rows = vm_rows(vms, 1, "Main") + [row for seed, name in enumerate(names) for row in vm_rows(3, seed, name)]
    path = write_deal(tmp_path / "deal.rackwright", rows, sites=sites)

    def usage(checkout, action, undo_steps=0):
        arguments = ("open_draft.py", action, path, str(undo_steps))
        with start_script(checkout, tmp_path / checkout.name, *arguments) as script:
            return json.loads(script.stdout.read())

    def measure(checkout):
        usage(checkout, "save")
        unchanged = min(usage(checkout, "open")["seconds"] for _ in range(RUNS))
        megabytes = usage(checkout, "change prices", steps)["MB"]
        changed = min(usage(checkout, "open")["seconds"] for _ in range(RUNS))
        return {"open": unchanged, "open with other prices": changed}, megabytes

    current, current_megabytes = measure(ROOT)
    earlier, earlier_megabytes = measure(baseline)
    print_ratios(f"A draft with {len(sites)} sites, now and in {baseline.name}", current, earlier)
    print(f"After {steps} undo steps: {current_megabytes:.0f} MB, against {earlier_megabytes:.0f} MB")
    assert current.keys() == earlier.keys()


@pytest.mark.parametrize("vms", scaled([15, 60, 200], [5]))
def test_priced_choices_with_a_budget_against_none(tmp_path, vms):
    """Each run has its own process, so that it finds none of the other's sizings in a cache."""
    rows = vm_rows(vms, 1)
    unlimited = write_deal(tmp_path / "unlimited.rackwright", rows)
    budget = int(Deal(read_project(unlimited)).total * 90 / 100)
    tight = write_deal(tmp_path / "tight.rackwright", rows, budget={"net": budget})

    def seconds(path):
        with start_script(ROOT, tmp_path / "settings", "price_steps.py", path) as script:
            return json.load(script.stdout)

    rounds = [(seconds(tight), seconds(unlimited)) for _ in range(scaled(3, 1))]
    with_budget, without = map(fastest, zip(*rounds, strict=True))
    print_ratios(f"Prices for {vms} VMs, with a budget of 90 % and without one", with_budget, without)
    assert with_budget.keys() == without.keys()


def compare_command(baseline, folder, rounds, name, *arguments):
    def seconds(checkout):
        return {name: command_seconds(checkout, folder / checkout.name, *arguments)}

    pairs = [(seconds(ROOT), seconds(baseline)) for _ in range(rounds)]
    print_ratios(f"Now and in {baseline.name}", *map(fastest, zip(*pairs, strict=True)))


def write_deal_with_branches(folder, branches):
    rows = vm_rows(scaled(60, 5), 1, "HQ")
    sites = [{"name": "HQ", "role": "data"}]
    for index in range(branches):
        rows += vm_rows(3 + index % 7, 10 + index, f"B{index}")
        sites.append({"name": f"B{index}", "role": "branch"})
    return write_deal(folder / "branches.rackwright", rows, sites=sites)


@pytest.mark.posix
@pytest.mark.parametrize(("own_parts", "branches"), scaled([(0, 0), (5_000, 0), (0, 100)], [(0, 0)]))
def test_walk_with_a_tight_budget_against_the_baseline(baseline, tmp_path, own_parts, branches):
    path = write_deal_with_branches(tmp_path, branches)
    with (
        start_script(ROOT, tmp_path / "now", "walk_deal.py", path, str(own_parts)) as here,
        start_script(baseline, tmp_path / "before", "walk_deal.py", path, str(own_parts)) as there,
    ):
        current = json.load(here.stdout)
        earlier = json.load(there.stdout)
    title = f"All steps with {own_parts} own parts and {branches} branches, now and in {baseline.name}"
    print_ratios(title, current["seconds"], earlier["seconds"])
    print(f"Peak memory: {current['MiB']} and {earlier['MiB']} MiB")
    assert current["seconds"].keys() == earlier["seconds"].keys()


def test_quote_for_branches_against_the_baseline(baseline, tmp_path):
    branches = scaled(100, 1)
    path = write_deal_with_branches(tmp_path, branches)
    compare_command(baseline, tmp_path, 1, f"quote, {branches} branches", "quote", path, "--out", tmp_path / "offer")
    assert list((tmp_path / "offer").glob("*.pdf"))


def test_size_for_twelve_vms_against_the_baseline(baseline, tmp_path):
    path = tmp_path / "vms.csv"
    path.write_text("Name,Count,vCPU,RAM GB,Disk GB\nweb,10,2,8,80\ndb,2,8,64,500\n", encoding="utf-8")
    compare_command(baseline, tmp_path, scaled(7, 1), "size --brief, 12 VMs", "size", path, "--brief")


@needs_peak_memory
@pytest.mark.parametrize(("command", "vms"), scaled([("size", 60), ("quote", 60), ("quote", 2_000)], [("size", 5)]))
def test_command_for_one_site(tmp_path, monkeypatch, command, vms):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    path = write_deal(tmp_path / "deal.rackwright", vm_rows(vms, 1))
    if command == "size":
        usage = measure_command(f"size --brief, {vms} VMs", "size", path, "--brief")
    else:
        usage = measure_command(f"quote, {vms} VMs", "quote", path, out=tmp_path / "offer")
    assert usage.megabytes


def test_quote_of_a_renewal_against_that_of_the_tutorial(tmp_path, monkeypatch):
    """The renewal sizes nothing, so it should take at most 0.7 of the time."""
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "settings"))
    tutorial = tmp_path / "vms.csv"
    tutorial.write_text(
        "Name,Count,vCPU,RAM GB,Disk GB\nWeb,75,2,4,60\nApplications,60,4,16,200\nDatabases,15,8,32,500\n",
        encoding="utf-8",
    )
    renewal = tmp_path / "renewal.rackwright"
    write_project(renewal_project(renewal_only=True), renewal)
    seconds = {tutorial: [], renewal: []}
    for number in range(scaled(7, 1)):
        for path, runs in seconds.items():
            runs.append(run_command("quote", path, "--out", tmp_path / f"{path.stem}-{number}").seconds)
    print(f"Renewal: {min(seconds[renewal]):.2f} s, ratio {min(seconds[renewal]) / min(seconds[tutorial]):.2f}")
    assert list((tmp_path / "renewal-0").glob("*.pdf"))
