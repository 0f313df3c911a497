"""Composition root of the desktop application: wires the window to the engine and to file I/O."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import cache, partial
from pathlib import Path
from threading import Thread
from types import TracebackType
from typing import TYPE_CHECKING

from PySide6.QtCore import QLocale, QTimer
from PySide6.QtWidgets import QApplication

from wizard.persistence.home import recent_files, remembered
from wizard.persistence.languages import LANGUAGES, language
from wizard.persistence.log import watch_crashes, write_log
from wizard.process import rare_collection
from wizard.traces import trace_of
from wizard.ui.help.versions import versions
from wizard.ui.runtime.responsiveness import keep_pace, tidy
from wizard.ui.shell.window import Window
from wizard.ui.text import i18n
from wizard.ui.theme import Mode, Theme, load_fonts

if TYPE_CHECKING:
    from wizard.flow.export.branding import BrandDesk
    from wizard.flow.inventory.importing import Draft, Reading
    from wizard.flow.ordering import Order
    from wizard.flow.sizing import Sizer
    from wizard.model.assessment import Assessment
    from wizard.model.commercial import Particulars
    from wizard.model.inventory import Inventory
    from wizard.model.offer import Offer, OfferChange, View
    from wizard.model.project import Project
    from wizard.model.text import Language
    from wizard.persistence.settings import Settings
    from wizard.process import Run
    from wizard.ui.state.services import Services

# Keep this module quick to import: the start page is shown before the rest of the program is imported.


class _Memory:
    """Recent files and preferences, stored in the settings file. Write errors are ignored.

    Writing can take a tenth of a second, so it runs in a background thread.
    """

    def __init__(self) -> None:
        self._writing: Thread | None = None

    def paths(self) -> list[Path]:
        """Return the recent files; some may no longer exist."""
        self._wait()
        return recent_files()

    def remember(self, path: Path) -> None:
        """Move a file to the top of the recent files."""
        self._change(lambda settings: settings.with_recent(path))

    def forget(self, path: Path) -> None:
        """Remove a file from the recent files."""
        self._change(lambda settings: settings.without_recent(path))

    def get(self, name: str) -> str | None:
        """Return a preference, or None if it is not set."""
        self._wait()
        return remembered(name)

    def set(self, name: str, value: str) -> None:
        """Store a preference."""
        self._change(lambda settings: settings.model_copy(update={name: value}))

    def _change(self, change: Callable[[Settings], Settings]) -> None:
        from wizard.persistence.faults import SaveFault
        from wizard.persistence.settings import change_settings

        def work() -> None:
            with suppress(SaveFault):
                change_settings(change)

        self._wait()
        self._writing = Thread(target=work, name="settings")
        self._writing.start()

    def _wait(self) -> None:
        if self._writing is not None:
            self._writing.join()


class _Outset:
    """The minimal services that the start page needs."""

    def __init__(self) -> None:
        self.recent = self.choices = _Memory()
        self.languages = LANGUAGES

    def whole(self) -> Services:
        """Return the full set of services, sharing this settings store."""
        return services(self.choices)


def _own_sizer() -> Sizer:
    # The first sizing loads the catalogue and rulebook, on the worker thread.
    from wizard.flow.sizing import own_sizer

    return own_sizer()


def _make_offer(
    particulars: Callable[[str], Particulars],
    words: Callable[[str], tuple[str, ...]],
    project: Project,
    assessment: Assessment,
    *,
    on: date,
    view: View,
) -> Offer:
    from wizard.flow.offers import make_offer

    usual, said = particulars(project.customer.language), words(project.customer.language)
    return make_offer(project, assessment, on=on, view=view, usual=usual, words=said)


def _completed(sizer: Callable[[], Sizer], offer: Offer, record: Project) -> Offer:
    from wizard.flow.export.preparing import completed

    return completed(offer, record, lambda project, on: sizer().size(project, on))


def _write_order(
    run: Run, offer: Offer, directory: Path, language: Language, order: Order, progress: Callable[[int], None]
) -> tuple[Path, ...]:
    from wizard.flow.quoting import write_order

    return run(partial(write_order, offer, directory, language, order), progress)


def _send_order(
    run: Run,
    frozen: Project,
    offer: Offer,
    path: Path,
    directory: Path,
    language: Language,
    order: Order,
    progress: Callable[[int], None],
    instead_of: str | None,
) -> tuple[Project, tuple[Path, ...]]:
    from wizard.flow.export.sending import send_order

    return send_order(frozen, offer, path, directory, language, order, progress, instead_of, run)


def _write_pdf(run: Run, offer: Offer, words: Language, order: Order) -> bytes:
    from wizard.flow.quoting import order_pdf

    return run(partial(order_pdf, offer, words, order))


def _changes(sizer: Callable[[], Sizer], project: Project, on: date) -> tuple[OfferChange, ...]:
    from wizard.flow.export.revisions import changes_since

    return changes_since(project, sizer().size, on)


def _brands(run: Run, on_change: Callable[[], None]) -> BrandDesk:
    from wizard.flow.export.branding import BrandDesk

    return BrandDesk(run, on_change)


def _read_inventory(paths: Sequence[Path], words: Language, given: Mapping[str, str]) -> Inventory:
    from wizard.flow.inventory.importing import read_inventory

    return read_inventory(paths, words, given)


def _draft(inventory: Inventory, words: Language, reading: Reading) -> Draft:
    from wizard.flow.inventory.importing import draft

    return draft(
        inventory,
        language=words,
        basis=reading.basis,
        include_powered_off=reading.include_powered_off,
        assumed=reading.assumed,
    )


def services(memory: _Memory | None = None) -> Services:
    """Wire up the real engine and file I/O; deliberately one long list of all services."""
    # Slow modules are imported on first use, so that the window appears early.
    from wizard.flow.prices.service import PriceDesk
    from wizard.flow.project.opening import open_project
    from wizard.flow.tender.service import TenderDesk
    from wizard.model.faults import Fault
    from wizard.persistence.brands import own_particulars, own_words
    from wizard.persistence.projects import write_project
    from wizard.persistence.sent_files import write_again
    from wizard.process import OwnProcess
    from wizard.ui.state.services import Services

    # These caches are per window; the sizer is reloaded when the active prices change.
    sizer, particulars, words = cache(_own_sizer), cache(own_particulars), cache(own_words)

    def branded() -> None:
        particulars.cache_clear()
        words.cache_clear()

    memory = memory or _Memory()
    prices = PriceDesk(sizer.cache_clear)
    other = OwnProcess()
    run = other.run
    tender = TenderDesk(lambda project, on: sizer().size(project, on), run)
    return Services(
        size=lambda project, on: sizer().size(project, on),
        rulebook=lambda: sizer().rulebook,
        parts=lambda: sizer().parts(),
        offered=lambda *given: sizer().offered(*given),
        unfit=lambda *given: sizer().unfit(*given),
        currency=lambda: sizer().catalogue.currency,
        explore=lambda *given: sizer().explore(*given),
        particulars=particulars,
        make_offer=partial(_make_offer, particulars, words),
        complete=partial(_completed, sizer),
        changes=partial(_changes, sizer),
        begin=partial(other.begin, "wizard.flow.quoting"),
        write_order=partial(_write_order, run),
        send_order=partial(_send_order, run),
        write_again=write_again,
        write_pdf=partial(_write_pdf, run),
        read_project=open_project,
        write_project=write_project,
        read_inventory=_read_inventory,
        draft=_draft,
        language=language,
        prices=prices,
        brands=partial(_brands, run, branded),
        tender=tender,
        sizer=sizer,
        run=run,
        languages=LANGUAGES,
        recent=memory,
        choices=memory,
        today=_today,
        faults=(Fault, OSError),
    )


def _today() -> date:
    return datetime.now(UTC).astimezone().date()


def _first_language(chosen: str | None) -> Language:

    code = chosen if chosen in LANGUAGES else QLocale.system().name()[:2]
    return language(code if code in LANGUAGES else "en")


def main(path: str | None = None) -> int:
    """Run the application, optionally opening a project, and return the exit status."""
    app = QApplication.instance() or QApplication(sys.argv[:1])
    assert isinstance(app, QApplication)
    keep_pace()
    app.applicationStateChanged.connect(tidy)
    app.setApplicationName("Rackwright")
    app.setDesktopFileName("rackwright")
    load_fonts(app)
    write_log(versions())
    watch_crashes()
    i18n.use(_first_language(remembered("language")))
    chosen = remembered("theme")
    theme = Theme(app, next((mode for mode in Mode if mode == chosen), Mode.SYSTEM))
    with rare_collection():
        window = Window(_Outset(), theme, at_start=True)

    def report(kind: type[BaseException], error: BaseException, trace: TracebackType | None) -> None:
        window.dialogs.report(window, trace_of(error.with_traceback(trace)))

    sys.excepthook = report
    window.behaviour.open_in_place()
    window.show()
    if path is not None:
        app.processEvents()  # show the window before loading the project
        QTimer.singleShot(0, window, lambda: window.open_path(Path(path)))
    try:
        return app.exec()
    finally:
        sys.excepthook = sys.__excepthook__
