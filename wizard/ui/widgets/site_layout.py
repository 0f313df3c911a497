"""The choice of a site layout, and the tables of the Sites step."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QWidget

from wizard.choices.sites.site_choices import (
    LAYOUT_TITLES,
)
from wizard.documents.drawings.site_layouts import site_layout_scene
from wizard.model.inputs.project import Project, Site
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.answers import remove_sites, rename_site, with_answer
from wizard.project.branch_standby import branch_rows, covers_branches, with_branches_covered
from wizard.project.default_names import naming_language
from wizard.project.site_layout import (
    MainLayout,
    SiteLayout,
    describe_removed_input,
    main_layout,
    new_site,
    site_guest_count,
    site_ha,
    site_layouts,
    unused_site_name,
    with_main_layout,
    with_site_ha,
    with_site_layout,
    with_site_role,
)
from wizard.self_assessment import wording
from wizard.ui.models.columns import CellOption, EditableColumn
from wizard.ui.state.session import Session
from wizard.ui.text import screen_reader
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import NumberCodec, TextCodec
from wizard.ui.widgets.base import Card, create_label, set_checked_silently
from wizard.ui.widgets.graphics.tile import TileButton
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.tables.table import RowsTable

_INPUT_PREFIXES: Final[dict[SiteLayout, tuple[str, ...]]] = {
    "single": ("site", "availability.site_"),
    "rooms": ("site_links.rooms", "site_links.witness"),
    "standby": ("site_links.standby", "availability.site_"),
    "branches": ("sites.", "sites:"),
}
"""The paths of the inputs that disappear with a layout."""
_BRANCH_COVER_TITLE: Final = Text("The standby site takes over the branches too")
_MIN_TILE_WIDTH: Final = 130


class LayoutChoice(Card):
    """What each view of the layouts has below them: the tick for branches, and what the last choice removed."""

    branch_added = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._removed: tuple[Project, Text | None] | None = None

    def add_foot(self, details: QWidget) -> None:
        """Add the tick for branches, a widget with their details, and the note."""
        self.branches = QCheckBox(tr("Branches with their own servers"))
        self.branches.setObjectName("layout-branches")
        self.branches.setAccessibleName(self.branches.text())
        self.branches.toggled.connect(self._on_branches_toggled)
        self.branch_row = QHBoxLayout()
        self.branch_row.addWidget(self.branches, 0, Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignTop)
        self.body.addLayout(self.branch_row)
        self.add(details)
        self.removed_note = create_label("", "caption", wrap=True)
        self.add(self.removed_note)

    def refresh(self) -> None:
        """Check the project's layouts, and say what the last choice removed until the project changes again."""
        project = self._session.project
        set_checked_silently(self.branches, _has_branches(project))
        note = self._removed[1] if self._removed is not None and self._removed[0] is project else None
        self.removed_note.setText(localise(note))
        self.removed_note.setVisible(note is not None)

    def with_layout(self, layout: SiteLayout, rooms: int = 2, *, wanted: bool = True) -> Project:
        """Return the project with or without a layout, and remember what that removes."""
        project = with_site_layout(
            self._session.project, layout, naming_language(self._session.project), rooms, wanted=wanted
        )
        self._note_removed_input(project)
        return project

    def _note_removed_input(self, project: Project) -> None:
        """Remember what a change to ``project`` removes, and drop the invalid input of the fields that disappear."""
        before = self._session.project
        note = describe_removed_input(before, project)
        self._removed = project, note
        if note is not None:
            screen_reader.announce(localise(note), "sites")
        remaining = site_layouts(project)
        layouts = remaining if "single" in remaining else site_layouts(before) - remaining - {"single"}
        for layout in layouts:
            for path in [path for path in self._session.rejected_inputs if path.startswith(_INPUT_PREFIXES[layout])]:
                self._session.rejected_inputs.drop(path)

    def choose(self, project: Project, title: Text) -> None:
        """Make a project with another layout the current one."""
        self._note_removed_input(project)
        self._session.apply_change(project, title)
        self.refresh()

    def _on_branches_toggled(self, is_checked: bool) -> None:
        self._session.apply_change(self.with_layout("branches", wanted=is_checked), Text("Branches"))
        self.refresh()
        if is_checked:
            self.branch_added.emit()


class SiteLayoutCard(LayoutChoice):
    """The self-assessment's tile for each of the three layouts."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.setProperty("role", "")
        self.body.setContentsMargins(0, 0, 0, 0)
        self.tiles: dict[MainLayout, TileButton] = {}
        columns = ResponsiveColumns(len(LAYOUT_TITLES), _MIN_TILE_WIDTH, gaps=(12, 12))
        for layout in LAYOUT_TITLES:
            title = wording.PLAIN_LAYOUT_TITLES[layout]
            text = localise(wording.LAYOUT_EFFECTS[layout])
            tile = TileButton(localise(title), text, name=f"layout-{layout}", picture=site_layout_scene(layout))
            tile.setCheckable(True)
            tile.toggled.connect(self._on_toggled)
            self.tiles[layout] = tile
            columns.add(tile)
        self.add(columns)
        self.cover = QCheckBox(localise(_BRANCH_COVER_TITLE))
        self.cover.setObjectName("standby-branches")
        self.cover.setAccessibleName(self.cover.text())
        self.cover.toggled.connect(self._on_cover_toggled)
        self.add_foot(self.cover)

    def refresh(self) -> None:
        """Check the project's layout."""
        for layout, tile in self.tiles.items():
            set_checked_silently(tile, layout == main_layout(self._session.project))
        self.cover.setVisible(bool(branch_rows(self._session.project)))
        set_checked_silently(self.cover, covers_branches(self._session.project))
        super().refresh()

    def _on_cover_toggled(self, is_checked: bool) -> None:
        project = with_branches_covered(self._session.project, is_covered=is_checked)
        self._session.apply_change(project, _BRANCH_COVER_TITLE)

    def _on_toggled(self) -> None:
        sender = self.sender()
        layout = next(layout for layout, tile in self.tiles.items() if tile is sender)
        self.choose(
            with_main_layout(self._session.project, layout, naming_language(self._session.project)),
            LAYOUT_TITLES[layout],
        )


def _role_options(project: Project) -> list[CellOption]:
    return [
        ("data", tr("runs VMs")),
        ("witness", tr("witness only")),
        ("branch", tr("branch office")),
        ("standby", tr("standby")),
    ]


def _ha_options(project: Project) -> list[CellOption]:
    return [(True, tr("yes")), (False, tr("no")), ("mixed", tr("for some"))]


def _set_site_ha(project: Project, row: int, value: Any) -> Project:
    if site_ha(project, project.sites[row]) is None:
        raise InputFault(Text("No VMs run at this site in normal operation."))
    return with_site_ha(project, row, ha=value) if isinstance(value, bool) else project


def _set_site_rpo(project: Project, row: int, value: Any) -> Project:
    if value is not None and site_ha(project, project.sites[row]) is None:
        raise InputFault(Text("No VMs run at this site in normal operation."))
    return with_answer(project, f"sites.{row}.rpo_minutes", value)


def _keep_guest_count(project: Project, _row: int, _value: Any) -> Project:
    """Let whole rows be pasted, although this column is calculated."""
    return project


def _has_branches(project: Project) -> bool:
    return "branches" in site_layouts(project)


def create_sites_table(session: Session) -> RowsTable:
    """Create the table of sites."""
    name = EditableColumn("name", Text("Site"), TextCodec(), setter=rename_site)
    role = EditableColumn(
        "role", FIELDS["sites.role"].label, TextCodec(), 160, options=_role_options, setter=with_site_role
    )
    ha = EditableColumn(
        "ha",
        FIELDS["sites.ha"].label,
        TextCodec(),
        130,
        options=_ha_options,
        getter=lambda site: site_ha(session.project, site),
        setter=_set_site_ha,
        is_visible=_has_branches,
    )
    count = EditableColumn(
        "count", FIELDS["sites.count"].label, NumberCodec(whole=True), 110, numeric=True, is_visible=_has_branches
    )
    guests = EditableColumn(
        "guests",
        Text("VMs each"),
        NumberCodec(whole=True),
        80,
        numeric=True,
        getter=lambda site: site_guest_count(session.project, site.name),
        setter=_keep_guest_count,
        is_read_only=True,
        is_visible=_has_branches,
    )
    rpo = EditableColumn(
        "rpo_minutes",
        Text("Data loss, min"),
        NumberCodec("min"),
        120,
        numeric=True,
        setter=_set_site_rpo,
        is_visible=lambda project: (
            _has_branches(project) or any(site.rpo_minutes is not None for site in project.sites)
        ),
    )
    columns = (name, role, count, guests, ha, rpo)

    def remove_rows(rows: set[int]) -> None:
        session.apply_change(remove_sites(session.project, rows), Text("Sites deleted"))

    def implied() -> tuple[Site]:
        return (Site(name=unused_site_name((), naming_language(session.project))),)

    table = RowsTable(
        session,
        "sites",
        Text("Sites"),
        columns,
        lambda: new_site(session.project, naming_language(session.project)),
        remove_rows=remove_rows,
        allow_duplicate=False,
        implied=implied,
    )
    table.empty_label.setText(tr("One site. If there are more, add the second one here."))
    # Two columns show the VMs, which change without the rows.
    session.project_changed.connect(table.view.viewport().update)
    return table
