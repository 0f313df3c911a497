"""Offers with proposed services."""

from decimal import Decimal

from tests.support.days import DAY
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.offer.scope.services import estimate_service_days

SIZER = bundled_sizer()
MESH = {"topology": "hci-ceph-mesh", "nodes_per_site": 3}


def project_with(vms: int, **parts: object) -> Project:
    groups = [{"count": vms, "vcpus": 4, "memory": "12 GiB", "disk": "100 GiB"}]
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}, **parts})


def offer_for(project: Project, view="customer") -> Offer:
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view=view)


def days_for(project: Project) -> dict[str, Decimal]:
    return estimate_service_days(project, offer_for(project).design.configuration, SIZER.rulebook)
