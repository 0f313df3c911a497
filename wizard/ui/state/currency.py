"""Keep the project's amounts in the currency of the catalogue."""

from __future__ import annotations

from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.currency import describe_conversion, entered_currency, with_entered_currency
from wizard.project.history import UndoHistory
from wizard.ui.state.services import Services
from wizard.ui.text.parsers import set_amount_currency


class AmountCurrency:
    """Converts the entered amounts when the catalogue has another currency."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self.conversion_note: Text | None = None
        """The rate at which the project's amounts were converted for the catalogue, until the next edit."""
        self._catalogue_currency = ""
        """The catalogue's currency when the project last changed."""

    def note_previous_catalogue(self, history: UndoHistory[Project]) -> None:
        """Mark the amounts with the currency of the previous catalogue, if the new one has another."""
        old = self._catalogue_currency
        if old and old != self._services.currency():
            history.rewrite(lambda project: with_entered_currency(project, entered_currency(project) or old))
            if history.value.catalogue_currency:
                history.mark_unsaved()

    def follow_catalogue(self, history: UndoHistory[Project]) -> None:
        """Convert the amounts if necessary, and tell the fields which currency they show."""
        currency = self._services.currency()
        self._catalogue_currency = currency
        if entered_currency(history.value) not in (None, currency):
            self._convert_amounts(history)
        project = history.value
        is_uniform = entered_currency(project) in (None, currency) and project.offer.currency is None
        set_amount_currency(currency if is_uniform else None)

    def _convert_amounts(self, history: UndoHistory[Project]) -> None:
        """Convert amounts that were entered with a catalogue in another currency; sizing asks for a missing rate."""
        before = history.value
        sizer = self._services.sizer()

        def convert(project: Project) -> Project:
            try:
                return sizer.with_converted_amounts(project)
            except InputFault:
                return project

        if convert(before) is not before:
            history.rewrite(convert)
            history.mark_unsaved()
            self.conversion_note = describe_conversion(before, sizer.catalogue.currency, sizer.catalogue.rates)
