"""The card with what the seller keeps, and with every open point about costs."""

from __future__ import annotations

from decimal import Decimal

from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.sales.offer import Costing, Offer
from wizard.model.sales.selling_price import margin_of_markup
from wizard.model.values.text import Text
from wizard.offer.checks.open_points import is_about_costs
from wizard.offer.checks.send_checks import group_remarks_by_reason
from wizard.offer.editing.usual_terms import USUAL_MARGIN_SETTING, read_usual_margin
from wizard.prices.quotes.supplier_quote import with_offer_margin, with_offer_markup
from wizard.ui.offer.items.side_cards import PercentField, SideCard, SidePanel
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import DecimalCodec
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import create_button, create_label, create_separator, show_text
from wizard.ui.widgets.fields.form import ValueAccessor
from wizard.ui.widgets.fields.project_fields import ProjectFields, create_field, create_line_field
from wizard.ui.widgets.tables.sums import TotalLine, TotalsList


def margin_placeholder(terms: OfferTerms) -> str:
    """Return the margin that applies while its field is empty: that of the markup, or else the usual one."""
    implied = terms.usual_margin_percent if terms.markup_percent is None else margin_of_markup(terms.markup_percent)
    return DecimalCodec().to_text(implied, i18n.current_language())


def margin_line(costing: Costing, *, emphasised: bool = False) -> TotalLine:
    """Return the margin or loss of a costing whose sales are above zero."""
    percent = round(100 * abs(costing.margin_net) / costing.net, 1)
    title = Text("Margin {percent:number} %") if costing.margin_net >= 0 else Text("Loss {percent:number} %")
    amount = i18n.current_language().money(costing.margin_net)
    return TotalLine("margin", localise(title.filled(percent=percent)), amount, emphasised=emphasised)


class MarginCard(SideCard):
    """Its owner places ``panel``, and hides both while costs are hidden."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Your margin"))
        self._session = session
        accessor = ValueAccessor(lambda project: project.offer.margin_percent, with_offer_margin)
        self.margin = PercentField(session, "offer.margin_percent", accessor)
        self._remember = create_button(tr("Remember"), "link", name="remember-margin")
        self._remember.setToolTip(tr("New projects start with this margin."))
        self._remember.clicked.connect(self._remember_margin)
        self._forget = create_button(tr("Forget the usual margin"), "link", name="forget-margin")
        self._forget.clicked.connect(self._forget_margin)
        self._sums = TotalsList("costing")
        self._rule = create_separator()
        self._kept = TotalsList("costing")
        self._notes = create_label("", "caption", wrap=True)
        self._losses = create_label("", "small", wrap=True)
        self._losses.setProperty("level", "warning")
        self.reason = create_field(session, "offer.margin_reason")
        self.costing_button = create_button(tr("Save the costing …"), "link", name="export-costing")
        self.panel = self._create_panel()
        self.header.addWidget(self.panel.button)
        self.add_row(tr("Margin"), self.margin, create_label("%", "quiet"), self._remember, QWidget())
        for widget in (self._losses, self.reason, self._sums, self._rule, self._kept, self._notes):
            self.add(widget)
        self.body.addStretch(1)
        self.add(create_separator())
        foot = QHBoxLayout()
        foot.addWidget(self.costing_button)
        foot.addStretch(1)
        foot.addWidget(create_label(tr("internal"), "caption"))
        self.body.addLayout(foot)

    def _create_panel(self) -> SidePanel:
        hint = tr(
            "Based on the purchase price, if it is known and no selling price is set. The customer does not see this."
        )
        accessor = ValueAccessor(lambda project: project.offer.markup_percent, with_offer_markup)
        markup = create_line_field(self._session, "offer.markup_percent", accessor)
        paths = ("offer.usual_margin_percent", "offer.margin_floor_percent", "offer.margin_reason")
        self._fields = ProjectFields(self._session, markup, *paths, columns=1)
        widgets = (create_label(hint, "caption", wrap=True), self._fields, self._forget)
        return SidePanel(tr("More …"), tr("Your margin"), "more-margin", *widgets)

    def show_offer(self, internal: Offer | None) -> None:
        """Show the terms, and the figures of the offer if it has costs."""
        terms = self._session.project.offer
        for field in (self.margin, self.reason, self._fields):
            field.refresh()
        self.margin.set_placeholder(margin_placeholder(terms))
        self._show_links()
        remarks = [] if internal is None else list(filter(is_about_costs, internal.remarks))
        losses = [remark for remark in remarks if remark.subject == "margin" or remark.level == "blocker"]
        show_text(self._losses, "\n".join(map(localise, group_remarks_by_reason(losses))))
        self.reason.setVisible(terms.mode != "indication" and any(loss.subject == "margin" for loss in losses))
        notes = group_remarks_by_reason(remark for remark in remarks if remark not in losses)
        show_text(self._notes, "\n".join(filter(None, (self._show_costing(internal), *map(localise, notes)))))

    def _show_costing(self, offer: Offer | None) -> str:
        """Show the sums, and return what they leave out."""
        costing = None if offer is None else offer.costing
        for widget in (self._sums, self._rule, self._kept):
            widget.setVisible(costing is not None and costing.net > 0)
        if offer is None or costing is None or costing.net <= 0:
            return tr("Enter or load your purchase prices.")
        money = i18n.current_language().money
        sold = TotalLine("sold", tr("Sales after discount"), money(costing.net))
        self._sums.show_totals([sold, TotalLine("cost", tr("Cost"), money(-costing.cost_net))])
        self._kept.show_totals([margin_line(costing, emphasised=True)])
        if not costing.unknown:
            return ""
        return tr("Not counted: {amount:money} for items without a cost.", amount=offer.total_net - costing.net)

    def _typed_margin(self) -> Decimal | None:
        terms = self._session.project.offer
        return terms.usual_margin_percent if terms.margin_percent is None else terms.margin_percent

    def _show_links(self) -> None:
        saved = read_usual_margin(self._session.services.preferences.get(USUAL_MARGIN_SETTING))
        self._remember.setVisible(self._typed_margin() not in (None, saved))
        self._forget.setVisible(saved is not None)

    def _remember_margin(self) -> None:
        self._session.services.preferences.set(USUAL_MARGIN_SETTING, f"{self._typed_margin():f}")
        self.margin.setFocus()
        self._show_links()
        announce(tr("New projects start with this margin."))

    def _forget_margin(self) -> None:
        self._session.services.preferences.set(USUAL_MARGIN_SETTING, "")
        self._show_links()
        announce(tr("New projects start without a margin."))
