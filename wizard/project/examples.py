"""Project templates: the examples in ``templates/examples`` without their fictitious customers."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.pictogram import PictogramExtra
from wizard.model.values.text import Language, Text

if TYPE_CHECKING:
    from wizard.model.inputs.project import Project


@dataclass(frozen=True, slots=True)
class ProjectTemplate:
    """A starter project with its title and a one-sentence description."""

    id: str
    title: Text
    description: Text
    nodes_per_site: tuple[int, ...]
    """Number of machines at each site, as shown in the template's picture."""
    extra_device: PictogramExtra = ""

    @property
    def path(self) -> Path:
        """Path of the example project it is based on."""
        return asset_folder(AssetKind.TEMPLATES) / "examples" / f"{self.id}.json"


PROJECT_TEMPLATES: Final = (
    ProjectTemplate(
        "branch-shop",
        Text("Shop"),
        Text("One server for tills, files and cameras, without failover."),
        (1,),
    ),
    ProjectTemplate(
        "branch-office", Text("Branch office"), Text("Two small servers; if one fails, the other takes over."), (2,)
    ),
    ProjectTemplate(
        "small-company-ha",
        Text("Small company with HA"),
        Text("Office servers on two nodes, with at most 15 minutes of data loss."),
        (2,),
        "witness",
    ),
    ProjectTemplate(
        "vmware-replacement",
        Text("VMware replacement"),
        Text("100 VMs migrate to a cluster that loses no data in a failure."),
        (4,),
    ),
    ProjectTemplate(
        "san-reuse",
        Text("Existing SAN"),
        Text("New nodes for existing storage, with a copy on tape."),
        (3,),
        "storage",
    ),
    ProjectTemplate(
        "data-centre", Text("Data centre"), Text("750 VMs; tolerates two simultaneous node failures."), (17,)
    ),
    ProjectTemplate(
        "two-sites",
        Text("Two sites"),
        Text("One cluster across two sites, with a witness at a third."),
        (2, 2),
        "witness",
    ),
    ProjectTemplate(
        "standby-site", Text("Standby"), Text("A main site mirrored to a remote site, with manual failover."), (3, 3)
    ),
    ProjectTemplate(
        "fleet",
        Text("Branch network"),
        Text("Headquarters and six branches, each with its own server."),
        (3, 1, 1, 1, 1, 1, 1),
    ),
    ProjectTemplate(
        "server-check", Text("Server check"), Text("Are three servers enough, and what would extend their life?"), (3,)
    ),
)


def sample_files() -> dict[str, Path]:
    """Return the sample inventory, price list and requirement list, keyed by their names."""
    return {path.name: path for path in sorted((asset_folder(AssetKind.TEMPLATES) / "samples").iterdir())}


def example_files() -> dict[str, Path]:
    """Return the example projects, storage layouts and sample files, keyed by the file name to copy them to."""
    layouts = sorted((asset_folder(AssetKind.TEMPLATES) / "layouts").glob("*.json"))
    projects = {f"{template.id}.rackwright": template.path for template in PROJECT_TEMPLATES}
    return projects | {layout.name: layout for layout in layouts} | sample_files()


def copy_example(source: Path, path: Path) -> Path | None:
    """Copy an example file.

    Returns
    -------
    Path or None
        The new location of the file that was previously at ``path``, if any.

    Raises
    ------
    SaveFault
        If it could not be written.
    """
    from wizard.persistence.files import write_file
    from wizard.persistence.versions import write_with_backup

    path.parent.mkdir(parents=True, exist_ok=True)
    return write_with_backup(path, lambda: write_file(path, source.read_bytes(), keep_previous=False))


def project_from_template(template: ProjectTemplate, language: Language) -> Project:
    """Return a new project from a template, without a customer and with names translated."""
    from wizard.model.inputs.project import Customer
    from wizard.persistence.projects import read_project
    from wizard.project.answers import validated_copy

    example = read_project(template.path)
    site_names = {site.name: language.translate(site.name) for site in example.sites}
    groups = tuple(
        validated_copy(
            group, name=language.translate(group.name), **({"site": site_names[group.site]} if group.site else {})
        )
        for group in example.workload.groups
    )
    links = tuple(
        validated_copy(link, between=(site_names[link.between[0]], site_names[link.between[1]]))
        for link in example.site_links
    )
    return validated_copy(
        example,
        title=language.translate(example.title),
        customer=Customer.model_validate({"language": language.code} if language.code != "en" else {}),
        workload=validated_copy(example.workload, groups=groups),
        sites=tuple(validated_copy(site, name=site_names[site.name]) for site in example.sites),
        site_links=links,
    )
