"""Read other people's files into tables, and recognise their headings and cells.

Start with ``files/tables.py``. ``files`` reads workbooks, CSV, Word and PDF, and ``columns`` matches headings against
``resources/tables.toml``. Inventories, prices and tenders all build on these. Workbooks and PDFs are read in a child
process with limits on memory and time, where the system allows them.
"""
