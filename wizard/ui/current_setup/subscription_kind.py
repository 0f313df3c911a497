"""What a row of existing subscriptions asks for."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Final

from wizard.choices.current_setup.subscriptions import (
    SUBSCRIPTIONS_PATH,
    subscription_rows,
    with_row_renewed,
    with_subscription_row,
    without_subscription_row,
)
from wizard.model.inputs.held_subscriptions import PRODUCT_NAMES, HeldSubscriptions, describe_implausible_due_date
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.ui.current_setup.equipment_kinds import EquipmentKind, RowTick
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.text.parsers import DateCodec, NumberCodec, TextCodec

_SOCKETS_PER_KEY: Final = (1, 2, 4, 8)


@dataclass(frozen=True)
class DueDateCodec(DateCodec):
    today: Callable[[], date]

    def parse(self, text: str, language: Language) -> date | None:
        due = super().parse(text, language)
        if due is not None and (doubt := describe_implausible_due_date(due, self.today())) is not None:
            raise InputFault(doubt)
        return due


def _product_options(project: Project) -> list[CellOption]:
    options: list[CellOption] = [(None, PRODUCT_NAMES["pve"]), ("pve", PRODUCT_NAMES["pve"])]
    return options + [(key, name.removeprefix("Proxmox ")) for key, name in PRODUCT_NAMES.items() if key != "pve"]


def _level_options(project: Project) -> list[CellOption]:
    return [(level, level.capitalize()) for level in SUBSCRIPTION_LEVELS]


def _socket_options(project: Project) -> list[CellOption]:
    counts = sorted({*_SOCKETS_PER_KEY, *(row.sockets for row in subscription_rows(project))})
    return [(None, "1"), *((count, str(count)) for count in counts)]


def _has_sockets(project: Project, row: HeldSubscriptions | None) -> bool:
    return row is None or row.product == "pve"


def _describe_assumed_date(row: HeldSubscriptions) -> Text | None:
    return Text("This due date is assumed. Enter the real one if you know it.") if row.assumed else None


def subscription_kind(today: Callable[[], date]) -> EquipmentKind:
    """Return the description of the rows of subscriptions."""
    integer = NumberCodec(whole=True)
    return EquipmentKind(
        path=SUBSCRIPTIONS_PATH,
        title=Text("Existing subscriptions"),
        hint=Text("Enter the due dates, or drop the pvereport of each node here."),
        columns=(
            EditableColumn("product", Text("Product"), TextCodec(), 150, options=_product_options),
            EditableColumn("count", Text("Count"), integer, 55, numeric=True),
            EditableColumn("level", Text("Level"), TextCodec(), 125, options=_level_options),
            EditableColumn("sockets", Text("Sockets each"), integer, 70, options=_socket_options),
            EditableColumn("due", Text("Due on"), DueDateCodec(today), 110),
        ),
        required=("count", "level"),
        details=(),
        placeholders={},
        tooltips={"due": Text("The first day that is not paid for. Without it, nothing is renewed.")},
        rows=subscription_rows,
        store=lambda project, values, row: with_subscription_row(project, values, row, today()),
        remove=lambda project, row: without_subscription_row(project, row, today()),
        tick=RowTick(
            "renew",
            Text("Renew"),
            is_asked=lambda project, row: row.due is not None,
            store=lambda project, is_ticked, row: with_row_renewed(project, is_ticked, row, today()),
        ),
        is_priced=True,
        asked_if={"sockets": _has_sockets},
        doubts={"due": _describe_assumed_date},
    )
