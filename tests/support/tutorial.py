"""The manual's deals: that of the tutorial with its variations, and the VMware replacement step by step."""

import re
from decimal import Decimal

from tests.support.days import DAY
from tests.support.deals import Deal
from tests.support.inventory.imported_projects import draft_project
from wizard.assets import AssetKind, asset_folder
from wizard.choices.availability.backup_choices import OFFLINE_ROW, OFFSITE_ROW, price_tick
from wizard.choices.current_setup.equipment import SERVERS_PATH, STORAGE_PATH, with_equipment_row
from wizard.choices.current_setup.plan import with_first_plan, with_open_proposals_accepted, with_purchase_year
from wizard.cli import main
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import new_project
from wizard.inventory.importing import read_inventory
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import PROJECT_FORMAT, Project
from wizard.model.results.change_pricing import ChangePricer
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_terms
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.prices.quotes.supplier_quote import with_offer_margin
from wizard.project.branches import with_branch_vms
from wizard.project.examples import sample_files
from wizard.project.site_layout import branch_sites, with_site_layout
from wizard.self_assessment.workload import with_staff_size

COMPANIES = {
    "en": ("Fantasia Metal Works Ltd", "Example Systems Ltd"),
    "de": ("Musterwerk GmbH", "Systemhaus Beispiel GmbH"),
}


def typed_rows(language):
    """Return the project after the tutorial's first step, with the rows of its page."""
    name = "tutorial.md" if language.code == "en" else f"{language.code}/tutorial.md"
    page = (asset_folder(AssetKind.MANUAL) / name).read_text(encoding="utf-8")
    groups = [
        {"name": name, "count": int(count), "vcpus": int(vcpus), "memory": f"{memory} GiB", "disk": f"{disk} GiB"}
        for name, count, vcpus, memory, disk in re.findall(r"(\w+) \| (\d+) \| (\d+) \| (\d+) \| (\d+)", page)
    ]
    return with_answers(Project(format=PROJECT_FORMAT), {"workload.groups": groups})


def typed_deal(language):
    """Return the project that the tutorial exports."""
    answers = {
        "availability.ha": True,
        "availability.rpo_minutes": 0,
        "customer.name": COMPANIES[language.code][0],
        "customer.language": language.code,
        "offer.vendor": COMPANIES[language.code][1],
    }
    project = with_answers(typed_rows(language), answers)
    return price_tick(OFFSITE_ROW, Deal(project).pricer).project


def with_equipment(project):
    """Return the project with the servers and the array that the page on Current setup enters."""
    servers = {"name": "PowerEdge R750", "count": 4, "cores": 48, "memory": "768 GiB", "year": 2022}
    project = with_equipment_row(project, servers, SERVERS_PATH, 0)
    return with_equipment_row(project, {"kind": "iscsi", "usable": "40 TB", "redundant": True}, STORAGE_PATH, 0)


def with_branches(project, language):
    """Return the project with the eight branches that the page on Sites enters."""
    project = with_site_layout(project, "branches", language)
    (branch,) = branch_sites(project)
    project = with_answers(project, {f"sites.{project.sites.index(branch)}.count": 8})
    vms = {"count": 2, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
    return with_branch_vms(project, vms, branch.name, language)


def with_node_cost(project):
    """Return the project with the cost of a node and the margin that the page on the offer enters."""
    rows = grid_rows(Deal(project).offer)
    nodes = next(row for row in rows if row.block is not None)
    project = enter_in_row(project, nodes, rows, "purchase_net", Decimal(36_000), DAY)
    return with_offer_margin(project, Decimal(20))


def self_assessment(language):
    """Return the answers of the manual's self-assessment."""
    project = with_staff_size(new_project(language.code), "small", language)
    return with_answers(project, {"budget.net": 40_000, "customer.name": COMPANIES[language.code][0]})


def after_today(language):
    """Return the project after step 2 of the VMware replacement."""
    imported = draft_project(read_inventory([sample_files()["sample-rvtools.xlsx"]], language), language=language)
    project = with_first_plan(imported, Project(format=PROJECT_FORMAT), language, bundled_sizer().size, DAY)
    project = with_purchase_year(with_open_proposals_accepted(project, language), None, 2019, language)
    return with_answers(project, {"offer.costs.confirmed": True, "customer.language": language.code})


def with_further_answers(project, sizer):
    """Return the project after step 4."""
    project = with_answers(project, {"workload.growth_percent_per_year": 5})
    for row in (OFFSITE_ROW, OFFLINE_ROW):
        project = price_tick(
            row, ChangePricer(project, sizer.size(project, DAY, depth="offered"), sizer.size, DAY)
        ).project
    return project


def load_prices(folder, *options):
    """Import the price list as in step 3, and return the path of the catalogue."""
    path = folder / "catalogue.json"
    arguments = [sample_files()["sample-prices.csv"], "--accept", "--markup", 18, "--out", path, "--on", DAY, *options]
    assert main(["prices", "--bundled-catalogue", *map(str, arguments)]) == 0
    return path


def completed(project, sizer, language):
    """Return the project that step 6 sends."""
    days = estimate_service_days(
        project, sizer.size(project, DAY, depth="offered").chosen.configuration, sizer.rulebook
    )
    project = propose_services(project, days, Decimal(1250), language).project
    customer, vendor = COMPANIES[language.code]
    answers = {
        "customer.name": customer,
        "customer.address": "Musterweg 1\n00000 Musterstadt",
        "customer.country": "DE",
        "offer.costs.renewal_net": 54_000,
    }
    project = change_terms(
        with_answers(project, answers), vendor=vendor, address="Beispielstraße 5\n00000 Beispielstadt"
    )
    licences = {"licences.windows": "per-vm", "licences.windows_moves": "yes", "licences.sql_moves": "yes"}
    return with_answers(project, licences)
