"""What the pages of the tender tool show."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from wizard.model.inputs.tender import Answer, Proof
from wizard.tender.answering.confirmation import design_digest
from wizard.tender.schedule.pricing import PricedSchedule
from wizard.tender.service import BidDraft, OpenedRequirementList

if TYPE_CHECKING:
    from wizard.tender.bid.bid_files import BidBundle


class ShownBid(NamedTuple):
    """A list with its answers. There is no draft without a design, and no bundle until the documents are built."""

    opened: OpenedRequirementList | None = None
    answers: tuple[Answer, ...] = ()
    draft: BidDraft | None = None
    bundle: BidBundle | None = None
    is_outdated: bool = False
    """Whether the project has changed in more than its answers, and is being sized again."""
    schedule: PricedSchedule | None = None
    """The buyer's price schedule, if Rackwright fills one in."""

    @property
    def hardware(self) -> str:
        """The digest of the hardware for which an answer is given."""
        return design_digest(None) if self.draft is None else self.draft.hardware

    @property
    def proofs(self) -> tuple[Proof, ...]:
        return () if self.draft is None else self.draft.proofs
