"""Check that a design survives what it promises."""

from itertools import combinations

from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.drill import build_drill
from wizard.model.results.server_failure import tolerated_failures
from wizard.persistence.rulebook import bundled_rulebook

MAX_COMBINATIONS = 25


def sample_combinations(rng, keys, size):
    if len(keys) > MAX_COMBINATIONS:
        return [rng.sample(keys, size) for _ in range(MAX_COMBINATIONS)]
    cases = list(combinations(keys, size))
    return rng.sample(cases, min(len(cases), MAX_COMBINATIONS))


def assert_survived(drill, keys):
    outcome = drill.simulate(keys)
    assert (outcome.quorum, outcome.storage, outcome.data_lost) == (True, "writes", False), keys
    assert all(name.startswith("lab") for name in outcome.down_names), keys


def check_promises(rng, project, design):
    drill = build_drill(project, design)
    answers = resolve_answers(project, bundled_rulebook())
    assert drill.simulate([]).state == "runs"
    clusters = {f"{number}:": site.design for number, site in enumerate(design.per_site, 1)} or {"": design}
    for prefix, cluster in clusters.items():
        nodes, drives, sites = (
            [key for key, device in drill.devices.items() if device.what == kind and key.startswith(prefix)]
            for kind in ("node", "drive", "site")
        )
        promised = cluster.compute.failures_tolerated
        arbitrary = tolerated_failures(cluster)
        if cluster.compute.plans_failure and promised:
            assert arbitrary >= answers.node_failures
            assert arbitrary == promised or cluster.racks > 1 or len(sites) > 1
            for keys in sample_combinations(rng, nodes, arbitrary):
                assert_survived(drill, keys)
        for rack in range(cluster.racks) if cluster.racks > 1 else ():
            assert_survived(drill, [f"{prefix}rack-{rack + 1}"])
        for site in sites if cluster.recovery.site_loss_survived else ():
            assert_survived(drill, [site])
        for drive in rng.sample(drives, min(len(drives), 5)) if answers.disk_failures else ():
            assert drill.simulate([drive]).state == "runs", drive
        for keys in sample_combinations(rng, drives, answers.disk_failures):
            assert not drill.simulate(keys).data_lost, keys
