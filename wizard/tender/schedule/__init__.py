"""A buyer's price schedule, which shows the bid in the buyer's order and has no prices of its own.

``reader.py`` turns the buyer's file into a ``form.py``, and ``terms.py`` reads what it says about its prices.
``proposal.py`` suggests a position for each block of the bid, and ``pricing.py`` calculates the unit prices.
``choices.py`` stores the bidder's decisions, ``checks.py`` words the checklist, and ``writer.py`` fills in the file.
"""
