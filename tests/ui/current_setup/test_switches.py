"""The priced choice of the customer's switch speed."""

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.choices.current_setup.prices import today_prices
from wizard.choices.current_setup.switches import Sentence
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH, Text
from wizard.ui.current_setup.switches import ExistingSwitches

pytestmark = pytest.mark.slow


def open_switches(person, qtbot, project):
    person.session.open(project, None)
    person.wait()
    switches = ExistingSwitches(person.session)
    qtbot.addWidget(switches)
    switches.show()
    return switches


def labels(switches):
    buttons = switches.segments.buttons.values()
    return [button.accessibleName().replace("\xa0", " ") for button in buttons if button.isVisible()]


def sentence(switches):
    return switches.sentence.text().replace("\xa0", " ")


def test_a_click_gives_its_price_and_leaves_nothing_outdated(person, qtbot):
    switches = open_switches(person, qtbot, deal_of(5).project)
    session = person.session
    *_, prices = today_prices(session.project, session.services.size, DAY, ENGLISH)
    switches.show_prices(prices)
    assert sentence(switches) == (
        "The design needs free 1 Gbit/s ports on these switches. "
        "Network cards and cables for faster switches cost more."
    )
    buttons = switches.segments.buttons
    assert [key for key, button in buttons.items() if "cost more" in button.toolTip()] == ["10 SFP+", "10 RJ45", "25"]
    label = labels(switches)[2]
    before = session.offer_total()
    buttons["10 SFP+"].click()
    assert sentence(switches) == ""
    assert labels(switches) == ["Unknown · …", "1 Gbit/s · …", "10 Gbit/s SFP+", "10 Gbit/s RJ45 · …", "25 Gbit/s · …"]
    person.wait()
    assert label == f"10 Gbit/s SFP+ · +{session.offer_total() - before:,.0f}"
    assert "free 10 Gbit/s ports" in sentence(switches)
    session.undo()
    assert buttons["unknown"].isChecked()


@pytest.mark.parametrize(
    ("pin", "level", "text"),
    [(None, "", "The offer includes 2 new switches."), (1, "warning", "The VM network runs at only 1 Gbit/s")],
)
def test_slow_switches_are_replaced_or_warned_of(person, qtbot, pin, level, text):
    switches = open_switches(person, qtbot, deal_of(30, existing__switch_gbps=1, preferences__vm_gbps=pin).project)
    assert sentence(switches).startswith(text)
    assert (switches.sentence.property("level") or "") == level


def test_a_warning_keeps_its_colour_before_a_second_sentence(person, qtbot, monkeypatch):
    sentences = (Sentence(Text("Too slow."), is_warning=True), Sentence(Text("Faster ones cost more.")))
    monkeypatch.setattr("wizard.ui.current_setup.switches.describe_selected_speed", lambda *_: sentences)
    switches = open_switches(person, qtbot, deal_of(5).project)
    assert sentence(switches) == "Too slow. Faster ones cost more."
    assert switches.sentence.property("level") == "warning"


def test_another_speed_is_a_further_segment_and_prices_need_vms(person, qtbot):
    project = with_answers(person.session.project, {"workload.groups": (), "existing.switch_gbps": 2.5})
    switches = open_switches(person, qtbot, project)
    assert labels(switches) == ["Unknown", "1 Gbit/s", "10 Gbit/s SFP+", "10 Gbit/s RJ45", "25 Gbit/s", "2.5 Gbit/s"]
    assert switches.segments.buttons["other"].isChecked()
    switches.segments.buttons["unknown"].click()
    assert person.session.project.existing.switch_gbps is None
    assert len(labels(switches)) == 5


def test_a_stored_ten_gigabit_stays_open_until_a_connector_is_chosen(person, qtbot):
    switches = open_switches(person, qtbot, deal_of(30, existing__switch_gbps=10).project)
    buttons = switches.segments.buttons
    assert (buttons["other"].isChecked(), labels(switches)[-1]) == (True, "10 Gbit/s")
    assert "SFP+ is assumed" in sentence(switches)
    buttons["10 RJ45"].click()
    assert person.session.project.existing.switch_connector == "RJ45"
    assert not buttons["other"].isVisible()
    buttons["25"].click()
    assert person.session.project.existing.switch_connector is None
