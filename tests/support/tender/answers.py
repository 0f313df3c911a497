"""Answer single requirements."""

from __future__ import annotations

from functools import cache

from tests.support.days import DAY
from tests.support.paths import DATA
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer, Proof, Requirement, RequirementCell
from wizard.offer.items.position_edits import change_terms
from wizard.tender.answering.answers import propose_answer

PROJECT = Project.model_validate(
    {
        "format": "rackwright-project/1",
        "workload": {"groups": [{"name": "servers", "count": 60, "vcpus": 4, "memory": "16 GiB", "disk": "200 GiB"}]},
        "availability": {"node_failures": 1, "rpo_minutes": 0},
        "backup": {"keep": {"daily": 14}},
        "budget": {"subscription_years": 3},
        "preferences": {
            "topology": "hci-ceph",
            "nodes_per_site": 4,
            "platform": "sr655-v3",
            "cpu": "epyc-9555p",
            "memory_per_node": "768 GiB",
            "drive": "ssd-sata-ri-7.68tb",
            "drives_per_node": 5,
            "vm_gbps": 25,
            "storage_gbps": 25,
        },
    }
)


def read_rows(name: str) -> list[list[str]]:
    return [line.split(";") for line in (DATA / name).read_text("utf-8").splitlines()[1:]]


@cache
def proofs(warranty: str) -> tuple[Proof, ...]:
    project = change_terms(PROJECT, warranty=warranty)
    return collect_proofs(make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY))


def answer(feature: str, value: str = "", warranty: str = "5 years on site") -> Answer:
    cells = (RequirementCell("Minimum", value, is_value=True),) if value else ()
    requirement = Requirement(1, "1", feature, "exclusion", beside=(value,) * len(cells), cells=cells)
    return propose_answer(requirement, proofs(warranty))
