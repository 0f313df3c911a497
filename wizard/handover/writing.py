"""Write the files of a handover, and warn of what they leave out."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from wizard.handover.installation.current_vms import unplaced_warnings
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault, sanitise_line
from wizard.model.values.text import Language, Text
from wizard.paths import check_path


def write_handover(plan: HandoverPlan, folder: Path, language: Language) -> tuple[Path, ...]:
    """Write all files or none and return their paths, runbook first. Files edited by the user are kept.

    Raises
    ------
    InputFault
        If names or addresses conflict, or the folder holds the handover of another offer.
    SaveFault
        If a file cannot be written.
    """
    from wizard.handover.documents.folder import handover_files
    from wizard.persistence.reproducible import write_reproducible

    if plan.faults:
        raise InputFault(*plan.faults)
    files = {folder / name: content for name, content in handover_files(plan, language).items()}
    runbook = folder / "runbook.md"
    if check_path(runbook).is_file and not _is_same_offer(runbook.read_bytes(), files[runbook], plan.offer):
        reason = Text(
            "{folder} contains the handover files for another offer. Choose an empty folder.", folder=str(folder)
        )
        raise InputFault(reason)
    write_reproducible(files, None, replace_unedited=True)
    return tuple(files)


def _is_same_offer(old_runbook: bytes, new_runbook: bytes, offer: Offer) -> bool:
    """Compare the subtitles of two runbooks: "Offer NUMBER · customer · title".

    A draft's automatic number depends on its content, so the number is compared only if no customer is named.
    """
    subtitle = [line for line in new_runbook.splitlines() if line][1]
    identity = subtitle[subtitle.index(" · ".encode() if offer.project.customer.name.strip() else b" ") :]
    return any(line.endswith(identity) for line in old_runbook.splitlines())


def handover_warnings(plan: HandoverPlan, folder: Path) -> Iterator[Text]:
    """Warn of guests without a node, unused overrides and leftovers of an earlier plan, which may hold user edits."""
    if plan.changes is None:  # the changes name them too
        yield from unplaced_warnings(plan.installations)
    for key in plan.unused:
        yield Text("this design has no entry “{key}”", key=sanitise_line(key, 80))
    for kind, present in (("machines", plan.machines), ("clusters", plan.installations)):
        for path in sorted({*folder.glob(f"{kind}/*")} - {folder / kind / item.name for item in present}):
            yield Text("{path} is left over from an earlier plan; do not hand it over", path=str(path))
