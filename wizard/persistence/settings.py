"""Persistent user settings: recent files, language, theme and the user's catalogue."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from threading import Lock
from typing import Annotated, Any, Final, Literal

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, ValidationError

from wizard.model.imported.column_mappings import MachineMapping, RequirementMapping
from wizard.model.inputs.offer_terms import DAY_RATE_PATTERN
from wizard.model.parts.price_mapping import MAX_SAVED_MAPPINGS, PriceMapping
from wizard.model.values.faults import FileFault
from wizard.persistence.earlier_settings import document_chapters
from wizard.persistence.files import read_json, write_file
from wizard.persistence.home import FOLDER_VARIABLE as FOLDER_VARIABLE
from wizard.persistence.home import RECENT_FILES, create_private_folder
from wizard.persistence.home import missing_catalogue_path as missing_catalogue_path
from wizard.persistence.home import settings_path as settings_path
from wizard.persistence.languages import LANGUAGES
from wizard.persistence.versions import BACKUP_SUFFIX, back_up_version

_SETTINGS_LOCK: Final = Lock()

Theme = Literal["system", "light", "dark"]


def _validate_language(code: str) -> str:
    if code not in LANGUAGES:
        raise ValueError("no such language")
    return code


class Settings(BaseModel):
    """The persistent settings. Only the catalogue, branding and chapters affect an offer."""

    model_config = ConfigDict(frozen=True, extra="ignore")

    recent: tuple[str, ...] = Field(default=(), max_length=RECENT_FILES)
    """Recently opened files, most recent first."""
    project_folder: str = ""
    """The folder whose projects the start page lists."""
    export_folder: str = ""
    """The folder of the last export, in which the next one's folder dialog starts."""
    import_folder: str = ""
    """The folder of the last imported VM list."""
    save_folder: str = ""
    """The folder in which a project was last opened or saved."""
    price_folder: str = ""
    """The folder of the last price list, quote or catalogue."""
    last_folder: str = ""
    """The folder of the last file dialog, in which one without a folder of its own starts."""
    offer_columns: str = ""
    """``all`` if the items show their empty columns too."""
    export_document: str = ""
    """The document of the last export, which the next one's question starts with."""
    costs: str = ""
    """``hidden`` if the Offer step hides costs and margins."""
    language: Annotated[str, AfterValidator(_validate_language)] | None = None
    """If unset, the operating system's language is used."""
    theme: Theme = "system"
    mode: Literal["plain", "expert"] = "expert"
    """Whether to ask questions in everyday language or show every parameter."""
    window: str = ""
    """The window geometry, as serialised by Qt."""
    catalogue: str | None = None
    """The user's own catalogue; if unset, the bundled one is used."""

    brand: str | None = None
    """The folder of the branding for offers; if unset, the default style is used."""

    document_chapters: dict[str, tuple[str, ...]] = {}
    """The selected chapters of the offer and of the annex, where they differ from the defaults."""
    house_standard: str = ""
    """The design standard that new projects start with, as JSON."""
    usual_margin: str = ""
    """The margin in percent that new projects start with, for costs without a markup or selling price."""
    usual_leasing: str = ""
    """The lessor's factor and term that new projects start with, such as ``3.05/36``."""
    usual_manufacturer: str = ""
    """The server manufacturer that new projects start with."""
    columns: str = ""
    """The name or file of the layout for exporting offer lines to the partner's ERP."""
    day_rate: Annotated[str, Field(pattern=DAY_RATE_PATTERN)] | None = None
    """The partner's day rate for proposed services."""
    day_rate_currency: str = ""
    """The currency of the day rate. Default: the catalogue's."""

    price_lists: tuple[PriceMapping, ...] = Field(default=(), max_length=MAX_SAVED_MAPPINGS)
    """Saved column mappings for suppliers' price lists, most recent first."""

    requirement_lists: tuple[RequirementMapping, ...] = Field(default=(), max_length=MAX_SAVED_MAPPINGS)
    """Saved column mappings for buyers' requirement lists, most recent first."""

    machine_lists: tuple[MachineMapping, ...] = Field(default=(), max_length=MAX_SAVED_MAPPINGS)
    """Saved column mappings for customers' machine lists, most recent first."""

    tender_lists: tuple[tuple[str, str], ...] = ()
    """The paths of a project and of its buyer's list, most recent first."""
    tender_schedules: tuple[tuple[str, str], ...] = ()
    """The same for a price schedule that has a file of its own."""

    def with_tender_list(self, project: Path, requirements: Path, schedule: Path | None = None) -> Settings:
        """Return settings that remember a project's list and price schedule."""
        name = str(project.absolute())
        others = [pair for pair in self.tender_lists if pair[0] != name]
        lists = ((name, str(requirements.absolute())), *others)
        schedules = [pair for pair in self.tender_schedules if pair[0] != name]
        if schedule is not None:
            schedules.insert(0, (name, str(schedule.absolute())))
        changes = {
            "tender_lists": lists[:MAX_SAVED_MAPPINGS],
            "tender_schedules": tuple(schedules[:MAX_SAVED_MAPPINGS]),
        }
        return self.model_copy(update=changes)

    def with_mapping(self, mapping: PriceMapping | RequirementMapping | MachineMapping) -> Settings:
        """Return settings with this mapping saved, replacing one of the same kind with the same headings."""
        field_name = _MAPPING_FIELDS[type(mapping)]
        others = [other for other in getattr(self, field_name) if other.headings != mapping.headings]
        return self.model_copy(update={field_name: (mapping, *others)[:MAX_SAVED_MAPPINGS]})

    def with_recent(self, path: Path) -> Settings:
        """Return settings with a file at the top of the recent ones."""
        name = str(path.absolute())
        others = [other for other in self.recent if other != name]
        return self.model_copy(update={"recent": (name, *others)[:RECENT_FILES]})

    def without_recent(self, path: Path) -> Settings:
        """Return settings with a file removed from the recent ones."""
        name = str(path.absolute())
        return self.model_copy(update={"recent": tuple(other for other in self.recent if other != name)})


_MAPPING_FIELDS: Final = {
    PriceMapping: "price_lists",
    RequirementMapping: "requirement_lists",
    MachineMapping: "machine_lists",
}


def read_settings() -> Settings:
    """Read the settings. Invalid values fall back to defaults, so a corrupt file cannot prevent startup."""
    values = _stored_values() or {}
    return Settings(**{name: value for name, value in values.items() if _is_valid_setting(name, value)})


def _stored_values() -> dict[str, Any] | None:
    """Return the known settings as they stand in the file, or None if it cannot be read."""
    try:
        data = read_json(settings_path())
    except FileFault:
        return None
    if not isinstance(data, dict):
        return None
    if "document_chapters" not in data:
        data["document_chapters"] = document_chapters(data)
    return {name: data[name] for name in Settings.model_fields if name in data}


def _keep_damaged_file() -> None:
    """Copy a file that cannot be read completely, so that the user can still repair it."""
    values = _stored_values()
    if values is None or not all(_is_valid_setting(name, value) for name, value in values.items()):
        back_up_version(settings_path(), BACKUP_SUFFIX)


def _is_valid_setting(name: str, value: Any) -> bool:
    try:
        Settings.model_validate({name: value})
    except ValidationError:
        return False
    return True


def write_settings(settings: Settings) -> None:
    """Write the settings.

    Raises
    ------
    SaveFault
        If they could not be written; the old ones are unchanged.
    """
    path = settings_path()
    text = json.dumps(settings.model_dump(mode="json"), ensure_ascii=False, indent=2) + "\n"
    # If the folder cannot be created, write_file reports the error.
    with suppress(OSError):
        create_private_folder(path.parent)
    _keep_damaged_file()
    write_file(path, text.encode("utf-8"), keep_previous=False, private=True)


def update_settings(change: Callable[[Settings], Settings]) -> None:
    """Update the settings under a lock, so that no thread overwrites another's change.

    Raises
    ------
    SaveFault
        If it could not be written; the old settings are unchanged.
    """
    with _SETTINGS_LOCK:
        write_settings(change(read_settings()))


def is_in_config_folder(path: Path) -> bool:
    """Whether a path is inside the configuration folder, whose files only the owner may read."""
    return path.absolute().is_relative_to(settings_path().parent.absolute())
