"""The table of site links states how many rows are omitted."""

from dataclasses import replace

import pytest

from tests.support.documents import sample
from wizard.documents.blocks import Paragraph, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.technical.requirements import MAX_GROUP_ROWS, requirements_chapter
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.project import SiteLink
from wizard.model.values.text import ENGLISH


@pytest.mark.parametrize(("extra", "notes"), [(0, []), (1, ["and 1 more row"]), (5, ["and 5 more rows"])])
def test_site_links_beyond_the_limit_are_counted(extra, notes):
    offer = sample.offer()
    links = tuple(SiteLink(between=("Vienna", f"Branch {n}"), rtt_ms=n) for n in range(MAX_GROUP_ROWS + extra))
    offer = replace(offer, project=offer.project.model_copy(update={"site_links": links}))
    source = DocumentSource(offer, Formatter(ENGLISH, offer.currency), lambda text, size, weight: 0.0)
    blocks = list(requirements_chapter(source))
    *_, table = (block for block in blocks if isinstance(block, Table))
    assert len(table.rows) == MAX_GROUP_ROWS
    assert [block.text for block in blocks[blocks.index(table) :] if isinstance(block, Paragraph)] == notes
