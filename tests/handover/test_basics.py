"""LVM-thin on one drive, the QDevice on a storage system, mail gateway VMs and the answer server."""

import tomllib

import pytest

from tests.support.days import DAY
from tests.support.handover.designs import PROJECT_DATA, cached_plan, handover_files, runbook_commands, size_and_offer
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.documents.offer.document import offer_document
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import plain_project
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow


def project_of(name, **answers):
    project = change_terms(Project.model_validate(PROJECT_DATA[name]), vendor="Example Systems Ltd")
    return with_answers(project, {path.replace("__", "."): value for path, value in answers.items()})


def plan_of(project):
    return build_handover_plan(size_and_offer(project), {}, bundled_sizer())


def findings_of(offer):
    return " ".join(finding.text.render() for finding in offer.design.findings)


def test_lvm_thin_is_installed_with_ext4_and_reserves_no_cache():
    plan = cached_plan("lvm")
    zfs = cached_plan("disk")
    (node,) = plan.machines
    files = handover_files("lvm")
    assert tomllib.loads(files[f"machines/{node.name}/answer.toml"])["disk-setup"]["filesystem"] == "ext4"
    assert {guest.pool for guest in plan.guests} == {"local-lvm"}
    assert "zpool" not in files["runbook.md"]
    assert node.bought.reserved_memory_bytes < zfs.machines[0].bought.reserved_memory_bytes
    storage = plan.offer.design.storage
    assert storage.needed_bytes <= storage.usable_bytes < storage.raw_bytes - (96 + 8 + 16) * GIB


def test_the_configurator_switches_a_single_drive_between_zfs_and_lvm_thin():
    project = project_of("disk")
    sizer = bundled_sizer()
    for value, kind in (("lvm-thin", "single-lvm"), ("zfs", "single-disk")):
        design = sizer.size(project, DAY, depth="offered").chosen
        project = HardwareEditor(project, design, PinScope.of(design), sizer, DAY).set("single_drive", value).project
        assert sizer.size(project, DAY, depth="offered").chosen.storage.kind == kind


def test_the_qdevice_on_the_storage_system_replaces_the_bought_machine():
    bought = size_and_offer(project_of("straight", backup__qdevice=False))
    plan = plan_of(project_of("straight", backup__qdevice=False, existing__qdevice_on_storage=True))
    assert bought.design.configuration.quorum_host is not None
    assert plan.offer.design.configuration.quorum_host is None
    assert plan.offer.design.quorum == bought.design.quorum
    assert "runs on the existing storage system" in findings_of(plan.offer)
    assert "container on your storage system" in repr(offer_document(plan.offer, ENGLISH).blocks)
    runbook = handover_text_files(plan, ENGLISH)["runbook.md"]
    assert "On the storage system, create a Debian VM" in runbook
    assert f"pvecm qdevice setup {plan.installations[0].qdevice.address}" in runbook


def test_a_qdevice_that_runs_elsewhere_than_requested_is_reported():
    plan = plan_of(project_of("straight", existing__qdevice_on_storage=True))
    assert plan.installations[0].qdevice.role == "backup"
    assert "does not run on the storage system" in findings_of(plan.offer)
    assert "container on your storage system" not in repr(offer_document(plan.offer, ENGLISH).blocks)


def test_each_mail_gateway_adds_a_vm_unless_it_has_a_host():
    plain, added, own = (
        size_and_offer(project_of("mesh", **answers))
        for answers in ({}, {"mail_gateways": 2}, {"mail_gateways": 2, "own_mail_gateway_hosts": True})
    )
    assert added.assessment.demand.guests == plain.assessment.demand.guests + 2
    assert added.assessment.demand.memory_bytes >= plain.assessment.demand.memory_bytes + 8 * GIB
    assert own.assessment.demand.guests == plain.assessment.demand.guests
    assert "includes a VM for each mail gateway" in findings_of(added)
    assert "No VM is added" in findings_of(own)


def test_mail_gateways_are_installed_at_the_main_site_and_not_migrated():
    plan = plan_of(project_of("sites", mail_gateways=2))
    gateways = [guest for guest in plan.installations[0].guests if guest.is_mail_gateway]
    assert [guest.wave for guest in gateways] == [0, 0]
    assert len(plan.guests) == len(cached_plan("sites").guests) + 2 == len(plan.waves) + 2
    assert f"guests.sh {gateways[0].id} {gateways[1].id}" in handover_text_files(plan, ENGLISH)["runbook.md"]


@pytest.mark.parametrize("is_older", [False, True])
def test_a_sent_revision_keeps_its_demand(is_older):
    project = project_of("mesh", mail_gateways=2, own_mail_gateway_hosts=is_older)
    offer = size_and_offer(project)
    data = plain_project(freeze_revision(project, offer, ENGLISH))
    if is_older:
        del data["own_mail_gateway_hosts"], data["revisions"][0]["asked"]["own_mail_gateway_hosts"]
    reopened = size_and_offer(Project.model_validate(data))
    assert (reopened.assessment.demand.guests, reopened.total_net) == (offer.assessment.demand.guests, offer.total_net)
    assert reopened.assessment.demand.guests == (12 if is_older else 14)


def test_only_a_fleet_installs_from_the_answer_server():
    (manager,) = cached_plan("sites").having("manager")
    assert f"https://{manager.address}:8443/api2/json/auto-install/answer" in runbook_commands("sites")
    assert "auto-install/answer" not in runbook_commands("mesh")


@pytest.mark.parametrize("topology", ["hci-ceph", "cluster-shared"])
def test_the_offer_names_ceph_monitoring_only_with_ceph(topology):
    answers = {f"sites__{row}__preferences": {"topology": topology} for row in range(2)}
    blocks = offer_document(size_and_offer(project_of("sites", **answers)), ENGLISH).blocks
    assert ("all Ceph clusters" in repr(blocks)) == (topology == "hci-ceph")
