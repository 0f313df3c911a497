"""How many existing servers stay, with which storage, and what a spare one does. Each answer is a priced change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, Literal, NamedTuple

from wizard.choices.availability.backup_choices import NEW_SERVER, OWN_MACHINE, price_choice
from wizard.choices.current_setup.hardware_ways import (
    WAYS_WITH_REUSED_ARRAY,
    WAYS_WITH_REUSED_SERVERS,
    PlannedCluster,
    has_reuse_rows,
    with_way,
)
from wizard.choices.current_setup.way_prices import WayPrice, judge_way
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project, SpareRole
from wizard.model.inputs.spare_server import spare_role, spare_servers
from wizard.model.inputs.stored_inventory import HardwareWay
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.text import Text

Subject = Literal["nodes", "storage", "spare", "bays"]

SUBJECT_LABELS: Final[Mapping[Subject, Text]] = {
    "nodes": Text("Nodes"),
    "storage": Text("Storage"),
    "spare": Text("A spare server"),
    "bays": Text("Its drive bays"),
}
MAX_COUNTS: Final = 5
"""So many segments fit side by side with their prices."""
RETIRE_PATH: Final = "existing.retire"
_SPARE_PATH: Final = "existing.spare_server"
_SPARE_TITLES: Final[Mapping[SpareRole | None, Text]] = {
    None: Text("Not used"),
    "backup": Text("Backup server"),
    "witness": Text("Witness"),
}


class Reuse(NamedTuple):
    """What becomes of the existing equipment."""

    nodes: int
    """Number of servers that stay nodes."""
    keeps_array: bool
    spare: SpareRole | None
    has_large_bays: bool
    """Whether the spare server takes hard disks for the backups."""


class ReuseAnswer(NamedTuple):
    """One segment of a row."""

    key: str
    title: Text
    reuse: Reuse


class ReuseQuestion(NamedTuple):
    """A row of answers."""

    subject: Subject
    answers: tuple[ReuseAnswer, ...]
    chosen: str

    @property
    def is_about_spare_server(self) -> bool:
        """Whether its answers leave the cluster as it is."""
        return self.subject in ("spare", "bays")


class ReusePrice(NamedTuple):
    """What a click on an answer gives."""

    change: PricedChange
    way: WayPrice


def count_servers(cluster: PlannedCluster) -> int:
    """Return how many servers a cluster could keep."""
    return sum(server.count for server in cluster.servers)


def current_reuse(project: Project, cluster: PlannedCluster) -> Reuse:
    """Return what a project reuses now."""
    nodes = 0
    if cluster.way in WAYS_WITH_REUSED_SERVERS:
        nodes = max(0, count_servers(cluster) - project.existing.retire)
    keeps_array = bool(cluster.arrays) and cluster.way in WAYS_WITH_REUSED_ARRAY
    return Reuse(nodes, keeps_array, spare_role(project), project.existing.spare_large_bays)


def reuse_questions(project: Project, clusters: Sequence[PlannedCluster]) -> list[ReuseQuestion]:
    """Return the questions that apply. Beside tiles, only those on a spare server do."""
    if not clusters:
        return []
    cluster = clusters[0]
    current = current_reuse(project, cluster)
    questions = []
    if has_reuse_rows(clusters) and cluster.servers:
        questions.append(_ask_nodes(cluster, current))
    if has_reuse_rows(clusters) and cluster.arrays:
        new = ReuseAnswer("storage-new", Text("New storage"), current._replace(keeps_array=False))
        kept = ReuseAnswer("storage-keep", Text("Keep the array"), current._replace(keeps_array=True))
        questions.append(ReuseQuestion("storage", (new, kept), kept.key if current.keeps_array else new.key))
    if spare_servers(project):
        answers = tuple(
            ReuseAnswer(f"spare-{role or 'none'}", title, current._replace(spare=role))
            for role, title in _SPARE_TITLES.items()
        )
        questions.append(ReuseQuestion("spare", answers, f"spare-{current.spare or 'none'}"))
    if current.spare == "backup":
        small = ReuseAnswer("bays-small", Text("2.5-inch, for SSDs"), current._replace(has_large_bays=False))
        large = ReuseAnswer("bays-large", Text("3.5-inch, for hard disks"), current._replace(has_large_bays=True))
        questions.append(ReuseQuestion("bays", (small, large), large.key if current.has_large_bays else small.key))
    return questions


def _ask_nodes(cluster: PlannedCluster, current: Reuse) -> ReuseQuestion:
    total = count_servers(cluster)
    answers = []
    for count in _shown_counts(total, current.nodes):
        reuse = current._replace(nodes=count)
        if bool(count) != bool(current.nodes):
            # The first kept server keeps the array, and “All new” undoes that.
            reuse = reuse._replace(keeps_array=bool(count and cluster.arrays))
        title = Text("Keep {n}", n=count)
        if count == 0:
            title = Text("All new")
        elif count == total:
            title = Text("Keep all") if total > 1 else Text("Keep the server")
            reuse = reuse._replace(spare=None)
        answers.append(ReuseAnswer(f"nodes-{count}", title, reuse))
    return ReuseQuestion("nodes", tuple(answers), f"nodes-{current.nodes}")


def _shown_counts(total: int, kept: int) -> list[int]:
    """Return the numbers of servers to choose from. They do not change with a click, so no segment moves."""
    if total < MAX_COUNTS:
        return list(range(total + 1))
    between = [2, max(3, total // 2), total - 1]
    if kept not in (0, *between, total):
        between.remove(min(between, key=lambda count: abs(count - kept)))
        between.append(kept)
    return [0, *sorted(between), total]


def _way_of(reuse: Reuse, cluster: PlannedCluster) -> HardwareWay:
    if reuse.nodes:
        return "keep" if reuse.keeps_array or not cluster.arrays else "new-storage"
    return "new-servers" if reuse.keeps_array else "new"


def _with_equipment(project: Project, cluster: PlannedCluster, reuse: Reuse) -> Project:
    retired = count_servers(cluster) - reuse.nodes if reuse.nodes else 0
    return with_way(with_answer(project, RETIRE_PATH, retired), cluster.place, _way_of(reuse, cluster))


def price_answer(pricer: ChangePricer, cluster: PlannedCluster, answer: ReuseAnswer) -> PricedChange:
    """Return what a click on an answer does."""
    current = current_reuse(pricer.project, cluster)
    reuse = answer.reuse
    project = pricer.project
    if reuse.spare != current.spare:
        project = _with_spare(pricer, current.spare, reuse.spare)
    if reuse.has_large_bays != current.has_large_bays:
        project = with_answer(project, "existing.spare_large_bays", reuse.has_large_bays)
    change = Change.to(project, answer.key, answer.title)
    if (reuse.nodes, reuse.keeps_array) != (current.nodes, current.keeps_array):
        change = replace(change, apply=lambda _: _with_equipment(project, cluster, reuse))
    return pricer.price(change)


def is_refused(question: ReuseQuestion, price: ReusePrice) -> bool:
    """Return whether an answer would only select itself, while the offer went on with new servers."""
    return question.subject == "nodes" and price.way.design is None and price.change.design is not None


def _with_spare(pricer: ChangePricer, before: SpareRole | None, after: SpareRole | None) -> Project:
    """Return the project with a role for the spare server. The backups move as they do under Availability."""
    project = pricer.project
    if after == "backup":
        project = price_choice(OWN_MACHINE, pricer).project
    elif before == "backup":
        project = price_choice(NEW_SERVER, pricer).project
    return with_answer(project, _SPARE_PATH, after)


def price_answers(
    pricer: ChangePricer, clusters: Sequence[PlannedCluster], subjects: Sequence[Subject] = tuple(SUBJECT_LABELS)
) -> Iterator[tuple[ReuseAnswer, ReusePrice]]:
    """Yield the price of each answer that is not chosen, in the order of some subjects."""
    questions = {question.subject: question for question in reuse_questions(pricer.project, clusters)}
    for question in (questions[subject] for subject in subjects if subject in questions):
        for answer in question.answers:
            if answer.key == question.chosen:
                continue
            cluster = clusters[0]
            change = price_answer(pricer, cluster, answer)
            if question.is_about_spare_server:
                way = WayPrice(change.total_net if change.design else None, change.design, change.obstacle)
            else:
                way = judge_way(change, cluster, _way_of(answer.reuse, cluster), pricer.size, pricer.on)
            yield answer, ReusePrice(change, way)
