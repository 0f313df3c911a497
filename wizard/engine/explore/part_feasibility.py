"""Find the parts that a project can pin by trying each one with all other input unchanged."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Final, Literal

from wizard.checkpoint import with_checkpoints
from wizard.engine.assess import assess
from wizard.engine.backup.planning import plan_backup
from wizard.engine.bill.pricing import catalogue_at_selling_prices
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.part_search.pin_validation import pinnable_parts
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.grown_demand import project_demand
from wizard.engine.search.topologies import size_fleet, size_topology
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import JudgedTopology
from wizard.model.results.conversion import in_one_currency
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

PartKind = Literal["platform", "cpu", "drive"]
"""A kind of part that a project can pin, named like the field of its preferences."""

_UNUSABLE_AT_A_SITE: Final = Text("At one or more sites, no design can use it.")


def evaluate_parts(
    project: Project, catalogue: Catalogue, rulebook: Rulebook, on: date, kind: PartKind, path: str = "preferences"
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
    path
        The field of the pins to try it in: the project's, or a site's.

    Raises
    ------
    InputFault
        If the project cannot be sized.

    Notes
    -----
    Nothing is yielded if no design is feasible even without the pin.
    """
    unpinned = with_answer(project, f"{path}.{kind}", None)
    # Best first, because the reason reported for a part comes from the first topology.
    feasible = sorted(
        (topology for topology in assess(unpinned, catalogue, rulebook, on).topologies if topology.design is not None),
        key=lambda topology: topology.rank or 0,
    )
    pinned_topology = project.preferences.topology
    topologies = [topology.id for topology in feasible if topology.id is pinned_topology] or [
        topology.id for topology in feasible
    ]
    rules = rulebook.with_changes(project.rules)
    answers = resolve_answers(unpinned, rules)
    stock = catalogue_at_selling_prices(
        catalogue_cache_for(in_one_currency(catalogue, project.offer), rules), project.offer
    )
    context = Context(answers, project_demand(answers, Ledger(rules)), stock, rules, on)
    backup = plan_backup(SearchCache(context))
    for part in with_checkpoints(pinnable_parts(catalogue, kind) if topologies else ()):
        pinned = resolve_answers(with_answer(unpinned, f"{path}.{kind}", part.id), rules)
        cache = SearchCache(replace(context, answers=pinned))
        yield part.id, _exclusion_reason(topologies, cache, backup)


def _exclusion_reason(topologies: Sequence[Topology], cache: SearchCache, backup: BackupPlan | None) -> Text | None:
    judged = []
    for topology in topologies:
        judged.append(_size_by_id(topology, cache, backup))
        if judged[-1].design is not None:
            return None
    # A fleet lists the reasons against every topology of a site, most of which are unrelated to the part.
    return _UNUSABLE_AT_A_SITE if judged[0].id is Topology.FLEET else judged[0].reasons[0].text


def _size_by_id(topology: Topology, cache: SearchCache, backup: BackupPlan | None) -> JudgedTopology:
    kind = next((kind for kind in TOPOLOGY_SPECS if kind.id is topology), None)
    return size_fleet(cache, backup) if kind is None else size_topology(kind, cache, backup)
