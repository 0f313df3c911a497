"""A newer inventory updates a project, and keeps what the user decided."""

from wizard.inventory.importing import add_import, read_inventory, store_inventory
from wizard.inventory.regrouping import with_inventory
from wizard.inventory.updating import compare_inventories, update_from_import
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.stored_inventory import ImportChoices
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import ENGLISH

OCTOBER = {"app-1": "4,16,200", "app-2": "4,16,200", "cad": "8,32,300", "old-files": "2,4,4000", "test": "2,4,50"}
DECEMBER = {"app-1": "4,16,200", "app-2": "4,24,200", "cad": "8,32,300", "old-files": "2,4,4000", "web": "2,8,80"}


def inventory_of(vms, folder):
    rows = (f"{name},{figures}" for name, figures in vms.items())
    file = folder / "vms.csv"
    file.write_text("\n".join(("Name,vCPUs,Memory GiB,Disk GiB", *rows)), encoding="utf-8")
    return read_inventory([file])


def edited_project(folder):
    """Return October's project without the old files, with a GPU for the CAD VM, and with a typed row at a shop."""
    inventory = inventory_of(OCTOBER, folder)
    stored = store_inventory(inventory)
    project = add_import(Project(format="rackwright-project/1"), inventory, stored, ENGLISH)
    vms = tuple(vm.model_copy(update={"excluded": vm.name == "old-files"}) for vm in stored.vms)
    project = with_inventory(project, project.inventory.model_copy(update={"vms": vms}), ENGLISH)
    row = next(row for row, group in enumerate(project.workload.groups) if "cad" in group.members)
    project = with_answers(project, {f"workload.groups.{row}.gpu": {"memory": "8 GiB"}})
    till = GuestGroup(name="Till", count=2, vcpus=2, memory="4 GiB", disk="50 GiB", site="Shop")
    sites = (Site(name="Works"), Site(name="Shop", role="branch"))
    return with_answers(project, {"sites": sites, "workload.groups": (*project.workload.groups, till)})


def test_an_update_keeps_exclusions_gpus_sites_and_typed_rows(tmp_path):
    earlier = edited_project(tmp_path)
    project = update_from_import(earlier, inventory_of(DECEMBER, tmp_path), ImportChoices(), ENGLISH)
    groups = {name: group for group in project.workload.groups for name in group.members or [group.name]}
    assert set(groups) == {"app-1", "app-2", "cad", "web", "Till"}
    assert [name for name, group in groups.items() if group.gpu] == ["cad"]
    assert groups["app-2"].memory == 24 * 2**30
    assert groups["Till"] == earlier.workload.groups[-1]
    assert project.sites == earlier.sites


def test_an_update_reports_what_is_new_gone_and_changed(tmp_path):
    earlier = edited_project(tmp_path)
    project = update_from_import(earlier, inventory_of(DECEMBER, tmp_path), ImportChoices(), ENGLISH)
    changes = compare_inventories(earlier.inventory, project.inventory)
    assert changes == (("web",), ("test",), ("app-2",))
    assert changes.describe().render(ENGLISH) == "1 new, 1 gone, 1 changed"


def test_the_same_inventory_changes_no_vm(tmp_path):
    earlier = edited_project(tmp_path)
    project = update_from_import(earlier, inventory_of(OCTOBER, tmp_path), ImportChoices(), ENGLISH)
    assert set(project.workload.groups) == set(earlier.workload.groups)
