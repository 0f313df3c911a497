"""A backup that leaves the customer's premises is encrypted, unless the project or a sent revision says otherwise."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.deals import SIZER, Deal, deal_of
from tests.support.documents.reading import pdf_text
from tests.support.handover.extensions import project_of
from tests.support.offers.sending import offer_of
from wizard.choices.availability.fields import with_encryption
from wizard.documents.proofs.collect import collect_proofs
from wizard.engine.revisions.fingerprint import fingerprint
from wizard.flow.export_options import Order
from wizard.flow.quoting import order_contents
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.answers import is_answered, with_answer, with_answers
from wizard.model.inputs.backup_encryption import encrypts_backups
from wizard.model.inputs.project import Backup, Project
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import plain_project, project_from_plain, read_project

RELEASES = Path(__file__).parent / "data" / "releases"
SENT_UNENCRYPTED = ("ca9aae99/sent-provider.rackwright", "a4f85c43/sent-hosted-backup.rackwright")
ONLY_PROVIDER = {"backup.target": "hosted"}
PROVIDER_COPY = {"backup.offsite": "hosted"}
OWN_MACHINE = {"backup.target": "existing"}
LEAVING = {
    "only-provider": ONLY_PROVIDER,
    "provider-copy": PROVIDER_COPY,
    "object-store": {"backup.s3": True},
    "tape": {"backup.tape": True},
    "removable": {"backup.removable": True},
    "own-machine-provider": {**OWN_MACHINE, **PROVIDER_COPY},
    "own-machine-tape": {**OWN_MACHINE, "backup.tape": True},
    "own-machine-removable": {**OWN_MACHINE, "backup.removable": True},
}
STAYING = {"server": {}, "second-server": {"backup.offsite": "one-way"}, "own-machine": OWN_MACHINE}
NEW_KEY = "--encryption-key autogen"
WARNING = "The backups are not encrypted"
PROMISE = "The backups are encrypted, and you keep the key."
Changes = Mapping[str, object]


def deal_with(changes: Changes) -> Deal:
    return Deal(with_answers(deal_of(8).project, changes))


def runbook_of(offer: Offer) -> str:
    text = handover_text_files(build_handover_plan(offer, {}, SIZER), ENGLISH)["runbook.md"]
    return text.replace(" \\\n  ", " ")


def statements(offer: Offer) -> str:
    return " ".join(str(condition.statement) for condition in offer.conditions or ())


def without_stored_result(project: Project) -> Project:
    """Return a sent project as a customer's file embeds it."""
    return project.model_copy(update={"revisions": (project.revisions[-1].model_copy(update={"result": ""}),)})


@pytest.mark.sweep
@pytest.mark.parametrize("changes", LEAVING.values(), ids=LEAVING)
def test_a_backup_that_leaves_the_premises_is_encrypted(changes: Changes) -> None:
    offer = deal_with(changes).offer
    before_first_vm = runbook_of(offer).partition("Test backup and restore")[0]
    assert PROMISE in statements(offer)
    assert "backup/encrypted" in {proof.key for proof in collect_proofs(offer)}
    assert NEW_KEY in before_first_vm
    assert "key paperkey /etc/pve/priv/storage/" in before_first_vm
    assert "matches the fingerprint on the printout" in before_first_vm
    assert WARNING not in before_first_vm


@pytest.mark.slow
@pytest.mark.parametrize("changes", LEAVING.values(), ids=LEAVING)
def test_a_project_can_decline_encryption(changes: Changes) -> None:
    declined = with_encryption(deal_with(changes).project, False)
    offer = offer_of(project_from_plain(plain_project(declined)))
    runbook = runbook_of(offer)
    assert WARNING in statements(offer)
    assert runbook.count(WARNING) == 1
    assert NEW_KEY not in runbook


@pytest.mark.slow
@pytest.mark.parametrize("changes", STAYING.values(), ids=STAYING)
def test_a_backup_on_the_premises_is_encrypted_only_on_request(changes: Changes) -> None:
    deal = deal_with(changes)
    assert "encrypted" not in statements(deal.offer)
    assert NEW_KEY not in runbook_of(deal.offer)
    assert NEW_KEY in runbook_of(offer_of(with_encryption(deal.project, True)))


@pytest.mark.slow
@pytest.mark.parametrize("is_self_assessment", [False, True])
def test_the_printed_offer_says_who_keeps_the_key(is_self_assessment: bool) -> None:
    offer = offer_of(with_answers(deal_of(8).project, {**ONLY_PROVIDER, "offer.self_assessment": is_self_assessment}))
    (content,) = order_contents(offer, ENGLISH, Order(kinds=("pdf",), edition="offer")).values()
    assert PROMISE in " ".join(pdf_text(content).split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "wording"),
    [
        (ONLY_PROVIDER, "The prune job at the provider has this retention: 5 daily"),
        (PROVIDER_COPY, "The prune job at the provider has this retention: 5 daily"),
        (OWN_MACHINE, "--store vm-backups --schedule 12:00 --keep-daily 5"),
    ],
)
def test_the_runbook_sets_the_retention_that_was_priced(changes: Changes, wording: str) -> None:
    assert wording in runbook_of(deal_with({**changes, "backup.keep.daily": 5}).offer)


@pytest.mark.slow
def test_fixed_hardware_with_tape_is_encrypted_without_the_requirement() -> None:
    deal = deal_with({"backup.tape": True})
    deal.fix_backup()
    deal.answer({"backup.tape": None})
    assert deal.design.backup.tape is not None
    assert deal.design.encrypts_backups


@pytest.mark.slow
def test_a_running_backup_gets_a_key_only_if_it_has_none() -> None:
    runbook = runbook_of(offer_of(project_of("delivered-nfs")))
    assert f'[ -e /etc/pve/priv/storage/"$STORAGE".enc ] || pvesm set "$STORAGE" {NEW_KEY}' in runbook
    assert "The earlier backups stay readable without a key" in runbook


@pytest.mark.slow
def test_a_sent_requirement_applies_where_the_result_does_not_record_it() -> None:
    offer = offer_of(read_project(RELEASES / "a4f85c43" / "sent-hosted-backup.rackwright"))
    required = with_answer(offer.project, "backup.encrypted", True)
    assert NEW_KEY in runbook_of(replace(offer, project=required))


@pytest.mark.slow
@pytest.mark.parametrize("name", SENT_UNENCRYPTED)
@pytest.mark.parametrize("has_result", [True, False])
def test_a_revision_that_was_sent_unencrypted_stays_so(name: str, has_result: bool) -> None:
    project = read_project(RELEASES / name)
    offer = offer_of(project if has_result else without_stored_result(project))
    runbook = runbook_of(offer)
    assert (offer.draft, offer.total_net) == (False, project.revisions[-1].total_net)
    assert not encrypts_backups(project)
    assert PROMISE not in statements(offer)
    assert NEW_KEY not in runbook
    assert WARNING in runbook


@pytest.mark.slow
@pytest.mark.parametrize("name", SENT_UNENCRYPTED)
def test_its_next_revision_is_encrypted(name: str) -> None:
    project = read_project(RELEASES / name)
    offer = offer_of(with_answer(project, "title", "Second revision"))
    assert offer.design.encrypts_backups
    assert any("not encrypted" in str(row.before) for row in offer.revision_changes.details)
    assert offer_of(with_encryption(project, True)).design.encrypts_backups


@pytest.mark.slow
def test_a_revision_that_was_sent_encrypted_stays_so_without_its_result() -> None:
    deal = deal_with(ONLY_PROVIDER)
    deal.send()
    offer = offer_of(without_stored_result(project_from_plain(plain_project(deal.project))))
    assert (offer.draft, offer.design.encrypts_backups) == (False, True)


def test_only_a_choice_against_the_default_is_stored() -> None:
    project = Project(format="rackwright-project/1", backup=Backup(tape=True))
    declined = with_encryption(project, False)
    assert plain_project(declined)["backup"] == {"tape": True, "encrypted": False}
    assert not is_answered(with_encryption(declined, True), "backup.encrypted")


def test_declining_encryption_asks_for_no_backup() -> None:
    assert not Backup(encrypted=False).has_details
    assert Backup(encrypted=True).has_details


@pytest.mark.parametrize("tape", [False, True])
def test_the_fingerprint_has_the_effective_value(tape: bool) -> None:
    def digest(encrypted: bool | None) -> str:
        project = Project(format="rackwright-project/1", backup=Backup(tape=tape, encrypted=encrypted))
        return fingerprint(project, SIZER.catalogue, SIZER.rulebook)

    assert digest(None) == digest(tape)
    assert digest(None) != digest(not tape)
