"""Writes a chart with the workbook in which a seller can edit its data."""

from __future__ import annotations

import io
from datetime import datetime
from typing import Any

from pptx.chart.data import CategoryChartData
from pptx.enum.chart import XL_CHART_TYPE, XL_LABEL_POSITION, XL_LEGEND_POSITION, XL_TICK_LABEL_POSITION, XL_TICK_MARK
from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls
from pptx.util import Pt
from xlsxwriter.workbook import Workbook  # type: ignore[import-untyped]

from wizard.documents.slides.boxes import BODY_SIZE, CELL_INSET, Box, category_width, text_width
from wizard.documents.slides.deck import Chart, Series
from wizard.documents.slides.ink import Run, plain_text, set_fill, write_runs

_WORKBOOK_DATE = datetime(2000, 1, 1)  # noqa: DTZ001 - a fixed date gives the same bytes each time
_GAP_PERCENT = 55
_ROOM_ABOVE_COLUMNS = 1.15


class _TextChartData(CategoryChartData):
    """Data whose names stay text. The library's own workbook would turn ``=1+1`` into a formula."""

    @property
    def xlsx_blob(self) -> bytes:
        content = io.BytesIO()
        book = Workbook(content, {"in_memory": True})
        book.set_properties({"created": _WORKBOOK_DATE})
        sheet = book.add_worksheet()
        sheet.set_column(0, 0, 36)
        for row, category in enumerate(self.categories, start=1):
            sheet.write_string(row, 0, category.label)
        for column, series in enumerate(self, start=1):
            sheet.write_string(0, column, series.name)
            sheet.write_column(1, column, series.values)
        book.close()
        return content.getvalue()


def add_chart(shapes: Any, chart: Chart, box: Box) -> Any:
    """Add a chart without its title, and return its shape."""
    data: Any = _TextChartData()  # type: ignore[no-untyped-call]
    data.categories = [plain_text(category) for category in chart.categories]
    for series in chart.series:
        data.add_series(plain_text(series.name), series.values)
    kind = XL_CHART_TYPE.COLUMN_CLUSTERED if chart.is_comparison else XL_CHART_TYPE.BAR_CLUSTERED
    shape = shapes.add_chart(kind, Pt(box.left), Pt(box.top), Pt(box.width), Pt(box.height), data)
    drawn = shape.chart
    drawn.font.size = Pt(BODY_SIZE)
    set_fill(drawn.font.fill, "text")
    drawn.has_title = False
    drawn.has_legend = chart.is_comparison
    if chart.is_comparison:
        drawn.legend.position = XL_LEGEND_POSITION.RIGHT
        drawn.legend.include_in_layout = False
    plot = drawn.plots[0]
    plot.gap_width = _GAP_PERCENT
    plot.vary_by_categories = False
    for bars, series in zip(plot.series, chart.series, strict=True):
        _style_bars(bars, series)
    _style_axes(drawn, chart, box)
    # The library's template has negative identifiers, which the schema forbids.
    for identifier in drawn._chartSpace.xpath("//c:axId | //c:crossAx"):
        identifier.set("val", identifier.get("val").lstrip("-"))
    return shape


def _style_bars(bars: Any, series: Series) -> None:
    bars.invert_if_negative = False
    is_pale = series.pale_bars == len(series.values)
    set_fill(bars.format.fill, "pale" if is_pale else "accent")
    for index, label in enumerate(series.labels):
        point = bars.points[index]
        if index < series.pale_bars and not is_pale:
            set_fill(point.format.fill, "pale")
        if label:
            write_runs(point.data_label.text_frame, [Run(label, BODY_SIZE)])
            point.data_label.text_frame.word_wrap = False
            point.data_label.position = XL_LABEL_POSITION.OUTSIDE_END
    bars.data_labels.show_value = False


def _style_axes(drawn: Any, chart: Chart, box: Box) -> None:
    names = drawn.category_axis
    names.major_tick_mark = XL_TICK_MARK.NONE
    names.tick_label_position = XL_TICK_LABEL_POSITION.LOW
    set_fill(names.format.line.fill, "line")
    values = [value for series in chart.series for value in series.values]
    lowest = min(0.0, *values)
    highest = max(chart.full_scale, *values) or 1.0
    scale = drawn.value_axis
    scale.visible = False
    scale.has_major_gridlines = False
    if chart.is_comparison:
        scale.minimum_scale = lowest
        scale.maximum_scale = highest * _ROOM_ABOVE_COLUMNS
        return
    names.reverse_order = True
    start = category_width(chart, box.width)
    label_width = max(text_width(label, BODY_SIZE) for label in chart.series[0].labels) + 2 * CELL_INSET
    # The label of a negative amount stands to the left of its bar.
    sides = 2 if lowest else 1
    label_room = (highest - lowest) * label_width / max(box.width - start - sides * label_width, label_width / 4)
    scale.minimum_scale = lowest - label_room if lowest else 0
    scale.maximum_scale = highest + label_room
    _set_plot_start(drawn, start / box.width)


def _set_plot_start(drawn: Any, share: float) -> None:
    """Leave a share of the width to the names, of which the programs would otherwise cut long ones short."""
    area = drawn._chartSpace.chart.plotArea
    for automatic in area.xpath("c:layout"):
        area.remove(automatic)
    layout = (
        f'<c:layout {nsdecls("c")}><c:manualLayout><c:layoutTarget val="inner"/>'
        f'<c:xMode val="edge"/><c:yMode val="edge"/><c:x val="{share:.4f}"/><c:y val="0"/>'
        f'<c:w val="{1 - share:.4f}"/><c:h val="1"/></c:manualLayout></c:layout>'
    )
    area.insert(0, parse_xml(layout))
