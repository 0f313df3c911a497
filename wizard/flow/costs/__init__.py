"""What an offer costs over the years, alone or compared with staying on today's platform.

The costs are a table of payments whose amounts and months are formulas over named inputs; the workbook translates the
same formulas. Until today's costs are confirmed, the business case is in ``offer.costs.proposal``, which no document
reads.
"""
