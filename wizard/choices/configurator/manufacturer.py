"""Choose the manufacturer of all new servers. They keep their changes by hand, and what is quoted or priced stays."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import partial
from typing import Final

from wizard.choices.configurator.keeping import SIZE_AGAIN, parts_as_sent, priced_parts, replaceable_servers
from wizard.engine.evaluation.manufacturer import OTHER_MANUFACTURER_KEY
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, parts_of, with_its_servers
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.new_servers import NewServers, new_servers
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.sales.lost_prices import whole_server_models
from wizard.model.values.text import Text
from wizard.project.manufacturer import with_manufacturer
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, release_parts, with_kept_hardware

ANY_MANUFACTURER: Final = Text("Any manufacturer")


def manufacturer_change(maker: str | None, assessment: Assessment | None, catalogue: Catalogue) -> Change:
    """Return the choice of a manufacturer, or with None of any, for the project that has this assessment."""
    title = ANY_MANUFACTURER if maker is None else Text("Manufacturer: {name}", name=maker)
    return Change(f"manufacturer-{maker or 'any'}", title, partial(_choose, maker, assessment, catalogue))


def _choose(maker: str | None, assessment: Assessment | None, catalogue: Catalogue, project: Project) -> Project:
    chosen = with_manufacturer(project, maker, catalogue)
    if assessment is None or assessment.chosen is None or chosen == project:
        return chosen
    design = assessment.chosen
    hardware = offered_hardware(design)
    chosen = release_parts(chosen, following_servers(project, maker, design))
    staying = _staying_parts(project, maker, assessment)
    if not staying:
        return chosen
    kept = with_kept_hardware(chosen, hardware, budget_trade_offs_of(design))
    fixed = chosen.fixed_parts
    others = (part for part in parts_of(hardware) if with_its_servers(part) not in staying)
    return release_parts(kept, (part for part in others if part.at(project.main_cluster) not in fixed))


def following_servers(project: Project, maker: str | None, design: Design) -> set[DesignPart]:
    """Return the fixed nodes that are sized again for a manufacturer; without one, all that may be."""
    hardware = offered_hardware(design)
    replaceable = set(replaceable_servers(project, hardware))
    nodes = (servers for servers in new_servers(hardware) if servers.role == "compute")
    others = {part_of_servers(servers) for servers in nodes if maker is None or not servers.model.is_made_by(maker)}
    committed = {*priced_parts(project, design), *parts_as_sent(project, hardware)}
    return (replaceable & others) - committed


def _staying_parts(project: Project, maker: str | None, assessment: Assessment) -> set[DesignPart]:
    """Return the parts that are priced as a whole, and those that were kept or sent and are from this maker."""
    assert assessment.chosen is not None
    by_part: dict[DesignPart, list[NewServers]] = {}
    for servers in new_servers(offered_hardware(assessment.chosen)):
        by_part.setdefault(part_of_servers(servers), []).append(servers)
    priced_models = {model for _, model in whole_server_models(project.offer)}
    staying = set()
    for part, all_servers in by_part.items():
        state = assessment.part_states.get(part.name)
        is_priced = any(servers.model.id in priced_models for servers in all_servers)
        is_from_maker = maker is not None and all(servers.model.is_made_by(maker) for servers in all_servers)
        if state != "fixed" and (is_priced or (is_from_maker and state in ("kept", "sent"))):
            staying.add(part)
    return staying


def part_of_servers(servers: NewServers) -> DesignPart:
    """Return the part of the design to which some servers belong."""
    return BACKUP_PART if servers.cluster is None else DesignPart("servers", servers.cluster.key)


@dataclass(frozen=True, slots=True)
class PricedManufacturer:
    """An entry of the list of manufacturers."""

    change: PricedChange
    lacks_model: bool
    """Whether the design would get a blocker that it does not have with any manufacturer."""

    @property
    def remark(self) -> Text | None:
        """Names the servers that would stay, and what else the choice does."""
        design = None if self.change.assessment is None else self.change.assessment.chosen
        findings = () if design is None else design.findings
        sentences = [finding.text for finding in findings if finding.key == OTHER_MANUFACTURER_KEY]
        sentences += filter(None, [self.change.describe_side_changes()])
        return join_texts(sentences, " ") if sentences else None


def price_manufacturers(
    pricer: ChangePricer, makers: list[str], catalogue: Catalogue
) -> Iterator[dict[str | None, PricedManufacturer]]:
    """Yield ever more prices, by manufacturer. The first is that of any manufacturer, under the key None."""
    prices: dict[str | None, PricedManufacturer] = {}
    with_any = _price(None, pricer, catalogue)
    for maker in (None, *makers):
        change = with_any if maker is None else _price(maker, pricer, catalogue)
        lacks_model = _count_blockers(change.assessment) > _count_blockers(with_any.assessment)
        prices = {**prices, maker: PricedManufacturer(change, lacks_model)}
        yield prices


def _price(maker: str | None, pricer: ChangePricer, catalogue: Catalogue) -> PricedChange:
    return pricer.price(manufacturer_change(maker, pricer.assessment, catalogue))


def _count_blockers(assessment: Assessment | None) -> float:
    design = None if assessment is None else assessment.chosen
    return float("inf") if design is None else len(design.blockers)


def manufacturer_fixes(pricer: ChangePricer, catalogue: Catalogue) -> Iterator[PricedChange]:
    """Yield the changes that resolve what a chosen manufacturer causes: blockers, and servers of another one."""
    maker = pricer.project.preferences.vendor
    design = pricer.assessment.chosen
    if maker is None or design is None:
        return
    if design.blockers:
        with_any = _price(None, pricer, catalogue)
        if with_any.design is not None:
            yield replace(with_any, mends=design.blockers)
    mixed = tuple(finding for finding in design.findings if finding.key == OTHER_MANUFACTURER_KEY)
    if mixed:
        replacing = partial(_with_other_servers_released, maker, pricer.assessment, catalogue)
        priced = pricer.price(Change("size-again", SIZE_AGAIN, replacing))
        if priced.design is not None:
            yield replace(priced, mends=mixed)


def _with_other_servers_released(maker: str, assessment: Assessment, catalogue: Catalogue, project: Project) -> Project:
    assert assessment.chosen is not None
    hardware = offered_hardware(assessment.chosen)
    others = [servers for servers in new_servers(hardware) if not servers.model.is_made_by(maker)]
    # The search would keep a model that has a price as a whole.
    models = {servers.model.id for servers in others}
    prices = tuple(price for price in project.offer.server_prices if price.model not in models)
    unpriced = with_answer(with_manufacturer(project, maker, catalogue), "offer.server_prices", prices or None)
    kept = with_kept_hardware(unpriced, hardware, budget_trade_offs_of(assessment.chosen))
    # What the search has only chosen to suit those servers is searched again with them.
    searched = (part for part in parts_of(hardware) if assessment.part_states.get(part.name) == "automatic")
    return release_parts(kept, (*map(part_of_servers, others), *searched))


def price_any_manufacturer(pricer: ChangePricer, catalogue: Catalogue) -> PricedChange | None:
    """Return the change to any manufacturer, if the chosen one has a high surcharge. Its details state that."""
    project = pricer.project
    maker = project.preferences.vendor
    if maker is None or pricer.assessment.chosen is None or pricer.assessment.chosen.blockers:
        return None
    change = _price(None, pricer, catalogue)
    if change.design is None or not change.total_net or change.difference_net is None:
        return None
    surcharge = Fraction(-change.difference_net) / Fraction(change.total_net)
    if surcharge <= project_rules(project)("choice.manufacturer_surcharge"):
        return None
    text = Text("With servers from {maker}, the offer costs {share:percent} more than with any manufacturer.")
    return replace(change, details=text.filled(maker=maker, share=round(surcharge, 2)))
