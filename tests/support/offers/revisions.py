"""A project to send, and its revisions."""

from pathlib import Path

import pytest

from tests.support.days import DAY
from wizard.flow.sizing import bundled_sizer
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

SIZER = bundled_sizer()
PROJECT = position_edits.change_terms(read_project(Path("tests/data/deals/small-company-ha.json")), vendor="Haus & Co")


def offer_on(project, on, **options):
    return build_full_offer(project, SIZER.size(project, on, depth="offered"), SIZER.size, on=on, **options)


@pytest.fixture(scope="module")
def sent():
    return freeze_revision(PROJECT, offer_on(PROJECT, DAY), ENGLISH)
