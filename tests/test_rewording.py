"""Nothing that a project stores depends on the wording of a sentence or label.

A project refers to the program's statements by key. This test replaces every template, and compares the results.

- Accepted warning: ``Finding.key``: the rule, or ``rule/name`` if it has several warnings. It is the same for all
  figures and sites. Example: ``cluster.racks/crush-rule``.
- Tender link: ``Proof.key``: the subject, or a name with the values that tell its figures apart. Example:
  ``ports/25/SFP28``.
- Tender answer: The buyer's sheet, row and text. An answer without a sheet belongs to the longest list. Example:
  ``Servers``, 4, ``At least 3 servers``.
- Machine of a tender section: The buyer's headings down to the unclear one, so its rows may change. Example: ``Lot 1``,
  ``HCI appliance``.
- Import note: ``ImportNote.key``, if the program must recognise the note. Example: ``sites``.
- VM group of the self-assessment: Its name, which the user may change. ``stored_as`` in ``resources/questions.toml``
  lists every name that it has had. Example: ``Shared files``.

``tests/engine/test_warning_keys.py`` fails if two warnings share a key. Files of 0.1.0 and 0.2.0 hold checksums and
English labels instead, which ``persistence/earlier_keys.py`` translates. An unknown checksum accepts nothing.
"""

from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.estates import inventory_of, vm
from tests.support.features import SIZER, project_with
from tests.support.inventory.imported_projects import draft_project
from tests.support.reworded import reword_all_texts, sample_sentence, stored_states
from tests.support.tender.links import link_to
from wizard.choices.fixes.remedies import find_remedies
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.offers import make_offer
from wizard.model.inputs.tender import Requirement
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.accepted_warnings import accept_warning
from wizard.offer.items.remedy_options import with_remedy_option
from wizard.persistence.languages import LANGUAGES, language
from wizard.persistence.projects import write_project
from wizard.project.applications import with_default_applications
from wizard.project.from_totals import WorkloadTotals, with_totals
from wizard.project.presets import load_presets
from wizard.sending.revisions import freeze_revision
from wizard.tender.answering.answers import change_bidder_answer
from wizard.tender.answering.confirmation import design_digest, record_hardware
from wizard.tender.answering.figure_links import figure_name

DATA = Path(__file__).parent / "data"
DEALS = (
    ("rooms", "branch", "site pins"),
    ("standby", "licences", "air gap"),
    ("running short", "branches", "pin"),
    ("vmware", "off-site", "as used"),
)


def offer_of(project):
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view="internal")


def with_every_reference(project):
    """Return a project in which each warning is accepted, each figure is linked and one answer is manual."""
    offer = offer_of(project)
    for number, warning in enumerate(offer.sized.warnings):
        project = accept_warning(project, warning, f"Reason {number}")
    proofs = collect_proofs(offer)
    assert len({proof.key for proof in proofs}) == len({figure_name(proof) for proof in proofs})
    for row, proof in enumerate(proofs, start=2):
        value = proof.amount and int(proof.amount.number) + (proof.bound == "at most")
        link = link_to(proof, "at most" if proof.bound == "at most" else "at least", value)
        project = change_bidder_answer(project, Requirement(row, "", f"Row {row}", "exclusion"), link=link)
    project = change_bidder_answer(project, Requirement(1, "", "Delivery", "exclusion"), status="fulfilled")
    return record_hardware(project, design_digest(offer.design))


def projects_of_today():
    for names in DEALS:
        draft = with_every_reference(project_with(*names))
        yield draft
        yield freeze_revision(draft, offer_of(draft), language("de"))
    plain = project_with()
    trial, *_ = find_remedies(plain, offer_of(plain).topology, SIZER.size, DAY)
    yield with_remedy_option(trial, ENGLISH)
    yield with_default_applications(with_totals(plain, WorkloadTotals(guests=60), ENGLISH), language("de"))
    yield draft_project(inventory_of([vm("erp", site="Hamburg"), vm("web", site="Lisbon")]))


@pytest.fixture(scope="module")
def reworded():
    """Return a process in which every sentence is reworded."""
    with ProcessPoolExecutor(1, get_context("spawn"), reword_all_texts) as process:
        assert process.submit(sample_sentence).result() == "Bayl 2 abqrf~"
        yield process


def check_reworded_states(paths, reworded):
    """Check that rewording changes nothing that follows from these files, and return their states in order."""
    all_states = list(reworded.map(stored_states, paths))
    for path, states in zip(paths, all_states, strict=True):
        assert states == stored_states(path), path
    return all_states


@pytest.mark.slow
@pytest.mark.parametrize(
    "folder", [DATA / "earlier_keys", *sorted(DATA.glob("releases/*/"))], ids=lambda path: path.name
)
def test_rewording_every_sentence_changes_nothing_that_an_earlier_release_stored(folder, reworded):
    assert check_reworded_states(sorted(folder.glob("*.rackwright")), reworded)


@pytest.mark.slow
def test_rewording_every_sentence_changes_nothing_that_is_stored(tmp_path, reworded):
    own = []
    for number, project in enumerate(projects_of_today()):
        own.append(tmp_path / f"{number}.rackwright")
        write_project(project, own[-1])
    *deals, (option,), (guided,), (imported,) = check_reworded_states(own, reworded)
    assert [states[0]["is_sent"] for states in deals] == [False, True] * len(DEALS)
    assert any(state["accepted"] for states in deals for state in states)
    for state in (state for states in deals for state in states):
        assert None not in state["reasons"].values()
        assert (set(state["answers"]), state["unconfirmed"]) == ({"fulfilled"}, 0)
    assert any(key.startswith("remedy.") for key, _ in option["items"])
    assert not option["outdated_options"]
    assert guided["has_totals"]
    assert "medium" in guided["applications"]
    assert any(imported["site_question"])


@pytest.mark.parametrize("code", LANGUAGES)
def test_the_names_of_guided_groups_are_recorded(code):
    """A group is recognised by its name, which the user may change; ``stored_as`` keeps the earlier ones."""
    for app in load_presets().applications:
        assert app.text.render(language(code)) in app.stored_as
    average = with_totals(project_with(), WorkloadTotals(guests=60), language(code)).workload.groups[-1]
    assert average.name in load_presets().totals["stored_as"]
