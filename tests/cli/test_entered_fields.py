"""``--set`` does what the window's control for that field does."""

from decimal import Decimal

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.persistence.projects import read_project, write_project


def after_set(project, folder, *fields):
    write_project(project, folder / "before.rackwright")
    flags = [word for field in fields for word in ("--set", field)]
    saved = folder / f"with-{len(fields)}-fields.rackwright"
    result = run_command("size", folder / "before.rackwright", "--brief", "--on", DAY, "--save-as", saved, *flags)
    assert result.returncode == 0, result.stderr
    return read_project(saved)


def test_another_currency_converts_the_entered_amounts(tmp_path):
    project = deal_of(6, offer__positions=[{"id": "own-1", "text": "Delivery", "unit_net": 1000}]).project
    francs = ("offer.currency.code=CHF", "offer.currency.rate=0.9", f"offer.currency.date={DAY}")
    (delivery,) = after_set(project, tmp_path, *francs).offer.positions
    assert delivery.unit_net == Decimal(900)


def test_sizing_as_used_takes_no_memory_unless_that_is_stated(tmp_path):
    project = deal_of(6).answer({"workload.groups.0.measured": {"memory": "1 GiB"}}).project
    as_used = "workload.size_by=measured"
    assert after_set(project, tmp_path, as_used).workload.shrink_memory is False
    assert after_set(project, tmp_path, as_used, "workload.shrink_memory=true").workload.shrink_memory is True
