"""Fix the servers with changes by hand that version 0.13.0 left released after a choice, such as a manufacturer.

Their hardware comes from the sent revision, or from the record of what the draft showed. A file with neither needs a
sizing, which ``flow/drafts/files.py`` does.
"""

from __future__ import annotations

from wizard.model.inputs.design_parts import parts_of
from wizard.model.inputs.part_requirements import record_requirements
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import revision_to_start_from, revision_with_same_hardware
from wizard.model.inputs.shown_design import ShownDesign
from wizard.model.inputs.standard import NO_TRADE_OFFS, TradeOffs
from wizard.model.parts.configuration import Configuration
from wizard.model.results.hand_changes import parts_to_fix_again


def with_changed_servers_fixed(project: Project, shown: ShownDesign | None) -> Project:
    """Return a project that was just read, with its changed servers fixed as they were sent or shown."""
    if not project.released_parts or project.existing.renewal_only:
        return project
    if (revision := revision_with_same_hardware(project)) is not None:
        # A project is its sent revision only while it equals the one that the revision stores.
        sent = _fields_as_sent(revision)
        return _with_fields_in_last_revision(project, sent).model_copy(update=sent)
    if shown is None:
        return project
    fields = _fields_that_fix(project, shown.configuration, shown.trade_offs)
    if fields and (revision := revision_to_start_from(project)) is not None:
        # Releasing servers asks for a new search only if the revision had them fixed.
        project = _with_fields_in_last_revision(project, _fields_as_sent(revision))
    return project.model_copy(update=fields)


def _fields_as_sent(revision: Revision) -> dict[str, object]:
    asked = revision.asked
    hardware = revision.unedited_configuration or revision.configuration
    if hardware is None:
        return {}
    stored = asked.budget.concessions or asked.kept_for
    return _fields_that_fix(asked, hardware, NO_TRADE_OFFS if stored is None else stored.trade_offs)


def _fields_that_fix(project: Project, hardware: Configuration, trade_offs: TradeOffs) -> dict[str, object]:
    released = parts_to_fix_again(project, hardware)
    if not released:
        return {}
    fixed = project.fixed_parts | released
    automatic = [part for part in parts_of(hardware) if part.at(project.main_cluster) not in fixed]
    return {
        "configuration": hardware,
        "automatic": tuple(part.name for part in automatic),
        "kept_for": record_requirements(project, automatic).with_trade_offs(trade_offs),
    }


def _with_fields_in_last_revision(project: Project, fields: dict[str, object]) -> Project:
    *earlier, last = project.revisions
    last = last.model_copy(update={"asked": last.asked.model_copy(update=fields)})
    return project.model_copy(update={"revisions": (*earlier, last)})
