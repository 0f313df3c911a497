"""Design every kind of offer from the vendor's own parts, and use example parts only where these do not suffice."""

from __future__ import annotations

from collections.abc import Callable, Set
from dataclasses import replace
from datetime import date
from typing import Final

from wizard.engine.evaluation.omissions import has_omissions
from wizard.engine.part_search.pin_validation import PART_PINS
from wizard.engine.requirements.answers import Answers
from wizard.engine.revisions.positions import split_key
from wizard.engine.search.missing_parts import MissingParts
from wizard.engine.search.proposal import Proposal, Proposer
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_with_kept_hardware
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.assessment import JudgedTopology

_SERVER_LISTS: Final = ("platforms", "cpus", "memory", "drives")
"""A vendor with own parts in each of these lists has a range from which whole servers are built."""


def unpriced_part_ids(project: Project, catalogue: Catalogue, on: date, *, every_list: bool = False) -> frozenset[str]:
    """Return the hardware that the project's proposals contain only as a last resort.

    Pinned parts and parts with a price entered in the offer count as the vendor's. Until the vendor has a range of
    whole servers, only the lists with an own part are restricted, unless ``every_list`` is set. Nothing is restricted
    while a revision's hardware has to be found by sizing again.
    """
    sent = revision_with_kept_hardware(project)
    if sent is not None and sent.configuration is None:
        return frozenset()
    typed = {split_key(edit.key) for edit in project.offer.edits if edit.has_price}
    if catalogue.indicative and not typed:
        return frozenset()
    lists = {name: parts for name, parts in catalogue.groups.items() if name != "subscriptions"}
    own = {part.id for parts in lists.values() for part in parts if part.price.is_own and not catalogue.indicative}
    if not own and not _prices_every_server(project, typed, catalogue):
        return frozenset()
    own = own - superseded_part_ids(catalogue, on) | {part for _, part in typed}
    stocked = {name for name, parts in lists.items() if any(part.id in own for part in parts)}
    restricted = lists.keys() if every_list or stocked.issuperset(_SERVER_LISTS) else stocked
    pinned = {getattr(pins, field) for pins in project.pins_by_path.values() for field in pins.pinned(PART_PINS)}
    allowed = own | (pinned - catalogue.products.keys())
    return frozenset(part.id for name in restricted for part in lists[name] if part.id not in allowed)


def _prices_every_server(project: Project, typed: Set[tuple[str, str]], catalogue: Catalogue) -> bool:
    """Return whether prices were entered for whole nodes and backup servers; a few prices do not steer the search."""
    headings = ("nodes", "backup") if project.allows_backup_server else ("nodes",)
    return all(
        any((heading, part.id) in typed for part in catalogue.groups[name])
        for heading in headings
        for name in ("platforms", "cpus", "memory")
    )


def superseded_part_ids(catalogue: Catalogue, on: date) -> set[str]:
    """Return the parts with an expired price whose class has a newer one. Expiry alone changes no design."""
    own = sorted((part for part in catalogue.parts.values() if part.price.is_own), key=lambda part: part.price.date)
    newest = {part.class_id or part.id: part.price.date for part in own}
    return {part.id for part in own if part.price.stale(on) and part.price.date < newest[part.class_id or part.id]}


def restrict_to_priced_parts(
    proposer: Proposer, answers: Answers, parts_with: Callable[[frozenset[str]], Catalogue]
) -> tuple[Proposer, MissingParts]:
    """Return the proposer to use, and the parts for which a complete design needs a further price.

    Parameters
    ----------
    proposer
        Searches the priced parts.
    answers
        The requirements, without any rule relaxed for the budget.
    parts_with
        Returns the catalogue to search if the given lists also have their unpriced parts, as a last resort.
    """
    priced = _shortcomings(proposer.propose(answers))
    if not any(priced):
        return proposer, {}
    proposer = replace(proposer, has_last_resorts=True)

    def propose_with(kinds: frozenset[str]) -> Proposal:
        return replace(proposer, catalogue=parts_with(kinds), unpriced=frozenset()).propose(answers)

    widened: frozenset[str] = frozenset()
    if any(_shortcomings(propose_with(widened))):
        groups = proposer.catalogue.groups
        partly_priced = [
            name for name, parts in groups.items() if any(part.id not in proposer.unpriced for part in parts)
        ]
        widened = frozenset(partly_priced)
        complete = propose_with(widened)
        if complete.best is None or _shortcomings(complete) >= priced:
            return (proposer if complete.best else replace(proposer, catalogue=parts_with(widened))), {}
        widened &= set(_fewest_unpriced_parts(complete, replace(proposer, catalogue=parts_with(widened))))
        for kind in sorted(widened):
            if _shortcomings(propose_with(widened - {kind})) <= _shortcomings(complete):
                widened -= {kind}
    proposer = replace(proposer, catalogue=parts_with(widened))
    return proposer, _fewest_unpriced_parts(propose_with(widened), proposer)


def _fewest_unpriced_parts(proposal: Proposal, proposer: Proposer) -> MissingParts:
    """Return the unpriced parts of the pinned topology, or else of the best one among those with the fewest kinds."""
    pinned = [topology for topology in proposal.judged if topology.id is proposal.answers.pinned and topology.design]
    candidates = pinned or sorted(
        _on_existing_storage(proposal) or proposal.judged, key=lambda topology: topology.rank or 0
    )
    designs = [one.design for one in candidates if one.design]
    complete = [design for design in designs if not has_omissions(design)] or designs
    return min(map(proposer.unpriced_parts, complete), key=len, default={})


def _shortcomings(proposal: Proposal) -> tuple[bool, bool, bool, bool]:
    """Return whether a proposal lacks a design, the pinned topology, a request, and a use for the kept storage."""
    design = proposal.best.design if proposal.best else None
    answers = proposal.answers
    return (
        proposal.best is None,
        answers.pinned not in (None, proposal.recommended),
        design is not None and has_omissions(design),
        bool(answers.storage) and answers.pinned is None and not _on_existing_storage(proposal),
    )


def _on_existing_storage(proposal: Proposal) -> list[JudgedTopology]:
    return [
        topology
        for topology in proposal.judged
        if topology.design and any(cluster.design.storage.existing for cluster in topology.design.clusters)
    ]
