"""The question whether to offer parts that the seller's price list lacks, because the design would be much cheaper."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from PySide6.QtWidgets import QWidget

from wizard.choices.design.price_gaps import USE_EXAMPLE_PARTS, PriceGap, undecided_price_gap
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Text
from wizard.ui.offer.documents.answers import project_answer
from wizard.ui.offer.documents.questions import RowQuestion
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session


class _Checked(NamedTuple):
    gap: PriceGap | None


class PriceGapCheck(QWidget):
    """It draws nothing, and searches while it is shown."""

    def __init__(self, session: Session, parent: QWidget) -> None:
        super().__init__(parent)
        self.resize(0, 0)
        self._session = session
        self.pricer: BackgroundPricer[_Checked | None] = BackgroundPricer(session, _check, None, self)
        session.project_changed.connect(self.pricer.update)

    @property
    def is_pending(self) -> bool:
        """Whether the project has not been checked since its last change."""
        return self.pricer.prices is None

    @property
    def gap(self) -> PriceGap | None:
        """The saving that awaits a decision."""
        checked = self.pricer.prices
        return None if checked is None else checked.gap

    def find_question(self) -> Iterator[RowQuestion]:
        """Yield the question, if there is such a saving."""
        if (gap := self.gap) is not None:
            answers = (
                project_answer(self._session, "use-cheaper-parts", USE_EXAMPLE_PARTS, gap.applied_to),
                project_answer(self._session, "decline-cheaper-parts", Text("Keep this design"), gap.declined_in),
            )
            text = Text("Parts that your list lacks would be much cheaper.")
            yield RowQuestion(text, (gap.text,), answers, is_read_first=True)


def _check(pricer: ChangePricer) -> Iterator[_Checked]:
    yield _Checked(undecided_price_gap(pricer.project, pricer.assessment, pricer.size, pricer.on))
