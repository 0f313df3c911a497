"""A partner's house standard: a design standard with changed values, which each new project copies."""

from __future__ import annotations

from pydantic import ValidationError

from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DesignStandard, StandardRule
from wizard.model.values.input_model import InputModel
from wizard.persistence.rulebook import bundled_rulebook

HOUSE_STANDARD_SETTING = "house_standard"
_RULE_PREFIX = "standard."


class HouseStandard(InputModel):
    """The answers of a project that define its design standard."""

    standard: DesignStandard | None = None
    waived: tuple[StandardRule, ...] = ()
    rules: dict[str, int | float | str] = {}  # noqa: RUF012 (pydantic copies the default)


def house_standard_of(project: Project) -> HouseStandard:
    """Return a project's standard with its waivers and changed values."""
    rules = {id: value for id, value in project.rules.items() if id.startswith(_RULE_PREFIX)}
    return HouseStandard(standard=project.preferences.standard, waived=project.preferences.waived, rules=rules)


def read_house_standard(setting: str | None) -> HouseStandard | None:
    """Return the saved house standard, without rules that this version lacks; None if there is no valid one."""
    try:
        saved = HouseStandard.model_validate_json(setting or "")
    except ValidationError:
        return None
    known = {id: value for id, value in saved.rules.items() if id.startswith(_RULE_PREFIX) and id in bundled_rulebook()}
    return saved.model_copy(update={"rules": known})


def with_house_standard(project: Project, house: HouseStandard | None) -> Project:
    """Return the project with a copy of the house standard's values, so that it does not depend on the settings."""
    if house is None:
        return project
    rules = {id: value for id, value in project.rules.items() if not id.startswith(_RULE_PREFIX)} | house.rules
    return with_answers(
        project,
        {"preferences.standard": house.standard, "preferences.waived": house.waived or None, "rules": rules or None},
    )
