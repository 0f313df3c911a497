"""The editions and chapters that earlier releases saved give the same documents."""

import json

import pytest

from wizard.documents.offer.editions import DEFAULT_CHAPTERS, OPTIONAL_CHAPTERS
from wizard.flow.document_defaults import resolve_edition, save_column_layout, save_edition
from wizard.flow.export_options import Order
from wizard.persistence.home import settings_path

OFFER = DEFAULT_CHAPTERS["offer"]


def store(**values):
    settings_path().parent.mkdir(parents=True, exist_ok=True)
    settings_path().write_text(json.dumps(values), encoding="utf-8")


def chapters_of(edition="offer"):
    return resolve_edition(Order(edition=edition), "binding")[1]


@pytest.mark.parametrize(
    ("document", "saved", "expected"),
    [
        ("", {}, OFFER),
        ("short", {}, OFFER),
        ("offer", {}, set(OPTIONAL_CHAPTERS) - {"calculations", "cabling"}),
        ("complete", {}, set(OPTIONAL_CHAPTERS)),
        ("purchasing", {}, {"letter", "glance", "running", "prices", "services", "vms"}),
        ("offer", {"offer": ["comparing", "drill"], "short": ["letter"]}, {"glance", "drill", "services", "vms"}),
        ("", {"short": ["glance", "no-vms"]}, {"glance", "services"}),
        ("short", {"short": []}, {"services", "vms"}),
        (["short"], 5, OFFER),
    ],
)
def test_the_offer_keeps_its_chapters_also_after_a_save(document, saved, expected):
    store(document=document, chapters=saved)
    assert chapters_of() == expected
    save_column_layout("")
    assert chapters_of() == expected


def test_a_new_choice_replaces_the_earlier_edition_and_leaves_the_annex():
    store(document="purchasing", chapters={"annex": ["comparing", "prices"]})
    save_edition("offer", OFFER)
    assert (chapters_of(), chapters_of("annex")) == (OFFER, {"glance", "prices"})
