"""The questionnaire for a customer: one page of questions, a sheet for the VMs, and the hidden lists of choices."""

from __future__ import annotations

import io
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Final

from PIL import Image

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.branding import load_brand_style
from wizard.documents.wording.formatting import truncate_line
from wizard.documents.workbook.styles import PAPER_CODES, Format, WorkbookStyles, Worksheet, clean_text, empty_workbook
from wizard.documents.workbook.writer import absolute_cell, absolute_range
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.customer_answers import QUESTIONNAIRE_FORMAT
from wizard.model.labels.form_layout import FormQuestion, FormSection
from wizard.model.values.text import Language, Text

_NUMBER, _LABEL, _LABEL_END, _FIELD, _MARGIN, _ID = range(1, 7)
"""The margin holds the button that a spreadsheet shows beside a selected field with choices."""
_WIDTHS: Final = (1.3, 3.6, 36, 36, 36, 2.4, 20)
_LIST_COLUMNS: Final = (
    (Text("Name"), 32),
    (Text("vCPUs"), 11),
    (Text("Memory (GB)"), 20),
    (Text("Disk (GB)"), 17),
    (Text("Operating system"), 34),
)
_LIST_HEADER_ROW: Final = 3
_LIST_ROWS: Final = 45
_ALL_FIELDS: Final = "A1:E100"
_FIELD_COLOUR: Final = "#FFFDF0"
_LOGO_PIXELS: Final = (110, 40)
_ROW_HEIGHT: Final = 18.75
_GAP_HEIGHT: Final = 2.25
_LONG_LABEL: Final = 88
"""A label with its hint needs a second line from this many characters."""
_CREATED: Final = datetime(2027, 1, 1)  # noqa: DTZ001 - a fixed date gives the same bytes each time
_SENTENCE_LENGTH: Final = 110


def questionnaire_workbook(
    customer: Sequence[FormQuestion],
    sections: Sequence[FormSection],
    language: Language,
    brand: Brand | None,
    currency: str,
) -> bytes:
    """Return the blank workbook. It has no prices, macros or cell formulas.

    Raises
    ------
    BrandError
        If the branding cannot be used.
    """
    target = io.BytesIO()
    styles = WorkbookStyles(empty_workbook(target), language, load_brand_style(brand).look.palette)
    writer = _FormWriter(styles, brand or Brand(), currency)
    writer.write_head()
    for question in customer:
        writer.write_question(question)
    for number, section in enumerate(sections, start=1):
        writer.write_section(number, section)
    writer.finish()
    return target.getvalue()


class _FormWriter:
    def __init__(self, styles: WorkbookStyles, brand: Brand, currency: str) -> None:
        self._styles = styles
        self._brand = brand
        self._sheet = self._add_sheet(Text("Questions"))
        self._list = self._add_sheet(Text("VM list"))
        self._choices = styles.file.add_worksheet(self._render(Text("Choices")))
        for column, text in enumerate((QUESTIONNAIRE_FORMAT, styles.language.code, currency)):
            self._choices.write_string(0, column, text)
        self._choice_row = 1
        self._row = 0

    def _render(self, text: Text) -> str:
        return text.render(self._styles.language)

    def _format(self, **properties: Any) -> Format:
        return self._styles.cell_format(**{"font_size": 10, **properties})

    def _add_sheet(self, title: Text) -> Worksheet:
        sheet = self._styles.file.add_worksheet(self._render(title))
        sheet.hide_gridlines(2)
        sheet.set_paper(PAPER_CODES[self._brand.paper_size or "a4"])
        sheet.set_margins(left=0.5, right=0.5, top=0.5, bottom=0.7)
        sheet.center_horizontally()
        address = (self._brand.name, *self._brand.address.splitlines())
        footer = truncate_line(clean_text(" · ".join(filter(None, address))), _SENTENCE_LENGTH).replace("&", "&&")
        sheet.set_footer(f"&L&8 {footer}")
        return sheet

    def _merge(self, row: int, first: int, last: int, text: str, style: Format) -> None:
        if first != last:
            self._sheet.merge_range(row, first, row, last, "", style)
        if text:
            self._sheet.write_string(row, first, clean_text(text), style)

    def _next_row(self, height: float) -> int:
        self._sheet.set_row(self._row, height)
        self._row += 1
        return self._row - 1

    def write_head(self) -> None:
        sheet = self._sheet
        brand = self._brand
        for column, width in enumerate(_WIDTHS):
            sheet.set_column(column, column, width, None, {"hidden": column == _ID})
        self._merge(self._next_row(6), _NUMBER, _FIELD, "", self._format(bg_color=PALETTE["accent"]))
        sheet.write_string(0, _ID, QUESTIONNAIRE_FORMAT)
        self._next_row(10)
        top = self._next_row(18)
        title_format = self._format(bold=True, font_size=17)
        sheet.merge_range(
            top, _NUMBER, top + 1, _LABEL_END, self._render(Text("Questions about your new servers")), title_format
        )
        name_format = self._format(bold=True, font_color=PALETTE["accent"], align="right", shrink=True)
        self._merge(top, _FIELD, _FIELD, truncate_line(brand.name, 80), name_format)
        contact = " · ".join(filter(None, (brand.contact.name, brand.contact.phone)))
        contact_format = self._format(font_size=9, font_color=PALETTE["quiet"], align="right", shrink=True)
        self._merge(self._next_row(14), _FIELD, _FIELD, truncate_line(contact, 80), contact_format)
        self._insert_logo(top)
        self._next_row(4)
        self._write_introduction()

    def _write_introduction(self) -> None:
        brand = self._brand
        sending = Text("Then save this file and send it back to us. We will prepare an offer from your answers.")
        if brand.contact.email:
            sending = Text("Then save this file and send it to {email}. We will prepare an offer from your answers.")
        lines = (
            Text("Only question 1 needs an answer. Fill in the yellow fields, and leave empty what you do not know."),
            Text("Click a field to see its choices. If Excel shows a yellow bar, click “Enable Editing” first."),
            sending.filled(email=truncate_line(brand.contact.email, 80)),
        )
        style = self._format(font_color=PALETTE["quiet"], text_wrap=True)
        self._merge(self._next_row(54), _NUMBER, _FIELD, "\n".join(map(self._render, lines)), style)

    def _insert_logo(self, row: int) -> None:
        if self._brand.logo is None:
            return
        with Image.open(io.BytesIO(self._brand.logo.content), formats=("PNG", "JPEG")) as original:
            logo = original.convert("RGBA")
        width, height = _LOGO_PIXELS
        scale = min(width / logo.width, height / logo.height)
        content = io.BytesIO()
        logo.save(content, "PNG", dpi=(96, 96))
        column_pixels = round(7 * _WIDTHS[_LABEL_END])
        options = {
            "image_data": content,
            "x_scale": scale,
            "y_scale": scale,
            "description": truncate_line(self._brand.name, 80),
        }
        self._sheet.insert_image(
            row, _LABEL_END, "logo.png", {**options, "x_offset": column_pixels - round(scale * logo.width)}
        )

    def write_section(self, number: int, section: FormSection) -> None:
        self._merge(self._next_row(5), _NUMBER, _FIELD, "", self._format(bottom=1, bottom_color=PALETTE["line"]))
        self._next_row(6)
        number_format = self._format(bold=True, font_size=13, font_color=PALETTE["accent"], align="left")
        self._sheet.write_number(self._row, _NUMBER, number, number_format)
        if section.title is not None:
            self._write_label(section.title, section.hint, is_heading=True)
            self._next_row(_GAP_HEIGHT)
        for index, question in enumerate(section.questions):
            self.write_question(question, is_heading=section.title is None and index == 0)

    def _write_label(self, text: Text, hint: Text | None, *, is_heading: bool = False, last: int = _LABEL_END) -> int:
        label = self._render(text)
        remark = "" if hint is None else self._render(hint)
        is_long = last == _LABEL_END and len(label) + 0.8 * len(remark) > _LONG_LABEL - (14 if is_heading else 0)
        row = self._next_row(26 if is_long else _ROW_HEIGHT)
        font: dict[str, Any] = {"bold": True, "font_size": 12} if is_heading else {}
        style = self._format(text_wrap=is_long, **font)
        self._merge(row, _LABEL, last, label, style)
        if remark:
            hint_format = self._format(font_size=8, font_color=PALETTE["quiet"])
            gap = "\n" if is_long else "   "
            self._sheet.write_rich_string(row, _LABEL, self._format(**font), label, hint_format, gap + remark, style)
        return row

    def write_question(self, question: FormQuestion, *, is_heading: bool = False) -> None:
        field = {
            "bg_color": _FIELD_COLOUR,
            "border": 1,
            "border_color": PALETTE["wire"],
            "locked": False,
            "align": "left",
            "indent": 1,
        }
        if question.kind == "remarks":
            self._write_label(question.text, question.hint, last=_FIELD)
            row = self._next_row(44)
            self._merge(row, _LABEL, _FIELD, "", self._format(**field, num_format="@", text_wrap=True, valign="top"))
            self._sheet.write_string(row, _ID, question.id)
            return
        row = self._write_label(question.text, question.hint, is_heading=is_heading)
        if question.kind == "list":
            name = self._list.get_name()
            link_format = self._format(font_color=PALETTE["accent"], underline=1, indent=1, locked=False)
            self._sheet.write_url(
                row,
                _FIELD,
                f"internal:'{name}'!A5",
                link_format,
                self._render(Text("Go to the sheet “{name}”", name=name)),
            )
            return
        self._sheet.write_string(row, _ID, question.id)
        # A text field keeps what was typed. Excel would turn “2-3” into a date, and “=…” into a formula.
        self._sheet.write_blank(row, _FIELD, None, self._format(**field, shrink=True, num_format="@"))
        self._next_row(_GAP_HEIGHT)
        if question.options:
            self._write_choices(row, question)
        if question.explanations:
            self._write_tiles(row, question)

    def _write_choices(self, row: int, question: FormQuestion) -> None:
        first = self._choice_row
        for key, label in question.lettered_options(self._styles.language).items():
            for column, text in enumerate((question.id, key, label)):
                self._choices.write_string(self._choice_row, column, text)
            self._choice_row += 1
        validation = {
            "validate": "list",
            "source": f"='{self._choices.get_name()}'!{absolute_range(first, self._choice_row - 1, 2)}",
            "error_type": "warning",
            "error_message": self._render(
                Text("This is not one of the choices. If you keep it, we will ask you about it.")
            ),
        }
        self._sheet.data_validation(row, _FIELD, row, _FIELD, validation)

    def _write_tiles(self, answer_row: int, question: FormQuestion) -> None:
        """Explain the three options side by side. The chosen one turns dark."""
        tile = {
            "bg_color": PALETTE["accent-soft"],
            "align": "left",
            "indent": 1,
            "left": 2,
            "border_color": PALETTE["paper"],
            "text_wrap": True,
        }
        title_format = self._format(**tile, bold=True, font_size=9, font_color=PALETTE["accent"])
        text_format = self._format(**tile, font_size=8, font_color=PALETTE["quiet"], valign="top")
        chosen_format = self._styles.file.add_format(
            {"bg_color": self._styles.palette["accent"], "font_color": PALETTE["paper"]}
        )
        labels = question.lettered_options(self._styles.language)
        has_long_title = max(map(len, labels.values())) > _WIDTHS[_LABEL] + 2
        top = self._next_row(28 if has_long_title else _ROW_HEIGHT)
        self._next_row(34)
        for (key, label), column in zip(labels.items(), (_LABEL, _LABEL_END, _FIELD), strict=True):
            self._sheet.write_string(top, column, label, title_format)
            self._sheet.write_string(top + 1, column, self._render(question.explanations[key]), text_format)
            rule = {
                "type": "formula",
                "criteria": f'=LEFT({absolute_cell(answer_row, _FIELD)},2)="{label[:2]}"',
                "format": chosen_format,
            }
            self._sheet.conditional_format(top, column, top + 1, column, rule)
        self._next_row(5)

    def _write_list(self) -> None:
        sheet = self._list
        last = len(_LIST_COLUMNS) - 1
        sheet.set_row(0, 6)
        for column in range(last + 1):
            sheet.write_blank(0, column, None, self._format(bg_color=PALETTE["accent"]))
        sheet.set_row(1, 36)
        sheet.write_string(1, 0, self._render(Text("Your virtual servers")), self._format(bold=True, font_size=17))
        lines = (
            Text("Enter one row for each virtual server, and add up its disks. Leave empty what you do not know."),
            Text("You can also paste your own table over this one, with its headings."),
        )
        sheet.set_row(2, 34)
        sheet.merge_range(
            2,
            0,
            2,
            last,
            "\n".join(map(self._render, lines)),
            self._format(font_color=PALETTE["quiet"], text_wrap=True),
        )
        sheet.set_row(_LIST_HEADER_ROW, 20)
        for column, (title, width) in enumerate(_LIST_COLUMNS):
            is_number = 0 < column < last
            sheet.set_column(column, column, width)
            sheet.write_string(
                _LIST_HEADER_ROW, column, self._render(title), self._styles.header_format(right=is_number)
            )
            alignment = {"align": "right"} if is_number else {"align": "left", "indent": 1}
            style = self._format(
                bg_color=_FIELD_COLOUR, border=1, border_color=PALETTE["line"], num_format="@", **alignment
            )
            for row in range(_LIST_HEADER_ROW + 1, _LIST_HEADER_ROW + 1 + _LIST_ROWS):
                sheet.write_blank(row, column, None, style)
        sheet.freeze_panes(_LIST_HEADER_ROW + 1, 0)
        sheet.repeat_rows(_LIST_HEADER_ROW)
        sheet.fit_to_pages(1, 0)

    def finish(self) -> None:
        self._sheet.print_area(0, 0, self._row - 1, _FIELD)
        self._sheet.fit_to_pages(1, 1)
        self._sheet.protect()
        self._write_list()
        for sheet in (self._sheet, self._list):
            sheet.ignore_errors({"number_stored_as_text": _ALL_FIELDS})
        self._choices.hide()
        properties = {
            "title": self._render(Text("Questions about your new servers")),
            "author": truncate_line(self._brand.name, 80),
        }
        self._styles.file.set_properties({**properties, "created": _CREATED})
        self._styles.file.close()
