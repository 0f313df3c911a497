"""The locations sheet: the rack space, power, ports and links that each site or room provides."""

from __future__ import annotations

from wizard.documents.locations import LAN_PORTS_TITLE, LOCATION_TITLE, describe_links, describe_ports, location_title
from wizard.documents.workbook.writer import INTEGER_FORMAT, WorkbookWriter
from wizard.model.values.text import Text

_HEADER_ROW = 2
_NUMBER_TITLES = (
    Text("Identical sites"),
    Text("Rack units"),
    Text("Typical power (W)"),
    Text("Maximum power (W)"),
    Text("Heat output (BTU/h)"),
)


def write_locations_sheet(book: WorkbookWriter) -> None:
    """Write a row for each location, if the design has several."""
    design = book.source.offer.design
    formatter = book.source.formatter
    if not design.has_several_locations:
        return
    sheet = book.add_sheet(Text("Locations"), (26, 10, 10, 12, 12, 12, 40, 26, 56))
    note = Text("Purchased equipment only. The figures for identical sites are those of one site.")
    book.write_text(sheet, 1, 0, book.render(note), book.cell_format())
    titles = (
        LOCATION_TITLE,
        *_NUMBER_TITLES,
        LAN_PORTS_TITLE,
        Text("Free ports on the existing storage"),
        Text("Links"),
    )
    numeric_columns = range(1, 1 + len(_NUMBER_TITLES))
    book.write_header_row(sheet, _HEADER_ROW, [book.render(title) for title in titles], numeric_columns)
    for row, location in enumerate(design.locations, start=_HEADER_ROW + 1):
        power = location.power
        book.write_text(sheet, row, 0, location_title(location, design, formatter))
        numbers = (location.count, power.rack_units, power.typical_watts, power.maximum_watts, power.heat_btu_per_hour)
        for column, number in enumerate(numbers, start=1):
            book.write_calculated(sheet, row, column, number, INTEGER_FORMAT)
        texts = (
            describe_ports(location.switch_ports, formatter),
            describe_ports(location.storage_ports, formatter),
            describe_links(location, formatter),
        )
        for column, text in enumerate(texts, start=1 + len(numbers)):
            book.write_text(sheet, row, column, text)
    last = _HEADER_ROW + len(design.locations)
    sheet.autofilter(_HEADER_ROW, 0, last, len(titles) - 1)
    sheet.print_area(0, 0, last, len(titles) - 1)
    book.protect_sheet(sheet)
