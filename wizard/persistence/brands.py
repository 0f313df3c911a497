"""Read and write a partner's branding: a folder with ``brand.toml`` and the files it references."""

from __future__ import annotations

import json
import tomllib
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Any

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter, ValidationError

from wizard.model.brand import CONDITIONS, WORDS, Brand, BrandFile, Condition, Words
from wizard.model.commercial import UNSAID, Particulars, VendorContact
from wizard.model.faults import FileFault, cleaned
from wizard.model.text import Text
from wizard.persistence.faults import faults_of, odd_values
from wizard.persistence.files import read_bytes, write_files
from wizard.persistence.languages import LANGUAGES
from wizard.persistence.settings import is_private, read_settings

BRAND_FILE = "brand.toml"


class _Frozen(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


_Name = Annotated[str, Field(min_length=1, max_length=200)]
_Said = Annotated[str, Field(max_length=10_000)]


_Colour = Annotated[str, Field(pattern=r"^#[0-9A-Fa-f]{6}$")]


class _Fonts(_Frozen):
    regular: _Name
    semibold: _Name


class _Brand(_Frozen):
    """The schema of ``brand.toml``; file names are relative to it."""

    name: Annotated[str, Field(max_length=200)] = ""
    accent: _Colour | None = None
    ink: _Colour | None = None
    quiet: _Colour | None = None
    logo: _Name | None = None
    fonts: _Fonts | None = None
    letterhead: Annotated[tuple[Annotated[str, Field(max_length=200)], ...], Field(max_length=6)] = ()
    texts: dict[str, dict[Words, _Name]] = Field(default_factory=dict)
    address: _Said = ""
    tax_number: _Said = ""
    contact: VendorContact = VendorContact()
    conditions: dict[str, dict[Condition, _Said]] = Field(default_factory=dict)


_BRAND = TypeAdapter(_Brand)


def read_brand(folder: Path) -> Brand:
    """Read a branding.

    Parameters
    ----------
    folder
        The folder, or the ``brand.toml`` in it.

    Raises
    ------
    FileFault
        If a file cannot be read, or ``brand.toml`` is invalid.
    """
    path = _brand_file(folder)
    given = _checked(path)
    _refuse_languages(given, path)
    home = path.parent
    texts: dict[tuple[str, Words], BrandFile] = {}
    for code, names in given.texts.items():
        for place in WORDS:
            if place in names:
                texts[code, place] = _file(home, names[place], path, f"texts.{code}.{place}")
    return replace(
        _company(given),
        path=str(path),
        accent=given.accent,
        ink=given.ink,
        quiet=given.quiet,
        logo=None if given.logo is None else _file(home, given.logo, path, "logo"),
        regular=None if given.fonts is None else _file(home, given.fonts.regular, path, "fonts.regular"),
        semibold=None if given.fonts is None else _file(home, given.fonts.semibold, path, "fonts.semibold"),
        letterhead=given.letterhead,
        texts=texts,
    )


def _company(given: _Brand) -> Brand:
    return Brand(
        name=given.name,
        address=given.address,
        tax_number=given.tax_number,
        contact=given.contact,
        conditions={(code, name): said for code, each in given.conditions.items() for name, said in each.items()},
    )


def _refuse_languages(given: _Brand, path: Path) -> None:
    for table, codes in (("texts", given.texts), ("conditions", given.conditions)):
        for code in codes:
            if code not in LANGUAGES:
                place, known = f"{table}.{cleaned(code, 20)}", ", ".join(sorted(LANGUAGES))
                raise FileFault(path, [Text("{place}: must be one of {known}", place=place, known=known)])


def own_brand() -> Brand | None:
    """Return the branding named in the settings, or None; used by both the GUI and the command line.

    Raises
    ------
    FileFault
        If it cannot be read: silently using another branding would produce a wrong offer.
    """
    named = read_settings().brand
    return None if named is None else read_brand(Path(named))


def own_particulars(language: str) -> Particulars:
    """Return the company details and conditions of the configured branding; empty if there is none.

    An invalid branding is reported later, when a document is written with it.
    """
    named = read_settings().brand
    if named is None:
        return UNSAID
    try:
        return _company(_checked(_brand_file(Path(named)))).particulars(language)
    except FileFault:
        return UNSAID


def own_words(language: str) -> tuple[str, ...]:
    """Return the texts of the configured branding in a language; empty if there is none."""
    try:
        brand = own_brand()
    except FileFault:
        return ()
    return () if brand is None else brand.words(language)


def _brand_file(folder: Path) -> Path:
    return folder if folder.name == BRAND_FILE else folder / BRAND_FILE


def _checked(path: Path) -> _Brand:
    try:
        data: dict[str, Any] = tomllib.loads(read_bytes(path).decode("utf-8"))
    except UnicodeDecodeError:
        raise FileFault(path, [Text("is not UTF-8 text; save the file as UTF-8")]) from None
    except tomllib.TOMLDecodeError as error:
        raise FileFault(path, [Text("is not valid TOML: {reason}", reason=cleaned(str(error), 200))]) from None
    try:
        given = _BRAND.validate_python(data)
    except ValidationError as error:
        raise FileFault(path, faults_of(error, _Brand, data)) from None
    if odd := odd_values(data, _Brand):
        raise FileFault(path, list(odd.values()))
    return given


def _file(home: Path, name: str, path: Path, place: str) -> BrandFile:
    """Read a file referenced by the branding, which must be inside the branding folder."""
    target = (home / name).resolve()
    if not target.is_relative_to(home.resolve()):
        raise FileFault(
            path,
            [
                Text(
                    "{place}: {name} is not in the branding folder; copy it there",
                    place=place,
                    name=cleaned(name, 60),
                )
            ],
        )
    return BrandFile(target.name, read_bytes(target))


def write_brand(brand: Brand, folder: Path) -> Path:
    """Write a branding to a folder and return its ``brand.toml``. Other files in the folder are kept.

    Raises
    ------
    FileFault
        If it could not be read back, because a name or the letterhead is too long.
    SaveFault
        If a file could not be written; the existing files are unchanged.
    """
    path = folder / BRAND_FILE
    names, contents = _laid_out(brand, folder)
    text = _toml(brand, names)
    try:
        _BRAND.validate_python(data := tomllib.loads(text))
    except ValidationError as error:
        raise FileFault(path, faults_of(error, _Brand, data)) from None
    write_files({**contents, path: text.encode("utf-8")}, private=is_private(folder))
    return path


def read_file(path: Path) -> BrandFile:
    """Read a file for use in a branding, such as a logo.

    Raises
    ------
    FileFault
        If it cannot be read or is too large.
    """
    return BrandFile(path.name, read_bytes(path))


def _laid_out(brand: Brand, folder: Path) -> tuple[dict[str, str], dict[Path, bytes]]:
    """Return the file names of a branding by role, and their contents by path."""
    files: dict[str, tuple[str, BrandFile | None]] = {
        "logo": ("logo", brand.logo),
        "regular": ("regular", brand.regular),
        "semibold": ("semibold", brand.semibold),
    }
    names, contents = {}, {}
    for key, (stem, file) in files.items():
        if file is not None:
            suffix = Path(file.name).suffix.casefold()
            names[key] = stem + (suffix if suffix[1:].isalnum() and suffix.isascii() else "")
            contents[folder / names[key]] = file.content
    for (code, place), file in brand.texts.items():
        names[f"{code}.{place}"] = name = f"texts/{place}.{code}.txt"
        contents[folder / name] = file.content
    return names, contents


def _toml(brand: Brand, names: dict[str, str]) -> str:
    lines = [f"name = {_quoted(brand.name)}"]
    lines += _said({"address": brand.address, "tax_number": brand.tax_number})
    colours = {key: getattr(brand, key) for key in ("accent", "ink", "quiet")}
    lines += [f"{key} = {_quoted(colour)}" for key, colour in colours.items() if colour is not None]
    lines.append(f"letterhead = [{', '.join(map(_quoted, brand.letterhead))}]")
    if "logo" in names:
        lines.append(f"logo = {_quoted(names['logo'])}")
    if "regular" in names and "semibold" in names:
        lines += ["", "[fonts]", *(f"{key} = {_quoted(names[key])}" for key in ("regular", "semibold"))]
    lines += _said(brand.contact.model_dump(), "", "[contact]")
    for code in sorted(LANGUAGES):
        lines += _said({key: brand.conditions.get((code, key), "") for key in CONDITIONS}, "", f"[conditions.{code}]")
        texts = [f"{place} = {_quoted(names[f'{code}.{place}'])}" for place in WORDS if f"{code}.{place}" in names]
        lines += ["", f"[texts.{code}]", *texts] if texts else []
    return "\n".join(lines) + "\n"


def _said(values: dict[str, str], *head: str) -> list[str]:
    lines = [f"{key} = {_quoted(value)}" for key, value in values.items() if value]
    return [*head, *lines] if lines else []


def _quoted(text: str) -> str:
    # A JSON string is valid TOML, except for DEL, which JSON leaves unescaped.
    return json.dumps(text, ensure_ascii=False).replace("\x7f", "\\u007f")
