"""The amounts of a revision's first page: one row for each group of items, with only what differs in it."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.sales.revision_changes import ChangedRow
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.sending.changes.printed_items import NODES, SERVICES
from wizard.sending.changes.printed_rows import NOT_INCLUDED, REPRICED, PrintedRow, RowGroup, RowPair
from wizard.sending.changes.printed_sites import BRANCHES, ONLY_SITE

_MAX_NAMED_BRANCHES: Final = 3
"""More changed branches share one row."""
_MAX_NAMED_ROWS: Final = 4
"""A group with more changed rows is described by its size; the details name them."""


def summary_rows(pairs: Sequence[RowPair], changed: Sequence[RowPair]) -> Iterator[ChangedRow]:
    """Yield a row for each group with a changed item. ``pairs`` are all items, whether they have changed or not."""
    branches = {str(pair.row.section) for pair in changed if _group_of(pair) == BRANCHES}
    if len(branches) <= _MAX_NAMED_BRANCHES:
        pairs = [_with_branch_apart(pair) for pair in pairs]
        changed = [_with_branch_apart(pair) for pair in changed]
    by_group: dict[Hashable, list[RowPair]] = {}
    for pair in changed:
        by_group.setdefault(_group_of(pair).key, []).append(pair)
    for key, members in by_group.items():
        whole_group = [pair for pair in pairs if _group_of(pair).key == key]
        row = _group_row(_group_of(members[0]), members, whole_group)
        site = members[0].row.section
        if _group_of(members[0]).is_at_main_site and site != ONLY_SITE:
            row = replace(row, label=Text("{label}: {text}", label=site, text=row.label))
        yield replace(row, net=sum((pair.net for pair in members), ZERO), section=None)


def _with_branch_apart(pair: RowPair) -> RowPair:
    """Give the rows of a branch a group of their own, under its name."""
    site = pair.row.section
    if _group_of(pair) != BRANCHES or site is None:
        return pair
    group = RowGroup(("branch", str(site)), site)
    return RowPair(*(None if row is None else replace(row, group=group) for row in pair))


def _group_of(pair: RowPair) -> RowGroup:
    # An item that leaves the total takes its amount out of the group that it was in.
    row = pair.old if pair.old is not None and pair.old.net and not pair.row.net else pair.row
    assert row.group is not None
    return row.group


def _group_row(group: RowGroup, members: Sequence[RowPair], whole_group: Sequence[RowPair]) -> ChangedRow:
    old = [pair.old for pair in whole_group if pair.old is not None]
    new = [pair.new for pair in whole_group if pair.new is not None]
    described = [pair for pair in members if pair.differing_cells()]
    if group == NODES and len(whole_group) == 1:
        return _nodes_row(members[0])
    is_whole_site = members[0].row.brief is not None and not group.is_at_main_site
    if len(members) == 1 and ((old and new) or not is_whole_site):
        return _single_row(group, members[0])
    if not described:
        return ChangedRow("item", group.label, _contents(old), REPRICED, (REPRICED,))
    if group == SERVICES and all(row.days for row in (*old, *new)):
        return _services_row(old, new, described)
    if not (old and new) or len(described) > _MAX_NAMED_ROWS or group == BRANCHES:
        missing = members[0].row.if_missing
        before = _contents(old) if old else missing
        after = _contents(new) if new else missing
        if str(after) == str(before):
            after = Text("The same number, with other models or parts")
        return ChangedRow("item", group.label, before, after, (after,))
    return _listed_row(group, described, has_new_prices=len(described) < len(members))


def _nodes_row(pair: RowPair) -> ChangedRow:
    """Return the main cluster's nodes. Their figures are those of each node."""
    row = pair.in_brief()
    keeps_model = pair.old is not None and pair.new is not None and "value" not in pair.differing_cells()
    if keeps_model and pair.differing_cells() and pair.row.servers > 1:
        return replace(row, label=Text("{nodes}, each", nodes=pair.row.brief))
    return row


def _single_row(group: RowGroup, pair: RowPair) -> ChangedRow:
    row = pair.in_brief()
    is_further_site = pair.row.brief is not None and not group.is_at_main_site
    if is_further_site and pair.row.section is not None:
        return replace(row, label=Text("{label}: {text}", label=pair.row.section, text=row.label))
    return row


def _services_row(old: Sequence[PrintedRow], new: Sequence[PrintedRow], described: Sequence[RowPair]) -> ChangedRow:
    texts = [_count_days(new)]
    if old and new:
        if added := [pair.row.label for pair in described if pair.old is None]:
            texts.append(Text("now with {items}", items=join_with_and(added)))
        if removed := [pair.row.label for pair in described if pair.new is None]:
            texts.append(Text("without {items}", items=join_with_and(removed)))
    if len(texts) == 1 and str(texts[0]) == str(_count_days(old)):
        texts.append(Text("divided differently"))
    after = join_texts(texts)
    return ChangedRow("item", SERVICES.label, _count_days(old), after, (after,))


def _count_days(rows: Sequence[PrintedRow]) -> Text:
    return Text("{n:day|days}", n=sum(row.days for row in rows)) if rows else NOT_INCLUDED


def _listed_row(group: RowGroup, described: Sequence[RowPair], *, has_new_prices: bool) -> ChangedRow:
    """Name each changed row of a group, on the side on which it exists."""
    before = []
    after = []
    news: list[Text] = []
    # Only hardware stands at a site. The section of a service differs if it has become an option.
    names_sites = len({str(pair.row.section) for pair in described if pair.row.brief is not None}) > 1
    for pair in described:
        row = pair.in_brief()
        label = Text("{label}, {text}", label=row.section, text=row.label) if names_sites else row.label
        if pair.old is not None:
            before.append(Text("{label}: {text}", label=label, text=row.before))
        after.append(Text("{label}: {text}", label=label, text=row.after))
        news += row.news
    if has_new_prices:
        after.append(Text("the rest at new prices"))
    old = join_texts(before, "; ") if before else Text("Without these items")
    return ChangedRow("item", group.label, old, join_texts(after, "; "), tuple(news))


def _contents(rows: Sequence[PrintedRow]) -> Text:
    """Return what some rows sell, such as “1 node and 1 backup server”."""
    if all(row.days for row in rows):
        return _count_days(rows)
    if rows[0].group == BRANCHES:
        return Text("{n:server|servers}", n=sum(row.servers for row in rows))
    if len(rows) > 2 * _MAX_NAMED_ROWS:
        return Text("{n:item|items}", n=len(rows))
    named = [row for row in rows if next(iter(row.cells), "") != "cables"] or rows
    names: list[Text] = []
    for row in named:
        name = row.brief or _label_with_value(row)
        if row.servers or name not in names:  # Several kinds of servers can get “parts for your servers”.
            names.append(name)
    return Text("{text:title}", text=join_with_and(names))


def _label_with_value(row: PrintedRow) -> Text:
    return Text("{label} ({text})", label=row.label, text=next(iter(row.cells.values())).text)
