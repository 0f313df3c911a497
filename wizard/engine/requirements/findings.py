"""Findings about the workload figures."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from wizard.engine.requirements.context import Context
from wizard.engine.requirements.size_doubts import question_memory
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import GB, months_between


def check_workload_age(context: Context) -> Iterator[Finding]:
    """Warn if the workload figures are too old to plan with."""
    limit = context.rules.whole("workload.age_months")
    start = context.growth_start
    today = context.on
    months = months_between(start, today)
    # The months ignore the days, so in the last month the day decides.
    if months > limit or (months == limit and today.day > start.day):
        text = Text(
            "The workload figures date from {day} and are more than {n:month|months} old. Check them before ordering.",
            day=start,
            n=limit,
        )
        yield context.finding(Level.WARNING, "workload.age_months", text)


def check_size_units(context: Context) -> Iterator[Finding]:
    """Warn the seller of sizes that were probably entered in the wrong unit."""
    doubts = context.answers.size_doubts
    if doubts.tiny_memory:
        text = Text("Some VMs have only {size:size} of memory. Check the unit.", size=doubts.tiny_memory)
        yield context.seller_warning("workload.memory_minimum", text)
    if doubts.huge_vm is not None:
        yield context.seller_warning("workload.memory_maximum", question_memory(doubts.huge_vm))
    if doubts.tiny_average_disk:
        text = Text(
            "The VMs that were entered have only {size:size} of disks on average. Check the unit.",
            size=doubts.tiny_average_disk,
        )
        yield context.seller_warning("workload.disk_minimum", text)
    if doubts.decimal_memory:
        text = Text(
            "Memory is given in decimal units: {amount:number} GB counts as only {size:size}. "
            "Write MiB, GiB or TiB for the usual sizes.",
            amount=Fraction(doubts.decimal_memory, GB),
            size=doubts.decimal_memory,
        )
        yield context.seller_warning("workload.memory_unit", text)
