"""JSON that was copied from a terminal or a chat."""

import json

import pytest

from wizard.inventory.read_inventory import import_files
from wizard.inventory.sniffing import sniff_kind
from wizard.model.values.faults import FileFault

VM = {"type": "qemu", "vmid": 100, "maxmem": 2**32, "maxcpu": 2}
VM_LIST_JSON = json.dumps([VM, {**VM, "vmid": 101}], indent=1)


def import_text(folder, text, encoding="utf-8"):
    (folder / "out.txt").write_text(text, encoding)
    assert sniff_kind(folder / "out.txt") == "inventory"
    return import_files([folder / "out.txt"])


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    "around", ["```json\n%s\n```", "Hi,\r\n```%s```\nbye", "[root@a ~]# get\n%s\n[root@a ~]# ", "root@a:~# get\n%s"]
)
def test_text_around_the_json_is_ignored(around, encoding, tmp_path):
    assert import_text(tmp_path, around % VM_LIST_JSON, encoding).totals.guests == 2
    assert import_text(
        tmp_path, around % '{"stats": {"total_bytes": 9, "total_avail_bytes": 1}}', encoding
    ).cluster.raw == (9,)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (f"{VM_LIST_JSON}\n# again\n{VM_LIST_JSON}", "several commands"),
        (VM_LIST_JSON[20:], "incomplete"),
        (VM_LIST_JSON[:-9], "incomplete"),
    ],
)
def test_truncated_or_concatenated_json_is_rejected(text, said, tmp_path):
    with pytest.raises(FileFault, match=said):
        import_text(tmp_path, text)


def test_unknown_resource_type_is_reported(tmp_path):
    inventory = import_text(
        tmp_path, json.dumps([VM, {"type": "sdn"}, {"type": "box"}, {**VM, "vmid": 7, "type": "jail"}])
    )
    assert [entry.text for entry in inventory.audit if "type" in entry.text] == [
        "skipped because the type “box” is unknown; rows 3",
        "counted as VMs, although the type “jail” is unknown; rows 4",
    ]
