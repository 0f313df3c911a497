"""The Sizing view shows the bill's steps as bars, and leads to their calculations and answers."""

import pytest

from tests.support.engine.two_pools import two_pool_project
from tests.support.offers.configurator import example
from tests.support.ui.journey import person, show  # noqa: F401 - a fixture
from wizard.flow.steps import StepId

pytestmark = pytest.mark.slow


def open_sizing(user, page):
    user.click(page.views.buttons["sizing"])
    user.wait()
    return page.views.cards["sizing"]


def test_the_bars_follow_a_change_by_hand_and_work_by_keyboard(person):  # noqa: F811
    page = show(person, example())
    person.click(page.hardware.fields["memory_per_node"].plus_button)
    person.wait()
    assert "sizing" not in page.views.cards
    view = open_sizing(person, page)
    installed, host, *_ = view.memory.rows
    assert installed.accessibleName() == "Memory, GiB: Installed 4 × 768 = 3,072"
    assert "Proxmox recommends 25 Gbit/s or more for Ceph" in person.words(view.ports)
    assert not view.notes.isVisible()

    installed.setFocus()
    person.press("Down")
    person.press("Return")
    assert "768 GiB" in " ".join(person.words(view.explainer.popup).split())
    person.press("Escape")
    person.session.undo()
    person.wait()
    assert (installed.value.text(), host.hasFocus()) == ("2,560", True)

    person.click(next(row for row in view.basis.rows if row.name.text() == "Backup retention"))
    assert person.window.view.step == StepId.AVAILABILITY


def test_each_pool_has_a_card_and_a_standby_site_has_its_note(person):  # noqa: F811
    view = open_sizing(person, show(person, two_pool_project()))
    assert [card.heading.text().partition(":")[0] for card in view.pools] == ["Flash", "Hard disks"]
    view = open_sizing(person, show(person, example("standby-site")))
    assert [card.isVisible() for card in view.pools] == [True, False]
    assert "manual failover" in person.words(view.notes)
