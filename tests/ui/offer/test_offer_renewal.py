"""An expired revision in the window: it is exported with its own dates, and renewed explicitly."""

import json
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.offers.sent_examples import dearer_memory, sent_project
from tests.support.ui.at_offer import EXAMPLE, open_documents
from tests.support.ui.fakes import Answers, write_pdf
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
TODAY = date(2029, 3, 1)


def test_expired_revision_is_exported_as_sent_and_renewed_as_the_next(open_window, tmp_path):
    previewed = []

    def preview(offer, language, order):
        previewed.append((offer.revision, offer.date))
        return write_pdf(offer, language, order)

    services = replace(build_services(), today=lambda: TODAY, write_pdf=preview)
    draft = change_terms(read_project(EXAMPLE), vendor="Example IT Ltd")
    offer = services.make_offer(draft, services.size(draft, DAY), on=DAY, view="customer")
    person = open_window(services, Answers(directory=tmp_path))
    person.session.open(freeze_revision(draft, offer, ENGLISH), None)
    person.session.documents.set_order(kinds=("json",))
    person.go(StepId.OFFER)
    person.wait()
    open_documents(person)
    assert "Revision A was valid until" in person.words()
    person.qtbot.waitUntil(lambda: bool(previewed), timeout=30_000)
    assert previewed[-1] == ("B", TODAY), "the preview shows what the button sends"
    person.press("Ctrl+E")
    person.wait()
    (exported,) = tmp_path.glob("*.json")
    assert json.loads(exported.read_bytes())["date"] == str(DAY)
    assert "Revision A (expired)" in person.words()

    button = person.found(QPushButton, "main-action")
    assert button.text() == "Renew as revision B"
    person.click(button)
    person.wait()
    assert [(sent.label, sent.date) for sent in person.session.project.revisions] == [("A", DAY), ("B", TODAY)]
    (renewed,) = tmp_path.glob("*RevB*.json")
    assert json.loads(renewed.read_bytes())["date"] == str(TODAY)
    assert button.text() == "Open folder"


def test_sent_hardware_changes_only_when_the_user_asks(open_window):
    project = sent_project("small-company-ha")
    sent = project.revisions[0]
    person = open_window(replace(build_services(), today=lambda: DAY, size=dearer_memory(project).size), Answers())
    person.session.open(project, None)
    person.go(StepId.OFFER)
    person.wait()
    open_documents(person)
    assert "Revision A is final. Now email the PDF." in person.words()
    assert person.session.make_offer().total_net == sent.total_net

    person.click(person.found(QPushButton, "reprice"))
    person.wait()
    repriced = person.session.make_offer()
    person.click(person.found(QPushButton, "row-revisions"))
    assert "Revision B is a draft, with the hardware of A." in person.words()
    assert repriced.design.configuration == sent.configuration
    assert repriced.total_net > sent.total_net

    person.click(person.found(QPushButton, "size-again"))
    person.wait()
    assert person.session.make_offer().total_net < repriced.total_net
    person.click(person.found(QPushButton, "row-revisions"))
    assert "Revision B is a draft." in person.words()


def test_a_sent_revision_that_took_memory_from_databases_warns_the_seller(open_window):
    person = open_window(replace(build_services(), today=lambda: date(2027, 1, 6), write_pdf=write_pdf))
    person.session.open(
        read_project(Path(__file__).parents[2] / "data/releases/ca9aae99/sent-as-used.rackwright"), None
    )
    person.go(StepId.OFFER)
    person.wait()
    open_documents(person)
    assert "instead of 384 GiB" in person.words()
