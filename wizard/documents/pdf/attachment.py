"""Embeds a file in a PDF, such as the offer's project, and extracts it again."""

from __future__ import annotations

import io
import zlib
from dataclasses import dataclass
from datetime import date

import pikepdf

from wizard.model.values.faults import DAMAGED_PDF, FileFault
from wizard.model.values.text import Text

PROJECT_FILE_NAME = "project.rackwright.json"
"""Name of the embedded project file."""
_MAX_PROJECT_BYTES = 50_000_000
_NO_PROJECT = Text("is a PDF without a readable project")
_MAX_ATTACHMENTS = 50


@dataclass(frozen=True, slots=True)
class Attachment:
    """A file to embed, with its name, description, content and MIME type."""

    name: str
    description: str
    content: bytes
    mime: str = "application/json"


def embed_attachment(file: pikepdf.Pdf, attachment: Attachment, day: date) -> None:
    """Embed a file as PDF/A-3 requires: with a name, dates and its relationship to the document."""
    stamp = day.strftime("D:%Y%m%d000000+00'00'")
    stream = file.make_stream(
        attachment.content,
        Type=pikepdf.Name.EmbeddedFile,
        Subtype=pikepdf.Name(f"/{attachment.mime}"),
        Params=pikepdf.Dictionary(ModDate=stamp, CreationDate=stamp, Size=len(attachment.content)),
    )
    spec = file.make_indirect(
        pikepdf.Dictionary(
            Type=pikepdf.Name.Filespec,
            F=attachment.name,
            UF=attachment.name,
            Desc=attachment.description,
            AFRelationship=pikepdf.Name.Source,
            EF=pikepdf.Dictionary(F=stream, UF=stream),
        )
    )
    file.Root.AF = pikepdf.Array([spec])
    if "/Names" not in file.Root:
        file.Root.Names = pikepdf.Dictionary()
    file.Root.Names.EmbeddedFiles = pikepdf.Dictionary(Names=pikepdf.Array([pikepdf.String(attachment.name), spec]))


def embedded_project(content: bytes) -> bytes:
    """Return the project embedded in a Rackwright PDF.

    Raises
    ------
    FileFault
        If the PDF is unreadable or contains no project.
    """
    try:
        with pikepdf.open(io.BytesIO(content)) as file:
            return _find_project(file)
    except pikepdf.PasswordError as error:
        raise FileFault.inside(_NO_PROJECT) from error
    except (pikepdf.PdfError, zlib.error, ValueError, RuntimeError) as error:
        raise FileFault.inside(DAMAGED_PDF) from error


def has_project(content: bytes) -> bool:
    """Return whether a PDF has a project that can be opened."""
    try:
        embedded_project(content)
    except FileFault:
        return False
    return True


def _find_project(file: pikepdf.Pdf) -> bytes:
    for spec in list(file.Root.get("/AF", ()))[:_MAX_ATTACHMENTS]:
        if isinstance(spec, pikepdf.Dictionary) and str(spec.get("/UF", "")) == PROJECT_FILE_NAME:
            return _read_stream(spec.EF.F)
    raise FileFault.inside(_NO_PROJECT)


def _read_stream(stream: pikepdf.Object) -> bytes:
    """Return a stream's content, with a size limit against decompression bombs."""
    raw = stream.read_raw_bytes()
    if stream.get("/Filter") is None:
        return raw
    if stream.Filter != pikepdf.Name.FlateDecode or "/DecodeParms" in stream:
        raise FileFault.inside(_NO_PROJECT)
    decompressor = zlib.decompressobj()
    content = decompressor.decompress(raw, _MAX_PROJECT_BYTES)
    if decompressor.unconsumed_tail:
        raise FileFault.inside(Text("the project in this PDF is too large"))
    return content
