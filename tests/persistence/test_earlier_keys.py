"""Files that refer to warnings and figures by their English wording keep their meaning.

Each file in ``tests/data/earlier_keys`` was written and sent by the commit in its name. Every warning is accepted,
with the start of its sentence as the reason. Commit 0f5372f could neither accept warnings nor link figures.
"""

import json
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER
from tests.support.reworded import stored_states
from wizard.engine.revisions.sent import _as_warning
from wizard.model.inputs.offer_terms import OfferTerms, WarningWaiver
from wizard.model.inputs.stored_inventory import ImportNote
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.offer.checks.accepted_warnings import accept_warning, acceptance_reason
from wizard.offer.customer_view import without_seller_waivers
from wizard.persistence.earlier_keys import figure_key
from wizard.persistence.projects import plain_project, read_project
from wizard.persistence.tender_history import read_answer_history

FOLDER = Path(__file__).parents[1] / "data" / "earlier_keys"
FILES = sorted(FOLDER.glob("*.rackwright"))
FLEET = FOLDER / "029217c1-fleet.rackwright"


def warning(key, **fields):
    return Finding(Level.WARNING, key.partition("/")[0], Text("Any wording"), "", key=key, **fields)


@pytest.mark.slow
@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_a_sent_project_keeps_its_acceptances_and_answers(path):
    project = read_project(path)
    keys = json.loads((FOLDER / "keys.json").read_bytes())[path.stem]
    sent, reopened = stored_states(path)
    assert (sent["is_sent"], reopened["is_sent"]) == (True, False)
    stored = json.loads(path.read_bytes())["offer"].get("set_aside", ())
    reasons = dict(zip(keys["warnings"], (waiver["reason"] for waiver in stored), strict=True))
    assert {waiver.warning: waiver.reason for waiver in project.offer.set_aside}.items() >= reasons.items()
    today = {key: reason for key, reason in reasons.items() if key not in keys.get("raised_only_as_sent", ())}
    for state, expected in ((sent, reasons), (reopened, today)):
        assert {key: reason for key, reason in state["reasons"].items() if reason} == expected
        # Today's rules may rate a figure below what an answer was linked to.
        missed = keys.get("missed_today", []) if state is reopened else []
        assert state["linked"] == [figure for figure in keys["figures"] if figure not in missed]
        assert (sum(status != "fulfilled" for status in state["answers"]), state["unconfirmed"]) == (len(missed), 0)


@pytest.mark.slow
def test_services_resolve_the_conversion_warning_of_a_result_without_keys():
    path = FOLDER / "a9994a0d-conversion.rackwright"
    findings = SIZER.size(read_project(path), DAY).chosen.findings
    assert not any(finding.key for finding in findings)
    assert sum(finding.is_resolved_by_services for finding in findings) == 1
    sent, reopened = stored_states(path)
    # The draft's custom service is not marked, so it no longer stands for the conversion.
    assert (sent["exclusions"], reopened["exclusions"]) == (0, 1)
    # The revision keeps the bond that it was sent with. A draft does not presume MLAG of the customer's switches.
    assert (sent["networks"][0], reopened["networks"][0]) == ("lacp", "lan-bond")


def test_a_checksum_accepts_no_other_warning_of_its_rule():
    terms = read_project(FLEET).offer
    assert acceptance_reason(terms, warning("cluster.local_resources/without-ha"))
    assert acceptance_reason(terms, warning("cluster.local_resources/with-ha")) is None
    unknown = OfferTerms(set_aside=(WarningWaiver(warning="s3.object_lock/00000000", reason="Agreed"),))
    assert acceptance_reason(unknown, warning("s3.object_lock")) is None


def test_a_blocker_of_a_rebuilt_revision_is_not_accepted_with_a_warning_of_its_rule():
    project = accept_warning(read_project(FLEET), warning("host.memory"), "Agreed")
    rebuilt = _as_warning(replace(warning("host.memory"), level=Level.BLOCKER))
    assert (rebuilt.level, acceptance_reason(project.offer, rebuilt)) == (Level.WARNING, None)


def test_an_earlier_acceptance_can_be_withdrawn():
    project = read_project(FLEET)
    changed = accept_warning(project, warning("s3.object_lock"), "")
    before = {waiver.warning for waiver in project.offer.set_aside}
    assert {waiver.warning for waiver in changed.offer.set_aside} == before - {"s3.object_lock"} != before


def test_an_earlier_reason_for_a_seller_warning_is_not_shared():
    project = read_project(FLEET)
    shared = without_seller_waivers(project, [warning("s3.cache", seller_only=True)])
    assert "provider, who charges" in json.dumps(plain_project(project))
    assert "provider, who charges" not in json.dumps(plain_project(shared))


def test_a_saved_link_finds_its_figure(monkeypatch):
    monkeypatch.setenv("RACKWRIGHT_CONFIG", str(FOLDER.with_name("releases") / "029217c1"))
    assert read_answer_history()[1].answer.link.key == "memory/each/ecc"


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("Cores for VMs after the failure of 2 servers", "cores/failed/2"),
        ("Servers for VMs, including 3 existing servers: 5", "servers/5/existing/3"),
        ("Raw storage: all VM drives, Hard disks", "raw/disk"),
        ("Processor model: Maker {x} (1)", "processor model/Maker {x} (1)"),
        ("Memory per server, or so", None),
    ],
)
def test_the_name_of_a_figure_gives_its_key(name, key):
    assert figure_key(name) == key


def test_a_note_about_sites_without_a_key_is_recognised():
    note = ImportNote(text={"en": "the VMs of [1], [2] are planned together in one cluster"}, is_doubt=True)
    assert note.is_site_question


def test_the_table_is_frozen():
    """It describes files that exist. A reworded or new warning needs no entry."""
    table = json.loads(Path("resources/earlier_keys.json").read_bytes())
    assert sha256(json.dumps(table).encode()).hexdigest()[:16] == "4d82a587de092f19"
