"""Format an exploration of alternative answers as lines for a terminal."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from functools import partial

from wizard.engine.explore.trials import figures
from wizard.flow.offers import offered_total
from wizard.model.assessment import Assessment
from wizard.model.exploration import Figures, Relaxation, Sensitivity, Variant
from wizard.model.project import Project
from wizard.model.text import Language, Text


def exploration_lines(assessment: Assessment, language: Language) -> Iterator[str]:
    """Yield the variants, relaxed requirements and sensitivities, if the assessment includes them."""
    found, currency = assessment.exploration, assessment.currency
    if found is None:
        return
    yield ""
    yield Text("Alternatives:").render(language)
    for variant in found.variants:
        yield from (f"  {line}" for line in _variant_lines(variant, currency, language))
    if found.relaxation is not None:
        yield "  " + Text(
            "Smallest compromise that works: {text}, {price}",
            text=found.relaxation.text,
            price=_price(found.relaxation.figures, currency),
        ).render(language)
    yield ""
    yield Text("With one requirement relaxed:").render(language)
    yield from (f"  {_relaxation_line(one, currency, language)}" for one in found.relaxations)
    if not found.moving:
        return
    yield ""
    yield Text("Price sensitivity, with each value {share:percent} lower and higher:", share=found.share).render(
        language
    )
    yield from (f"  {_sensitivity_line(one, currency, language)}" for one in found.moving)


def own_figures(project: Project, assessment: Assessment) -> Figures | None:
    """Return the key figures of the recommended design, priced at the offer's total."""
    return figures(assessment.best, partial(offered_total, project, assessment.priced_on))


def _variant_lines(variant: Variant, currency: str, language: Language) -> Iterator[str]:
    yield f"{variant.title.render(language)}: {_price(variant.figures, currency).render(language)}"
    if variant.difference is not None:
        away = variant.difference
        yield "  " + Text(
            "compared with the recommendation: {nodes:node|nodes}, {cores:core|cores}, {memory:size} memory, "
            "{usable:size} usable, {price}",
            nodes=away.nodes,
            cores=away.cores,
            memory=away.memory_bytes,
            usable=away.usable_bytes,
            price=_change(away.total_net, currency),
        ).render(language)
    yield from ("  " + Text("trade-off: {text}", text=text).render(language) for text in variant.given_up)
    yield from ("  " + Text("benefit: {text}", text=text).render(language) for text in variant.gained)
    if variant.lasts_until is not None:
        yield "  " + Text("sufficient until {day}", day=variant.lasts_until).render(language)


def _relaxation_line(one: Relaxation, currency: str, language: Language) -> str:
    new = one.figures is None or one.difference_net is None
    change = _price(one.figures, currency) if new else _change(one.difference_net, currency)
    return Text("{text}: {change}", text=one.text, change=change).render(language)


def _sensitivity_line(one: Sensitivity, currency: str, language: Language) -> str:
    return Text(
        "{text}: {less}, {more}",
        text=one.title,
        less=_change(one.less_net, currency),
        more=_change(one.more_net, currency),
    ).render(language)


def _price(figures: Figures | None, currency: str) -> Text:
    if figures is None:
        return Text("no design")
    return Text(
        "{topology}, {total:money} {currency}",
        topology=str(figures.topology),
        total=figures.total_net,
        currency=currency,
    )


def _change(amount: Decimal | None, currency: str) -> Text:
    if amount is None:
        return Text("no design")
    if not amount:
        return Text("unchanged")
    return Text("{amount:+money} {currency}", amount=amount, currency=currency)
