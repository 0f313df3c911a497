"""Format the comparison of options for a terminal."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from wizard.choices.results.comparison import compare_options, has_comparison
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.values.text import Language


def comparison_lines(project: Project, sizer: Sizer, on: date, language: Language) -> Iterator[str]:
    """Yield each design with its price and what differs from the offered one; four columns would be too wide."""
    if not has_comparison(project):
        return
    # Imported here, because the document modules are slow to load.
    from wizard.documents.offer.comparisons.option_comparison import COMPARISON_TITLE, column_titles, format_value
    from wizard.documents.wording.formatting import Formatter

    comparison = compare_options(project, sizer.size, on)
    formatter = Formatter(language, comparison.currency, whole_estimates=True)
    yield from ("", f"{formatter.render(COMPARISON_TITLE)}:")
    for index, title in enumerate(column_titles(comparison, formatter)):
        yield f"  {title}"
        for row in comparison.rows:
            cell = row.cells[index]
            if cell.differs or (row.is_price and cell.value is not None):
                yield f"    {formatter.render(row.label)}: {format_value(row, cell, formatter)}"
    yield from (f"  {formatter.render(problem)}" for problem in comparison.problems)
