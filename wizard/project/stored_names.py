"""Rename what a project's options, stored configurations and inventory refer to."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from wizard.model.imported.vm_rules import RULE_LABEL
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.inputs.project import ComparedDesign, DesignAnswers, DesignOption, Existing, Project, UnnamedDesign
from wizard.model.inputs.stored_inventory import (
    ExcludedLocation,
    ImportNote,
    ListMark,
    SourceCluster,
    SourceDatastore,
    SourceHosts,
    SourceVm,
    StoredInventory,
    TargetChoice,
)
from wizard.model.parts.renaming import Renamer, rename_configuration, rename_server, renamed_place


def rename_stored_hardware(project: Project, rename: Renamer) -> Project:
    """Rename the sites and servers in the delivered hardware, the fixed hardware, its changes and the options."""

    def renamed[Owner: (Project, Existing, DesignOption, UnnamedDesign)](owner: Owner) -> Owner:
        if recorded := getattr(owner, "hand_changes", ()):
            moved = tuple(change.model_copy(update=renamed_place(change, rename)) for change in recorded)
            owner = owner.model_copy(update={"hand_changes": moved})
        if owner.configuration is None:
            return owner
        hardware = rename_configuration(owner.configuration, rename)
        pairs = zip(owner.configuration.clusters, hardware.clusters, strict=True)
        keys = {old.key: new.key for old, new in pairs}
        changes: dict[str, object] = {"configuration": hardware}
        if not isinstance(owner, Existing):
            changes |= renamed_part_marks(owner, lambda key: keys.get(key) or rename("site", key))
        if (answers := getattr(owner, "answers", None)) is not None:
            changes["answers"] = _rename_answers(answers, rename)
        return owner.model_copy(update=changes)

    changes: dict[str, object] = {}
    if project.existing.configuration is not None:
        changes["existing"] = renamed(project.existing)
    if project.options:
        changes["options"] = tuple(map(renamed, project.options))
    if project.unnamed_designs:
        changes["unnamed_designs"] = tuple(map(renamed, project.unnamed_designs))
    return renamed(project).model_copy(update=changes)


def renamed_part_marks(
    owner: Project | DesignOption | UnnamedDesign, rename: Callable[[str], str | None]
) -> dict[str, object]:
    """Return the marks of some stored hardware with other cluster keys, by field."""

    def renamed(name: str) -> str:
        part = DesignPart.named(name)
        return name if part.cluster is None else part._replace(cluster=rename(part.cluster)).name

    marks: dict[str, object] = {}
    if owner.automatic is not None:
        marks["automatic"] = tuple(map(renamed, owner.automatic))
    if owner.kept_for is not None:
        marks["kept_for"] = owner.kept_for.renamed(renamed)
    return marks


def rename_label(label: str | None, rename: Renamer) -> str | None:
    """Rename an anti-affinity label. That of an imported rule reveals nothing, and another would count as an edit."""
    if label is None or RULE_LABEL.fullmatch(label):
        return label
    return rename("apart", label)


def _rename_answers(answers: DesignAnswers, rename: Renamer) -> DesignAnswers:
    rename_site = partial(rename, "site")
    sites = tuple(site.model_copy(update={"name": rename_site(site.name)}) for site in answers.sites)
    links = tuple(
        link.model_copy(update={"between": tuple(map(rename_site, link.between))}) for link in answers.site_links
    )
    groups = tuple(
        group.model_copy(update={**renamed_place(group, rename), "apart": rename_label(group.apart, rename)})
        for group in answers.site_groups
    )
    backup = answers.backup
    if backup is not None and backup.product:
        backup = backup.model_copy(update={"product": rename("product", backup.product)})
    return answers.model_copy(update={"sites": sites, "site_links": links, "site_groups": groups, "backup": backup})


def rename_inventory(inventory: StoredInventory, rename: Renamer) -> StoredInventory:
    """Rename everything that an inventory has taken from its files, apart from the figures."""

    def location(
        item: SourceVm | SourceHosts | SourceDatastore | ExcludedLocation | TargetChoice | SourceCluster,
    ) -> dict[str, object]:
        return {"site": rename("site", item.site), "cluster": rename("cluster", item.cluster)}

    def renamed_vm(vm: SourceVm) -> SourceVm:
        names = {
            "name": rename("guest", vm.name),
            "source_name": vm.source_name and rename("guest", vm.source_name),
            "row_name": vm.row_name and rename("guest", vm.row_name),
            "system": rename("system", vm.system),
            "host": rename("host", vm.host),
            "networks": tuple(rename("network", network) for network in vm.networks),
            "rules": tuple(rule.model_copy(update={"name": rename("rule", rule.name)}) for rule in vm.rules),
        }
        return vm.model_copy(update=names | location(vm))

    def renamed_mark(mark: ListMark) -> ListMark:
        texts = {
            "vm": rename("guest", mark.vm),
            "heading": rename("quote", mark.heading),
            "cell": rename("quote", mark.cell),
        }
        return mark.model_copy(update=texts)

    def renamed_note(note: ImportNote) -> ImportNote:
        quotes = (rename("quote", quote) for quote in note.quotes)
        names = (rename("guest", n) for n in note.names)
        return note.model_copy(
            update={
                "quotes": tuple(quotes),
                "names": tuple(names),
                "where": rename("file", note.where),
                "mark": note.mark and renamed_mark(note.mark),
            }
        )

    excluded = tuple(place.model_copy(update=location(place)) for place in inventory.choices.excluded)
    targets = tuple(choice.model_copy(update=location(choice)) for choice in inventory.choices.targets)

    def renamed_cluster(cluster: SourceCluster) -> SourceCluster:
        servers = tuple(rename_server(server, rename) for server in cluster.servers)
        return cluster.model_copy(update={"servers": servers, **location(cluster)})

    return StoredInventory(
        clusters=tuple(map(renamed_cluster, inventory.clusters)),
        files=tuple(rename("file", name) for name in inventory.files),
        choices=inventory.choices.model_copy(update={"excluded": excluded, "targets": targets}),
        average_disks=inventory.average_disks,
        derived_used=inventory.derived_used,
        estimates=inventory.estimates,
        estimated=inventory.estimated,
        has_list=inventory.has_list,
        vms=tuple(map(renamed_vm, inventory.vms)),
        hosts=tuple(
            hosts.model_copy(update={"server": rename_server(hosts.server, rename), **location(hosts)})
            for hosts in inventory.hosts
        ),
        datastores=tuple(datastore.model_copy(update=location(datastore)) for datastore in inventory.datastores),
        file_notes=tuple(map(renamed_note, inventory.file_notes)),
        choice_notes=tuple(map(renamed_note, inventory.choice_notes)),
    )


def rename_options(project: Project, rename: Callable[[str], str]) -> Project:
    """Return the project with every option renamed, also in the choice of compared designs."""
    if not project.options and project.comparison is None:
        return project
    names = {option.name: rename(option.name) for option in project.options}
    options = tuple(option.model_copy(update={"name": names[option.name]}) for option in project.options)
    comparison = project.comparison and tuple(
        design if design.option is None else ComparedDesign(option=names[design.option])
        for design in project.comparison
        if design.option is None or design.option in names
    )
    return with_answers(project, {"options": options or None, "comparison": comparison})
