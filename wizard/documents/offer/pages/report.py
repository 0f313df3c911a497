"""The first two pages of a self-assessment's report, for a reader without IT knowledge."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Column,
    Heading,
    NoteBlock,
    PageBreak,
    Panel,
    Paragraph,
    Row,
    SideBySide,
    Table,
    labelled_table,
)
from wizard.documents.offer.commercial.extras import choice_blocks, list_choices
from wizard.documents.offer.commercial.price import caveat_blocks, licence_notes, licence_pointer
from wizard.documents.offer.commercial.rounded_price import estimated_price_box
from wizard.documents.offer.commercial.scope import excluded_items, scope_lists
from wizard.documents.offer.comparisons.business_case import case_blocks
from wizard.documents.offer.crowding import Crowding
from wizard.documents.offer.parties import build_opening
from wizard.documents.offer.phrases.plain_language import (
    SITE_LINK_TITLE,
    describe_branch_failure,
    describe_greater_site_loss,
    describe_growth,
    describe_site_failure,
    describe_site_link,
    describe_sites,
    describe_standby_switch,
    estimate_notice,
    plain_backup,
    plain_title,
)
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.summary.notices import blocker_notes, missed_requirement_notes
from wizard.documents.offer.summary.picture import front_picture_blocks
from wizard.documents.offer.technical.existing_servers import describe_existing_verdict
from wizard.documents.offer.technical.failure_table import failure_table_blocks
from wizard.documents.offer.technical.prerequisites import prerequisite_blocks
from wizard.documents.offer.titles import eyebrow_text
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.labels.names import join_texts
from wizard.model.results.deal_facts import design_facts
from wizard.model.results.failures import NO_PROMISE_NOTICE
from wizard.model.results.server_failure import ServerFailure
from wizard.model.sales.self_assessment import DesignChoice, SelfAssessment
from wizard.model.values.text import Text


def report_first_page(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    """Yield the design, its price, the choices, the answers and the next step."""
    offer = source.offer
    render = source.formatter.render
    yield build_opening(source)
    title = truncate_line(offer.project.title, MAX_NAME_LENGTH)
    yield Paragraph(" · ".join(filter(None, (eyebrow_text(source), title))), "eyebrow")
    yield Heading(1, render(plain_title(offer.design)), "front", front_matter=True)
    yield from blocker_notes(source)
    yield from missed_requirement_notes(source)
    yield Paragraph(" ".join((*map(render, _describe_design(source)), *describe_existing_verdict(source))), "lead")
    yield from front_picture_blocks(source, crowding)
    yield estimated_price_box(source)
    if offer.price_estimate.has_old_prices:
        yield Paragraph(render(offer.price_estimate.describe(offer.years)), "strong")
    yield from caveat_blocks(source)
    notices = [estimate_notice(offer)]
    if Crowding.LISTS_ON_NEXT_PAGE in crowding:
        notices.append(Text("Tax is extra, as is all under “Not included”."))
    yield Paragraph(" ".join(map(render, notices)), "small")
    if (result := offer.assessed_choices) is not None:
        yield from _budget_notes(source, result)
        yield Heading(2, render(Text("Your choices")), "design-choices", front_matter=True, kept_blocks=1)
        yield _choice_table(source, result)
    if Crowding.LISTS_ON_NEXT_PAGE not in crowding:
        yield _answers_and_exclusions(source)
    yield _next_step(source)


def report_second_page(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    """Yield what the customer gets, the failures, the other backups, the prerequisites and the additions."""
    yield PageBreak(soft=True)
    if Crowding.LISTS_ON_NEXT_PAGE in crowding:
        yield _answers_and_exclusions(source)
    if (included := scope_lists(source)).panels:
        yield included
    yield from (
        Paragraph(note, "small") for note in (*licence_notes(source, with_amount=False), *licence_pointer(source))
    )
    yield from failure_table_blocks(source)
    restore = plain_backup(source.offer.design).restore
    if source.facts.backup.kind == "provider" and restore is not None:
        yield Paragraph(source.formatter.render(restore), "small")
    yield from _other_backups(source)
    yield from case_blocks(source)
    yield from prerequisite_blocks(source)
    yield from choice_blocks(source, list_choices(source))
    yield PageBreak(soft=True)


def _describe_design(source: DocumentSource) -> Iterator[Text]:
    design = source.offer.design
    facts = source.facts
    if not facts.is_sound:
        yield NO_PROMISE_NOTICE
        return
    if facts.has_nodes:
        main = design.main.design
        failure = facts.main_site.server_failure
        text = Text("Proxmox VE runs your programs in virtual servers, on {servers}.")
        yield text.filled(servers=Text("{n:physical server|physical servers}", n=design.node_count))
        event = Text("If a server fails")
        if facts.layout in ("sites", "clusters"):
            event = Text("If one fails at the main site")
        text = Text("{event}, work stops {duration}.")
        if failure.restarts:
            text = Text("{event}, another takes over, and work stops {duration}.")
        yield facts.shortfall or text.filled(event=event, duration=failure.duration)
        if main.quorum.qdevice or main.quorum.tie_breaker:
            yield Text("A further device, the witness, decides who carries on.")
    yield plain_backup(design).fire


def _budget_notes(source: DocumentSource, result: SelfAssessment) -> Iterator[Block]:
    render = source.formatter.render
    if notes := list(filter(None, (result.budget_effect, result.upgrade_note))):
        yield Paragraph(" ".join(map(render, notes)), "small")
    if result.shortfall is None:
        return
    texts = list(result.budget_advice)
    for option in result.fitting_options:
        texts += _describe_fitting_option(option)
    yield NoteBlock("warning", render(result.shortfall), " ".join(map(render, texts)))


def _describe_fitting_option(option: DesignChoice) -> Iterator[Text]:
    """Yield the option's column as sentences, since the table has no room for it."""
    text = Text("“{title}” costs {price} with these changes:") if option.conditions else Text("“{title}”: {price}.")
    yield text.filled(title=option.title, price=option.estimate.price)
    yield from option.conditions
    if option.note is not None:
        yield Text("{text}.", text=option.note)
    if option.design is not None and option.design.has_nodes:
        yield Text("If a server fails: {effect}", effect=ServerFailure.of(option.design).data_loss)


def _choice_table(source: DocumentSource, result: SelfAssessment) -> Table:
    render = source.formatter.render
    columns = [Column("", weight=0.85, muted=True)]
    for choice in result.choices:
        is_chosen = choice is result.selected
        title = choice.title
        if is_chosen and result.is_protection_assumed:
            title = Text("{title} (assumed)", title=title)
        elif is_chosen:
            title = Text("{title} (chosen)", title=title)
        columns.append(Column(render(title), is_framed=is_chosen))
    facts = [_choice_facts(choice, result.choices) for choice in result.choices]
    rows = []
    for label in facts[0]:
        if any(of_choice[label] for of_choice in facts):
            cells = (of_choice[label] for of_choice in facts)
            rows.append(Row((render(label), *(render(cell) if cell else UNKNOWN_MARK for cell in cells))))
    prices = (render(choice.estimate.price) for choice in result.choices)
    rows.append(Row((render(Text("Over {n:year|years}", n=source.offer.years)), *prices), "total"))
    return Table(tuple(columns), tuple(rows), keep_together=True, heading_column=0, plain=True, dense=True)


def _choice_facts(choice: DesignChoice, choices: Sequence[DesignChoice]) -> dict[Text, Text | None]:
    design = choice.design
    assert design is not None
    facts = design_facts(design)
    can_promise = facts.has_nodes and facts.is_sound and facts.shortfall is None
    failure = facts.main_site.server_failure if can_promise else None
    site_loss = list(filter(None, (describe_site_failure(design), describe_greater_site_loss(choice, choices))))
    notes = list(filter(None, (*choice.price_notes, choice.advice)))
    outage = None
    if failure is not None:
        outage = join_texts(filter(None, (failure.duration, describe_standby_switch(design))), ". ")
    return {
        Text("Physical servers"): Text("{n}", n=design.node_count),
        Text("If one fails, work stops"): outage,
        Text("Work that is lost"): None if failure is None else failure.lost_work,
        Text("In a branch"): None if failure is None else describe_branch_failure(design),
        Text("If a site is lost"): join_texts(site_loss, " ") if site_loss else None,
        SITE_LINK_TITLE: describe_site_link(design),
        Text("Note"): join_texts(notes, ". ") if notes else None,
    }


def _answers_and_exclusions(source: DocumentSource) -> SideBySide:
    render = source.formatter.render
    answers = dict(_answers(source))
    excluded = (Text("Tax"), *excluded_items(source))
    return SideBySide(
        (
            Panel(render(Text("Your answers")), tuple(map(render, answers.values())), tuple(map(render, answers)), 1.4),
            Panel(render(Text("Not included")), tuple(map(render, excluded))),
        )
    )


def _answers(source: DocumentSource) -> Iterator[tuple[Text, Text]]:
    offer = source.offer
    design = offer.design
    result = offer.assessed_choices
    growth = describe_growth(offer.assessment) or Text("No growth is planned.")
    workload = Text("For {n:virtual server|virtual servers}.", n=offer.assessment.demand.guests)
    if result is not None and result.workload is not None:
        workload = result.workload
    yield Text("Size"), join_texts((workload, growth), " ")
    yield Text("Sites"), Text("{text:title}", text=describe_sites(offer.project))
    if result is not None and result.failure_answer is not None:
        yield Text("If a server fails"), result.failure_answer
    backup = plain_backup(design)
    dropped = Text("Your budget leaves no second copy.") if design.backup_copy == "dropped" else None
    yield Text("Backups"), join_texts(filter(None, (backup.place, backup.upload or dropped)), ". ")
    budget = offer.price_estimate.budget_net
    amount = Text("{amount:number} {currency}", amount=budget, currency=offer.currency)
    yield Text("Budget"), Text("no limit") if budget is None else amount


def _next_step(source: DocumentSource) -> NoteBlock:
    render = source.formatter.render
    text = Text(
        "It contains your answers. The partner opens it in Rackwright, checks what we assumed, and sends you an offer."
    )
    partner = truncate_line(source.offer.vendor, MAX_NAME_LENGTH)
    if partner:
        return NoteBlock("step", render(Text("Next step: send this PDF to {partner}", partner=partner)), render(text))
    text = join_texts((text, Text("If you have no partner yet, proxmox.com lists them.")), " ")
    return NoteBlock("step", render(Text("Next step: send this PDF to a Proxmox partner")), render(text))


def _other_backups(source: DocumentSource) -> Iterator[Block]:
    result = source.offer.assessed_choices
    render = source.formatter.render
    if result is None:
        return
    rows = []
    for other in result.backups:
        assert other.design is not None
        backup = plain_backup(other.design)
        price = Text("In all, {price}.", price=other.estimate.price)
        texts = filter(None, (backup.fire, backup.upload, backup.restore, price))
        rows.append(Row((render(backup.place), " ".join(map(render, texts)))))
    if rows:
        yield Heading(2, render(Text("Other places for the backups")), "other-backups", front_matter=True)
        yield labelled_table(rows)
