"""Read suppliers' files: price lists, quotes and returned requests.

Start with ``price_list.py``. ``part_descriptions.py`` recognises what a row describes.

All files get their currency, tax and last day from ``price_terms.py``. Its ``StatedTerms`` holds each value with its
place, and the doubts that the window asks about and the terminal refuses. No list of wordings is complete, so it also
holds the file's text outside its items, which ``supplier_lines.py`` sorts. ``prices/terms_in_use.py`` puts that text
beside the terms that an import will use.
"""
