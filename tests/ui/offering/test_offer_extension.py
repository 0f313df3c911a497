"""The offer of an extension in the window."""

from PySide6.QtWidgets import QTableView

from tests.flow.offer.test_extension_offer import CASES, SERVER, asked
from tests.ui.at_offer import page, tab
from tests.ui.offering.test_offer_terms import edit, internal, sums_agree
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.model.project import Project


def show(person: Person, project: Project) -> None:
    person.session.open(project, None)
    person.wait()
    person.go(StepId.OFFER)
    person.wait()


def test_a_price_on_request_and_the_support_of_what_stays_are_typed(person: Person) -> None:
    show(person, asked(servers=[SERVER | {"memory_type": "DDR2"}], way="parts"))
    assert "1 item priced on request" in person.words()
    edit(person, page(person).tabs["bill"].findChildren(QTableView)[0], 0, 3, "100")
    assert sums_agree(person)["total_net"] == "600.00"
    assert "on request" not in person.words(page(person))
    tab(person, "running")
    person.fill("offer.costs.kept_support_net", "900")
    assert person.session.project.offer.costs.kept_support_net == 900


def test_a_server_check_has_every_tab(person: Person) -> None:
    show(person, CASES["check"])
    internal(person)
    for key in page(person).tab_buttons:
        tab(person, key)
        assert "nothing to order" in person.words()
