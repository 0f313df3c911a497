"""The hardware rows say what is locked, and show a long name in full to the keyboard."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QToolTip

from tests.features import project_with
from tests.flow.configurator.test_configurator import example
from tests.ui.configurator.test_journey import person, show  # noqa: F401 - a fixture

pytestmark = pytest.mark.slow


def test_the_rows_of_retained_servers_are_marked_and_explained(person):  # noqa: F811
    card = show(person, example("server-check")).hardware
    assert (card.states["memory"].text(), card.states["backup"].text()) == ("locked", "auto")
    assert card.locked_note.isVisible()
    assert "existing servers" in card.accessibleDescription()
    assert not show(person, example()).hardware.locked_note.isVisible()


def test_tab_shows_an_elided_name_in_full(person, monkeypatch):  # noqa: F811
    fields, shown = show(person, example()).hardware.fields, []
    monkeypatch.setattr(QToolTip, "showText", lambda _position, text, _widget: shown.append(text))
    for pin in ("topology", "backup_platform"):
        fields[pin].combo.focusInEvent(QFocusEvent(QEvent.Type.FocusIn, Qt.FocusReason.TabFocusReason))
    (text,) = shown
    assert fields["backup_platform"].combo.currentText() in text


def test_plus_changes_only_the_selected_site(person):  # noqa: F811
    card = show(person, project_with("branches")).hardware
    assert [card.site_combo.itemText(n) for n in range(card.site_combo.count())] == ["Works", "3 × Kiosk"]
    card.site_combo.setCurrentIndex(1)
    card.site_combo.activated.emit(1)
    person.rest()
    card.fields["nodes_per_site"].plus_button.click()
    person.rest()
    assert [site.preferences.nodes_per_site for site in person.window.session.project.sites] == [None, 2]
    assert (card.site_combo.currentIndex(), card.fields["nodes_per_site"].edit.text()) == (1, "2")
    assert not show(person, example()).hardware.site_combo.isVisible()
