"""The buyer's files that belong to the open project."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from wizard.tender.service import PreparedBid, TenderService


class TenderFiles:
    """What the tender tool has opened, so that it can return there and Documents can write the bid."""

    def __init__(self) -> None:
        self.requirements_path: Path | None = None
        self.schedule_path: Path | None = None
        self.place: tuple[int, int] | None = None
        """The page and the row at which the tender tool was left."""
        self.bid: PreparedBid | None = None
        """The requirement list that was opened last."""

    def remember(self, service: TenderService, project_path: Path | None) -> None:
        """Let a saved project reopen the buyer's list."""
        if project_path is not None and self.requirements_path is not None:
            service.remember_list(project_path, self.requirements_path, self.schedule_path)

    def start_project(self) -> None:
        """Forget the files of the previous project."""
        self.requirements_path = None
        self.schedule_path = None
        self.place = None
        self.bid = None
