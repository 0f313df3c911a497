"""The hardware rows say what is locked, what had to follow and which limit was reached."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.features import project_with
from tests.support.offers.configurator import example, size
from tests.support.ui.at_configurator import open_rows, wait_for_prices
from tests.support.ui.journey import person, show, show_rows  # noqa: F401 - a fixture
from tests.support.ui.waiting import wait_while
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.values.units import GIB
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow


def test_existing_servers_have_their_verdict_as_the_reason_and_their_rows_are_explained(person):  # noqa: F811
    page = show(person, example("server-check"))
    assert page.lead.text().startswith("We keep your 3 servers. Your memory would run out in December")
    card = page.hardware
    assert [key for key, label in card.labels.items() if label.isVisible()] == ["nodes"]
    assert "existing servers" in card.message == card.accessibleDescription()
    assert card.message in page.last_action.details.text()
    assert show(person, example()).hardware.isVisible()
    assert not card.message


def test_a_row_that_had_to_follow_is_marked_until_minus_takes_it_back(person):  # noqa: F811
    card = show(person, example("branch-office")).hardware
    before = person.session.project
    memory = card.fields["memory_per_node"]
    person.click(memory.plus_button)
    person.wait()
    assert [key for key, mark in card.marks.items() if mark.text()] == ["server", "cpu"]
    assert card.message.startswith("Also changed: Server (with the previous part: 8 memory modules for 4 slots)")
    drives = card.fields["drives_per_node"]
    person.click(drives.plus_button)
    person.wait()
    assert "memory modules" not in card.message
    person.click(drives.minus_button)
    person.wait()
    person.click(memory.minus_button)
    person.wait()
    assert person.session.project == before
    assert not any(label.text() for label in card.marks.values())
    assert not card.message


def test_a_step_at_its_limit_changes_nothing_and_names_the_limit(person):  # noqa: F811
    page = show(person, example("small-company-ha"))
    before = person.session.project
    person.click(page.hardware.fields["nodes_per_site"].plus_button)
    assert person.session.project is before
    assert page.last_action.text.text().endswith("at most 2 nodes per site. Change this limit under Budget.")


def test_a_change_fixes_only_its_part_until_it_is_released(person):  # noqa: F811
    page = show(person, example())
    before = person.session.project
    releases = {kind: page.findChild(QPushButton, f"release-part-{kind}") for kind in ("servers", "switches", "backup")}
    assert not any(button.isVisible() for button in releases.values())
    person.click(page.hardware.fields["memory_per_node"].plus_button)
    person.wait()
    assert [kind for kind, button in releases.items() if button.isVisible()] == ["servers"]
    person.click(releases["servers"])
    person.wait()
    assert not person.session.project.fixed_parts
    assert person.session.assessment.chosen.configuration == size(before).chosen.configuration


def test_the_last_action_is_named_with_its_price_and_can_be_undone(person):  # noqa: F811
    page = show(person, example())
    before = person.session.project
    total_before = person.session.offer_total()
    steps = page.hardware.step_prices
    assert wait_while(lambda: steps.pricer.busy)
    announced = steps.captions["memory_per_node"].lines[1].text()
    assert announced in page.hardware.fields["memory_per_node"].edit.accessibleDescription()
    person.click(page.hardware.fields["memory_per_node"].plus_button)
    person.wait()
    difference = person.session.offer_total() - total_before
    assert announced.replace("\xa0", " ") == f"768 GiB: +{difference:,.0f}"
    assert "768 GiB instead of 640 GiB" in page.last_action.text.text().replace("\xa0", " ")
    assert f"+{difference:,.0f}" in page.last_action.text.text()
    person.click(page.last_action.undo_button)
    person.wait()
    assert person.session.project == before


@pytest.mark.parametrize("language", ["en", "de"])
def test_the_standards_keep_their_places(person, language):  # noqa: F811
    person.session.set_language(language)
    person.window.resize(1366, 768)
    person.rest()
    show(person, example("small-company-ha"))

    def places():
        buttons = [person.found(QPushButton, f"design-{standard}") for standard in DESIGN_STANDARDS]
        return [(button.mapTo(person.window, button.rect().topLeft()), button.size()) for button in buttons]

    first = places()
    for name in ("plus-memory_per_node", "design-economy"):
        person.click(person.found(QPushButton, name))
        person.wait_for_design()
        assert places() == first
        wait_for_prices(person)
        assert places() == first


def test_a_new_array_is_asked_about_only_if_the_design_has_one(person):  # noqa: F811
    show(person, example())
    page = open_rows(person)
    (field,) = (field for field in page.findChildren(FormField) if field.path == "preferences.array")
    assert not field.isVisible()
    show(person, example(topology="cluster-shared"))
    open_rows(person)
    assert field.isVisible()


def test_quick_clicks_add_up_before_the_figures_arrive(person):  # noqa: F811
    fields = show(person, example()).hardware.fields
    for pin in ("nodes_per_site", "nodes_per_site", "memory_per_node"):
        fields[pin].plus_button.click()
    assert (fields["nodes_per_site"].value(), fields["memory_per_node"].value()) == (6, 768 * GIB)
    person.wait()
    assert person.session.assessment.chosen.configuration.clusters[0].nodes == 6


def test_plus_changes_only_the_selected_site(person):  # noqa: F811
    page = show(person, project_with("branches", "standby"))
    card = page.hardware
    before = person.session.assessment.chosen.configuration.clusters
    assert [card.site_combo.itemText(n) for n in range(card.site_combo.count())] == ["Works", "3 × Kiosk", "Depot"]
    load = page.load.buttons["memory"].value.text()
    card.site_combo.setCurrentIndex(1)
    card.site_combo.activated.emit(1)
    person.rest()
    assert page.load.buttons["memory"].value.text() != load
    card.fields["nodes_per_site"].plus_button.click()
    person.wait()
    main, kiosk, standby = person.session.project.configuration.clusters
    assert (main, kiosk.nodes, standby) == (before[0], 2, before[2])
    assert (card.site_combo.currentIndex(), card.fields["nodes_per_site"].edit.text()) == (1, "2")
    assert not show(person, example()).hardware.site_combo.isVisible()


def test_the_row_and_bar_of_graphics_cards_appear_only_if_a_vm_needs_one(person):  # noqa: F811
    page = show(person, example())
    assert (page.hardware.fields["gpu"].isVisible(), page.load.buttons["gpu"].isVisible()) == (False, False)
    page = show(person, project_with("GPUs"))
    assert (page.hardware.fields["gpu"].value(), page.hardware.labels["gpu"].isVisible()) == ("gpu-l4", True)
    assert page.load.buttons["gpu"].isVisible()
