"""The connector that is planned for the customer's 10 Gbit/s ports."""

from __future__ import annotations

from wizard.engine.requirements.context import Context
from wizard.model.inputs.project import TenGigabitConnector


def planned_connector(context: Context) -> TenGigabitConnector | None:
    """Return the answer, or None for the assumed SFP+. An assumption must not rule out a catalogue with only copper."""
    if context.answers.switch_connector is not None:
        return context.answers.switch_connector
    catalogue = context.catalogue
    has_card = any(card.ports.connector in ("SFP+", "SFP28") for card in catalogue.adapters)
    has_cable = any(cable.connector == "SFP+" for cable in catalogue.cables)
    return None if has_card and has_cable else "RJ45"
