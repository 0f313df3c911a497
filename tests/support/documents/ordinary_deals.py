"""Seeded, fictitious deals of the kinds that a partner quotes every week."""

import random
from dataclasses import dataclass

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, with_budget
from wizard.choices.fixes.remedies import find_remedies
from wizard.flow.drill import offer_with_drill_results
from wizard.model.inputs.project import Project
from wizard.offer.items.position_edits import change_terms
from wizard.offer.items.remedy_options import with_remedy_option
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.persistence.languages import language
from wizard.sending.preparing import build_full_offer

DAY_RATE = 1100
BACKUPS = {
    "none": {"wanted": False},
    "on site": {"offsite": "none"},
    "second server": {"offsite": "one-way"},
    "provider": {"offsite": "hosted"},
    "slow link": {"offsite": "hosted", "offsite_mbps": 1},
    "tape": {"tape": True},
}


@dataclass(frozen=True)
class Traits:
    guests: int
    sites: str
    availability: str
    current: str
    backup: str
    has_containers: bool
    has_windows: bool
    growth: int
    vendor: str | None
    has_services: bool
    is_over_budget: bool
    has_option: bool
    is_revised: bool


def draw_traits(seed):
    dice = random.Random(seed)
    guests = dice.choice((4, 9, 16, 16, 35, 35, 80))
    is_small = guests < 9
    sites = "one" if is_small else dice.choice(("one", "one", "rooms", "standby", "branches", "standby and branches"))
    current = dice.choice(
        ("none", "replaced") if is_small or sites == "rooms" else ("none", "replaced", "reused", "array")
    )
    may_wait = guests <= 16 and sites != "rooms" and current in ("none", "replaced")
    return Traits(
        guests=guests,
        sites=sites,
        availability=dice.choice(("repair", "repair", "replicated") if may_wait else ("replicated", "lossless")),
        current=current,
        backup=dice.choice(list(BACKUPS)),
        has_containers=dice.random() < 0.25,
        has_windows=dice.random() < 0.4,
        growth=dice.choice((0, 0, 10)),
        vendor=None if current == "reused" else dice.choice((None, None, "Dell", "HPE", "Lenovo")),
        has_services=dice.random() < 0.7,
        is_over_budget=dice.random() < 0.2,
        has_option=dice.random() < 0.2,
        is_revised=dice.random() < 0.2,
    )


def _group(name, count, vcpus, memory, disk, **fields):
    return {"name": name, "count": count, "vcpus": vcpus, "memory": f"{memory} GiB", "disk": f"{disk} GiB", **fields}


def _project(traits, code):
    web = traits.guests // 3
    software = ["windows-server"] if traits.has_windows else []
    groups = [
        _group("ERP", 1, 8, 48, 600, software=software),
        _group("Web", web, 2, 4, 30, kind="container" if traits.has_containers else "vm"),
        _group("Office", traits.guests - web - 1, 4, 8, 120, software=software),
    ]
    data = {
        "format": "rackwright-project/1",
        "customer": {"name": "Fantasia Tools Ltd", "language": code, "country": "DE", "address": "1 Example Road"},
        "workload": {"groups": groups, "growth_percent_per_year": traits.growth},
        "availability": {"ha": False} if traits.availability == "repair" else {"rpo_minutes": 0},
        "backup": BACKUPS[traits.backup],
        "preferences": {"vendor": traits.vendor} if traits.vendor else {},
    }
    if traits.availability == "replicated":
        data["availability"] = {"rpo_minutes": 15}
    return Project.model_validate(_with_current_setup(_with_sites(data, traits), traits))


def _with_sites(data, traits):
    if traits.sites == "one":
        return data
    sites = [{"name": "Northtown"}]
    links = []
    if traits.sites == "rooms":
        sites = [{"name": "Hall 1"}, {"name": "Hall 2"}, {"name": "Lodge", "role": "witness"}]
        links = [{"between": ["Hall 1", "Hall 2"], "rtt_ms": 1, "gbps": 25}]
    if "standby" in traits.sites:
        sites.append({"name": "Southtown", "role": "standby"})
        links = [{"between": ["Northtown", "Southtown"], "rtt_ms": 15, "gbps": 1}]
    if "branches" in traits.sites:
        sites.append({"name": "Shop", "role": "branch", "count": 3, "ha": False})
        data["workload"]["groups"].append(_group("Till", 2, 2, 6, 80, site="Shop", standby=False))
    if traits.sites != "branches":
        data["availability"]["survive_site_loss"] = True
    return {**data, "sites": sites, "site_links": links}


def _with_current_setup(data, traits):
    if traits.current == "none":
        return data
    server = {"name": "PowerEdge R750", "count": 3, "cores": 32, "memory": "512 GiB", "year": 2022}
    existing = {"servers": [server], "hypervisor": "vmware", "keep_nodes": traits.current == "reused"}
    if traits.current == "array":
        existing["storage"] = [{"kind": "iscsi", "usable": "40 TiB", "redundant": True}]
    return {**data, "existing": existing}


def ordinary_deal(seed, code="en", sizer=SIZER):
    """Return the deal of a seed at its last stage, with the customer's language ``code``."""
    traits = draw_traits(seed)
    deal = Deal(_project(traits, code), sizer)
    if traits.has_services:
        days = estimate_service_days(deal.project, deal.hardware, sizer.rulebook)
        deal.apply(propose_services(deal.project, days, DAY_RATE, language(code)).project)
    if traits.is_over_budget:
        with_budget(deal, 88).fit()
    if traits.is_revised:
        deal.send().answer({"workload.groups.2.count": deal.project.workload.groups[2].count + 3})
        deal.apply(change_terms(deal.project, discount_percent=4))
    if traits.has_option and (trials := find_remedies(deal.project, deal.offer.topology, sizer.size, DAY)):
        deal.apply(with_remedy_option(random.Random(seed).choice(trials), language(code)))
    return deal


def customer_offer(deal):
    """Return a deal's offer with all that its files show."""
    return offer_with_drill_results(build_full_offer(deal.project, deal.assessment, deal.sizer.size, on=DAY))
