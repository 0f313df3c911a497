"""The seller's own prices. They arrive on four paths, which change different things:

- A price list changes the catalogue. ``price_list_import.py`` applies it: ``row_matching.py`` finds each row's part,
  ``row_prices.py`` calculates its price, ``included.py`` reads what comes with a server, and ``new_parts.py`` adds
  the parts that the catalogue lacks.
- A returned request changes the costs in one offer, but never its hardware. ``returned_request.py`` applies it, after
  ``request_reading.py`` and ``request_matching.py``.
- A supplier's quote changes the hardware and the costs in one offer. ``supplier_quote.py`` applies it, and
  ``configured_server.py`` reads the technical data of its servers.
- Prices that were typed in an offer are saved to the catalogue by ``typed_prices.py``.

``part_edits.py`` edits a single part, and ``service.py`` loads and saves the catalogue. Lists and quotes both recognise
a part from its description, with ``described_parts.py`` and ``part_matching.py``.
"""
