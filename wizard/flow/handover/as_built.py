"""Compare a finished cluster's files with the sold design and produce an acceptance report to sign."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import fields, replace
from datetime import date
from hashlib import sha256
from pathlib import Path

from wizard.flow.handover.comparison import points, whose
from wizard.flow.handover.sold import sold
from wizard.flow.sizing import Sizer
from wizard.importers.inventory.read import import_files
from wizard.model.as_built import RESOURCES, Protocol
from wizard.model.assessment import Design
from wizard.model.brand import Brand
from wizard.model.cluster import Cluster
from wizard.model.existing import Extension
from wizard.model.faults import FileFault, InputFault
from wizard.model.offer import Offer
from wizard.model.project import Project
from wizard.model.text import Language, Text
from wizard.persistence.files import read_bytes
from wizard.persistence.reproducible import write_reproducible


def compare(
    project: Project,
    paths: Sequence[Path],
    sizer: Sizer,
    on: date,
    site: str | None = None,
) -> Protocol:
    """Compare one cluster's files or folders with the sold design; for a fleet, with the design of ``site``.

    Raises
    ------
    FileFault
        If a file cannot be read or does not describe a cluster.
    InputFault
        If there is no sold design to compare with.
    """
    files = list(dict.fromkeys(file for path in paths for file in _files(path)))
    cluster, notes = _read(files)
    what = sold(project, sizer, on)
    sized = _of_site(what.offer, site)
    rules = sizer.rulebook.with_changes(project.rules)
    parts = {one.part for one in sized.bill} & {one.part for one in what.offer.lines if one.counted}
    level = next((one.level for one in sizer.catalogue.subscriptions if one.product == "pve" and one.id in parts), None)
    return Protocol(
        title=project.title,
        customer=project.customer.name,
        vendor=what.offer.vendor,
        site=None if sized is what.offer.sized else site,
        date=on,
        basis=what.basis,
        points=points(sized, level, cluster, rules),
        notes=(*what.notes, *notes, *_doubts(sized, cluster)),
        tolerances=Text(
            "Memory matches if it is short by no more than {share:percent} plus {fixed:size}, reserved by firmware "
            "and kernel. Ceph sizes match within {drive:percent}; Ceph includes separate DB drives in them.",
            share=rules("built.memory_share"),
            fixed=int(rules("built.memory_fixed")),
            drive=rules("built.drive_share"),
        ),
        goods=what.goods,
        files=tuple((one.name, sha256(read_bytes(one)).hexdigest()) for one in files),
    )


def write_protocol(protocol: Protocol, directory: Path, language: Language, brand: Brand | None = None) -> Path:
    """Write the acceptance report as a PDF, by default in the user's branding. An edited earlier copy is kept.

    Raises
    ------
    SaveFault
        If it cannot be written.
    """
    from wizard.documents.as_built import protocol_document
    from wizard.documents.files import ascii_name
    from wizard.documents.offer.branding import dress
    from wizard.documents.pdf.document import document_pdf
    from wizard.persistence.brands import own_brand

    brand = brand or own_brand()
    if brand is not None and not protocol.vendor:
        protocol = replace(protocol, vendor=brand.particulars(language.code).vendor)
    document = protocol_document(protocol, language)
    words = (ascii_name(one, 40) for one in (document.title, protocol.customer, protocol.site or ""))
    path = directory / f"{'_'.join(filter(None, words))}_{protocol.date}.pdf"
    write_reproducible({path: document_pdf(document, dressed=dress(brand))}, directory)
    return path


def _files(path: Path) -> list[Path]:
    if not path.is_dir():
        return [path]
    found = sorted(one for one in path.glob("[!.]*") if one.suffix.casefold() in (".json", ".txt"))
    if not found:
        raise FileFault(path.name, [Text("the folder contains no .json or .txt files")])
    return found


def _read(files: Sequence[Path]) -> tuple[Cluster, list[Text]]:
    """Merge the files into one cluster. Two files of one kind are separate snapshots; the later one wins."""
    cluster = Cluster()
    notes: list[Text] = []
    told: dict[str, str] = {}
    for file in files:
        one = import_files([file]).cluster
        stated = {field.name: value for field in fields(one) if (value := getattr(one, field.name))}
        if not stated:
            reason = Text("contains no node or Ceph data: save the output of “{command}”", command=RESOURCES)
            raise FileFault(file.name, [reason])
        older = sorted({told[name] for name in stated if name in told and getattr(cluster, name) != stated[name]})
        notes += (
            Text("Where {old} and {new} differ, {new} takes precedence.", old=old, new=file.name) for old in older
        )
        told |= dict.fromkeys(stated.keys() - {"statuses"}, file.name)
        cluster = replace(replace(cluster, **stated), statuses=cluster.statuses + one.statuses)
    return cluster, notes


def _of_site(offer: Offer, site: str | None) -> Design | Extension:
    if offer.extension is not None or not offer.design.per_site:
        return offer.sized
    designs = {one.site: one.design for one in offer.design.per_site}
    if site is None or site not in designs:
        raise InputFault(
            Text(
                "Each site is a separate cluster. Specify the site these files belong to: {sites}",
                sites=", ".join(designs),
            )
        )
    return designs[site]


def _doubts(sized: Design | Extension, cluster: Cluster) -> Iterator[Text]:
    if names := ", ".join(one.file for one in cluster.statuses if whose(one, cluster) is None):
        yield Text(
            "Not compared: {names}. A status file requires the node list and must be named after its node.",
            names=names,
        )
    if cluster.nodes and (hosts := {one.host for one in cluster.osds} - {one.name for one in cluster.nodes}):
        yield Text("OSDs found on hosts that are not nodes of this cluster: {names}", names=", ".join(sorted(hosts)))
    if isinstance(sized, Extension):
        yield Text("For an extension, the nodes and their OSDs are compared; pools and storage entries are not.")
