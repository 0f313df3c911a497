"""A choice of the self-assessment costs the same on screen, in the report's additions and in expert mode."""

from tests.support.days import DAY
from tests.support.deals import SIZER
from wizard.choices.availability.backup_choices import ONLY_PROVIDER, PROVIDER_COPY, price_choice
from wizard.choices.availability.failure_levels import price_failure_levels
from wizard.choices.fixes.remedies import with_remedies


def check_one_price(selectable, partner):
    """``partner`` is the deal of the same project in expert mode."""
    result = selectable.result
    options = (*result.choices, *result.backups, *result.cheaper_options, *filter(None, [result.upgrade]))
    shown = {option.key: option.estimate.total_net for option in options}
    for key, total in shown.items():
        clicked = partner.edited(selectable.projects[key], is_plain=True)
        assert SIZER.size(clicked, DAY, depth="design").offer_total_net == total, key

    pricer = partner.pricer
    for level, card in price_failure_levels(pricer).cards.items():
        assert shown.get(level, card.total_net) == card.total_net, level
    if result.chosen_backup == "backup-server":
        assert shown["backup-hosted"] == price_choice(ONLY_PROVIDER, pricer).total_net
        assert shown["backup-both"] == price_choice(PROVIDER_COPY, pricer).total_net

    offer = with_remedies(partner.offer, partner.project_to_edit, SIZER.size, lists_all=True)
    for remedy in offer.remedies:
        total = offer.total_net + remedy.once_net + offer.years * remedy.per_year_net
        if remedy.title == PROVIDER_COPY.title and result.chosen_backup:
            assert total == shown["backup-both"]
        elif remedy.key == "failover" and not partner.design.is_fleet:
            assert total in (choice.estimate.total_net for choice in result.choices)
