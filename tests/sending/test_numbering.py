"""Running offer numbers: no two offers get the same one, and a sent one never changes."""

import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.project_folders import write_offer
from wizard.flow.export_options import Order
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.offer_number import with_draft_number
from wizard.persistence.faults import SaveFault
from wizard.persistence.offer_numbers import find_register, next_number, start_register, taken_number
from wizard.persistence.projects import read_project
from wizard.sending.finalising import write_sent_offer

STEM = f"AN-{DAY.year}-"
SCRIPT = """
import os, sys
from pathlib import Path
from wizard.persistence.offer_numbers import taken_number
register, count, is_killed = Path(sys.argv[1]), int(sys.argv[2]), sys.argv[3] == "killed"
sys.stdin.readline()
for _ in range(count):
    with taken_number(register, sys.argv[4], None, register.parent / "deal.rackwright") as number:
        print(number, flush=True)
        if is_killed:
            os._exit(1)
"""


@pytest.fixture
def register(tmp_path):
    start_register(tmp_path)
    return find_register(tmp_path)


def take(register, typed=None, stem=STEM):
    with taken_number(register, stem, typed, register.parent / "deal.rackwright") as number:
        return number


def send(deal, path, expected_version=None):
    offer = replace(deal.offer, sendable=True)
    order = Order(kinds=("json",))
    return write_sent_offer(deal.project, offer, path, path.parent, ENGLISH, order, expected_version=expected_version)


def test_each_prefix_and_year_has_its_series_and_a_typed_number_continues_it(register):
    assert [take(register), take(register), take(register, stem="EX-2030-")] == [
        f"{STEM}0001",
        f"{STEM}0002",
        "EX-2030-0001",
    ]
    assert [take(register, f"{STEM}0107"), take(register, "17/b"), take(register)] == [
        f"{STEM}0107",
        "17/b",
        f"{STEM}0108",
    ]
    for taken in (f"{STEM}0002", "17/b"):
        with pytest.raises(InputFault, match="belongs to another offer"):
            take(register, taken)
    assert next_number(register, STEM) == f"{STEM}0109"


@pytest.mark.slow
@pytest.mark.parametrize("typed", [None, f"{STEM}0003"])
def test_offers_that_are_older_than_the_register_keep_their_numbers(register, tmp_path, typed):
    for name, number in (("a", f"{STEM}0041"), ("b", f"{STEM}12345678"), ("c", "7/2026")):
        write_offer(tmp_path / "earlier" / f"{name}.rackwright", "Example", number=number)
    if typed:
        take(register, typed)
    assert take(register) == f"{STEM}0042"
    with pytest.raises(InputFault, match="belongs to another offer"):
        take(register, "7/2026")


def test_the_outermost_register_counts(register, tmp_path):
    inner = tmp_path / "team" / "offer-numbers"
    inner.mkdir(parents=True)
    assert find_register(inner.parent) == register
    (tmp_path / "other").mkdir()
    start_register(tmp_path / "other")
    assert not (tmp_path / "other" / "offer-numbers").exists()


@pytest.mark.slow
def test_four_processes_and_a_killed_one_get_different_numbers(register):
    def start(count, fate):
        command = [sys.executable, "-c", SCRIPT, str(register), str(count), fate, STEM]
        return subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8", cwd=Path.cwd()
        )

    processes = [start(1, "killed"), *(start(50, "lives") for _ in range(4))]
    for process in processes:
        process.stdin.write("\n")
        process.stdin.flush()
    numbers = [number for process in processes for number in process.communicate()[0].split()]
    assert sorted(numbers) == [f"{STEM}{serial:04}" for serial in range(1, 202)]


@pytest.mark.slow
def test_finalising_replaces_the_drafts_number_and_later_revisions_keep_theirs(register, tmp_path):
    path = tmp_path / "customer" / "deal.rackwright"
    path.parent.mkdir()
    deal = deal_of(4)
    deal.apply(with_draft_number(deal.project, "AN-DRAFT"))
    assert deal.offer.number == "AN-DRAFT"
    saved, (file,) = send(deal, path)
    assert (saved.offer.number, saved.offer.draft_number) == (f"{STEM}0001", None)
    assert (file.name.partition("_")[0], "AN-DRAFT" in path.read_text(encoding="utf-8")) == (f"{STEM}0001", False)
    deal.apply(saved).terms(number="Another", discount_percent=2)
    with pytest.raises(InputFault, match="later revisions keep that number"):
        send(deal, path)
    send(deal.terms(number=None), path)
    assert [revision.number for revision in read_project(path).revisions] == [f"{STEM}0001"] * 2
    assert [entry.name for entry in register.iterdir()] == [f"{STEM}0001"]


@pytest.mark.slow
def test_a_failed_sending_gives_its_number_back(register, tmp_path):
    path = write_offer(tmp_path / "deal.rackwright", "A colleague's", draft=True)
    with pytest.raises(SaveFault):
        send(deal_of(4), path, expected_version="earlier")
    assert list(register.iterdir()) == []


@pytest.mark.slow
def test_a_number_that_the_project_has_recorded_stays_taken_after_an_interruption(register, tmp_path):
    path = tmp_path / "deal.rackwright"

    def record_and_stop():
        with taken_number(register, STEM, None, path) as number:
            write_offer(path, "Example", number=number)
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        record_and_stop()
    path.unlink()
    assert take(register) == f"{STEM}0002"


@pytest.mark.slow
def test_without_a_register_the_draft_keeps_its_number(tmp_path):
    deal = deal_of(4)
    saved, _ = send(deal, tmp_path / "deal.rackwright")
    assert saved.offer.number == deal.offer.number
