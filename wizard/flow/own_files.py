"""The seller's catalogue and branding as one window has read them.

A window sizes, previews and finalises with what it has read, whatever others save meanwhile. It takes up their changes
only in ``take_up``, so that it can tell the user. Only ``look`` and the first use of a file wait for a share.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from threading import RLock
from typing import TYPE_CHECKING, Literal, NamedTuple

from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, Particulars
from wizard.model.values.faults import UNREADABLE, FileFault
from wizard.model.values.text import Text
from wizard.paths import check_path
from wizard.persistence.brands import brand_version, read_brand
from wizard.persistence.home import has_damaged_settings, read_text_setting, settings_path
from wizard.persistence.versions import StoredVersion, file_version

if TYPE_CHECKING:
    from collections.abc import Container
    from datetime import date

    from wizard.engine.hardware_changes.additions import Addition
    from wizard.flow.export_options import Order
    from wizard.flow.sizing import Sizer
    from wizard.model.inputs.brand import Brand
    from wizard.model.inputs.project import Project
    from wizard.model.results.assessment import Assessment
    from wizard.model.results.change_pricing import Depth

_DAMAGED_SETTINGS = Text("Your settings could not be read: {path}")


class FileProblem(NamedTuple):
    """Why a file cannot be used, what that means for the offer, and the tool in which to select another."""

    heading: Text
    effect: Text
    tool: Literal["prices", "branding"]
    cause: Text | None = None
    """Why a file that is not missing cannot be read."""


def selected_catalogue_version() -> StoredVersion | None:
    """Return the version of the selected catalogue that is on disk now; None for the bundled one."""
    return _selected_version("catalogue", file_version)


def selected_brand_version() -> StoredVersion | None:
    """Return the version of the selected branding that is on disk now; None if there is no branding."""
    return _selected_version("brand", brand_version)


def _selected_version(setting: str, version_of: Callable[[Path], str]) -> StoredVersion | None:
    selected = read_text_setting(setting)
    if selected is None:
        return None
    try:
        return StoredVersion(Path(selected), version_of(Path(selected)))
    except OSError, ValueError:  # Reading the content reports the reason.
        return StoredVersion(Path(selected), "")


@dataclass(frozen=True, slots=True)
class _Reading[Content]:
    """The outcome of one attempt to read the selected file."""

    selected: StoredVersion | None
    content: Content
    origin: StoredVersion | None
    """The version that the content comes from; None for the program's default."""
    fault: FileFault | None = None
    is_missing: bool = False

    @property
    def is_substitute(self) -> bool:
        """Whether the default stands in for a selected file that could not be read."""
        return self.fault is not None and self.origin is None

    @property
    def source(self) -> tuple[StoredVersion | None, bool, bool]:
        """What decides the offer. A missing catalogue gives the example prices, and an unreadable one none."""
        return self.origin, self.is_substitute, self.is_substitute and self.is_missing


@dataclass(frozen=True, slots=True)
class _Update[Content]:
    """A new reading, which may replace only the one that was current when it began."""

    reading: _Reading[Content]
    before: _Reading[Content] | None
    generation: int


class LoadedFile[Content]:
    """The content of a file that the settings select. It is read on first use, which may be in any thread."""

    def __init__(self, locate: Callable[[], StoredVersion | None], read: Callable[[Path | None], Content]) -> None:
        """``read`` returns the program's default for None."""
        self._locate = locate
        self._read = read
        self._lock = RLock()
        self._generation = 0
        self.last: _Reading[Content] | None = None
        """The last attempt, or None before the first use."""

    def reading(self) -> _Reading[Content]:
        """Return the last attempt, making the first if necessary."""
        with self._lock:
            if self.last is None:
                self.last = self._attempt(self._locate(), None)
            return self.last

    def content(self) -> Content:
        """Return what was read last."""
        return self.reading().content

    def forget(self) -> None:
        """Read the file again on its next use, because this window has saved it or selected another."""
        with self._lock:
            self._generation += 1
            self.last = None

    def look(self) -> _Update[Content] | None:
        """Read the file if it may have changed, without using it yet. It holds no lock, since a share may hang."""
        generation = self._generation
        before = self.last
        selected = self._locate()
        if before is None and selected is None:  # The default needs no share.
            return None
        # Without a version, the reason may have changed: a share that had gone may now refuse access.
        has_no_version = selected is not None and not selected.version
        if before is not None and selected == before.selected and not has_no_version:
            return None
        return _Update(self._attempt(selected, before), before, generation)

    def take_up(self, update: _Update[Content] | None) -> bool:
        """Use what ``look`` has read, and return whether it replaces other content."""
        # Another thread holds the lock only for the first use, whose reading is as new as this one.
        if update is None or not self._lock.acquire(blocking=update.before is not None):
            return False
        try:
            if update.generation != self._generation or update.before is not self.last:
                return False
            self.last = update.reading
        finally:
            self._lock.release()
        return update.before is not None and update.reading.source != update.before.source

    def _attempt(self, selected: StoredVersion | None, before: _Reading[Content] | None) -> _Reading[Content]:
        if selected is None:
            return _Reading(None, self._read(None), None)
        try:
            return _Reading(selected, self._read(selected.path), selected)
        except FileFault as fault:
            is_missing = check_path(selected.path).is_missing
            # While a shared folder is out of reach, what was read from it stays in use.
            if before is not None and (before.origin is None or before.origin.path == selected.path):
                return replace(before, selected=selected, fault=fault, is_missing=is_missing)
            return _Reading(selected, self._read(None), None, fault, is_missing)


class FileUpdates(NamedTuple):
    """What has changed on disk since the window read its catalogue and branding."""

    catalogue: _Update[Sizer] | None
    branding: _Update[Brand | None] | None


class OwnFiles:
    """The catalogue and the branding of one window."""

    def __init__(self) -> None:
        self.catalogue = LoadedFile(selected_catalogue_version, self._read_sizer)
        self.branding = LoadedFile(selected_brand_version, _read_branding)
        self._had_damaged_settings = has_damaged_settings()

    def _read_sizer(self, path: Path | None) -> Sizer:
        from wizard.flow.sizing import bundled_sizer  # slow to import

        return bundled_sizer(path).with_usual_terms(self.vendor_details)

    def size(
        self,
        project: Project,
        on: date,
        /,
        *,
        depth: Depth = "complete",
        fit_budget: bool = False,
        adding: Addition | None = None,
        admitted: Container[str] = (),
    ) -> Assessment:
        """Size a project with the catalogue as it is now; see :meth:`checked_sizer`."""
        sizer = self.checked_sizer()
        return sizer.size(project, on, depth=depth, fit_budget=fit_budget, adding=adding, admitted=admitted)

    def checked_sizer(self) -> Sizer:
        """Return the sizer for a project's price. A missing catalogue gives the example prices, for drafts only.

        Raises
        ------
        FileFault
            If the selected catalogue exists, but cannot be read.
        """
        catalogue = self.catalogue.reading()
        if catalogue.fault is not None and catalogue.is_substitute and not catalogue.is_missing:
            raise catalogue.fault.with_traceback(None)
        return catalogue.content

    @property
    def lacks_prices(self) -> bool:
        """Whether the catalogue was found to be unreadable, so that nothing can be priced."""
        last = self.catalogue.last
        return last is not None and last.is_substitute and not last.is_missing

    @property
    def has_substitute_prices(self) -> bool:
        """Whether the example prices stand in for a catalogue that is missing, such as on a share that is offline."""
        last = self.catalogue.last
        return last is not None and last.is_substitute and last.is_missing

    def vendor_details(self, language: str) -> Particulars:
        """Return the branding's company details and terms in a language."""
        brand = self.branding.content()
        return EMPTY_PARTICULARS if brand is None else brand.particulars(language)

    def brand_texts(self, language: str) -> tuple[str, ...]:
        """Return the branding's texts in a language."""
        brand = self.branding.content()
        return () if brand is None else brand.words(language)

    def with_branding(self, order: Order) -> Order:
        """Return an order that is written with this branding, unless it asks for another.

        Raises
        ------
        FileFault
            If the selected branding could not be read: a document without it would lack the seller's terms.
        """
        if order.plain or order.brand is not None:
            return order
        branding = self.branding.reading()
        if branding.fault is None or not branding.is_substitute:
            return replace(order, loaded_brand=branding.content, plain=branding.content is None)
        if order.sent_files:  # Archived files need no branding.
            return order
        raise branding.fault.with_traceback(None)

    @property
    def has_selection(self) -> bool:
        """Whether the settings select a catalogue or a branding, which may be on a share."""
        return bool(read_text_setting("catalogue") or read_text_setting("brand"))

    def look(self) -> FileUpdates:
        """Read what was changed elsewhere or has not been read yet. This may wait for a share, and changes nothing."""
        return FileUpdates(self.catalogue.look(), self.branding.look())

    def take_up(self, updates: FileUpdates) -> Text | None:
        """Use what ``look`` has read, and return the message for the user if anything in use has changed."""
        had_problems = bool(self.describe_problems())
        has_new_branding = self.branding.take_up(updates.branding)
        has_new_catalogue = self.catalogue.take_up(updates.catalogue)
        self._had_damaged_settings |= has_damaged_settings()
        if (has_new_catalogue or has_new_branding) and self._has_lost_selection():
            return _DAMAGED_SETTINGS.filled(path=str(settings_path()))
        if has_new_catalogue and (problem := self._describe_catalogue_problem()):
            return problem.heading
        if has_new_branding and (problem := self._describe_branding_problem()):
            return problem.heading
        if (has_new_catalogue or has_new_branding) and had_problems:
            return Text("Your files were reloaded. Drafts now use their prices and terms.")
        if has_new_catalogue and has_new_branding:
            return Text(
                "The catalogue and the branding have changed and were reloaded. Drafts now use the new prices and "
                "terms."
            )
        if has_new_catalogue:
            return Text("The catalogue has changed and was reloaded. Drafts now use its prices.")
        if has_new_branding:
            return Text("The branding has changed and was reloaded. Drafts now use its details and terms.")
        return None

    def _has_lost_selection(self) -> bool:
        # The next write replaces a damaged file, but the selection stays lost until the user renews it.
        return self._had_damaged_settings and not self.has_selection

    def describe_problems(self) -> list[FileProblem]:
        """Return the warnings that stay above all pages while the seller's own files cannot be used."""
        if self._has_lost_selection():
            effect = Text(
                "The example prices apply, without a branding. Select your own again, or repair the file. "
                "Before it is replaced, it is kept with the ending .bak."
            )
            return [FileProblem(_DAMAGED_SETTINGS.filled(path=str(settings_path())), effect, "prices")]
        return list(filter(None, (self._describe_catalogue_problem(), self._describe_branding_problem())))

    def _describe_catalogue_problem(self) -> FileProblem | None:
        last = self.catalogue.last
        if last is None or last.fault is None or last.selected is None:
            return None
        path = str(last.selected.path)
        if last.is_missing:
            heading = Text("Your catalogue was not found: {path}", path=path)
            effect = Text("Until it is available again, the bundled example parts and prices are used.")
        else:
            heading = Text("Your catalogue cannot be read: {path}", path=path)
            effect = Text("Nothing can be priced until it can be read again or you select another one.")
        if not last.is_substitute:
            effect = Text("This window continues with the parts and prices that it read earlier.")
        return FileProblem(heading, effect, "prices", None if last.is_missing else _describe_cause(last.fault))

    def _describe_branding_problem(self) -> FileProblem | None:
        last = self.branding.last
        if last is None or last.fault is None or last.selected is None:
            return None
        path = str(last.selected.path)
        effect = Text("This window continues with the branding that it read earlier.")
        if last.is_substitute:
            effect = Text("No document can be written until it is available again or you select another one.")
        if last.is_missing:
            return FileProblem(Text("Your branding was not found: {path}", path=path), effect, "branding")
        return FileProblem(
            Text("Your branding cannot be read: {path}", path=path), effect, "branding", _describe_cause(last.fault)
        )


def _describe_cause(fault: FileFault) -> Text:
    """Name the file and its first fault, without repeating that it cannot be read."""
    reason = fault.fault
    if reason.template == UNREADABLE.template:
        return Text("{place}: {message}.", place=fault.path.name, message=dict(reason.values)["reason"])
    return Text("{place}: {message}.", place=fault.path.name, message=reason)


def _read_branding(folder: Path | None) -> Brand | None:
    return None if folder is None else read_brand(folder)
