"""The runway of each resource in each failure case, as a table of dates."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QGridLayout, QPushButton

from wizard.choices.current_setup.verdict import describe_runway_end, failure_case_label
from wizard.choices.results.explaining import explain_runway
from wizard.documents.wording.formatting import Formatter
from wizard.model.results.assessment import Assessment
from wizard.model.results.existing import ExistingAssessment
from wizard.model.results.runway import RESOURCE_LABELS, ResourceRunway, first_limit, runway_label
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator
from wizard.ui.widgets.results.explanation import ExplanationPopup

_ALIGN_RIGHT = Qt.AlignmentFlag.AlignRight


class RunwayTable(Card):
    """One row per resource and one column per failure case. Each date opens its calculation."""

    def __init__(self) -> None:
        super().__init__(tr("Without changes, sufficient until"))
        self._grid = QGridLayout()
        self._grid.setVerticalSpacing(8)
        self.body.addLayout(self._grid)
        self.body.addStretch(1)
        self._popup: ExplanationPopup | None = None
        self._shown: Assessment | None = None
        self._date_buttons: dict[QPushButton, tuple[Assessment, ExistingAssessment, ResourceRunway, Formatter]] = {}

    def show_existing_assessment(
        self, assessment: Assessment, existing: ExistingAssessment, formatter: Formatter
    ) -> None:
        """Show the dates, highlighting the earliest if it falls within the planning period."""
        if assessment is self._shown:
            # A neighbouring card's background result must not close the open calculation.
            return
        self._shown = assessment
        self._close_popup()
        clear_layout(self._grid)
        self._date_buttons.clear()
        cases = sorted({runway.failures for runway in existing.lasting})
        for column, failures in enumerate(cases, 1):
            header = create_label(localise(failure_case_label(failures)), "quiet")
            header.setContentsMargins(0, 0, 5, 0)
            self._grid.addWidget(header, 0, column, _ALIGN_RIGHT)
        for row, (resource, name) in enumerate(RESOURCE_LABELS.items(), 1):
            runways = [runway for runway in existing.lasting if runway.resource == resource]
            if resource in ("gpu", "backup") and not runways:
                continue
            self._grid.addWidget(create_separator(), 2 * row - 1, 0, 1, len(cases) + 1)
            self._grid.addWidget(create_label(localise(name)), 2 * row, 0)
            for runway in runways:
                date_button = self._create_date_button(
                    runway, is_limiting=runway is first_limit(existing.lasting) and runway.needed > runway.available
                )
                self._date_buttons[date_button] = assessment, existing, runway, formatter
                self._grid.addWidget(date_button, 2 * row, cases.index(runway.failures) + 1, _ALIGN_RIGHT)
            if not runways:
                self._grid.addWidget(create_label(tr("unknown"), "quiet"), 2 * row, len(cases), _ALIGN_RIGHT)

    def _create_date_button(self, runway: ResourceRunway, *, is_limiting: bool) -> QPushButton:
        hint = tr("Opens the calculation")
        date_button = create_button(
            localise(describe_runway_end(runway)), "link", name=f"until-{runway.resource}-{runway.failures}", hint=hint
        )
        date_button.setAccessibleName(f"{_runway_title(runway)}: {date_button.text()}")
        date_button.setProperty("level", "blocker" if is_limiting or runway.short_today else "")
        date_button.clicked.connect(self._on_date_clicked)
        return date_button

    def _on_date_clicked(self) -> None:
        sender = self.sender()
        if isinstance(sender, QPushButton) and sender in self._date_buttons:
            assessment, existing, runway, formatter = self._date_buttons[sender]
            self._close_popup()
            self._popup = ExplanationPopup(self.window())
            self._popup.show_explanation(
                sender.accessibleName(), explain_runway(assessment, existing, runway), formatter
            )
            self._popup.open_beside(sender)

    def _close_popup(self) -> None:
        popup = self._popup
        self._popup = None
        if popup is not None:
            popup.dismiss()
            popup.deleteLater()

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Close the explanation popup too, because it is a child of the window."""
        self._close_popup()
        super().hideEvent(event)


def _runway_title(runway: ResourceRunway) -> str:
    return f"{localise(runway_label(runway))} · {localise(failure_case_label(runway.failures))}"
