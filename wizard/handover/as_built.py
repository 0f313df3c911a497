"""Compare a finished cluster's files with the sold design and produce an acceptance report to sign."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import fields, replace
from datetime import date
from hashlib import sha256
from pathlib import Path

from wizard.flow.sizing import Sizer
from wizard.handover.as_built_checks import compare_cluster, node_for_status
from wizard.handover.sold_design import find_sold_offer
from wizard.inventory.read_inventory import import_files
from wizard.model.delivery.as_built import RESOURCES_COMMAND, AsBuiltReport
from wizard.model.delivery.handover import cluster_instances
from wizard.model.imported.cluster_report import Cluster
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Subscription
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import FileFault, InputFault
from wizard.model.values.text import Language, Text
from wizard.paths import check_path
from wizard.persistence.files import read_bytes
from wizard.persistence.reproducible import write_reproducible


def compare_as_built(
    project: Project,
    paths: Sequence[Path],
    sizer: Sizer,
    on: date,
    site: str | None = None,
) -> AsBuiltReport:
    """Compare one cluster's files or folders with the sold design; for a fleet, with the design of ``site``.

    ``site`` is one of :func:`comparable_sites`, or the name of a site or room in the project.

    Raises
    ------
    FileFault
        If a file cannot be read or does not describe a cluster.
    InputFault
        If there is no sold design to compare with.
    """
    files = list(dict.fromkeys(file for path in paths for file in _expand_folder(path)))
    cluster, notes = _read_cluster(files)
    sale = find_sold_offer(project, sizer, on)
    sized = _design_for_site(sale.offer, site)
    rules = sizer.rulebook.with_changes(project.rules)
    parts = {line.part for line in sized.bill} & {line.part for line in sale.offer.lines if line.counted}
    plans = (part for part in sale.offer.design.configuration.parts().values() if isinstance(part, Subscription))
    level = next((plan.level for plan in plans if plan.product == "pve" and plan.id in parts), None)
    return AsBuiltReport(
        title=project.title,
        customer=project.customer.name,
        vendor=sale.offer.vendor,
        site=None if sized is sale.offer.sized else site,
        date=on,
        paper_size=sale.offer.paper_size,
        basis=sale.basis,
        points=compare_cluster(sized, level, cluster, rules),
        notes=(*sale.notes, *notes, *_comparison_caveats(cluster)),
        tolerances=Text(
            "Memory matches if it is short by no more than {share:percent} plus {fixed:size}, reserved by firmware "
            "and kernel. Ceph sizes match within {drive:percent}; Ceph includes separate DB drives in them.",
            share=rules("built.memory_share"),
            fixed=int(rules("built.memory_fixed")),
            drive=rules("built.drive_share"),
        ),
        goods=sale.goods,
        files=tuple((file.name, sha256(read_bytes(file)).hexdigest()) for file in files),
    )


def write_acceptance_report(
    report: AsBuiltReport, directory: Path, language: Language, brand: Brand | None = None
) -> Path:
    """Write the acceptance report as a PDF, by default in the user's branding. An edited earlier copy is kept.

    Raises
    ------
    SaveFault
        If it cannot be written.
    """
    from wizard.documents.files import ascii_name
    from wizard.documents.offer.branding import load_brand_style
    from wizard.documents.pdf.document import render_pdf
    from wizard.handover.documents.acceptance import build_protocol_document
    from wizard.persistence.brands import configured_brand

    brand = brand or configured_brand()
    if brand is not None and not report.vendor:
        report = replace(report, vendor=brand.particulars(language.code).vendor)
    document = build_protocol_document(report, language)
    name_parts = (ascii_name(part, 40) for part in (document.title, report.customer, report.site or ""))
    path = directory / f"{'_'.join(filter(None, name_parts))}_{report.date}.pdf"
    write_reproducible({path: render_pdf(document, brand_style=load_brand_style(brand))}, directory)
    return path


def _expand_folder(path: Path) -> list[Path]:
    if not check_path(path).is_folder:
        return [path]
    files = sorted(file for file in path.glob("[!.]*") if file.suffix.casefold() in (".json", ".txt"))
    if not files:
        raise FileFault(path.name, [Text("the folder contains no .json or .txt files")])
    return files


def _read_cluster(files: Sequence[Path]) -> tuple[Cluster, list[Text]]:
    """Merge the files into one cluster. Two files of one kind are separate snapshots; the later one wins."""
    cluster = Cluster()
    notes: list[Text] = []
    source_by_field: dict[str, str] = {}
    for file in files:
        snapshot = import_files([file]).cluster
        values = {field.name: value for field in fields(snapshot) if (value := getattr(snapshot, field.name))}
        if not values:
            reason = Text("contains no node or Ceph data: save the output of “{command}”", command=RESOURCES_COMMAND)
            raise FileFault(file.name, [reason])
        older = sorted(
            {
                source_by_field[name]
                for name in values
                if name in source_by_field and getattr(cluster, name) != values[name]
            }
        )
        notes += (
            Text("Where {old} and {new} differ, {new} takes precedence.", old=old, new=file.name) for old in older
        )
        source_by_field |= dict.fromkeys(values.keys() - {"statuses"}, file.name)
        cluster = replace(replace(cluster, **values), statuses=cluster.statuses + snapshot.statuses)
    return cluster, notes


def _design_for_site(offer: Offer, site: str | None) -> Design:
    if not offer.design.has_nodes:
        raise InputFault(Text("The offer describes no nodes, so there is nothing to compare with these files."))
    if not offer.design.per_site:
        return offer.sized
    clusters = offer.design.clusters
    designs = {instance.label: instance.cluster.design for instance in cluster_instances(offer.design)}
    for cluster in clusters:
        if cluster.role != "further":
            designs |= dict.fromkeys(cluster.rooms, cluster.design)
    designs |= {cluster.name: cluster.design for cluster in clusters}
    if site is None or site not in designs:
        labels = []
        for cluster in clusters:
            if cluster.count > 1:
                labels.append(f"{cluster.key} #1 … #{cluster.count}")
            else:
                labels.append(cluster.key or "")
        text = Text("Each site is a separate cluster. Specify the site these files belong to: {sites}")
        raise InputFault(text.filled(sites=", ".join(labels)))
    return designs[site]


def comparable_sites(design: Design) -> list[str]:
    """Return the label of each cluster of a fleet, with each identical branch on its own; none for a single cluster."""
    if not design.per_site:
        return []
    return [instance.label for instance in cluster_instances(design)]


def _comparison_caveats(cluster: Cluster) -> Iterator[Text]:
    if names := ", ".join(status.file for status in cluster.statuses if node_for_status(status, cluster) is None):
        yield Text(
            "Not compared: {names}. A status file requires the node list and must be named after its node.",
            names=names,
        )
    if cluster.nodes and (hosts := {osd.host for osd in cluster.osds} - {node.name for node in cluster.nodes}):
        yield Text("OSDs found on hosts that are not nodes of this cluster: {names}", names=", ".join(sorted(hosts)))
