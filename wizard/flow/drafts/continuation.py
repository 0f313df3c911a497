"""Keep the hardware that an unedited draft showed, and offer a new design if there is a reason for one."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from typing import Final, Literal

from wizard.flow.drafts.record import has_recorded_hardware, record_design, with_recorded_trade_offs
from wizard.model.inputs.design_parts import parts_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.shown_design import ProjectFile, ShownDesign
from wizard.model.parts.catalogue import Part
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, Depth, PricedChange, SizeFunction
from wizard.model.sales.lost_prices import main_kind
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import with_chosen_hardware, with_kept_hardware

Reason = Literal["blocker", "prices", "saving"]

KEEP_EARLIER: Final = Text("Keep the earlier hardware")
USE_NEW: Final = Text("Use the new design")
_SENTENCES: Final[dict[Reason, Text]] = {
    "blocker": Text("The design has changed, because the earlier hardware ({shown}) no longer meets the rules."),
    "prices": Text(
        "This draft keeps its hardware ({shown}), which now costs {kept}. You have no prices for some of it. "
        "A new design costs {new}."
    ),
    "saving": Text("This draft keeps its hardware ({shown}), which now costs {kept}. A new design costs {new}."),
}
_EVERYDAY_SENTENCES: Final[dict[Reason, Text]] = {
    "blocker": Text("We now suggest other servers, because the earlier ones ({shown}) are no longer sufficient."),
    "prices": Text("Your earlier servers ({shown}) now cost {kept}, partly at example prices. Others cost {new}."),
    "saving": Text("Your earlier servers ({shown}) now cost {kept}. Others cost only {new}."),
}


@dataclass(frozen=True, slots=True)
class HardwareQuestion:
    """Why a draft could have other hardware than it showed, with both designs."""

    earlier: ShownDesign
    reason: Reason
    new: ChangePricer
    keeping: PricedChange
    """The change from the new design to the earlier hardware."""

    @property
    def shows_earlier(self) -> bool:
        """Whether the earlier hardware is shown and exported until the question is answered."""
        return self.reason != "blocker"

    @property
    def replacing(self) -> PricedChange:
        """The change from the earlier hardware to the new design."""
        new = self.new
        return PricedChange(
            "new-design", USE_NEW, None, new.project, new.assessment, total_before=self.keeping.total_net
        )

    def describe(self, *, in_everyday_words: bool = False) -> Text:
        """Say which hardware is shown, what it cost earlier, and why there is a new design."""
        earlier = self.earlier
        shown = Text("as of {day}", day=earlier.date)
        is_same_total = self.shows_earlier and earlier.total_net == self.keeping.total_net
        if earlier.total_net is not None and not is_same_total:
            shown = Text("{total:estimate} {currency} on {day}")
            shown = shown.filled(total=earlier.total_net, currency=earlier.currency, day=earlier.date)
        sentence = (_EVERYDAY_SENTENCES if in_everyday_words else _SENTENCES)[self.reason].filled(shown=shown)
        if not self.shows_earlier:
            return sentence
        new = self.new.assessment
        amount = Text("{total:estimate} {currency}", currency=new.currency)
        kept = amount.filled(total=self.keeping.total_net)
        return sentence.filled(kept=kept, new=amount.filled(total=new.offer_total_net))

    def answered(self, *, keeps_hardware: bool) -> ContinuedDraft:
        """Return the draft with the earlier hardware or with the new design.

        Raises
        ------
        InputFault
            If the earlier hardware cannot be sized any more.
        """
        if not keeps_hardware:
            return ContinuedDraft(self.new.project, self.new.assessment)
        if self.keeping.fault is not None:
            raise self.keeping.fault
        assert self.keeping.assessment is not None
        return ContinuedDraft(with_chosen_hardware(self.keeping.project), self.keeping.assessment)


@dataclass(frozen=True, slots=True)
class ContinuedDraft:
    """A draft as it is shown now."""

    project: Project
    """With the trade-offs and kept parts that give the earlier hardware. The user has not edited it."""
    assessment: Assessment
    """That of ``project``. If that differs from the project that was sized, it has only the chosen design."""
    question: HardwareQuestion | None = None
    """Set if the user has to choose between the earlier hardware and a new design."""

    @property
    def record(self) -> ShownDesign | None:
        """What the draft has shown; the earlier design until the question is answered."""
        if self.question is not None:
            return self.question.earlier
        return record_design(self.project, self.assessment)

    def answered(self, *, keeps_hardware: bool) -> ContinuedDraft:
        """Return the draft without its question; see :meth:`HardwareQuestion.answered`."""
        return self if self.question is None else self.question.answered(keeps_hardware=keeps_hardware)


def size_and_continue(stored: ProjectFile, size: SizeFunction, on: date, depth: Depth = "offered") -> ContinuedDraft:
    """Size a draft and continue it, with all that the window shows."""
    assessment = size(stored.project, on, depth=depth)
    draft = continue_draft(ChangePricer(stored.project, assessment, size, on), stored.shown)
    if draft.project is stored.project:
        return draft
    return replace(draft, assessment=size(draft.project, on, depth=depth))


def continue_draft(sized: ChangePricer, earlier: ShownDesign | None) -> ContinuedDraft:
    """Return a sized draft with the hardware that it showed earlier. Only a blocker puts a new design first."""
    if earlier is None or has_recorded_hardware(sized.assessment, earlier):
        return ContinuedDraft(sized.given, sized.assessment)
    # The budget cuts only when it is entered, so even a new design has the earlier trade-offs.
    project = with_recorded_trade_offs(sized.given, earlier)
    new = ChangePricer(project, sized.sized(project), sized.size, sized.on)
    if has_recorded_hardware(new.assessment, earlier):
        return ContinuedDraft(project, new.assessment)
    keeping = _price_keeping(earlier, new)
    reason = _reason_to_ask(earlier, keeping, new)
    question = None if reason is None else HardwareQuestion(earlier, reason, new, keeping)
    if question is not None and not question.shows_earlier:
        return ContinuedDraft(project, new.assessment, question)
    assert keeping.assessment is not None
    return ContinuedDraft(keeping.project, keeping.assessment, question)


def _price_keeping(earlier: ShownDesign, new: ChangePricer) -> PricedChange:
    hardware = earlier.configuration
    kept = with_kept_hardware(new.given, hardware, earlier.trade_offs)
    keeping = new.price(Change.to(kept, "earlier-design", KEEP_EARLIER))
    if has_recorded_hardware(keeping.assessment, earlier):
        return keeping
    # Kept parts give way if they have a blocker. Fixed ones stay, and show it.
    fixed = with_kept_hardware(new.given, hardware, earlier.trade_offs, parts_of(hardware))
    return new.price(Change.to(fixed, "earlier-design", KEEP_EARLIER))


def _reason_to_ask(earlier: ShownDesign, keeping: PricedChange, new: ChangePricer) -> Reason | None:
    kept = keeping.assessment
    if kept is None or kept.chosen is None or not has_recorded_hardware(kept, earlier):
        return "blocker"
    is_forced = keeping.project.fixed_parts != new.project.fixed_parts
    if is_forced or not _blocker_rules(kept) <= _blocker_rules(new.assessment):
        return "blocker"
    if new.assessment.chosen is None:
        return None
    if _lacks_prices(kept, new.assessment):
        return "prices"
    surcharge = project_rules(new.project)("choice.suggestion_saving")
    limit = Fraction(new.assessment.offer_total_net or 0) * (1 + surcharge)
    return "saving" if Fraction(kept.offer_total_net or 0) > limit else None


def _blocker_rules(assessment: Assessment) -> set[str]:
    return set() if assessment.chosen is None else {blocker.rule for blocker in assessment.chosen.blockers}


def _lacks_prices(kept: Assessment, new: Assessment) -> bool:
    """Return whether the new design avoids a part that has no price, or has the seller's in place of an example."""
    if not _unpriced_parts(kept) <= _unpriced_parts(new):
        return True
    new_parts = list(_main_parts(new))
    shared_ids = {part.id for part, _ in new_parts}
    own_kinds = {main_kind(part) for part, is_own in new_parts if is_own}
    avoided = (part for part, is_own in _main_parts(kept) if not is_own and part.id not in shared_ids)
    return any(main_kind(part) in own_kinds for part in avoided)


def _unpriced_parts(assessment: Assessment) -> set[str]:
    assert assessment.chosen is not None
    return {line.part for line in assessment.chosen.bill if line.on_request}


def _main_parts(assessment: Assessment) -> Iterator[tuple[Part, bool]]:
    """Yield each main part that is bought, and whether its price is the seller's own."""
    assert assessment.chosen is not None
    parts = assessment.chosen.configuration.parts()
    for line in assessment.chosen.bill:
        part = parts.get(line.part)
        if part is not None and main_kind(part) is not None:
            is_example = assessment.catalogue_indicative or line.price_indicative
            yield part, not (is_example or line.on_request)
