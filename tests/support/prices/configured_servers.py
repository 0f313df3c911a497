"""Projects with a server from a quote."""

from pathlib import Path

from tests.support.days import DAY
from tests.support.prices.server_quotes import quote
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.projects import read_project
from wizard.prices.quotes.configured_server import ConfiguredServer, sketch_chassis, sketch_content
from wizard.prices.quotes.supplier_quote import QuoteBlock, with_quote

SIZER = bundled_sizer()


def recognise(server_quote, catalogue):
    """Return a quote with everything that its texts reveal."""
    parts = {row.text: sketch_content(row.text, server_quote.name, catalogue) for row in server_quote.contents}
    return ConfiguredServer(server_quote, sketch_chassis(server_quote, parts, catalogue), parts)


def with_quoted_nodes(project, server, sizer, on, topology=None):
    return with_quote(project, [QuoteBlock("nodes", server)], sizer, on, topology)


def configured(example="small-company-ha", topology=None, **changes):
    project = read_project(Path(f"tests/data/deals/{example}.json"))
    return with_quoted_nodes(project, recognise(quote(**changes), SIZER.catalogue), SIZER, DAY, topology)


def offer_of(project):
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view="internal")
