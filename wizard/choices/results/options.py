"""Switch between the designs of a project: the automatic one of each standard, and the user's own ones."""

from __future__ import annotations

from itertools import count
from typing import Any

from wizard.choices.results.option_answers import design_answers, has_other_sites, with_answers_of
from wizard.choices.results.pins import clear_pins
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.design_parts import BACKUP_PART, parts_of
from wizard.model.inputs.pins import BACKUP_PINS, CLUSTER_PINS, NO_PINS
from wizard.model.inputs.project import MAX_OPTIONS, ComparedDesign, DesignOption, Project, UnnamedDesign
from wizard.model.inputs.revisions import revision_to_start_from
from wizard.model.inputs.standard import DesignStandard
from wizard.model.results.design import Design
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text
from wizard.offer.revision_labels import release_hardware
from wizard.project.hand_changes import without_hand_changes
from wizard.project.site_layout import main_site_name
from wizard.project.stored_hardware import budget_trade_offs_of, with_kept_hardware
from wizard.project.stored_names import rename_options

_OWN_PREFERENCES = ("standard", "waived", "reduced", *CLUSTER_PINS, *BACKUP_PINS)


def without_own_hardware(project: Project) -> Project:
    """Return the project without stored hardware, changes by hand and pins; a pinned manufacturer is kept."""
    return clear_pins(without_hand_changes(release_hardware(project)))


def select_standard(project: Project, standard: DesignStandard) -> Project:
    """Return the project with the automatic design of a standard. Without VMs, the specified hardware stays."""
    if project.workload.groups:
        project = without_own_hardware(project)
    return with_answer(project, "preferences.standard", standard)


def _stored_fields(project: Project, design: Design) -> dict[str, Any]:
    """Return what a project keeps of a design: its hardware, with the standard and the pins that produced it."""
    by_site = {site.name: site.preferences for site in project.sites}
    site_pins = tuple(by_site.get(cluster.key or cluster.site or "", NO_PINS) for cluster in design.clusters)
    fields = {
        "configuration": design.configuration,
        "preferences": project.preferences,
        "answers": design_answers(project),
        "hand_changes": project.hand_changes,
    }
    return {**fields, "site_pins": site_pins} if any(pins != NO_PINS for pins in site_pins) else fields


def keep_unnamed(project: Project, design: Design) -> Project:
    """Return the project with its offered design kept, so that another one can be looked at.

    Raises
    ------
    InputFault
        If the project cannot keep more designs.
    """
    fields: dict[str, Any] = _stored_fields(project, design) | {
        "configuration": project.configuration or design.configuration
    }
    existing = project.existing
    kept = UnnamedDesign(
        **fields,
        automatic=project.automatic,
        kept_for=project.kept_for,
        is_fixed=project.configuration is not None,
        keep_nodes=existing.keep_nodes,
        way=existing.way,
        keeps_revision=revision_to_start_from(project) is not None,
    )
    others = tuple(other for other in project.unnamed_designs if other != kept)
    if len(others) > MAX_OPTIONS:
        text = Text("The project already has {n} earlier designs. Keep this one as an option, or select Automatic.")
        raise InputFault(text.filled(n=len(others)))
    return with_answer(project, "unnamed_designs", (*others, kept))


def select_unnamed(project: Project, design: UnnamedDesign) -> Project:
    """Return the project as it was when the user left one of its unnamed designs."""
    changes = {
        "unnamed_designs": tuple(other for other in project.unnamed_designs if other != design) or None,
        "configuration": design.configuration if design.is_fixed else None,
        **({"next_revision": None} if design.keeps_revision and project.next_revision == "size-again" else {}),
        "existing.keep_nodes": design.keep_nodes or None,
        "existing.way": design.way,
    }
    return with_answers(select_option(project, design), changes)


def keep_option(project: Project, design: Design, name: str) -> Project:
    """Return the project with a design's hardware stored under a name, in place of an option of that name."""
    hardware = design.configuration
    clusters = (part for part in parts_of(hardware) if part != BACKUP_PART)
    # The backup stays automatic, so that every option follows a later answer about it.
    marked = with_kept_hardware(project, hardware, budget_trade_offs_of(design), clusters)
    option = DesignOption(
        name=name, automatic=marked.automatic, kept_for=marked.kept_for, **_stored_fields(project, design)
    )
    return with_answer(project, "options", (*(other for other in project.options if other.name != name), option))


def rename_option(project: Project, name: str, new_name: str) -> Project:
    """Return the project with another name for an option.

    Raises
    ------
    InputFault
        If the new name is empty or belongs to another option.
    """
    new_name = " ".join(new_name.split())
    if not new_name:
        raise InputFault(Text("An option needs a name."))
    if new_name != name and any(option.name == new_name for option in project.options):
        raise InputFault(Text("There is already an option named “{name}”.", name=new_name))
    return rename_options(project, lambda old: new_name if old == name else old)


def remove_option(project: Project, name: str) -> Project:
    """Return the project without an option. If it is offered, its hardware stays in the offer."""
    options = tuple(option for option in project.options if option.name != name)
    comparison = project.comparison and tuple(item for item in project.comparison if item.option != name)
    return with_answers(project, {"options": options or None, "comparison": comparison})


def select_option(project: Project, option: DesignOption | UnnamedDesign) -> Project:
    """Return the project that offers an option's hardware, with its sites, standard and pins.

    It shares the other answers, such as a UPS or the subscription level.
    """
    project = with_answers_of(project, option)
    sites = [cluster.key or main_site_name(project) for cluster in option.configuration.clusters]
    by_site = {name: pins for name, pins in zip(sites, option.site_pins, strict=False) if pins != NO_PINS}
    changes: dict[str, object] = {
        f"sites.{row}.preferences": by_site.get(site.name)
        for row, site in enumerate(project.sites)
        if site.preferences != by_site.get(site.name, NO_PINS) and site.role != "witness"
    }
    for name in _OWN_PREFERENCES:
        if (value := getattr(option.preferences, name)) != getattr(project.preferences, name):
            changes[f"preferences.{name}"] = value or None
    hardware = {"configuration": option.configuration, "automatic": option.automatic, "kept_for": option.kept_for}
    return with_answers(project, changes | hardware | {"hand_changes": option.hand_changes})


def select_design(project: Project, design: ComparedDesign) -> Project:
    """Return the project that offers one of its options, or the automatic design of a standard."""
    if design.standard is not None:
        return select_standard(project, design.standard)
    return select_option(project, next(option for option in project.options if option.name == design.option))


def selected_option(project: Project, design: Design | None) -> DesignOption | None:
    """Return the option that has the hardware of the offered design, if any."""
    offered = design.configuration if design else None
    hardware = project.configuration if project.has_fixed_servers else offered
    matches = (
        option
        for option in project.options
        if option.configuration == hardware and not has_other_sites(project, option)
    )
    return min(matches, key=lambda option: option.preferences != project.preferences, default=None)


def unused_option_name(project: Project, language: Language) -> str:
    """Return a name for a further option."""
    taken = {option.name for option in project.options}
    names = (Text("Option {n}", n=number).render(language) for number in count(1))
    return next(name for name in names if name not in taken)
