"""The record of what a draft showed is valid for exactly one project, and never stops that from opening."""

import json
from datetime import UTC, datetime

import pytest

from tests.support.deals import deal_of, own_price_sizer, vm_groups
from tests.support.drafts import record_of, save_draft, small_deal
from wizard.persistence.projects import read_project, read_project_file, schema, write_project
from wizard.persistence.recovery import RecoveryCopy, read_recovery, write_recovery


@pytest.fixture
def path(tmp_path):
    return save_draft(small_deal(), tmp_path / "draft.rackwright")


def rewrite(path, change):
    fields = json.loads(path.read_bytes())
    change(fields)
    path.write_text(json.dumps(fields), encoding="utf-8")


def test_the_record_reads_back_equal_in_any_layout_of_the_json(path):
    rewrite(path, lambda _: None)
    assert read_project_file(path) == (small_deal().project, record_of(small_deal()))
    assert json.loads(path.read_bytes()).keys() <= schema("project")["properties"].keys()


@pytest.mark.parametrize(
    "damage",
    [
        lambda fields: fields.update(shown="none"),
        lambda fields: fields.update(shown={}),
        lambda fields: fields["shown"].pop("configuration"),
        lambda fields: fields["shown"].update(total_net="1.00"),
        lambda fields: fields["shown"]["configuration"]["clusters"][0].update(groups=[]),
    ],
)
def test_a_damaged_record_is_ignored(path, damage):
    rewrite(path, damage)
    assert read_project_file(path) == (small_deal().project, None)


def test_an_edit_by_anything_else_ends_the_record(path, tmp_path):
    write_project(read_project(path), tmp_path / "copy.rackwright")
    rewrite(path, lambda fields: fields["workload"].update(years=5))
    assert read_project_file(path).shown is None
    assert "shown" not in json.loads((tmp_path / "copy.rackwright").read_bytes())


def test_a_recovery_copy_has_the_record(tmp_path):
    deal = small_deal()
    copy = RecoveryCopy(saved_at=datetime(2027, 1, 4, tzinfo=UTC), project=deal.project, shown=record_of(deal))
    write_recovery(copy, tmp_path / "copy.json")
    assert read_recovery(tmp_path / "copy.json") == copy
    rewrite(tmp_path / "copy.json", lambda fields: fields["project"].update(shown=[1]))
    assert read_recovery(tmp_path / "copy.json") == copy.model_copy(update={"shown": None})


@pytest.mark.slow
def test_the_record_has_no_cost_margin_or_vm_name(tmp_path):
    groups = [{**vm_groups((12, 4, 16, 200))[0], "name": "payroll-db"}]
    deal = deal_of(workload__groups=groups, sizer=own_price_sizer(1)).terms(margin_percent=17)
    record = json.dumps(json.loads(save_draft(deal, tmp_path / "draft.rackwright").read_bytes())["shown"])
    assert [word for word in ("payroll", "purchase", "margin", "markup", '"price"') if word in record] == []
