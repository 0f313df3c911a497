"""The names in workbooks and templates for ``docs/exported-files.md``. They are read from an example's files."""

from __future__ import annotations

import io
import re
from collections.abc import Iterable
from datetime import date

import openpyxl

from wizard.api import Offer, bundled_sizer, change_project, make_offer
from wizard.documents.offer.branding import PLACEHOLDERS
from wizard.documents.offer.document import offer_source
from wizard.documents.workbook.partner_template import TABLE_COLUMNS, named_values
from wizard.flow.quoting import Paper, file_content
from wizard.model.values.text import ENGLISH
from wizard.project.examples import PROJECT_TEMPLATES, project_from_template

_DAY = date(2026, 11, 22)
_ANSWERS = {
    "budget.net": 500_000,
    "workload.data_growth_percent_per_year": 15,
    "offer.show_budget": True,
    "offer.costs.renewal_net": 80_000,
    "offer.costs.confirmed": True,
}
"""With these, the workbook has every optional name."""


def name_sections() -> dict[str, str]:
    """Return the text of each section by its name."""
    template = next(template for template in PROJECT_TEMPLATES if template.id == "vmware-replacement")
    project = change_project(project_from_template(template, ENGLISH), _ANSWERS)
    offer = make_offer(project, bundled_sizer().size(project, _DAY), on=_DAY)
    return {
        "cells": _cell_names(offer),
        "template-names": _code_list(named_values(offer_source(offer, ENGLISH))),
        "template-columns": _code_list(heading.render(ENGLISH) for heading, _ in TABLE_COLUMNS),
        "placeholders": _code_list(PLACEHOLDERS),
    }


def _cell_names(offer: Offer) -> str:
    content = file_content(offer, "xlsx", ENGLISH, paper=Paper("complete"))
    book = openpyxl.load_workbook(io.BytesIO(content))
    names_by_sheet: dict[str, set[str]] = {}
    for name, definition in book.defined_names.items():
        if name.startswith("Calc_"):
            continue  # one for each calculation, which the page explains
        sheet, _ = next(iter(definition.destinations))
        names_by_sheet.setdefault(sheet, set()).add(re.sub(r"_\d+$", "_N", name))
    rows = [f"| {sheet} | {_code_list(sorted(names))} |" for sheet, names in sorted(names_by_sheet.items())]
    return "\n".join(("| Sheet | Names |", "| --- | --- |", *rows))


def _code_list(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)
