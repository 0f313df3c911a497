"""Links between a requirement and a figure, as project files store them."""

from wizard.model.inputs.tender import FigureLink
from wizard.tender.answering.figure_links import figure_name


def link_to(proof, comparison, value):
    kinds = tuple(sorted(proof.kinds))
    exact = None if value is None else int(value)
    return FigureLink(figure=str(figure_name(proof)), kinds=kinds, comparison=comparison, value=exact, key=proof.key)
