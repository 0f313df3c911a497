"""The field that lets a custom item's quantity follow the design."""

from __future__ import annotations

from decimal import Decimal
from typing import Any, Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.offer_terms import OwnPosition, QuantityBasis, QuantityRule
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer, OfferLine
from wizard.model.sales.quantity_rules import CountedQuantity, count_quantity, describe_count
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_position, position_terms
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DecimalCodec, FieldCodec, NumberCodec
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.form import ChoiceField, FieldOption, FormField, LineField, ValueAccessor

_BASES: Final[tuple[FieldOption, ...]] = (
    (None, Text("fixed")),
    ("node", Text("nodes")),
    ("new-node", Text("new nodes")),
    ("socket", Text("sockets")),
    ("core", Text("cores")),
    ("vm", Text("VMs")),
    ("site", Text("sites")),
)
_NUMBER_WIDTH: Final = 46


class _CompactNumber(LineField):
    is_compact = True


class _CompactChoice(ChoiceField):
    is_compact = True


class QuantityRuleField(FormField):
    """Reads as “1 per 10 VMs”. While the list says “fixed”, it stands alone."""

    def __init__(self, session: Session, line: OfferLine, offer: Offer) -> None:
        super().__init__(session, f"offer.position.{line.key}.follows", Text("Quantity"))
        self._line = line
        self._hardware = offer.sized.configuration
        self.each = self._create_number("each", Text("Quantity for each pack"), DecimalCodec())
        self.pack = self._create_number("pack", Text("Size of a pack"), NumberCodec(whole=True))
        accessor = ValueAccessor(lambda project: self._rule_value(project, "basis"), self._with_basis)
        self.basis = _CompactChoice(session, f"{self.path}.basis", Text("Quantity follows"), _BASES, accessor=accessor)
        self._per = create_label(tr("per"))
        control = QWidget()
        row = QHBoxLayout(control)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(6)
        for widget in (self.each, self._per, self.pack):
            row.addWidget(widget)
        row.addWidget(self.basis, 1)
        control.setFocusProxy(self.basis)
        self.build_layout(control)

    def _create_number(self, name: str, title: Text, codec: FieldCodec) -> LineField:
        def with_number(project: Project, number: Any) -> Project:
            if number is None:
                raise InputFault(Text("enter a number"))
            return self._with_rule(project, **{name: number})

        accessor = ValueAccessor(lambda project: self._rule_value(project, name), with_number)
        field = _CompactNumber(self.session, f"{self.path}.{name}", title, codec, accessor=accessor)
        field.setFixedWidth(_NUMBER_WIDTH)
        field.edit.setAlignment(Qt.AlignmentFlag.AlignRight)
        return field

    def follow_offer(self, offer: Offer) -> None:
        """Count on the hardware of a newer offer."""
        self._hardware = offer.sized.configuration

    def _rule(self, project: Project) -> QuantityRule | None:
        rule: QuantityRule | None = getattr(position_terms(project, self._line), "follows", None)
        return rule

    def _rule_value(self, project: Project, name: str) -> Any:
        return getattr(self._rule(project), name, None)

    def _counted(self, project: Project) -> CountedQuantity | None:
        position = position_terms(project, self._line)
        assert isinstance(position, OwnPosition)
        return count_quantity(position, project, self._hardware)

    def _with_rule(self, project: Project, **changes: Any) -> Project:
        fields = dict(self._rule(project) or {})
        return change_position(project, self._line, follows=fields | changes)

    def _with_basis(self, project: Project, basis: QuantityBasis | None) -> Project:
        if basis is not None:
            return self._with_rule(project, basis=basis)
        rule = self._rule(project)
        if rule is None:
            return project
        # The quantity stays as it is shown.
        counted = self._counted(project)
        return change_position(project, self._line, quantity=Decimal(1) if counted is None else counted.quantity)

    def is_set(self) -> bool:
        return self._rule(self.session.project) is not None

    def refresh(self) -> None:
        """Show the rule, and the quantity that it gives."""
        project = self.session.project
        rule = self._rule(project)
        for field in (self.each, self.pack, self.basis):
            field.refresh()
        for widget in (self.each, self._per, self.pack):
            widget.setVisible(rule is not None)
        self._hint = ""
        counted = None if rule is None else self._counted(project)
        if rule is not None and counted is None:
            self._hint = tr("This renewal does not know that number. Enter the quantity in the table.")
        elif rule is not None and counted is not None:
            quantity, count = counted
            text = Text("{quantity:number} for {count}. Follows the design.")
            if not quantity:
                text = Text("{quantity:number} for {count}, so the documents leave it out.")
            elif rule.basis == "new-node" and any(row.key == self._line.key for row in project.existing.contracts):
                text = Text("{quantity:number} for {count} and the nodes of earlier sales.")
            self._hint = localise(text.filled(quantity=quantity, count=describe_count(rule.basis, count)))
        rejected = (self.session.rejected_inputs.get(field.path) for field in (self.each, self.pack))
        self.show_error(next((entry.message for entry in rejected if entry is not None), ""))
