"""A managed cluster with monthly and yearly items, and the drafts that follow its sale."""

from dataclasses import replace
from datetime import date

from tests.support.deals import SIZER, vm_groups
from tests.support.prices.own_lists import project_with
from wizard import api
from wizard.model.values.text import ENGLISH
from wizard.sending.revisions import freeze_revision

SOLD_ON = date(2027, 1, 9)
A_YEAR_LATER = date(2028, 1, 10)
END_OF_TERM = date(2029, 12, 1)
MONITORING = {"id": "monitoring", "text": "Managed monitoring 24x7", "group": "support", "per": "month", "services": []}
MONITORING |= {"purchase_net": "39.00", "markup_percent": 22, "follows": {"basis": "node"}}
PROTECTION = {"id": "utp", "text": "Firewall protection, 1 year", "group": "other", "per": "year", "services": []}
PROTECTION |= {"purchase_net": "1480.00", "markup_percent": 22}
MANAGED = project_with(
    vm_groups((30, 4, 16, 150)),
    backup={"offsite": "hosted"},
    offer={"vendor": "Example Systems", "positions": [MONITORING, PROTECTION]},
)
ONLY_RENEWAL = {"existing.renewal_only": True}


def offer_of(project, on):
    return api.make_offer(project, SIZER.size(project, on, depth="design"), on=on, view="internal")


def sent(project, on=SOLD_ON):
    return freeze_revision(project, replace(offer_of(project, on), sendable=True), ENGLISH)


def follow_up(on, answers=(), sale=MANAGED):
    return api.change_project(api.follow_up(sent(sale), on), dict(answers))
