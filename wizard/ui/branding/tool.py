"""The branding tool: edit the documents' design and standard texts, with a live preview."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.documents.offer.branding import BrandProblem
from wizard.flow.own_files import selected_brand_version
from wizard.model.inputs.brand import Brand, BrandFile
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.persistence.versions import StoredVersion
from wizard.ui.branding.editor import BrandEditor
from wizard.ui.branding.look import AppearanceCard, ColourField
from wizard.ui.branding.texts import TextsCard
from wizard.ui.branding.vendor_details import VendorDetailsCard
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.tools.editing_tool import EditingTool
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.graphics.preview import PdfPreview
from wizard.ui.widgets.scroll import ScrollArea

_DEBOUNCE_MS: Final = 300
_WIDE_PAGE_WIDTH = 400
_NARROW_PAGE_WIDTH = 300
_WIDE_WINDOW_WIDTH = 1100
"""Preview page widths, and the window width needed for the wide one [px]."""


class BrandingTool(EditingTool):
    """Fields on the left; a preview of the current offer, or of the bundled example, on the right."""

    guide_page = "branding"

    def __init__(self, session: Session, dialogs: Dialogs, parent: QWidget) -> None:
        super().__init__(session, dialogs, parent, tr("Branding"))
        self._service = session.services.load_branding()
        self._read_job = self.create_job()
        self._check_job = self.create_job()
        self._offer: Offer | None = None
        self._opened: tuple[Brand, StoredVersion] | None = None
        self.problems: tuple[BrandProblem, ...] = ()
        self.editor = BrandEditor(self)
        self._page_width = _WIDE_PAGE_WIDTH if parent.width() >= _WIDE_WINDOW_WIDTH else _NARROW_PAGE_WIDTH
        self._timer = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._timer.timeout.connect(self._validate_and_preview)

    # --- building ----------------------------------------------------------------------------------------------------

    def build(self) -> WorkSteps:
        """Build the fields, one card per step, and the preview."""
        self.add_section(self._build_header())
        column = QVBoxLayout()
        row = QHBoxLayout()
        row.addWidget(self._build_scroll_area(column), 1)
        self.add_section(row, 1)
        yield
        self.appearance = AppearanceCard(self.editor)
        column.addWidget(self.appearance)
        yield from self.appearance.build()
        self.vendor_details = VendorDetailsCard(self.editor, self.session.services.languages)
        column.addWidget(self.vendor_details)
        yield from self.vendor_details.build()
        self.texts = TextsCard(self.editor, self.session.services.languages)
        column.addWidget(self.texts)
        column.addStretch(1)
        yield
        self.preview = PdfPreview(self.session, self._page_width)
        row.addWidget(self.preview)
        self.add_section(self._build_buttons())
        yield
        self._connect_signals()
        self.load_selected()

    @property
    def initial_focus(self) -> QWidget:
        """The company name field."""
        return self.appearance.company

    def _build_header(self) -> QHBoxLayout:
        self.path_label = create_label("", "caption", wrap=True)
        self.path_label.setObjectName("brand-place")
        self.example_button = create_button(tr("Start from the example"), name="brand-example")
        self.open_button = create_button(tr("Open branding …"), name="open-brand")
        self.plain_button = create_button(
            tr("Use no branding"), name="no-brand", hint=tr("Offers use the plain default style; your files are kept")
        )
        row = QHBoxLayout()
        row.addWidget(self.path_label, 1)
        for widget in (self.example_button, self.open_button, self.plain_button):
            row.addWidget(widget)
        return row

    def _build_scroll_area(self, column: QVBoxLayout) -> ScrollArea:
        area = ScrollArea()
        area.setWidgetResizable(True)
        area.setFrameShape(QFrame.Shape.NoFrame)
        area.setMinimumWidth(360)
        inner = QWidget()
        inner.setObjectName("page")
        inner.setLayout(column)
        column.setContentsMargins(0, 0, 8, 0)
        column.setSpacing(14)
        area.setWidget(inner)
        return area

    def _build_buttons(self) -> QHBoxLayout:
        self.use_button = create_button(tr("Use as default"), "primary", name="use-brand")
        self.save_as_button = create_button(tr("Save to folder …"), name="save-brand-as")
        self.save_as_button.clicked.connect(self._on_save_as)
        return self.build_footer(self.use_button, self.save_as_button)

    def _connect_signals(self) -> None:
        self.editor.changed.connect(self._on_changed)
        self.texts.language_changed.connect(self._on_changed)
        self.texts.language.currentIndexChanged.connect(self.vendor_details.language.setCurrentIndex)
        self.vendor_details.language.currentIndexChanged.connect(self.texts.language.setCurrentIndex)
        self.example_button.clicked.connect(self._on_example)
        self.open_button.clicked.connect(lambda: self.confirm_leave(self._browse_for_brand))
        self.plain_button.clicked.connect(lambda: self.confirm_leave(self._deactivate_brand))
        for colour in self.appearance.colours:
            colour.pick_requested.connect(partial(self._on_pick, colour))
        fonts = partial(self.dialogs.ask_file, self, tr("Choose a font"), "*.ttf")
        logos = partial(self.dialogs.ask_file, self, tr("Choose a logo"), "*.png *.jpg *.jpeg")
        for key, name, field, choose in (
            ("logo", Text("Logo"), self.appearance.logo, logos),
            ("regular", Text("Font"), self.appearance.regular, fonts),
            ("semibold", Text("Semibold font"), self.appearance.semibold, fonts),
        ):
            field.choose_requested.connect(partial(self._choose_file, key, name, choose))

    @property
    def undoable_editor(self) -> BrandEditor:
        """The editor that holds the branding."""
        return self.editor

    @property
    def waiting(self) -> bool:
        """Whether validation or the preview is pending."""
        return self._timer.isActive() or self.preview.busy

    # --- showing -----------------------------------------------------------------------------------------------------

    def show_state(self) -> None:
        """Show the active branding, and enable saving if it is valid."""
        super().show_state()
        origin = self.editor.origin
        path = origin.path if origin else self._service.active_path
        if (opened := self._unedited_origin) is not None:
            place = tr("Opened, but not in use yet: {path}", path=str(opened.path))
        elif path is None:
            place = tr("No branding is in use: documents use the plain default style.")
        elif self.editor.replaceable_version is None:
            place = tr("“Use as default” creates a new branding. Your current one stays in {path}.", path=str(path))
        else:
            place = tr("In use: {path}", path=str(path))
        self.path_label.setText(place)
        self.plain_button.setVisible(path is not None)
        valid = not self.problems and not self.editor.rejected_inputs
        self.save_button.setEnabled(self.editor.dirty and valid)
        self.save_as_button.setEnabled(valid)

    def _on_changed(self) -> None:
        self.appearance.refresh()
        self.vendor_details.refresh()
        self.texts.refresh()
        self._timer.start()

    def _validate_and_preview(self) -> None:
        """Validate the branding, then render the preview."""
        service = self._service
        brand = self.editor.brand
        services = self.session.services
        languages = [services.language(code) for code in services.languages]
        make_offer = self._offer_factory()

        def validate() -> tuple[Offer, tuple[BrandProblem, ...]]:
            offer = make_offer()
            return offer, service.find_problems(brand, offer, languages)

        self._check_job.run("", tr("The pages cannot be rendered."), validate, partial(self._on_validated, brand))

    def _offer_factory(self) -> Callable[[], Offer]:
        """Return a function that builds the project's offer, or the bundled example's, which needs a sizing."""
        session = self.session
        services = self.session.services
        cached = self._offer
        assessment = session.assessment
        project = session.assessed_project or session.project
        on = services.today()
        if cached is not None:
            return lambda: cached
        if assessment is None or assessment.chosen is None:
            return lambda: self._service.example_offer(on)
        return lambda: services.make_offer(project, services.size(project, on), on=on, view="customer")

    def _on_validated(self, brand: Brand, result: tuple[Offer, tuple[BrandProblem, ...]]) -> None:
        self._offer, self.problems = result
        self.appearance.show_problems({problem.place: localise(problem.text) for problem in self.problems})
        self.texts.show_problems(self.problems)
        self.show_state()
        if self.problems:
            self.preview.status.setText(tr("The pages appear once the errors are corrected."))
            return
        offer = self._offer
        service = self._service
        language = self.session.services.language(self.texts.language_code)
        self.preview.show_document(lambda: service.render_preview(brand, offer, language))

    # --- files -------------------------------------------------------------------------------------------------------

    @staticmethod
    def selected_version() -> StoredVersion | None:
        """Return the version of the selected branding that is on disk now."""
        return selected_brand_version()

    def load_selected(self, status: str = "") -> None:
        """Read the selected branding into the editor, and then show a status."""
        self._read_job.run(
            tr("Reading …"),
            tr("The current branding cannot be read."),
            self._service.read_active,
            lambda result: self._on_loaded(status, *result),
            lambda: self._on_loaded("", self.editor.brand, self.editor.origin),
        )

    def _on_loaded(self, status: str, brand: Brand, origin: StoredVersion | None) -> None:
        if self.editor.dirty:  # The user has typed while the files were being read again.
            return
        if origin is None and not brand.name:  # A first branding starts with what was entered under Seller.
            terms = self.session.project.offer
            brand = replace(brand, name=terms.vendor, address=terms.address)
        self.editor.open(brand, origin)
        self.status.setText(status)
        self.mark_ready()

    def _on_example(self) -> None:
        self.editor.start_from(self._service.example_brand(), Text("Example loaded"))

    def _browse_for_brand(self) -> None:
        path = self.dialogs.ask_folder(self, tr("Branding folder (brand.toml)"))
        if path is None:
            return
        service = self._service
        self._read_job.run(
            tr("Reading …"),
            tr("The branding cannot be read."),
            lambda: service.read_for_editing(path),
            lambda result: self._on_opened(*result),
        )

    def _on_opened(self, brand: Brand, origin: StoredVersion) -> None:
        self.editor.start_from(brand, Text("Branding opened"))
        self._opened = self.editor.brand, origin
        self.show_state()

    @property
    def _unedited_origin(self) -> StoredVersion | None:
        """Where an opened branding comes from. Until it is edited, it is used there, so colleagues can share it."""
        if self._opened is None:
            return None
        brand, origin = self._opened
        return origin if brand is self.editor.brand and self.editor.replaceable_version is None else None

    def _deactivate_brand(self) -> None:
        service = self._service
        self._save_job.run(
            tr("Writing …"),
            tr("The selection cannot be saved."),
            lambda: service.activate_brand(None),
            lambda _: self._on_deactivated(),
            self.on_save_failed,
        )

    def _on_deactivated(self) -> None:
        self.editor.open(Brand(), None)
        self.on_save_succeeded(tr("Documents now use the plain default style."))

    def _on_pick(self, field: ColourField, colour: str) -> None:
        picked = self.dialogs.ask_colour(self, colour)
        if picked is not None:
            field.line.setText(picked)
            field.apply_text(picked)
            self.editor.end_edit()

    def _choose_file(self, field: str, name: Text, choose: Callable[[], Path | None]) -> None:
        path = choose()
        if path is None:
            return
        service = self._service

        def on_loaded(file: BrandFile) -> None:
            self.editor.set_field(field, file, name, merge_undo=False)

        self._read_job.run(tr("Reading …"), tr("The file cannot be read."), lambda: service.load_asset(path), on_loaded)

    def load_file(self, path: Path) -> None:
        """Load a dropped file as the logo."""
        self._choose_file("logo", Text("Logo"), lambda: path)

    def save_and_activate(self, *_: object) -> None:
        """Save the branding and use it for future offers."""
        brand = self.editor.brand
        origin = self.editor.replaceable_version

        def on_saved(saved: StoredVersion) -> None:
            self.editor.mark_saved(brand, saved)
            self.on_save_succeeded(tr("Now in use: {path}", path=str(saved.path)))

        if (opened := self._unedited_origin) is not None:
            self._save(partial(self._service.activate_brand, opened.path), lambda _: on_saved(opened))
        else:
            self._save(partial(self._service.save_edits, brand, origin), on_saved)

    def _on_save_as(self) -> None:
        path = self.dialogs.ask_folder(self, tr("Branding folder"))
        if path is not None:
            write = partial(self._service.save_copy, self.editor.brand, path)
            self._save(write, lambda folder: self.status.setText(tr("Created: {names}", names=str(folder))))

    def _save[Saved](self, write: Callable[[], Saved], on_saved: Callable[[Saved], None]) -> None:
        if self._save_job.busy:  # A second save would conflict with the first.
            return
        if self.problems or self.editor.rejected_inputs:
            self.on_save_failed()
            self.dialogs.show_errors(self, tr("The branding cannot be used yet."), tuple(self.invalid_input_lines()))
            return
        advice = tr("Your changes are still shown. “Save to folder” writes them to another folder.")
        self._save_job.run(
            tr("Writing …"), tr("The branding cannot be saved."), write, on_saved, self.on_save_failed, advice
        )

    def invalid_input_lines(self) -> Sequence[str]:
        """Return the errors that prevent saving."""
        invalid = [
            f"{localise(rejected.name)}: {rejected.message}" for rejected in self.editor.rejected_inputs.values()
        ]
        return invalid + [localise(problem.text) for problem in self.problems]
