"""Commands, functions and classes of earlier versions keep working. ``tests/support/public_api.py`` records them."""

import json
import pkgutil
from pathlib import Path

import pytest

from tests.support.public_api import command_options, describe_parameters, field_names

RELEASES = {path.stem: json.loads(path.read_bytes()) for path in (Path(__file__).parent / "data/api").glob("*.json")}
DROPPED_FIELDS = {
    "wizard.model.loads.Load": {"needed_key", "there_key"},
    "wizard.model.running.ExpansionPart": {"change"},
    "wizard.model.tender.Answer": {"anchor", "target", "reached"},
}
"""Fields of the first build that were removed in the second."""
DELETED = (
    "wizard.flow.sizing.Sizer.explore",
    "wizard.flow.sizing.with_recommended_hardware",
    "wizard.model.scenario.Comparison",
    "wizard.model.scenario.ScenarioRunner",
    "wizard.model.exploration.Exploration",
    "wizard.model.exploration.Relaxation",
    "wizard.model.exploration.RuleCost",
    "wizard.model.exploration.Sensitivity",
    "wizard.model.exploration.StandardOption",
    "wizard.model.exploration.Variant",
)
"""Names that no manual has shown, and that were deleted or have lost fields."""


def recorded_names(release, kind):
    return {path: names for path, names in RELEASES[release][kind].items() if path not in DELETED}


def resolve(path):
    owner, _, name = path.rpartition(".")
    return getattr(pkgutil.resolve_name(owner), name)


@pytest.mark.parametrize("release", sorted(RELEASES))
def test_commands_keep_their_options(release):
    for command, options in RELEASES[release]["commands"].items():
        assert set(options.split()) <= set(command_options(command)), command


@pytest.mark.parametrize("release", sorted(RELEASES))
def test_functions_accept_the_same_calls(release):
    for path, recorded in recorded_names(release, "functions").items():
        before = recorded.split()
        now = describe_parameters(resolve(path))
        positional = [name.rstrip("=") for name in before if name[0] != "*"]
        assert [name.rstrip("=") for name in now[: len(positional)]] == positional, path
        assert {name.strip("*=") for name in before} <= {name.strip("*=") for name in now}, path
        assert {name for name in now if name[-1] != "="} <= set(before), f"{path} has a new required parameter"


@pytest.mark.parametrize("release", sorted(RELEASES))
def test_classes_keep_their_import_paths_and_fields(release):
    for path, recorded in recorded_names(release, "classes").items():
        cls = resolve(path)
        missing = set(recorded.split()) - {*field_names(cls), *dir(cls)}
        assert missing <= DROPPED_FIELDS.get(path, set()), path
