"""The search in 50,000 stored rows, and what these rows cost everything else. Times are processor time."""

import os
import time
from statistics import median

import pytest

from tests.benchmarks.commands import needs_peak_memory, run_command
from tests.benchmarks.runs import print_runs
from tests.benchmarks.scale import scaled
from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.prices.article_lists import ARTICLES, catalogue_with, filler_rows, write_list
from wizard import api
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.persistence.catalogues import catalogue_of, write_catalogue
from wizard.prices.search.hits import find_hits

ROWS = scaled(50_000, 100)
ROUNDS = scaled(3, 1)


@pytest.fixture(scope="module")
def catalogues(tmp_path_factory):
    """Return the files of one catalogue with its rows and without them."""
    folder = tmp_path_factory.mktemp("catalogues")
    path = write_list(folder, [*ARTICLES, *filler_rows(ROWS)])
    start = time.process_time()
    catalogue = catalogue_with(path)
    print_runs(f"import of {ROWS} rows", [time.process_time() - start])
    files = {"with rows": folder / "with.json", "without rows": folder / "without.json"}
    write_catalogue(catalogue, files["with rows"])
    write_catalogue(catalogue.model_copy(update={"price_lists": []}), files["without rows"])
    return files


def test_hits_after_each_key(catalogues):
    catalogue = catalogue_of(catalogues["with rows"])
    queries = [text[:length] for text in ("fortigate 120", "toner schwarz a4") for length in range(len(text) + 1)]
    seconds = []
    for query in queries:
        start = time.process_time()
        assert find_hits(catalogue, query, OfferTerms(), DAY).searched > ROWS
        seconds.append(time.process_time() - start)
    print_runs("unpacking, when the menu first opens", seconds[:1])
    print_runs("hits after a key", seconds[1:])


def test_opening_and_editing(catalogues):
    project = deal_of(30).project
    seconds = {(action, name): [] for action in ("reading the catalogue", "opening", "an edit") for name in catalogues}
    for round_number in range(6 * ROUNDS):
        # Whichever comes second finds the caches filled, so the order alternates.
        for name in sorted(catalogues, reverse=round_number % 2 == 1):
            start = time.process_time()
            sizer = bundled_sizer(catalogues[name])
            read = time.process_time()
            deal = Deal(project, sizer)
            assert deal.offer.lines
            opened = time.process_time()
            assert deal.answer({"workload.years": 5}).offer.lines
            seconds["reading the catalogue", name].append(read - start)
            seconds["opening", name].append(opened - read)
            seconds["an edit", name].append(time.process_time() - opened)
    for (action, name), runs in seconds.items():
        print_runs(f"{action}, {name}", runs)


def children_seconds():
    times = os.times()
    return times.children_user + times.children_system


@needs_peak_memory
def test_quote(catalogues, tmp_path, monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(tmp_path / "config"))
    path = tmp_path / "deal.rackwright"
    api.write_project(deal_of(30).project, path)
    seconds = {name: [] for name in catalogues}
    megabytes = {name: [] for name in catalogues}
    for round_number in range(ROUNDS):
        for name, catalogue in catalogues.items():
            before = children_seconds()
            usage = run_command("quote", path, "--catalogue", catalogue, "--out", tmp_path / f"{name}-{round_number}")
            seconds[name].append(children_seconds() - before)
            megabytes[name].append(usage.megabytes)
    for name in catalogues:
        print_runs(f"quote, {name}", seconds[name], megabytes[name])
    print(f"Ratio: {median(seconds['with rows']) / median(seconds['without rows']):.2f}")
