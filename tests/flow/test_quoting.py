"""An offer's two files are written atomically: existing files remain until both new ones are complete."""

import os
from pathlib import Path

import pytest

from tests.support.days import DAY
from wizard.flow import quoting
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import ENGLISH
from wizard.persistence.faults import SaveFault
from wizard.persistence.projects import read_project


@pytest.fixture(scope="module")
def offer():
    project = read_project(Path("tests/data/deals/branch-shop.json"))
    return make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)


@pytest.mark.slow
def test_a_full_disk_leaves_the_old_files(offer, tmp_path, monkeypatch):
    paths = quoting.write_quote(offer, tmp_path, ENGLISH)
    before = [path.read_bytes() for path in paths]

    def raise_disk_full(handle):
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(os, "fsync", raise_disk_full)
    with pytest.raises(SaveFault, match="No space left on device"):
        quoting.write_quote(offer, tmp_path, ENGLISH)
    assert [path.read_bytes() for path in paths] == before
    assert sorted(tmp_path.iterdir()) == sorted(paths)


@pytest.mark.slow
def test_progress_ends_at_a_hundred(offer, tmp_path):
    percents = []
    quoting.write_quote(offer, tmp_path, ENGLISH, percents.append)
    assert percents == sorted(percents)
    assert percents[-1] == 100


@pytest.mark.slow
def test_the_same_offer_gives_the_same_files(offer, tmp_path):
    first, second = (quoting.write_quote(offer, tmp_path / name, ENGLISH) for name in ("a", "b"))
    assert [path.read_bytes() for path in first] == [path.read_bytes() for path in second]


def test_example_prices_do_not_shorten_the_validity(offer):
    expiry_dates = [line.price_valid_until for line in offer.design.bill if not line.price_stale]
    assert offer.valid_until > min(expiry_dates)
    assert offer.validity_limited_by is None


def test_groups_add_up_to_the_total(offer):
    once = sum(group.once_net for group in offer.groups)
    yearly = sum(group.per_year_net for group in offer.groups)
    assert (once, yearly) == (offer.once_net, offer.per_year_net)
    assert offer.vat.gross == offer.total_net + offer.vat.vat
