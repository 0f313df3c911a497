"""What a bid proves does not depend on how a supplier names the parts."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from wizard.documents.proofs.collect import collect_proofs
from wizard.documents.proofs.parts import memory_features
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.catalogue import BootDevice, Cpu
from wizard.model.parts.configuration import map_components

pytestmark = pytest.mark.slow


def renamed(part):
    name = part.name.replace(" ", ", ") if isinstance(part, BootDevice | Cpu) else "Exempla EX-1"
    return type(part).model_validate({field: getattr(part, field) for field in part.model_fields_set} | {"name": name})


def proven(project, sizer):
    proofs = collect_proofs(make_offer(project, sizer.size(project, DAY, depth="offered"), on=DAY))
    return [(proof.subject, proof.amount, proof.kinds) for proof in proofs]


def test_other_product_names_prove_the_same():
    project = with_answers(project_with("topology pin"), {"backup.tape": True, "workload.groups.0.count": 200})
    hardware = SIZER.size(project, DAY, depth="offered").chosen.configuration
    hardware = map_components(hardware, lambda component: component.changed(part=renamed(component.part)))
    groups = {name: tuple(map(renamed, parts)) for name, parts in SIZER.catalogue.groups.items()}
    sizer = replace(SIZER, catalogue=SIZER.catalogue.replaced(groups))
    expected = proven(project, SIZER)
    assert {"tape", "memory type"} <= {subject for subject, _, _ in expected}
    assert proven(with_answers(project, {"configuration": hardware}), sizer) == expected


@pytest.mark.parametrize(
    ("kind", "name", "features"),
    [
        ("DDR5 RDIMM", "64GB DDR5-6400 2Rx4", "DDR5 ECC RDIMM"),
        ("DDR4 UDIMM", "32GB PC4-3200 (ECC)", "DDR4 ECC UDIMM"),
        ("DDR5 UDIMM", "32GB non-ECC", "DDR5 UDIMM"),
        ("DDR5 UDIMM", "32GB on-die ECC", "DDR5 UDIMM"),
    ],
)
def test_memory_is_proven_by_its_type(kind, name, features):
    group = SIZER.size(project_with(), DAY, depth="offered").chosen.configuration.clusters[0].groups[0]
    (modules,) = group.memory
    modules = modules.changed(part=modules.part.model_copy(update={"type": kind, "name": name}))
    assert memory_features([group.changed(memory=(modules,))]) == features.split()
