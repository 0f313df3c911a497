"""CPU time until the columns of the Budget step, in this checkout and in the baseline, in turns."""

import json

import pytest

from tests.benchmarks.checkouts import ROOT, print_ratios, start_shared_script
from tests.benchmarks.deal_files import fastest, vm_rows, write_deal
from tests.benchmarks.scale import scaled


@pytest.mark.posix
@pytest.mark.parametrize("has_sites", scaled([False, True], [False]))
def test_the_cards_without_a_budget_and_with_one_that_is_too_low(baseline, tmp_path, has_sites):
    """80 VMs at one site, or 29 from one manufacturer with a standby site and four branches."""
    rows = vm_rows(scaled(29 if has_sites else 80, 5), 1)
    answers = {}
    if has_sites:
        rows += [row | {"standby": False} for row in vm_rows(3, 2, "Shop")]
        sites = [{"name": "HQ"}, {"name": "DR", "role": "standby"}]
        answers = {
            "sites": [*sites, {"name": "Shop", "role": "branch", "count": 4, "ha": False}],
            "site_links": [{"between": ["HQ", "DR"]}],
            "availability": {"survive_site_loss": True},
            "preferences": {"vendor": "Dell"},
        }
    unlimited = write_deal(tmp_path / "unlimited.rackwright", rows, **answers)

    def run(checkout, path):
        with start_shared_script(checkout, tmp_path / checkout.name, "budget_cards.py", path) as script:
            return json.load(script.stdout)

    def usage(checkout):
        without_budget = run(checkout, unlimited)
        # Each version has its own minimum, which the budget must miss.
        budget = {"net": without_budget["minimum"] * 97 // 100}
        too_low = run(checkout, write_deal(tmp_path / "low.rackwright", rows, budget=budget, **answers))
        return {"no budget": without_budget, "too low a budget": too_low}

    here, there = zip(*((usage(ROOT), usage(baseline)) for _ in range(scaled(3, 1))), strict=True)
    for case in here[0]:
        current = fastest([run[case]["seconds"] for run in here])
        earlier = fastest([run[case]["seconds"] for run in there])
        print_ratios(f"Budget step with {case}, now and in {baseline.name}", current, earlier)
        print(f"Peak memory: {here[0][case]['MiB']} and {there[0][case]['MiB']} MiB")
        assert current.keys() == earlier.keys()
