"""The two texts that say what a service includes, in the details of its item."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.inputs.offer_terms import SCOPE_PARTS, Particulars, ScopePart, StandardServiceText
from wizard.model.inputs.project import Project
from wizard.model.inputs.seller_text import SellerText
from wizard.model.sales.work_scope import SCOPE_PART_LABELS
from wizard.offer.items.position_edits import change_position, position_terms
from wizard.offer.scope.service_scope import SoldService
from wizard.persistence import languages
from wizard.ui.offer.documents.remember import RememberDetails
from wizard.ui.offer.seller_text import SellerTextEditor
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.form import ValueAccessor

_EDITOR_HEIGHT = 116
"""Five lines, because the panel is narrow [px]."""


class ServiceTexts(QWidget):
    """Edits “What we do” and “What you do” of one item, and saves them as the partner's standard texts."""

    def __init__(self, session: Session, service: SoldService) -> None:
        super().__init__()
        self._session = session
        self._service = service
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(create_label(tr("The offer prints these texts under “Scope of work”."), "caption", wrap=True))
        self.editors: dict[ScopePart, SellerTextEditor] = {}
        for part in SCOPE_PARTS:
            accessor = ValueAccessor(partial(self._own_text, part), partial(self._with_own_text, part))
            path = f"offer.position.{service.line.key}.{part}"
            editor = SellerTextEditor(session, path, SCOPE_PART_LABELS[part], self._written_now, accessor)
            editor.edit.setFixedHeight(_EDITOR_HEIGHT)
            editor.stack_buttons()
            self.editors[part] = editor
            column.addWidget(editor)
        self.remember = RememberDetails(session, "remember-service-texts")
        column.addWidget(self.remember)

    def show_service(self, service: SoldService) -> None:
        """Show the texts of the same item in the current offer."""
        self._service = service
        language = languages.language(service.offer.project.customer.language)
        to_save = []
        for part, editor in self.editors.items():
            standard = service.standard_text(part)
            outdated = ""
            if reason := service.describe_outdated(part):
                outdated = tr(
                    "{reason} Until you edit or confirm it, the documents show the standard text.", reason=reason
                )
            editor.show_text("" if standard is None else standard.render(language), outdated)
            own = self._own_text(part, self._session.project)
            if own is not None and service.key is not None and not outdated:
                to_save.append(StandardServiceText(service=service.key, part=part, text=own.text))
        self.remember.offer_particulars(Particulars(service_texts=tuple(to_save)))

    def _written_now(self, text: str) -> SellerText:
        return self._service.written_now(text)

    def _own_text(self, part: ScopePart, project: Project) -> SellerText | None:
        return getattr(position_terms(project, self._service.line), part, None)

    def _with_own_text(self, part: ScopePart, project: Project, text: SellerText | None) -> Project:
        return change_position(project, self._service.line, **{part: text})
