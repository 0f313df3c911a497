"""Step 3: the sites and the links between them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from PySide6.QtWidgets import QWidget

from wizard.documents.drawings.site_map import site_map_alt_text, site_map_scene
from wizard.flow.project.answers import propose_site_link, remove_sites, rename_site, validated_copy
from wizard.model.project import Project, Site, SiteLink
from wizard.model.text import Text
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.text.parsers import NumberCodec, TextCodec
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.tables.table import RowsTable


def _role_options(project: Project) -> list[CellOption]:
    return [
        ("data", tr("data: runs VMs")),
        ("witness", tr("witness: vote only")),
        ("branch", tr("branch office")),
    ]


def _site_options(project: Project) -> list[CellOption]:
    return [(site.name, site.name) for site in project.sites]


def _endpoint_getter(index: int) -> Callable[[SiteLink], str]:
    def get_endpoint(link: SiteLink) -> str:
        return link.between[index]

    return get_endpoint


def _endpoint_setter(index: int) -> Callable[[Project, int, Any], Project]:
    def set_endpoint(project: Project, row: int, value: Any) -> Project:
        link = project.site_links[row]
        ends = (value, link.between[1]) if index == 0 else (link.between[0], value)
        links = list(project.site_links)
        links[row] = validated_copy(link, between=ends)
        return validated_copy(project, site_links=tuple(links))

    return set_endpoint


def _site_columns() -> tuple[EditableColumn, ...]:
    return (
        EditableColumn("name", Text("Site"), TextCodec(), setter=rename_site),
        EditableColumn("role", Text("Role"), TextCodec(), 220, options=_role_options),
    )


def _link_columns() -> tuple[EditableColumn, ...]:
    return (
        EditableColumn(
            "from",
            Text("From"),
            TextCodec(),
            160,
            options=_site_options,
            getter=_endpoint_getter(0),
            setter=_endpoint_setter(0),
            field="between",
        ),
        EditableColumn(
            "to",
            Text("To"),
            TextCodec(),
            160,
            options=_site_options,
            getter=_endpoint_getter(1),
            setter=_endpoint_setter(1),
            field="between",
        ),
        EditableColumn("rtt_ms", Text("Latency, ms"), NumberCodec("ms"), 130, numeric=True),
        EditableColumn("gbps", Text("Bandwidth, Gbit/s"), NumberCodec("Gbit/s"), 150, numeric=True),
    )


class SitesPage(Page):
    """Edits sites and their links; a single site needs no entry."""

    def __init__(self, session: Session) -> None:
        super().__init__(
            session,
            Text("Where will it run?"),
            Text(
                "No entry is needed for a single site. With several sites, the round-trip times determine what is "
                "possible."
            ),
        )

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the sites table, the map and the links table."""
        session = self.session
        self.sites = RowsTable(
            session,
            "sites",
            Text("Sites"),
            _site_columns(),
            self._new_site,
            remove_rows=self._on_remove_sites,
            allow_duplicate=False,
            implied=(Site(name=tr("Site {n}", n=1)),),
        )
        self.sites.empty_label.setText(tr("One site. If there are more, add the second one here."))
        self.links = RowsTable(
            session, "site_links", Text("Links"), _link_columns(), self._new_link, allow_duplicate=False
        )
        self.links.empty_label.setText(tr("No links yet. With two or more sites, add the links between them."))
        hint = tr("Leave unknown values empty: an unknown round-trip time is not zero.")
        for title, card_hint, table in ((tr("Sites"), "", self.sites), (tr("Links"), hint, self.links)):
            card = Card(title, card_hint)
            card.add(table)
            self.register_refreshable(table)
            yield card
            if table is self.sites:
                yield self._build_map_card()

    def _build_map_card(self) -> Card:
        self.map_card = Card(tr("Site map"))
        self.map = SceneWidget(tr("Sites and links"))
        self.map_card.add(self.map)
        return self.map_card

    def refresh_in_steps(self) -> WorkSteps:
        """Refresh the tables and redraw the map."""
        yield from super().refresh_in_steps()
        project, language = self.session.project, i18n.current_language()
        self.map_card.setVisible(bool(project.sites))
        self.map.setAccessibleDescription(site_map_alt_text(project, language))
        if project.sites:
            self.map.show_scene(lambda measure, width: site_map_scene(project, language, measure, width))

    def _new_site(self) -> Site:
        used_names = {site.name for site in self.session.project.sites}
        # An empty table already implies one site.
        number = 1 if used_names else 2
        while (name := tr("Site {n}", n=number)) in used_names:
            number += 1
        return Site(name=name)

    def _new_link(self) -> SiteLink | None:
        return propose_site_link(self.session.project)

    def _on_remove_sites(self, rows: set[int]) -> None:
        self.session.apply_change(remove_sites(self.session.project, rows), Text("Sites deleted"))
