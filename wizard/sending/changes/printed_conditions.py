"""The conditions of two revisions as rows, which are compared by their keys."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from wizard.documents.offer.summary.conditions import conditions_of
from wizard.model.labels.names import join_texts
from wizard.model.sales.conditions import CONDITIONS_TITLE, KEPT_KEY, SAVING_KEY, SUBJECT_LABELS, Condition
from wizard.model.sales.offer import Offer
from wizard.model.sales.revision_changes import ChangedRow
from wizard.model.values.text import Text
from wizard.sending.changes.printed_facts import NOT_STATED
from wizard.sending.changes.printed_rows import Cell, PrintedRow, PrintedRows, RowPair, paired_rows


def condition_pairs(old: Offer, new: Offer) -> list[RowPair]:
    """Return each condition of either revision with its counterpart."""
    if old.design.is_rebuilt:  # Today's rules would decide what it is said to have stated.
        return []
    before = _rows(conditions_of(old))
    after = _rows(conditions_of(new))
    if old.conditions is not None:
        return paired_rows(before, after)
    # That revision had other words, and rested on the same assumptions without stating them.
    return [RowPair(row, None) for key, row in before.items() if key == "licences" and key not in after]


def condition_summary(changed: Sequence[RowPair]) -> list[ChangedRow]:
    """Return the one row in which page 1 names the subjects that have changed. The details quote them."""
    if not changed:
        return []
    after = Text("Changed: {subjects}", subjects=join_texts(dict.fromkeys(pair.row.label for pair in changed)))
    return [ChangedRow("scope", CONDITIONS_TITLE, Text("As sent"), after, (after,))]


def _rows(conditions: Iterable[Condition]) -> PrintedRows:
    texts: dict[str, list[Text]] = {}
    labels: dict[str, Text] = {}
    for condition in conditions:
        if condition.key in (SAVING_KEY, KEPT_KEY):  # They only explain the trade-offs.
            continue
        # A consequence follows from its statement, so it would only lengthen the row.
        text = join_texts(filter(None, (condition.statement, condition.amount)), " ")
        if condition.place is not None:
            text = Text("{sites}: {text}", sites=condition.place, text=text)
        texts.setdefault(condition.key, []).append(text)
        labels[condition.key] = SUBJECT_LABELS[condition.subject]
    return {
        key: PrintedRow("scope", labels[key], {"value": Cell(join_texts(sentences, " "))}, if_missing=NOT_STATED)
        for key, sentences in texts.items()
    }
