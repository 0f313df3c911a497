"""Fill in our request as a supplier does."""

import csv
import io

from wizard.documents.data_files.request_files import RequestRow, request_csv
from wizard.documents.offer.document import offer_source
from wizard.model.values.text import ENGLISH
from wizard.prices.reading.server_quote import open_quote

_FIELDS = (*RequestRow._fields, "price", "valid_until", "remark")


class SupplierFile:
    """The CSV file of an offer's request, at first with the same price in every row."""

    def __init__(self, offer, folder, price=100):
        content = request_csv(offer_source(offer, ENGLISH, edition="request"))
        self.headings, *rows = csv.reader(io.StringIO(content.decode("utf-8-sig")))
        self._rows = [dict(zip(_FIELDS, row, strict=False), price=price) for row in rows]
        self._titles = []
        self._path = folder / "returned.csv"

    def change(self, kind, **cells):
        """Change the first row for a kind of part."""
        next(row for row in self._rows if row["kind"].startswith(kind)).update(cells)
        return self

    def with_one_price_per_server(self, price):
        for row in self._rows:
            if row.get("per_server"):
                row["price"] = price if row["kind"].startswith("Server") else ""
        return self

    def add(self, text, quantity, price, **cells):
        self._rows.append({"kind": text, "quantity": quantity, "price": price, **cells})
        return self

    def titled(self, text):
        self._titles.append([text])
        return self

    def write(self):
        with self._path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows([*self._titles, [*self.headings, "Remark"]])
            csv.DictWriter(file, _FIELDS).writerows(self._rows)
        return self._path

    def table(self):
        return open_quote(self.write())
