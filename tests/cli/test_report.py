"""Terminal output for an assessment, an inventory and an exploration, line by line."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.deals import deal_of
from tests.support.documents import sample
from tests.support.engine.sample_exploration import EXPLORATION
from tests.support.inventory.exports import GUEST, build_export, merge_exports
from wizard.choices.results.exploring import exploration_lines
from wizard.cli.priced_choices import PricedChoices
from wizard.cli.report import assessment_lines, inventory_lines
from wizard.cli.sizing_lines import sizing_lines
from wizard.inventory.importing import store_inventory
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.location import MAIN_SITE, OFF_SITE
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import language

EXCLUSION_REASON = "One node may fail without loss, and this arrangement loses up to 15 minutes of data"


def test_assessment_output() -> None:
    totals = {"hci-ceph": Decimal(149_000), "hci-ceph-mesh": Decimal(151_000)}
    sized = sample.assessment(sample.design())
    priced = {
        key: PricedChange(key, Text(""), None, sample.project(), replace(sized, offer_total_net=total))
        for key, total in totals.items()
    }
    choices = PricedChoices(topologies=priced)
    lines = list(assessment_lines(sample.project(), sample.assessment(sample.design()), ENGLISH, choices))
    assert lines[0] == "VMware replacement 2027"
    assert "Price:       155,837 EUR net over 3 years" in lines
    lines = lines[lines.index("") + 1 :]
    del lines[lines.index("From installed to required:") : lines.index("Recommended: Hyper-converged Ceph (hci-ceph)")]
    assert lines[:10] == [
        "Current VMs: 803. Required at the end of the planning period: 3,212 vCPUs, 1.17 TiB memory, 25.4 TiB of disk "
        "space",
        "",
        "Recommended: Hyper-converged Ceph (hci-ceph)",
        "  The cheapest infrastructure that survives one node without losing data, and heals itself afterwards.",
        "  4 × Node (Vienna): 2U server, 24 × NVMe, 1 × AMD EPYC 9355P, 512 GiB",
        "  1 × Backup server (Vienna): 2U backup server, 1 × AMD EPYC 8024P, 64 GiB",
        "  1 × Witness (Vienna): Small fanless computer",
        "  Storage: 167.63 TiB raw, 32.7 TiB usable; one node may fail, and its data is rebuilt on the others",
        "  Prices: 10 lines, 2 estimated",
        "  Advice: 4 nodes rebuild a lost node; three would not",
    ]
    assert lines[10:13] == ["", "All topologies:", f"  single-disk          excluded       {EXCLUSION_REASON}"]
    assert lines[20:22] == [
        "  hci-ceph             suitable       149,000 EUR",
        "  hci-ceph-mesh        over budget    151,000 EUR",
    ]
    assert lines[24:] == [
        "",
        "Assumptions:",
        "  4 virtual processors share one core",
        "  Subscriptions of level basic",
        "  Virtual processors per core",
        "",
        "Indicative list prices, collected from public sources; not an offer of any vendor",
        "Fingerprint: 7f3a90c1d4e25b6688aa01f2c3d4e5f67f3a90c1d4e25b6688aa01f2c3d4e5f6",
    ]


def test_second_backup_server_without_a_site_is_labelled_off_site() -> None:
    design = sample.design()
    server = next(node_set for node_set in design.nodes if node_set.role == "backup")
    both = (replace(server, site=MAIN_SITE), replace(server, site=OFF_SITE))
    lines = assessment_lines(sample.project(), sample.assessment(replace(design, nodes=both)), ENGLISH, PricedChoices())
    labels = [line.partition(":")[0] for line in lines if "Backup server" in line and ":" in line]
    assert labels == ["  1 × Backup server (Main site)", "  1 × Backup server (Off-site)"]


def test_assessment_without_a_design_states_the_reason() -> None:
    assessment = replace(sample.assessment(sample.design()), recommended=None, recommendation=Text("Nothing fits."))
    lines = list(assessment_lines(sample.project(), assessment, ENGLISH, PricedChoices()))
    assert lines[1] == "Design:      Nothing fits."
    assert lines[2].startswith("Reason:")
    assert "\n\nRecommended: –\n\nAll topologies:" in "\n".join(lines)


def test_inventory_output() -> None:
    """Of seven rows, two are on, one is off and one suspended; three are excluded, each for its own reason."""
    extra_rows = [
        {"VM": "off", "Powerstate": "poweredOff"},
        {"VM": "s", "Powerstate": "suspended"},
        {"VM": "on"},
        {"VM": "t", "Template": True},
        {"VM": "vCLS-1"},
        {"VM": ""},
    ]
    inventory = merge_exports(build_export(vinfo=[{**GUEST, **row} for row in extra_rows]))
    lines = list(inventory_lines(inventory, store_inventory(inventory), ENGLISH))
    assert lines[:5] == [
        "one",
        "4 VMs from 7 rows: 2 on, 1 off, 1 suspended",
        "8 vCPUs, 16 GiB memory, 200 GiB provisioned, 80 GiB used",
        "Excluded: 1 template, 0 placeholders, 1 vCLS, 0 FT secondaries, 1 unnamed",
        "Hosts: 1, 2 sockets, 32 cores, 256 GiB",
    ]
    assert "info: excluded: templates (1); rows 6 [one, vInfo]" in lines


def test_exploration_output() -> None:
    assessment = replace(sample.assessment(sample.design()), exploration=EXPLORATION)
    assert list(exploration_lines(assessment, ENGLISH)) == [
        "",
        "Alternatives:",
        "  Economy: 900 EUR (−100)",
        "    Hyper-converged Ceph: 4 nodes, 128 cores, 2 TiB memory, 30 TiB usable",
        "    One node less.",
        "  Performance: 1,250 EUR, over budget",
        "    Hyper-converged Ceph: 4 nodes, 128 cores, 2 TiB memory, 30 TiB usable",
        "",
        "Open assumptions, each with the assumed answer first:",
        "  How busy are the VMs?",
        "    Idle (same price)",
        "    Busy (+70 EUR)",
        "  Net changes in price over the term, including Microsoft licences beside the total.",
    ]
    assert list(exploration_lines(sample.assessment(sample.design()), ENGLISH)) == []


@pytest.mark.parametrize("code", ["en", "de"])
def test_the_sizing_table_fits_a_terminal(code: str) -> None:
    deal = deal_of(35, workload__growth_percent_per_year=10)
    lines = sizing_lines(deal.design, deal.assessment, language(code))
    table = [line for line in lines if "  " in line.strip() or line.endswith("TiB")]
    assert any(line.endswith(", TiB") for line in table)
    assert max(map(len, table)) <= 80


@pytest.mark.slow
def test_an_exclusion_tells_an_assumption_from_a_requirement() -> None:
    assumed = deal_of(8)
    report = " ".join(assessment_lines(assumed.project, assumed.complete, ENGLISH, PricedChoices()))
    assert "HA needs" in report
    assert "The assumed limit for data loss is 0 min" in report
    stated = deal_of(8, availability__ha=True, availability__rpo_minutes=0)
    report = " ".join(assessment_lines(stated.project, stated.complete, ENGLISH, PricedChoices()))
    assert "HA needs" in report
    assert "Data loss must not exceed 0 min" in report
