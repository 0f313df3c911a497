"""Save a change to the vendor's catalogue from the Offer step."""

from __future__ import annotations

from collections.abc import Callable

from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.values.text import Text
from wizard.ui.runtime.worker import run_and_wait
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n


def save_catalogue_change(
    session: Session,
    change: Callable[[Catalogue], Catalogue],
    name: Text,
    project: Project | None = None,
    *,
    status: str = "",
) -> str:
    """Change, save and use the catalogue; ``project`` then becomes the current one. Return the reason if that fails.

    The window shows ``status`` once it has been rebuilt with the new catalogue.
    """
    services = session.services
    prices = services.prices
    result = run_and_wait(lambda: prices.change_active(change), services.faults)
    if result.bug_trace is not None:
        session.bug_found.emit(result.bug_trace)
    elif result.fault is not None:
        return " ".join(error_lines(result.fault, i18n.current_language()))
    else:
        if project is not None:
            session.apply_change(project, name)
        session.catalogue_saved.emit(status)
    return ""
