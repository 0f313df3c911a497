"""The empty 16:9 presentation in the seller's colour, put together from ``resources/slides``."""

from __future__ import annotations

import io
from collections.abc import Mapping
from string import Template
from xml.sax.saxutils import escape
from zipfile import ZipFile

from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import ColourRole
from wizard.documents.slides.ink import plain_text

_RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument"
_PARTS = {
    "ppt/presentation.xml": ("presentation.xml", "presentationml.presentation.main"),
    "ppt/presProps.xml": ("properties.xml", "presentationml.presProps"),
    "ppt/theme/theme1.xml": ("theme.xml", "theme"),
    "ppt/slideMasters/slideMaster1.xml": ("master.xml", "presentationml.slideMaster"),
    "ppt/slideLayouts/slideLayout1.xml": ("title-layout.xml", "presentationml.slideLayout"),
    "ppt/slideLayouts/slideLayout2.xml": ("content-layout.xml", "presentationml.slideLayout"),
}
"""The file and the content type of each part."""
_TO_MASTER = (("slideMaster", "../slideMasters/slideMaster1.xml"),)
_LINKS = {
    "_rels/.rels": (("officeDocument", "ppt/presentation.xml"),),
    "ppt/_rels/presentation.xml.rels": (
        ("slideMaster", "slideMasters/slideMaster1.xml"),
        ("theme", "theme/theme1.xml"),
        ("presProps", "presProps.xml"),
    ),
    "ppt/slideMasters/_rels/slideMaster1.xml.rels": (
        ("slideLayout", "../slideLayouts/slideLayout1.xml"),
        ("slideLayout", "../slideLayouts/slideLayout2.xml"),
        ("theme", "../theme/theme1.xml"),
    ),
    "ppt/slideLayouts/_rels/slideLayout1.xml.rels": _TO_MASTER,
    "ppt/slideLayouts/_rels/slideLayout2.xml.rels": _TO_MASTER,
}
"""The parts refer to these by their number, as ``rId1`` and so on."""


def empty_presentation(palette: Mapping[ColourRole, str], footer: str, language_tag: str) -> io.BytesIO:
    """Return a presentation with a title layout and a content layout, and without slides."""
    values = {role.replace("-", "_"): colour.lstrip("#") for role, colour in palette.items()}
    values |= {"footer": escape(plain_text(footer)), "language": language_tag}
    folder = asset_folder(AssetKind.RESOURCES) / "slides"
    content = io.BytesIO()
    with ZipFile(content, "w") as package:
        package.writestr("[Content_Types].xml", _content_types())
        for name, (file, _) in _PARTS.items():
            package.writestr(name, Template((folder / file).read_text(encoding="utf-8")).substitute(values))
        for name, links in _LINKS.items():
            package.writestr(name, _relationships(links))
    return content


def _content_types() -> str:
    overrides = "".join(
        f'<Override PartName="/{name}" ContentType="{_CONTENT_TYPE}.{kind}+xml"/>' for name, (_, kind) in _PARTS.items()
    )
    return f'<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">{overrides}</Types>'


def _relationships(links: tuple[tuple[str, str], ...]) -> str:
    entries = "".join(
        f'<Relationship Id="rId{number}" Type="{_RELATIONSHIPS}/{kind}" Target="{target}"/>'
        for number, (kind, target) in enumerate(links, start=1)
    )
    namespace = "http://schemas.openxmlformats.org/package/2006/relationships"
    return f'<Relationships xmlns="{namespace}">{entries}</Relationships>'
