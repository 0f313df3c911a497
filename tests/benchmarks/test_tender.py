"""CPU time until Tender shows its proposal, in this checkout and in the baseline."""

import json

import pytest

from tests.benchmarks.checkouts import ROOT, print_ratios, start_shared_script
from tests.benchmarks.scale import scaled
from tests.support.tender.fitting import write_list

PROJECT = ROOT / "templates" / "examples" / "small-company-ha.json"
ROWS = (
    "Each node must have at least 512 GB of memory.",
    "Invoices are sent electronically.",
    "Each node must have at least 48 physical cores.",
    "The cluster must have at least 6 nodes.",
    "The usable capacity must be at least 30 TB.",
    "Each node must have at least 2 ports of 100 Gbit/s.",
    "Each node must have two processors.",
    "The raw capacity must be at least 100 TB.",
    "The platform must support live migration.",
)


@pytest.mark.posix
@pytest.mark.parametrize("rows", scaled([9, 100], [2]))
def test_the_proposal_against_the_baseline(baseline, tmp_path, rows):
    path = ROOT / "tests" / "data" / "sectioned_requirements.csv"
    if rows <= len(ROWS):
        path = write_list(tmp_path, *ROWS[:rows])

    def usage(checkout):
        with start_shared_script(checkout, tmp_path / checkout.name, "tender_advice.py", PROJECT, path) as script:
            return json.load(script.stdout)

    current = usage(ROOT)
    earlier = usage(baseline)
    print_ratios(f"A tender with {rows} rows, now and in {baseline.name}", current["seconds"], earlier["seconds"])
    print(f"Peak memory: {current['MiB']} and {earlier['MiB']} MiB")
    assert current["seconds"].keys() == earlier["seconds"].keys()
