"""Export of bill lines in other systems' column layouts; totals are checked in ``test_equal_totals``."""

import csv
import io
from decimal import Decimal

import pytest

from tests.support.documents import sample
from tests.support.documents.totals import offer_with_all_kinds
from wizard.documents.data_files.line_layouts import LAYOUT_FIELDS, bundled_layouts, lines_csv
from wizard.flow.offers import make_offer
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position


def exported_rows(layout_name):
    return list(
        csv.DictReader(
            io.StringIO(
                lines_csv(offer_with_all_kinds(), ENGLISH, bundled_layouts()[layout_name].read_bytes()).decode()
            )
        )
    )


def test_odoo_export_has_order_fields_once_and_omits_options():
    first, *others = exported_rows("odoo")
    assert (first["Order Reference"], first["Customer"]) == (
        offer_with_all_kinds().number,
        offer_with_all_kinds().project.customer.name,
    )
    assert not any(row["Order Reference"] or row["Customer"] for row in others)
    products = [row["order_line/product_id"] for row in others]
    assert [product for product in products if product.startswith("Position")] == ["Position 0", "Position 4"]


def test_dolibarr_gets_the_reference_and_the_sums_of_each_line():
    rows = exported_rows("dolibarr")
    assert {row["cd.fk_propal"] for row in rows} == {offer_with_all_kinds().number}
    assert sum(Decimal(row["cd.total_ht"]) for row in rows) == offer_with_all_kinds().total_net


def test_custom_layout_keeps_separator_and_encoding_and_escapes_text():
    project = add_position(sample.project(), "=Tür;{net}", unit_net=Decimal("-1.50"))
    offer = make_offer(project, sample.assessment(sample.design()), on=sample.DAY)
    layout = "Text;Stück;Preis\n{description};{quantity};{unit_net:comma}\n".encode("cp1252")
    lines = lines_csv(offer, ENGLISH, layout).decode("cp1252").splitlines()
    assert (lines[0], lines[-1]) == ("Text;Stück;Preis", '"\'=Tür;{net}";1;-1,50')


def test_every_field_has_a_value():
    assert b"{" not in lines_csv(
        offer_with_all_kinds(), ENGLISH, ("all\n" + " ".join(f"{{{name}}}" for name in LAYOUT_FIELDS)).encode()
    )


@pytest.mark.parametrize("layout", [b"", b"a,b\n", b"a,b\n{net}\n", b"a\n{purchase_net}", b"PK\x03\x04\x00\xff"])
def test_invalid_layout_is_rejected(layout):
    with pytest.raises(FileFault):
        lines_csv(offer_with_all_kinds(), ENGLISH, layout)
