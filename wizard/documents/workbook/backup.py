"""The backup sheet: figures, the 3-2-1 rule, off-site copies and other media."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction

from wizard.documents.blocks import Cell, Fact
from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.technical.backup import (
    backup_duration_facts,
    backup_server_facts,
    copy_rule_headings,
    copy_rule_rows,
    media_facts,
    offsite_facts,
)
from wizard.documents.offer.technical.replication import replication_facts
from wizard.documents.workbook.server_blocks import write_changed_servers_warning
from wizard.documents.workbook.writer import INTEGER_FORMAT, WorkbookWriter, Worksheet, absolute_range
from wizard.model.results.backup import BackupDesign
from wizard.model.values.calculation import ExactFigure, WholeFigure
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, TIB


def write_backup_sheet(book: WorkbookWriter) -> None:
    """Write the backup sheet, if the offer includes a backup."""
    backup = book.source.offer.sized.backup
    source = book.source
    if backup is None:
        return
    sheet = book.add_sheet(Text("Backup"), (36, 32, 12, 10, 12))
    write_changed_servers_warning(sheet, book, row=1, column=0)
    sheet.set_portrait()
    facts = [*backup_server_facts(backup, source), *backup_duration_facts(backup, source), *media_facts(backup, source)]
    facts += offsite_facts(backup, source)
    row = _write_facts(sheet, book, facts)
    if backup.copy_rule is not None:
        rows = list(copy_rule_rows(backup.copy_rule, source))
        row = _write_table(sheet, book, row + 1, copy_rule_headings(), rows)
        for text in backup.copy_rule.missing:
            book.write_text(sheet, row, 0, source.format_sentence(text))
            row += 1
    sheet.set_h_pagebreaks([row + 1])  # Otherwise the end of the page may cut through the chart.
    row = _write_space_usage(sheet, book, backup, row + 1)
    book.set_print_area(sheet, row, 4)
    book.protect_sheet(sheet)


def write_replication_sheet(book: WorkbookWriter) -> None:
    """Write the replication between sites, if the design has any."""
    standby = book.source.offer.design.standby
    if standby is None:
        return
    sheet = book.add_sheet(Text("Replication"), (44, 60, 14, 10))
    write_changed_servers_warning(sheet, book, row=1, column=0)
    row = _write_facts(sheet, book, list(replication_facts(book.source, standby)))
    book.set_print_area(sheet, row, 3)
    book.protect_sheet(sheet)


def _write_facts(sheet: Worksheet, book: WorkbookWriter, facts: Sequence[Fact]) -> int:
    """Write labels and values, with a live figure next to each calculated value."""
    titles = (Text("Figure"), Text("Value"), Text("Result"), Text("Unit"))
    book.write_header_row(sheet, 2, [book.render(title) for title in titles], numeric_columns=(2,))
    for row, fact in enumerate(facts, start=3):
        book.write_text(sheet, row, 0, fact.label)
        book.write_text(sheet, row, 1, fact.value)
        if isinstance(fact.figure, WholeFigure | ExactFigure):
            _write_figure(sheet, book, row, fact.figure)
    return 3 + len(facts)


def _write_figure(sheet: Worksheet, book: WorkbookWriter, row: int, figure: WholeFigure | ExactFigure) -> None:
    """Write a calculated figure and its unit."""
    if figure.unit == "bytes":
        unit, unit_label = (GIB, "GiB") if figure < TIB else (TIB, "TiB")
        book.write_calculated_size(sheet, row, 2, figure, unit)
    else:
        unit_label = book.source.formatter.unit_label(figure.unit)
        number_format = "#,##0.00" if isinstance(figure, ExactFigure) else INTEGER_FORMAT
        book.write_calculated(sheet, row, 2, figure, number_format)
    book.write_text(sheet, row, 3, unit_label)


def _write_space_usage(sheet: Worksheet, book: WorkbookWriter, backup: BackupDesign, row: int) -> int:
    """Write the space used by backups against the usable space, as live cells with a chart."""
    render = book.render
    stored = backup.stored
    titles = (Text("Stored"), Text("Bytes"), Text("TiB"), Text("Used"))
    for column, title in enumerate(titles):
        book.write_text(sheet, row, column, render(title), book.header_format(right=column > 0))
    rows = (
        (Text("Space used, at best"), stored.low_bytes, "Backup_low_bytes"),
        (Text("Space used, typical"), stored.typical_bytes, "Backup_typical_bytes"),
        (Text("Space used, at worst"), stored.high_bytes, "Backup_high_bytes"),
        (Text("Usable backup capacity"), backup.usable_bytes, "Backup_usable_bytes"),
    )
    for data_row, (text, size, name) in enumerate(rows, start=row + 1):
        book.write_text(sheet, data_row, 0, render(text))
        book.write_calculated(sheet, data_row, 1, size, INTEGER_FORMAT)
        book.define_name(sheet, name, data_row, 1)
        book.write_size(sheet, data_row, 2, f"{name}/2^40", Fraction(size, TIB))
        used = Fraction(size, backup.usable_bytes) if backup.usable_bytes else Fraction(0)
        formula = f"=IF(Backup_usable_bytes=0,0,{name}/Backup_usable_bytes)"
        book.write_formula(sheet, data_row, 3, formula, used, num_format="0.0 %")
    chart = book.file.add_chart({"type": "bar"})
    sheet_name = book.quoted_sheet_name(sheet)
    labels = f"={sheet_name}!{absolute_range(row + 1, row + len(rows), 0)}"
    sizes = f"={sheet_name}!{absolute_range(row + 1, row + len(rows), 2)}"
    chart.add_series({"categories": labels, "values": sizes, "fill": {"color": PALETTE["accent"]}, "gap": 60})
    chart_title = render(Text("Backup size and capacity (TiB)"))
    chart.set_title({"name": chart_title, "name_font": {"size": 10}})
    chart.set_legend({"none": True})
    chart.set_y_axis({"reverse": True})
    chart.set_size({"width": 690, "height": 200})
    sheet.insert_chart(row + 6, 0, chart, {"x_offset": 6, "description": chart_title})
    return row + 17


def _write_table(
    sheet: Worksheet, book: WorkbookWriter, row: int, titles: Sequence[Text], rows: Sequence[Sequence[Cell]]
) -> int:
    first_cells = rows[0] if rows else ()
    numeric_columns = {column for column, cell in enumerate(first_cells) if not isinstance(cell, str)}
    book.write_header_row(sheet, row, [book.render(title) for title in titles], numeric_columns)
    for data_row, cells in enumerate(rows, start=row + 1):
        for column, cell in enumerate(cells):
            if isinstance(cell, str):
                book.write_text(sheet, data_row, column, cell)
            else:
                book.write_number(sheet, data_row, column, cell, INTEGER_FORMAT)
    return row + len(rows) + 1
