"""Post-processes a PDF for archiving (PDF/A), screen readers (PDF/UA-1) and text search."""

from __future__ import annotations

import io
import re
import struct
import unicodedata
from datetime import UTC, datetime, time
from functools import cache
from xml.sax.saxutils import escape

import pikepdf
from PIL import ImageCms

from wizard.documents.blocks import Document
from wizard.documents.pdf.attachment import Attachment, embed_attachment
from wizard.documents.pdf.structure import write_structure_tree
from wizard.documents.pdf.tags import StructElement
from wizard.documents.progress import StagedProgress, silent_progress
from wizard.documents.wording.formatting import truncate_line

_CMAP_ENTRY = re.compile(rb"<([0-9A-Fa-f]{2})> <([0-9A-Fa-f]{4,6})>")
"""A character code of a font and its Unicode code point, such as ``<41> <0041>``."""
_INVALID_XML = re.compile("[\x00-\x1f\ud800-\udfff\ufffe\uffff]")
"""Control characters such as U+0007, lone surrogates and two non-characters."""
_TAGGING_SHARE = 0.12
_SAVING_SHARE = 0.13
"""Shares of the total time spent on building the structure tree and on saving the file."""
_PRINT_FLAG = 4
"""Annotation flag for a link that is visible and printed."""
_SRGB = "sRGB IEC61966-2.1"
_XMP_TEMPLATE = """<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/">
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xmp="http://ns.adobe.com/xap/1.0/"
 xmlns:pdf="http://ns.adobe.com/pdf/1.3/" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/"
 xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/">
<dc:title><rdf:Alt><rdf:li xml:lang="x-default">{title}</rdf:li></rdf:Alt></dc:title>
<dc:creator><rdf:Seq><rdf:li>{author}</rdf:li></rdf:Seq></dc:creator>
<dc:description><rdf:Alt><rdf:li xml:lang="x-default">{subject}</rdf:li></rdf:Alt></dc:description>
<dc:language><rdf:Bag><rdf:li>{language}</rdf:li></rdf:Bag></dc:language>
<xmp:CreatorTool>{producer}</xmp:CreatorTool>
<xmp:CreateDate>{made}</xmp:CreateDate>
<xmp:ModifyDate>{made}</xmp:ModifyDate>
<pdf:Producer>{producer}</pdf:Producer>
<pdfaid:part>{part}</pdfaid:part>
<pdfaid:conformance>A</pdfaid:conformance>
<pdfuaid:part>1</pdfuaid:part>
</rdf:Description>
<rdf:Description rdf:about="" xmlns:pdfaExtension="http://www.aiim.org/pdfa/ns/extension/"
 xmlns:pdfaSchema="http://www.aiim.org/pdfa/ns/schema#" xmlns:pdfaProperty="http://www.aiim.org/pdfa/ns/property#">
<pdfaExtension:schemas><rdf:Bag><rdf:li rdf:parseType="Resource">
<pdfaSchema:schema>PDF/UA identification schema</pdfaSchema:schema>
<pdfaSchema:namespaceURI>http://www.aiim.org/pdfua/ns/id/</pdfaSchema:namespaceURI>
<pdfaSchema:prefix>pdfuaid</pdfaSchema:prefix>
<pdfaSchema:property><rdf:Seq><rdf:li rdf:parseType="Resource">
<pdfaProperty:name>part</pdfaProperty:name>
<pdfaProperty:valueType>Integer</pdfaProperty:valueType>
<pdfaProperty:category>internal</pdfaProperty:category>
<pdfaProperty:description>Part of the standard that the file satisfies</pdfaProperty:description>
</rdf:li></rdf:Seq></pdfaSchema:property>
</rdf:li></rdf:Bag></pdfaExtension:schemas>
</rdf:Description>
</rdf:RDF>
</x:xmpmeta>
<?xpacket end="w"?>"""
"""The XMP metadata that PDF/A requires. The second part declares the PDF/UA schema, unknown to PDF/A."""


def convert_to_pdfa(
    content: bytes,
    document: Document,
    root: StructElement,
    attachment: Attachment | None = None,
    progress: StagedProgress | None = None,
) -> bytes:
    """Add the colour profile, metadata and structure tree that PDF/A and PDF/UA require.

    The result is PDF/A-3a with an attachment, otherwise the universally accepted PDF/A-2a. The ToUnicode maps are also
    corrected for text search.
    """
    target = io.BytesIO()
    with pikepdf.open(io.BytesIO(content)) as file:
        progress = progress or silent_progress()
        progress.begin_stage(_TAGGING_SHARE, len(file.objects) + root.count_elements())
        for pdf_object in file.objects:
            progress.advance()
            if not isinstance(pdf_object, pikepdf.Dictionary):
                continue
            if "/ToUnicode" in pdf_object:
                pdf_object["/ToUnicode"].write(_fix_unicode_map(pdf_object["/ToUnicode"].read_bytes()))
            if pdf_object.get("/Subtype") == pikepdf.Name.Link:
                pdf_object["/F"] = _PRINT_FLAG
        _add_output_intent(file)
        _add_metadata(file, document, part="2" if attachment is None else "3")
        write_structure_tree(file, root, progress)
        if attachment is not None:
            embed_attachment(file, attachment, document.date)
        stream_mode = pikepdf.ObjectStreamMode.generate
        progress.begin_stage(_SAVING_SHARE, 100)
        file.save(
            target,
            min_version="1.7",
            deterministic_id=True,
            object_stream_mode=stream_mode,
            progress=progress.advance_to,
        )
    return target.getvalue()


def _fix_unicode_map(mapping: bytes) -> bytes:
    """Encode characters beyond U+FFFF as UTF-16, and map Arabic presentation forms to their base letters."""

    def fix_entry(match: re.Match[bytes]) -> bytes:
        character = chr(int(match[2], 16))
        if "\ufb1d" <= character <= "\ufdff" or "\ufe70" <= character <= "\ufefc":
            # A ligature is drawn right to left and extracted in drawing order.
            character = unicodedata.normalize("NFKC", character)
        utf16_hex = character.encode("utf-16-be").hex().upper()
        return b"<%s> <%s>" % (match[1], utf16_hex.encode())

    return _CMAP_ENTRY.sub(fix_entry, mapping)


def _strip_invalid_xml(text: str) -> str:
    """Remove characters that XML does not allow."""
    return _INVALID_XML.sub("", text)


@cache
def _srgb_profile() -> bytes:
    return bytes(ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes())


def _add_output_intent(file: pikepdf.Pdf) -> None:
    """Declare sRGB as the output colour space."""
    content = bytearray(_srgb_profile())
    # The profile's header has its time of creation, from year to second. A fixed one keeps the file reproducible.
    content[24:36] = struct.pack(">6H", 2026, 1, 1, 0, 0, 0)
    profile = file.make_stream(bytes(content), N=3)
    intent = pikepdf.Dictionary(
        Type=pikepdf.Name.OutputIntent,
        S=pikepdf.Name.GTS_PDFA1,
        OutputConditionIdentifier=_SRGB,
        Info=_SRGB,
        RegistryName="http://www.color.org",
        DestOutputProfile=profile,
    )
    file.Root.OutputIntents = pikepdf.Array([file.make_indirect(intent)])


def _add_metadata(file: pikepdf.Pdf, document: Document, part: str) -> None:
    """Write the properties both as document information and as XMP, as PDF/A requires."""
    created = datetime.combine(document.date, time(), UTC)
    stamp = created.strftime("D:%Y%m%d%H%M%S+00'00'")
    producer = "Rackwright"
    file.docinfo = file.make_indirect(
        pikepdf.Dictionary(
            Title=truncate_line(document.title, 200),
            Author=truncate_line(document.author, 200),
            Subject=truncate_line(document.subject, 200),
            Creator=producer,
            Producer=producer,
            CreationDate=stamp,
            ModDate=stamp,
        )
    )
    properties = {
        "title": truncate_line(document.title, 200),
        "author": truncate_line(document.author, 200),
        "subject": truncate_line(document.subject, 200),
        "language": document.language.tag,
        "made": created.isoformat(),
        "producer": producer,
        "part": part,
    }
    packet = _XMP_TEMPLATE.format(**{name: escape(_strip_invalid_xml(value)) for name, value in properties.items()})
    file.Root.Metadata = file.make_stream(packet.encode("utf-8"), Type=pikepdf.Name.Metadata, Subtype=pikepdf.Name.XML)
    file.Root.Lang = document.language.tag
    file.Root.ViewerPreferences = pikepdf.Dictionary(DisplayDocTitle=True)
