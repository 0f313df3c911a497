"""Find texts in the blocks of a document."""

from wizard.documents.blocks import Block, FactList, Heading, Table
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.offer.technical.prerequisites import prerequisite_blocks
from wizard.model.results.backup import (
    BackupDesign,
    BackupRange,
    CopyRule,
    ObjectCopy,
    OffsiteCopy,
    RemovableCopy,
    TapeCopy,
)
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH, Text
from wizard.model.values.units import GIB, TIB


def prerequisites(offer: Offer) -> dict[object, tuple[object, ...]]:
    rows: list[tuple[object, ...]] = []
    for block in prerequisite_blocks(offer_source(offer, ENGLISH)):
        if isinstance(block, Table):
            rows += (row.cells for row in block.rows)
        elif isinstance(block, FactList):
            rows += ((fact.label, fact.value) for fact in block.facts)
    return {label: tuple(str(value).replace("\u00a0", " ") for value in values) for label, *values in rows}


BACKUP = BackupDesign(
    servers=3,
    snapshots_kept=34,
    stored=BackupRange(18 * TIB, 27 * TIB, 42 * TIB),
    usable_bytes=60 * TIB,
    layout="draid2",
    backup_window_minutes=190,
    restore_largest_minutes=42,
    restore_all_minutes=2_880,
    offsite="pbs",
    side_by_side=2,
    verify_minutes=600,
    cores_needed=10,
    memory_needed_bytes=64 * GIB,
    special_needed_bytes=448 * GIB,
    oldest_days=366,
    encrypted=True,
    domains=4,
    domains_cost_bytes=5 * TIB,
    offsite_copy=OffsiteCopy("pbs", "pull", 5, 700 * GIB, 9, 170, 340, 500, 130, 26 * TIB, 30, 95, ship=True),
    tape=TapeCopy("t", "Tape library", 1, "lto", "LTO-9", 4, 6, 11, by_hand=False),
    removable=RemovableCopy("r", "Disk cartridge", 2, 8, 7 * TIB),
    object_store=ObjectCopy(12 * TIB, 2 * TIB),
    copy_rule=CopyRule(4, 3, ("disk", "tape"), 3, 2, 2, 0, 1, (Text("No copy is offline"),)),
)


def blocks_by_heading(offer: Offer) -> dict[str, list[Block]]:
    """Return the blocks of the complete document, grouped by heading anchor."""
    sections: dict[str, list[Block]] = {"": []}
    for block in offer_document(offer, ENGLISH).blocks:
        if isinstance(block, Heading):
            sections[block.anchor] = []
        else:
            sections[list(sections)[-1]].append(block)
    return sections


def with_plain_spaces(value: object) -> str:
    return str(value).replace("\u00a0", " ")


def fact_lines(blocks: list[Block]) -> list[str]:
    return [
        with_plain_spaces(f"{fact.label}: {fact.value}")
        for block in blocks
        if isinstance(block, FactList)
        for fact in block.facts
    ]
