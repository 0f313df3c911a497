"""The rows of the Prices tab, and the edits that the seller makes there.

A confirmation sets no price: ``confirmed_net`` only records which catalogue price the seller saw. A stored part finds
its price by ID, and otherwise through ``model/parts/counterparts.py``.

A server's row stores its cells in a ``ServerPrice`` once it has an amount of its own. Until then, its margin and
discount are on the edit of its chassis, marked ``for_whole_server``, and its parts inherit them.
"""
