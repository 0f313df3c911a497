"""An expired revision in the window: it is exported with its own dates, and renewed explicitly."""

import json
from dataclasses import replace
from datetime import date

import pytest
from PySide6.QtWidgets import QPushButton

from tests.ui.at_offer import DAY, EXAMPLE, click_tab
from tests.ui.fakes import Answers
from wizard.app import build_services
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.guided.steps import StepId
from wizard.flow.offer.positions import change_terms
from wizard.model.text import ENGLISH
from wizard.persistence.projects import read_project

pytestmark = pytest.mark.slow
TODAY = date(2029, 3, 1)


def test_expired_revision_is_exported_as_sent_and_renewed_as_the_next(open_window, tmp_path):
    services = replace(build_services(), today=lambda: TODAY)
    draft = change_terms(read_project(EXAMPLE), vendor="Example IT Ltd")
    offer = services.make_offer(draft, services.size(draft, DAY), on=DAY, view="customer")
    person = open_window(services, Answers(directory=tmp_path))
    person.session.open(freeze_revision(draft, offer, ENGLISH), None)
    person.session.set_order(kinds=("json",))
    person.go(StepId.OFFER)
    person.wait()
    click_tab(person, "files")
    assert "revision A (expired)" in person.words()
    person.click(person.found(QPushButton, "export"))
    person.wait()
    (exported,) = tmp_path.glob("*.json")
    assert json.loads(exported.read_bytes())["date"] == str(DAY)
    person.qtbot.waitUntil(lambda: "only the validity was renewed" in person.words(), timeout=60_000)

    button = person.found(QPushButton, "send")
    assert button.text() == "Renew as revision B …"
    person.click(button)
    person.wait()
    assert [(sent.label, sent.date) for sent in person.session.project.revisions] == [("A", DAY), ("B", TODAY)]
    (renewed,) = tmp_path.glob("*RevB*.json")
    assert json.loads(renewed.read_bytes())["date"] == str(TODAY)
    assert not button.isEnabled()
