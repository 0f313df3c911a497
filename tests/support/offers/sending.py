"""Make and send the offer of any project."""

from dataclasses import replace

from tests.support.days import DAY
from tests.support.features import SIZER
from wizard.flow.offers import make_offer
from wizard.model.values.text import ENGLISH
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.sending.revisions import freeze_revision

TRAINING = {"id": "t", "text": "Training", "quantity": 2, "unit_net": 900}


def offer_of(project, view="customer"):
    return with_changes_since_revision(
        make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view=view), project
    )


def send(project):
    return freeze_revision(project, replace(offer_of(project, "internal"), sendable=True), ENGLISH)
