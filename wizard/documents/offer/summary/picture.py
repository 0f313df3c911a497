"""The picture of the design in a document."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Figure
from wizard.documents.drawings.scene import scaled_scene
from wizard.documents.drawings.system.canvas import WIDTH, Detail
from wizard.documents.drawings.system.picture import View, design_picture
from wizard.documents.offer.crowding import Crowding
from wizard.documents.offer.source import DocumentSource
from wizard.documents.page_theme import TEXT_WIDTH


def picture_blocks(source: DocumentSource, detail: Detail | None = None) -> Iterator[Block]:
    """Yield the picture in the width of the text, if any machine is known."""
    if detail is None:
        detail = "page" if source.is_brief and not source.is_annex else "overview"
    # Each result of the drill says where the VMs run.
    state = next(iter(source.offer.sized.failures), None)
    has_captions = not (source.is_bill or source.is_report)
    view = View(
        detail,
        state,
        cluster=source.offer.design.main_index,
        has_captions=has_captions,
        is_plain=source.is_report,
        has_containers=bool(source.facts.guests.containers) and not source.is_report,
        node_models={model.part: model.label for model in source.offer.node_models},
    )
    picture = design_picture(source.offer.design, source.formatter, source.measure, view)
    if picture.scene.shapes:
        yield Figure(scaled_scene(picture.scene, TEXT_WIDTH / WIDTH), "", picture.description)


def front_picture_blocks(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    """Yield the picture of page 1 in the size that the page has room for."""
    if Crowding.NO_PICTURE not in crowding:
        yield from picture_blocks(source, "low" if Crowding.LOW_PICTURE in crowding else None)
