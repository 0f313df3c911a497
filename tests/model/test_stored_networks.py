"""A network that was sent without its scheme gets it from the sentence of that time."""

import pytest

from wizard.model.results.design import Network
from wizard.model.values.text import Text

# One string, so that replacing a sentence of the product does not change it here too.
STORED = """\
lacp=LACP bond across both switches, which act as one partner (MLAG)
active-backup=active-backup bond across both switches: LACP across both would require MLAG
lan-bond=bond to the existing switches; active-backup unless they act as one LACP partner
direct-multipath=multipath over two paths, one direct cable to each controller
switched-multipath=multipath over two paths through separate switches, not bonded
"""


@pytest.mark.parametrize(("scheme", "sentence"), [line.split("=") for line in STORED.splitlines()])
def test_a_stored_sentence_gives_its_scheme(scheme, sentence):
    text = Text.of(sentence)
    network = Network("production", links=2, gbps=10, dedicated=True, redundancy=text, connector="SFP+", because=text)
    assert network.scheme == scheme
