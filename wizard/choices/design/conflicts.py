"""When no design fits: find the answers that conflict. Changing any one of them gives a design."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.choices.configurator.manufacturer import ANY_MANUFACTURER
from wizard.model.inputs.answers import differs_from_default, get_answer
from wizard.model.inputs.pins import HARDWARE_PINS, SEARCH_LIMITS
from wizard.model.inputs.project import Availability, Project
from wizard.model.labels.field_table import FIELDS
from wizard.model.labels.names import join_texts
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.text import Text
from wizard.project.answer_values import format_answer

_LIMITS = (
    *(f"availability.{name}" for name in Availability.model_fields if name != "ha"),
    *(f"preferences.{name}" for name in (*HARDWARE_PINS, *SEARCH_LIMITS, "rebuild_hours", "management_network")),
    "backup.own_network",
    "workload.growth_percent_per_year",
    "workload.data_growth_percent_per_year",
)
"""The answers that can rule out every design, and that have a default to return to."""
_GROUP_NEEDS = (
    ("gpu", None, Text("VMs with a GPU"), Text("Plan without GPUs")),
    ("protection", "replicas", Text("erasure coding"), Text("Use replicas")),
    ("apart", None, Text("VMs on separate nodes"), Text("Let them share nodes")),
)


def find_conflicts(pricer: ChangePricer) -> Iterator[PricedChange]:
    """Yield each change of one answer that gives a design without blockers. Its details name the answer."""
    for change in _single_changes(pricer.project):
        priced = pricer.price(change)
        if priced.design is not None:
            yield priced


def describe_conflict(conflicts: Sequence[PricedChange]) -> Text:
    """Return the headline of a project without a design."""
    answers = join_texts((conflict.details for conflict in conflicts if conflict.details is not None), "; ")
    if len(conflicts) > 1:
        return Text("These requirements conflict: {answers}", answers=answers)
    if conflicts:
        return Text("No design meets this requirement: {answer}", answer=answers)
    return Text("No topology meets every requirement")


def _single_changes(project: Project) -> Iterator[Change]:
    if (maker := project.preferences.vendor) is not None:
        answer = Text("servers from {value}", value=maker)
        yield Change.of_answers("preferences.vendor", ANY_MANUFACTURER, {"preferences.vendor": None}, answer)
    if get_answer(project, "availability.ha") is False:
        yield Change.of_answers("availability.ha", Text("Use HA"), {"availability.ha": True}, Text("no HA"))
    elif get_answer(project, "availability.ha"):
        yield Change.of_answers("availability.ha", Text("Plan without HA"), {"availability.ha": False}, Text("HA"))
    for path in _LIMITS:
        if path != "preferences.vendor" and differs_from_default(project, path):
            spec = FIELDS[path]
            value = format_answer(spec, get_answer(project, path))
            answer = spec.label if value is None else Text("{name} {detail}", name=spec.label, detail=value)
            yield Change.of_answers(path, Text("Remove: {answer}", answer=answer), {path: None}, answer)
    groups = project.workload.groups
    for field, default, answer, title in _GROUP_NEEDS:
        if any(getattr(group, field) != default for group in groups):
            without = tuple(group.model_copy(update={field: default}) for group in groups)
            yield Change.of_answers(f"workload.groups.{field}", title, {"workload.groups": without}, answer)
