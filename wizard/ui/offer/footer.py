"""The footer of the Offer step: discount, target price, margin and the total."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QLabel, QVBoxLayout, QWidget

from wizard.flow.offer.revision_labels import with_next_revision
from wizard.flow.offer.target_price import with_discount, with_target_price
from wizard.flow.offers import offered_total
from wizard.flow.prices.supplier_quote import with_offer_margin
from wizard.flow.results.outcome import offered_solution
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Costing, Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.ui.offer.tab import DisplayedOffer
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import INPUT_ERRORS, DecimalCodec, MoneyCodec, describe_input_error
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.fields.form import LineField, ValueAccessor

_MIN_WINDOW_WIDTH_FOR_MARGIN: Final = 1240
_GAP: Final = 12
_NARROW_GAP: Final = 4
_PERCENT_WIDTH: Final = 72
_AMOUNT_WIDTH: Final = 116


class _FooterField(LineField):
    is_compact = True


class _TargetField(_FooterField):
    """Applies a price only once it is complete. The project stores the discount that reaches it, not the price."""

    def __init__(self, session: Session) -> None:
        accessor = ValueAccessor(lambda project: self._reached, self._with_target)
        self._reached: Decimal | None = None
        self._offer: Offer | None = None
        super().__init__(session, "offer.target_price", Text("Target price"), MoneyCodec(), accessor=accessor)

    def show_offer(self, offer: Offer | None) -> None:
        self._offer = offer
        if not self.session.busy and (offer is None or offer.total_net != self._reached):
            self._reached = None
        if not self.edit.isModified():
            self.refresh()

    def _with_target(self, project: Project, target: Decimal | None) -> Project:
        if target is None:
            return with_discount(project, None)
        if self._offer is None or (design := offered_solution(self.session.assessment)) is None:
            raise InputFault(Text("An offer cannot be created yet."))
        services = self.session.services
        today = services.today()
        if is_unchanged_since_sent(project):
            # The discount starts the next revision, which has today's prices instead of the sent ones.
            draft = with_next_revision(project, "same-hardware")
            design = services.size(draft, today, design_only=True).chosen or design
        return with_target_price(project, target, lambda changed: offered_total(changed, today, design))

    def _on_edited(self, text: str) -> None:
        """Wait for the whole amount."""

    def _on_editing_finished(self) -> None:
        if not self.edit.isModified():
            return
        self.edit.setModified(False)
        try:
            target = self.entry.parse(self.edit.text(), i18n.current_language())
            if target != self._reached:
                self._commit_value(target)
        except INPUT_ERRORS as error:
            self._keep_draft(self.edit.text(), describe_input_error(error))
            return
        self._reached = target
        self.session.drop_draft(self.path)
        self.session.end_edit()
        self.refresh()


class OfferFooter(QWidget):
    """Stays in view on every tab."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._costing: Costing | None = None
        self._has_room = True
        discount = ValueAccessor(lambda project: project.offer.discount_percent, with_discount)
        self.discount = self._create_percent_field("offer.discount_percent", discount)
        self.target = _TargetField(session)
        self.target.setFixedWidth(_AMOUNT_WIDTH)
        margin = ValueAccessor(lambda project: project.offer.margin_percent, with_offer_margin)
        self.margin = self._create_percent_field("offer.margin_percent", margin)
        self.margin_label = create_label("", "figure")
        self.margin_label.setObjectName("offer-margin")
        self.total_label = create_label("", "price")
        self.total_label.setObjectName("offer-chief")
        self._row = QHBoxLayout(self)
        self._set_gap(_GAP)
        self._add(tr("Discount %"), self.discount)
        self._add(localise(self.target.name), self.target)
        self._margin_box, _ = self._add(tr("Margin %"), self.margin)
        self._row.addStretch(1)
        self._reached_box, _ = self._add(tr("Margin on known costs"), self.margin_label)
        self._row.addSpacing(8)
        _, self._total_caption = self._add("", self.total_label)

    def _create_percent_field(self, path: str, accessor: ValueAccessor) -> LineField:
        field = _FooterField(self._session, path, FIELDS[path].label, DecimalCodec(), accessor=accessor)
        field.setFixedWidth(_PERCENT_WIDTH)
        return field

    def _add(self, title: str, widget: QWidget) -> tuple[QWidget, QLabel]:
        box = QWidget()
        caption = create_label(title, "caption")
        column = QVBoxLayout(box)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(2)
        side = Qt.AlignmentFlag.AlignRight if isinstance(widget, QLabel) else Qt.AlignmentFlag.AlignLeft
        column.addWidget(caption, 0, side)
        column.addWidget(widget, 1, side)
        self._row.addWidget(box)
        return box, caption

    def show_offer(self, displayed: DisplayedOffer | None) -> None:
        """Show the terms, and the figures of the offer if there is one."""
        offer = None if displayed is None else displayed.offer
        self.discount.refresh()
        self.margin.refresh()
        terms = self._session.project.offer
        usual = terms.usual_margin_percent if terms.markup_percent is None else None
        self.margin.set_placeholder(DecimalCodec().to_text(usual, i18n.current_language()))
        self.target.show_offer(offer)
        self._margin_box.setVisible(self._session.shows_costs)
        self._costing = costing = None if offer is None else offer.costing
        self._show_margin()
        if displayed is None or offer is None:
            self.total_label.clear()
            self._total_caption.clear()
            return
        formatter = displayed.formatter
        self._total_caption.setText(tr("Over {n:year|years}, net", n=offer.years))
        self.total_label.setText(formatter.money(offer.total_net))
        if costing is not None and (percent := costing.margin_percent) is not None:
            amount = formatter.language.number(round(costing.margin_net))
            self.margin_label.setText(f"{amount} · {formatter.number(round(percent, 1))}\xa0%")
            is_low = percent < (costing.floor_percent or 0)
            set_style_property(self.margin_label, "level", "blocker" if is_low else "")

    def fit_to_window(self, width: int) -> None:
        """Leave the reached margin to the totals if the window is too narrow for it."""
        self._has_room = width >= _MIN_WINDOW_WIDTH_FOR_MARGIN
        self._set_gap(_GAP if self._has_room else _NARROW_GAP)
        self._show_margin()

    def _set_gap(self, pixels: int) -> None:
        self._row.setContentsMargins(pixels, 0, pixels, 0)
        self._row.setSpacing(pixels)

    def _show_margin(self) -> None:
        is_known = self._costing is not None and self._costing.margin_percent is not None
        self._reached_box.setVisible(is_known and self._has_room)
