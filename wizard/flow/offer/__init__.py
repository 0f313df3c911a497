"""The parts from which ``flow/offers.py`` and ``flow/offer_steps.py`` build an offer, and the edits that change one.

A draft is not stored. It is built again from the design's bill and the project's terms after every change:

1. ``lines.py`` prices the items, and ``position_numbers.py`` numbers them.
2. ``totals.py`` adds the discounts, the tax and the costing. ``validity.py`` finds the last day.
3. ``send_checks.py`` and ``order_checks.py`` yield the remarks, of which a blocker prevents sending. Put a new check
   there, so that the window and the terminal both apply it. ``open_points.py`` adds the questions that both ask.
4. ``customer_view.py`` removes costs, margins and all else that only the seller may see. ``embedded_project.py``
   decides what a PDF holds of the project.

An edit returns a changed project. ``grid.py`` has the rows of the Prices tab, and passes what is typed there to
``position_edits.py`` for an item, or to ``server_prices.py`` for a whole server. ``services.py``, ``target_price.py``
and ``confirmation.py`` make the other price edits. All of them must keep the laws of prices in the architecture guide.
"""
