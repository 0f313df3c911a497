"""Find the parts that a project can pin by trying each one with all other input unchanged."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, Final, Literal

from wizard.checkpoint import with_checkpoints
from wizard.engine.assess import assess
from wizard.engine.backup.extras import BackupPlan, backup_plan
from wizard.engine.choice.stock import stock_of
from wizard.engine.choice.workshop import Workshop
from wizard.engine.demand.answers import Answers
from wizard.engine.demand.context import Context
from wizard.engine.demand.defaults import resolve
from wizard.engine.demand.horizon import demand
from wizard.engine.demand.ledger import Ledger
from wizard.engine.fleet.sites import size_fleet
from wizard.engine.pricing import compared
from wizard.engine.sizing import size
from wizard.engine.topologies import ALL
from wizard.model.assessment import JudgedTopology
from wizard.model.catalogue import Catalogue, Part
from wizard.model.project import Project, Topology
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

PartKind = Literal["platform", "cpu", "drive"]
"""A kind of part that a project can pin, named like the field of its preferences."""

_NOT_EVERYWHERE: Final = Text("At one or more sites, no design can use it.")


def parts_of(catalogue: Catalogue, kind: PartKind) -> Sequence[Part]:
    """Return the catalogue's parts of the given kind."""
    return {"platform": catalogue.platforms, "cpu": catalogue.cpus, "drive": catalogue.drives}[kind]


def unfit(
    project: Project, catalogue: Catalogue, rulebook: Rulebook, on: date, kind: PartKind
) -> Iterator[tuple[str, Text | None]]:
    """Yield the ID of each part of a kind with the reason why no design can use it, or None if one can.

    Parameters
    ----------
    project
        The requirements. Its pin of this kind is ignored; other pins still apply.
    catalogue, rulebook, on
        As for the assessment.
    kind
        The kind of part to try.

    Raises
    ------
    InputFault
        If the project cannot be sized.

    Notes
    -----
    Nothing is yielded if no design is feasible even without the pin.
    """
    preferences = project.preferences.model_copy(update={kind: None})
    free = project.model_copy(update={"preferences": preferences})
    # Best first, because the reason reported for a part comes from the first topology.
    possible = sorted(
        (one for one in assess(free, catalogue, rulebook, on).topologies if one.design is not None),
        key=lambda one: one.rank or 0,
    )
    asks = preferences.topology
    topologies = [one.id for one in possible if one.id is asks] or [one.id for one in possible]
    rules = rulebook.with_changes(project.rules)
    answers = resolve(free, rules)
    stock = compared(stock_of(catalogue, rules), project.offer)
    asked = Context(answers, demand(answers, Ledger(rules)), stock, rules, on)
    backup = backup_plan(Workshop(asked))
    for part in with_checkpoints(parts_of(catalogue, kind) if topologies else ()):
        with_part = Workshop(replace(asked, answers=_asking(answers, kind, part.id)))
        yield part.id, _against(topologies, with_part, backup)


def _asking(answers: Answers, kind: PartKind, id: str) -> Answers:
    pin: dict[str, Any] = {kind: id}
    return replace(answers, **pin)


def _against(topologies: Sequence[Topology], workshop: Workshop, backup: BackupPlan | None) -> Text | None:
    judged = []
    for id in topologies:
        judged.append(_judged(id, workshop, backup))
        if judged[-1].design is not None:
            return None
    # A fleet lists the reasons against every topology of a site, most of which are unrelated to the part.
    return _NOT_EVERYWHERE if judged[0].id is Topology.FLEET else judged[0].reasons[0].text


def _judged(id: Topology, workshop: Workshop, backup: BackupPlan | None) -> JudgedTopology:
    kind = next((kind for kind in ALL if kind.id is id), None)
    return size_fleet(workshop.context, backup) if kind is None else size(kind, workshop, backup)
