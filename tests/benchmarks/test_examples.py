"""Benchmarks on the bundled examples: assessment against an earlier commit, and evaluation against assessment."""

import json
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.benchmarks.assess_examples import with_more_guests
from tests.engine.conftest import DAY, make_context
from wizard.engine.evaluation.evaluate import evaluate
from wizard.flow.sizing import bundled_sizer
from wizard.persistence.projects import read_project

ROOT = Path(__file__).parents[2]
EXAMPLES = "templates/examples"
BASELINE_COMMIT = "76cffc3"
ROUNDS = 12


@pytest.fixture
def baseline(tmp_path):
    archive = subprocess.run(["git", "archive", BASELINE_COMMIT], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip(f"needs the git history with {BASELINE_COMMIT}")
    subprocess.run(["tar", "-x"], cwd=tmp_path, input=archive.stdout, check=True)
    return tmp_path


def assessment_seconds(source, examples):
    command = [sys.executable, Path(__file__).with_name("assess_examples.py"), examples, DAY.isoformat()]
    environment = os.environ | {"PYTHONPATH": str(source)}
    return json.loads(subprocess.run(command, cwd=source, env=environment, capture_output=True, check=True).stdout)


def print_ratios(title, measured, reference):
    print(f"\n{title}")
    totals = ("all", sum(measured.values()), sum(reference.values()))
    for name, seconds, other in (*((name, measured[name], reference[name]) for name in measured), totals):
        print(f"{name:28} {seconds * 1000:7.1f} ms {other * 1000:7.1f} ms {seconds / other:5.2f}")


def fastest(rounds):
    return {name: min(seconds[name] for seconds in rounds) for name in rounds[0]}


def test_assessment_against_the_baseline(baseline):
    """Both versions assess the baseline's examples, in alternating processes."""
    examples = baseline / EXAMPLES
    rounds = [(assessment_seconds(ROOT, examples), assessment_seconds(baseline, examples)) for _ in range(ROUNDS)]
    current, earlier = map(fastest, zip(*rounds, strict=True))
    print_ratios(f"Assessment now and at {BASELINE_COMMIT}", current, earlier)
    assert current.keys() == earlier.keys() != set()


def cpu_seconds(function, *arguments):
    start = time.process_time()
    function(*arguments)
    return time.process_time() - start


def evaluate_for(project, configuration):
    return evaluate(configuration, make_context(project))


def test_evaluation_against_assessment():
    """Each measurement has its own VM count, so neither profits from the other's cached results."""
    sizer, evaluation, assessment = bundled_sizer(), {}, {}
    for path in sorted((ROOT / EXAMPLES).glob("*.json")):
        project = read_project(path)
        configuration = sizer.size(project, DAY).chosen.configuration
        variants = [with_more_guests(project, extra) for extra in range(1, 2 * ROUNDS + 1)]
        evaluation[path.stem] = min(cpu_seconds(evaluate_for, variant, configuration) for variant in variants[::2])
        assessment[path.stem] = min(cpu_seconds(sizer.size, variant, DAY) for variant in variants[1::2])
    print_ratios("Evaluation of the chosen configuration, and assessment", evaluation, assessment)
    assert evaluation
