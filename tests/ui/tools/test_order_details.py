"""From the bill to the real product of a class, and back."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.ui import fakes
from tests.ui.at_offer import EXAMPLE, page
from tests.ui.offering.test_offer_extension import show
from tests.ui.tools.test_prices import OpenWindow, cell, shown
from wizard import app
from wizard.flow.sizing import own_sizer
from wizard.persistence.projects import read_project


def test_a_product_is_named_once_and_what_it_lacks_becomes_an_item(open_window: OpenWindow) -> None:
    person = open_window(app.build_services(), fakes.Answers())
    show(person, read_project(EXAMPLE))
    lines = person.session.make_offer().lines
    server = lines[0].part
    person.click(person.found(QPushButton, "order-details"))
    tool = person.window.tools.current
    person.settle(tool)
    assert tool.parts.model.rowCount() == len({line.part for line in lines})
    assert shown(tool, server, "missing") == "product, part number, warranty, accessories"
    for column, text in (("sold_as", "Exempla One"), ("number", "EX-1"), ("warranty", "5 years"), ("ean", "123")):
        cell(person, tool, server, column, text)
    assert "not a valid EAN" in tool.parts.messages.text()
    cell(person, tool, server, "ean", "4006381333931")
    for one in ("supplies", "cords", "heat-sinks", "management"):
        QTest.keyClick(tool.parts.includes.boxes[one], Qt.Key.Key_Space)
    assert shown(tool, server, "missing") == "accessories"
    person.click(tool.save_button)
    person.settle(tool)
    person.click(tool.close_button)
    person.wait()
    assert own_sizer().catalogue.parts[server].full_name == "Exempla One"

    bill = page(person).tabs["bill"].bill
    assert bill.model.index(0, 1).data() == "Exempla One\nEX-1"
    bill.view.setCurrentIndex(bill.model.index(0, 1))
    (rails,) = (one for one in bill.add_button.menu().actions() if one.isVisible() and "For this device" in one.text())
    rails.trigger()
    person.wait()
    machine, added, *_ = person.session.make_offer().lines
    assert (machine.article.lacks, str(added.text)) == ((), "Rack-Einbausatz")
