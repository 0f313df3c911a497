"""Connects clickable figures to the popup that explains them."""

from __future__ import annotations

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from wizard.choices.results.explaining import explain_figure
from wizard.documents.wording.formatting import Formatter
from wizard.flow.steps import StepId
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.widgets.results.dimmer import Dimmer
from wizard.ui.widgets.results.explanation import ExplanationPopup
from wizard.ui.widgets.results.figure_button import FigureButton


class FigureExplainer(QObject):
    """Opens the explanation of a clicked figure, and keeps it up to date as the figures change."""

    def __init__(self, session: Session, owner: QWidget) -> None:
        super().__init__(owner)
        self._session = session
        self._owner = owner
        self.popup: ExplanationPopup | None = None
        self._explained: FigureButton | None = None
        session.replaced.connect(self._on_replaced)

    def attach(self, figure: FigureButton) -> None:
        """Explain a figure whenever it is clicked."""
        figure.clicked.connect(self._on_figure_clicked)

    def refresh(self) -> None:
        """Show the latest figures in an open explanation."""
        if self.popup is not None and self._explained is not None and self.popup.isVisible():
            self._show(self.popup, self._explained)

    def _on_figure_clicked(self) -> None:
        figure = self.sender()
        assert isinstance(figure, FigureButton)
        if figure.key == "price":  # the items explain it, by their names
            self._session.navigation.offer_tab = "prices"
            self._session.documents.order_changed.emit()
            self._session.navigation.step_requested.emit(StepId.OFFER)
            return
        if self.popup is None:
            self.popup = ExplanationPopup(self._owner.parentWidget() or self._owner)
            self._dimmer = Dimmer(self._session, self.popup)
        if self._explained is figure and self.popup.isVisible():
            self.popup.dismiss()
            return
        self._explained = figure
        self._show(self.popup, figure)
        self.popup.open_beside(figure)

    def _show(self, popup: ExplanationPopup, figure: FigureButton) -> None:
        assessment = self._session.assessment
        if assessment is None or assessment.chosen is None:
            return
        explanation = explain_figure(assessment, figure.key)
        title = f"{figure.name.text()}: {figure.value.text()}"
        popup.show_explanation(title, explanation, Formatter(i18n.current_language(), assessment.currency))
        self._dimmer.refresh()

    def _on_replaced(self) -> None:
        if self.popup is not None:
            self.popup.dismiss()
