"""JSON that was copied from a terminal or a chat."""

import json

import pytest

from wizard.importers.inventory.read import import_files
from wizard.importers.sniffing import sniff_kind
from wizard.model.faults import FileFault

VM = {"type": "qemu", "vmid": 100, "maxmem": 2**32, "maxcpu": 2}
LIST = json.dumps([VM, {**VM, "vmid": 101}], indent=1)


def read(folder, text, encoding="utf-8"):
    (folder / "out.txt").write_text(text, encoding)
    assert sniff_kind(folder / "out.txt") == "inventory"
    return import_files([folder / "out.txt"])


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    "around", ["```json\n%s\n```", "Hi,\r\n```%s```\nbye", "[root@a ~]# get\n%s\n[root@a ~]# ", "root@a:~# get\n%s"]
)
def test_what_stands_around_it_is_passed_over(around, encoding, tmp_path):
    assert read(tmp_path, around % LIST, encoding).totals.guests == 2
    assert read(tmp_path, around % '{"stats": {"total_bytes": 9, "total_avail_bytes": 1}}', encoding).cluster.raw == (
        9,
    )


@pytest.mark.parametrize(
    ("text", "said"),
    [(f"{LIST}\n# again\n{LIST}", "several commands"), (LIST[20:], "incomplete"), (LIST[:-9], "incomplete")],
)
def test_a_part_is_never_taken_for_the_whole(text, said, tmp_path):
    with pytest.raises(FileFault, match=said):
        read(tmp_path, text)


def test_an_unknown_type_is_named(tmp_path):
    found = read(tmp_path, json.dumps([VM, {"type": "sdn"}, {"type": "box"}, {**VM, "vmid": 7, "type": "jail"}]))
    assert [one.text for one in found.audit if "type" in one.text] == [
        "skipped because the type “box” is unknown; rows 3",
        "counted as VMs, although the type “jail” is unknown; rows 4",
    ]
