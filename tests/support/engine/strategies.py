"""Hypothesis strategies and settings for properties of the sizing."""

from hypothesis import HealthCheck, settings
from hypothesis import strategies as st

from tests.support.days import DAY
from tests.support.engine.projects import assess_offered, group, small_catalogue
from tests.support.property_runs import EXAMPLES_OVERRIDE, example_count
from wizard.persistence.rulebook import bundled_rulebook

property_settings = settings(
    max_examples=example_count(15),
    deadline=None,
    suppress_health_check=list(HealthCheck),
    derandomize=EXAMPLES_OVERRIDE is None,
)
RULES = bundled_rulebook()
MONOTONIC_RULES = {"standard.node_saving.standard": 0, "standard.array_from.standard": 0}
"""Turns off what lets less demand cost more: the saving that a node must bring, and the least size for an array."""
SMALL_CATALOGUE = small_catalogue()
groups = st.builds(
    lambda count, vcpus, memory, disk: group(
        count=count, vcpus=vcpus, memory=f"{memory} GiB", disk=f"{disk} GiB", name=f"{vcpus} {memory}"
    ),
    count=st.integers(1, 60),
    vcpus=st.integers(1, 12),
    memory=st.integers(1, 64),
    disk=st.integers(0, 900),
)
EXISTING_STORAGE = [{"kind": "fc", "usable": "200 TiB", "redundant": True}]


def recommended_price(project):
    best = assess_offered(project, SMALL_CATALOGUE, RULES, DAY).best
    return None if best is None else best.design.price.total_net
