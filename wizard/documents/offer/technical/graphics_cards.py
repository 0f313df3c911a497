"""The section on graphics cards: what is fitted, how many VMs it serves, and what to expect of these VMs."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_texts
from wizard.model.results.gpu import BROKER_NOTICE, CONFIGURATOR_NOTICE, RESTART_NOTICE, GpuUse
from wizard.model.values.text import Text

GPU_HEADINGS = (
    Text("GPU per VM"),
    Text("VMs"),
    Text("Available"),
    Text("Required after the failure"),
    Text("Available after the failure"),
)


def gpu_figures(use: GpuUse) -> tuple[int, ...]:
    """Return the figures under the headings; those after the failure only if some VMs restart."""
    if not use.ha_guests:
        return use.guests, use.available
    return use.guests, use.available, use.ha_guests, use.available_after_failure


def gpu_section(source: DocumentSource) -> Iterator[Block]:
    """Yield the section, if the design has graphics cards."""
    design = source.offer.design
    render = source.formatter.render
    clusters = design.gpu_clusters
    if not clusters:
        return
    yield Heading(2, render(Text("Graphics cards")), "graphics")
    rows = []
    for number, title, gpu in clusters:
        site_source = source.for_site(number) if design.per_site else source
        yield Paragraph(render(title), "strong")
        for use in gpu.uses:
            figures = gpu_figures(use)
            missing_figures = [None] * (len(GPU_HEADINGS) - 1 - len(figures))
            site = design.clusters[number - 1].name if len(clusters) > 1 else ""
            label = " · ".join(filter(None, (site, render(use.label))))
            links = (None, *map(site_source.link_to, figures))
            rows.append(Row((label, *figures, *missing_figures), links=links))
    if rows:
        label_title, *figure_titles = map(render, GPU_HEADINGS)
        figure_columns = [Column(title, "number") for title in figure_titles]
        yield Table((Column(label_title, weight=2), *figure_columns), tuple(rows))
    yield Paragraph(render(join_texts(_notices(source), " ")))


def _notices(source: DocumentSource) -> Iterator[Text]:
    design = source.offer.design
    figures = [gpu for _, _, gpu in design.gpu_clusters]
    uses: list[GpuUse] = []
    for gpu in figures:
        uses += gpu.uses
    if any(gpu.uses and len(gpu.dedicated_by_node) > 1 for gpu in figures):
        yield RESTART_NOTICE
    if any(any(use.dedicated_by_node) for use in uses):
        yield Text("A VM without HA has its whole cards in one node, and is down whenever that node is.")
    if any(not use.cards for use in uses):
        yield BROKER_NOTICE
    for cluster in design.configuration.clusters:
        if any(not cards.owned for cards in cluster.gpus):
            yield CONFIGURATOR_NOTICE
            break
