"""Sent examples, and catalogues that have changed since."""

import re
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from functools import cache

from tests.support.days import DAY
from tests.support.deals import sizer_without_onboard_ports
from tests.support.paths import DATA, DEALS
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.handover.sold_design import find_sold_offer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import project_text, read_project
from wizard.prices.currencies import with_rate
from wizard.sending.revisions import freeze_revision

EXAMPLES = {path.stem: path for path in sorted((DEALS).glob("*.json"))}
RELEASES = DATA / "releases"
SIZER = bundled_sizer()
LATER = DAY + timedelta(days=3)


@cache
def sent_project(name, *, has_onboard_ports=True, **terms):
    project = change_terms(read_project(EXAMPLES[name]), vendor="Systemhaus Beispiel GmbH", **terms)
    sizer = SIZER if has_onboard_ports else sizer_without_onboard_ports()
    frozen = freeze_revision(project, offer_of(project, sizer, DAY), ENGLISH)
    return Project.model_validate_json(project_text(frozen))


def offer_of(project, sizer=SIZER, on=LATER):
    return make_offer(project, sizer.size(project, on, depth="offered"), on=on, size=sizer.size)


def without_parts(*ids):
    lists = {
        name: tuple(part for part in parts if part.id not in ids) for name, parts in SIZER.catalogue.groups.items()
    }
    return replace(SIZER, catalogue=SIZER.catalogue.replaced(lists))


def handover_of(project, sizer):
    sold = find_sold_offer(project, sizer, LATER)
    return sold.goods, handover_files(build_handover_plan(sold.offer, {}, sizer), ENGLISH)


def dearer_memory(project):
    module = project.revisions[0].configuration.clusters[0].groups[0].memory[0].part.id
    memory = tuple(part.at(part.price.net * 3) if part.id == module else part for part in SIZER.catalogue.memory)
    return replace(SIZER, catalogue=SIZER.catalogue.replaced({"memory": memory}))


def runbook_of(project):
    """Return the runbook with each command on one line, and with ordinary spaces."""
    _, files = handover_of(project, SIZER)
    return re.sub(r" *\\\n *|\xa0", " ", files["runbook.md"].decode())


@cache
def sizer_with_dollar_rate():
    """Return the bundled sizer with the rate that the next revision of a deal in dollars needs."""
    return replace(SIZER, catalogue=with_rate(SIZER.catalogue, "USD", Decimal("0.9"), DAY))
