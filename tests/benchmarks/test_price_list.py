"""The import of a distributor's whole range, of which a tenth are server parts, and sizing with many of them."""

import csv
import os
import random
import time

import pytest

from tests.benchmarks.commands import measure_command, needs_peak_memory
from tests.benchmarks.runs import RUNS, print_runs
from tests.benchmarks.scale import scaled
from tests.support.days import DAY
from tests.support.features import project_data
from tests.support.prices.labelled_rows import LABELLED
from tests.support.prices.makers import many_rows, sizer_for
from tests.support.prices.own_lists import sizer_listing
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.offer.items.position_edits import change_terms

ROWS = int(os.environ.get("RACKWRIGHT_ROWS", scaled("500000", "200")))
_OTHERS = ("Toner {n} schwarz 9.000 Seiten", "Monitor 27 Zoll WQHD Modell {n}", "Notebook 14 {n} 16GB DDR5 512GB SSD")


@needs_peak_memory
def test_a_long_price_list(tmp_path, monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "config"))
    rng = random.Random(1)
    path = tmp_path / "list.csv"
    with path.open("w", encoding="utf-8") as file:
        file.write("artnr;herstnr;artname;hersteller;hek;menge\n")
        for n in range(ROWS):
            text = f"{rng.choice(LABELLED)[0]} {n:x}" if n % 10 == 0 else rng.choice(_OTHERS).format(n=n)
            file.write(f"{7_000_000 + n};EX{n}-A;{text};Example;{rng.randint(50, 900)},{n % 100:02};{n % 300}\n")
    measure_command(f"prices, {ROWS} rows", "prices", path, "--accept", out=tmp_path / "catalogue.json")
    start = time.perf_counter()
    with path.open(encoding="utf-8") as file:
        rows = list(csv.reader(file, delimiter=";"))
    floor = time.perf_counter() - start
    print(f"The CSV reader alone: {floor:.1f} s for {len(rows) - 1} rows")


@pytest.mark.parametrize("mode", ["indication", "binding"])
def test_assessment_with_many_accepted_parts(mode):
    """Assess the same projects alternately with 5,000 products of four makers, a few own prices, and none."""
    a_few = sizer_listing(("epyc-9124", "epyc-9354p", "ram-rdimm-32", "ram-rdimm-64", "ssd-nvme-ri-3.84tb"))
    sizers = {"own": sizer_for(many_rows(scaled(5000, 50))), "a few own": a_few, "bundled": bundled_sizer()}
    seconds = {name: [] for name in sizers}
    for guests in range(10, 40 * RUNS + 11, 40):
        project = change_terms(Project.model_validate(project_data([], guests)), mode=mode)
        for name, sizer in sizers.items():
            start = time.process_time()
            assert sizer.size(project, DAY).chosen is not None
            seconds[name].append(time.process_time() - start)
    for name, (first, *others) in seconds.items():
        print_runs(f"{mode}, {name} parts, after a first run of {first:.3g} s", others)
