"""Bids for extensions, backup servers alone and fixed hardware: every "yes" must be true."""

import pytest

from tests.support.days import DAY
from tests.support.engine.chosen_designs import BLOCKED, offer_of, project_of
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.tender import Requirement
from wizard.model.values.text import ENGLISH
from wizard.tender.answering.answers import propose_answer
from wizard.tender.bid.bid_files import build_bid_bundle

pytestmark = pytest.mark.slow


def is_fulfilled(case, text):
    return propose_answer(Requirement(1, "1", text, "exclusion"), collect_proofs(offer_of(case))).status == "fulfilled"


@pytest.mark.parametrize(
    ("text", "true_for", "open_for"),
    [
        ("At least 256 GB memory per server", "server-check", "backup-only"),
        ("At least 256 GB ECC memory per server", "fixed", "server-check"),
        ("At least 3 servers", "fixed", "server-check"),
        ("At least 2 x 25 Gbit/s ports per server", "fixed", "server-check"),
        ("Power consumption at most 100 kW", "fixed", "server-check"),
        ("Power consumption at most 100 kW", "fixed", "backup-only"),
        ("Usable capacity at least 1 TB", "server-check", "unspecified-storage"),
        ("Usable capacity at least 1 TB", "array", "replication"),
        ("Usable capacity at least 1 TB", "fixed", "little-memory"),
        ("Backup of all VMs", "backup-only", "nothing"),
    ],
)
def test_only_known_facts_are_confirmed(text, true_for, open_for):
    assert (is_fulfilled(true_for, text), is_fulfilled(open_for, text)) == (True, False)


def test_unequal_nodes_must_all_meet_a_requirement():
    small, large = (nodes.memory_bytes >> 30 for nodes in offer_of("fixed-unequal").design.nodes[:2])
    assert is_fulfilled("fixed-unequal", f"At least {small} GiB memory per server")
    assert not is_fulfilled("fixed-unequal", f"At least {large} GiB memory per server")
    assert is_fulfilled("fixed", f"Exactly {small} GiB memory per server")
    assert not is_fulfilled("fixed-unequal", f"Exactly {small} GiB memory per server")


def test_backup_only_proves_nothing_about_nodes():
    assert {proof.chapter for proof in collect_proofs(offer_of("backup-only"))} == {"backup"}


@pytest.mark.parametrize("case", ["server-check", "array", "backup-only", *BLOCKED])
def test_bid_is_built_and_design_blockers_block_it(case, tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Nr.;A/B;Anforderung;Erfüllt?\n1;B;Mindestens 8 Kerne pro Server;\n", encoding="utf-8")
    bundle = build_bid_bundle(project_of(case), path, bundled_sizer().size, DAY, ENGLISH)
    assert (bundle.answers[0].status == "fulfilled") == (case in ("server-check", "array"))
    assert all(str(finding.text) in " ".join(map(str, bundle.blockers)) for finding in bundle.offer.design.blockers)
    assert bool(bundle.offer.design.blockers) == (case in BLOCKED)
