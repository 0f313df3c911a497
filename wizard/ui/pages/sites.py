"""Step 3: the sites and the links between them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, Final

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.documents.drawings.site_map import site_map_alt_text, site_map_scene
from wizard.flow.project.answers import get_answer, propose_site_link, validated_copy
from wizard.flow.project.site_layout import (
    SITE_TARGET_PATHS,
    LinkField,
    LinkKind,
    link_value,
    site_layout,
    site_names,
    with_link_value,
    with_standby_site,
)
from wizard.flow.results.sites import describe_layout_result
from wizard.model.project import Project, SiteLink
from wizard.model.standby import MANUAL_FAILOVER_NOTICE
from wizard.model.text import Text
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.pages.page import Page
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import NumberCodec, TextCodec
from wizard.ui.widgets.base import Card, create_label, set_style_property
from wizard.ui.widgets.collapsible import CollapsibleSection
from wizard.ui.widgets.fields.form import (
    CheckField,
    ChoiceField,
    FieldGrid,
    LineField,
    ValueAccessor,
    unknown_placeholder,
)
from wizard.ui.widgets.graphics.drawing import SceneWidget
from wizard.ui.widgets.site_layout import GroupSitesCard, SiteLayoutCard, create_sites_table
from wizard.ui.widgets.tab_order import set_visual_tab_order
from wizard.ui.widgets.tables.table import RowsTable

_ROOM_OPTIONS: Final = ((2, Text("two, and a third place for the vote")), (3, Text("three")))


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
    """Asks for the site layout and what it needs; the tables and the map are shown on request."""

    def __init__(self, session: Session) -> None:
        super().__init__(session, Text("Where will it run?"), Text("Choose what happens if a whole site is lost."))
        session.assessed.connect(self._show_result)

    def create_cards(self) -> Iterator[QWidget]:
        """Yield the choice with its result, the cards of each layout, and the details."""
        self.choice = SiteLayoutCard(self.session)
        self.result = create_label("", "label", wrap=True)
        self.result.setObjectName("layout-result")
        self.dim_while_outdated(self.result)
        self.register_refreshable(self.choice)
        yield self.choice
        yield self._build_options_card()
        self._branches = QWidget()
        self._branches_slot = QVBoxLayout(self._branches)
        self._branches_slot.setContentsMargins(0, 0, 0, 0)
        self.sites, self._sites_card = create_sites_table(self.session), Card(tr("Sites"))
        self._sites_card.add(self.sites)
        self._branches_slot.addWidget(self._sites_card)
        self.register_refreshable(self.sites)
        yield self._branches
        self.groups = GroupSitesCard(self.session)
        self.register_refreshable(self.groups)
        yield self.groups
        yield self._build_details()

    def _build_options_card(self) -> Card:
        self._options = card = Card()
        self._rooms, self._standby, self._targets = FieldGrid(), FieldGrid(), FieldGrid()
        rooms = ValueAccessor(
            lambda project: len(site_names(project, "data")), lambda _, count: self.choice.with_layout("rooms", count)
        )
        self.add_field(
            self._rooms, ChoiceField(self.session, "sites.rooms", Text("Rooms"), _ROOM_OPTIONS, accessor=rooms)
        )
        self._add_link_field(self._rooms, "rooms", "gbps", Text("Bandwidth between the rooms"))
        self._add_link_field(self._rooms, "rooms", "rtt_ms", Text("Latency between the rooms"))
        self._witness = self._add_link_field(self._rooms, "witness", "rtt_ms", Text("Latency to the third place"))
        standby = ValueAccessor(
            lambda project: bool(site_names(project, "standby")),
            lambda project, wanted: with_standby_site(project, i18n.current_language(), wanted=wanted),
        )
        name = Text("Also a standby site, in case all rooms are lost")
        self.add_field(self._rooms, CheckField(self.session, "sites.standby", name, accessor=standby))
        self._add_link_field(self._standby, "standby", "gbps", Text("Bandwidth to the standby site"))
        self._add_link_field(self._standby, "standby", "rtt_ms", Text("Latency to the standby site"))
        names = (Text("Site loss: data loss (RPO)"), Text("Site loss: restart time (RTO)"))
        for path, name in zip(SITE_TARGET_PATHS, names, strict=True):
            field = LineField(
                self.session, path, name, NumberCodec("min"), unit=tr("minutes"), placeholder=tr("no requirement")
            )
            self.add_field(self._targets, field)
        self._manual_note = create_label(localise(MANUAL_FAILOVER_NOTICE), "quiet", wrap=True)
        for widget in (self._rooms, self._standby, self._targets, self._manual_note, self.result):
            card.add(widget)
        return card

    def _add_link_field(self, grid: FieldGrid, kind: LinkKind, field: LinkField, name: Text) -> LineField:
        unit = "ms" if field == "rtt_ms" else "Gbit/s"
        accessor = ValueAccessor(
            partial(link_value, kind=kind, field=field), partial(with_link_value, kind=kind, field=field)
        )
        path, placeholder = f"site_links.{kind}.{field}", unknown_placeholder()
        line = LineField(
            self.session, path, name, NumberCodec(unit), unit=unit, placeholder=placeholder, accessor=accessor
        )
        self.add_field(grid, line)
        return line

    def _build_details(self) -> QWidget:
        self.details = CollapsibleSection(tr("Sites, links and map"), name="site-details")
        self.details.toggled.connect(self._on_details_toggled)
        self.map_card, self.map = Card(tr("Site map")), SceneWidget(tr("Sites and links"))
        self.map_card.add(self.map)
        self.links = RowsTable(
            self.session, "site_links", Text("Links"), _link_columns(), self._new_link, allow_duplicate=False
        )
        self.links.empty_label.setText(tr("No links yet. With two or more sites, add the links between them."))
        self.register_refreshable(self.links)
        card = Card(tr("Links"), tr("Leave unknown values empty: an unknown round-trip time is not zero."))
        card.add(self.links)
        for widget in (self.map_card, card):
            self.details.body.addWidget(widget)
        return self.details

    def _on_details_toggled(self, is_open: bool) -> None:
        """Move the table of sites, which is also shown while the details are closed."""
        (self.details.body if is_open else self._branches_slot).insertWidget(0, self._sites_card)
        self.refresh()

    def refresh_in_steps(self) -> WorkSteps:
        """Show the controls of the project's layout, and redraw the map."""
        project, language = self.session.project, i18n.current_language()
        layout, has_standby = site_layout(project), bool(site_names(project, "standby"))
        self._rooms.setVisible(layout == "rooms")
        self._witness.setVisible(bool(site_names(project, "witness")))
        for widget in (self._standby, self._manual_note):
            widget.setVisible(has_standby)
        self._targets.setVisible(has_standby or self._has_site_targets())
        self._branches.setVisible(layout != "single" and not self.details.is_open)
        self._show_result()
        yield from super().refresh_in_steps()
        self.map_card.setVisible(bool(project.sites))
        self.map.setAccessibleDescription(site_map_alt_text(project, language))
        if project.sites and self.details.is_open:
            self.map.show_scene(lambda measure, width: site_map_scene(project, language, measure, width))
        yield
        set_visual_tab_order(self)

    def _has_site_targets(self) -> bool:
        """Return whether a target is set or being typed, so that no requirement applies unseen."""
        is_editing = self._targets.isAncestorOf(self.window().focusWidget())
        return is_editing or any(get_answer(self.session.project, path) is not None for path in SITE_TARGET_PATHS)

    def _show_result(self) -> None:
        if not self.is_built:
            return
        project, assessment = self.session.assessed_project, self.session.assessment
        text, fits = describe_layout_result(project, assessment) if project and assessment else (None, True)
        self.result.setText(localise(text))
        self.result.setVisible(text is not None)
        self.refresh_dimmers()
        set_style_property(self.result, "level", "" if fits else "warning")
        layout = site_layout(self.session.project)
        has_fields = layout in ("rooms", "standby") or not self._targets.isHidden()
        self._options.setVisible(has_fields or (layout == "branches" and text is not None))

    def _new_link(self) -> SiteLink | None:
        return propose_site_link(self.session.project)
