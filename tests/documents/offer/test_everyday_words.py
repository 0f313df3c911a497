"""The self-assessment words the offer's additions for a reader without IT knowledge."""

import re

import pytest

from tests.support.deals import deal_of
from wizard.choices.fixes.upgrades import (
    EQUAL_NODE,
    FASTER_CEPH_PORTS,
    SECOND_CARD,
    SWITCHES,
    describe_other_nodes,
    further_node_title,
)
from wizard.documents.offer.phrases.everyday_words import in_everyday_words
from wizard.documents.offer.phrases.plain_language import plain_backup
from wizard.model.labels.names import join_texts


@pytest.mark.parametrize("purchase", [EQUAL_NODE, FASTER_CEPH_PORTS, SECOND_CARD, SWITCHES])
def test_an_addition_has_no_jargon(purchase):
    design = deal_of(8).design
    titles = (purchase.title, further_node_title(design, design))
    text = join_texts((*titles, purchase.effect, describe_other_nodes(design)))
    assert not re.search("node|Ceph|redundancy", str(in_everyday_words(text)))


@pytest.mark.slow
def test_the_bandwidth_for_backups_is_not_called_the_total_beside_a_mirror():
    deal = deal_of(30, "standby", availability__site_rpo_minutes=30, backup__offsite="one-way")
    assert "on top of the copying to the standby site" in str(plain_backup(deal.design).upload)
