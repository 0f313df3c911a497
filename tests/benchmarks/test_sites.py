"""Time and peak memory of ``size`` and ``quote`` for fleets, each command in a process of its own."""

import json

import pytest

from tests.benchmarks.checkouts import ROOT, command_seconds, print_ratios
from tests.benchmarks.commands import measure_command, needs_peak_memory, run_command
from tests.benchmarks.scale import scaled
from tests.support.engine.sites import shops, unequal_sites
from tests.support.estates import vm
from tests.support.inventory.imported_projects import project_with_standby
from tests.support.inventory.inventories import build_inventory
from tests.support.ui.waiting import wait_while
from wizard.inventory.vm_choice import standby_coverage
from wizard.persistence.projects import project_text
from wizard.ui.inventory.vm_choice_dialog import VmChoiceDialog

pytestmark = needs_peak_memory


def test_peak_memory_excludes_that_of_the_parent():
    ballast = b"x" * 400_000_000
    assert 5 < run_command("--version").megabytes < len(ballast) / 2e6


@pytest.mark.parametrize("count", scaled([20, 200], [2]))
def test_quote_against_size(count, tmp_path):
    path = tmp_path / "fleet.rackwright"
    path.write_text(project_text(unequal_sites(count)), encoding="utf-8")
    size = measure_command(f"size, {count} unequal sites", "size", path)
    quote = measure_command(f"quote, {count} unequal sites", "quote", path, out=tmp_path / "offer")
    print(f"Ratio {quote.seconds / size.seconds:.2f}")


def test_quote_for_unequal_sites_against_the_baseline(baseline, tmp_path):
    count = scaled(200, 2)
    path = tmp_path / "fleet.rackwright"
    path.write_text(project_text(unequal_sites(count)), encoding="utf-8")

    def seconds(checkout):
        folder = tmp_path / checkout.name
        return {f"quote, {count} unequal sites": command_seconds(checkout, folder, "quote", path, "--out", folder)}

    print_ratios(f"Now and in {baseline.name}", seconds(ROOT), seconds(baseline))
    assert list((tmp_path / ROOT.name).glob("*.pdf"))


def write_branches(folder, count):
    """Write a project with a head office and identical branches, whose VM group describes one of them."""
    project = json.loads(project_text(shops({}, count=1)))
    (branch,) = (site for site in project["sites"] if site.get("role") == "branch")
    branch["count"] = count
    path = folder / f"branches-{count}.rackwright"
    path.write_text(json.dumps(project), encoding="utf-8")
    return path


@pytest.mark.parametrize("command", ["size", "quote"])
def test_200_identical_branches_against_one(command, tmp_path):
    def measure(count):
        path = write_branches(tmp_path, count)
        out = path.with_suffix("") if command == "quote" else None
        return measure_command(f"{command}, {count} identical branches", command, path, out=out)

    many = measure(200)
    one = measure(1)
    print(f"Ratios: time {many.seconds / one.seconds:.2f}, memory {many.megabytes / one.megabytes:.2f}")


def test_choosing_among_10000_vms(hand):
    guests = [vm(f"vm{n:05}", 1 + n % 2, 2 + n % 3, 10 + n % 20, used=5) for n in range(scaled(10_000, 12))]
    window = hand.window
    window.session.open(project_with_standby(build_inventory(*guests)), None)
    hand.do("open the dialog", lambda: VmChoiceDialog(window.session, window).open())
    dialog = window.findChild(VmChoiceDialog)
    hand.do("filter: the first key", lambda: dialog.filter_edit.setText("v"))
    hand.do("untick all", dialog.untick_all.click)
    hand.do("tick all", dialog.tick_all.click)
    hand.do("filter: a third of the VMs", lambda: dialog.filter_edit.setText("9"))
    hand.do("untick the filtered VMs", dialog.untick_all.click)
    hand.do("filter: cleared", dialog.filter_edit.clear)
    assert wait_while(lambda: dialog.pricer.busy)
    hand.do("apply", dialog.apply_button.click)
    assert standby_coverage(window.session.project).left_out == sum("9" in guest.name for guest in guests)
    dialog = VmChoiceDialog(window.session, window)
    dialog.tick_all.click()
    hand.do("apply before the price is known", dialog.apply_button.click)
    hand.print()
