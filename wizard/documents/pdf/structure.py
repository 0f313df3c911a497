"""Writes a document's structure tree into its PDF file."""

from __future__ import annotations

from collections import defaultdict

import pikepdf

from wizard.documents.pdf.tags import LinkRef, MarkedContentRef, StructElement
from wizard.documents.progress import StagedProgress

_STRUCT_ELEM = pikepdf.Name.StructElem


def write_structure_tree(file: pikepdf.Pdf, root: StructElement, progress: StagedProgress) -> None:
    """Add the structure tree and map all marked content and links to their elements."""
    _StructureWriter(file, progress).write(root)


class _StructureWriter:
    def __init__(self, file: pikepdf.Pdf, progress: StagedProgress) -> None:
        self.file = file
        self._progress = progress
        self.pages = [page.obj for page in file.pages]
        self.parents: dict[int, dict[int, pikepdf.Object]] = defaultdict(dict)
        """Parent element by page and marked-content id."""
        self.links: list[tuple[pikepdf.Object, pikepdf.Object]] = []
        """Link annotations with their parent elements."""

    def write(self, root: StructElement) -> None:
        tree = self.file.make_indirect(pikepdf.Dictionary(Type=pikepdf.Name.StructTreeRoot))
        tree.K = pikepdf.Array([self._write_element(root, tree)])
        tree.ParentTree = self.file.make_indirect(pikepdf.Dictionary(Nums=self._parent_tree_entries()))
        tree.ParentTreeNextKey = len(self.pages) + len(self.links)
        self.file.Root.StructTreeRoot = tree
        self.file.Root.MarkInfo = pikepdf.Dictionary(Marked=True)
        for page in self.pages:
            page.Tabs = pikepdf.Name.S

    def _write_element(self, element: StructElement, parent: pikepdf.Object) -> pikepdf.Object:
        self._progress.advance()
        node = self.file.make_indirect(
            pikepdf.Dictionary({"/Type": _STRUCT_ELEM, "/S": pikepdf.Name(f"/{element.kind}"), "/P": parent})
        )
        if element.alternative:
            node.Alt = element.alternative
        attributes = _element_attributes(element)
        if attributes is not None:
            node.A = attributes
        mark = _only_mark(element)
        if mark is not None:
            # Short form for the common case of one marked-content sequence on one page.
            self.parents[mark.page][mark.number] = node
            node.Pg = self.pages[mark.page]
            node.K = mark.number
            return node
        kids = []
        for reference in element.content:
            if isinstance(reference, MarkedContentRef):
                kids.append(self._write_mark(reference, node))
            else:
                kids.append(self._write_link(reference, node))
        kids += [self._write_element(child, node) for child in element.children if not _is_empty(child)]
        node.K = pikepdf.Array(kids)
        return node

    def _write_mark(self, mark: MarkedContentRef, element: pikepdf.Object) -> pikepdf.Object:
        self.parents[mark.page][mark.number] = element
        return pikepdf.Dictionary({"/Type": pikepdf.Name.MCR, "/Pg": self.pages[mark.page], "/MCID": mark.number})

    def _write_link(self, link_ref: LinkRef, element: pikepdf.Object) -> pikepdf.Object:
        page = self.pages[link_ref.page]
        link = page.Annots[link_ref.number]
        link.Contents = link_ref.description
        link.StructParent = len(self.pages) + len(self.links)
        self.links.append((link, element))
        return pikepdf.Dictionary(Type=pikepdf.Name.OBJR, Pg=page, Obj=link)

    def _parent_tree_entries(self) -> pikepdf.Array:
        """Return keys and values in turn: each page's elements by marked-content id, then each link's element."""
        entries = pikepdf.Array()
        for number, page in enumerate(self.pages):
            page.StructParents = number
            marks = self.parents[number]
            elements = pikepdf.Array([marks[mark_id] for mark_id in sorted(marks)])
            entries.append(number)
            entries.append(self.file.make_indirect(elements))
        for number, (_, element) in enumerate(self.links, start=len(self.pages)):
            entries.append(number)
            entries.append(element)
        return entries


def _only_mark(element: StructElement) -> MarkedContentRef | None:
    """Return an element's marked content, if it has a single sequence and nothing else."""
    if element.children or len(element.content) != 1:
        return None
    reference = element.content[0]
    return reference if isinstance(reference, MarkedContentRef) else None


def _is_empty(element: StructElement) -> bool:
    """Return whether nothing was drawn for an element. Table cells are kept even if empty."""
    if element.kind in ("TD", "TH"):
        return False
    return not element.content and all(_is_empty(child) for child in element.children)


def _element_attributes(element: StructElement) -> pikepdf.Object | None:
    if element.box is not None:
        box = pikepdf.Array([round(edge, 3) for edge in element.box])
        return pikepdf.Dictionary(O=pikepdf.Name.Layout, Placement=pikepdf.Name.Block, BBox=box)
    if element.kind in ("TH", "TD") and (element.scope or element.columns > 1):
        table = pikepdf.Dictionary(O=pikepdf.Name.Table)
        if element.scope:
            table.Scope = pikepdf.Name(f"/{element.scope}")
        if element.columns > 1:
            table.ColSpan = element.columns
        return table
    return None
