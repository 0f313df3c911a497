"""The figures of ``docs/measurements.md``: the median and the range of five runs."""

from statistics import median

from tests.benchmarks.scale import scaled

RUNS = scaled(5, 1)


def print_runs(name, seconds, megabytes=()):
    """Print the median and the range of some runs, and the highest of their peak memories."""
    line = f"\n{name}: {median(seconds):.3g} s ({min(seconds):.3g} to {max(seconds):.3g}, {len(seconds)} runs)"
    if megabytes:
        line += f", {max(megabytes):.0f} MB"
    print(line)
