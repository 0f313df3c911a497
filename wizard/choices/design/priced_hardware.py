"""Price the way back to hardware with entered prices that a new search has replaced."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from wizard.engine.fixed_parts.sources import sent_hardware
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Part
from wizard.model.parts.configuration import Configuration, components_of
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.line_keys import split_key
from wizard.model.sales.lost_prices import has_entered_prices, main_kind, whole_server_models
from wizard.model.values.text import Text
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware


def lost_priced_parts(project: Project, assessment: Assessment) -> list[Part]:
    """Return the priced components that the search itself has replaced, until the seller has acted on that."""
    if assessment.chosen is None:
        return []
    hardware = offered_hardware(assessment.chosen)
    for earlier in _earlier_hardware(project):
        lost = _parts_with_lost_prices(project, earlier, hardware)
        searched = [lost[part] for part in lost if assessment.part_states.get(part.name) == "automatic"]
        if searched:
            replaced = set[str]().union(*searched)
            return [component for part_id, component in earlier.parts().items() if part_id in replaced]
    return []


def price_way_back(pricer: ChangePricer) -> PricedChange | None:
    """Return the change that restores the replaced parts that have prices; None if they would have a blocker."""
    project = pricer.project
    design = pricer.assessment.chosen
    if design is None or design.keeps_servers:
        return None
    hardware = offered_hardware(design)
    for earlier in _earlier_hardware(project):
        lost = _parts_with_lost_prices(project, earlier, hardware)
        for parts in _selections(list(lost)):
            restored = _with_parts_of(earlier, parts, hardware, project.main_cluster)
            kept = with_kept_hardware(project, restored, budget_trade_offs_of(design))
            details = Text("Return to the parts that you have priced.")
            change = pricer.price(Change.to(kept, "priced-hardware", _title(project, earlier), details))
            if change.design is None:
                continue
            # Kept parts that have a blocker give way to the search again.
            if set(parts).isdisjoint(_parts_with_lost_prices(project, earlier, offered_hardware(change.design))):
                return change
    return None


def _selections(lost: list[DesignPart]) -> Iterator[list[DesignPart]]:
    """Yield all parts, and then each alone, because one of them may have become too small."""
    if lost:
        yield lost
    if len(lost) > 1:
        yield from ([part] for part in lost)


def _title(project: Project, earlier: Configuration) -> Text:
    if earlier == sent_hardware(project):
        return Text("Keep the hardware of revision {label}", label=project.revisions[-1].label)
    return Text("Keep the priced hardware")


def _earlier_hardware(project: Project) -> list[Configuration]:
    """Return the hardware for which prices may have been entered: the stored one, and then the sent one."""
    if not has_entered_prices(project.offer):
        return []
    return [hardware for hardware in (project.configuration, sent_hardware(project)) if hardware is not None]


def _parts_with_lost_prices(
    project: Project, earlier: Configuration, hardware: Configuration
) -> dict[DesignPart, set[str]]:
    """Return the IDs of the priced components that each part had and no longer has. Fixed parts are left out."""
    main = project.main_cluster
    before = {part.at(main): machines for part, machines in _machines_by_part(earlier).items()}
    lost = {}
    for part, machines in _machines_by_part(hardware).items():
        # Servers and their switches can only return together.
        together = [part] if part == BACKUP_PART else cluster_parts(part.cluster or main)
        if not project.fixed_parts.isdisjoint(together):
            continue
        priced = _priced_components(project.offer, part, before.get(part.at(main)))
        if replaced := priced - _main_components(machines):
            lost[part] = replaced
    return lost


def _machines_by_part(hardware: Configuration) -> Mapping[DesignPart, object]:
    machines: dict[DesignPart, object] = {}
    for cluster in hardware.clusters:
        servers, switches = cluster_parts(cluster.key)
        machines[servers] = (cluster.groups, cluster.array)
        machines[switches] = cluster.switch_sets
    if hardware.backup is not None:
        machines[BACKUP_PART] = hardware.backup
    return machines


def _priced_components(terms: OfferTerms, part: DesignPart, machines: object) -> set[str]:
    """Return the IDs of the components with an entered price. A price for a whole server covers all of them."""
    components = _main_components(machines)
    is_backup = part == BACKUP_PART
    for heading, model in whole_server_models(terms):
        if model in components and (heading == "backup") == is_backup:
            return components
    priced = (split_key(edit.key) for edit in terms.edits if edit.has_price)
    return components & {part_id for heading, part_id in priced if (heading == "backup") == is_backup}


def _main_components(machines: object) -> set[str]:
    return {component.part.id for component in components_of(machines) if main_kind(component.part) is not None}


def _with_parts_of(
    earlier: Configuration, parts: list[DesignPart], hardware: Configuration, main_cluster: str
) -> Configuration:
    """Return the hardware with some earlier parts. Servers and their switches return together."""
    earlier_clusters = {cluster.key or main_cluster: cluster for cluster in earlier.clusters}
    clusters = []
    for cluster in hardware.clusters:
        if set(parts).isdisjoint(cluster_parts(cluster.key)):
            clusters.append(cluster)
        else:
            restored = earlier_clusters[cluster.key or main_cluster]
            clusters.append(restored.changed(site=cluster.site, name=cluster.name))
    backup = earlier.backup if BACKUP_PART in parts else hardware.backup
    return hardware.changed(clusters=tuple(clusters), backup=backup)
