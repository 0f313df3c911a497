"""Result of a self-assessment: the chosen design among its alternatives, its backups and the budget."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from PySide6.QtCore import QMargins, Qt
from PySide6.QtWidgets import QWidget

from wizard.choices.availability.failure_levels import LEVEL_TITLES
from wizard.choices.sites.site_loss import describe_layout_problems
from wizard.documents.offer.commercial.scope import has_forum_support_only
from wizard.documents.offer.phrases.plain_language import (
    describe_growth,
    describe_site_link,
    estimate_notice,
    plain_title,
)
from wizard.documents.wording.formatting import Formatter
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.offer_terms import LICENCE_HEADING
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_with_and
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.results.licence_notes import separate_licence_note
from wizard.model.sales.offer import Offer
from wizard.model.sales.self_assessment import DesignChoice, SelfAssessment
from wizard.model.values.text import Text
from wizard.self_assessment.choosing import CHOICE_OF_DESIGN, price_choice
from wizard.self_assessment.result import STAGES, SelectableResult, assess_in_stages, summarise_offer
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps, discard_widget
from wizard.ui.self_assessment.backup_places import BackupPlaces
from wizard.ui.self_assessment.budget_row import BudgetRow
from wizard.ui.self_assessment.choice_columns import ChoiceColumns
from wizard.ui.self_assessment.report_footer import ReportFooter
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import (
    Card,
    create_button,
    create_label,
    not_none,
    set_style_property,
    show_immediately,
    show_text,
)
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.results.placeholder import MissingResultCard, explain_missing_result
from wizard.ui.widgets.tab_order import set_visual_tab_order


class PlainResultPage(Page):
    """Shows the project's design at once, and the other choices when a worker has priced them."""

    shows_assessment = True

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Your result"), Text(""))
        self._offer: Offer | None = None
        self.shown: SelectableResult | None = None
        self.columns: ChoiceColumns | None = None
        self._column_contents: Sequence[DesignChoice | Text] = ()
        self._titles: dict[str, Text] = {}
        """The titles of the last priced columns, which keep their places until the next ones are known."""
        self.footer = ReportFooter(session)
        self.pricer = BackgroundPricer[SelectableResult | None](session, self._price, None, self)
        self.pricer.priced.connect(self._on_priced)
        self._build_head()
        self.column.setSpacing(10)
        self.column.setContentsMargins(self.column.contentsMargins() - QMargins(0, 4, 0, 16))
        self.limit_to_readable_width()
        self.dim_while_outdated(self)

    def _build_head(self) -> None:
        self.total = create_label("", "title")
        self.total.setObjectName("estimated-price")
        self.title_row.addWidget(self.total, 0, Qt.AlignmentFlag.AlignTop)
        self.change_button = create_button(tr("Change"), "link", name="change-answers")
        self.change_button.clicked.connect(lambda: self.step_requested.emit(StepId.WORKLOAD))
        self.term = create_label("", "caption")
        self.lead_row.setSpacing(12)
        self.lead_row.addWidget(self.change_button)
        self.lead_row.addStretch()
        self.lead_row.addWidget(self.term)

    @property
    def initial_focus(self) -> QWidget | None:
        """The chosen design."""
        if self.columns is None or self.shown is None:
            return None
        return self.columns.findChild(QWidget, f"choose-{self.shown.result.selected.key}")

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the placeholder, the notices, the designs, the backups and the small print."""
        self.placeholder = MissingResultCard(self.session)
        self.placeholder.step_chosen.connect(self.step_requested)
        self.old_prices = create_label("", wrap=True)
        self.old_prices.setProperty("level", "warning")
        self.servers = create_label("", wrap=True)
        self.problems = Notice()
        self.budget = BudgetRow()
        self.budget.chosen.connect(self._on_chosen)
        self._card = Card()
        self._card.body.setContentsMargins(10, 6, 6, 6)
        yield from (self.placeholder, self.old_prices, self.servers, self.problems, self.budget, self._card)
        self.backups = BackupPlaces()
        self.backups.chosen.connect(self._on_chosen)
        self.price_note = create_label("", "caption", wrap=True)
        yield from (self.backups, self.price_note)

    def refresh_in_steps(self) -> WorkSteps:
        """Show the latest result, or the reason why there is none."""
        yield from super().refresh_in_steps()
        session = self.session
        offer = self._offer_or_reason()
        self.footer.show_result(has_design=offer is not None)
        self.placeholder.setVisible(offer is None)
        for widget in (self.lead, self.change_button, self.total, self.term, self._card, self.backups, self.price_note):
            widget.setVisible(offer is not None)
        if offer is None:
            self.shown = None
            self.set_title(tr("Your result"))
            for notice in (self.old_prices, self.servers, self.problems, self.budget):
                notice.hide()
        elif offer is not self._offer:
            summary = summarise_offer(session.assessed_project or session.project, not_none(session.assessment), offer)
            self._show_offer(offer, summary)
            # Typing the company's name changes no price, so the other choices stay in view.
            if self._offer is None or _without_customer(offer.project) != _without_customer(self._offer.project):
                self._show_choices(self.pricer.prices or SelectableResult(summary, {}, STAGES))
        self._offer = offer

    def _offer_or_reason(self) -> Offer | None:
        """Return the offer, or put the reason why there is none on the placeholder."""
        session = self.session
        try:
            offer = session.make_offer()
        except session.services.faults as fault:
            self.placeholder.show_reason("\n".join(error_lines(fault, i18n.current_language())))
            return None
        if offer is None:
            reason = explain_missing_result(
                session, tr("Enter what you run today, and the recommendation will appear here.")
            )
            if session.assessment is not None:
                advice = tr("No design meets all of these requirements. Your partner can advise where to compromise.")
                reason = f"{advice}\n{localise(describe_layout_problems(session.project, session.assessment))}"
            self.placeholder.show_reason(reason)
        return offer

    def _price(self, pricer: ChangePricer) -> Iterator[SelectableResult]:
        offer = self._offer_or_reason()
        return iter(()) if offer is None else assess_in_stages(pricer, offer)

    def _show_offer(self, offer: Offer, summary: SelfAssessment) -> None:
        design = offer.design
        estimate = summary.selected.estimate
        self.set_title(localise(plain_title(design)))
        self.lead.setText(localise(summary.workload))
        self.lead.ensurePolished()
        # The link follows the text.
        self.lead.setMaximumWidth(self.lead.fontMetrics().horizontalAdvance(self.lead.text()) + 4)
        self.total.setText(localise(estimate.price_range))
        self.term.setText(localise(estimate.describe_term(offer.years)))
        set_style_property(self.term, "level", "good" if estimate.is_reassuring else "")
        show_text(self.old_prices, localise(estimate.describe(offer.years)) if estimate.has_old_prices else "")
        show_text(self.servers, localise(offer.server_decision))
        problems = dict.fromkeys(
            map(localise, (*(found.text for found in design.blockers), *design.missed_requirements))
        )
        self.problems.set_message(
            "blocker" if design.blockers else "warning", tr("Requirement not met"), "\n".join(problems)
        )
        self.problems.setVisible(bool(problems))
        self.price_note.setText(" ".join(map(localise, filter(None, (summary.budget_effect, *_small_print(offer))))))

    def _on_priced(self, priced: SelectableResult) -> None:
        is_repeated = self.shown is not None and len(priced.pending) > len(self.shown.pending)
        if not is_repeated:
            self._show_choices(priced)

    def _show_choices(self, shown: SelectableResult) -> None:
        self.shown = shown
        selected = shown.result.selected
        contents: Sequence[DesignChoice | Text] = shown.result.choices
        if "choices" not in shown.pending:
            self._titles = {choice.key: choice.title for choice in shown.result.choices}
        else:
            titles = self._titles if selected.key in self._titles else LEVEL_TITLES
            if selected.key in titles:
                contents = [selected if key == selected.key else title for key, title in titles.items()]
        contents = [*contents, *shown.result.fitting_options]
        if "budget" in shown.pending and not selected.estimate.fits:
            # The option's place is reserved, so that the other columns stay where they are when it arrives.
            contents = [*contents, Text("Looking for a cheaper option")]
        if contents != self._column_contents:
            self._replace_columns(contents, selected)
        not_none(self.columns).show_branch_price(shown)
        self.budget.show_result(shown)
        self.backups.show_places(shown)

    def _replace_columns(self, contents: Sequence[DesignChoice | Text], selected: DesignChoice) -> None:
        earlier = self.columns
        focused = self.window().focusWidget()
        self._column_contents = contents
        self.columns = ChoiceColumns(contents, selected, self._card)
        self.columns.chosen.connect(self._on_chosen)
        self.columns.failures_requested.connect(self.session.navigation.drill_requested)
        self._card.add(self.columns)
        show_immediately(self.columns)
        if earlier is not None:
            if earlier.isAncestorOf(focused):
                successor = self.columns.findChild(QWidget, focused.objectName()) or self.change_button
                successor.setFocus(Qt.FocusReason.OtherFocusReason)
            discard_widget(earlier)
        set_visual_tab_order(self)

    def _on_chosen(self, key: str) -> None:
        """Apply a choice, as soon as it is priced for the present answers."""
        priced = self.pricer.prices
        known = None
        if priced is not None and key == priced.result.selected.key:
            known = PricedChange(key, CHOICE_OF_DESIGN, None, self.session.project)
        elif priced is not None and key in priced.projects:
            known = PricedChange(key, CHOICE_OF_DESIGN, None, priced.projects[key])
        self.session.choose(partial(price_choice, key), known)


def _without_customer(project: Project) -> Project:
    return with_answers(project, {"customer.name": None, "customer.contact": None})


def _small_print(offer: Offer) -> Iterator[Text]:
    design = offer.design
    yield estimate_notice(offer)
    if has_forum_support_only(offer):
        yield Text("With Proxmox updates, but without its support.")
    elif any(line.counted and line.group == "subscriptions" for line in offer.lines):
        yield Text("With Proxmox support.")
    growth = describe_growth(offer.assessment)
    excluded = [Text("tax")]
    sold = [line for line in offer.lines if line.counted]
    if not any(line.includes("installation") for line in sold):
        excluded.append(Text("installation"))
    if not any(line.group == LICENCE_HEADING for line in sold):
        excluded.append(Text("Windows licences"))
    if describe_site_link(design) is not None:
        excluded.append(Text("the link between the sites"))
    yield Text("Without {things}.", things=join_with_and(excluded if growth else [*excluded, Text("growth")]))
    licences = separate_licence_note(design, Formatter(i18n.current_language(), offer.currency).money)
    yield from filter(None, (growth, licences))
