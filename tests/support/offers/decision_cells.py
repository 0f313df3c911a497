"""The lines of the table that compares designs, as a user reads them."""

from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.budget.budget_rows import budget_rows


def read_column(rows, number):
    """Return a column's lines by row. A line that is marked as worse begins with an exclamation mark."""
    return {
        str(row.label): [f"!{line.text}" if line.is_worse else str(line.text) for line in row.cells[number]]
        for row in rows
    }


def budget_table(deal):
    """Return the columns of the Budget step by their titles."""
    *_, answer = answer_budget(deal.pricer)
    rows = budget_rows(answer, deal.assessment)
    return {str(card.change.title): read_column(rows, number) for number, card in enumerate(answer.cards)}
