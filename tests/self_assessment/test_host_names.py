"""A customer's report names imported VMs and hosts only if the customer attaches the list."""

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.inventory.cluster_files import write_json_files
from tests.support.inventory.imported_projects import draft_project
from wizard.cli import main
from wizard.flow.opening import open_project
from wizard.inventory.read_inventory import import_files
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.stored_inventory import ImportChoices
from wizard.model.values.units import GIB
from wizard.persistence.projects import project_text


@pytest.mark.slow
@pytest.mark.parametrize("is_attached", [False, True])
def test_the_names_of_proxmox_nodes_need_the_tick(tmp_path, is_attached):
    rows = [{"type": "node", "node": f"cellar{n}", "maxcpu": 48, "maxmem": 256 * GIB} for n in range(3)]
    guest = {"type": "qemu", "node": "cellar1", "maxcpu": 2, "maxmem": 4 * GIB, "maxdisk": 50 * GIB}
    rows += [{**guest, "vmid": 100 + n, "name": f"payroll{n}", "status": "running"} for n in range(10)]
    project = draft_project(import_files(write_json_files(tmp_path, resources=rows)), ImportChoices())
    path = tmp_path / "answers.rackwright"
    path.write_text(project_text(with_answer(project, "offer.attach_vm_list", is_attached)), encoding="utf-8")
    assert main(["quote", str(path), "--out", str(tmp_path), "--document", "self-assessment", "--on", str(DAY)]) == 0
    (report,) = tmp_path.glob("*.pdf")
    content = pdf_text(report.read_bytes()) + project_text(open_project(report))
    assert ("cellar" in content, "payroll" in content) == (is_attached, is_attached)
