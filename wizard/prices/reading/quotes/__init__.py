"""The steps from a supplier's table to the rows of a quote, which ``server_quote`` groups into servers.

``layout`` finds the columns, ``rows`` the items with their net prices, ``contents`` the parts in a description,
``totals`` the net total and ``terms`` further discounts and charges. All of them guess. The net total checks the
result, so it is only ever read from the quote, never computed from its rows.

Price lists also use ``further_tables``, which joins the tables of a sheet, and ``accessories``, which reads what comes
with a server.
"""
