"""Neither a short price list nor the choice of a manufacturer buys needless backup hardware."""

from dataclasses import replace

import pytest

from tests.support.deals import DAY, SIZER, deal_of
from tests.support.prices.distributor_list import write_distributor_list
from wizard.choices.design.price_gaps import undecided_price_gap
from wizard.model.parts.price_mapping import PriceMapping
from wizard.prices.price_lists.price_list_import import import_price_list

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def with_small_ssd(tmp_path_factory):
    """Return a sizer whose only SATA SSD has 480 GB, and whose backup server takes no NVMe drives."""
    parts = (
        ("Exempla", 'Enterprise 480GB SATA 2.5" SSD read intensive', "210,00"),
        ("Exempla", "Enterprise 7.68TB NVMe U.2 SSD read intensive", "2900,00"),
    )
    path = write_distributor_list(tmp_path_factory.mktemp("list") / "list.csv", without="PM893", extra=parts)
    rows = path.read_text(encoding="utf-8").replace("EX-212 2U 1xSP6", "AS-2015CS-TNR 2U SP5")
    path.write_text(rows.replace(";Exempla;3712", ";Supermicro;3712"), encoding="utf-8")
    catalogue, *_ = import_price_list(path, SIZER.catalogue, DAY, (), PriceMapping(markup_percent=15), accept=True)
    return replace(SIZER, catalogue=catalogue.on_sale)


def test_a_small_metadata_drive_serves_60_terabytes(with_small_ssd):
    assert deal_of(sizer=with_small_ssd, backup__min_capacity="60 TB").design.backup.servers == 1


def test_an_example_part_saves_a_second_server(with_small_ssd):
    assert deal_of(175, sizer=with_small_ssd, backup__min_capacity="100 TB").design.backup.servers == 1


@pytest.mark.parametrize("maker", ["Dell", "HPE", "Lenovo", "Supermicro"])
def test_every_manufacturer_has_a_server_for_hard_disks(maker):
    servers = deal_of(150, preferences__vendor=maker).design.configuration.backup.servers
    assert servers.chassis.part.is_made_by(maker)
    assert (servers.count, servers.pools[0].drives[0].part.kind) == (1, "hdd")


def test_a_small_saving_needs_a_decision_only_above_the_budget(tmp_path):
    path = tmp_path / "list.csv"
    ssd = "MZ7L33T8HBLT-00A07,Samsung,Samsung PM893 3.84TB SATA 2.5in SSD,1000.00"
    rows = ("Part number,Manufacturer,Description,Purchase price EUR", ssd)
    path.write_text("\n".join(rows), encoding="utf-8")
    catalogue, *_ = import_price_list(path, SIZER.catalogue, DAY, (), PriceMapping(markup_percent=18), accept=True)
    deal = deal_of(18, sizer=replace(SIZER, catalogue=catalogue.on_sale), preferences__only_own_parts=True)
    assert undecided_price_gap(deal.project, deal.assessment, deal.sizer.size, DAY) is None
    deal.answer({"budget.net": int(deal.total) // 2})
    assert "would save" in str(undecided_price_gap(deal.project, deal.assessment, deal.sizer.size, DAY).text)
