"""The capacity sheet: raw and usable storage, compute after a failure, and growth; live, with charts."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from wizard.documents.drawings.charts import growth_title
from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.technical.design import describe_storage_kinds
from wizard.documents.offer.technical.graphics_cards import GPU_HEADINGS, gpu_figures
from wizard.documents.offer.technical.growth import growth_series
from wizard.documents.workbook.server_blocks import write_changed_servers_warning
from wizard.documents.workbook.writer import (
    INPUT_STYLE,
    INTEGER_FORMAT,
    SIZE_FORMAT,
    WorkbookWriter,
    Worksheet,
    absolute_cell,
    absolute_range,
    cell_ref,
)
from wizard.model.labels.names import POOL_LABELS, STORAGE_LABELS
from wizard.model.results.loads import growth_parameters, resource_loads
from wizard.model.results.pools import UNSPECIFIED_STORAGE_NOTICE, stated_pools
from wizard.model.values.calculation import with_site_prefix
from wizard.model.values.text import Text
from wizard.model.values.units import GIB, TIB

_WIDTHS = (32, 19, 10, 11, 10, 20)
_PERCENT_FORMAT = "0.0 %"
_COPIES_COLOUR = "#B9C2CE"
_CHART_OFFSETS = {"x_offset": 6, "y_offset": 10}


def write_capacity_sheet(book: WorkbookWriter) -> None:
    if not book.source.offer.design.has_nodes:
        return
    sheet = book.add_sheet(Text("Capacity"), _WIDTHS)
    write_changed_servers_warning(sheet, book, row=1, column=0)
    row = _write_storage(sheet, book, 2)
    if book.source.has_workload:
        row = _write_compute(sheet, book, row + 1)
    else:  # Partners' formulas may use these names, so they refer to an empty cell.
        for name in ("Needed_bytes", "Cores_used_after_failure", "Memory_used_after_failure"):
            book.define_name(sheet, name, row, 1)
    row = _write_gpus(sheet, book, row)
    row = _write_growth(sheet, book, row + 1)
    book.set_print_area(sheet, row, len(_WIDTHS) - 1)
    sheet.set_portrait()
    sheet.fit_to_pages(width=1, height=1)
    book.protect_sheet(sheet)


def _write_storage(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write the steps from raw to usable capacity in bytes, the derived sizes and shares, and the chart."""
    storage = book.source.offer.design.storage
    render = book.render
    formatter = book.source.formatter
    if not storage.specified:
        book.write_text(sheet, row, 0, render(UNSPECIFIED_STORAGE_NOTICE), book.cell_format())
        return row + 1
    layout = formatter.drive_layout(formatter.label_for(STORAGE_LABELS, storage.layout))
    raw = Text("Raw: total of all drives")
    nominal = Text("Nominal: raw divided by the redundancy factor")
    if storage.existing:
        raw = Text("Usable capacity as specified")
        nominal = Text("Nominal size: redundancy already deducted")
    title = Text("Storage")
    usable = Text("Usable: the capacity offered")
    if len(storage.pools) > 1:
        title = Text("Total of all pools")
        usable = Text("Usable: see each pool below")
    titles = (title, Text("Bytes"), Text("TiB"), Text("Share of raw"), Text("TB"), Text("Note"))
    book.write_header_row(sheet, row, [render(title) for title in titles], range(1, 5))
    nominal_note = f"{describe_storage_kinds(storage, book.source)}; {layout}"
    usable_note = book.source.format_sentence(storage.limited_by)
    steps = [
        (raw, storage.raw_bytes, "Raw_bytes", ""),
        (nominal, storage.nominal_bytes, "Nominal_bytes", nominal_note),
        (usable, storage.usable_bytes, "Usable_bytes", usable_note),
    ]
    if book.source.has_workload:
        steps.append((Text("Required at the end of the planning period"), storage.needed_bytes, "Needed_bytes", ""))
    for data_row, (text, size, name, note) in enumerate(steps, start=row + 1):
        book.write_text(sheet, data_row, 0, render(text))
        book.write_calculated(sheet, data_row, 1, size, INTEGER_FORMAT)
        book.define_name(sheet, name, data_row, 1)
        book.write_size(sheet, data_row, 2, f"{name}/2^40", Fraction(size, TIB))
        share = Fraction(size, storage.raw_bytes) if storage.raw_bytes else Fraction(0)
        book.write_formula(
            sheet, data_row, 3, f"=IF(Raw_bytes=0,0,{name}/Raw_bytes)", share, num_format=_PERCENT_FORMAT
        )
        book.write_size(sheet, data_row, 4, f"{name}/10^12", Fraction(size, 10**12))
        book.write_text(sheet, data_row, 5, note)
    details_row = row + len(steps) + 2
    if len(storage.pools) > 1:
        return _write_pools(sheet, book, details_row)
    return _write_capacity_bar(sheet, book, details_row)


def _write_pools(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write the storage pools, which do not share capacity, and their chart."""
    pools = stated_pools(book.source.offer.design.storage)
    render = book.render
    titles = (
        Text("Pool"),
        Text("Usable (TiB)"),
        Text("Required (TiB)"),
        Text("Used"),
        Text("Raw (TiB)"),
        Text("Note"),
    )
    book.write_header_row(sheet, row, [render(title) for title in titles], range(1, 5))
    for data_row, pool in enumerate(pools, start=row + 1):
        book.write_text(sheet, data_row, 0, book.source.formatter.label_for(POOL_LABELS, pool.medium))
        for column, size in ((1, pool.usable_bytes), (2, pool.needed_bytes), (4, pool.raw_bytes)):
            book.write_calculated_size(sheet, data_row, column, size)
        usable = book.exact_term(pool.usable_bytes)
        needed = book.exact_term(pool.needed_bytes)
        share = Fraction(pool.needed_bytes, pool.usable_bytes) if pool.usable_bytes else Fraction(0)
        book.write_formula(
            sheet, data_row, 3, f"=IF({usable}=0,0,{needed}/{usable})", share, num_format=_PERCENT_FORMAT
        )
        layout = book.source.formatter.drive_layout(pool.layout)
        book.write_text(sheet, data_row, 5, f"{layout}; {book.source.format_sentence(pool.limited_by)}")
    return _write_pool_bars(sheet, book, row + len(pools) + 2, first_pool_row=row + 1)


def _write_pool_bars(sheet: Worksheet, book: WorkbookWriter, row: int, first_pool_row: int) -> int:
    """Write the segments of each pool's capacity bar, its spare capacity and the chart."""
    pools = stated_pools(book.source.offer.design.storage)
    render = book.render
    titles = (Text("Pool"), Text("Nominal (TiB)"), Text("Reserve (TiB)"), Text("Redundancy (TiB)"), Text("Spare (TiB)"))
    book.write_header_row(sheet, row, [render(title) for title in titles], range(1, 5))
    for index, pool in enumerate(pools):
        data_row = row + 1 + index
        usable = book.exact_term(pool.usable_bytes)
        needed = book.exact_term(pool.needed_bytes)
        raw = book.exact_term(pool.raw_bytes)
        nominal = book.exact_term(pool.nominal_bytes)
        book.write_text(sheet, data_row, 0, render(POOL_LABELS[pool.medium]))
        book.write_calculated_size(sheet, data_row, 1, pool.nominal_bytes)
        differences = (
            (f"MAX({nominal}-{usable},0)/2^40", max(pool.nominal_bytes - pool.usable_bytes, 0)),
            (f"MAX({raw}-{nominal},0)/2^40", max(pool.raw_bytes - pool.nominal_bytes, 0)),
            (f"({usable}-{needed})/2^40", pool.usable_bytes - pool.needed_bytes),
        )
        for column, (formula, size) in enumerate(differences, start=2):
            book.write_size(sheet, data_row, column, formula, Fraction(size, TIB))
    sheet_name = book.quoted_sheet_name(sheet)
    segments = (
        (first_pool_row, 1, PALETTE["accent"]),  # Usable, from the table above.
        (row + 1, 2, PALETTE["reserve"]),
        (row + 1, 3, _COPIES_COLOUR),
    )
    series = []
    for first_row, column, colour in segments:
        title_row = first_row - 1
        last_row = first_row + len(pools) - 1
        series.append(
            {
                "name": f"={sheet_name}!{absolute_range(title_row, title_row, column)}",
                "categories": f"={sheet_name}!{absolute_range(first_row, last_row, 0)}",
                "values": f"={sheet_name}!{absolute_range(first_row, last_row, column)}",
                "fill": {"color": colour},
            }
        )
    return _add_capacity_chart(sheet, book, row + len(pools) + 1, series, y_axis={})


def _add_capacity_chart(
    sheet: Worksheet, book: WorkbookWriter, row: int, series: list[dict[str, Any]], y_axis: dict[str, Any]
) -> int:
    chart = book.file.add_chart({"type": "bar", "subtype": "stacked"})
    for segment in series:
        chart.add_series({**segment, "gap": 60})
    chart.set_title({"name": book.render(Text("Storage (TiB)")), "name_font": {"size": 10}})
    chart.set_y_axis(y_axis)
    chart.set_legend({"position": "bottom"})
    chart.set_size({"width": 690, "height": 150})
    alt_text = book.render(Text("Storage bar: usable, reserve, replicas"))
    sheet.insert_chart(row, 0, chart, {**_CHART_OFFSETS, "description": alt_text})
    return row + 9


def _write_capacity_bar(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write the segments of the capacity bar and its chart."""
    storage = book.source.offer.design.storage
    render = book.render
    raw = storage.raw_bytes or storage.usable_bytes
    nominal = storage.nominal_bytes or storage.usable_bytes
    parts = (
        (Text("usable"), "Usable_bytes/2^40", storage.usable_bytes, PALETTE["accent"]),
        (
            Text("reserve for failures and balancing"),
            "MAX(Nominal_bytes-Usable_bytes,0)/2^40",
            max(nominal - storage.usable_bytes, 0),
            PALETTE["reserve"],
        ),
        (Text("replicas and parity"), "MAX(Raw_bytes-Nominal_bytes,0)/2^40", max(raw - nominal, 0), _COPIES_COLOUR),
    )
    name = book.quoted_sheet_name(sheet)
    series = []
    for data_row, (text, formula, size, colour) in enumerate(parts, start=row):
        book.write_text(sheet, data_row, 0, render(text))
        book.write_size(sheet, data_row, 2, formula, Fraction(size, TIB))
        series.append(
            {
                "name": f"={name}!{absolute_cell(data_row, 0)}",
                "values": f"={name}!{absolute_cell(data_row, 2)}",
                "fill": {"color": colour},
            }
        )
    spare_row = row + len(parts)
    if not book.source.has_workload:
        return _add_capacity_chart(sheet, book, spare_row, series, y_axis={"visible": False})
    book.write_text(sheet, spare_row, 0, render(Text("Spare at the end of the planning period")))
    spare_bytes = storage.usable_bytes - storage.needed_bytes
    book.write_size(sheet, spare_row, 2, "(Usable_bytes-Needed_bytes)/2^40", Fraction(spare_bytes, TIB))
    share = Fraction(spare_bytes, storage.usable_bytes) if storage.usable_bytes else Fraction(0)
    book.write_formula(
        sheet, spare_row, 3, "=IF(Usable_bytes=0,0,1-Needed_bytes/Usable_bytes)", share, num_format=_PERCENT_FORMAT
    )
    return _add_capacity_chart(sheet, book, spare_row + 1, series, y_axis={"visible": False})


def _write_compute(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write required and available cores and memory, before and after the planned failure."""
    compute = book.source.offer.design.compute
    render = book.render
    titles = (Text("Compute"), Text("Required"), Text("Available"), Text("Used"), Text("Spare"))
    for column, title in enumerate(titles):
        book.write_text(sheet, row, column, render(title), book.header_format(right=column > 0))
    if book.source.plans_failure:
        cores_label = Text("Cores after the planned failure")
        memory_label = Text("Memory after the planned failure (GiB)")
    else:
        cores_label = Text("Cores, no failover reserve")
        memory_label = Text("Memory, no failover reserve (GiB)")
    rows = (
        (Text("Cores"), compute.cores_needed, compute.cores_available, INTEGER_FORMAT, 1),
        (cores_label, compute.cores_needed_after_failure, compute.cores_after_failure, INTEGER_FORMAT, 1),
        (Text("Memory (GiB)"), compute.memory_needed_bytes, compute.memory_available_bytes, SIZE_FORMAT, GIB),
        (
            memory_label,
            compute.memory_needed_after_failure_bytes,
            compute.memory_after_failure_bytes,
            SIZE_FORMAT,
            GIB,
        ),
    )
    for data_row, (text, needed, available, number_format, unit) in enumerate(rows, start=row + 1):
        book.write_text(sheet, data_row, 0, render(text))
        book.write_calculated(sheet, data_row, 1, needed, number_format, unit)
        book.write_calculated(sheet, data_row, 2, available, number_format, unit)
        needed_cell = cell_ref(data_row, 1)
        available_cell = cell_ref(data_row, 2)
        used = Fraction(needed, available) if available else Fraction(0)
        used_formula = f"=IF({available_cell}=0,0,{needed_cell}/{available_cell})"
        book.write_formula(sheet, data_row, 3, used_formula, used, num_format=_PERCENT_FORMAT)
        spare = Fraction(available - needed, unit)
        book.write_formula(sheet, data_row, 4, f"={available_cell}-{needed_cell}", spare, num_format=number_format)
    book.define_name(sheet, "Cores_used_after_failure", row + 2, 3)
    book.define_name(sheet, "Memory_used_after_failure", row + 4, 3)
    return row + len(rows) + 1


def _write_gpus(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write each cluster's graphics cards with the VMs that need and have them."""
    design = book.source.offer.design
    for number, title, gpu in design.gpu_clusters:
        book.write_header_row(sheet, row + 1, [book.render(heading) for heading in GPU_HEADINGS], range(1, 5))
        for data_row, use in enumerate(gpu.uses, start=row + 2):
            book.write_text(sheet, data_row, 0, book.render(use.label))
            for column, figure in enumerate(gpu_figures(use), start=1):
                value = with_site_prefix(figure, number) if design.per_site else figure
                book.write_calculated(sheet, data_row, column, value, INTEGER_FORMAT)
        row += len(gpu.uses) + 3
        book.write_text(sheet, row - 1, 0, book.render(title))
    return row


def _write_growth(sheet: Worksheet, book: WorkbookWriter, row: int) -> int:
    """Write the utilisation per year; table and chart follow an editable growth rate."""
    rate, horizon = growth_parameters(book.source.offer.assessment)
    data_rate, _ = growth_parameters(book.source.offer.assessment, "storage")
    lines = growth_series(book.source)
    if not (rate or data_rate) or not lines:
        return row
    render = book.render
    data_cell = "Growth_per_year"
    if data_rate != rate:
        data_cell = "Data_growth_per_year"
        book.write_text(sheet, row, 0, render(Text("Data growth per year")))
        book.write_number(sheet, row, 1, data_rate, _PERCENT_FORMAT, **INPUT_STYLE)
        book.define_name(sheet, data_cell, row, 1)
        book.cell_index.register_input(data_rate, data_cell)
        row += 1
    book.write_text(sheet, row, 0, render(Text("Growth per year")))
    book.write_number(sheet, row, 1, rate, _PERCENT_FORMAT, **INPUT_STYLE)
    book.define_name(sheet, "Growth_per_year", row, 1)
    book.write_text(sheet, row + 1, 0, render(Text("Last year of the planning period")))
    book.write_number(sheet, row + 1, 1, horizon, INTEGER_FORMAT, **INPUT_STYLE)
    book.define_name(sheet, "Horizon_years", row + 1, 1)
    book.cell_index.register_input(rate, "Growth_per_year")
    book.cell_index.register_input(horizon, "Horizon_years")
    header_row = row + 5
    book.write_text(sheet, header_row, 0, render(Text("Year")), book.header_format())
    for column, line in enumerate(lines, start=1):
        book.write_text(sheet, header_row, column, line.name, book.header_format(right=True))
    years = len(lines[0].shares)
    final_shares = _write_utilisation_inputs(sheet, book, row + 2)
    for year in range(years):
        year_row = header_row + 1 + year
        book.write_number(sheet, year_row, 0, year, INTEGER_FORMAT, align="left", indent=1)
        for column, line in enumerate(lines, start=1):
            rate_cell = data_cell if line.resource == "storage" else "Growth_per_year"
            # The known share is that at the end of the planning period, so earlier years get a negative exponent.
            formula = f"={final_shares[column - 1]}*(1+{rate_cell})^({cell_ref(year_row, 0)}-Horizon_years)"
            book.write_formula(sheet, year_row, column, formula, line.shares[year], num_format=_PERCENT_FORMAT)
    _add_growth_chart(sheet, book, header_row, years, len(lines))
    return header_row + years + 17


def _write_utilisation_inputs(sheet: Worksheet, book: WorkbookWriter, row: int) -> list[str]:
    """Write demand and capacity, and return the utilisation formulas in series order."""
    usage = resource_loads(book.source.offer.design)
    units = {"cores": (INTEGER_FORMAT, 1), "memory": (SIZE_FORMAT, GIB)}
    book.write_text(sheet, row, 0, book.render(Text("Required at the end of the planning period")))
    book.write_text(sheet, row + 1, 0, book.render(Text("Available")))
    formulas: list[str] = []
    for resource, load in usage.items():
        if not load.there:
            continue
        column = len(formulas) + 1
        if resource == "storage":
            book.write_calculated_size(sheet, row, column, load.needed)
            book.write_calculated_size(sheet, row + 1, column, load.there)
            formulas.append(f"{book.exact_term(load.needed)}/{book.exact_term(load.there)}")
            continue
        number_format, unit = units[resource]
        book.write_calculated(sheet, row, column, load.needed, number_format, unit)
        book.write_calculated(sheet, row + 1, column, load.there, number_format, unit)
        formulas.append(f"{absolute_cell(row, column)}/{absolute_cell(row + 1, column)}")
    return formulas


def _add_growth_chart(sheet: Worksheet, book: WorkbookWriter, header_row: int, years: int, count: int) -> None:
    chart = book.file.add_chart({"type": "line"})
    name = book.quoted_sheet_name(sheet)
    first_row = header_row + 1
    last_row = header_row + years
    colours = (PALETTE["accent"], PALETTE["blue"], PALETTE["amber"])
    for column, colour in enumerate(colours[:count], start=1):
        chart.add_series(
            {
                "name": f"={name}!{absolute_cell(header_row, column)}",
                "values": f"={name}!{absolute_range(first_row, last_row, column)}",
                "categories": f"={name}!{absolute_range(first_row, last_row, 0)}",
                "line": {"color": colour, "width": 2},
            }
        )
    chart_title = book.render(growth_title(book.source.plans_failure))
    chart.set_title({"name": chart_title, "name_font": {"size": 9}})
    chart.set_y_axis({"num_format": "0 %", "major_gridlines": {"visible": True, "line": {"color": PALETTE["line"]}}})
    chart.set_legend({"position": "bottom"})
    chart.set_size({"width": 690, "height": 260})
    sheet.insert_chart(last_row + 1, 0, chart, {**_CHART_OFFSETS, "description": chart_title})
