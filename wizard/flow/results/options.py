"""Switch between the designs of a project: the automatic one of each standard, and the user's named options."""

from __future__ import annotations

from itertools import count

from wizard.flow.offer.revision_labels import release_hardware
from wizard.flow.results.pins import clear_pins
from wizard.model.answers import with_answer, with_answers
from wizard.model.design import Design
from wizard.model.project import DesignOption, Project
from wizard.model.standard import DesignStandard
from wizard.model.text import Language, Text


def select_standard(project: Project, standard: DesignStandard) -> Project:
    """Return the project with the automatic design of a standard; a pinned manufacturer is kept."""
    changes = {"preferences.standard": standard, "preferences.vendor": project.preferences.vendor}
    return with_answers(clear_pins(release_hardware(project)), changes)


def keep_option(project: Project, design: Design, name: str) -> Project:
    """Return the project with a design's hardware stored under a name, in place of an option of that name."""
    option = DesignOption(name=name, configuration=design.configuration, preferences=project.preferences)
    return with_answer(project, "options", (*(other for other in project.options if other.name != name), option))


def select_option(project: Project, option: DesignOption) -> Project:
    """Return the project that offers an option's hardware, with the pins from which it can be changed further."""
    return with_answers(project, {"configuration": option.configuration, "preferences": option.preferences})


def selected_option(project: Project, design: Design | None) -> DesignOption | None:
    """Return the option that has the hardware of the offered design, if any."""
    hardware = project.configuration or (design and design.configuration)
    return next((option for option in project.options if option.configuration == hardware), None)


def unused_option_name(project: Project, language: Language) -> str:
    """Return a name for a further option."""
    taken = {option.name for option in project.options}
    names = (Text("Option {n}", n=number).render(language) for number in count(1))
    return next(name for name in names if name not in taken)
