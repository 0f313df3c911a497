"""The card with the rack space, power, ports and links that each location provides."""

from __future__ import annotations

from operator import itemgetter

from wizard.documents.formatting import Formatter
from wizard.documents.locations import (
    LAN_PORTS_TITLE,
    LOCATION_TITLE,
    POWER_TITLE,
    SPACE_TITLE,
    describe_links,
    describe_needs,
    equal_locations_title,
)
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.ui.models.records import RecordColumn
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.tables.records import RecordsTable

_Cells = tuple[str, ...]
_COLUMNS = ((LOCATION_TITLE, 110), (SPACE_TITLE, 135), (POWER_TITLE, 165), (LAN_PORTS_TITLE, 220), (Text("Links"), 160))


class LocationsCard(Card):
    """One row for each location; hidden if the design has only one."""

    def __init__(self) -> None:
        super().__init__(
            tr("Locations"), tr("What the customer provides. A price changed in the bill applies at every location.")
        )
        columns = [RecordColumn[_Cells](title, itemgetter(n), width) for n, (title, width) in enumerate(_COLUMNS)]
        self.table: RecordsTable[_Cells] = RecordsTable(tr("Locations"), columns, stretch=len(columns) - 1, wrap=True)
        self.table.setObjectName("locations")
        self.add(self.table)
        self.hide()

    def show_design(self, design: Design, formatter: Formatter) -> None:
        """Show the locations of a design."""
        rows = []
        if design.has_several_locations:
            for location in design.locations:
                title = equal_locations_title([location], design, formatter)
                rows.append((title, *describe_needs(location, formatter), describe_links(location, formatter)))
        self.setVisible(bool(rows))
        if tuple(rows) != self.table.records.all_records():
            self.table.show_records(rows)
