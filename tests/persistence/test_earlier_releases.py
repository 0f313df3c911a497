"""Files written by earlier releases open without loss."""

import json
import tomllib
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.brands import write_brand
from tests.support.deals import SIZER, Deal
from tests.support.documents.reading import pdf_text
from tests.support.questionnaires import returned_project
from tests.support.tender.schedules import priced, read_form, row_named
from wizard.engine.requirements.held_trade_offs import held_trade_offs
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.flow.sizing import bundled_sizer
from wizard.model.stored.sent_result import stored_offer
from wizard.offer.checks.accepted_warnings import accepted_warnings
from wizard.persistence.brands import read_brand
from wizard.persistence.catalogues import read_catalogue
from wizard.persistence.languages import language
from wizard.persistence.projects import plain_project, read_layout, read_project, read_project_file
from wizard.persistence.recovery import read_recovery
from wizard.persistence.sent_files import restore_sent_files
from wizard.persistence.settings import read_settings
from wizard.persistence.tender_history import read_answer_history
from wizard.prices.catalogue.part_edits import reseller_discount
from wizard.project.planning_rules import project_rules
from wizard.tender.schedule.pricing import price_schedule
from wizard.tender.service import TenderService

RELEASES = Path(__file__).parents[1] / "data" / "releases"
VERSIONS = {
    "318c5045": "0.3.0",
    "96e591b6": "0.4.0",
    "a4f85c43": "0.5.0",
    "babf0f50": "0.6.0",
    "baed8b10": "0.7.0",
    "81e5a7c3": "0.8.0",
    "0464492b": "0.9.0",
    "f94c7046": "0.10.0",
    "d8acc59a": "0.11.0",
    "ca9aae99": "0.12.0",
    "e61b7aa7": "0.13.0",
}
WITH_RESULTS = [path for release in VERSIONS for path in sorted(RELEASES.glob(f"{release}/sent*.rackwright"))]


def contains_stored_values(current, stored):
    """Return whether JSON data has every stored value; it may have more fields."""
    if isinstance(stored, dict):
        # ``tests/test_kept_hardware.py`` and ``test_earlier_keys.py`` check these migrated values.
        compared = {key: value for key, value in stored.items() if key not in ("kept_for", "warning")}
        return all(key in current and contains_stored_values(current[key], value) for key, value in compared.items())
    if isinstance(stored, list):
        return len(current) == len(stored) and all(map(contains_stored_values, current, stored, strict=True))
    return current == stored


def without_released_hardware(stored):
    """Leave out the hardware from before a choice. ``test_earlier_choices.py`` checks the one that replaces it."""
    for project in (stored, *(revision["asked"] for revision in stored.get("revisions", ()))):
        del project["configuration"], project["automatic"]
    stored.get("shown", {}).pop("digest", None)  # It covers the project.
    return stored


@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/*.rackwright")), ids=lambda path: "/".join(path.parts[-2:]))
def test_projects_lose_no_value(path):
    stored = json.loads(path.read_bytes())
    if path.stem.startswith("changed-servers"):
        stored = without_released_hardware(stored)
    assert contains_stored_values(plain_project(*read_project_file(path)), stored)


@pytest.mark.sweep
@pytest.mark.parametrize("release", ["0f5372f", "76cffc3", "029217c1", *VERSIONS])
def test_stored_files_open(release, monkeypatch):
    folder = RELEASES / release
    project = read_project(folder / "sent.rackwright")
    assert read_recovery(folder / "recovery.json").project.workload == project.workload
    catalogue = json.loads((folder / "catalogue.json").read_bytes())
    catalogue.pop("rates", None)
    catalogue.pop("price_lists", None)
    catalogue.pop("server_prices", None)
    ids = {part["id"] for parts in catalogue.values() if isinstance(parts, list) for part in parts}
    assert set(read_catalogue(folder / "catalogue.json").parts) == ids
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(folder))
    assert (read_settings().language, read_settings().theme) == ("de", "dark")
    stored_settings = json.loads((folder / "settings.json").read_bytes())
    stored_settings.pop("seen", None)  # only 0.1.0 has a use for it
    edition = stored_settings.pop("document", "")
    chapters = stored_settings.pop("chapters", {}).get(edition, ())
    saved_chapters = read_settings().document_chapters.get("offer", ())
    assert {name for name in chapters if not name.startswith("no-")} <= set(saved_chapters)
    assert contains_stored_values(read_settings().model_dump(mode="json"), stored_settings)


@pytest.mark.parametrize("path", sorted(RELEASES.glob("*/*/brand.toml")), ids=lambda path: path.parts[-3])
def test_brandings_lose_no_value(path, tmp_path):
    written = write_brand(read_brand(path), tmp_path)
    assert tomllib.loads(written.read_text(encoding="utf-8")) == tomllib.loads(path.read_text(encoding="utf-8"))


@pytest.mark.sweep
@pytest.mark.parametrize("path", WITH_RESULTS, ids=lambda path: "/".join(path.parts[-2:]))
def test_stored_results_are_restored(path):
    project = read_project(path)
    offer = stored_offer(project)
    sent = project.revisions[-1]
    assert (offer.program_version, offer.total_net) == (VERSIONS[path.parent.name], sent.total_net)
    assert {line.key: line.net for line in offer.lines} == {item.key: item.net for item in sent.positions}


def test_a_supplier_layout_is_remembered():
    (layout,) = read_catalogue(RELEASES / "a4f85c43" / "catalogue.json").price_lists
    assert (layout.headings[1], len(layout.listed)) == ("mpn", 18)


def test_row_names_options_and_a_quoted_server_open():
    project = read_project(RELEASES / "babf0f50" / "sent.rackwright")
    assert {vm.row_name for vm in project.inventory.vms} == {"Web servers", "Databases", "File server"}
    (option,) = project.options
    assert (option.name, option.automatic) == ("More memory", ("backup",))
    (cluster,) = read_project(RELEASES / "babf0f50" / "pdf-quote.rackwright").configuration.clusters
    assert "AS-1115CS-TNR" in cluster.groups[0].chassis.part.name


def test_traffic_list_marks_and_a_servers_services_open():
    project = read_project(RELEASES / "baed8b10" / "sent.rackwright")
    assert all(group.network_mbps for group in project.workload.groups)
    assert [note.mark.cell for note in project.inventory.open_marks] == ["32 or 64", "?"]
    (cluster,) = read_project(RELEASES / "baed8b10" / "quoted-services.rackwright").configuration.clusters
    assert "ProSupport" in cluster.groups[0].chassis.part.warranty


def test_the_part_names_of_an_earlier_catalogue_keep_their_german():
    parts = read_catalogue(RELEASES / "81e5a7c3" / "catalogue.json").parts.values()
    current = {part.short_name for part in bundled_sizer().catalogue.parts.values()}
    replaced = {part.short_name for part in parts} - current
    german = language("de")
    assert "read-intensive, PM893 class" in replaced
    assert [name for name in replaced if german.translate(name) == name] == []


@pytest.mark.slow
def test_the_part_names_of_a_sent_revision_keep_their_german():
    offer = stored_offer(read_project(RELEASES / "81e5a7c3" / "sent.rackwright"))
    (content,) = order_contents(offer, language("de"), Order(kinds=("pdf",), edition="bill")).values()
    text = pdf_text(content)
    assert "8 Schächte 3,5 Zoll, Klasse AS-2015A-TR" in text
    assert "leseintensiv, Klasse PM893" in text
    assert "7.200 U/min, CMR, Klasse Exos" in text


def test_the_restore_time_beside_a_sent_revisions_ports_is_recognised_in_its_old_wording():
    offer = stored_offer(read_project(RELEASES / "81e5a7c3" / "sent.rackwright"))
    (note,) = filter(None, (network.restore_note for network in offer.design.main.design.networks))
    assert str(note).startswith("Restoring all VMs takes")


def test_a_known_cost_and_cited_statements_open():
    (price,) = read_project(RELEASES / "81e5a7c3" / "known-cost.rackwright").offer.server_prices
    assert (price.known_cost_net, price.purchase_net) == (16_000, 16_704)
    answers = read_project(RELEASES / "81e5a7c3" / "tender.rackwright").tender
    assert [len(answer.copied) for answer in answers] == [1, 1]


@pytest.mark.slow
def test_cited_statements_stay_confirmed():
    # That release stored no hardware with a draft, so the design stays only while the servers' data does.
    earlier = read_catalogue(RELEASES / "ca9aae99" / "catalogue.json").parts
    servers = tuple(
        server.model_copy(update={name: getattr(earlier[server.id], name) for name in ("bays", "onboard_ports")})
        for server in SIZER.catalogue.platforms
    )
    sizer = replace(SIZER, catalogue=SIZER.catalogue.replaced({"platforms": servers}))
    deal = Deal(read_project(RELEASES / "81e5a7c3" / "tender.rackwright"), sizer)
    service = TenderService(deal.sizer.size)
    opened = service.open_text("\n".join(answer.requirement for answer in deal.project.tender))
    draft = service.draft_answers(deal.project, opened.requirement_list, deal.offer.date)
    answers = service.refresh_answers(deal.project, draft)
    assert [(answer.status, answer.is_unconfirmed) for answer in answers] == [("fulfilled", False)] * 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "total"),
    [
        ("quoted-services", "125399.00"),
        ("changed-quote", "125399.00"),
        ("changed-server", "94628.02"),
        ("confirmed", "71399.00"),
        ("ocp-cards", "282127.00"),
    ],
)
def test_a_draft_keeps_the_total_that_its_release_gave(name, total):
    assert Deal(read_project(RELEASES / "baed8b10" / f"{name}.rackwright")).total == Decimal(total)


@pytest.mark.parametrize("name", ["trade-offs", "sent-trade-offs"])
def test_stored_trade_offs_still_apply(name):
    project = read_project(RELEASES / "0464492b" / f"{name}.rackwright")
    stored = project.budget.concessions
    assert (stored.net, stored.waived, stored.allows_data_loss) == (68_000, ("switches", "servers"), True)
    assert held_trade_offs(project, project_rules(project)) is not None


def test_a_saved_server_price_opens():
    (saved,) = read_catalogue(RELEASES / "0464492b" / "catalogue.json").server_prices
    assert (saved.unit_net, saved.purchase_net, saved.date) == (24_000, 17_400, date(2026, 11, 22))
    assert (saved.contents["sp6-1u-10n"], saved.contents["ram-rdimm-48"]) == (1, 6)


def test_entered_subscription_prices_and_the_reseller_discount_open():
    catalogue = read_catalogue(RELEASES / "0464492b" / "catalogue.json")
    price = catalogue.parts["pve-basic-1"].price
    assert (price.net, price.purchase_net, price.is_own) == (390, Decimal("331.50"), True)
    assert reseller_discount(catalogue) == 15


def test_the_costs_of_a_returned_request_keep_their_date():
    terms = read_project(RELEASES / "0464492b" / "returned-request.rackwright").offer
    assert [price.purchase_net for price in terms.server_prices] == [17_947, 4_489]
    costs = [entry for entry in (*terms.server_prices, *terms.edits) if entry.purchase_net is not None]
    assert [cost.price_date for cost in costs] == [date(2026, 11, 22)] * 7


def test_an_overridden_rule_still_applies():
    rules = project_rules(read_project(RELEASES / "0464492b" / "changed-rule.rackwright"))
    assert rules("host.monitor_memory") == 8 * 2**30


@pytest.mark.slow
def test_a_sent_standby_site_restores_from_two_backup_servers():
    design = stored_offer(read_project(RELEASES / "0464492b" / "sent-standby-restore.rackwright")).design
    assert (design.standby.method, design.backup.side_by_side) == ("backup-sync", 2)


@pytest.mark.slow
def test_a_returned_questionnaire_gives_the_same_answers():
    project = returned_project(RELEASES / "f94c7046" / "questionnaire.xlsx")
    stored = read_project(RELEASES / "f94c7046" / "questionnaire.rackwright")
    assert (project.customer.name, project.budget.net) == ("Imaginary Instruments Ltd", 90_000)
    assert (project.workload, project.availability) == (stored.workload, stored.availability)


@pytest.mark.slow
def test_the_assignments_of_a_price_schedule_still_apply():
    form = read_form(RELEASES / "f94c7046" / "price-schedule.xlsx")
    schedule = priced(form, read_project(RELEASES / "f94c7046" / "price-schedule.rackwright"))
    blocks = {row.position.name: {block.key for block in row.blocks} for row in schedule.rows}
    assert schedule.is_complete
    assert (blocks["1.1"], blocks["4.2"]) == ({"nodes", "freight"}, set())


@pytest.mark.slow
def test_a_sent_bid_keeps_its_price_schedule_and_option():
    form = read_form(RELEASES / "f94c7046" / "price-schedule.xlsx")
    project = read_project(RELEASES / "f94c7046" / "sent-bid.rackwright")
    schedule = price_schedule(form, stored_offer(project), project.tender_schedule)
    (option,) = (entry for entry in project.tender_schedule.entries if entry.unit_of is not None)
    assert (project.tender_schedule.confirmed, schedule.is_complete) == (True, True)
    assert (option.number, option.unit_of) == ("4.1", "nodes")
    assert schedule.total == Decimal("103333.79")


@pytest.mark.slow
def test_a_sent_offer_keeps_the_sellers_texts():
    offer = stored_offer(read_project(RELEASES / "f94c7046" / "sent.rackwright"))
    (content,) = order_contents(offer, language("en"), Order(kinds=("pdf",))).values()
    text = " ".join(pdf_text(content).split())
    assert "Thank you for showing us your workshop." in text
    assert "We move your VMs on two weekends." in text
    assert "You give us access to the server room." in text


@pytest.mark.slow
def test_confirmed_list_prices_stay_confirmed():
    deal = Deal(read_project(RELEASES / "f94c7046" / "confirmed-prices.rackwright"))
    assert (deal.offer.mode, deal.offer.sendable, deal.total) == ("binding", True, 83_949)


@pytest.mark.slow
def test_a_confirmation_without_amounts_stays_valid():
    deal = Deal(read_project(RELEASES / "d8acc59a" / "confirmed-prices.rackwright"))
    assert (deal.offer.mode, deal.offer.sendable, deal.total) == ("binding", True, 85_014)


@pytest.mark.slow
def test_the_term_that_a_bidder_entered_still_applies():
    form = read_form(RELEASES / "d8acc59a" / "price-schedule.xlsx")
    schedule = priced(form, read_project(RELEASES / "d8acc59a" / "price-schedule.rackwright"))
    assert (row_named(priced(form), "2").assumed_years, row_named(schedule, "2").assumed_years) == (5, None)


def test_a_branding_opens():
    brand = read_brand(RELEASES / "babf0f50" / "branding")
    details = brand.particulars("de")
    assert (details.vendor, details.payment, details.number_prefix) == ("Example Systems Ltd", "14 Tage netto", "EX")
    assert brand.words("en") == ("Our general terms apply.\n",)


def test_a_layout_opens():
    assert len(read_layout(RELEASES / "76cffc3" / "layout.json").hosts) == 3


def test_saved_tender_answers_open(monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(RELEASES / "029217c1"))
    manual, linked = (entry.answer for entry in read_answer_history())
    assert (manual.status, linked.link.value) == ("fulfilled", 64 * 2**30)


@pytest.mark.parametrize("release", ["76cffc3", "029217c1", *VERSIONS])
def test_sent_files_are_restored(release, tmp_path):
    path = RELEASES / release / "sent.rackwright"
    (written,) = restore_sent_files(path, read_project(path).revisions[0], tmp_path)
    assert written.read_bytes() == next(path.parent.glob(f"sent-offers/*/{written.name}")).read_bytes()


@pytest.mark.slow
def test_accepted_warnings_stay_accepted():
    project = read_project(RELEASES / "76cffc3" / "sent.rackwright")
    findings = bundled_sizer().size(project, date(2026, 11, 22)).chosen.findings
    causes = [cause for entry in accepted_warnings(project.offer, findings) for cause in entry.finding.causes]
    assert len(causes) == len(project.offer.set_aside) > 3


@pytest.mark.slow
def test_a_revision_sized_without_memory_overhead_keeps_its_figures():
    assessment = bundled_sizer().size(read_project(RELEASES / "76cffc3" / "sent.rackwright"), date(2026, 11, 22))
    compute = assessment.chosen.compute
    assert compute.memory_needed_bytes == assessment.demand.memory_bytes
    assert compute.memory_after_failure_bytes == 1578 * 2**30
    assert not {"host.memory", "choice.parts_checked"} & {
        finding.rule for finding in assessment.chosen.findings if finding.level != "advice"
    }


def test_a_field_without_effect_does_not_keep_a_project_from_opening(tmp_path):
    fields = {"format": "rackwright-project/1", "inventory": {"derived_iops": [120], "derived_used": [7]}}
    path = tmp_path / "imported.rackwright"
    path.write_text(json.dumps(fields), encoding="utf-8")
    assert read_project(path).inventory.derived_used == (7,)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "total"), [("follow-up", 37_612), ("renewal", 4_444)])
def test_a_follow_up_and_a_renewal_keep_their_total(name, total):
    project = read_project(RELEASES / "e61b7aa7" / f"{name}.rackwright")
    day = date(2026, 12, 1)
    assert make_offer(project, SIZER.size(project, day, depth="offered"), on=day).total_net == total
