"""The row for the seller's own words: the introduction, and the reason for a revision."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.offer.summary.proposal import standard_introduction
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.seller_text import SellerText
from wizard.model.labels.field_table import FIELDS
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.seller_texts import (
    current_reason,
    describe_outdated_introduction,
    has_introduction,
    introduction_for,
    reason_for,
)
from wizard.ui.offer.documents.questions import RowQuestion
from wizard.ui.offer.documents.row import RowFields, RowState, SubjectRow
from wizard.ui.offer.seller_text import SellerTextEditor
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import TextCodec
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.form import LineField, ValueAccessor

_INTRODUCTION = "offer.introduction"
_REASON = "offer.revision_reason"


class TextsRow(SubjectRow):
    """It asks when the offer has changed since the introduction was written."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, tr("Texts"), "texts", "texts")
        self._offer: Offer | None = None
        self.introduction = SellerTextEditor(session, _INTRODUCTION, FIELDS[_INTRODUCTION].label, self._written_now)
        self.reason = LineField(
            session,
            _REASON,
            FIELDS[_REASON].label,
            TextCodec(),
            placeholder=tr("For example: As you requested, we have added the warehouse system."),
            accessor=ValueAccessor(self._reason_of, self._with_reason),
        )
        self._fields = RowFields(session, self.introduction, self.reason)
        self._no_texts = create_label(tr("This document has only standard texts."), wrap=True)
        self.form.add(self._fields, self._no_texts)

    def _written_now(self, text: str) -> SellerText:
        assert self._offer is not None
        return introduction_for(self._offer, text)

    def _reason_of(self, project: Project) -> str:
        reason = None if self._offer is None else current_reason(self._offer, project.offer.revision_reason)
        return "" if reason is None else reason.text

    def _with_reason(self, project: Project, text: str | None) -> Project:
        reason = reason_for(self._offer, text) if self._offer is not None and text and text.strip() else None
        return with_answer(project, _REASON, reason)

    def refresh_form(self, state: RowState) -> None:
        offer = self._offer = state.internal
        has_texts = offer is not None and has_introduction(offer)
        self._fields.setVisible(has_texts)
        self._no_texts.setVisible(not has_texts)
        if offer is None or not has_texts:
            return
        language = self.session.services.language(offer.project.customer.language)
        standard = Formatter(language, offer.currency).render(standard_introduction(offer))
        self.introduction.show_text(standard, localise(describe_outdated_introduction(offer)))
        self.reason.setVisible(offer.draft and bool(offer.project.revisions))
        self.reason.refresh()
        self._fields.close_gaps()

    def find_questions(self, state: RowState) -> Iterator[RowQuestion]:
        if self.points:  # The editor gives the reason beside its buttons.
            yield RowQuestion(Text("Does your introduction still fit the offer?"), is_asked_by_field=True)

    def describe(self, state: RowState) -> str:
        offer = state.internal
        own = "" if offer is None else offer.introduction or offer.revision_reason
        return own or tr("Standard texts")

    def is_settled(self, state: RowState) -> bool:
        return state.offer is not None and bool(state.offer.introduction)
