"""Fake services that respond immediately with fixed sample offers."""

from __future__ import annotations

import io
import json
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

from tests.support.documents import once, sample
from wizard.documents.pdfium import exclusive_pdfium
from wizard.flow.export_options import Order
from wizard.flow.opening import open_project, open_project_file
from wizard.flow.sizing import bundled_sizer
from wizard.model.imported.inventory import AuditEntry, Excluded, Guest, Hosts, Inventory, SourceFile, Totals
from wizard.model.inputs.brand import Brand
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import Fault, InputFault
from wizard.model.values.text import Language, Text
from wizard.model.values.units import GIB
from wizard.offer.business_case.yearly_costs import calculate_yearly_costs
from wizard.offer.defaults import running_defaults
from wizard.persistence.languages import LANGUAGES, language
from wizard.persistence.projects import write_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.persistence.sent_files import restore_sent_files
from wizard.prices.catalogue.service import CatalogueService
from wizard.process import run_in_process
from wizard.sending.branding import BrandingService
from wizard.sending.copies import CopyChoice
from wizard.sending.revisions import freeze_revision
from wizard.sending.save_conflicts import SaveConflict
from wizard.tender.service import TenderService
from wizard.ui.files.dialogs import ConflictChoice, Dialogs, UnsavedChoice
from wizard.ui.runtime.worker import repaint_while
from wizard.ui.state.services import Services


class InMemoryPreferences:
    """In-memory store of recent files and preferences for one test."""

    def __init__(self) -> None:
        self.files: list[Path] = []
        self.chosen: dict[str, str] = {}

    def paths(self) -> list[Path]:
        return self.files

    def remember(self, path: Path) -> None:
        self.files.insert(0, path)

    def forget(self, path: Path) -> None:
        self.files.remove(path)

    def get(self, name: str) -> str | None:
        return self.chosen.get(name)

    def set(self, name: str, value: str) -> None:
        self.chosen[name] = value


def size(project: Project, on: date, **_options: Any) -> Assessment:
    """Mimic the engine: reject a project without guests, and take the demand from the project."""
    if not project.workload.groups:
        raise InputFault(Text("workload.groups: no guests"))
    assessment = sample.assessment(sample.design())
    guests = sum(group.count for group in project.workload.groups)
    return replace(assessment, demand=replace(assessment.demand, guests=guests), budget_net=project.budget.net)


def explore(project: Project, assessment: Assessment) -> Assessment:
    """Return the assessment unchanged."""
    return assessment


def make_offer(project: Project, assessment: Assessment, *, on: date, view: str, renew: bool = False) -> Offer:
    offer = replace(sample.offer(), project=project, assessment=assessment, view=view)
    return replace(offer, costs=calculate_yearly_costs(offer, project.offer.costs, running_defaults()))


def write_pdf(offer: Offer, language: Any, order: Order) -> bytes:
    """Return two empty pages."""
    content = io.BytesIO()
    with exclusive_pdfium() as library, closing(library.PdfDocument.new()) as document:
        for _ in range(2):
            document.new_page(595, 842)
        document.save(content)
    return content.getvalue()


def write_order(
    offer: Offer, directory: Path, language: Any, order: Order, progress: Callable[[int], None] = print
) -> tuple[Path, ...]:
    paths = tuple(directory / f"offer.{kind}" for kind in order.kinds)
    for path in paths:
        path.write_text(json.dumps([offer.view, language.code, offer.project.customer.name]), encoding="utf-8")
    return paths


def send_order(
    project: Project,
    offer: Offer,
    path: Path,
    directory: Path,
    language: Any,
    order: Order,
    progress: Any = print,
    instead_of: str | None = None,
) -> tuple[Project, tuple[Path, ...]]:
    frozen = freeze_revision(project, offer, language)
    write_project(frozen, path, instead_of)
    return frozen, write_order(offer, directory, language, order, progress)


def read_inventory(paths: Any, language: Any, given: Any = None) -> Inventory:
    return Inventory(
        files=(SourceFile(name=paths[0].name, format="rvtools"),),
        totals=Totals(
            rows=12,
            guests=10,
            powered_on=9,
            powered_off=1,
            suspended=0,
            vcpus=40,
            memory_bytes=160 * GIB,
            provisioned_bytes=None,
            used_bytes=None,
        ),
        excluded=Excluded(template=2),
        hosts=Hosts(),
        audit=(AuditEntry(level="warning", text="2 templates were left out", where="vInfo"),),
        guests=tuple(
            Guest(
                name=f"vm{n}",
                key=str(n),
                power="on" if n else "off",
                vcpus=4,
                memory_bytes=16 * GIB,
                disk_bytes=100 * GIB,
            )
            for n in range(10)
        ),
    )


class CachedBranding(BrandingService):
    """The real service, but the example is sized once and equal previews are rendered once for all tests."""

    example_offer = staticmethod(cache(BrandingService().example_offer))
    _render = staticmethod(
        once._cache_output(lambda offer, language, brand: BrandingService().render_preview(brand, offer, language))
    )

    def render_preview(self, brand: Brand, offer: Offer, language: Language) -> bytes:
        return self._render(offer, language, brand)


def services(sizer: Callable[[Project, date], Assessment] = size) -> Services:
    preferences = InMemoryPreferences()
    return Services(
        sizer=bundled_sizer,
        run_task=run_in_process,
        rulebook=bundled_rulebook,
        part_names=lambda language: {"platform": {"p1": "Vendor P1"}, "backup_platform": {}, "cpu": {}, "drive": {}},
        offered_parts=lambda project, kind: (),
        currency=lambda: "EUR",
        vendor_details=lambda language: EMPTY_PARTICULARS,
        explore=explore,
        size=sizer,
        make_offer=make_offer,
        complete_offer=lambda offer, record, order: offer,
        warm_up=lambda: None,
        write_order=write_order,
        write_questionnaire=lambda path, language: None,
        write_pdf=write_pdf,
        list_slides=lambda offer, language, order: ("New platform", "The solution"),
        send_order=send_order,
        export_revision=restore_sent_files,
        read_project=open_project,
        read_project_file=open_project_file,
        write_project=write_project,
        read_inventory=read_inventory,
        language=language,
        prices=CatalogueService(),
        load_branding=CachedBranding,
        tender=TenderService(sizer),
        languages=LANGUAGES,
        recent=preferences,
        preferences=preferences,
        today=lambda: date(2026, 11, 22),
        faults=(Fault, OSError),
    )


@dataclass
class Answers(Dialogs):
    """Scripted responses to the native dialogs, and a record of the dialogs shown."""

    opening: Path | None = None
    saving: Path | None = None
    importing: list[Path] = field(default_factory=list)
    directory: Path | None = None
    leaving: UnsavedChoice = UnsavedChoice.CANCEL
    counting: ConflictChoice = ConflictChoice.NEITHER
    others: list[SaveConflict] = field(default_factory=list)
    shown_faults: list[tuple[str, tuple[str, ...]]] = field(default_factory=list)
    reports: list[str] = field(default_factory=list)
    folders: list[Path] = field(default_factory=list)
    initial_folders: list[str] = field(default_factory=list)
    asked: int = 0
    picking: Path | None = None
    phrase: str | None = None
    figures: list[str] = field(default_factory=list)
    agrees: bool = True
    confirmed: list[tuple[str, tuple[str, ...]]] = field(default_factory=list)
    unreadable: tuple[str, ...] = ()
    told: tuple[str, ...] = ()
    listing: Path | None = None
    colouring: str | None = None

    def ask_copy_choice(self, parent: Any, sold_label: str | None) -> CopyChoice | None:
        return CopyChoice()

    def ask_project_to_open(self, parent: Any) -> Path | None:
        return self.opening

    def ask_project_save_path(self, parent: Any, proposal: str) -> Path | None:
        return self.saving

    def ask_report_path(self, parent: Any, default_name: str) -> Path | None:
        return None if self.directory is None else self.directory / default_name

    def ask_questionnaire(self, parent: Any, names: Any, language: Any) -> tuple[Path, str] | None:
        return None if self.directory is None else (self.directory / "Questionnaire.xlsx", "en")

    def ask_inventory_files(self, parent: Any, initial: str = "") -> list[Path]:
        return self.importing

    def ask_file(self, parent: Any, title: str, endings: str) -> Path | None:
        return self.picking

    def ask_passphrase(self, parent: Any, name: str) -> str | None:
        return self.phrase

    def ask_missing_figure(self, parent: Any, lines: Sequence[str]) -> str | None:
        self.confirmed.append(("figure", tuple(lines)))
        return self.figures.pop(0) if self.figures else None

    def confirm(self, parent: Any, title: str, lines: Sequence[str], action: str) -> bool:
        self.confirmed.append((title, tuple(lines)))
        return self.agrees

    def show_about(self, parent: Any, lines: Sequence[str]) -> None:
        self.told = tuple(lines)

    def ask_folder(self, parent: Any, title: str, initial: str = "") -> Path | None:
        self.initial_folders.append(initial)
        return self.directory

    def ask_price_list(self, parent: Any) -> Path | None:
        return self.listing

    def ask_catalogue_to_open(self, parent: Any) -> Path | None:
        return self.opening

    def ask_catalogue_save_path(self, parent: Any, proposal: str) -> Path | None:
        return self.saving

    def ask_colour(self, parent: Any, initial: str) -> str | None:
        return self.colouring

    def ask_unsaved_changes(self, parent: Any, invalid_inputs: Sequence[str] = (), message: str = "") -> UnsavedChoice:
        self.asked += 1
        self.unreadable = tuple(invalid_inputs)
        return self.leaving

    def ask_save_conflict(self, parent: Any, conflict: SaveConflict, *, is_open_file: bool) -> ConflictChoice:
        self.others.append(conflict)
        return self.counting

    def show_errors(self, parent: Any, title: str, lines: tuple[str, ...]) -> None:
        self.shown_faults.append((title, lines))

    def wait_while(self, parent: Any, is_behind: Callable[[], bool]) -> bool:
        repaint_while(is_behind)
        return True

    def show_bug_report(self, parent: Any, details: str) -> None:
        self.reports.append(details)

    def show_file(self, path: Path) -> None:
        self.folders.append(path)

    def show_folder(self, path: Path) -> None:
        self.folders.append(path)
